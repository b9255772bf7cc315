package login

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"time"

	"golang.org/x/time/rate"

	"teahouse/node/internal/memo"
)

// Attempts are allowed so many at once, and then one in this time. Wrong passwords count by account; by address everything that takes a
// hash, so that nobody spends all processors, or tries one password with many names.
const (
	freeAttempts  = 10
	attemptsEvery = time.Minute
	freeHashes    = 30
	hashesEvery   = 2 * time.Second
	maxWatched    = 10_000 // accounts and addresses that are remembered; the ones that are seldom tried are forgotten
	// triesWithin bounds how long a log-in waits for Tries. Without them this node counts by itself.
	triesWithin = 100 * time.Millisecond
)

// Tries counts for all nodes together. It may forget, or be away.
type Tries interface {
	// Try counts one more under key, and returns how many there were within that time of the first one.
	Try(ctx context.Context, key string, within time.Duration) (n int64, err error)
	// Forget begins anew.
	Forget(ctx context.Context, key string) error
}

// Buckets is what Tries should implement as well: a token bucket for all nodes, which refills exactly like each node's own.
type Buckets interface {
	// Take takes a token from the bucket key, which holds burst tokens and gains one each interval. Tries.Forget refills it.
	Take(ctx context.Context, key string, burst int, interval time.Duration) (ok bool, err error)
}

// who tries: all strangers together, one address that is known to the account, or its player, who is in.
type who struct {
	key string // of the account's name
	one uint64 // 0 = strangers
}

// address is all that comes from one, whatever the name.
func address(origin uint64) who { return who{"", origin} }

// limits are how many attempts are free, and when there is another one.
func (w who) limits() (free int, every time.Duration) {
	if w.key == "" {
		return freeHashes, hashesEvery
	}
	return freeAttempts, attemptsEvery
}

// name is how others know it: names are people's, and may be long.
func (w who) name() string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %s", w.one, w.key))
	return base64.RawURLEncoding.EncodeToString(sum[:18])
}

// attempts counts them.
type attempts struct {
	all      Tries // nil = there are none
	failures *memo.Cache[who, *rate.Limiter]
}

func newAttempts(all Tries) attempts {
	return attempts{all, memo.New(memo.Options[who, *rate.Limiter]{MaximumSize: maxWatched})}
}

// take counts an attempt, as a failure before anybody knows; ok is false if there were too many. That way many at once count, too. It
// counts here in any case, so that who has tried often cannot begin anew when the others are away.
func (a attempts) take(ctx context.Context, w who, now time.Time) (ok bool) {
	free, every := w.limits()
	limit := a.failures.GetOrCreate(w, func() *rate.Limiter { return rate.NewLimiter(rate.Every(every), free) })
	if !limit.AllowN(now, 1) {
		return false
	}
	if a.all == nil {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, triesWithin)
	defer cancel()
	if shared, ok := a.all.(Buckets); ok {
		ok, err := shared.Take(ctx, w.name(), free, every)
		return err != nil || ok
	}
	n, err := a.all.Try(ctx, w.name(), every) // a longer window would outlast the wait that the refusal names
	return err != nil || n <= int64(free)
}

// succeeded forgets the failures.
func (a attempts) succeeded(ctx context.Context, w who) {
	a.failures.Invalidate(w)
	if a.all != nil {
		ctx, cancel := context.WithTimeout(ctx, triesWithin)
		defer cancel()
		a.all.Forget(ctx, w.name()) // else they are forgotten in a few minutes
	}
}
