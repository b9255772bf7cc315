package placement

import (
	"maps"
	"slices"
	"time"
)

const (
	// fitAfter is how long a member must have been healthy before it is given a replica.
	fitAfter = 2 * time.Second
	// repairAfter is how long a member or a replica may be down before it is replaced. A process restarts sooner.
	repairAfter = 30 * time.Second
	// stoppedAfter replaces repairAfter for a member that has stopped gracefully, which needs no time to recover.
	stoppedAfter = 20 * time.Second
	// recoverWithin is how long after a restart slow writes are put down to the recovery of the log store, and not to the disk.
	recoverWithin = 10 * time.Second
	// spareAfter replaces repairAfter for an unreachable member while a spare node is waiting, or a node is waiting to stop.
	spareAfter = 5 * time.Second
	// catchUpWithin replaces repairAfter for a replica that is catching up, perhaps from a large snapshot.
	catchUpWithin = 10 * time.Minute
	// maxPause caps the time that counts between two calls of Look: a leader that was paused has observed nothing.
	maxPause = 10 * time.Second
)

// Sight is one observation of a member by the coordinator's leader.
type Sight struct {
	Name     string
	Draining bool
	Stopped  bool    // it has logged that the cluster can spare it, and has not returned since
	Answers  bool    // responds, and is up to date
	Gone     bool    // does not respond, and the registry lists other nodes but not this one
	Report   *Report // nil = the member has not reported recently
}

// Health is one leader's history of observations of the members. The next leader starts with a new Health and inherits only the
// records, so an election never shortens a grace period. All times must come from one monotonic clock.
type Health struct {
	// Inherited are the previous leader's Records. The first Look continues them.
	Inherited []Record
	// MaxProbation shortens every probation to at most this long; 0 = it does not.
	MaxProbation time.Duration

	began   time.Time // time of the first call of Look
	looked  time.Time
	elapsed time.Duration // time between the last two calls of Look, at most maxPause
	names   []string      // the members, in the order of the last Look
	members map[string]*history
}

// history is what Health remembers of a member.
type history struct {
	Sight
	record    Record
	run       uint64    // the last Report.Run
	restarted time.Time // when that last changed
	first     time.Time
	healthy   time.Time // since when it has been healthy; zero = it is not
	gone      time.Time // since when it has been gone (see Sight.Gone); zero = it is not
	waits     time.Time // since when it has been waiting to stop; zero = it is not
	excused   bool      // its last process stopped gracefully
	outage    outage    // how long it has been unusable since it was last fit
	failed    bool
	hasLed    bool                 // it has led live tables since it joined
	needed    bool                 // it cannot be evicted yet
	replicas  map[uint32]outage    // by shard: the outage of each replica that it hosts
	barred    map[uint32]time.Time // by shard: until when the member is in Shard.Barred
}

// outage is how long a member or a replica has been unusable.
type outage struct {
	down, catchingUp time.Duration
	wasInSync        bool
	earlier          time.Duration // for a replica: downtime of its previous outages, which decays while it is in sync
}

func (o *outage) add(d time.Duration, c Condition) {
	if c == CatchingUp {
		o.catchingUp += d
	} else {
		o.down += d
	}
}

func (o outage) exceeds(grace time.Duration) bool {
	repeated := o.down > shortestOutage && o.down+o.earlier >= grace
	return repeated || o.down >= grace || o.catchingUp >= catchUpWithin
}

// ended returns a replica's outage record after it has been in sync for d. Short gaps, such as elections, are not remembered.
func (o outage) ended(d time.Duration) outage {
	return outage{wasInSync: true, earlier: decay(o.earlier, d, troubleHalfLife) + max(0, o.down-shortestOutage)}
}

// Look records the current observations of all members.
func (h *Health) Look(now time.Time, members []Sight) {
	if h.looked.IsZero() {
		h.began, h.looked = now, now
	}
	h.elapsed = min(now.Sub(h.looked), maxPause)
	missed, before := now.Sub(h.looked)-h.elapsed, h.members
	blameDisks := !mostAreSlow(members)
	h.looked, h.names, h.members = now, nil, make(map[string]*history, len(members))
	for _, s := range members {
		m := before[s.Name]
		if m == nil {
			m = &history{first: now, barred: make(map[uint32]time.Time), record: h.inherit(s.Name)}
		}
		h.names, h.members[s.Name] = append(h.names, s.Name), m
		if m.healthy.IsZero() && before[s.Name] != nil {
			condition := Detached
			if s.Report != nil && !s.Report.Halted {
				condition = s.Report.Replicas[0]
			}
			m.outage.add(h.elapsed, condition)
		}
		h.score(m, s, blameDisks)
		m.Sight = s
		m.healthy = since(m.healthy, now, 0, s.Answers && !m.halted())
		m.gone = since(m.gone, now, missed, s.Gone && !s.Answers && s.Report == nil)
		m.waits = since(m.waits, now, 0, s.Report != nil && s.Report.Waits)
		if h.Fit(now, s.Name) {
			m.outage, m.failed = outage{}, false
		}
	}
	h.Inherited = nil
}

// inherit returns the record with which a member begins.
func (h *Health) inherit(name string) Record {
	if i := slices.IndexFunc(h.Inherited, func(r Record) bool { return r.Name == name }); i >= 0 {
		return h.Inherited[i]
	}
	return Record{Name: name}
}

// mostAreSlow reports whether slowness has a common cause, such as shared storage. Then moving replicas gains nothing.
func mostAreSlow(members []Sight) bool {
	reporting, slow := 0, 0
	for _, s := range members {
		reporting += truth(s.Report != nil)
		slow += truth(s.slow())
	}
	return 2*slow > reporting
}

func (s Sight) slow() bool        { return s.Report != nil && s.Report.Slow }
func (s Sight) unreachable() bool { return s.Report == nil && !s.Answers }

// score updates a member's record for the time since the previous Look. m still holds the previous Sight, and s is the new one.
func (h *Health) score(m *history, s Sight, blameDisk bool) {
	r := &m.record
	m.excused = m.excused || s.Stopped
	if s.unreachable() {
		if m.Name != "" && m.unreachable() && !m.excused {
			r.down(h.elapsed)
		}
		return
	}
	var report Report
	if s.Report != nil {
		report = *s.Report
	}
	newProcess := report.Run != m.run
	r.responds(newProcess && m.run != 0, newProcess && (report.Graceful || m.excused))
	if report.Run != 0 && !s.Stopped {
		m.excused = false
	}
	if newProcess && m.run != 0 {
		m.restarted = h.looked
	}
	m.run = report.Run
	switch {
	case report.Rejoined && r.Term == 0:
		r.beginProbation(rejoined)
	case report.Slow && h.looked.Sub(m.restarted) < recoverWithin:
	case report.Slow && blameDisk:
		r.charge(slowWeight*h.elapsed, slowDisk)
	case s.Answers && m.Answers:
		r.heal(h.elapsed, h.MaxProbation)
	}
}

// Records returns the records of the members that have had trouble recently, in the order of the last look.
func (h *Health) Records() (records []Record) {
	for _, name := range h.names {
		if r := h.members[name].record; !r.clean() {
			records = append(records, r)
		}
	}
	return records
}

// since updates before, the time since which a condition has held: zero if it does not hold, and now if it has just begun. Otherwise it
// adds missed, the time that the leader did not observe, so that this does not count.
func since(before, now time.Time, missed time.Duration, holds bool) time.Time {
	switch {
	case !holds:
		return time.Time{}
	case before.IsZero():
		return now
	}
	return before.Add(missed)
}

func (m *history) halted() bool { return m.Report != nil && m.Report.Halted }

// Assess adds the health of members and replicas to c. Call it once after each Look, with Shard.Leaderless set. A giveUpAfter below
// the grace period shortens it.
func (h *Health) Assess(c *Cluster, giveUpAfter time.Duration) {
	now, p, grace := h.looked, newPlanner(*c), min(repairAfter, giveUpAfter)
	hurry := h.StopWaits() || slices.ContainsFunc(p.stay, func(name string) bool {
		m := h.members[name]
		if !h.Fit(now, name) || m.record.Probation != "" {
			return false
		}
		joining := m.Report != nil && m.Report.Joining
		return joining || p.keeps[name].count == 0
	})
	for i := range c.Members {
		out := &c.Members[i]
		m := h.members[out.Name]
		if m == nil { // the member has joined since the last Look
			out.Starting = true
			continue
		}
		patience := grace
		switch {
		case m.Report != nil:
		case hurry:
			patience = min(grace, spareAfter)
		case m.Stopped:
			patience = min(grace, stoppedAfter)
		}
		m.failed = m.failed || m.outage.exceeds(patience)
		m.needed = p.hosts(out.Name) || p.moving > 0 || p.Electing || len(p.stay) <= c.Replicas
		out.Fit, out.Failed, out.Halted = h.Fit(now, out.Name), m.failed, m.halted()
		out.Probation = m.record.Probation
		out.Newcomer = h.isNewcomer(m, p)
		joined := m.first.After(h.began) && now.Sub(m.first) < spareAfter
		out.Starting = !out.Fit && !out.Halted && (m.Answers || !m.failed && (m.Report != nil || joined))
		out.Stopping = m.Stopped || m.Report.stopping()
		if out.Stopping {
			out.Fit, out.Starting = false, false
		}
		h.assessReplicas(m, c.Shards, max(grace, spareAfter), giveUpAfter)
	}
}

// assessReplicas finds the replicas that fail although their node responds, as when it cannot reach one shard's leader.
func (h *Health) assessReplicas(m *history, shards []Shard, grace, barredFor time.Duration) {
	before := m.replicas
	m.replicas = make(map[uint32]outage)
	maps.DeleteFunc(m.barred, func(_ uint32, until time.Time) bool { return h.looked.After(until) })
	for i := range shards {
		s := &shards[i]
		if slices.Contains(s.Replicas, m.Name) {
			o, problem := before[s.ID], m.Report.Problem(m.Name, s.ID)
			switch {
			case problem == "":
				o = o.ended(h.elapsed)
				if o.earlier < grace/2 {
					delete(m.barred, s.ID)
				}
			case m.Report == nil || m.halted(): // the whole member is unfit
				o = outage{}
			case s.Leaderless: // not this replica's fault
				o.down = min(o.down, fitAfter)
			default:
				o.add(h.elapsed, m.Report.Replicas[s.ID])
			}
			if m.replicas[s.ID] = o; o.exceeds(grace) {
				m.barred[s.ID], s.Broken = h.looked.Add(barredFor), append(s.Broken, m.Name)
			}
			// A leadership transfer detaches every replica for a moment.
			if s.Problem == "" && (!o.wasInSync || o.down+o.catchingUp >= fitAfter) {
				s.Problem = problem
			}
		}
		if _, barred := m.barred[s.ID]; barred {
			s.Barred = append(s.Barred, m.Name)
		}
	}
}

// StopWaits reports whether a member has been waiting to stop for longer than a lagging replica explains.
func (h *Health) StopWaits() bool {
	return slices.ContainsFunc(h.names, func(name string) bool {
		waits := h.members[name].waits
		return !waits.IsZero() && h.looked.Sub(waits) >= fitAfter
	})
}

// Away returns how long a member has been down since it was last fit.
func (h *Health) Away(name string) time.Duration {
	m := h.members[name]
	if m == nil {
		return 0
	}
	return m.outage.down
}

// Knows reports whether the leader has observed the members long enough that one which is not fit really has a problem.
func (h *Health) Knows(now time.Time) bool { return !h.looked.IsZero() && now.Sub(h.began) >= fitAfter }

// Fit reports whether a member has been responding and up to date for long enough. It may still be on probation.
func (h *Health) Fit(now time.Time, name string) bool {
	m := h.members[name]
	return m != nil && !m.healthy.IsZero() && now.Sub(m.healthy) >= fitAfter
}

// Gone returns how long a member has been gone (see Sight.Gone); 0 = it is not.
func (h *Health) Gone(now time.Time, name string) time.Duration {
	if m := h.members[name]; m != nil && !m.gone.IsZero() {
		return now.Sub(m.gone)
	}
	return 0
}

// Lost returns a member to evict, or "": one that has been gone for the duration after, and that Assess has found no group to need.
// Members are evicted one at a time, and only by a leader that sees a healthy one.
//
// A member that has stopped gracefully is evicted as soon as it has failed and is not needed. That waits while another member has
// crashed, because the two may hold the only copies of an object.
func (h *Health) Lost(now time.Time, after time.Duration) (lost string) {
	healthy := false
	crashed := slices.ContainsFunc(h.names, func(name string) bool {
		m := h.members[name]
		return m.unreachable() && !m.Stopped && !m.Draining
	})
	for _, name := range h.names {
		m := h.members[name]
		healthy = healthy || m.Answers
		left := m.Stopped && m.failed && m.unreachable() && !crashed
		switch {
		case m.gone.IsZero() && !left, m.needed:
		case m.Draining:
			return ""
		case lost == "" && (left || now.Sub(m.gone) >= after):
			lost = name
		}
	}
	if !healthy {
		return ""
	}
	return lost
}
