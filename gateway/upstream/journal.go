package upstream

import (
	"slices"
	"sync"
	"time"

	"teahouse/gateway/upstream/route"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
)

// Kinds of a Turn.
const (
	LinkLost = "link lost" // the link to a node has ended
	LinkBack = "link back"
	NewLead  = "new leader" // a Raft group has a new leader

	// Changes of the member list.
	Joined    = "joined"
	Draining  = "drained"   // an operator has begun a drain
	Undrained = "undrained" // a drain or an eviction was canceled
	Evicted   = "evicted"   // the node is being drained because it is unreachable
	Left      = "left"
)

// Turn is an event in the gateway's view of the cluster: a lost or new link, a new leader, or a change of the member list.
type Turn struct {
	Number uint64 // sequence number, from 1
	At     time.Time
	Kind   string
	Node   string       // the link's node, the new leader, or the member that has changed
	Group  game.GroupID // for NewLead
	Term   uint64
	// Gap is how long this gateway knew no leader of the group, after it lost the link to the previous leader or that one
	// stepped down. It is 0 if the previous leader was known until now, or there was none.
	Gap time.Duration
	// Reason says, with NewLead, why the previous leader has transferred the leadership. It is "" after an election.
	Reason string
	// Without lists the groups whose leader became unreachable with a lost link.
	Without []game.GroupID
	// Planned means, with LinkLost, that the node had announced its shutdown.
	Planned bool
	// Restarted means, with LinkBack, that the node's previous link was to a different process.
	Restarted bool
	// Resent and Expired are the values of these Stats counters at the time of the event.
	Resent, Expired uint64
}

// mostTurns is the number of recent turns that are kept.
const mostTurns = 256

// journal remembers the last turns. The zero value is ready.
type journal struct {
	mu        sync.Mutex
	number    uint64
	turns     []Turn
	since     map[game.GroupID]time.Time // by leaderless group: when it lost its leader
	transfers map[game.GroupID]transfer  // those that were announced since the group last got a leader

	members []*linkpb.Member  // the last member list
	runs    map[string]uint64 // by node: the process that had the last link
}

func (j *journal) noteLocked(t Turn, s Stats) {
	j.number++
	t.Number, t.Resent, t.Expired = j.number, s.Resent, s.Expired
	if len(j.turns) == mostTurns {
		j.turns = slices.Delete(j.turns, 0, 1)
	}
	j.turns = append(j.turns, t)
}

// linkUp notes a new link.
func (j *journal) linkUp(now time.Time, node peer.Peer, s Stats) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.runs == nil {
		j.runs = make(map[string]uint64)
	}
	before, known := j.runs[node.Name]
	j.runs[node.Name] = node.Run
	j.noteLocked(Turn{At: now, Kind: LinkBack, Node: node.Name, Restarted: known && before != node.Run}, s)
}

// linkDown records the end of a link. routes is the routing snapshot from before the loss.
func (j *journal) linkDown(now time.Time, node string, planned bool, routes *route.Snapshot, s Stats) {
	j.mu.Lock()
	defer j.mu.Unlock()
	t := Turn{At: now, Kind: LinkLost, Node: node, Planned: planned}
	for group := game.Coordinator; group <= routes.Shards(); group++ {
		if routes.Leader(group).Node == node {
			t.Without = append(t.Without, group)
			j.goneLocked(now, group)
		}
	}
	j.noteLocked(t, s)
}

// listed records how a member list differs from the previous one. The first list produces no events.
func (j *journal) listed(now time.Time, members []*linkpb.Member, s Stats) {
	j.mu.Lock()
	defer j.mu.Unlock()
	before := j.members
	j.members = members
	if before == nil {
		return
	}
	for _, m := range members {
		if kind := memberChange(findMember(before, m.Name), m); kind != "" {
			j.noteLocked(Turn{At: now, Kind: kind, Node: m.Name}, s)
		}
	}
	for _, m := range before {
		if findMember(members, m.Name) == nil {
			delete(j.runs, m.Name)
			j.noteLocked(Turn{At: now, Kind: Left, Node: m.Name}, s)
		}
	}
}

func findMember(members []*linkpb.Member, name string) *linkpb.Member {
	for _, m := range members {
		if m.Name == name {
			return m
		}
	}
	return nil
}

// memberChange returns the kind of Turn between two entries of a member, or "". before is nil for a new member.
func memberChange(before, now *linkpb.Member) string {
	switch {
	case before == nil:
		return Joined
	case before.Draining == now.Draining && before.Evicted == now.Evicted, now.Evicted && now.Stopped:
		return ""
	case now.Evicted:
		return Evicted
	case now.Draining:
		return Draining
	}
	return Undrained
}

// gone notes that a group's leader has stepped down.
func (j *journal) gone(now time.Time, group game.GroupID) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.goneLocked(now, group)
}

func (j *journal) goneLocked(now time.Time, group game.GroupID) {
	if j.since == nil {
		j.since = make(map[game.GroupID]time.Time)
	}
	j.since[group] = now
}

// transferWithin is how long after its announcement a transfer can explain a new leader. A transfer may fail.
const transferWithin = 5 * time.Second

type transfer struct {
	*linkpb.Announce
	at time.Time
}

// moving notes that a leader is about to transfer its leadership.
func (j *journal) moving(now time.Time, a *linkpb.Announce) {
	j.mu.Lock()
	defer j.mu.Unlock()
	if j.transfers == nil {
		j.transfers = make(map[game.GroupID]transfer)
	}
	j.transfers[game.GroupID(a.Group)] = transfer{a, now}
}

// led records that a group has a new leader.
func (j *journal) led(now time.Time, group game.GroupID, lead link.Route, s Stats) {
	j.mu.Lock()
	defer j.mu.Unlock()
	t := Turn{At: now, Kind: NewLead, Node: lead.Node, Group: group, Term: lead.Term}
	if planned := j.transfers[group]; now.Sub(planned.at) < transferWithin && planned.Term+1 == lead.Term {
		t.Reason = planned.Reason
	}
	delete(j.transfers, group)
	if lost, ok := j.since[group]; ok {
		t.Gap = now.Sub(lost)
		delete(j.since, group)
	}
	j.noteLocked(t, s)
}

// Turns returns the events with a number above after, oldest first. Only the last 256 are kept.
func (u *Upstream) Turns(after uint64) []Turn {
	u.journal.mu.Lock()
	defer u.journal.mu.Unlock()
	i, _ := slices.BinarySearchFunc(u.journal.turns, after+1, func(t Turn, number uint64) int { return int(t.Number) - int(number) })
	return slices.Clone(u.journal.turns[i:])
}

// Lead is a group's leader as the gateway knows it.
type Lead struct {
	Group game.GroupID
	Node  string // "" = unknown
	Term  uint64
}

// Leads returns the leaders of all groups in use, ordered by group id.
func (u *Upstream) Leads() (all []Lead) {
	u.mu.Lock()
	routes := u.dispatcher.snapshot
	u.mu.Unlock()
	for group := game.Coordinator; group <= routes.Shards(); group++ {
		if lead := routes.Leader(group); routes.Needs(group) || lead.Node != "" {
			all = append(all, Lead{group, lead.Node, lead.Term})
		}
	}
	return all
}
