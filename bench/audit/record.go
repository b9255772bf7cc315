package audit

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/cespare/xxhash/v2"

	"teahouse/bench/report"
	"teahouse/pkg/game"
)

// Seat records what one client sent and received at one table.
type Seat struct {
	Player game.PlayerID
	// Cut is when the client stopped receiving while the table continued; zero if it stayed to the end.
	// Events that it missed after Cut are not violations.
	Cut time.Time
	// Out returns how long between from and to the client could not send or receive; nil = never.
	Out    func(from, to time.Time) time.Duration
	Stream Stream
	Moves  []Move
	// AutoPlay says that the client could not choose moves and left the seat to auto-play.
	AutoPlay bool
	// Passed has the prompts that a player script has seen, and has not answered with a legal move.
	Passed  []uint64
	Signals Listener
}

// Move is a move that the client has sent.
type Move struct {
	Prompt uint64
	Number uint64 // 0 = not acknowledged
	Hash   uint64 // HashMove of the payload
	Gone   bool   // it was refused because the prompt had closed
	// Sent and Answered use a clock shared by all clients. Answered is valid only if Number is set.
	Sent, Answered time.Duration
}

// HashMove computes Move.Hash for a payload.
func HashMove(payload []byte) uint64 { return xxhash.Sum64(payload) }

// Stream holds a table's pushes to one seat, in arrival order. The zero value is empty. It has
// no pointer per event, so that millions of events add no garbage collection work.
type Stream struct {
	packed    [][]byte // older events, in the compact encoding of Pack
	data      []byte
	events    []span
	snapshots []snapshot
	last      uint64 // number of the newest event
	again     uint64 // number of the event that arrived most recently; less than last while events are resent after an attach
	asked     uint64 // first event that a pending attach has asked the gateway to resend; 0 = none
	disorder  int    // messages that were unrequested duplicates or out of order
}

// span is an event whose payload ends at end in data and begins where the previous one ends.
type span struct {
	number uint64
	end    int
	at     int64 // arrival time, Unix nanoseconds
}

type snapshot struct {
	number  uint64 // number of the last event that it covers
	payload []byte
}

// Event records a push of kind EVENT. An out-of-sequence event is a violation: a gateway must neither
// duplicate nor skip events, except for a repeat that the client requested (see Again).
func (s *Stream) Event(number uint64, payload []byte, at time.Time) {
	payload = compactEvent(payload)
	if number == s.asked && number != s.again+1 {
		s.Attached() // the first resent event has arrived before the reply to the attach that requested it
	}
	if number == s.again+1 && number <= s.last {
		s.again = number
		s.unpack()
		if old, ok := s.at(number); ok && !bytes.Equal(old, payload) {
			s.disorder++
		}
		return
	}
	if number != s.last+1 {
		s.disorder++
		return
	}
	s.last, s.again = number, number
	s.data = append(s.data, payload...)
	s.events = append(s.events, span{number, len(s.data), at.UnixNano()})
}

// Again notes that the client has sent an attach for the events after number. Until the gateway answers, the previous stream
// continues, so the events in flight arrive once more.
func (s *Stream) Again(number uint64) { s.asked = number + 1 }

// Attached notes the successful reply to the attach that Again recorded. Resent events must start here; a later restart is a violation.
func (s *Stream) Attached() {
	if s.asked != 0 {
		s.again, s.asked = s.asked-1, 0
	}
}

// Snapshot records a push of kind SNAPSHOT, which replaces all events up to number. A snapshot older than
// the client's newest event is a violation: only a stale leader would send it.
func (s *Stream) Snapshot(number uint64, payload []byte) {
	if number < s.last {
		s.disorder++
		return
	}
	s.last, s.again = number, number
	s.snapshots = append(s.snapshots, snapshot{number, bytes.Clone(compactView(payload))})
}

// Size is about how many bytes the stream occupies.
func (s *Stream) Size() int {
	size := cap(s.data) + 24*cap(s.events) + 24*cap(s.packed)
	for _, chunk := range s.packed {
		size += cap(chunk)
	}
	for _, snap := range s.snapshots {
		size += 32 + cap(snap.payload)
	}
	return size
}

// search returns the index of the first event at or above number, and whether it has that number.
func (s *Stream) search(number uint64) (i int, found bool) {
	return slices.BinarySearchFunc(s.events, number, func(e span, number uint64) int { return cmp.Compare(e.number, number) })
}

// at returns the payload of an event.
func (s *Stream) at(number uint64) (payload []byte, ok bool) {
	i, found := s.search(number)
	if !found {
		return nil, false
	}
	return s.payload(i), true
}

// when returns the arrival time of an event.
func (s *Stream) when(number uint64) (at time.Time, ok bool) {
	i, found := s.search(number)
	if !found {
		return at, false
	}
	return time.Unix(0, s.events[i].at), true
}

// around returns the period from the arrival of the last event below number to that of the first event at or above it.
func (s *Stream) around(number uint64) (p report.Period) {
	i, _ := s.search(number)
	if i > 0 {
		p.From = time.Unix(0, s.events[i-1].at)
	}
	if i < len(s.events) {
		p.To = time.Unix(0, s.events[i].at)
	}
	return p
}

func (s *Stream) payload(i int) []byte {
	begin := 0
	if i > 0 {
		begin = s.events[i-1].end
	}
	return s.data[begin:s.events[i].end]
}

// skipped reports whether a snapshot replaced the event.
func (s *Stream) skipped(number uint64) bool {
	for _, snap := range s.snapshots {
		if number <= snap.number {
			return true
		}
	}
	return false
}
