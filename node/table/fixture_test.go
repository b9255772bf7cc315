package table_test

import (
	"context"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// fixture is a game whose results are fixed in advance, in Go or as a script. The move "end" ends a hand, and "finish" finishes a seat.
// TestReleasedHistories depends on these rules, so they must not change.
type fixture struct {
	scores   []int64 // the scores of every hand, by seat
	teams    [][]int
	active   []int // nil = all seats
	fine     int64 // penalty with which a resignation ends the hand; 0 = the hand continues
	timeout  bool  // a timeout function ends the hand
	strength game.Strength
	scripted bool
	noBot    bool // a late seat forfeits, unless there is a timeout function
	noResign bool // the game has no resign function
	perfect  bool // the game declares perfect information; not for a script

	afterHand func(hand int) (places []int64)
	pause     bool // a timed phase without prompts precedes each result
	freeHands int  // hands in which a resignation has no fine
	roundOver bool // a hand with a fine, or else the second, ends the round

	concedes bool // a resignation ends the hand with the usual scores
	dodges   bool // the timeout function lets the late seat win the hand
	skips    bool // the timeout function does nothing
	hurry    bool // the prompts are in a phase, whose end ends the hand
	unrated  bool // every result makes the round unrated

	// With inventory, the views show the seats' inventories and the origin, and every hand gives each seat the change reward.
	inventory *game.Inventory
	reward    string
	spare     int // seats beyond the scores, in Go
}

type fixtureState struct {
	Scores   []int64
	Finished []int
	Dealt    string  `json:",omitempty"`
	Shown    []int64 `json:",omitempty"` // the scores that follow the pause
}

func (f fixture) act(s *fixtureState, hand, seat int, what string) {
	switch {
	case what == "expire" && s.Shown != nil:
		s.Scores, s.Shown = s.Shown, nil
		return
	case s.Shown != nil:
	case what == "finish":
		s.Finished = append(s.Finished, seat)
	case what == "timeout" && f.skips:
	case what == "timeout" && f.dodges:
		s.Scores = make([]int64, len(f.scores))
		s.Scores[seat] = 99
	case what == "end", what == "timeout", what == "expire", what == "resign" && f.concedes:
		s.Scores = f.scores
	case what == "resign" && f.fine != 0 && max(hand, 1) > f.freeHands:
		s.Scores = make([]int64, len(f.scores))
		s.Scores[seat] = -f.fine
	}
	if f.pause && s.Scores != nil {
		s.Scores, s.Shown = nil, s.Scores
	}
}

func (f fixture) endsRound(s *fixtureState, hand int) bool {
	fined := s.Scores != nil && slices.Min(s.Scores) < 0
	return f.roundOver && (fined || hand == 2)
}

func (f fixture) isActive(s *fixtureState, seat int) bool {
	plays := f.active == nil || slices.Contains(f.active, seat)
	return plays && s.Shown == nil
}

func (f fixture) rules() game.Game {
	g := typed.Game[fixtureState, string, fixtureState]{
		Name: "fixture", MinSeats: len(f.scores), MaxSeats: len(f.scores) + f.spare, Teams: f.teams, DrawOffers: true,
		BotStrength: f.strength,
		Setup:       func(typed.Table) fixtureState { return fixtureState{} },
		Active:      f.isActive,
		Move: func(t typed.Table, s *fixtureState, seat int, move string) error {
			f.act(s, t.Hand, seat, move)
			return nil
		},
		Bot:      func(fixtureState, []string, *rand.Rand) string { return "end" },
		Resign:   func(t typed.Table, s *fixtureState, seat int) { f.act(s, t.Hand, seat, "resign") },
		View:     func(s *fixtureState, _ int) fixtureState { return *s },
		Result:   func(s *fixtureState) ([]int64, bool) { return s.Scores, s.Scores != nil },
		Finished: func(s *fixtureState, seat int) bool { return slices.Contains(s.Finished, seat) },
	}
	if f.timeout {
		g.Timeout = func(t typed.Table, s *fixtureState, seat int) { f.act(s, t.Hand, seat, "timeout") }
	}
	g.PerfectInformation = f.perfect
	if f.noBot {
		g.Bot = nil
	}
	if f.noResign {
		g.Resign = nil
	}
	if f.unrated {
		g.Unrated = func(*fixtureState) bool { return true }
	}
	if f.pause || f.hurry {
		g.Expire = func(t typed.Table, s *fixtureState) { f.act(s, t.Hand, 0, "expire") }
		g.Phase = func(s *fixtureState) typed.Phase {
			if s.Shown == nil && f.hurry {
				return typed.Phase{Key: "play", Limit: time.Second}
			}
			if s.Shown == nil {
				return typed.Phase{}
			}
			return typed.Phase{Key: "show", Limit: time.Second}
		}
	}
	if f.afterHand != nil {
		g.AfterHand = func(t typed.Table, s *fixtureState, _ game.Ending) typed.Outcome {
			return typed.Outcome{Places: f.afterHand(t.Hand), RoundOver: f.endsRound(s, t.Hand)}
		}
	} else if f.roundOver {
		g.RoundOver = func(t typed.Table, s *fixtureState) bool { return f.endsRound(s, t.Hand) }
	}
	if f.inventory != nil {
		g.Inventory = &typed.Inventory{Initial: json.RawMessage(f.inventory.Initial), HostedChanges: f.inventory.HostedChanges}
		g.Setup = func(t typed.Table) fixtureState { return dealt(t.Origin, t.Players) }
		g.AfterHand = func(t typed.Table, _ *fixtureState, _ game.Ending) typed.Outcome {
			var change typed.InventoryChange
			_ = json.Unmarshal([]byte(f.reward), &change)
			return typed.Outcome{Changes: slices.Repeat([]typed.InventoryChange{change}, t.Seats)}
		}
	}
	return typed.New(g)
}

func (f fixture) Describe() *script.Description {
	d := &script.Description{
		Protocol: 1, Name: "fixture", MinSeats: len(f.scores), Bot: !f.noBot, Timeout: f.timeout, Resign: !f.noResign,
		Declaration: script.Declaration{Teams: f.teams, DrawOffers: true, AfterHand: f.afterHand != nil, EndsRound: f.roundOver},
	}
	if f.strength != 0 {
		d.BotStrength = f.strength.String()
	}
	if i := f.inventory; i != nil {
		d.Protocol, d.AfterHand, d.Inventory = 2, true, &script.Inventory{Initial: i.Initial, HostedChanges: i.HostedChanges}
	}
	return d
}

func (f fixture) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	s, what := new(fixtureState), string(r.Op)
	_ = json.Unmarshal(r.State, s) // may be empty: a setup request has no State, and only a move request has a Move
	_ = json.Unmarshal(r.Move, &what)
	switch r.Op {
	case script.Conclude:
		if f.inventory != nil {
			return &script.Reply{Carry: asJSON(r.Hand), Changes: slices.Repeat([]json.RawMessage{[]byte(f.reward)}, r.Seats)}, nil
		}
		reply := &script.Reply{EndsRound: f.endsRound(s, r.Hand)}
		if f.afterHand != nil {
			reply.Places = f.afterHand(r.Hand)
		}
		return reply, nil
	case script.Bot:
		return &script.Reply{Move: asJSON("end")}, nil
	}
	if f.inventory != nil && r.Op == script.Setup {
		var players []struct{ Inventory json.RawMessage }
		_ = json.Unmarshal(r.Players, &players)
		*s = dealt(r.Origin, players)
	}
	f.act(s, r.Hand, r.Seat, what)
	p := script.Position{State: asJSON(s), Public: asJSON(s), Result: s.Scores, Finished: s.Finished}
	if s.Shown != nil {
		p.Phase = &script.Phase{Key: "show", LimitMS: 1000}
	} else if f.hurry && s.Scores == nil {
		p.Phase = &script.Phase{Key: "play", LimitMS: 1000}
	}
	p.Unrated = f.unrated && s.Scores != nil
	for seat := range f.scores {
		if f.isActive(s, seat) {
			p.Active = append(p.Active, seat)
		}
	}
	return &script.Reply{Position: p}, nil
}

// fixtureRound is a table that plays a fixture, and is restored from a snapshot before each command.
type fixtureRound struct {
	*history
	sent map[[2]uint64][]byte // events by player and number
}

// open deals the first hand at a table with the policy that a shard's leader resolves at a cluster level, 13 or above. Without seats
// in spec, each seat gets a player.
func (f fixture) open(t *testing.T, level uint32, spec *linkpb.CreateTable) fixtureRound {
	timing := &tablepb.Timing{AttachMs: 1000, IntermissionMs: 1000, AutoMs: 500, Clock: &tablepb.Clock{Strength: uint32(game.Strong)}}
	h := &history{T: t, rng: rand.New(rand.NewPCG(1, 1)), now: 1000, g: f.rules(), create: &tablepb.Create{Spec: spec, Timing: timing}}
	if f.scripted {
		h.useScript(f)
	}
	spec.Table, spec.Secret, spec.Game, spec.Hands = uint64(tableID), make([]byte, 32), "fixture", max(spec.Hands, 1)
	for len(spec.Seats) < len(f.scores) {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: uint64(len(spec.Seats) + 1)})
	}
	traits := game.TraitsOf(h.g)
	for seat, team := range traits.Policy.SeatTeams() {
		spec.Seats[seat].Team = team
	}
	policy.Resolve(timing, policy.Game{Traits: traits}, spec, level)
	timing.Rounds.Leavers = versions.Leavers.At(level)
	if !versions.Liveness.At(level) {
		timing.Rounds.JudgesQuitters, timing.Rounds.RatingPool, timing.Rounds.Inventories, timing.Clock.TimeCredit = false, "", nil, false
	}
	if !versions.FairResults.At(level) {
		timing.Rounds.FairResults, timing.Rounds.UnratedBots = false, false
	}
	h.start()
	r := fixtureRound{h, make(map[[2]uint64][]byte)}
	for _, s := range spec.Seats {
		if s.Player != 0 {
			r.apply(attachCommand(s.Player, 1, 0))
		}
	}
	return r
}

// apply applies a command and the steps of the script that it causes, and reports whether the table has accepted them.
func (r fixtureRound) apply(c *tablepb.Command) bool {
	for ; c != nil; c = r.pendingStep() {
		r.table = r.restored()
		c.Table, c.Outcome = uint64(tableID), r.outcome(c)
		out := r.table.Apply(table.Entry{NowMS: r.now, Room: 1, Command: c})
		if out.Void != "" {
			r.Fatalf("%v has voided the table: %s", c, out.Void)
		}
		if out.Reply != nil && out.Reply.Code != accepted {
			return false
		}
		for _, p := range out.Pushes {
			if p.Kind == wirepb.Push_EVENT {
				r.sent[[2]uint64{p.Session / 100, p.Number}] = p.Payload
			}
		}
	}
	return true
}

// act lets a seat's player resign, leave, lose its gateway, return, offer a draw or make a move, and reports whether the table has accepted that.
func (r fixtureRound) act(seat int, what string) bool {
	s := r.table.Message().Seats[seat]
	switch what {
	case "resign":
		return r.apply(from(s, &tablepb.Move{Resign: true}))
	case "leave":
		return r.apply(detachCommand(uint32(seat), s.Attachment))
	case "lose":
		return r.apply(&tablepb.Command{Body: &tablepb.Command_Detach{Detach: &tablepb.Detach{Seat: uint32(seat), Attachment: s.Attachment, ServerFailure: true}}})
	case "return":
		return r.apply(attachCommand(s.Player, 1, 0))
	case "draw":
		return r.apply(from(s, &tablepb.Move{Action: offerDraw}))
	}
	return r.apply(from(s, &tablepb.Move{Prompt: s.Prompt.GetNumber(), Move: asJSON(what)}))
}

// wait lets the next deadline pass.
func (r fixtureRound) wait() {
	due, _ := r.table.NextDeadline()
	r.now = max(r.now, due)
	r.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}})
}

// finish waits for the end of the round and checks its replays. It returns the results of the hands, and what the players are sent.
func (r fixtureRound) finish() (hands []store.HandResult, ended *wirepb.RoundEnded) {
	for !r.table.Over() {
		r.wait()
	}
	r.table = r.restored()
	for _, hand := range r.table.PendingHands() {
		result, _ := r.table.Result(hand)
		hands = append(hands, result)
		r.compareReplay(result, r.sent)
		r.apply(settledCommand(hand))
	}
	for _, payload := range r.sent {
		if ended = event(r, payload).GetRoundEnded(); ended != nil {
			break
		}
	}
	return hands, ended
}
