package script

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
)

// Hand is a game.Hand that runs no rules itself: it installs the positions that a worker computes. An action that needs the rules
// but is no player's move (the setup, a timeout, a resignation, the end of a phase or of the hand) stays pending until its
// position is installed. The hand's byte slices are never modified.
type Hand struct {
	turn    turns.Hand
	g       *Game
	rules   []byte
	dealer  int
	version uint32
	lineup  turns.Lineup
	players []byte // players and totals are cached in the JSON form of a Request
	totals  []byte

	revision uint32    // counts the installed results, and the times that Conclude has had to ask the script
	pending  []pending // oldest first
	state    []byte    // nil in a replay
	raw      []byte    // the encoded frame; nil before the setup

	ending     []byte           // the game.Ending that Conclude has asked about
	conclusion *game.Conclusion // the script's answer; not in snapshots, because the table reads it in the command that installs it

	prompts [][]byte // payloads by seat, made on demand
}

// Action is a call of the rules.
type Action struct {
	Op   Op
	Seat int // the acting seat; unused for operations on the whole table, such as Setup, Expire and Conclude
}

// pending is an action whose resulting position a worker has yet to compute.
type pending struct {
	Action
	late  turns.Seats // for a Timeout: all seats that timed out, of which Seat is the lowest
	early bool        // for a Timeout: auto-play has caused it before the deadline
}

// pendingOps lists the operations that can be pending. A snapshot stores each as its index here.
var pendingOps = []Op{Setup, Timeout, Resign, Expire, Conclude}

var errNoRules = errors.New("script: only a worker can run the rules")

// Deal returns a hand whose setup is pending. The seed is not used.
func (g *Game) Deal(s game.Setup) (_ game.Hand, err error) {
	h := &Hand{g: g, rules: s.Rules, dealer: s.Dealer, version: max(s.Version, 1), pending: []pending{{Action: Action{Op: Setup}}}}
	seats := cmp.Or(s.Seats, g.Seats())
	if err := h.resize(seats); err != nil {
		return nil, err
	}
	if h.lineup, err = turns.NewLineup(s, seats, g.description.Teams); err != nil {
		return nil, err
	}
	h.turn.Turns = h.lineup.NewTurns(seats)
	return h, nil
}

func (h *Hand) resize(seats int) error {
	if seats < h.g.Traits().MinSeats || seats > h.g.Seats() || h.dealer < 0 || h.dealer >= seats {
		return fmt.Errorf("script: %d seats with the dealer %d do not fit the game", seats, h.dealer)
	}
	h.turn.Serials, h.turn.Limit, h.turn.NextDealer = make([]uint32, seats), h.g.limit, (h.dealer+1)%seats
	h.prompts = make([][]byte, seats)
	return nil
}

// Think always fails: a worker computes a bot's move, through a Task with the operation Bot.
func (g *Game) Think(_, _, _ []byte, _ game.Strength) ([]byte, error) { return nil, errNoRules }

// Revision returns a number that rises with each installed position, and each time that Conclude has to ask the script.
func (h *Hand) Revision() uint32 { return h.revision }

// Pending returns the oldest action whose resulting position has not been installed yet.
func (h *Hand) Pending() (a Action, ok bool) {
	if len(h.pending) == 0 {
		return a, false
	}
	return h.pending[0].Action, true
}

// Late returns the seats that a pending Timeout is for, and nil for any other action.
func (h *Hand) Late(a Action) []int { return h.find(a).late.List() }

// Install adopts the position that a Task has computed for this revision: for the move of a seat, or for the oldest pending
// action. After an error the hand is unchanged.
func (h *Hand) Install(a Action, delta, state []byte) (game.Step, error) {
	if a.Op == Conclude {
		return game.Step{}, h.installConclusion(delta, state)
	}
	raw, err := patch(h.raw, delta)
	if err != nil {
		return game.Step{}, err
	}
	next, err := decodeFrame(raw, len(h.prompts))
	if err != nil {
		return game.Step{}, err
	}
	answered, phase := h.find(a).late, h.turn.Phase().Serial
	if a.Op == Move {
		answered = turns.SeatsOf(a.Seat)
	}
	step, renewed := h.turn.Advance(next, answered, a.Op == Expire)
	h.raw, h.state = raw, state
	h.revision++
	for _, seat := range renewed.List() {
		h.prompts[seat] = nil
	}
	// A pending timeout or expiry ends with its prompt or phase.
	waiting := h.pending[:0]
	for _, p := range h.pending {
		if p.Action == a || next.Scores != nil || p.Op == Expire && h.turn.Phase().Serial != phase {
			continue
		}
		if p.Op == Timeout {
			if p.late &^= renewed; p.late == 0 {
				continue
			}
			p.Seat = p.late.List()[0]
		}
		waiting = append(waiting, p)
	}
	h.pending = waiting
	return step, nil
}

// find returns the pending entry for an action, or a new one if the action is not pending.
func (h *Hand) find(a Action) pending {
	if i := slices.IndexFunc(h.pending, func(p pending) bool { return p.Action == a }); i >= 0 {
		return h.pending[i]
	} else if a.Op == Timeout {
		return pending{Action: a, late: turns.SeatsOf(a.Seat)}
	}
	return pending{Action: a}
}

// Move always fails, because a Hand runs no rules. To make a move, run a Task and pass its result to Install.
func (h *Hand) Move(int, []byte) (game.Step, error) { return game.Step{}, errNoRules }

// Timeout is Timeouts for one seat.
func (h *Hand) Timeout(seat int) (game.Step, error) { return h.Timeouts([]int{seat}) }

// Timeouts implements game.Forfeiter. It closes the seats' prompts and leaves their answers pending.
func (h *Hand) Timeouts(seats []int) (game.Step, error) { return h.timeouts(seats, false) }

// Auto answers for a seat on auto-play. It acts like Timeout, but is called before the deadline.
func (h *Hand) Auto(seat int) (game.Step, error) {
	return h.timeouts([]int{seat}, h.lineup.Players != nil)
}

func (h *Hand) timeouts(seats []int, early bool) (game.Step, error) {
	if err := h.turn.Prompted(seats...); err != nil {
		return game.Step{}, err
	}
	for _, seat := range seats {
		h.turn.Serials[seat] = 0
	}
	h.pending = append(h.pending, pending{Action{Timeout, slices.Min(seats)}, turns.SeatsOf(seats...), early})
	return game.Step{}, nil
}

// Phase implements game.Phased. There is no phase while its expiry is pending.
func (h *Hand) Phase() game.Phase {
	if slices.ContainsFunc(h.pending, func(p pending) bool { return p.Op == Expire }) {
		return game.Phase{}
	}
	return h.turn.Phase()
}

// Expire implements game.Phased. The script's reaction is pending afterwards.
func (h *Hand) Expire() (game.Step, error) {
	if h.Phase().Serial == 0 {
		return game.Step{}, turns.ErrNoPhase
	}
	h.pending = append(h.pending, pending{Action: Action{Op: Expire}})
	return game.Step{}, nil
}

// Resign implements game.Resigner. The script's reaction, if it has one, is pending afterwards.
func (h *Hand) Resign(seat int) (game.Step, error) {
	if h.g.description.Resign {
		h.pending = append(h.pending, pending{Action: Action{Resign, seat}})
	}
	return game.Step{}, nil
}

// Hold always returns 0, because a scripted game expresses a pause as a phase.
func (h *Hand) Hold() time.Duration { return h.turn.Hold() }

// Release fails, because there is no hold.
func (h *Hand) Release() (game.Step, error) { return h.turn.Release() }

// Prompt implements game.Hand.
func (h *Hand) Prompt(seat int) game.Prompt {
	p := h.turn.Prompt(seat)
	if p.Serial == 0 {
		return p
	}
	if h.prompts[seat] == nil {
		moves := h.turn.Frame.Seats[seat].Moves
		b := strconv.AppendInt(append(make([]byte, 0, len(moves)+24), `{"seat":`...), int64(seat), 10)
		if len(moves) > 0 {
			b = append(append(b, `,"moves":`...), moves...)
		}
		h.prompts[seat] = append(b, '}')
	}
	p.Payload, p.Blocked = h.prompts[seat], h.turn.Frame.Seats[seat].Blocked()
	return p
}

// Lists implements game.Lister. Of a list that may be incomplete, only the listed moves count.
func (h *Hand) Lists(payload, move []byte) bool {
	var prompt struct{ Moves json.RawMessage }
	if json.Unmarshal(payload, &prompt) != nil {
		return false
	}
	if len(prompt.Moves) == 0 {
		return !h.g.description.PartialMoves
	}
	return listedIn(prompt.Moves, move) != nil
}

// Opening is empty: the first views follow from the setup's position.
func (h *Hand) Opening() []game.Event { return nil }

// View is nil until the setup is installed.
func (h *Hand) View(seat int) []byte { return h.turn.View(seat) }

// Result implements game.Hand. In a replay it has no Carry.
func (h *Hand) Result() (game.Result, bool) {
	r, over := h.turn.Result()
	_, r.Carry = h.splitState()
	return r, over
}

// Snapshot implements game.Hand. Fields that were added after release 0.3.0 come last, and are written only if the hand uses them.
func (h *Hand) Snapshot() []byte {
	b := appendUints(nil, uint64(h.dealer), uint64(h.version), uint64(h.revision), uint64(h.turn.Serial), uint64(len(h.turn.Serials)))
	for _, serial := range h.turn.Serials {
		b = appendUints(b, uint64(serial))
	}
	b = appendUints(b, uint64(len(h.pending)))
	extended := h.lineup.Players != nil || h.lineup.Data != nil || h.lineup.Untimed || h.lineup.Late != "" || h.turn.Phases != 0
	extended = extended || h.lineup.Remembers() || h.lineup.OpenSeats
	for _, p := range h.pending {
		b = appendUints(b, uint64(slices.Index(pendingOps, p.Op)), uint64(p.Seat))
		extended = extended || len(p.late.List()) > 1
	}
	b = appendBytes(appendBytes(appendBytes(b, h.rules), h.state), h.raw)
	if !extended {
		return b
	}
	lineup, _ := json.Marshal(h.lineup) // cannot fail: it was decoded from JSON
	b = appendUints(appendBytes(b, lineup), uint64(h.turn.Phases))
	for _, p := range h.pending {
		b = appendUints(b, uint64(p.late), bit(p.early))
	}
	for _, turn := range h.turn.Turns {
		b = appendUints(b, uint64(turn))
	}
	if h.concluding() {
		b = appendBytes(b, h.ending)
	}
	return b
}

// Restore implements game.Game.
func (g *Game) Restore(snapshot []byte) (game.Hand, error) {
	r := reader{rest: bytes.Clone(snapshot)}
	number := func() uint32 { return uint32(r.uint(math.MaxUint32)) }
	h := &Hand{g: g, dealer: int(r.uint(game.MaxSeats)), version: number(), revision: number(), turn: turns.Hand{Serial: number()}}
	seats := int(r.uint(game.MaxSeats))
	if err := h.resize(seats); err != nil {
		return nil, err
	}
	for seat := range h.turn.Serials {
		h.turn.Serials[seat] = number()
	}
	for range r.uint(2 + 2*game.MaxSeats) {
		p := pending{Action: Action{pendingOps[r.uint(uint64(len(pendingOps)-1))], int(r.uint(uint64(seats - 1)))}}
		if p.Op == Timeout {
			p.late = turns.SeatsOf(p.Seat)
		}
		h.pending = append(h.pending, p)
	}
	h.rules, h.state, h.raw = r.bytes(), r.bytes(), r.bytes()
	if len(r.rest) > 0 {
		if json.Unmarshal(r.bytes(), &h.lineup) != nil || h.lineup.Players != nil && len(h.lineup.Players) != seats {
			return nil, errDamaged
		}
		if !h.lineup.Fits(seats) {
			return nil, errDamaged
		}
		h.turn.Phases = number()
		for i := range h.pending {
			h.pending[i].late, h.pending[i].early = r.seats(seats), r.bool()
		}
		h.turn.Turns = h.lineup.NewTurns(seats)
		for seat := range h.turn.Turns {
			h.turn.Turns[seat] = number()
		}
		if h.concluding() {
			h.ending = r.bytes()
		}
	}
	err := r.end()
	if first, _ := h.Pending(); h.raw == nil && (first.Op != Setup || slices.Max(h.turn.Serials) != 0) {
		err = errDamaged
	} else if h.raw != nil && err == nil {
		h.turn.Frame, err = decodeFrame(h.raw, seats)
	}
	if err != nil {
		return nil, err
	}
	return h, nil
}
