package load

import (
	"time"

	"teahouse/pkg/base/retry"
)

const (
	// Clients are stranded after this many refusals, and this long after the first, while no other gateway has admitted any. A client
	// that is refused again and again makes that many attempts within a second.
	strandedRefusals, strandedAfter = 4, 3 * time.Second
	// backoffEnds is the time within which every refused client tries again, unless it has given up.
	backoffEnds = 8 * time.Second
)

// leastSuspension lets every stranded client back in. It grows, because a balancer may strand most clients and pass on a few.
var leastSuspension = retry.Backoff{Min: backoffEnds, Max: 5 * time.Minute}

// refusals finds out whether the clients that a drained gateway refuses arrive at another. Room elsewhere does not prove that: the
// other gateway may have lost its network toward the clients, or the load balancer may send them all here.
type refusals struct {
	count  uint64            // of refused clients, at the last observation
	logins map[string]uint64 // of the other gateways in this drain, when each was last heard

	first, last time.Time // the refusals since another gateway last admitted a client; zero = there are none
	before      uint64    // count before the first of them

	strandings int       // in this drain
	until      time.Time // the earliest end of the last one
	noWayOut   bool      // no other gateway has admitted a client since it began
}

// observe takes in the counters, and reports whether clients are stranded. Unless applies is set, none are.
func (r *refusals) observe(now time.Time, count uint64, logins map[string]uint64, applies bool) (stranded bool) {
	if !applies {
		*r = refusals{count: count, logins: logins}
		return false
	}
	previous, admitted := r.count, r.admitted(logins)
	r.count = count
	switch refused := count != previous; {
	case admitted:
		r.first, r.noWayOut = time.Time{}, false
	case refused && !r.pending():
		r.first, r.last, r.before = now, now, previous
	case refused:
		r.last = now
	case now.Sub(r.last) >= backoffEnds:
		r.first = time.Time{}
	}
	if r.pending() && count-r.before >= strandedRefusals && now.Sub(r.first) >= strandedAfter {
		r.strandings++
		r.first, r.until, r.noWayOut = time.Time{}, now.Add(leastSuspension.After(r.strandings)), true
	}
	return r.noWayOut || now.Before(r.until)
}

// admitted takes in the other gateways' login counters, and reports whether one has admitted a client since it was last heard.
// A counter starts at zero with each start of its gateway.
func (r *refusals) admitted(logins map[string]uint64) bool {
	if r.logins == nil {
		r.logins = make(map[string]uint64)
	}
	admitted := false
	for gateway, n := range logins {
		if n > 0 && n != r.logins[gateway] {
			admitted = true
		}
		r.logins[gateway] = n
	}
	return admitted
}

// pending reports whether a refused client has yet to arrive elsewhere. No other client should be sent after it meanwhile.
func (r *refusals) pending() bool { return !r.first.IsZero() }
