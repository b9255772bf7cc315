// Package hostiletest checks that no input from one seat keeps a round of a game from its result. It plays on the table state machine
// that nodes use, and takes a leader's part. Only tests import it.
//
//	hostiletest.Run(t, g)
package hostiletest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

const (
	seeds    = 4    // the odd ones play a correspondence match
	maxTurns = 2000 // a round that needs more is stuck
	// headroom is the number of events that a seat has left of its share once flood has run.
	headroom = 10
)

// Run plays seeded rounds of g, live and by correspondence.
func Run(t *testing.T, g game.Game) {
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint(g.Name(), " seed ", seed), func(t *testing.T) {
			r := start(t, g, seed, seed%2 == 1)
			if seed >= seeds/2 {
				r.flood()
			}
			for turn := 0; !r.table.Over(); turn++ {
				if turn == maxTurns {
					t.Fatal("the round does not end")
				}
				r.turn()
			}
			r.checkResult()
		})
	}
}

// round is a table with one hostile seat. The players' ids are their seats plus 1.
type round struct {
	*testing.T
	g       game.Game
	table   *table.Table
	rng     *rand.Rand
	hostile int
	now     uint64
	numbers []uint64 // by seat: the number of its last accepted move
}

func start(t *testing.T, g game.Game, seed uint64, match bool) *round {
	traits := game.TraitsOf(g)
	seats := min(max(traits.MinSeats, 2+int(seed%3)), g.Seats())
	r := &round{T: t, g: g, rng: rand.New(rand.NewPCG(seed, 0)), now: 1, numbers: make([]uint64, seats)}
	r.hostile = r.rng.IntN(seats)
	spec := &linkpb.CreateTable{
		Table: 1, Game: g.Name(), GameVersion: g.Version(), Queue: policy.PrivateQueue, Hands: 1, Secret: make([]byte, 32),
		Timers: &linkpb.Timers{Correspondence: match},
	}
	spec.Secret[0] = byte(seed)
	for seat := range seats {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: uint64(seat + 1)})
	}
	create := &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{AutoMs: 500, Clock: &tablepb.Clock{}}}
	scripted, isScript := g.(*script.Game)
	if isScript {
		create.Script = scripted.Encoded()
	}
	policy.Resolve(create.Timing, policy.Game{Traits: traits, Seats: g.Seats(), Scripted: isScript}, spec, versions.Levels().Max)
	var err error
	r.table, err = table.New(g, create, r.now)
	r.must(err)
	for seat := range seats {
		r.attach(seat)
	}
	if r.table.LacksInventories() {
		query, initial := r.table.InventoryQuery()
		for _, e := range query.Entries {
			e.Json = initial
		}
		r.apply(&tablepb.Command{Body: &tablepb.Command_Inventories{Inventories: query}})
	}
	for r.table.Hand() == nil {
		r.wait()
	}
	return r
}

func (r *round) must(err error) {
	r.Helper()
	if err != nil {
		r.Fatal(err)
	}
}

// flood skips the tens of thousands of moves with which the hostile seat would use nearly all the events that it can get.
func (r *round) flood() {
	m, seats := r.table.Message(), uint32(len(r.numbers))
	const playable = budget.Events - budget.Events/8
	used := playable - playable/2/seats*(seats-1) - m.Events - headroom
	m.ShareBytes, m.ShareEvents = make([]uint32, seats), make([]uint32, seats)
	m.Events, m.ShareEvents[r.hostile] = m.Events+used, used
	var err error
	r.table, err = table.FromMessage(m, r.find)
	r.must(err)
}

func (r *round) find(string) (game.Game, bool) { return r.g, true }

// turn lets the hostile seat send a burst and most others answer their prompts. Sometimes a deadline passes.
func (r *round) turn() {
	for range 12 {
		r.attack()
	}
	moved := false
	for seat := range r.numbers {
		if seat == r.hostile || r.rng.IntN(8) == 0 {
			continue
		}
		move := r.legal(seat)
		if move == nil {
			continue
		}
		if reply := r.answer(seat, move); reply.Code != wirepb.Code_OK {
			r.Fatalf("the move %s of honest seat %d: %v %s", move, seat, reply.Code, reply.Detail)
		}
		moved = true
	}
	if !r.table.Over() && (!moved || r.rng.IntN(4) == 0) {
		r.wait()
	}
}

// attack sends one input of the hostile seat.
func (r *round) attack() {
	seat := r.hostile
	legal := r.legal(seat)
	switch kind := r.rng.IntN(12); {
	case kind == 0:
		r.apply(&tablepb.Command{Body: &tablepb.Command_Detach{Detach: &tablepb.Detach{Seat: uint32(seat)}}})
		r.attach(seat)
	case kind == 1:
		r.send(seat, &tablepb.Move{AutoPlay: pick(r.rng, []wirepb.AutoPlay{wirepb.AutoPlay_AUTO_ON, wirepb.AutoPlay_AUTO_OFF})})
		r.send(seat, &tablepb.Move{Action: wirepb.TableAction_OFFER_DRAW})
	case r.prompt(seat) == 0:
	case kind < 6:
		move := graft(r.rng, legal, pick(r.rng, unreadable))
		if reply := r.answer(seat, move); reply.Code != wirepb.Code_MOVE_MALFORMED && game.TraitsOf(r.g).JSON {
			r.Fatalf("the move %.100q: %v %s", move, reply.Code, reply.Detail)
		}
	case kind < 10:
		r.repeat(graft(r.rng, legal, pick(r.rng, odd)))
	case legal != nil:
		r.repeat(padded(legal))
	}
}

// repeat sends a move of the hostile seat for as long as the table accepts it, up to a limit.
func (r *round) repeat(move []byte) {
	for range 2 * headroom {
		if r.prompt(r.hostile) == 0 || r.answer(r.hostile, move).Code != wirepb.Code_OK {
			return
		}
	}
}

// checkResult checks that the hand has scores, and a record that replays.
func (r *round) checkResult() {
	result, ok := r.table.Result(1)
	if !ok || r.table.Voided() || len(result.Scores) != len(r.numbers) {
		r.Fatalf("the round has no result: %q", r.table.PublicView().GetReason())
	}
	_, err := table.Retell(result.Archive, r.find)
	r.must(err)
}

// prompt returns the number of a seat's open prompt, or 0 if it has none or its player is out.
func (r *round) prompt(seat int) uint64 {
	s := r.table.Message().GetSeats()[seat]
	if r.table.Over() || s.GetResigned() != 0 || s.GetDeparted() {
		return 0
	}
	return s.GetPrompt().GetNumber()
}

// legal returns the move that a bot would make for a seat, or nil.
func (r *round) legal(seat int) []byte {
	number := r.prompt(seat)
	if number == 0 {
		return nil
	}
	if r.table.Scripted() {
		task, _ := r.table.Task(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(seat), Prompt: number}}})
		result, _ := r.run(task) // a game without a bot or a list has no move
		return result.Move
	}
	h := r.table.Hand()
	move, err := r.g.Think(r.table.Message().GetRules(), h.View(seat), h.Prompt(seat).Payload, game.Middle)
	r.must(err)
	return move
}

func (r *round) attach(seat int) {
	r.apply(&tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: uint64(seat + 1)}}})
}

func (r *round) answer(seat int, move []byte) *table.Reply {
	return r.send(seat, &tablepb.Move{Prompt: r.prompt(seat), Move: move})
}

func (r *round) send(seat int, m *tablepb.Move) *table.Reply {
	m.Player, m.Number = uint64(seat+1), r.numbers[seat]+1
	reply := r.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}})
	if reply.Code == wirepb.Code_OK {
		r.numbers[seat]++
	}
	return reply
}

// wait applies the next deadline.
func (r *round) wait() {
	due, ok := r.table.NextDeadline()
	if !ok {
		r.Fatal("no clock is running")
	}
	r.now = max(r.now, due)
	r.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: r.table.Due(r.now)[0]}})
}

// apply applies a command, and then the steps that a script has pending.
func (r *round) apply(c *tablepb.Command) *table.Reply {
	if c.GetMove() != nil || c.GetStep() != nil {
		c.Outcome = r.outcome(c)
	}
	out := r.table.Apply(table.Entry{NowMS: r.now, Room: 1, Command: c})
	if out.Void != "" || c.GetStep() != nil && out.Reply.Code != wirepb.Code_OK {
		r.Fatalf("%.200v: voided with %q, reply %v", c, out.Void, out.Reply)
	}
	if r.table.Waiting() {
		r.apply(&tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}})
	}
	return out.Reply
}

// outcome has a worker compute a command that needs one. The script must not fail, even where a leader would only refuse the move.
func (r *round) outcome(c *tablepb.Command) *tablepb.Outcome {
	task, base := r.table.Task(c)
	if task == nil {
		return nil
	}
	result, err := r.run(task)
	rejection, rejected := errors.AsType[*game.Error](err)
	if rejected && rejection.Code != wirepb.Code_INTERNAL {
		return &tablepb.Outcome{Base: base, Rejection: uint32(rejection.Code), Detail: rejection.Detail}
	}
	if err != nil {
		r.Fatalf("%.200v: %v", c, err)
	}
	return &tablepb.Outcome{Base: base, Delta: result.Delta, State: result.State}
}

func (r *round) run(task *script.Task) (script.Result, error) {
	task.Rand = r.rng
	return task.Run(r.Context(), r.g.(*script.Game).Worker())
}
