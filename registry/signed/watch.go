package signed

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"teahouse/registry"
)

// Stats holds the registry's health, and counts ignored entries, each once when it appears.
type Stats struct {
	Unproven uint64 `json:"unproven"` // not signed by a process of this cluster
	Foreign  uint64 `json:"foreign"`  // signed for another cluster or another instance
	Expired  uint64 `json:"expired"`  // expired, or signed with a clock that differs too much
	Outdated uint64 `json:"outdated"` // older than one that was seen before

	Degraded bool   `json:"degraded" help:"1 while the registry is unreachable, denies this process access, omits it or hides instances from it, else 0."`
	Problem  string `json:"problem,omitempty"` // connecting, unreachable, denied, hidden, unhealthy or maintenance
}

// Stats returns the counters, and the health of the underlying registry if that reports it.
func (r *Registry) Stats() Stats {
	r.seen.mu.Lock()
	stats := r.seen.stats
	r.seen.mu.Unlock()
	if next, ok := r.Registry.(interface{ Problem() string }); ok {
		stats.Problem = next.Problem()
		stats.Degraded = stats.Problem != ""
	}
	return stats
}

// ClockSkewed reports whether most other nodes' entries are ignored because their time disagrees with this process's clock.
func (r *Registry) ClockSkewed() bool {
	r.seen.mu.Lock()
	defer r.seen.mu.Unlock()
	return r.seen.skewed
}

// seen is the state that all watches share.
type seen struct {
	mu     sync.Mutex
	newest map[string]order // each server's newest entry so far, kept until that entry expires
	stats  Stats
	skewed bool      // most other nodes' entries disagree with this process's clock
	told   time.Time // when an ignored entry was last logged
}

// tellEvery limits how often ignored entries are logged, so that a writer to the registry cannot flood the log.
const tellEvery = 10 * time.Minute

// Watch implements registry.Registry.
func (r *Registry) Watch(ctx context.Context, role string) (<-chan registry.Snapshot, error) {
	listed, err := r.Registry.Watch(ctx, role)
	if err != nil {
		return nil, err
	}
	w := &watch{registry: r, role: role, listed: listed, out: make(chan registry.Snapshot, 1)}
	return w.out, r.spawn(w.run) // spawn fails only after Close, which also ends the underlying watch
}

// watch is the state of one Watch call, which verifies the underlying registry's snapshots. Only its goroutine uses it.
type watch struct {
	registry *Registry
	role     string
	listed   <-chan registry.Snapshot // from the underlying registry
	out      chan registry.Snapshot   // holds the newest snapshot until it is read

	opened  map[string]entry    // the decoded entries of the newest list, keyed by their signed bytes (Instance.Proof)
	refused map[[2]string]error // why entries of the newest list were ignored, keyed by instance ID and signed bytes
	sent    bool                // a snapshot has been sent
	last    []registry.Instance // the instances of the last snapshot sent
}

// run forwards the verified entries and maintains the node cache, until the underlying registry ends the watch.
func (w *watch) run() {
	defer close(w.out)
	var newest registry.Snapshot
	expiry := time.NewTimer(0)
	defer expiry.Stop()
	expiry.Stop() // nothing to wait for yet
	silence := time.NewTimer(knownAfter)
	defer silence.Stop()
	cache := w.registry.cache
	var membersChanged <-chan struct{}
	if w.role == registry.RoleNode {
		membersChanged = cache.changed
	}
	for {
		select {
		case <-membersChanged:
			cache.save()
			continue
		case <-silence.C:
			w.begin()
			continue
		case s, open := <-w.listed:
			if !open {
				return
			}
			newest = s
		case <-expiry.C:
		}
		now := time.Now().Round(0) // expiry is by the wall clock
		instances, next := w.proven(newest.Instances, now)
		if expiry.Stop(); !next.IsZero() {
			expiry.Reset(next.Sub(now))
		}
		if w.sent && slices.EqualFunc(w.last, instances, registry.Instance.Equal) {
			continue
		}
		if len(instances) == 0 && w.begin() { // a registry that has just started is still empty
			continue
		}
		snapshot := registry.Snapshot{Index: newest.Index, Instances: instances}
		if w.role == registry.RoleNode {
			snapshot.Unlisted = cache.update(instances)
			cache.save()
		}
		w.pass(snapshot)
	}
}

// begin sends the cached nodes if the reader has received nothing yet, and reports whether it has sent any.
func (w *watch) begin() bool {
	if w.sent || w.role != registry.RoleNode {
		return false
	}
	cached := w.registry.cache.snapshot()
	if len(cached.Instances) == 0 {
		return false
	}
	w.registry.log.Warn("the registry lists no nodes or is unreachable; starting with the cached node addresses", "nodes", len(cached.Instances)+len(cached.Unlisted))
	w.pass(cached)
	return true
}

// pass sends the reader a snapshot, replacing any unread one.
func (w *watch) pass(s registry.Snapshot) {
	w.sent, w.last = true, s.Instances
	select {
	case <-w.out: // not read in time: superseded
	default:
	}
	w.out <- s // has room: this is the only sender
}

// proven returns the verified instances, with the data from their proofs, and the time at which to check them again.
func (w *watch) proven(listed []registry.Instance, now time.Time) (instances []registry.Instance, next time.Time) {
	entries := make([]entry, len(listed))
	opened := make(map[string]entry, len(listed))
	for n, i := range listed {
		text := string(i.Proof)
		e, known := w.opened[text]
		if !known {
			e = w.registry.open(i.Proof)
		}
		opened[text] = e
		if e.err == nil && (e.instance.ID != i.ID || e.instance.Role != w.role) {
			e.err = errForeign
		}
		if left := e.order.expires.Sub(now); e.err == nil && (left <= -skew || left > valid+skew) {
			e.err = errExpired
		}
		entries[n] = e
	}
	w.opened = opened
	w.registry.seen.compare(entries, now)

	instances = make([]registry.Instance, 0, len(listed))
	until := make([]time.Time, 0, len(listed))
	refused := make(map[[2]string]error)
	for n, e := range entries {
		if e.err != nil {
			refused[[2]string{listed[n].ID, string(listed[n].Proof)}] = e.err
			continue
		}
		end := e.order.expires.Add(skew)
		if next.IsZero() || end.Before(next) {
			next = end
		}
		// Two entries with one ID come from different servers, or from a gateway that has moved. The one that expires later
		// counts. They are adjacent, because the list is sorted.
		if last := len(instances) - 1; last >= 0 && instances[last].ID == e.instance.ID {
			if end.After(until[last]) {
				instances[last], until[last] = e.instance, end
			}
			continue
		}
		instances, until = append(instances, e.instance), append(until, end)
	}
	if w.judgeClock(entries) && (next.IsZero() || next.Sub(now) > lookEvery) {
		next = now.Add(lookEvery) // check again soon, because this process's clock may be corrected
	}
	w.tell(refused, now)
	return instances, next
}

// judgeClock records whether this process's clock disagrees with most other nodes. It reports whether any entry is refused for its time.
func (w *watch) judgeClock(entries []entry) bool {
	self, timely, mistimed := w.registry.creds.Self(), 0, 0
	for _, e := range entries {
		switch {
		case e.instance.Role == self.Role && e.instance.Name == self.Name:
		case e.err == nil:
			timely++
		case errors.Is(e.err, errExpired):
			mistimed++
		}
	}
	if w.role == registry.RoleNode {
		s := &w.registry.seen
		s.mu.Lock()
		defer s.mu.Unlock()
		s.skewed = mistimed > timely
	}
	return mistimed > 0
}

// compare rejects each entry for whose server a newer entry is in the list, or was seen earlier and has not expired. Expired
// entries need not be remembered, because older ones have expired too.
func (s *seen) compare(entries []entry, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for server, o := range s.newest {
		if now.Sub(o.expires) >= skew {
			delete(s.newest, server)
		}
	}
	for _, e := range entries {
		if e.err == nil && e.instance.Server != "" && s.newest[e.instance.Server].before(e.order) {
			s.newest[e.instance.Server] = e.order
		}
	}
	for n, e := range entries {
		if e.err == nil && e.instance.Server != "" && e.order.before(s.newest[e.instance.Server]) {
			entries[n].err = errOutdated
		}
	}
}

// tell counts the newly ignored entries, and logs one of them at most every tellEvery.
func (w *watch) tell(refused map[[2]string]error, now time.Time) {
	before := w.refused
	w.refused = refused
	s := &w.registry.seen
	s.mu.Lock()
	defer s.mu.Unlock()
	for key, err := range refused {
		if old := before[key]; old != nil && old.Error() == err.Error() {
			continue
		}
		switch {
		case errors.Is(err, errUnproven):
			s.stats.Unproven++
		case errors.Is(err, errForeign):
			s.stats.Foreign++
		case errors.Is(err, errExpired):
			s.stats.Expired++
		case errors.Is(err, errOutdated):
			s.stats.Outdated++
		}
		if since := now.Sub(s.told); since < 0 || since >= tellEvery {
			s.told = now
			w.registry.log.Warn("ignoring a registry entry that failed verification; /status counts such entries",
				"instance", key[0], "role", w.role, "because", err)
		}
	}
}
