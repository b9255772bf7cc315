package playground

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gamecase"
	"teahouse/pkg/wire/wirepb"
)

// autoDelayMS is how long auto-play waits before it answers for a seat that has resigned.
const autoDelayMS = 500

// action is what changes a table: a seat's move or resignation, or the next deadline.
type action struct {
	op     gamecase.Op // Move, Resign, or Timeout for any deadline
	seat   int
	move   []byte
	waitMS uint64 // time since the previous action, capped just before the next deadline
}

// run plays one hand on the table state machine that nodes use. Its clock advances only with actions, and it has no shard or
// database to which it could report a result.
type run struct {
	table *table.Table
	setup game.Setup
	hand  *recorder

	played  int             // number of actions applied
	before  json.RawMessage // the game's state before the last action
	nowMS   uint64          // the table's time at the last action
	since   time.Time       // the real time of the last action
	numbers [game.MaxSeats]uint64

	kept     []keptSignal // oldest first
	numbered uint64       // kept signals and clears so far
}

// startRun deals the hand of a case, and ignores its steps.
func startRun(g game.Game, c *gamecase.Case, id game.TableID) (*run, error) {
	round, err := c.Round(g)
	if err != nil {
		return nil, err
	}
	setup := round.Setup
	hand, err := deal(g, round)
	if err != nil {
		return nil, err
	}
	r := &run{setup: setup, hand: hand, nowMS: 1, since: time.Now()}
	spec := &linkpb.CreateTable{
		Table: uint64(id), Game: g.Name(), GameVersion: g.Version(), Queue: g.Name(), Rules: setup.Rules, Hands: 1, Secret: make([]byte, 32),
	}
	_, _ = rand.Read(spec.Secret) // never fails; the secret does not affect the hand, which was dealt from the case's seed
	placeholders := seatPlayers(spec, setup)
	r.table, err = table.New(dealt{g, r.hand}, &tablepb.Create{Spec: spec, Timing: timing(g, setup)}, r.nowMS)
	if err != nil {
		return nil, err
	}
	for _, player := range placeholders {
		r.command(r.nowMS, &tablepb.Command{Body: &tablepb.Command_Forfeit{Forfeit: &linkpb.Forfeit{Player: player}}})
	}
	for seat := range setup.Players {
		if out := r.attach(seat, 0, r.nowMS); out.Void != "" {
			return nil, errors.New(out.Void)
		}
	}
	for _, exit := range c.Out {
		if exit.Resigned && !r.table.Over() {
			r.command(r.nowMS, r.moveCommand(exit.Seat, &tablepb.Move{Resign: true}))
		}
	}
	r.finish()
	return r, nil
}

// seatPlayers sets the seats and the dealer of a table. An open table fills its chairs in order, so each empty one gets a placeholder,
// which must leave before the deal.
func seatPlayers(spec *linkpb.CreateTable, setup game.Setup) (placeholders []uint64) {
	for seat, p := range setup.Players {
		for len(spec.Seats)+1 < p.Chair {
			id := math.MaxUint64 - uint64(len(placeholders))
			placeholders, spec.Seats = append(placeholders, id), append(spec.Seats, &linkpb.Seat{Player: id})
		}
		if seat == setup.Dealer {
			spec.Dealer = uint32(len(spec.Seats))
		}
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: uint64(p.ID), Name: p.Name, Team: uint32(p.Team)})
	}
	return placeholders
}

// timing returns the clocks that the game declares. Auto-play never takes over a seat that has not resigned.
func timing(g game.Game, setup game.Setup) *tablepb.Timing {
	traits := game.TraitsOf(g)
	clock := &tablepb.Clock{Declared: true, NoAuto: true}
	rounds := &tablepb.Rounds{Endings: true, Shares: true} // without draw offers and aborts, which a saved test case cannot record
	if setup.OpenSeats {
		rounds.Open = &linkpb.OpenSeats{Chairs: uint32(g.Seats()), MinSeats: uint32(setup.Seats), CloseAfterMs: math.MaxUint32}
	}
	if traits.Reserve != nil {
		clock.ReserveMs = uint32(traits.Reserve.Milliseconds())
	}
	if p := traits.Policy; p != nil {
		clock.IncrementMs, clock.HiddenClocks = uint32(p.Increment.Milliseconds()), p.HiddenClocks
	}
	return &tablepb.Timing{Clock: clock, AttachMs: math.MaxUint32, AutoMs: autoDelayMS, Budgeted: true, Rounds: rounds}
}

func (r *run) command(atMS uint64, c *tablepb.Command) table.Output {
	c.Table = uint64(r.table.ID())
	out := r.table.Apply(table.Entry{NowMS: atMS, Room: 1, Command: c})
	for i := range out.Pushes {
		r.pushInRound(&out.Pushes[i])
	}
	return out
}

func (r *run) player(seat int) uint64 { return uint64(r.setup.Players[seat].ID) }

// playerAt returns the player in a seat, or a placeholder if r is nil or has no such seat.
func (r *run) playerAt(seat int) game.Player {
	if r == nil || seat >= len(r.setup.Players) {
		return game.Player{ID: game.PlayerID(seat + 1), Name: fmt.Sprint("Player ", seat)}
	}
	return r.setup.Players[seat]
}

// attach returns the reply and the pushes for a client that has seen a seat's events up to lastEvent.
func (r *run) attach(seat int, lastEvent, atMS uint64) table.Output {
	return r.command(atMS, &tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: r.player(seat), LastEvent: lastEvent}}})
}

// view returns what a seat sees now.
func (r *run) view(seat int, atMS uint64) *wirepb.TableView {
	v := new(wirepb.TableView)
	for _, push := range r.attach(seat, math.MaxUint64, atMS).Pushes {
		if push.Kind == wirepb.Push_SNAPSHOT {
			_ = proto.Unmarshal(push.Payload, v) // the table has just encoded it
		}
	}
	return v
}

// publicView returns what a spectator sees, without the usual delay.
func (r *run) publicView() *wirepb.TableView {
	v := r.table.PublicView()
	r.inRound(v)
	v.Game = r.hand.View(game.Public)
	v.Turn = r.view(0, r.after(r.waited())).GetTurn() // Turn is the same in every seat's view
	return v
}

// waited returns the real time since the last action.
func (r *run) waited() uint64 { return uint64(time.Since(r.since).Milliseconds()) }

// after returns the table's time after a wait, capped just before the next deadline.
func (r *run) after(waitMS uint64) uint64 {
	if deadline, timed := r.table.NextDeadline(); timed {
		return max(r.nowMS, min(r.nowMS+waitMS, deadline-1))
	}
	return r.nowMS + waitMS
}

// due returns the deadline that has passed in real time, or nil.
func (r *run) due() *tablepb.Deadline {
	if due := r.table.Due(r.nowMS + r.waited()); len(due) > 0 {
		return due[0]
	}
	return nil
}

// resigned reports whether a seat's player has resigned or left.
func (r *run) resigned(seat int) bool { return r.hand.round.Gone(seat) }

// moveCommand wraps a seat's move, resignation or table action in a command, filling in the player and the move number.
func (r *run) moveCommand(seat int, m *tablepb.Move) *tablepb.Command {
	m.Player, m.Number = r.player(seat), r.numbers[seat]+1
	return &tablepb.Command{Body: &tablepb.Command_Move{Move: m}}
}

// prompted reports whether a seat may move.
func (r *run) prompted(seat int) bool {
	return !r.table.Over() && !r.resigned(seat) && r.hand.Prompt(seat).Serial != 0
}

// apply performs an action, and returns the calls of the rules that it has caused. After an error that is not a
// rejection, the last call is the one that has failed, and the run cannot continue.
func (r *run) apply(a action) (steps []gamecase.Step, pushes []table.Push, err error) {
	if r.table.Over() {
		return nil, nil, game.Errorf(wirepb.Code_PROMPT_GONE, "the hand is over")
	}
	atMS, before := r.after(a.waitMS), gamecase.State(r.hand.Hand)
	c := new(tablepb.Command)
	switch a.op {
	case gamecase.Timeout:
		deadline, timed := r.table.NextDeadline()
		if !timed {
			return nil, nil, game.Errorf(wirepb.Code_NOT_OFFERED, "there is no deadline")
		}
		atMS = max(deadline, r.nowMS)
		c.Body = &tablepb.Command_Deadline{Deadline: r.table.Due(atMS)[0]}
	case gamecase.Resign:
		c = r.moveCommand(a.seat, &tablepb.Move{Resign: true})
	default:
		prompt := r.view(a.seat, atMS).GetPrompt().GetNumber()
		if prompt == 0 {
			return nil, nil, game.Errorf(wirepb.Code_PROMPT_GONE, "seat %d may not move now", a.seat)
		}
		c = r.moveCommand(a.seat, &tablepb.Move{Prompt: prompt, Move: a.move})
	}
	r.hand.steps, r.hand.err = nil, nil
	out := r.command(atMS, c)
	switch {
	case out.Void != "" && r.hand.err != nil:
		return r.hand.steps, nil, fmt.Errorf("a table would be voided: %v", r.hand.err) // %v drops any error code, so this never counts as a rejected move
	case out.Void != "":
		return r.hand.steps, nil, fmt.Errorf("a table would be voided: %s", out.Void)
	case r.hand.err != nil:
		return r.hand.steps, nil, r.hand.err
	case out.Reply != nil && out.Reply.Code != wirepb.Code_OK:
		return nil, nil, game.Errorf(out.Reply.Code, "%s", out.Reply.Detail)
	}
	if c.GetMove() != nil {
		r.numbers[a.seat]++
	}
	r.played++
	r.before, r.nowMS, r.since = before, atMS, time.Now()
	return r.hand.steps, append(out.Pushes, r.finish()...), nil
}

// finish lets the table end its round after the last hand. It sends the confirmations that the table waits for (Settled, Reported
// and Freed), although nothing has been stored.
func (r *run) finish() []table.Push {
	if !r.roundOver() {
		return nil
	}
	ended := r.command(r.nowMS, &tablepb.Command{Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: 1}}})
	_, news := r.table.Stays()
	r.command(r.nowMS, &tablepb.Command{Body: &tablepb.Command_Reported{Reported: &tablepb.Reported{News: news}}})
	released := r.command(r.nowMS, &tablepb.Command{Body: &tablepb.Command_Freed{Freed: &tablepb.Freed{}}})
	return slices.Concat(ended.Pushes, released.Pushes)
}

// botMove returns the move that the game's bot chooses for a seat.
func (r *run) botMove(seat int) ([]byte, error) {
	if scripted, is := r.hand.Hand.(interface{ BotMove(int) ([]byte, error) }); is {
		return scripted.BotMove(seat)
	}
	return r.table.Game().Think(r.setup.Rules, r.hand.View(seat), r.hand.Prompt(seat).Payload, game.Middle)
}

// rejected reports whether an error is the answer to an illegal move, rather than a fault of the rules.
func rejected(err error) bool {
	return game.CodeOf(err, wirepb.Code_INTERNAL) != wirepb.Code_INTERNAL
}

// dealt wraps a game so that the table gets a hand that the playground has already dealt.
type dealt struct {
	game.Game
	hand game.Hand
}

func (g dealt) Deal(game.Setup) (game.Hand, error) { return g.hand, nil }
func (g dealt) Traits() game.Traits                { return game.TraitsOf(g.Game) }
