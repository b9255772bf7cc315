package table_test

import (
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
	"teahouse/pkg/game/typed"
)

// ballot is a Go game in which each seat votes once. The move "again" leaves the seat's prompt open, and "finish" finishes the seat.
// The function that is named in fails panics after a deadline.
type ballot struct {
	game.Game
	fails   string
	damaged *bool // the next Restore fails
}

type votes struct {
	Voted, Finished []int
	Expired, Over   bool
}

func newBallot(seats int, fails string) ballot {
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
	return ballot{typed.New(def), fails, damaged}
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
	return h, err
}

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
		name         string
		seats        int
		fails, steps string
		want         string // the seats that have resigned and those that have forfeited, or "void"
	}{
		{"a timeout", 3, "timeout", "0:vote 2:vote", "[] [1]"},
		{"the end of a phase", 3, "expire", "1:vote", "[] [0 2]"},
		{"the end of a later phase without prompts", 2, "second expire", "0:vote", "[] [1]"},
		{"the conclusion", 2, "afterHand", "0:vote", "[] [1]"},
		{"a result that is computed on demand", 2, "Result", "0:vote", "[] [1]"},
		{"a prompt that is computed on demand", 2, "Prompt", "0:vote", "[] [1]"},
		{"a seat has moved and may move again", 2, "expire", "0:again", "[] [1]"},
		{"the opponent has finished and departed", 2, "timeout", "0:finish 0:resign", "[] [1]"},
		{"a single player", 1, "timeout", "", "[] [0]"},
		{"only a resigned seat is late", 3, "afterHand", "0:vote 1:vote 2:resign", "[2] []"},
		{"a resignation", 3, "resign", "2:resign", "[2] []"},
		{"the hand cannot be put back", 2, "expire and Restore", "0:vote", "void"},
		{"all are late", 2, "expire", "", "void"},
		{"all that still play are late", 3, "expire", "2:vote 2:resign", "void"},
		{"no seat is late", 2, "expire", "0:vote 1:vote", "void"},
		{"a move follows a resignation", 3, "expire", "2:vote 2:resign 0:vote 1:vote", "void"},
		{"a gateway has failed", 2, "expire", "0:vote 1:lose", "void"},
	} {
		t.Run(c.name, func(t *testing.T) {
			g := newBallot(c.seats, c.fails)
			spec := newcomers(1, fixture{scores: make([]int64, c.seats)}, 1, &linkpb.Timers{})
			spec.Table, spec.Secret, spec.Game = uint64(tableID), make([]byte, 32), g.Name()
			timing := &tablepb.Timing{AttachMs: 1000, AutoMs: 60_000, Clock: &tablepb.Clock{}}
			policy.Resolve(timing, policy.Game{Traits: g.Traits(), Seats: c.seats, Guarded: true}, spec, versions.TrueResults.Level())
			h := &history{T: t, rng: rand.New(rand.NewPCG(1, 1)), now: 1000, g: g, create: &tablepb.Create{Spec: spec, Timing: timing}}
			h.start()
			r := fixtureRound{h, make(map[[2]uint64][]byte)}
			for _, s := range spec.Seats {
				r.apply(attachCommand(s.Player, 1, 0))
			}
			r.play(c.steps)
			reported := c.fails == "resign" // the play above has met that failure
			for !r.table.Over() {
				r.now, _ = r.table.NextDeadline()
				r.table = r.restored()
				deadline := &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}
				out := r.table.Apply(table.Entry{NowMS: r.now, Room: 1, Command: &tablepb.Command{Table: uint64(tableID), Body: deadline}})
				reported = reported || out.Forgiven != "" || out.Void != ""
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
			if got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

// The leader's finding takes a while, so its command counts only for the prompt that was examined, and only while that is open.
func TestStuckCommandConcernsOnePrompt(t *testing.T) {
	r := fixture{scores: []int64{10, 0}}.open(t, versions.TrueResults.Level(), &linkpb.CreateTable{Hands: 1})
	seat := r.table.Message().Seats[0]
	stuck := func(prompt uint64) {
		r.apply(&tablepb.Command{Body: &tablepb.Command_Stuck{Stuck: &tablepb.Stuck{Player: seat.Player, Prompt: prompt}}})
	}
	stuck(seat.Prompt.Number + 1)
	if r.table.HasStuckPlayer() {
		t.Fatal("a finding about another prompt has been accepted")
	}
	stuck(seat.Prompt.Number)
	if !r.table.HasStuckPlayer() {
		t.Fatal("the player is not stuck")
	}
	r.play("0:pass")
	if r.table.HasStuckPlayer() {
		t.Error("the player is still stuck after a move")
	}
}
