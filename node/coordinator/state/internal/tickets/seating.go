package tickets

import (
	"cmp"
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// botRating stands for a bot when teams are balanced. It is the displayed rating of a strong one.
const botRating = 2200

// Seating is the input for the seats of a new table.
type Seating struct {
	Tickets       []*Ticket
	Bots          int
	Declared      *coordpb.Declaration // the game's declaration, or nil
	Random        []byte               // 32 bytes
	DefaultRating int64
	SeatOf        func(game.PlayerID) *linkpb.Seat // returns a new seat with the player's name and live rating
}

// Seats assigns the seats: as a backend has ordered, a room's members have chosen or its last round suggests, else in even teams, and
// otherwise at random.
func (s Seating) Seats() []*linkpb.Seat {
	var at []*linkpb.Seat
	for _, t := range s.Tickets {
		for i, id := range t.Players {
			seat := s.SeatOf(id)
			if t.Seats != nil {
				seat.Rating = t.Seats[i].GetRating()
			}
			at = append(at, seat)
		}
	}
	for n := range s.Bots {
		at = append(at, &linkpb.Seat{Name: fmt.Sprintf("bot-%d", n+1)})
	}
	first, teams := s.Tickets[0], queueconfig.Teams(s.Declared, uint32(len(at)))
	if first.Order() == nil {
		shuffle(at, s.Random)
	}
	switch order := first.Order(); {
	case order != nil:
		at = withChoices(at, func(id game.PlayerID) int { return slices.Index(order.GetSeats(), uint64(id)) + 1 })
		for i, data := range order.GetSeatData() {
			at[i].Data = data
		}
	case first.PrivateRoom() != nil:
		if next := first.lineup(len(at)); next != nil {
			at = withChoices(at, func(id game.PlayerID) int { return rooms.SeatIn(next, id) })
		}
		at = withChoices(at, first.Room.SeatOf)
	case first.Play != nil && first.Seats != nil:
		at = withChoices(at, first.chosenSeat)
	case teams != nil:
		at = s.inTeams(at, teams)
	}
	for i, team := range teams {
		at[i].Team = team
	}
	return at
}

// Dealer returns the seat that deals first. If the room has planned a dealer, that is this player's current seat, or the planned seat
// if the player has left. Otherwise it is random.
func (s Seating) Dealer(seats []*linkpb.Seat) uint32 {
	next := s.Tickets[0].lineup(len(seats))
	if next == nil {
		return uint32(s.Random[0]) % uint32(max(len(seats), 1))
	}
	dealer := next.Dealer % uint32(len(seats))
	if i := slices.IndexFunc(seats, func(seat *linkpb.Seat) bool { return seat.Player != 0 && seat.Player == next.Players[dealer] }); i >= 0 {
		return uint32(i)
	}
	return dealer
}

// lineup returns the seating that the ticket's room has planned for a private table of this size, or nil.
func (t *Ticket) lineup(seats int) *coordpb.Lineup {
	r := t.PrivateRoom()
	if r == nil || seats == 0 || len(r.Next().GetPlayers()) != seats {
		return nil
	}
	return r.Next()
}

// chosenSeat returns the seat that a player of a correspondence ticket has chosen, from 1; 0 = none.
func (t *Ticket) chosenSeat(id game.PlayerID) int {
	if i := slices.Index(t.Players, id); i >= 0 {
		return int(t.Seats[i].GetChosen())
	}
	return 0
}

func shuffle[T any](list []T, random []byte) {
	for i := len(list) - 1; i > 0; i-- {
		j := int(random[i]) % (i + 1)
		list[i], list[j] = list[j], list[i]
	}
}

// withChoices moves players to their chosen seats, counted from 1; 0 = none. The others fill the rest in their order.
func withChoices(at []*linkpb.Seat, chosen func(game.PlayerID) int) []*linkpb.Seat {
	out := make([]*linkpb.Seat, len(at))
	var others []*linkpb.Seat
	for _, seat := range at {
		if n := chosen(game.PlayerID(seat.Player)); seat.Player != 0 && n > 0 && n <= len(out) && out[n-1] == nil {
			out[n-1] = seat
		} else {
			others = append(others, seat)
		}
	}
	for _, seat := range others {
		out[slices.Index(out, nil)] = seat
	}
	return out
}

// inTeams reseats shuffled players so that parties stay together and the teams are even. Chance decides which side each team gets,
// and the order within it.
func (s Seating) inTeams(at []*linkpb.Seat, teams []uint32) []*linkpb.Seat {
	var parties []match.Party
	var members [][]*linkpb.Seat
	partyOf := make(map[uint64]int) // index in parties, by ticket id
	for _, seat := range at {
		party, rating := len(parties), int64(botRating)
		if i := slices.IndexFunc(s.Tickets, func(t *Ticket) bool { return slices.Contains(t.Players, game.PlayerID(seat.Player)) }); i >= 0 {
			if known, ok := partyOf[s.Tickets[i].ID]; ok {
				party = known
			}
			partyOf[s.Tickets[i].ID], rating = party, cmp.Or(seat.Rating, s.DefaultRating)
		}
		if party == len(parties) {
			parties, members = append(parties, nil), append(members, nil)
		}
		parties[party], members[party] = append(parties[party], rating), append(members[party], seat)
	}
	sides := slices.Compact(slices.Sorted(slices.Values(teams)))
	shuffle(sides, s.Random[game.MaxSeats:]) // the seat shuffle has used the earlier bytes
	free, sizes := make([][]int, len(sides)), make([]int, len(sides))
	for seat, team := range teams {
		side := slices.Index(sides, team)
		free[side], sizes[side] = append(free[side], seat), sizes[side]+1
	}
	division, ok := match.Divide(parties, sizes)
	if !ok { // not expected: the matcher has checked that the parties fit the teams
		return at
	}
	out := make([]*linkpb.Seat, len(at))
	for _, seat := range at {
		party := slices.IndexFunc(members, func(m []*linkpb.Seat) bool { return slices.Contains(m, seat) })
		side := division[party][slices.Index(members[party], seat)]
		out[free[side][0]], free[side] = seat, free[side][1:]
	}
	return out
}
