package playground

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/gamecase"
	"teahouse/pkg/wire/wirepb"
)

// At an open table, players arrive, sit out and leave. That takes effect in the next hand. Only a departure from the open hand is an
// entry in the list of moves.

// guestInfo describes a player that has a chair, or gets one in the next hand.
type guestInfo struct {
	Player  uint64 `json:"player"`
	Name    string `json:"name"`
	Seat    int    `json:"seat"` // -1 = none in this hand
	SitsOut bool   `json:"sitsOut"`
}

var errNotOpen = errors.New("only an open table lets players come and go; the game needs openSeats")

// guestsLocked lists the players at an open table. It returns nil for a table with fixed seats.
func (s *session) guestsLocked() []guestInfo {
	r := s.run
	if r == nil || !r.setup.OpenSeats {
		return nil
	}
	all := []guestInfo{}
	for _, g := range s.guests {
		seat := r.seatOf(g.ID)
		vacated := seat >= 0 && r.vacates(seat)
		if !g.Left && !vacated {
			all = append(all, guestInfo{uint64(g.ID), g.Name, seat, g.SitsOut})
		}
	}
	return all
}

func (r *run) seatOf(id game.PlayerID) int {
	return slices.IndexFunc(r.setup.Players, func(p game.Player) bool { return p.ID == id })
}

// vacates reports whether a seat's player has no chair after this hand.
func (r *run) vacates(seat int) bool { return r.hand.round.Gone(seat) || r.hand.Finished(seat) }

func (s *session) arriveLocked(data json.RawMessage) error {
	present := s.guestsLocked()
	if present == nil {
		return errNotOpen
	}
	if len(present) >= s.run.table.Game().Seats() {
		return errors.New("the table is full")
	}
	s.guests.Add(data)
	return nil
}

func (s *session) guestLocked(id game.PlayerID) (*gamecase.Guest, error) {
	present := s.guestsLocked()
	if present == nil {
		return nil, errNotOpen
	}
	if !slices.ContainsFunc(present, func(g guestInfo) bool { return g.Player == uint64(id) }) {
		return nil, fmt.Errorf("no player with the id %d has a chair", uint64(id))
	}
	return s.guests.Find(id), nil
}

func (s *session) leaveLocked(ctx context.Context, id game.PlayerID) error {
	g, err := s.guestLocked(id)
	if err != nil {
		return err
	}
	seat := s.run.seatOf(id)
	if seat < 0 || s.run.table.Over() {
		g.Left = true
		return nil
	}
	if err := s.playLocked(ctx, action{op: gamecase.Resign, seat: seat}, false); !errors.Is(err, errFault) { // the page's move list already shows a fault of the rules
		return err
	}
	return nil
}

func (s *session) sitOutLocked(id game.PlayerID, out bool) error {
	g, err := s.guestLocked(id)
	if err != nil {
		return err
	}
	g.SitsOut = out
	s.publishLocked(s.run.showSittingOut(*g))
	return nil
}

// showSittingOut tells the table whether a guest sits out, so that the frames show it.
func (r *run) showSittingOut(g gamecase.Guest) []table.Push {
	seat := r.seatOf(g.ID)
	if seat < 0 {
		return nil
	}
	act := wirepb.TableAction_SIT_IN
	if g.SitsOut {
		act = wirepb.TableAction_SIT_OUT
	}
	out := r.command(r.nowMS, r.moveCommand(seat, &tablepb.Move{Action: act}))
	if out.Reply.Code == wirepb.Code_OK { // otherwise the hand is over
		r.numbers[seat]++
	}
	return out.Pushes
}
