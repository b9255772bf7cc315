package upstream

import (
	"maps"
	"slices"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
)

// The severities of a link's recent faults. A fault is shared only by peers whose own are at least as severe.
const (
	noFault = iota
	briefFault
	longFault
)

const (
	// longAfter is the shortest break, or pause of this process, that is a longFault. A call can meet two.
	longAfter = 750 * time.Millisecond
	// recursWithin is how long after its last fault a link that keeps breaking is still expected to break again.
	recursWithin = 15 * time.Second
	// sharedFor is how long a fault excuses those of other links and gateways. It exceeds recursWithin, so the last one to recover
	// from a shared fault is not blamed for it.
	sharedFor = 20 * time.Second
)

// steadiness tells the links that keep breaking, as lossy and flapping ones do, from those that work, and judges each against the
// others. Such a link still carries calls. It does no I/O.
type steadiness struct {
	nodes   map[string]*linkHistory
	verdict verdict   // of the last sweep
	swept   time.Time // when that ended
	paused  time.Time // the last pause of this process that excuses another gateway's longFault
	asked   time.Time // when the nodes were last asked to move leaderships away from suspect links
}

type linkHistory struct {
	run    uint64    // the node's process; a restart is no fault of the link
	down   time.Time // since when; zero = it is up
	losses uint64    // link.Conn.Losses of the current link
	breaks retry.Damper

	broke       time.Time // the last fault that breaks has counted
	brief, long time.Time // the last fault of at least each severity
	outlier     bool      // at its last break, most other links were better
}

// verdict lists nodes by the state of their links, in order.
type verdict struct {
	unsteady  []string // the link has kept breaking, and has not held for long enough since
	recurring []string // those of them that have broken lately
	suspect   []string // those of them that leaders and homes should avoid; at most half of all nodes

	worst, common int // the severity of the worst recurring link, and the one that most links or this process reach
}

// keepsBreakingLink reports whether a link stays in use although it keeps breaking, because too many others are no better.
func (v verdict) keepsBreakingLink() bool {
	return slices.ContainsFunc(v.recurring, func(node string) bool { return !slices.Contains(v.suspect, node) })
}

func (h *linkHistory) fault(now time.Time) {
	h.broke, h.brief = now, now
	h.breaks.Fault(now)
}

func (h *linkHistory) severity(now time.Time) int {
	switch {
	case now.Sub(h.long) < sharedFor:
		return longFault
	case now.Sub(h.brief) < sharedFor:
		return briefFault
	}
	return noFault
}

// notePause counts a pause of this process for every link. Links survive it, but players wait all the same. Half of longAfter
// excuses other gateways, because the pauses on overloaded hosts vary that much.
func (s *steadiness) notePause(now time.Time, length time.Duration) {
	if length >= longAfter/2 {
		s.paused = now
	}
	for _, h := range s.nodes {
		h.brief = now
		if length >= longAfter {
			h.long = now
			h.fault(now)
		}
	}
}

func (s *steadiness) linkUp(node string, run uint64) {
	if s.nodes[node] == nil || s.nodes[node].run != run {
		s.nodes[node] = &linkHistory{run: run}
	}
	s.nodes[node].down, s.nodes[node].losses = time.Time{}, 0
}

// noteLosses counts it as a break if the node has had to wait for this gateway's packets.
func (s *steadiness) noteLosses(now time.Time, node string, losses uint64) {
	if h := s.nodes[node]; h != nil && losses > h.losses {
		h.losses = losses
		h.fault(now)
	}
}

func (s *steadiness) linkDown(now time.Time, node string) {
	if h := s.nodes[node]; h != nil {
		h.down = now
		h.fault(now)
	}
}

// sweep judges the links to the known nodes. A link recovers only while it is up.
func (s *steadiness) sweep(now time.Time, known map[string]string) (v verdict) {
	maps.DeleteFunc(s.nodes, func(node string, _ *linkHistory) bool { return known[node] == "" })
	var atLeast [longFault + 1]int // the number of links, by severity
	for _, h := range s.nodes {
		if !h.down.IsZero() && now.Sub(h.down) >= longAfter {
			h.long = now
		}
		if !h.down.IsZero() && h.breaks.Holds(now) {
			h.fault(now)
		}
		for severity := range h.severity(now) + 1 {
			atLeast[severity]++
			if 2*atLeast[severity] > len(s.nodes) {
				v.common = max(v.common, severity)
			}
		}
	}
	if now.Sub(s.paused) < sharedFor {
		v.common = longFault
	}
	for _, node := range slices.Sorted(maps.Keys(s.nodes)) {
		h := s.nodes[node]
		if !h.breaks.Holds(now) {
			continue
		}
		if now.Sub(h.broke) < time.Second { // the other links may notice a shared fault a moment later
			alike, others := atLeast[h.severity(now)]-1, len(s.nodes)-1
			h.outlier = 2*alike < others
		}
		v.unsteady = append(v.unsteady, node)
		if now.Sub(h.broke) < recursWithin {
			v.recurring, v.worst = append(v.recurring, node), max(v.worst, h.severity(now))
		}
	}
	v.suspect = s.suspects(v)
	return v
}

// suspects returns the outliers among the unsteady links. Those that have held lately are spared if half of the links are needed.
func (s *steadiness) suspects(v verdict) []string {
	if 2*len(v.recurring) > len(s.nodes) { // the gateway itself is suspect
		return nil
	}
	for _, candidates := range [][]string{v.unsteady, v.recurring} {
		outliers := slices.DeleteFunc(slices.Clone(candidates), func(node string) bool { return !s.nodes[node].outlier })
		lacked := 0
		for node, h := range s.nodes {
			if !h.down.IsZero() || slices.Contains(outliers, node) {
				lacked++
			}
		}
		if 2*lacked <= len(s.nodes) {
			return outliers
		}
	}
	return nil
}

// checkLinksLocked judges the links, and asks the nodes to move leaderships from behind the suspect ones. The caller holds mu.
func (u *Upstream) checkLinksLocked(now time.Time) {
	s := &u.steadiness
	for _, length := range u.cfg.Link.Transport.Pauses().Since(s.swept) {
		s.notePause(now, length)
	}
	s.swept = time.Now()
	for node, conn := range u.pool.Conns() {
		s.noteLosses(now, node, conn.Losses())
	}
	v := s.sweep(now, u.known)
	for _, node := range v.unsteady {
		if !slices.Contains(s.verdict.unsteady, node) {
			u.cfg.Logger.Warn("the link to a node keeps breaking, or this process keeps pausing", "node", node, "avoided", slices.Contains(v.suspect, node))
		}
	}
	s.verdict = v
	u.regradeLocked(grades{suspect: v.suspect, avoided: u.dispatcher.grades.avoided})
	// A link that has held lately only keeps leaderships away.
	breaking := slices.DeleteFunc(slices.Clone(v.suspect), func(node string) bool { return !slices.Contains(v.recurring, node) })
	if len(breaking) == 0 || now.Sub(s.asked) < unledEvery {
		return
	}
	s.asked = now
	if groups := u.dispatcher.ledBy(breaking...); len(groups) > 0 {
		u.dispatcher.reportLeaderless(groups)
	}
}

// ledBy returns, in order, the groups that need a leader and have one of these; "" = no known one.
func (d *Dispatcher) ledBy(nodes ...string) (groups []game.GroupID) {
	for group := game.Coordinator; group <= d.snapshot.Shards(); group++ {
		if d.snapshot.Needs(group) && slices.Contains(nodes, d.snapshot.Leader(group).Node) {
			groups = append(groups, group)
		}
	}
	return groups
}

// Lacks returns the members to which the gateway has no link, and those to which its link keeps breaking.
func (u *Upstream) Lacks() (unlinked, unsteady []string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	unlinked = slices.DeleteFunc(slices.Clone(u.dispatcher.snapshot.Names()), func(node string) bool { return u.pool.Conn(node) != nil })
	return unlinked, slices.Clone(u.steadiness.verdict.unsteady)
}

// Suspects returns the members that should lead nothing for this gateway's sake. If links keep breaking and no single one is to
// blame, that is all of them, so that the nodes prefer none.
func (u *Upstream) Suspects() []string {
	u.mu.Lock()
	defer u.mu.Unlock()
	v := u.steadiness.verdict
	if len(v.suspect) == 0 && len(v.recurring) > 0 {
		return slices.Clone(u.dispatcher.snapshot.Names())
	}
	return slices.Clone(v.suspect)
}

// Faults implements reach.Config.Faults.
func (u *Upstream) Faults() (failed []game.GroupID, worst, common int) {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.dispatcher.ledBy(""), u.steadiness.verdict.worst, u.steadiness.verdict.common
}
