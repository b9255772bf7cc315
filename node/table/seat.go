package table

import (
	"math"
	"slices"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

type seat struct {
	clock.Seat

	player game.PlayerID // 0 = a bot
	name   string
	team   uint32 // from 1; 0 = none
	data   []byte // the seat's setup data for the game, hidden from players
	total  int64  // points from the round's ended hands
	left   bool   // the player needs nothing more from the table

	inventory []byte // hidden from players; nil = a bot, a game without inventories, or not read yet

	finishedOrder uint32 // 1 + the number of resignations when the rules finished the seat; 0 below cluster level 13
	fined         bool   // the seat's resignation has already been scored in a hand; false below cluster level 14, like lostOnTime
	lostOnTime    bool
	part          participation

	released uint64 // number of the Released event that the seat got while the others played on; 0 = none

	switches uint32 // requests to switch auto-play or to sit out or in, since the deal
	grown    uint32 // what its moves have added to the hand's budget.Load; see Share

	// The session that gets the pushes. attachment counts attaches, so that a Detach that was
	// proposed before the last attach has no effect. The epoch never decreases.
	attachment uint64
	epoch      uint64
	gateway    string
	session    uint64
	credits    credits

	rating int64 // as shown to other players; 0 = unknown

	nonce []byte // the player's contribution to the next hand's seed; nil = none yet

	// Used only if the policy announces readiness and presence:
	ready   bool   // the player is ready for the next hand
	here    bool   // the value of Attached that was last broadcast
	comings uint32 // presence changes broadcast since the deal, limited by maxComings

	// The number and content hash of the last accepted move. Its reply can be made from its number.
	number uint64
	hash   uint64

	stream stream
	mark   uint64 // if the game panics, guard rolls the stream back to this event number

	turn   turnPrompts
	offers seatOffers
	voice  voice
	stay   *tablepb.Stay // the player's stay at an open table; nil at other tables. It is changed in place, so messages get a copy
}

// info returns the public information about the seat's player.
func (s *seat) info() *wirepb.SeatInfo {
	return &wirepb.SeatInfo{Player: uint64(s.player), Name: s.name, Rating: s.rating, Team: s.team, Chair: s.stay.GetChair()}
}

// stream holds the events for one seat, numbered from 1. It keeps the end of the previous hand and all
// of the current one, unless shrink drops more. Payloads and the array behind events are never modified, so snapshots may
// share them.
type stream struct {
	dropped uint64 // events 1 to dropped are no longer kept
	events  [][]byte
	times   []uint64 // log time of each event
	bytes   int      // total size of events
	handEnd uint64   // number of the last HandEnded event
}

// StreamEvent is one event of a seat's stream; Payload is a wirepb.TableEvent.
type StreamEvent struct {
	Number  uint64
	Payload []byte
}

func (s *stream) last() uint64 { return s.dropped + uint64(len(s.events)) }

func (s *stream) at(number uint64) []byte { return s.events[number-s.dropped-1] }

// happenedAt returns the log time of an event that is kept.
func (s *stream) happenedAt(number uint64) uint64 { return s.times[number-s.dropped-1] }

func (s *stream) append(payload []byte, now uint64) uint64 {
	s.events = append(s.events, payload)
	s.times = append(s.times, now)
	s.bytes += len(payload)
	return s.last()
}

// forget drops all events; their numbers stay used.
func (s *stream) forget() {
	*s = stream{dropped: s.last(), handEnd: min(s.handEnd, s.last())}
}

// rollBack removes the events after number. It clips the capacity so that the next append copies,
// because an older snapshot may share the array.
func (s *stream) rollBack(number uint64) {
	s.handEnd = min(s.handEnd, number)
	if number <= s.dropped {
		s.dropped, s.events, s.times, s.bytes = number, nil, nil, 0
		return
	}
	n := number - s.dropped
	s.events, s.times = s.events[:n:n], s.times[:n]
	s.recount()
}

// trim drops the events before the last HandEnded.
func (s *stream) trim() {
	if s.handEnd <= s.dropped {
		return
	}
	s.drop(int(s.handEnd - 1 - s.dropped))
}

// shrink drops the oldest events if the stream has more than most bytes. It leaves a quarter free, so that it rarely copies.
func (s *stream) shrink(most int) {
	if s.bytes <= most {
		return
	}
	n := 0
	for left := s.bytes; left > most-most/4; n++ {
		left -= len(s.events[n])
	}
	s.drop(n)
}

// drop removes the first n events. It copies the rest, so that the array does not keep their payloads in memory.
func (s *stream) drop(n int) {
	s.events, s.times = slices.Concat(s.events[n:]), slices.Concat(s.times[n:])
	s.dropped += uint64(n)
	s.recount()
}

func (s *stream) recount() {
	s.bytes = 0
	for _, e := range s.events {
		s.bytes += len(e)
	}
}

// steps delta-encodes the times of the kept events: the first time, then the difference from each to the next.
func (s *stream) steps() []uint64 {
	steps := make([]uint64, len(s.times))
	for i, at := range s.times {
		steps[i] = at
		if i > 0 {
			steps[i] -= s.times[i-1]
		}
	}
	return steps
}

// walk restores the events' times from the deltas that stream.steps returns. Unknown times become the maximum, which gives an age of 0.
func (s *stream) walk(steps []uint64) {
	s.times = make([]uint64, len(s.events))
	at := uint64(0)
	for i := range s.times {
		if len(steps) != len(s.times) {
			s.times[i] = math.MaxUint64
			continue
		}
		at += steps[i]
		s.times[i] = at
	}
}

// seatOf finds the seat of a player.
func (t *Table) seatOf(player uint64) (int, *seat, error) {
	if i := t.seats.index(game.PlayerID(player)); i >= 0 {
		return i, t.seats[i], nil
	}
	return 0, nil, game.Errorf(wirepb.Code_NOT_SEATED, "player %d does not sit at table %v", player, t.id)
}

// seatList is the seats of a hand.
type seatList []*seat

// index returns the seat of a player, or -1. Player 0, which marks bots, has none.
func (l seatList) index(player game.PlayerID) int {
	return slices.IndexFunc(l, func(s *seat) bool { return s.player == player && player != 0 })
}

func (l seatList) resignations() (n int) {
	for _, s := range l {
		if s.Resigned != 0 {
			n++
		}
	}
	return n
}

// resigned says by seat which have resigned; nil = none has.
func (l seatList) resigned() (all []bool) {
	if l.resignations() > 0 {
		for _, s := range l {
			all = append(all, s.Resigned != 0)
		}
	}
	return all
}

func (l seatList) totals() (all []int64) {
	for _, s := range l {
		all = append(all, s.total)
	}
	return all
}
