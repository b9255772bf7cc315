package coordinator

import (
	"slices"
	"sync"
	"time"

	"golang.org/x/time/rate"

	origins "teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Room codes have only six digits, so attempts are rate-limited, per player and per address, to prevent guessing. The limits
// are not replicated: each leader counts for itself.
const (
	triesAtOnce  = 10
	triesEvery   = 10 * time.Second
	originAtOnce = 60
	originEvery  = 5 * time.Second
	maxTried     = 20_000 // limit on limiters; at the limit, unused ones are dropped first, then arbitrary ones
)

var errRoomTries = game.Errorf(wirepb.Code_ROOM_TRIES, "too many room codes tried; retry later")

// tries holds the rate limiters for attempts at room codes.
type tries struct {
	mu  sync.Mutex
	who map[tried]*rate.Limiter
}

type tried struct {
	addresses int // multiple of the per-address allowance that id gets; 0 = id is a player
	id        uint64
	lookups   bool // the separate limit of room.invitation
}

// mayTry charges one attempt to a player, its address and its networks, and reports whether all of them had one left.
func (c *Coordinator) mayTry(player uint64) bool {
	from := c.Who(game.PlayerID(player)).Origin
	now := c.cfg.Now()
	payers := []tried{{id: player}}
	if from != 0 {
		payers = append(payers, addressPayers(from, false)...)
	}
	return !slices.ContainsFunc(payers, func(w tried) bool { return !c.tries.take(w, now, true) })
}

// mayAsk is mayTry for a caller that is not logged in. A correct room code requires a remaining attempt but does not use it up.
// All trusted addresses share one limit. It is separate from mayTry's, because any web page can make its visitors send a GET.
func (c *Coordinator) mayAsk(from uint64, right bool) bool {
	now := c.cfg.Now()
	return !slices.ContainsFunc(addressPayers(from, true), func(w tried) bool { return !c.tries.take(w, now, !right) })
}

func addressPayers(from uint64, lookups bool) []tried {
	payers := []tried{{1, from, lookups}}
	for _, n := range origins.Networks(from) {
		payers = append(payers, tried{n.Addresses, n.Key, lookups})
	}
	return payers
}

// take reports whether a try is left, and uses it if asked to.
func (t *tries) take(w tried, now time.Time, use bool) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	l := t.who[w]
	if l == nil {
		t.makeRoom(now)
		l = rate.NewLimiter(rate.Every(triesEvery), triesAtOnce)
		if w.addresses > 0 {
			l = rate.NewLimiter(rate.Every(originEvery)*rate.Limit(w.addresses), originAtOnce*w.addresses)
		}
		t.who[w] = l
	}
	if !use {
		return l.TokensAt(now) >= 1
	}
	return l.AllowN(now, 1)
}

func (t *tries) makeRoom(now time.Time) {
	if t.who == nil {
		t.who = make(map[tried]*rate.Limiter)
	}
	if len(t.who) < maxTried {
		return
	}
	for w, l := range t.who {
		if l.TokensAt(now) >= float64(l.Burst()) {
			delete(t.who, w)
		}
	}
	for w := range t.who {
		if len(t.who) < maxTried*3/4 {
			break
		}
		delete(t.who, w)
	}
}
