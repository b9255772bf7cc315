package script

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Hand is a game.Hand that installs positions. Whatever needs the rules but has no command of its own (the setup, a
// timeout, a resignation) is pending until a position for it is installed. Its byte slices are never modified.
type Hand struct {
	g       *Game
	rules   []byte
	dealer  int
	version uint32

	revision uint32   // positions installed
	serial   uint32   // of the newest prompt
	serials  []uint32 // by seat: of its open prompt; 0 = none
	pending  []Action // oldest first
	state    []byte   // nil in a replay
	frame    frame

	prompts [][]byte // payloads by seat, made on demand
}

// Action is a call of the rules.
type Action struct {
	Op   Op
	Seat int // unless Op is Setup
}

// pendingOps numbers the pending actions in snapshots.
var pendingOps = []Op{Setup, Timeout, Resign}

var errNoRules = errors.New("script: only a worker can run the rules")

// Deal returns a hand whose setup is pending. The seed is not used.
func (g *Game) Deal(s game.Setup) (game.Hand, error) {
	h := &Hand{g: g, rules: s.Rules, dealer: s.Dealer, version: max(s.Version, 1), pending: []Action{{Op: Setup}}}
	return h.sized(cmp.Or(s.Seats, g.Seats()))
}

func (h *Hand) sized(seats int) (game.Hand, error) {
	if seats < h.g.Traits().MinSeats || seats > h.g.Seats() || h.dealer < 0 || h.dealer >= seats {
		return nil, fmt.Errorf("script: %d seats with the dealer %d do not fit the game", seats, h.dealer)
	}
	h.serials, h.prompts = make([]uint32, seats), make([][]byte, seats)
	return h, nil
}

// Think fails: a bot's move is a Task.
func (g *Game) Think(_, _, _ []byte, _ game.Strength) ([]byte, error) { return nil, errNoRules }

// Revision counts the installed positions.
func (h *Hand) Revision() uint32 { return h.revision }

// Pending returns the oldest action that waits for a position.
func (h *Hand) Pending() (a Action, ok bool) {
	if len(h.pending) == 0 {
		return a, false
	}
	return h.pending[0], true
}

// Install adopts the position that a Task has computed for this revision: for the move of a seat, or for the oldest pending
// action. After an error the hand is unchanged.
func (h *Hand) Install(a Action, delta, state []byte) (game.Step, error) {
	raw, err := patch(h.frame.raw, delta)
	if err != nil {
		return game.Step{}, err
	}
	next, err := decodeFrame(raw, len(h.serials))
	if err != nil {
		return game.Step{}, err
	}
	before := h.frame
	h.frame, h.state = next, state
	h.revision++
	h.drop(a)
	for seat, now := range next.seats {
		answered := a.Seat == seat && (a.Op == Move || a.Op == Timeout)
		if now.active && before.raw != nil && !answered && before.seats[seat].active &&
			before.stage == next.stage && bytes.Equal(before.seats[seat].moves, now.moves) {
			continue // its prompt, or the timeout of that, still applies
		}
		h.drop(Action{Timeout, seat})
		h.serials[seat], h.prompts[seat] = 0, nil
		if now.active {
			h.serial++
			h.serials[seat] = h.serial
		}
	}
	if next.scores != nil {
		h.pending = nil
	}
	return game.Step{Events: next.events(&before)}, nil
}

func (h *Hand) drop(a Action) {
	h.pending = slices.DeleteFunc(h.pending, func(p Action) bool { return p == a })
}

// events returns the views that have changed. A seat whose view is the same learns nothing, unless spectators do.
func (f *frame) events(before *frame) []game.Event {
	e := game.Event{Seats: make([][]byte, len(f.seats))}
	if !bytes.Equal(f.public, before.public) {
		e.Public = f.public
	}
	changed := false
	for seat, s := range f.seats {
		if e.Public != nil || before.raw == nil || !bytes.Equal(s.view, before.seats[seat].view) {
			e.Seats[seat], changed = s.view, true
		}
	}
	if !changed {
		return nil
	}
	return []game.Event{e}
}

// Move fails: see Task and Install.
func (h *Hand) Move(int, []byte) (game.Step, error) { return game.Step{}, errNoRules }

// Timeout closes the seat's prompt and leaves the answer pending.
func (h *Hand) Timeout(seat int) (game.Step, error) {
	if h.Prompt(seat).Serial == 0 {
		return game.Step{}, game.Errorf(wirepb.Code_PROMPT_GONE, "seat %d may not move now", seat)
	}
	h.serials[seat] = 0
	h.pending = append(h.pending, Action{Timeout, seat})
	return game.Step{}, nil
}

// Auto is Timeout.
func (h *Hand) Auto(seat int) (game.Step, error) { return h.Timeout(seat) }

// Resign implements game.Resigner. The script's reaction, if it has one, is pending afterwards.
func (h *Hand) Resign(seat int) (game.Step, error) {
	if h.g.description.Resign {
		h.pending = append(h.pending, Action{Resign, seat})
	}
	return game.Step{}, nil
}

// Hold is 0: scripts have no timed pauses.
func (h *Hand) Hold() time.Duration { return 0 }

// Release fails, because there is no hold.
func (h *Hand) Release() (game.Step, error) {
	return game.Step{}, game.Errorf(wirepb.Code_NOT_OFFERED, "the hand is not paused")
}

// Prompt implements game.Hand.
func (h *Hand) Prompt(seat int) game.Prompt {
	if seat < 0 || seat >= len(h.serials) || h.serials[seat] == 0 {
		return game.Prompt{}
	}
	if h.prompts[seat] == nil {
		moves := h.frame.seats[seat].moves
		b := strconv.AppendInt(append(make([]byte, 0, len(moves)+24), `{"seat":`...), int64(seat), 10)
		if len(moves) > 0 {
			b = append(append(b, `,"moves":`...), moves...)
		}
		h.prompts[seat] = append(b, '}')
	}
	return game.Prompt{Serial: h.serials[seat], Limit: h.g.limit, Payload: h.prompts[seat]}
}

// Opening is empty: the first views follow from the setup's position.
func (h *Hand) Opening() []game.Event { return nil }

// View is nil until the setup is installed.
func (h *Hand) View(seat int) []byte {
	if seat < 0 || seat >= len(h.frame.seats) {
		return h.frame.public
	}
	return h.frame.seats[seat].view
}

// Result implements game.Hand.
func (h *Hand) Result() (game.Result, bool) {
	if h.frame.scores == nil {
		return game.Result{}, false
	}
	return game.Result{Scores: slices.Clone(h.frame.scores), NextDealer: (h.dealer + 1) % len(h.serials), Summary: h.frame.public}, true
}

// Snapshot implements game.Hand.
func (h *Hand) Snapshot() []byte {
	var b []byte
	numbers := []uint32{uint32(h.dealer), h.version, h.revision, h.serial, uint32(len(h.serials))}
	numbers = append(append(numbers, h.serials...), uint32(len(h.pending)))
	for _, a := range h.pending {
		numbers = append(numbers, uint32(slices.Index(pendingOps, a.Op)), uint32(a.Seat))
	}
	for _, n := range numbers {
		b = binary.AppendUvarint(b, uint64(n))
	}
	return appendBytes(appendBytes(appendBytes(b, h.rules), h.state), h.frame.raw)
}

// Restore implements game.Game.
func (g *Game) Restore(snapshot []byte) (game.Hand, error) {
	r := reader{rest: bytes.Clone(snapshot)}
	number := func() uint32 { return uint32(r.uint(math.MaxUint32)) }
	h := &Hand{g: g, dealer: int(r.uint(game.MaxSeats)), version: number(), revision: number(), serial: number()}
	seats := int(r.uint(game.MaxSeats))
	if _, err := h.sized(seats); err != nil {
		return nil, err
	}
	for seat := range h.serials {
		h.serials[seat] = number()
	}
	for range r.uint(1 + 2*game.MaxSeats) {
		h.pending = append(h.pending, Action{pendingOps[r.uint(uint64(len(pendingOps)-1))], int(r.uint(uint64(seats - 1)))})
	}
	h.rules, h.state = r.bytes(), r.bytes()
	raw := r.bytes()
	err := r.end()
	if first, _ := h.Pending(); raw == nil && (first.Op != Setup || slices.Max(h.serials) != 0) {
		err = errDamaged
	} else if raw != nil && err == nil {
		h.frame, err = decodeFrame(raw, seats)
	}
	if err != nil {
		return nil, err
	}
	return h, nil
}
