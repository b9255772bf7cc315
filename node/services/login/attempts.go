package login

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"time"

	"golang.org/x/time/rate"

	"teahouse/node/runtime/memo"
)

// Rate limits, each as a burst and a refill interval. Wrong passwords are limited per account. Registrations, password logins and
// recoveries are limited per address, so that one client can neither use all CPUs nor try one password with many names.
const (
	freeAttempts  = 10
	attemptsEvery = time.Minute
	freeHashes    = 30
	hashesEvery   = 2 * time.Second
	maxWatched    = 10_000 // accounts and addresses with a limiter; the least used are evicted
	// triesWithin limits how long a login waits for Tries. After that, only this node's own count applies.
	triesWithin = 100 * time.Millisecond
)

// Tries has the token buckets that all nodes share, which refill exactly like each node's own. It may lose them, or be unreachable.
type Tries interface {
	// Take takes a token from the bucket key, which holds burst tokens and gains one each interval.
	Take(ctx context.Context, key string, burst int, interval time.Duration) (ok bool, err error)
	// Forget refills a bucket.
	Forget(ctx context.Context, key string) error
}

// limitKey is the key of a rate limit. An account has separate limits for each address that it knows, for its logged-in player, and for
// all other clients together.
type limitKey struct {
	key string // the key of the account's name; "" = the limit of an address
	one uint64 // an address or a player id; 0 = all other clients
}

// address returns the key for all attempts from one address, under any name.
func address(origin uint64) limitKey { return limitKey{"", origin} }

// limits returns the burst and the refill interval.
func (w limitKey) limits() (free int, every time.Duration) {
	if w.key == "" {
		return freeHashes, hashesEvery
	}
	return freeAttempts, attemptsEvery
}

// name returns the key for Tries. It is a hash, because names are personal data and may be long.
func (w limitKey) name() string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %s", w.one, w.key))
	return base64.RawURLEncoding.EncodeToString(sum[:18])
}

// attempts applies the rate limits.
type attempts struct {
	all      Tries // nil = there is no shared count
	failures *memo.Cache[limitKey, *rate.Limiter]
}

func newAttempts(all Tries) attempts {
	return attempts{all, memo.New(memo.Options[limitKey, *rate.Limiter]{MaximumSize: maxWatched})}
}

// take counts an attempt, and returns false if the limit is exceeded. It counts before the outcome is known, so that concurrent
// attempts count too. It always counts locally as well, so that an outage of Tries does not reset the limit.
func (a attempts) take(ctx context.Context, w limitKey, now time.Time) (ok bool) {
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
	ok, err := a.all.Take(ctx, w.name(), free, every)
	return err != nil || ok
}

// succeeded forgets the failures.
func (a attempts) succeeded(ctx context.Context, w limitKey) {
	a.failures.Invalidate(w)
	if a.all != nil {
		ctx, cancel := context.WithTimeout(ctx, triesWithin)
		defer cancel()
		a.all.Forget(ctx, w.name()) // on an error, the count expires in a few minutes
	}
}
