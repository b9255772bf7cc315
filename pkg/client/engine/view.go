package engine

import (
	"errors"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// View maintains a seat's view of the current hand from the events that the seat receives. Prompts
// do not include the view.
//
//	v := engine.NewView(seat, games)
//	err := v.Told(event) // or v.Snapshot(view), for each push of the table
//	move, err := v.Think(prompt.Game, game.Strong)
//
// It is not safe for concurrent use. If games does not know the table's game, it keeps no view.
type View struct {
	seat     int
	games    func(name string) game.Game
	game     game.Game
	rules    []byte
	follower game.Follower
}

// NewView returns a View before the seat's first event. The function games returns nil for a game that
// this client does not know.
func NewView(seat int, games func(name string) game.Game) *View {
	return &View{seat: seat, games: games}
}

// Told applies the table's next event. An error means that the event is invalid.
func (v *View) Told(e *wirepb.TableEvent) error {
	switch b := e.GetBody().(type) {
	case *wirepb.TableEvent_Opened:
		return v.opened(b.Opened, nil)
	case *wirepb.TableEvent_Seating:
		seat := seatOf(b.Seating)
		if b.Seating.GetReseated() || seat != v.seat {
			v.seat = seat
			return v.follow(nil)
		}
	case *wirepb.TableEvent_Game:
		if v.follower != nil {
			return v.follower.Told(b.Game)
		}
	}
	return nil
}

// Snapshot replaces the view with that of a table snapshot.
func (v *View) Snapshot(t *wirepb.TableView) error {
	if seating := t.GetSeating(); seating != nil {
		v.seat = seatOf(seating)
	}
	return v.opened(t.GetOpened(), t.GetGame())
}

func (v *View) opened(o *wirepb.Opened, view []byte) error {
	v.game, v.rules, v.follower = v.games(o.GetGame()), o.GetRules(), nil
	return v.follow(view)
}

func (v *View) follow(view []byte) (err error) {
	if v.game == nil {
		return nil
	}
	if len(view) == 0 {
		view = nil // no hand has been dealt
	}
	v.follower, err = v.game.Follow(v.seat, v.rules, view)
	return err
}

// Game returns the view in the format of game.Hand.View, or nil if the game is unknown.
func (v *View) Game() []byte {
	if v == nil || v.follower == nil {
		return nil
	}
	return v.follower.View()
}

// Think returns a bot's answer to a prompt of this seat.
func (v *View) Think(prompt []byte, strength game.Strength) ([]byte, error) {
	if v == nil || v.follower == nil {
		return nil, errors.New("engine: the game is not known here")
	}
	return v.game.Think(v.rules, v.Game(), prompt, strength)
}
