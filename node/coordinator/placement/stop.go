package placement

import (
	"fmt"
	"slices"
)

// FewestNodes is the smallest cluster that can spare a node.
const FewestNodes = 3

// Group is a Raft group in which a stopping node has a replica, or is to get one.
type Group struct {
	ID     uint32
	Wanted []string // the nodes that are assigned to it
	Voters []string // its Raft configuration, which differs from Wanted during a move; may be empty if the node is not in it yet
}

// Stop is what a node that is asked to stop has found out about the cluster.
//
// The node reports Report.Going before it collects Reports, and until it has exited or has decided to wait. So of two nodes that
// decide at the same time, at least one does not count on the other.
type Stop struct {
	Name    string
	Stopped []string // the members that have stopped gracefully
	Members int      // including those that are down
	Groups  []Group
	Reports map[string]*Report // of the members that respond, including this node
	Late    bool               // a member that is still linked has not responded in time, so it may be staying
}

// Shutdown reports whether the node need not wait for anything: the cluster is too small to go on without it, or is stopping as a whole.
func (s Stop) Shutdown() bool {
	return s.Members < FewestNodes || len(s.Reports) > 1 && len(s.Staying()) == 0 && !s.Late
}

// Staying returns the other members that respond and are not stopping, by name. Each object needs a copy on one of them.
func (s Stop) Staying() (names []string) {
	for name, r := range s.Reports {
		if name != s.Name && !r.stopping() {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// Irreplaceable reports whether too few nodes stay to form a quorum of any group, wherever its replicas move.
func (s Stop) Irreplaceable() bool { return len(s.Staying()) <= FewestNodes/2 && !s.Late }

// Needed says which group would lose its quorum without the node, or returns "".
func (s Stop) Needed() string {
	if s.Shutdown() {
		return ""
	}
	for _, g := range s.Groups {
		if !s.hasQuorum(g) {
			continue
		}
		// A move may promote any wanted node that responds before it removes a voter.
		promoted := slices.DeleteFunc(slices.Clone(g.Wanted), func(name string) bool {
			return len(g.Voters) > 0 && s.Reports[name] == nil || slices.Contains(g.Voters, name)
		})
		for _, voters := range [][]string{g.Wanted, slices.Concat(g.Voters, promoted)} {
			why := s.lacks(g.ID, voters)
			if why != "" {
				return why
			}
		}
	}
	return ""
}

// hasQuorum reports whether a group has a quorum to which this node may matter. It may be electing a leader.
func (s Stop) hasQuorum(g Group) bool {
	runs := func(name string) bool {
		r := s.Reports[name]
		return r != nil && (!r.Halted || r.Replicas[g.ID] != Detached)
	}
	if !runs(s.Name) {
		return false
	}
	voters, running := g.Voters, 0
	if len(voters) == 0 {
		voters = g.Wanted
	}
	for _, name := range voters {
		running += truth(runs(name))
	}
	hasLeader := s.Reports[s.Name].Replicas[g.ID] != Detached
	return hasLeader || running > len(voters)/2 || s.awaitsReturn(voters)
}

// awaitsReturn reports whether a group has lost its quorum by a graceful stop and a crash, and regains it when the crashed node
// returns. The stopped node need not return, so after a second stop the group could be lost for good.
func (s Stop) awaitsReturn(voters []string) bool {
	stopped, crashed := 0, 0
	for _, name := range voters {
		switch {
		case s.Reports[name] != nil:
		case slices.Contains(s.Stopped, name):
			stopped++
		default:
			crashed++
		}
	}
	return stopped > 0 && crashed > 0 && len(s.Staying()) > 0
}

// lacks says why no majority of voters would remain in sync without this node, or returns "".
func (s Stop) lacks(group uint32, voters []string) (why string) {
	left := 0
	for _, name := range without(voters, s.Name) {
		r := s.Reports[name]
		switch problem := r.Problem(name, group); {
		case r != nil && r.Going:
			why = fmt.Sprintf("%s has a replica on %s, which is stopping too", groupName(group), name)
		case problem != "":
			why = problem
		default:
			left++
		}
	}
	switch {
	case left > len(voters)/2:
		return ""
	case why == "":
		return fmt.Sprintf("%s has only %d replicas", groupName(group), len(voters))
	}
	return why
}
