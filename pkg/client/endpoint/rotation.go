package endpoint

import (
	"slices"
	"sync"
)

// maxRemembered limits the IP addresses that a rotation remembers, because a name's addresses may keep changing.
const maxRemembered = 64

// rotation orders the IP addresses of a name so that the least recently used comes first. A client dials again only after a failure,
// so it should avoid the last address: a gateway that is frozen, full or cut off still accepts TCP connections.
type rotation struct {
	mu   sync.Mutex
	used []string // IP addresses in order of use, the most recent last
}

// order sorts a resolver's answer. Unused addresses keep the resolver's order.
func (r *rotation) order(ips []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	slices.SortStableFunc(ips, func(a, b string) int { return slices.Index(r.used, a) - slices.Index(r.used, b) })
}

// use moves an address to the end of the order.
func (r *rotation) use(ip string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.used = append(slices.DeleteFunc(r.used, func(other string) bool { return other == ip }), ip)
	r.used = r.used[max(0, len(r.used)-maxRemembered):]
}
