// Package limit bounds what one stranger may take of what many share.
//
//	ok := bucket.Take(limit.Rate{PerSecond: 50, Burst: 200}, now)
//	visit, why := addresses.Enter(addr, now) // a connection
//
// A Bucket bounds how often something happens, Addresses what comes from one home: how many connections,
// how many new ones, how many log-ins, how much memory. Nobody gets more than half of what is left of
// anything, so a few who take all that they can leave something to everybody else, and no one is ever sent
// away for another one.
//
// It is pure: its owner has the clock and, where several goroutines ask, the lock. Only packages of the
// gateway may import it.
package limit

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Rate is how often something may happen: Burst times at once, and PerSecond in the long run. It is a flag's
// value, "50:500".
type Rate struct{ PerSecond, Burst int }

func (r Rate) every() time.Duration { return time.Second / time.Duration(max(r.PerSecond, 1)) }

// times is the rate of so many together.
func (r Rate) times(n int) Rate { return Rate{r.PerSecond * n, r.Burst * n} }

// Or is the rate, or what stands for none.
func (r Rate) Or(usual Rate) Rate {
	if r == (Rate{}) {
		return usual
	}
	return r
}

// maxRate keeps every within what a time can tell apart.
const maxRate = 1_000_000

// Check says what is wrong with a rate.
func (r Rate) Check() error {
	if r.PerSecond < 1 || r.PerSecond > maxRate || r.Burst < 1 || r.Burst > maxRate {
		return fmt.Errorf("invalid rate %s: use RATE:BURST with numbers from 1 to %d, such as 50:500", r, maxRate)
	}
	return nil
}

func (r Rate) String() string {
	if r == (Rate{}) {
		return ""
	}
	return fmt.Sprintf("%d:%d", r.PerSecond, r.Burst)
}

// Set reads what String writes.
func (r *Rate) Set(text string) error {
	perSecond, burst, _ := strings.Cut(text, ":")
	n, err := strconv.Atoi(perSecond)
	m, failed := strconv.Atoi(burst)
	if err != nil || failed != nil {
		return fmt.Errorf("invalid rate %q: use RATE:BURST, per second and at once, such as 50:500", text)
	}
	*r = Rate{n, m}
	return r.Check()
}

// Type is what a flag's help calls the value.
func (*Rate) Type() string { return "RATE:BURST" }

// Bucket remembers how much of a Rate is used up. The zero value is a fresh one.
type Bucket struct {
	until time.Time // when all that was taken will be back
}

// Take uses up one, if any is left. What is refused uses up nothing.
func (b *Bucket) Take(r Rate, now time.Time) bool {
	if !b.has(r, now) {
		return false
	}
	if b.until.Before(now) {
		b.until = now
	}
	b.until = b.until.Add(r.every())
	return true
}

func (b *Bucket) has(r Rate, now time.Time) bool {
	return b.until.Sub(now) <= r.every()*time.Duration(r.Burst-1)
}

// back returns one that was taken.
func (b *Bucket) back(r Rate) { b.until = b.until.Add(-r.every()) }

// rested reports whether nothing is used up.
func (b *Bucket) rested(now time.Time) bool { return !b.until.After(now) }

// Left is for how long something will be used up yet, and Used a Bucket of which that is so: together they bring it to another process.
func (b Bucket) Left(now time.Time) time.Duration { return max(0, b.until.Sub(now)) }

// Used is the counterpart of Left.
func Used(left time.Duration, now time.Time) Bucket { return Bucket{now.Add(left)} }
