package leader

import (
	"sync"
	"time"

	"teahouse/pkg/game"
)

const (
	// maxTick is the most log time (the group's replicated clock) that one turn of the loop adds. If the process was paused, the
	// rest of the pause does not count, so players lose no time to answer.
	maxTick = 200 * time.Millisecond
	// TickEvery is the longest that a Work may wait while anything depends on log time. It is well below maxTick, so that a late turn
	// loses no time.
	TickEvery = maxTick / 2
	// Idle is the wait of a Work that needs no turn until something happens.
	Idle = time.Hour
)

// Work is what a group's leader does in one reign. Its methods are called on one goroutine, and must not block.
type Work interface {
	// Turn does what is due; passed is the log time since the last turn.
	Turn(passed time.Duration)
	// Next returns the next entry, or nil. It is called after Turn if no entry is in flight.
	Next() *Entry
	// Wait returns the longest time until the next turn. A request, a Post or an entry's outcome causes one earlier.
	Wait() time.Duration
	// End is the last call for a reign. Only an Entry.Done may follow.
	End()
}

// Entry is an entry for the log.
type Entry struct {
	Data []byte
	// Done is called exactly once, on the goroutine of the Work, also after its End.
	Done func(Outcome)
}

// Outcome is the result of proposing an entry.
type Outcome struct {
	Code   game.Code // OK, NOT_LEADER if it is in no log and never will be, or OUTCOME_UNKNOWN
	Result any       // with OK: the result of the machine's Apply
	Term   uint64    // with OK: the entry's term
	// Reigns reports that the reign continues. It is false for every code but OK.
	Reigns bool
}

// Reign is the Runtime's state for one reign. Only its Work may use it, except for Post.
type Reign struct {
	Term uint64

	now    time.Time
	passed time.Duration
	asleep time.Duration // log time that the next turn may add beyond maxTick; set by Sleep
	flying *flight
	wake   func()

	mu    sync.Mutex
	posts []func()
}

// Now is when this turn began.
func (r *Reign) Now() time.Time { return r.now }

// Passed returns the log time that has passed but is not recorded in an entry yet.
func (r *Reign) Passed() time.Duration { return r.passed }

// Advance subtracts the whole milliseconds from Passed and returns them, for the next entry to record.
func (r *Reign) Advance() (ms uint64) {
	whole := r.passed.Truncate(time.Millisecond)
	r.passed -= whole
	return uint64(whole.Milliseconds())
}

// Sleep makes a wait of up to d count as log time in the next turn, for a Work that waits longer than TickEvery. It returns d.
func (r *Reign) Sleep(d time.Duration) time.Duration {
	r.asleep = max(d-TickEvery, 0)
	return d
}

// Proposing reports whether an entry is in flight.
func (r *Reign) Proposing() bool { return r.flying != nil }

// Post schedules f to run before the next Turn, unless the reign is over. It may be called from any goroutine. Its queue has no limit:
// it is meant for the Work's workers, whose number is limited.
func (r *Reign) Post(f func()) {
	r.mu.Lock()
	r.posts = append(r.posts, f)
	r.mu.Unlock()
	r.wake()
}

// tick begins a turn, and returns the log time since the last one.
func (r *Reign) tick(now time.Time) time.Duration {
	passed := min(max(now.Sub(r.now), 0), maxTick+r.asleep)
	r.now, r.passed, r.asleep = now, r.passed+passed, 0
	r.mu.Lock()
	posts := r.posts
	r.posts = nil
	r.mu.Unlock()
	for _, f := range posts {
		f()
	}
	return passed
}
