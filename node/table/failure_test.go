package table_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
)

// ballot is a Go game in which each seat votes once. The move "again" leaves the seat's prompt open, and "finish" finishes the seat.
// The function that is named in fails panics after a deadline.
type ballot struct {
	game.Game
	fails, quirk string
	damaged      *bool // the next Restore fails
}

type votes struct {
	Voted, Finished []int
	Expired, Over   bool
}

// newBallot returns a ballot. Its quirk may be that votes are "optional", that "none is legal" for seat 1, that they are "listed" or made
// "in turn", or that the state is "full".
func newBallot(seats int, fails, quirk string) ballot {
	damaged := new(bool)
	enter := func(function string) {
		if *damaged = fails == function+" and Restore"; *damaged || function == fails {
			panic("a vote is missing")
		}
	}
	def := typed.Game[votes, string, votes]{
		Name: "ballot", MinSeats: seats, Limit: time.Minute,
		Setup:    func(typed.Table) votes { return votes{} },
		Active:   func(s *votes, seat int) bool { return !slices.Contains(s.Voted, seat) },
		Finished: func(s *votes, seat int) bool { return slices.Contains(s.Finished, seat) },
		Move: func(_ typed.Table, s *votes, seat int, move string) error {
			if move != "again" {
				s.Voted = append(s.Voted, seat)
			}
			if move == "finish" {
				s.Finished = append(s.Finished, seat)
			}
			return nil
		},
		Timeout: func(_ typed.Table, s *votes, _ int) { enter("timeout"); s.Over = true },
		Resign:  func(typed.Table, *votes, int) { enter("resign") },
		View:    func(s *votes, _ int) votes { return *s },
		Result:  func(s *votes) ([]int64, bool) { return make([]int64, seats), s.Over },
		AfterHand: func(typed.Table, *votes, game.Ending) typed.Outcome {
			enter("afterHand")
			return typed.Outcome{}
		},
	}
	switch quirk {
	case "optional":
		def.Prompt = func(*votes, int) typed.Prompt { return typed.Prompt{Optional: true} }
	case "listed", "none is legal":
		def.Moves = func(_ *votes, seat int) []string {
			if seat == 1 && quirk != "listed" {
				return nil
			}
			return []string{"vote"}
		}
		def.Result = func(s *votes) ([]int64, bool) { return make([]int64, seats), s.Over || len(s.Voted) == seats }
	case "in turn":
		def.Active = func(s *votes, seat int) bool { return seat == len(s.Voted) }
	}
	if fails != "timeout" {
		def.Phase = func(s *votes) typed.Phase { return typed.Phase{Key: fmt.Sprint(s.Expired), Limit: 10 * time.Second} }
		def.Expire = func(_ typed.Table, s *votes) {
			if s.Expired { // the second phase only shows the votes
				enter("second expire")
			}
			enter("expire")
			s.Voted, s.Expired, s.Over = []int{0, 1, 2}, true, s.Expired || fails != "second expire"
		}
	}
	return ballot{typed.New(def), fails, quirk, damaged}
}

func (g ballot) Traits() game.Traits { return game.TraitsOf(g.Game) }

func (g ballot) Deal(s game.Setup) (game.Hand, error) { return g.wrap(g.Game.Deal(s)) }

func (g ballot) Restore(snapshot []byte) (game.Hand, error) {
	if *g.damaged {
		*g.damaged = false
		return nil, errors.New("the snapshot is damaged")
	}
	return g.wrap(g.Game.Restore(snapshot))
}

func (g ballot) wrap(h game.Hand, err error) (game.Hand, error) {
	if err == nil && (g.fails == "Result" || g.fails == "Prompt") {
		h = lazyHand{h, h.(game.Phased), g.fails}
	}
	if err == nil && g.quirk == "full" {
		h = fullHand{h}
	}
	return h, err
}

type fullHand struct{ game.Hand }

func (fullHand) Load(int) (int, error) { return budget.State, nil }

// lazyHand fails only when the table reads the position that a step has left.
type lazyHand struct {
	game.Hand
	phased game.Phased
	fails  string
}

func (h lazyHand) Phase() game.Phase          { return h.phased.Phase() }
func (h lazyHand) Expire() (game.Step, error) { return h.phased.Expire() }

func (h lazyHand) enter(method string) {
	if _, over := h.Hand.Result(); over && method == h.fails {
		panic("a vote is missing")
	}
}

func (h lazyHand) Result() (game.Result, bool) { h.enter("Result"); return h.Hand.Result() }
func (h lazyHand) Prompt(seat int) game.Prompt { h.enter("Prompt"); return h.Hand.Prompt(seat) }

func TestWhoForfeitsIfAGoGameFails(t *testing.T) {
	for _, c := range []struct {
		name                string
		seats               int
		fails, quirk, steps string
		want, at17          string // the seats that have resigned and those that have forfeited, or "void"
	}{
		{"a timeout", 3, "timeout", "", "0:vote 2:vote", "[] [1]", "[1] []"},
		{"a timeout with listed moves", 2, "timeout", "listed", "0:vote", "[] [1]", "[] [1]"},
		{"the end of a phase", 3, "expire", "", "1:vote", "[] [0 2]", "void"},
		{"the end of a later phase without prompts", 2, "second expire", "", "0:vote", "[] [1]", "void"},
		{"the conclusion", 2, "afterHand", "", "0:vote", "[] [1]", "void"},
		{"the conclusion after a resignation", 2, "afterHand", "", "1:resign", "[1] []", "[1] []"},
		{"a result that is computed on demand", 2, "Result", "", "0:vote", "[] [1]", "void"},
		{"a prompt that is computed on demand", 2, "Prompt", "", "0:vote", "[] [1]", "void"},
		{"a seat has moved and may move again", 2, "expire", "", "0:again", "[] [1]", "void"},
		{"a seat has let its chance pass", 2, "expire", "optional", "0:vote", "[] [1]", "void"},
		{"the opponent has finished and departed", 2, "timeout", "", "0:finish 0:resign", "[] [1]", "[1] []"},
		{"a single player", 1, "timeout", "", "", "[] [0]", "[0] []"},
		{"only a resigned seat is late", 3, "afterHand", "", "0:vote 1:vote 2:resign", "[2] []", "void"},
		{"a resignation", 3, "resign", "", "2:resign", "[2] []", "[2] [0 1]"},
		{"the hand cannot be put back", 2, "expire and Restore", "", "0:vote", "void", "void"},
		{"all are late", 2, "expire", "", "", "void", "void"},
		{"all that still play are late", 3, "expire", "", "2:vote 2:resign", "void", "void"},
		{"no seat is late", 2, "expire", "", "0:vote 1:vote", "void", "void"},
		{"a move follows a resignation", 3, "expire", "", "2:vote 2:resign 0:vote 1:vote", "void", "void"},
		{"a gateway has failed", 2, "expire", "", "0:vote 1:lose", "void", "void"},
		{"the late seat has no legal move", 2, "expire", "none is legal", "0:vote", "void", "void"},
		{"the state is nearly full", 2, "timeout", "full", "0:vote", "void", "void"},
		{"the turn is passed at the last moment", 2, "expire", "in turn", "0:vote", "void", "void"},
		{"the late seat is a bot's", 2, "expire", "bot", "0:vote", "void", "void"},
		{"a bot's timeout", 2, "timeout", "bot", "0:vote", "[] []", "void"},
		{"the game is built in", 2, "expire", "built in", "0:vote", "void", "void"},
	} {
		for level, want := range map[uint32]string{versions.TrueResults.Level(): c.want, versions.OwnPlay.Level(): c.at17} {
			t.Run(fmt.Sprint(c.name, " at level ", level), func(t *testing.T) {
				g := newBallot(c.seats, c.fails, c.quirk)
				spec := newcomers(1, fixture{scores: make([]int64, c.seats)}, 1, &linkpb.Timers{})
				spec.Table, spec.Secret, spec.Game = uint64(tableID), make([]byte, 32), g.Name()
				if c.quirk == "bot" {
					spec.Seats[1].Player = 0
				}
				timing := &tablepb.Timing{AttachMs: 1000, AutoMs: 60_000, Clock: &tablepb.Clock{}}
				policy.Resolve(timing, policy.Game{Traits: g.Traits(), Seats: c.seats, Guarded: c.quirk != "built in"}, spec, level)
				h := &history{T: t, rng: rand.New(rand.NewPCG(1, 1)), now: 1000, g: g, create: &tablepb.Create{Spec: spec, Timing: timing}}
				h.start()
				r := fixtureRound{h, make(map[[2]uint64][]byte)}
				for _, s := range spec.Seats {
					if s.Player != 0 {
						r.apply(attachCommand(s.Player, 1, 0))
					}
				}
				if c.quirk == "in turn" {
					r.now += 9_000
				}
				r.play(c.steps)
				reported := c.fails == "resign" || r.table.Over() // the play above has met that failure
				for !r.table.Over() {
					r.now, _ = r.table.NextDeadline()
					r.table = r.restored()
					deadline := &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}
					out := r.table.Apply(table.Entry{NowMS: r.now, Room: 1, Command: &tablepb.Command{Table: uint64(tableID), Body: deadline}})
					reported = reported || out.Forgiven != "" || out.Void != ""
					if c.quirk == "built in" && out.Forgiven != "" {
						t.Errorf("the table has tried to undo the call: %s", out.Forgiven)
					}
					if c.fails == "expire and Restore" && !strings.Contains(out.Void, "snapshot") {
						t.Errorf("the operator is told %q", out.Void)
					}
				}
				if !reported {
					t.Error("the operator is not told of the failure")
				}
				got := "void"
				if result, settled := r.table.Result(1); settled {
					got = fmt.Sprint(result.Resigned, result.Forfeited)
					if _, err := table.Replay(result.Archive, g, nil); err != nil {
						t.Error(err)
					}
				}
				if got != want {
					t.Errorf("got %s, want %s", got, want)
				}
			})
		}
	}
}

// The leader's finding takes a while, so its command counts only for the prompt that was examined, and only while that is open. It voids
// the table at a deadline that is due.
func TestStuckCommandConcernsOnePrompt(t *testing.T) {
	for name, c := range map[string]struct {
		later uint64 // how many prompts after the open one the command names
		steps string
		void  bool
	}{"the open prompt": {0, "", true}, "another prompt": {1, "", false}, "a prompt that is then answered": {0, "0:pass", false}} {
		r := fixture{scores: []int64{10, 0}}.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{Hands: 1})
		seat := r.table.Message().Seats[0]
		r.apply(&tablepb.Command{Body: &tablepb.Command_Stuck{Stuck: &tablepb.Stuck{Player: seat.Player, Prompt: seat.Prompt.Number + c.later}}})
		r.play(c.steps)
		r.table = r.restored()
		due, _ := r.table.NextDeadline()
		deadline := &tablepb.Command{Table: uint64(tableID), Body: &tablepb.Command_Deadline{Deadline: r.table.Due(due)[0]}}
		if out := r.table.Apply(table.Entry{NowMS: due - 1, Room: 1, Command: deadline}); out.Void != "" {
			t.Errorf("%s: voided before the deadline", name)
		}
		if out := r.table.Apply(table.Entry{NowMS: due, Room: 1, Command: deadline}); (out.Void != "") != c.void {
			t.Errorf("%s: the deadline has voided the table with %q", name, out.Void)
		}
	}
}

// failingScript is a script that throws in one function.
type failingScript struct {
	fixture
	op script.Op
}

func (f failingScript) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	if r.Op == f.op {
		return nil, script.ErrException
	}
	return f.fixture.Call(ctx, r)
}

// The first seat leads and is late. Another seat may resign before the script has reacted to that.
func TestLateSeatForfeitsIfAScriptFails(t *testing.T) {
	f := fixture{scores: []int64{10, 0, 0, 0}, active: []int{0}, timeout: true, scripted: true, afterHand: func(int) []int64 { return nil }}
	for _, op := range []script.Op{script.Timeout, script.Conclude} {
		for _, resigns := range []bool{false, true} {
			r := f.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{Hands: 3})
			r.worker = failingScript{f, op}
			r.now, _ = r.table.NextDeadline()
			r.table.Apply(table.Entry{NowMS: r.now, Room: 1, Command: &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}}})
			if resigns {
				r.play("3:resign")
			}
			r.apply(r.pendingStep())
			result, _ := r.table.Result(1)
			if !result.Last || !slices.Equal(result.Forfeited, []int{0}) || result.Places[0] < 3 {
				t.Errorf("%s fails, resigns = %t: last hand = %t, forfeited %v, places %v", op, resigns, result.Last, result.Forfeited, result.Places)
			}
		}
	}
}
