package tickets

import (
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// A player gets the chosen seat if it exists and no other player wants it. An impossible choice leaves no player without a seat.
func TestEveryChoiceOfSeats(t *testing.T) {
	const seats, choices = 3, 5 // none, a seat, or one beyond the table
	for n := range uint32(choices * choices * choices) {
		chosen := []uint32{n % choices, n / choices % choices, n / choices / choices}
		ticket := &Ticket{Players: []game.PlayerID{1, 2, 3}, Play: new(coordpb.RoomPlay)}
		for _, seat := range chosen {
			ticket.Seats = append(ticket.Seats, &coordpb.MatchSeat{Chosen: seat})
		}
		s := Seating{
			Tickets: []*Ticket{ticket}, Random: slices.Repeat([]byte{byte(n)}, 32),
			SeatOf: func(id game.PlayerID) *linkpb.Seat { return &linkpb.Seat{Player: uint64(id)} },
		}
		var players []uint64
		for _, seat := range s.Seats() {
			players = append(players, seat.GetPlayer())
		}
		if !slices.Equal(slices.Sorted(slices.Values(players)), []uint64{1, 2, 3}) {
			t.Fatalf("the choices %v seat the players %v", chosen, players)
		}
		for _, seat := range chosen {
			if seat > 0 && seat <= seats && chosen[players[seat-1]-1] != seat {
				t.Errorf("the choices %v seat the players %v", chosen, players)
			}
		}
	}
}
