package state

import (
	"cmp"
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/match"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// botRating stands for a bot when teams are balanced. It is the displayed rating of a strong one.
const botRating = 2200

// seats assigns the seats of a new table: as a backend has ordered, a room's members have chosen or its last round suggests, else in
// even teams, and otherwise at random.
func (s *State) seats(tickets []*ticket, bots int, declared *coordpb.Declaration, random []byte) []*linkpb.Seat {
	var at []*linkpb.Seat
	for _, t := range tickets {
		for i, id := range t.players {
			seat := &linkpb.Seat{Player: uint64(id)}
			if p := s.players.get(id); p != nil {
				seat.Name, seat.Rating = p.name, p.rating
			}
			if t.seats != nil { // the player's own rating is that of a live game
				seat.Rating = t.seats[i].GetRating()
			}
			at = append(at, seat)
		}
	}
	for n := range bots {
		at = append(at, &linkpb.Seat{Name: fmt.Sprintf("bot-%d", n+1)})
	}
	first, teams := tickets[0], teamsAt(declared, uint32(len(at)))
	if order := first.play.GetOrder(); order != nil {
		at = withChoices(at, func(id game.PlayerID) int { return slices.Index(order.GetSeats(), uint64(id)) + 1 })
		for i, data := range order.GetSeatData() {
			at[i].Data = data
		}
	} else if shuffle(at, random); first.play != nil && first.room != nil {
		if next := first.plannedFor(len(at)); next != nil {
			at = withChoices(at, func(id game.PlayerID) int { return seatIn(next, id) })
		}
		at = withChoices(at, first.room.seatOf)
	} else if first.play != nil && first.seats != nil {
		at = withChoices(at, first.seatOf)
	} else if teams != nil {
		at = s.inTeams(at, tickets, teams, random)
	}
	for i, team := range teams {
		at[i].Team = team
	}
	return at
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
func (s *State) inTeams(at []*linkpb.Seat, tickets []*ticket, teams []uint32, random []byte) []*linkpb.Seat {
	var parties []match.Party
	var members [][]*linkpb.Seat
	partyOf := make(map[uint64]int) // by ticket
	for _, seat := range at {
		party, rating := len(parties), int64(botRating)
		if i := slices.IndexFunc(tickets, func(t *ticket) bool { return slices.Contains(t.players, game.PlayerID(seat.Player)) }); i >= 0 {
			if known, ok := partyOf[tickets[i].id]; ok {
				party = known
			}
			partyOf[tickets[i].id], rating = party, cmp.Or(seat.Rating, s.unrated())
		}
		if party == len(parties) {
			parties, members = append(parties, nil), append(members, nil)
		}
		parties[party], members[party] = append(parties[party], rating), append(members[party], seat)
	}
	sides := slices.Compact(slices.Sorted(slices.Values(teams)))
	shuffle(sides, random[game.MaxSeats:]) // the seats have used the bytes before
	free, sizes := make([][]int, len(sides)), make([]int, len(sides))
	for seat, team := range teams {
		side := slices.Index(sides, team)
		free[side], sizes[side] = append(free[side], seat), sizes[side]+1
	}
	division, ok := match.Divide(parties, sizes)
	if !ok { // the matcher has checked it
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

// seatOf returns the seat that a member has chosen, from 1; 0 = none.
func (r *room) seatOf(id game.PlayerID) int {
	if i := r.find(id); i >= 0 {
		return int(r.members[i].seat)
	}
	return 0
}

// choose gives a member a seat, from 1, or with 0 takes the choice back.
func (r *room) choose(id game.PlayerID, seat uint32) game.Code {
	switch {
	case r.ticket != 0:
		return wirepb.Code_ALREADY_QUEUED
	case seat > r.play.GetSeats() || seat != 0 && r.play.GetQueue() != "":
		return wirepb.Code_BAD_REQUEST
	case seat != 0 && slices.ContainsFunc(r.members, func(m roomMember) bool { return m.seat == seat && m.player != id }):
		return wirepb.Code_ROOM_FULL
	}
	r.mark(r.find(id), func(m *roomMember) { m.seat = seat })
	return wirepb.Code_OK
}

// tableSize returns the number of seats at a room's private table: enough for the game, the members and every chosen seat.
func (r *room) tableSize() int {
	size := max(int(cmp.Or(r.play.GetMinSeats(), r.play.GetSeats())), len(r.members))
	for _, m := range r.members {
		size = max(size, int(m.seat))
	}
	return size
}
