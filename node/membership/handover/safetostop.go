package handover

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"teahouse/node/membership/hosting"
	"teahouse/node/membership/leadership"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// HandleSafeToStop is the safe-to-stop check: it reports whether a group that this node leads would continue at once without a given node, which
// may be this one.
func (l *Leaderships) HandleSafeToStop(c service.Call[linkpb.Spare]) {
	m, reply := c.Body, c.Reply
	group, ok := l.cfg.Raft.Group(raftgroup.GroupID(c.Request.Group))
	if !ok || !l.cfg.Groups.Serves(group) {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	err := l.cfg.Lookups.Answer(reply, func(reply func(*linkpb.Response)) {
		others := l.targets(context.Background(), group, request{})
		without := roster.Servers(l.cfg.Groups.View().Members)[m.Node]
		own := target{Replica: leadership.Replica{Name: l.cfg.Name, Ready: true}, server: l.cfg.Server}
		if l.cfg.Groups.Incompatible() {
			own.answer = offerIncompatible
		}
		voters := append(others, own)
		lacks := cmp.Or(wrongRelease(voters, without), lacking(group.Status(), others, without), l.neededForTables(game.GroupID(group.ID()), voters, m.Node))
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

// neededForTables returns why a rollout must not stop a voter of a shard yet, or "". It objects if that voter plays live tables whose game
// version another voter has lost, as in a rollback. It goes by the member list, so the other voter may run any release.
func (l *Leaderships) neededForTables(group game.GroupID, voters []target, without string) string {
	sh := l.cfg.Groups.Shard(group)
	plays := slices.ContainsFunc(voters, func(t target) bool { return t.Name == without && t.Ready && t.answer != offerIncompatible })
	if sh == nil || !plays {
		return ""
	}
	members := l.cfg.Groups.View().Members
	for _, other := range voters {
		tables := sh.LiveTables(func(name string, version uint32) bool {
			return lacksVersion(members, other.Name, name, version) && !lacksVersion(members, without, name, version)
		})
		if tables != "" {
			return fmt.Sprintf("%s cannot play the live tables of %s; let them end, "+
				"or void them with admin end-table --game NAME --version N --reason TEXT", other.Name, tables)
		}
	}
	return ""
}

// lacksVersion reports whether a member has listed its games without this version.
func lacksVersion(members *linkpb.Members, node, name string, version uint32) bool {
	plays := func(g *linkpb.GameVersion) bool { return g.Name == name && g.Newest >= version }
	return slices.ContainsFunc(members.GetMembers(), func(m *linkpb.Member) bool {
		return m.Name == node && m.Versions != nil && !slices.ContainsFunc(m.Versions.Games, plays)
	})
}

// lacking says why a leader's group could not continue without a server, or "". others are the other voters that acknowledge
// entries. That alone does not make them healthy: a replica stores an entry before it halts on it.
func lacking(st raftgroup.Status, others []target, without raftgroup.ServerID) string {
	if !hosting.Votes(st, without) {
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
		if t.server != without && t.Ready && t.Matched+hosting.MaxLag >= st.LastIndex {
			left++
			leads = leads || t.answer != offerLacksLink // a voter that lacks a match's game or has an incompatible build counts, or the last node of a rollback could never stop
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
