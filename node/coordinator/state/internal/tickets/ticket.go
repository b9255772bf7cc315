// Package tickets owns the tickets and their order in the queues. It plans pairings and seats, but starts no table and changes no
// player. The state has one Book for live play and one for correspondence play.
package tickets

import (
	"math"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/game"
)

// Ticket is the place of a player or a party in a queue. Once it is in a book, only Away and the item change.
type Ticket struct {
	ID       uint64 // queues are sorted by ID, so a ticket that returns gets its old place
	Players  []game.PlayerID
	Rating   int64
	JoinedMs uint64 // log time for a live ticket, Unix time for a correspondence ticket
	Key      queueconfig.Key

	Room  *rooms.Room          // the room that started this live ticket for all its members; otherwise nil
	Play  *coordpb.RoomPlay    // settings of a private table; set exactly if the queue is queueconfig.Private
	Seats []*coordpb.MatchSeat // one per player for a correspondence ticket; nil for a live ticket

	MovedFrom game.TableID // the open table that the players have just left; 0 = none

	Away bool         // a player is disconnected, so the ticket keeps its place but is not paired
	item game.TableID // the outbox item in which the ticket is paired; 0 = it waits
}

// Private returns a ticket without players for a private table with these settings.
func Private(play *coordpb.RoomPlay) *Ticket {
	return &Ticket{Play: play, Key: queueconfig.PrivateKey(play)}
}

// AddSeat adds a player to a new correspondence ticket.
func (t *Ticket) AddSeat(seat *coordpb.MatchSeat) {
	t.Players, t.Seats = append(t.Players, game.PlayerID(seat.Player)), append(t.Seats, seat)
}

// Item returns the id of the outbox item in which the ticket is paired; 0 = it waits.
func (t *Ticket) Item() game.TableID { return t.item }

// Waits reports whether the ticket is not paired. It is false for nil.
func (t *Ticket) Waits() bool { return t != nil && t.item == 0 }

// WaitsForChair reports whether a live ticket waits for a chair at the running open table of its player's room. It is false for nil.
func (t *Ticket) WaitsForChair() bool {
	return t.Waits() && t.Play != nil && t.Room == nil && t.Order() == nil
}

// Order returns the backend's order that the ticket stands for, or nil.
func (t *Ticket) Order() *coordpb.Order { return t.Play.GetOrder() }

// PrivateRoom returns the room whose private table the ticket is for, or nil.
func (t *Ticket) PrivateRoom() *rooms.Room {
	if t.Play == nil {
		return nil
	}
	return t.Room
}

// Bots returns how many bots complete the table of a private ticket.
func (t *Ticket) Bots() int {
	switch {
	case t.Seats != nil:
		return int(t.Play.GetSeats()) - len(t.Players)
	case t.Room == nil:
		return 0
	}
	return t.Room.TableSize() - len(t.Players)
}

// Purse returns the points and rating that the leader has looked up for a player, or nil.
func Purse(purses []*coordpb.Purse, id game.PlayerID) *coordpb.Purse {
	return records.Find(purses, func(p *coordpb.Purse) bool { return p.GetPlayer() == uint64(id) })
}

// PartyRating returns the rating of a party's ticket. It is halfway between the mean and the best, because players that know each
// other are stronger together, and the best one can coach the others. unknown is the rating for a player that is not in purses.
func PartyRating(players []game.PlayerID, purses []*coordpb.Purse, unknown int64) int64 {
	sum, best := int64(0), int64(math.MinInt64)
	for _, id := range players {
		rating := unknown
		if purse := Purse(purses, id); purse != nil {
			rating = purse.GetRating()
		}
		sum, best = sum+rating, max(best, rating)
	}
	return (sum/int64(len(players)) + best) / 2
}

// Message returns the ticket for a snapshot.
func (t *Ticket) Message() *coordpb.Ticket {
	m := &coordpb.Ticket{
		Id: t.ID, Rating: t.Rating, JoinedMs: t.JoinedMs, Room: t.Room.ID(),
		Queue: t.Key.Queue, Mode: t.Key.Mode, Stake: t.Key.Stake, Hands: t.Key.Hands, Away: t.Away, Play: t.Play, Seats: t.Seats,
		MovedFrom: uint64(t.MovedFrom),
	}
	for i, id := range t.Players { // a backend's open table may have no players
		if i == 0 {
			m.Player = uint64(id)
		} else {
			m.Others = append(m.Others, uint64(id))
		}
	}
	return m
}

// FromMessage is the inverse of Message.
func FromMessage(m *coordpb.Ticket, room *rooms.Room) *Ticket {
	t := &Ticket{
		ID: m.Id, Players: []game.PlayerID{game.PlayerID(m.Player)}, Rating: m.Rating, JoinedMs: m.JoinedMs, Away: m.Away,
		Key:  queueconfig.Key{ModeKey: queueconfig.ModeKey{Queue: m.Queue, Mode: m.Mode}, Stake: m.Stake, Hands: m.Hands},
		Play: m.Play, Room: room, Seats: m.Seats, MovedFrom: game.TableID(m.MovedFrom),
	}
	for _, id := range m.Others {
		t.Players = append(t.Players, game.PlayerID(id))
	}
	if m.Player == 0 && t.Play.GetOpen() && t.Order() != nil {
		t.Players = nil
	}
	return t
}
