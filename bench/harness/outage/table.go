package outage

import (
	"slices"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

// Table compares when the seats of one table receive events. Event numbers differ by seat, because prompts and
// acknowledgements are private. The other events, called beats, reach all seats in the same order.
// Beats are numbered from the start of each hand, which makes the seats comparable.
type Table struct {
	seats []seatPosition
	beats []beat // those that some seat has not received, and the newest; oldest first
	game  string
}

// seatPosition is a seat's position in the sequence of beats, the events that all seats receive.
type seatPosition struct {
	player game.PlayerID
	at     uint64    // number of the newest beat that the seat has received
	heard  time.Time // time of its last push
	lost   bool      // it received a snapshot, so its position is unknown until the next hand starts
}

type beat struct {
	number uint64
	first  time.Time // when the first seat received it
}

const (
	// maxBeats limits the stored beats (events common to all seats). A lookup of a dropped beat finds the next stored one.
	maxBeats = 4096
	// perHand exceeds the number of beats (events common to all seats) in any hand.
	perHand = 1 << 24
)

// NewTable returns a Table whose seats have received nothing yet.
func NewTable() *Table { return new(Table) }

// seat returns the player's place, and adds it if it is new. The pointer is valid until the next one is added.
func (t *Table) seat(player game.PlayerID) *seatPosition {
	for i := range t.seats {
		if t.seats[i].player == player {
			return &t.seats[i]
		}
	}
	t.seats = append(t.seats, seatPosition{player: player})
	return &t.seats[len(t.seats)-1]
}

// Heard records a push to a player. late reports that another seat had already received it, at since.
// ours selects the measured players; they are tracked as soon as one of them receives the Opened event.
func (t *Table) Heard(player game.PlayerID, p *wirepb.Push, ours func(game.PlayerID) bool, now time.Time) (since time.Time, late bool) {
	s := t.seat(player)
	s.heard = now
	if p.Kind == wirepb.Push_SNAPSHOT {
		since, late = t.lag(s)
		s.lost = true
		s.at = max(s.at, t.newest())
		return since, late
	}
	step, hand := t.classify(p.Payload, ours)
	s = t.seat(player) // classify may have added seats, which invalidates s
	switch {
	case step == private || s.lost && hand == 0:
		return since, false
	case hand > 0:
		s.at, s.lost = uint64(hand)*perHand, false
	default:
		s.at++
	}
	if s.at > t.newest() {
		t.beats = append(t.beats, beat{s.at, now})
	} else if i, found := t.find(s.at); found {
		since, late = t.beats[i].first, true
	}
	t.trim()
	return since, late
}

// Left stops tracking the player, and returns the number of players that remain.
func (t *Table) Left(player game.PlayerID) int {
	t.seats = slices.DeleteFunc(t.seats, func(s seatPosition) bool { return s.player == player })
	t.trim()
	return len(t.seats)
}

// Owed calls yield for each player that lags behind another seat, with the start of the lag.
func (t *Table) Owed(yield func(game.PlayerID, time.Time)) {
	for _, s := range t.seats {
		if since, late := t.lag(&s); late {
			yield(s.player, since)
		}
	}
}

// lag returns when another seat received the first common event (beat) that s lacks.
func (t *Table) lag(s *seatPosition) (since time.Time, late bool) {
	if s.lost { // a snapshot left the seat's position unknown, so it lacks only events that others received after its last push
		i := slices.IndexFunc(t.beats, func(b beat) bool { return b.number > s.at && b.first.After(s.heard) })
		if i < 0 {
			return since, false
		}
		return t.beats[i].first, true
	}
	i, _ := t.find(s.at + 1)
	if i == len(t.beats) {
		return since, false
	}
	return t.beats[i].first, true
}

func (t *Table) newest() uint64 {
	if len(t.beats) == 0 {
		return 0
	}
	return t.beats[len(t.beats)-1].number
}

// find returns the index of the beat with that number, or of the next stored one.
func (t *Table) find(number uint64) (i int, found bool) {
	i, _ = slices.BinarySearchFunc(t.beats, number, func(b beat, n uint64) int {
		switch {
		case b.number < n:
			return -1
		case b.number > n:
			return 1
		}
		return 0
	})
	return i, i < len(t.beats)
}

// trim drops the beats (events common to all seats) that every seat has received.
func (t *Table) trim() {
	least := t.newest()
	for _, s := range t.seats {
		least = min(least, s.at)
	}
	// Keep the newest beat even if all seats have it: it marks the table's position.
	i, _ := t.find(least)
	if i = min(i, len(t.beats)-1); i > 0 {
		t.beats = slices.Delete(t.beats, 0, i)
	}
	if len(t.beats) > maxBeats {
		// Keep the first two: the last beat that all seats have, and the one that dates the slowest seat's lag.
		t.beats = slices.Delete(t.beats, 2, len(t.beats)-maxBeats+2)
	}
}

// step classifies an event by its recipients.
type step uint8

const (
	private step = iota // an event that may go to only one seat
	common              // an event that goes to every seat, in the same order
)

// The fields of wirepb.TableEvent that can go to every seat. Any other field counts as private: otherwise an event for one seat
// would look like an outage of the others.
const (
	fieldOpened      = 1
	fieldHandStarted = 2
	fieldGame        = 3
	fieldHandEnded   = 6
	fieldHandSettled = 7
	fieldRoundEnded  = 8
	fieldReleased    = 9
	fieldCommitted   = 10
	fieldDelayed     = 11
	fieldSeatChanged = 12
	fieldReady       = 13
	fieldResigned    = 16
	fieldEndDelayed  = 22
)

// fieldAnswered is the field of mahjongpb.Event that is sent only to the answering seat.
const fieldAnswered = 2

// classify classifies an event with minimal decoding, because it runs for every push to every seat.
// hand is the number of the hand that the event starts, or 0.
func (t *Table) classify(payload []byte, ours func(game.PlayerID) bool) (s step, hand uint32) {
	field, kind, n := protowire.ConsumeTag(payload)
	if n < 0 || kind != protowire.BytesType {
		return private, 0
	}
	body, n := protowire.ConsumeBytes(payload[n:])
	if n < 0 {
		return private, 0
	}
	switch field {
	case fieldHandEnded, fieldHandSettled, fieldRoundEnded, fieldReleased, fieldCommitted, fieldDelayed, fieldSeatChanged, fieldReady, fieldResigned, fieldEndDelayed:
		return common, 0
	case fieldGame:
		return t.classifyGame(body), 0
	case fieldHandStarted:
		var h wirepb.HandStarted
		if proto.Unmarshal(body, &h) != nil {
			return private, 0
		}
		return common, h.Hand
	case fieldOpened:
		if t.game != "" {
			return common, 0
		}
		var o wirepb.Opened
		if proto.Unmarshal(body, &o) != nil {
			return private, 0
		}
		t.open(&o, ours)
		return common, 0
	}
	return private, 0
}

func (t *Table) classifyGame(event []byte) step {
	switch t.game {
	case gomoku.Name:
		return common
	case tablegame.Name:
		if field, _, n := protowire.ConsumeTag(event); n >= 0 && field != fieldAnswered {
			return common
		}
	}
	return private // for an unknown game, only the generic table events are compared
}

func (t *Table) open(o *wirepb.Opened, ours func(game.PlayerID) bool) {
	t.game = o.GetGame()
	for _, s := range o.GetSeats() {
		if id := game.PlayerID(s.Player); ours(id) {
			t.seat(id)
		}
	}
}
