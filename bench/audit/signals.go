package audit

import (
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/cespare/xxhash/v2"

	"teahouse/pkg/game"
)

// maxLogged limits the signals that are remembered of one source. Beyond it, the older half is forgotten.
const maxLogged = 1 << 15

// Source is a sequence of signals that must arrive in order. A seat's kept signals are one of their own, because a client that
// catches up gets only those.
type Source struct {
	Hand uint32
	Seat int
	Kept bool
}

// SignalLog has the signals that our clients have sent at one table. A signal carries no number, so a listener recognizes it by its
// value. The zero value is empty, and any goroutine may use it.
type SignalLog struct {
	mu      sync.Mutex
	sources map[Source]*sentSignals
}

type sentSignals struct {
	forgotten int // signals before list
	list      []sentSignal
}

type sentSignal struct {
	hash    uint64
	after   uint64 // the sender's latest event, which decides the audience
	at      int64  // Unix nanoseconds
	heardBy game.Audience
	missed  bool
}

// Add records a signal that is about to be sent. The value of a clear is nil.
func (l *SignalLog) Add(from Source, value []byte, after uint64, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.sources == nil {
		l.sources = make(map[Source]*sentSignals)
	}
	if l.sources[from] == nil {
		maps.DeleteFunc(l.sources, func(old Source, _ *sentSignals) bool { return old.Hand+1 < from.Hand })
		l.sources[from] = new(sentSignals)
	}
	s := l.sources[from]
	if len(s.list) == maxLogged {
		s.forgotten, s.list = s.forgotten+maxLogged/2, slices.Delete(s.list, 0, maxLogged/2)
	}
	s.list = append(s.list, sentSignal{hash: xxhash.Sum64(value), after: after, at: now.UnixNano()})
}

// Retract forgets the signal that was added last, because the client could not send it.
func (l *SignalLog) Retract(from Source) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if s := l.sources[from]; s != nil {
		s.list = s.list[:len(s.list)-1]
	}
}

// Listener follows the signals that one client receives at a table. The zero value has received none.
type Listener struct {
	positions map[Source]position
	receipts  []receipt
	since     time.Time // kept signals from before it may be replays

	received, duplicated, reordered, invented int
	unknown                                   int // from a sender without a log
}

type position struct {
	next  int    // the first signal of the source that may still come
	after uint64 // as in the signal before it; 0 = not known
}

// receipt stands for received signals whose audience the hand's record must confirm.
type receipt struct {
	hand   uint32
	sender int
	after  uint64 // 0 = not known, because the value is that of several signals
	count  int
}

// Arrival is what a received signal shows.
type Arrival struct {
	Sent   time.Time // zero = not known, or the signal is a replay
	Missed int       // earlier signals with the same audience that have not come, and that no other listener has reported
}

// Connected notes that the client has attached, after which it may get the hand's kept signals from the first one on.
func (r *Listener) Connected(now time.Time) {
	r.since = now
	maps.DeleteFunc(r.positions, func(from Source, _ position) bool { return from.Kept })
}

// Receive checks a signal that has reached a seat, or game.Public. Among equal values it takes the earliest that is in order, so it
// finds no fault in a correct sequence.
func (r *Listener) Receive(log *SignalLog, from Source, value []byte, seat int) (a Arrival) {
	r.received++
	hash := xxhash.Sum64(value)
	same := func(s sentSignal) bool { return s.hash == hash }
	log.mu.Lock()
	defer log.mu.Unlock()
	sent := log.sources[from]
	if sent == nil {
		r.unknown++
		r.note(receipt{hand: from.Hand, sender: from.Seat})
		return a
	}
	before := r.positions[from]
	start := min(max(0, before.next-sent.forgotten), len(sent.list))
	coming := sent.list[start:]
	i := slices.IndexFunc(coming, same)
	if i < 0 {
		r.misplaced(sent, same, seat)
		return a
	}
	got, now := &coming[i], position{next: sent.forgotten + start + i + 1}
	got.heardBy = got.heardBy.With(seat)
	certain := before.next >= sent.forgotten && !slices.ContainsFunc(coming[i+1:], same)
	if certain {
		now.after = got.after
	}
	if certain && (!from.Kept || got.at >= r.since.UnixNano()) {
		a.Sent = time.Unix(0, got.at)
	}
	if certain && before.after != 0 {
		a.Missed = markMissed(coming[:i], before.after, now.after)
	}
	if r.positions == nil {
		r.positions = make(map[Source]position)
	}
	r.positions[from] = now
	r.note(receipt{hand: from.Hand, sender: from.Seat, after: now.after})
	return a
}

// misplaced counts a signal that is none of those that may still come.
func (r *Listener) misplaced(sent *sentSignals, same func(sentSignal) bool, seat int) {
	late := slices.IndexFunc(sent.list, func(s sentSignal) bool { return same(s) && !s.heardBy.Has(seat) })
	switch {
	case sent.forgotten > 0 && !slices.ContainsFunc(sent.list, same):
		r.unknown++
	case late >= 0:
		sent.list[late].heardBy = sent.list[late].heardBy.With(seat)
		r.reordered++
	case slices.ContainsFunc(sent.list, same):
		r.duplicated++
	default:
		r.invented++
	}
}

// markMissed counts the skipped signals that were sent at the same event as one that has arrived, and so had the same audience.
func markMissed(skipped []sentSignal, arrived ...uint64) (n int) {
	for i := range skipped {
		if s := &skipped[i]; !s.missed && slices.Contains(arrived, s.after) {
			s.missed = true
			n++
		}
	}
	return n
}

func (r *Listener) note(next receipt) {
	const recent = 2 * game.MaxSeats
	for i := len(r.receipts) - 1; i >= max(0, len(r.receipts)-recent); i-- {
		if old := &r.receipts[i]; old.hand == next.hand && old.sender == next.sender && old.after == next.after {
			old.count++
			return
		}
	}
	next.count = 1
	r.receipts = append(r.receipts, next)
}

// Size is about how many bytes the listener occupies.
func (r *Listener) Size() int { return 32*cap(r.receipts) + 64*len(r.positions) }
