package host

import (
	"fmt"
	"slices"

	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
)

const (
	// readyBehind is how many entries a replica may have unapplied and still be ready: as many as one append
	// request carries.
	readyBehind = 64
	// readyStall is how long the log store's writes may stall before the node reports that it is not ready, in milliseconds.
	readyStall = 250
)

// missing says why this node is not ready: it could not serve a move now, or the cluster has not been fully replicated since
// the node started.
func (n *node) missing() []string {
	leader := ""
	if n.peers != nil {
		leader = n.peers.Leader(game.Coordinator)
	}
	linked := leader == n.name || leader != "" && n.peers.Linked(leader)
	status := n.status()
	reasons := unready(status, n.member.Leaving(), leader, linked)
	if !n.roster.Informed() {
		reasons = append(reasons, "the list of revoked logins has not been received yet")
	}
	if err := n.db.Refusal(); err != nil {
		reasons = append(reasons, "it does not use its database: "+err.Error())
	}
	var assigned []game.GroupID
	view := n.member.View()
	if view.Cluster != "" && view.KeptBy(n.name, false) {
		assigned = append(assigned, game.Coordinator)
	}
	for _, s := range view.Shards {
		if s.KeptBy(n.name, false) {
			assigned = append(assigned, s.ID)
		}
	}
	for _, id := range assigned {
		if group, ok := n.raft.Group(raftgroup.GroupID(id)); !ok {
			reasons = append(reasons, fmt.Sprintf("group %d has not started yet", id))
		} else if why := lagging(group.Status()); why != "" {
			reasons = append(reasons, why)
		}
	}
	if len(reasons) == 0 && !n.matchesChecked.Load() { // later checks are routine, and must not make readiness flap
		if slices.ContainsFunc(status.Replicas, func(g GroupStatus) bool { return g.Checking }) {
			reasons = append(reasons, "the scripts are checking the open matches")
		} else {
			n.matchesChecked.Store(true)
		}
	}
	return n.member.WithClock(append(reasons, n.member.Unready()...)...)
}

// lagging says why a follower has not caught up with its leader, or returns "". The follower's own log is no measure: after a
// restart it may have applied all of it while the leader is far ahead.
func lagging(st raftgroup.Status) string {
	switch {
	case st.Leading, st.Leader == "", st.Halted != "": // the function unready reports these cases
		return ""
	case st.LeaderCommit == 0:
		return fmt.Sprintf("group %d has not caught up with its leader yet", st.ID)
	case st.Replaying, st.Applied+readyBehind < st.LeaderCommit:
		return fmt.Sprintf("group %d is catching up: %d of the leader's %d entries applied", st.ID, st.Applied, st.LeaderCommit)
	}
	return ""
}

// unready says why a node with this status is not ready. leader is the node that has announced that it leads
// the coordinator, "" = none is known, and linked reports whether this node has a link to it.
func unready(s Status, leaving bool, leader string, linked bool) (reasons []string) {
	say := func(format string, args ...any) { reasons = append(reasons, fmt.Sprintf(format, args...)) }
	if leaving {
		say("leaving")
	}
	if s.Groups == 0 {
		say("not joined: the member list is not known yet")
	}
	switch {
	case leader == "":
		say("no leader of the coordinator is known")
	case !linked:
		say("no link to %s, which leads the coordinator", leader)
	}
	if s.Disk.StalledMS > readyStall {
		say("the log has not finished a write for %d ms", s.Disk.StalledMS)
	}
	for _, g := range s.Replicas {
		if g.Halted != "" { // this explains the group's other symptoms
			say("group %d is halted: its log needs a newer release; see /status", g.Group)
			continue
		}
		if g.Leader == "" {
			say("group %d has no leader", g.Group)
		}
		if g.Applied+readyBehind < g.Last {
			say("group %d is replaying: %d of %d entries applied", g.Group, g.Applied, g.Last)
		}
		if g.Incompatible > 0 {
			say("group %d cannot continue %d of its tables of %s with this build; roll this node back, or deploy a corrected release",
				g.Group, g.Incompatible, g.IncompatibleGames)
		}
		if g.Withdrawn != "" {
			say("group %d has live tables of %s, which this release cannot play; let them end on the other nodes, deploy a release that plays them, "+
				"or void them with admin end-table --game NAME --version N --reason TEXT", g.Group, g.Withdrawn)
		}
		if g.Leading && !g.Serving {
			say("group %d: the take-over is not applied yet", g.Group)
		}
	}
	return reasons
}
