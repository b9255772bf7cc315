package scripttest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/scriptpool"
	nodetable "teahouse/node/table"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// In the game lots, two seats make sealed bids for two lots. The table's data names a function that fails if a bid is missing.
type lotsState struct {
	Lot           int
	Bids          [2]*int
	Points        []int64
	Missed, Timed bool
}

type lotsMove struct {
	Bid int `json:"bid"`
}

func goLots(*testing.T) game.Game {
	failIf := func(t typed.Table, name string, missed bool) {
		if string(t.Data) == strconv.Quote(name) && missed {
			panic("a bid is missing")
		}
	}
	return typed.New(typed.Game[lotsState, lotsMove, struct{}]{
		Name: "lots", MinSeats: 2, Hands: 1,
		Setup: func(t typed.Table) lotsState {
			return lotsState{Points: []int64{0, 0}, Timed: string(t.Data) != `"timeout"`}
		},
		Active: func(s *lotsState, seat int) bool { return s.Bids[seat] == nil },
		Phase: func(s *lotsState) typed.Phase {
			if !s.Timed {
				return typed.Phase{}
			}
			return typed.Phase{Key: strconv.Itoa(s.Lot), Limit: 5 * time.Second}
		},
		Move:    func(_ typed.Table, s *lotsState, seat int, m lotsMove) error { s.Bids[seat] = &m.Bid; return nil },
		Timeout: func(t typed.Table, s *lotsState, seat int) { failIf(t, "timeout", true); s.Bids[seat] = new(0) },
		Expire: func(t typed.Table, s *lotsState) {
			s.Missed = slices.Contains(s.Bids[:], nil)
			failIf(t, "expire", s.Missed)
			failIf(t, "always", true)
			if order := cmp.Compare(*cmp.Or(s.Bids[1], new(0)), *cmp.Or(s.Bids[0], new(0))); order != 0 {
				s.Points[max(order, 0)] += 10
			}
			s.Bids, s.Lot = [2]*int{}, s.Lot+1
		},
		View:   func(*lotsState, int) struct{} { return struct{}{} },
		Result: func(s *lotsState) ([]int64, bool) { return s.Points, s.Lot == 2 },
		AfterHand: func(t typed.Table, s *lotsState, _ game.Ending) typed.Outcome {
			failIf(t, "afterHand", s.Missed)
			return typed.Outcome{}
		},
	})
}

func scriptedLots(interpreter, file string) func(*testing.T) game.Game {
	return func(t *testing.T) game.Game {
		pool, err := scriptpool.Start(t.Context(), worker(t, interpreter, file))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { pool.Close() })
		g, err := script.New(pool)
		if err != nil {
			t.Fatal(err)
		}
		return g
	}
}

// auction is a table of lots that is restored from its snapshot before each command.
type auction struct {
	*testing.T
	g     game.Game
	table *nodetable.Table
	now   uint64
}

func newAuction(t *testing.T, g game.Game, failing string, match bool) *auction {
	spec := &linkpb.CreateTable{
		Table: 1<<40 | 1, Secret: make([]byte, 32), Game: "lots", Hands: 1, Data: []byte(strconv.Quote(failing)),
		Seats: []*linkpb.Seat{{Player: 1}, {Player: 2}}, Timers: &linkpb.Timers{Correspondence: match},
	}
	c := &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{AttachMs: 10_000, AutoMs: 500, Clock: &tablepb.Clock{}}}
	scripted, isScript := g.(*script.Game)
	policy.Resolve(c.Timing, policy.Game{Traits: game.TraitsOf(g), Seats: 2, Guarded: !isScript}, spec, versions.TrueResults.Level())
	if isScript {
		c.Script = scripted.Encoded()
	}
	a := &auction{T: t, g: g, now: 1000}
	var err error
	if a.table, err = nodetable.New(g, c, a.now); err != nil {
		t.Fatal(err)
	}
	for player := range uint64(2) {
		a.apply(&tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: player + 1, Epoch: 1, Gateway: "g", Session: player + 1}}})
	}
	return a
}

// apply applies a command as a leader would, and then the steps of the script that it causes. It returns the command's code.
func (a *auction) apply(c *tablepb.Command) (code game.Code) {
	stored, _ := proto.Marshal(a.table.Message())
	var err error
	if a.table, err = nodetable.Restore(stored, func(string) (game.Game, bool) { return a.g, true }); err != nil {
		a.Fatal(err)
	}
	c.Table = uint64(a.table.ID())
	if computed := c.GetMove() != nil || c.GetStep() != nil; computed && a.table.Scripted() {
		task, base := a.table.Task(c)
		r, err := task.Run(a.Context(), a.g.(*script.Game).Worker())
		c.Outcome = &tablepb.Outcome{Base: base, Delta: r.Delta, State: r.State, Forfeits: r.Forfeits, Rejection: uint32(game.CodeOf(err, 0))}
		c.Outcome.Failed = err != nil && c.Outcome.Rejection == 0
	}
	if reply := a.table.Apply(nodetable.Entry{NowMS: a.now, Room: 1, Command: c}).Reply; reply != nil {
		code = reply.Code
	}
	if a.table.Waiting() {
		a.apply(&tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}})
	}
	return code
}

func (a *auction) bid(seat int, bid string) game.Code {
	s := a.table.Message().Seats[seat]
	m := &tablepb.Move{Player: s.Player, Epoch: 1, Number: s.Number + 1, Prompt: s.Prompt.GetNumber(), Move: []byte(`{"bid":` + bid + `}`)}
	return a.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}})
}

func (a *auction) wait() {
	a.now, _ = a.table.NextDeadline()
	a.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: a.table.Due(a.now)[0]}})
}

// play runs steps such as "0:5", in which a seat bids, "0:leave", "0:lose" for the loss of its gateway, and "wait". It then waits for the
// end of the round, and returns the places and the quitters, or "void".
func (a *auction) play(steps string) string {
	for step := range strings.FieldsSeq(steps) {
		who, what, _ := strings.Cut(step, ":")
		seat, _ := strconv.Atoi(who)
		switch {
		case step == "wait":
			a.wait()
		case what == "leave", what == "lose":
			d := &tablepb.Detach{Seat: uint32(seat), Attachment: a.table.Message().Seats[seat].Attachment, ServerFailure: what == "lose"}
			a.apply(&tablepb.Command{Body: &tablepb.Command_Detach{Detach: d}})
		case a.bid(seat, what) != wirepb.Code_OK:
			a.Fatalf("the step %s is refused", step)
		}
	}
	for !a.table.Over() {
		a.wait()
	}
	r, settled := a.table.Result(1)
	if !settled {
		return "void"
	}
	if _, err := nodetable.Replay(r.Archive, a.g, nil); err != nil {
		a.Error(err)
	}
	return fmt.Sprint(r.Places, r.Forfeited)
}

func TestResultsInEachLanguage(t *testing.T) {
	games := map[string]func(*testing.T) game.Game{
		"Go": goLots, "JavaScript": scriptedLots("node", "./testdata/lots.js"), "Python": scriptedLots("python3", "testdata/lots.py"),
	}
	const firstLot = "0:5 1:3 wait "
	for language, start := range games {
		t.Run(language, func(t *testing.T) {
			g := start(t)
			for _, c := range []struct{ name, failing, steps, live, match string }{
				{name: "no player bids", steps: firstLot, live: "[1 2] []"},
				{name: "the leader leaves", steps: firstLot + "0:leave", live: "[1 2] [0]", match: "[1 2] []"},
				{name: "the leader's gateway fails", steps: firstLot + "0:lose", live: "[1 2] []"},
				{name: "expire fails for the loser", failing: "expire", steps: firstLot + "0:5", live: "[1 2] [1]"},
				{name: "expire fails for the leader", failing: "expire", steps: firstLot + "1:5", live: "[2 1] [0]"},
				{name: "afterHand fails for the loser", failing: "afterHand", steps: firstLot + "0:5", live: "[1 2] [1]"},
				{name: "afterHand fails for the leader", failing: "afterHand", steps: "0:5 1:3 wait 1:0", live: "[2 1] [0]"},
				{name: "timeout fails", failing: "timeout", steps: "0:5", live: "[1 2] [1]"},
				{name: "expire fails for all", failing: "expire", steps: firstLot, live: "void"},
				{name: "expire fails after a gateway", failing: "expire", steps: firstLot + "0:5 1:lose", live: "void"},
				{name: "expire always fails", failing: "always", steps: "0:5 1:3", live: "void"},
			} {
				for match, want := range map[bool]string{false: c.live, true: cmp.Or(c.match, c.live)} {
					if got := newAuction(t, g, c.failing, match).play(c.steps); got != want {
						t.Errorf("%s, match = %t: the places and quitters are %s, want %s", c.name, match, got, want)
					}
				}
			}
			for _, match := range []bool{false, true} {
				a := newAuction(t, g, "", match)
				for _, junk := range []string{`"3"`, `3.5`, `[3]`, `3,"more":1`} {
					if code := a.bid(0, junk); code != wirepb.Code_MOVE_MALFORMED {
						t.Errorf("the bid %s gets %v", junk, code)
					}
				}
			}
		})
	}
}

// In the game of goTurns, each bid passes the turn, within one phase of 5 s. The first seat leads. The table's data says whether the end
// of the phase "fails", and whether the prompts are also "optional".
func goTurns(*testing.T) game.Game {
	type state struct {
		Turn           int
		Over, Optional bool
	}
	return typed.New(typed.Game[state, lotsMove, struct{}]{
		Name: "lots", MinSeats: 2,
		Setup:  func(t typed.Table) state { return state{Optional: string(t.Data) == `"optional"`} },
		Active: func(s *state, seat int) bool { return s.Turn%2 == seat },
		Prompt: func(s *state, _ int) typed.Prompt { return typed.Prompt{Optional: s.Optional} },
		Phase:  func(*state) typed.Phase { return typed.Phase{Key: "play", Limit: 5 * time.Second} },
		Move:   func(_ typed.Table, s *state, _ int, _ lotsMove) error { s.Turn++; return nil },
		Expire: func(t typed.Table, s *state) {
			if string(t.Data) != `""` {
				panic("the turn is open")
			}
			s.Over = true
		},
		View:   func(*state, int) struct{} { return struct{}{} },
		Result: func(s *state) ([]int64, bool) { return []int64{10, 0}, s.Over },
	})
}

func TestTurnPassedBeforeAPhaseEnds(t *testing.T) {
	games := map[string]func(*testing.T) game.Game{
		"Go": goTurns, "JavaScript": scriptedLots("node", "./testdata/turns.js"), "Python": scriptedLots("python3", "testdata/turns.py"),
	}
	for language, start := range games {
		t.Run(language, func(t *testing.T) {
			g := start(t)
			for _, c := range []struct {
				name, data string
				afterMS    uint64 // when the second seat passes the turn back
				want       string
			}{
				{"at the last moment", "", 4990, "[1 2] []"},
				{"at the last moment, and expire fails", "fails", 3751, "void"},
				{"in time, and expire fails", "fails", 3750, "[2 1] [0]"},
				{"as an optional prompt, and expire fails", "optional", 1000, "[2 1] [0]"},
			} {
				for _, match := range []bool{false, true} {
					a := newAuction(t, g, c.data, match)
					a.bid(0, "1")
					a.now += c.afterMS
					if end, _ := a.table.NextDeadline(); match && c.afterMS > 3750 { // a match has longer phases
						a.now = end - 10
					}
					if got := a.play("1:1"); got != c.want {
						t.Errorf("%s, match = %t: the places and quitters are %s, want %s", c.name, match, got, c.want)
					}
				}
			}
		})
	}
}

func TestJunkLacksEachKey(t *testing.T) {
	all, _ := json.Marshal(spoilt(map[string]any{"bid": 3.0, "on": map[string]any{"lot": 1.0}}))
	for _, want := range []string{`{"on":{"lot":1}}`, `{"bid":3}`, `{"bid":3,"on":{}}`} {
		if !strings.Contains(string(all), want) {
			t.Errorf("%s lacks %s", all, want)
		}
	}
}

func TestRunSendsJunk(t *testing.T) {
	for interpreter, file := range map[string]string{"node": "./testdata/lots.js", "python3": "testdata/lots.py"} {
		for argument, want := range map[string]string{"shaped": "lots: ok\n", "shapeless": `accepts the junk {"bid":`} {
			t.Run(interpreter+"/"+argument, func(t *testing.T) {
				var out strings.Builder
				err := Run(t.Context(), worker(t, interpreter, file, argument), Config{Hands: styles, Moves: []string{`{"bid":3}`}}, &out)
				if got := fmt.Sprint(out.String(), err); !strings.Contains(got, want) || (err == nil) != (argument == "shaped") {
					t.Errorf("got %s, want %s", got, want)
				}
				if err != nil && !strings.Contains(out.String(), filepath.Base(file)) {
					t.Errorf("the exception's stack is missing: %s", &out)
				}
			})
		}
	}
}
