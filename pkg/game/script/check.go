package script

import (
	"bytes"
	"errors"
	"fmt"
	"unicode/utf8"

	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

// Check reports why a reply does not answer r: a wrong shape, an exceeded limit or an impossible result. The reply's raw
// values must be valid JSON. The error quotes nothing of the state.
func (d *Description) Check(r *Request, reply *Reply) error {
	switch {
	case r.Op == Bot && (absent(reply.Move) || len(reply.Move) > typed.MaxMove):
		return fmt.Errorf("the bot's move must be a value other than null of at most %d bytes", typed.MaxMove)
	case r.Op == Bot, r.Op == Move && reply.Reject != nil:
		return nil
	case reply.Reject != nil:
		return fmt.Errorf("a %s request cannot be rejected", r.Op)
	case r.Op == Setup && reply.Result != nil:
		return errors.New("the hand is over before its first move")
	}
	return reply.check(r.Seats, d.scoring())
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
	case len(p.State) > typed.MaxState:
		return fmt.Errorf("the state has %d bytes, and the limit is %d", len(p.State), typed.MaxState)
	case !shaped(p.Public, '{', typed.MaxView):
		return fmt.Errorf("the public view has %d bytes, and must be a JSON object of at most %d", len(p.Public), typed.MaxView)
	case len(p.Views) != 0 && len(p.Views) != seats, len(p.Moves) != 0 && len(p.Moves) != seats:
		return fmt.Errorf("%d views and %d lists of moves for %d seats", len(p.Views), len(p.Moves), seats)
	case p.Result == nil && len(p.Active) == 0:
		return errors.New("the hand is not over, and no seat is active")
	case p.Result != nil && len(p.Result) != seats:
		return fmt.Errorf("the result has %d scores for %d seats", len(p.Result), seats)
	}
	for seat, view := range p.Views {
		if !absent(view) && !shaped(view, '{', typed.MaxView) {
			return fmt.Errorf("the view of seat %d has %d bytes, and must be a JSON object of at most %d", seat, len(view), typed.MaxView)
		}
	}
	for seat, moves := range p.Moves {
		if !absent(moves) && !shaped(moves, '[', typed.MaxPrompt) {
			return fmt.Errorf("the moves of seat %d have %d bytes, and must be a JSON array of at most %d", seat, len(moves), typed.MaxPrompt)
		}
	}
	for _, seat := range p.Active {
		if seat < 0 || seat >= seats {
			return fmt.Errorf("seat %d is active at a table of %d", seat, seats)
		}
	}
	if p.Result == nil {
		return nil
	}
	_, err := scoring.Earned(p.Result)
	return err
}

func absent(value []byte) bool { return len(value) == 0 || bytes.Equal(value, []byte("null")) }

// shaped reports whether a JSON value for clients starts with the given bracket, fits the limit and is UTF-8.
func shaped(value []byte, bracket byte, limit int) bool {
	return len(value) > 0 && value[0] == bracket && len(value) <= limit && utf8.Valid(value)
}
