package membership

import (
	"context"
	"fmt"
	"slices"

	"teahouse/node/internal/leadership"
	"teahouse/node/internal/service"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

// safeToStop is the safe-to-stop check: it reports whether a group that this node leads would continue at once without a given node, which
// may be this one.
func (n *Node) safeToStop(c service.Call[linkpb.Spare]) {
	m, reply := c.Body, c.Reply
	group, ok := n.raft.Group(raftgroup.GroupID(c.Request.Group))
	if !ok || !n.Serves(group) {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	err := n.lookup.Answer(reply, func(reply func(*linkpb.Response)) {
		others := n.targets(context.Background(), group, request{})
		without := servers(n.View().Members)[m.Node]
		own := target{Replica: leadership.Replica{Name: n.name}, server: n.server}
		if n.incompatible() {
			own.answer = offerIncompatible
		}
		lacks := wrongRelease(append(others, own), without)
		if lacks == "" {
			lacks = lacking(group.Status(), others, without)
		}
		reply(service.OK(&linkpb.SpareReply{Lacks: lacks}))
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: err.Error()})
	}
}

// wrongRelease returns why a rollout must not stop the server `without`, or "". It objects if another voter runs a build that cannot
// continue the group's tables. A server that has such a build itself may always stop.
func wrongRelease(voters []target, without raftgroup.ServerID) string {
	i := slices.IndexFunc(voters, func(t target) bool { return t.answer == offerIncompatible })
	repairs := slices.ContainsFunc(voters, func(t target) bool { return t.answer == offerIncompatible && t.server == without })
	if i < 0 || repairs {
		return ""
	}
	return fmt.Sprintf("the build on %s cannot continue the tables of a game, which its /readyz names; roll that node back, or give it a corrected release", voters[i].Name)
}

// CaughtUp reports whether a replica is running and has applied nearly all that its leader has committed.
func CaughtUp(st raftgroup.Status) bool {
	return st.Halted == "" && st.LeaderCommit != 0 && !st.Replaying && st.Applied+maxLag >= st.LeaderCommit
}

// lacking says why a leader's group could not continue without a server, or "". others are the other voters that acknowledge
// entries. That alone does not make them healthy: a replica stores an entry before it halts on it.
func lacking(st raftgroup.Status, others []target, without raftgroup.ServerID) string {
	if !Votes(st, without) {
		return ""
	}
	voters, left, leads := 0, 0, false
	for _, m := range st.Members {
		if m.Voter {
			voters++
		}
	}
	if st.Leader != without {
		left, leads = 1, true
	}
	for _, t := range others {
		if t.server != without && t.Ready && t.Matched+maxLag >= st.LastIndex {
			left++
			leads = leads || t.answer != offerLacksLink // a voter that lacks a game or has an incompatible build counts, or the last node of a rollback could never stop
		}
	}
	switch {
	case left <= voters/2:
		return fmt.Sprintf("only %d of %d replicas would remain up to date", left, voters)
	case !leads:
		return "no other node could take over leadership immediately"
	}
	return ""
}
