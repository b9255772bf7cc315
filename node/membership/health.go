package membership

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/probation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

const (
	// leaderlessAfter is how long a shard must lack a leader to count as leaderless. It is longer than an election takes.
	leaderlessAfter = 2 * time.Second
	// deadAfter is the downtime after which a member is no longer shown as on probation, so that nothing waits for a dead node's probation to
	// end.
	deadAfter = time.Minute
	// transfersWithin is how long the preferred leaders get to take over their shards. After that, the leadership policy is taken to
	// have a reason against it, which may last.
	transfersWithin = 30 * time.Second
	// replacedWithin is how long the replicas of a member that has stopped gracefully may be missing before their groups count as degraded.
	replacedWithin = 2 * time.Minute
)

// health is what this node has observed while it leads the coordinator, and what the planner does about it.
type health struct {
	records probation.Records // kept when the leadership ends

	mu sync.Mutex
	observed
}

type observed struct {
	seen     placement.Health
	led      placement.Health // like seen, but for shards: one without a leader counts as gone
	reports  map[string]*placement.Report
	starting []string // members that are about to become fit (healthy and caught up)
	progress placement.Progress
	next     string // what the planner does or waits for
	idleAt   uint64 // number of the member list for which the planner has nothing left to do; 0 = it has work

	dueSince time.Time // since when only transfers of leaderships have been left; zero = they are not

	lostWrites  map[string]string // by member: which of its writes the database lacks; replaced, never modified
	impairments map[string]string // by member: see impairment; replaced, never modified
}

func (h *health) forget() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.observed = observed{}
}

func (h *health) reported(reports map[string]*placement.Report) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.reports = reports
}

// noteProblems records which members have found that the database lacks their writes, and which are impaired.
func (h *health) noteProblems(replies map[string]*linkpb.ReplicasReply) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.lostWrites, h.impairments = make(map[string]string), make(map[string]string)
	for name, r := range replies {
		if r.Impairment != "" {
			h.impairments[name] = r.Impairment
		}
		if r.DatabaseBehind != "" {
			h.lostWrites[name] = r.DatabaseBehind
		}
	}
}

// problems returns what noteProblems has recorded.
func (h *health) problems() (lostWrites, impairments map[string]string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.lostWrites, h.impairments
}

// lookAtShards records which shards have a leader, and marks the others in c.
func (h *health) lookAtShards(c *placement.Cluster, leader func(game.GroupID) string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	now := time.Now()
	var seen []placement.Sight
	for _, s := range c.Shards {
		led := leader(game.GroupID(s.ID)) != ""
		seen = append(seen, placement.Sight{Name: fmt.Sprint(s.ID), Answers: led, Gone: !led})
	}
	h.led.Look(now, seen)
	for i, s := range seen {
		c.Shards[i].Leaderless = h.led.Gone(now, s.Name) >= leaderlessAfter
	}
}

// lookAtMembers records the coordinator's status and which members the registry shows, and adds their health to c. It returns a
// member to evict, or "", and whether this node has led for long enough to know which members are fit.
func (h *health) lookAtMembers(c *placement.Cluster, st raftgroup.Status, members *linkpb.Members, shown func(name string) bool, after time.Duration) (lost string, knows bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.reports == nil {
		return "", false
	}
	now := time.Now()
	var seen []placement.Sight
	for _, m := range members.GetMembers() {
		id, report := raftgroup.ServerID(m.Server), h.reports[m.Name]
		matched, answers := st.Matched[id]
		seen = append(seen, placement.Sight{
			Name: m.Name, Draining: m.Draining, Stopped: m.Stopped, Report: report, Gone: !answers && !shown(m.Name),
			Answers: report != nil && (id == st.Leader || answers && matched+hosting.MaxLag >= st.LastIndex),
		})
	}
	h.seen.Inherited = h.records.All()
	h.seen.Look(now, seen)
	h.records.Set(h.seen.Records())
	h.seen.Assess(c, after)
	h.starting, knows = nil, h.seen.Knows(now)
	for _, m := range c.Members {
		if m.Starting && knows {
			h.starting = append(h.starting, m.Name)
		}
	}
	return h.seen.Lost(now, after), knows
}

// leaderlessFor returns how long a shard has had no leader.
func (h *health) leaderlessFor(id game.GroupID) time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.led.Gone(time.Now(), fmt.Sprint(id))
}

// stopWaits reports whether a member is waiting to stop.
func (h *health) stopWaits() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.seen.StopWaits()
}

// stopping returns the members that are waiting to stop.
func (h *health) stopping() (names []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for name, r := range h.reports {
		if r.Waits {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// isFit reports whether a member is responding and up to date.
func (h *health) isFit(name string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.seen.Fit(time.Now(), name)
}

// ailing returns the members of c that have a halted replica, and those that respond but are not in sync.
func (h *health) ailing(c placement.Cluster) (halted, behind []string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	groups := append([]placement.Shard{{Replicas: c.Voters}}, c.Shards...)
	for _, m := range c.Members {
		r := h.reports[m.Name]
		lags := func(s placement.Shard) bool {
			return slices.Contains(s.Replicas, m.Name) && r.Problem(m.Name, s.ID) != ""
		}
		switch {
		case r != nil && r.Halted:
			halted = append(halted, m.Name)
		case r != nil && slices.ContainsFunc(groups, lags), slices.Contains(h.starting, m.Name):
			behind = append(behind, m.Name)
		}
	}
	return halted, behind
}

// troubled returns the members with a slow disk, and why members are on probation.
func (h *health) troubled() (slow []string, causes map[string]string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for name, r := range h.reports {
		if r.Slow {
			slow = append(slow, name)
		}
	}
	slices.Sort(slow)
	causes = make(map[string]string)
	for _, r := range h.records.All() {
		if r.Probation != "" && r.Outage < deadAfter {
			causes[r.Name] = string(r.Probation)
		}
	}
	return slow, causes
}

// groups says which groups of c lack a replica that is in sync. It returns none before the first survey. The replicas of the
// stopped members count as in sync for replacedWithin.
func (h *health) groups(c placement.Cluster, stopped ...string) (groups []GroupHealth) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.reports == nil {
		return nil
	}
	stay := 0
	for _, m := range c.Members {
		stay += truth(!m.Draining)
	}
	for _, s := range append([]placement.Shard{{Replicas: c.Voters}}, c.Shards...) {
		lags := func(name string) bool {
			excused := slices.Contains(stopped, name) && h.seen.Away(name) < replacedWithin
			return !excused && h.reports[name].Problem(name, s.ID) != ""
		}
		short := len(s.Replicas) < min(c.Replicas, stay)
		groups = append(groups, GroupHealth{s.ID, short || slices.ContainsFunc(s.Replicas, lags)})
	}
	return groups
}

// orTransfer returns why, the planner's account of its work. If that is empty, it names a leadership transfer that is still due, if any.
func (h *health) orTransfer(why string, c placement.Cluster, leader func(game.GroupID) string) string {
	h.mu.Lock()
	defer h.mu.Unlock()
	i := slices.IndexFunc(c.Shards, func(s placement.Shard) bool {
		return leader(game.GroupID(s.ID)) != s.Replicas[0] && h.impairments[s.Replicas[0]] == ""
	})
	if why != "" || i < 0 {
		h.dueSince = time.Time{}
		return why
	}
	h.dueSince = cmp.Or(h.dueSince, time.Now())
	if time.Since(h.dueSince) >= transfersWithin {
		return ""
	}
	return fmt.Sprintf("%s is to lead shard %d", c.Shards[i].Replicas[0], c.Shards[i].ID)
}

// planned records the planner's step for the member list with this number. It returns the text for the operator if that is new.
func (h *health) planned(c placement.Cluster, step placement.Step, number uint64) (news string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.idleAt = 0; step.Empty() && len(h.starting) == 0 {
		h.idleAt = number
	}
	if next := h.progress.Describe(c, step); next != h.next {
		h.next, news = next, next
	}
	return news
}

// rebalancing says why the planner may be about to move replicas, perhaps to the caller, or returns "".
func (h *health) rebalancing(v coordinator.View, caller string) string {
	h.mu.Lock()
	defer h.mu.Unlock()
	switch {
	case v.Hold:
		return ""
	case !h.seen.Fit(time.Now(), caller):
		return "the coordinator's leader has not found this node healthy yet"
	case h.idleAt != v.Members.GetNumber():
		return cmp.Or(h.next, "the next step is being planned")
	}
	return ""
}

func (h *health) say(next string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.next, h.idleAt = next, 0
}

// says returns what the planner does about the member list with this number.
func (h *health) says(number uint64) string {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.idleAt != 0 && h.idleAt < number {
		return cmp.Or(h.next, "the next step is being planned")
	}
	return h.next
}

func truth(b bool) int {
	if b {
		return 1
	}
	return 0
}
