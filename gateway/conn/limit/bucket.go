// Package limit implements the gateway's rate limits and per-address quotas.
//
//	ok := bucket.Take(limit.Rate{PerSecond: 50, Burst: 200}, now)
//	visit, why := addresses.Enter(addr, now) // a connection
//
// A Bucket limits how often something happens. Addresses limits what one client address may use: connections, new
// connections, logins and memory. No address gets more than half of what the others leave, so a few greedy clients cannot
// take everything, and no client is ever disconnected to make room for another.
//
// The package is pure: the caller supplies the time, and the lock if several goroutines share a value. Only packages of the
// gateway may import it.
package limit

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// Rate is a rate limit: Burst events at once, and PerSecond on average. It implements pflag.Value, written like "50:500".
type Rate struct{ PerSecond, Burst int }

func (r Rate) every() time.Duration { return time.Second / time.Duration(max(r.PerSecond, 1)) }

// times returns the rate multiplied by n.
func (r Rate) times(n int) Rate { return Rate{r.PerSecond * n, r.Burst * n} }

// Or returns r, or usual if r is zero.
func (r Rate) Or(usual Rate) Rate {
	if r == (Rate{}) {
		return usual
	}
	return r
}

// maxRate keeps the interval between two events well above the resolution of time.Duration.
const maxRate = 1_000_000

// Check returns an error if the rate is out of range.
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

// Type returns the placeholder that flag help shows for the value.
func (*Rate) Type() string { return "RATE:BURST" }

// Bucket is a token bucket for a Rate. The zero value is full.
type Bucket struct {
	until time.Time // when the bucket will be full again
}

// Take takes one token and returns true, or returns false and changes nothing if the bucket is empty.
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

// back refunds one token.
func (b *Bucket) back(r Rate) { b.until = b.until.Add(-r.every()) }

// rested reports whether the bucket is full.
func (b *Bucket) rested(now time.Time) bool { return !b.until.After(now) }

// Left returns the time until the bucket is full again. Left and Used carry a Bucket to another process.
func (b Bucket) Left(now time.Time) time.Duration { return max(0, b.until.Sub(now)) }

// Used returns a Bucket that will be full again at now plus left.
func Used(left time.Duration, now time.Time) Bucket { return Bucket{now.Add(left)} }
