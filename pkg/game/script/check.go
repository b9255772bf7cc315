package script

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"unicode/utf8"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/internal/turns"
)

// Check reports why a reply does not answer r: a wrong shape, an exceeded limit or an impossible result. The reply's raw
// values must be valid JSON. The error quotes nothing of the state. For a size, it is a *budget.Exceeded.
func (d *Description) Check(r *Request, reply *Reply) error {
	switch {
	case r.Op == Bot && (absent(reply.Move) || len(reply.Move) > budget.Move):
		return fmt.Errorf("the bot's move must be a value other than null of at most %d bytes", budget.Move)
	case r.Op == Bot, r.Op == Validate, r.Op == ChangeInventory, r.Op == Move && reply.Reject != nil, r.Op == Timeout && reply.Forfeit:
		return nil
	case reply.Reject != nil:
		return fmt.Errorf("a %s request cannot be rejected", r.Op)
	case r.Op == Conclude && reply.Places != nil && len(reply.Places) != r.Seats:
		return fmt.Errorf("%d places for %d seats", len(reply.Places), r.Seats)
	case r.Op == Conclude && len(reply.Changes) != 0 && len(reply.Changes) != r.Seats:
		return fmt.Errorf("%d inventory changes for %d seats", len(reply.Changes), r.Seats)
	case r.Op == Conclude:
		return turns.CheckCarry(reply.Carry)
	case r.Op == Setup && reply.Result != nil && !r.endings:
		return errors.New("the hand is over before its first move")
	}
	return cmp.Or(reply.check(r.Seats, d.scoring()), d.checkAudiences(&reply.Position, r.Seats))
}

func (d *Description) scoring() game.Scoring {
	if d.Scoring == "" {
		return game.Points
	}
	return game.Scoring(d.Scoring)
}

func (p *Position) check(seats int, scoring game.Scoring) error {
	switch {
	case len(p.State) == 0:
		return errors.New("the reply has no state")
	case !shaped(p.Public, '{'):
		return errors.New("the public view must be a JSON object")
	case len(p.Views) != 0 && len(p.Views) != seats, len(p.Moves) != 0 && len(p.Moves) != seats:
		return fmt.Errorf("%d views and %d lists of moves for %d seats", len(p.Views), len(p.Moves), seats)
	case len(p.Prompts) != 0 && len(p.Prompts) != seats:
		return fmt.Errorf("%d prompts for %d seats", len(p.Prompts), seats)
	case p.Phase != nil && p.Phase.LimitMS == 0:
		return errors.New("the phase has no limit_ms")
	}
	for seat, view := range p.Views {
		if !absent(view) && !shaped(view, '{') {
			return fmt.Errorf("the view of seat %d must be a JSON object", seat)
		}
	}
	for seat, moves := range p.Moves {
		if !absent(moves) && !shaped(moves, '[') {
			return fmt.Errorf("the moves of seat %d must be a JSON array", seat)
		}
	}
	for _, seat := range p.Active {
		if seat < 0 || seat >= seats {
			return fmt.Errorf("seat %d is active at a table of %d", seat, seats)
		}
	}
	for _, seat := range p.Finished {
		if seat < 0 || seat >= seats {
			return fmt.Errorf("seat %d is finished at a table of %d", seat, seats)
		}
	}
	f := p.frame(seats)
	return cmp.Or(fits(p.State, &f, budget.View), f.Check(scoring))
}

// fits checks the sizes of a position, given the limit of a view.
func fits(state []byte, f *turns.Frame, view int) error {
	err := cmp.Or(budget.Check("the state", len(state), budget.State), budget.Check("the public view", len(f.Public), view))
	for seat, s := range f.Seats {
		if err == nil && len(s.View) > view {
			err = budget.Check(fmt.Sprint("the view of seat ", seat), len(s.View), view)
		}
		if err == nil && len(s.Moves) > budget.Prompt {
			err = budget.Check(fmt.Sprint("the list of moves of seat ", seat), len(s.Moves), budget.Prompt)
		}
	}
	return err
}

func absent(value []byte) bool { return len(value) == 0 || bytes.Equal(value, []byte("null")) }

// shaped reports whether a JSON value for clients starts with the given bracket and is UTF-8.
func shaped(value []byte, bracket byte) bool {
	return len(value) > 0 && value[0] == bracket && utf8.Valid(value)
}
