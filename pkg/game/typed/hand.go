package typed

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/internal/turns"
	"teahouse/pkg/wire/wirepb"
)

// hand is a game.Hand. Byte slices that it holds are replaced, never modified, because its callers share them.
type hand struct {
	g *adapter
	saved

	prompts [][]byte      // payloads by seat; nil = the seat has no prompt
	elapsed time.Duration // thinking time that Elapsed has set for the next Move
}

// table returns the Table argument for a call of the rules in the next step. Each call gets a random source derived from the seed, so
// snapshots hold no generator state, and a rejected move does not change later random numbers.
func (h *hand) table(call uint32) Table {
	t := Table{
		Seats: len(h.Serials), Dealer: h.Dealer, Version: h.Version, rules: h.Rules, Data: bytes.Clone(h.Data), Untimed: h.Untimed,
		Rand: rand.New(rand.NewChaCha8(h.derive("step", h.Steps, call))),
		Hand: h.Number, Totals: h.TotalsBefore(len(h.Serials)), Carried: bytes.Clone(h.Carried), OpenSeats: h.OpenSeats, Origin: h.Origin,
	}
	for seat, p := range h.Seated(t.Seats, h.g.policy.Teams) {
		t.Players = append(t.Players, Player{p.ID, p.Name, p.Team, bytes.Clone(p.Data), cmp.Or(p.Chair, seat+1), bytes.Clone(p.Inventory)})
	}
	return t
}

func (h *hand) referee() turns.Referee {
	return turns.Referee{Scoring: h.g.scoring, Lineup: h.Lineup, TimeoutFunc: h.g.timeouts, ResignFunc: h.g.resigns, Limit: h.g.limit}
}

// derive returns bytes for one purpose, which reveal nothing about the seed.
func (h *hand) derive(use string, a, b uint32) [32]byte {
	in := append(slices.Clone(h.Seed), use...)
	return sha256.Sum256(binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint32(in, a), b))
}

func (h *hand) prompt(f *turns.Frame, seat int) prompt {
	random := h.derive("bot", uint32(seat), h.Asked[seat])
	return prompt{Seat: seat, Random: binary.BigEndian.Uint32(random[:]), Moves: f.Seats[seat].Moves, partial: h.partialMoves()}
}

// partialMoves reports whether Game.PartialMoves applies. A replica of an older table may not know that setting.
func (h *hand) partialMoves() bool { return h.StrictMoves && h.g.partialMoves }

// show computes the frame of a state, and checks it.
func (h *hand) show(state json.RawMessage) (f turns.Frame, err error) {
	if err := budget.Check("the state", len(h.text(state)), h.limits().state); err != nil {
		return f, fmt.Errorf("typed: %w", err)
	}
	if f, err = h.g.engine.show(len(h.Serials), state); err != nil {
		return f, err
	}
	h.ReadEmptyLists(&f, h.g.partialMoves)
	for seat := game.Public; seat < len(f.Seats); seat++ {
		view := &f.Public
		if seat != game.Public {
			view = &f.Seats[seat].View
		}
		*view = h.text(*view)
		if err := budget.Check("a view", len(*view), h.limits().view); err != nil {
			return f, fmt.Errorf("typed: the view of seat %d: %w", seat, err)
		}
		if !bytes.HasPrefix(*view, []byte("{")) {
			return f, fmt.Errorf("typed: the view of seat %d must be a JSON object", seat)
		}
	}
	if err := f.Check(h.g.scoring); err != nil {
		return f, fmt.Errorf("typed: %w", err)
	}
	return f, nil
}

// ask encodes the open prompts that have no payload yet.
func (h *hand) ask() error {
	for seat, serial := range h.Serials {
		if serial == 0 || h.prompts[seat] != nil {
			continue
		}
		h.prompts[seat] = h.text(plainJSON(h.prompt(&h.Frame, seat)))
		if err := budget.Check("a list of moves", len(h.prompts[seat]), h.limits().prompt); err != nil {
			return fmt.Errorf("typed: the moves of seat %d: %w", seat, err)
		}
	}
	return nil
}

// advance adopts a new state. The last arguments are those of turns.Hand.Advance.
func (h *hand) advance(state json.RawMessage, forfeits turns.Forfeits, answered turns.Seats, expired bool) (game.Step, error) {
	f, err := h.show(state)
	if err != nil {
		return game.Step{}, err
	}
	return h.adopt(state, h.referee().Settle(f, forfeits), answered, expired)
}

// adopt makes state the hand's current state. f is its frame, with forfeits applied. After an error the hand is unchanged.
func (h *hand) adopt(state json.RawMessage, f turns.Frame, answered turns.Seats, expired bool) (game.Step, error) {
	next := &hand{g: h.g, saved: h.saved, prompts: slices.Clone(h.prompts)}
	next.State, next.Hand, next.Asked = state, h.Clone(), slices.Clone(h.Asked)
	next.Steps++
	if h.Players != nil {
		next.Forfeits = f.Forfeits
	} else if f.Out != 0 {
		next.Forfeit = &f.Out.List()[0]
	}
	for seat, serial := range h.Serials {
		if serial == 0 { // a seat without a prompt needs a new one if another version of the rules finds it active
			answered |= turns.SeatsOf(seat)
		}
	}
	step, renewed := next.Advance(f, answered, expired)
	for _, seat := range renewed.List() {
		if next.prompts[seat] = nil; next.Serials[seat] != 0 {
			next.Asked[seat]++
		}
	}
	if err := next.ask(); err != nil {
		return game.Step{}, err
	}
	if err := next.conclude(); err != nil {
		return game.Step{}, err
	}
	*h = *next
	return step, nil
}

func (h *hand) Elapsed(d time.Duration) { h.elapsed = d }

func (h *hand) Move(seat int, move []byte) (game.Step, error) {
	t := h.table(0)
	t.Elapsed, h.elapsed = h.elapsed, 0
	t.noIncrement = new(bool)
	if err := h.Prompted(seat); err != nil {
		return game.Step{}, err
	}
	if len(move) > h.limits().move {
		return game.Step{}, game.Errorf(wirepb.Code_MOVE_MALFORMED, "a move of %d bytes, at most %d", len(move), h.limits().move)
	}
	state, err := h.g.engine.act(t, h.State, action{kind: moved, seat: seat, move: move, prompt: h.prompt(&h.Frame, seat)})
	if err != nil {
		return game.Step{}, err
	}
	f, err := h.show(state)
	if err != nil {
		return game.Step{}, err
	}
	f.NoIncrement = *t.noIncrement
	return h.adopt(state, h.referee().Settle(f, h.AfterMove(seat)), turns.SeatsOf(seat), false)
}

// Lists implements game.Lister.
func (h *hand) Lists(payload, move []byte) bool {
	p, err := decode[prompt]("prompt", payload)
	if err != nil {
		return false
	}
	p.partial = h.partialMoves()
	return len(move) <= h.limits().move && h.g.engine.lists(*p, move)
}

func (h *hand) Timeout(seat int) (game.Step, error)     { return h.timeouts([]int{seat}, false) }
func (h *hand) Timeouts(seats []int) (game.Step, error) { return h.timeouts(seats, false) }
func (h *hand) Auto(seat int) (game.Step, error)        { return h.timeouts([]int{seat}, true) }

func (h *hand) timeouts(seats []int, early bool) (game.Step, error) {
	if err := h.Prompted(seats...); err != nil {
		return game.Step{}, err
	}
	late, state, calls := turns.SeatsOf(seats...), h.State, uint32(0)
	call := func(kind actionKind) turns.Call {
		return func(at *turns.Frame, seat int) (turns.Frame, error) {
			t := h.table(calls)
			if calls++; kind == timedOut {
				t.Late, t.Elapsed = late.List(), h.Prompt(seat).Limit
			}
			next, err := h.g.engine.act(t, state, action{kind: kind, seat: seat, view: at.Seats[seat].View, prompt: h.prompt(at, seat)})
			if err != nil {
				return turns.Frame{}, err
			}
			state = next
			return h.show(state)
		}
	}
	var resign turns.Call
	if h.g.resigns {
		resign = call(resigned)
	}
	order := late.List()
	rand.New(rand.NewChaCha8(h.derive("late", h.Steps, 0))).Shuffle(len(order), func(i, j int) { order[i], order[j] = order[j], order[i] })
	f, err := h.referee().Timeouts(h.Frame, order, early, call(timedOut), resign)
	if err != nil {
		return game.Step{}, err
	}
	if f.Spares(&h.Frame) {
		state = h.State
	}
	return h.adopt(state, f, late, false)
}

func (h *hand) Expire() (game.Step, error) {
	if h.Phase().Serial == 0 {
		return game.Step{}, turns.ErrNoPhase
	}
	state, err := h.g.engine.act(h.table(0), h.State, action{kind: expired})
	if err != nil {
		return game.Step{}, err
	}
	return h.advance(state, h.Later(), 0, true)
}

func (h *hand) Resign(seat int) (game.Step, error) {
	if seat < 0 || seat >= len(h.Serials) || h.Frame.Scores != nil {
		return game.Step{}, game.Errorf(wirepb.Code_NOT_OFFERED, "seat %d is not playing", seat)
	}
	if h.Out.Has(seat) { // the seat has already forfeited, so the rules need not be told again
		return game.Step{}, nil
	}
	state, err := h.g.engine.act(h.table(0), h.State, action{kind: resigned, seat: seat})
	if err != nil {
		return game.Step{}, err
	}
	return h.advance(state, h.AfterResigning(seat), 0, false)
}

func (h *hand) Prompt(seat int) game.Prompt {
	p := h.Hand.Prompt(seat)
	if p.Serial != 0 {
		p.Payload, p.Blocked = h.prompts[seat], h.Frame.Seats[seat].Blocked()
	}
	return p
}

func (h *hand) Opening() []game.Event { return h.Frame.Events(&turns.Frame{}) }
