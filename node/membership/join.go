package membership

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/registry"
)

const (
	// membershipEvery is how often a node that knows no leader asks whether it is still a member.
	membershipEvery = 2 * time.Second
	// membershipTimeout bounds one call that asks whether this node is still a member.
	membershipTimeout = 5 * time.Second
	// lostAfter is how long a server must be unresponsive before another disk may replace its own. A new
	// leader, an election or a slow write cause shorter gaps.
	lostAfter = 2 * time.Second
	// verdictWithin is how long a rejected disk waits for the member list, which says why it is rejected.
	verdictWithin = time.Second
)

// newcomer reports whether this node's disk is unused and not in the bootstrap record. The node may then start its groups only once the
// cluster has accepted the disk, for a new member or as a replacement. A disk that was accepted earlier must not wait, because the other
// nodes may need its vote.
func newcomer(birth store.Birth, server string, used bool) bool {
	return !used && !slices.ContainsFunc(birth.Voters, func(s store.Server) bool { return s.ID == server })
}

// join asks the coordinator's leader to accept this disk, and waits for the answer. With fresh, the node may become a new member.
func (n *Node) join(ctx context.Context, fresh bool) error {
	_, rejoin, err := n.readNote(evictedFile)
	if err != nil {
		return err
	}
	req := &linkpb.Join{Name: n.name, Server: string(n.server), Versions: n.cfg.Versions(), Fresh: fresh, Zone: n.cfg.Zone, Rejoin: rejoin}
	err = n.Call(ctx, game.Coordinator, link.MethodJoin, 0, req, new(linkpb.JoinReply))
	if err == nil {
		n.confirmed.Store(true)
	}
	if err == nil && rejoin {
		return n.rejoin()
	}
	switch game.CodeOf(err, wirepb.Code_OK) {
	case wirepb.Code_SUPERSEDED:
		retry.Sleep(ctx, verdictWithin) // give awaitReplaced time to stop the node with a more precise reason, which ends ctx
		if rejoin {
			return fmt.Errorf("host: %s: %w", n.server, errNameTaken)
		}
		return fmt.Errorf("host: %s: %w", n.server, errReplaced)
	case wirepb.Code_BAD_REQUEST, wirepb.Code_NOT_FOUND:
		if n.belowBase() {
			retry.Sleep(ctx, levelWithin+verdictWithin) // as above, for refuseEarlierCluster
		}
		return fmt.Errorf("host: the cluster rejected %s: %w", n.name, err)
	}
	return err
}

// keepMembership checks that this disk is still a member's: once after the start; whenever this replica of
// the coordinator's group knows no leader, because a removed server is not notified; and when another
// process has registered under this node's name. If that process is not the member, register replaces its
// entry: it may have ended long ago, and the other nodes would keep dialing its address.
func (n *Node) keepMembership(ctx context.Context, register func() error) error {
	tick := time.NewTicker(membershipEvery)
	defer tick.Stop()
	for asked := false; ; {
		group, ok := n.raft.Group(raftgroup.Coordinator)
		displaced := n.displaced.Load()
		if !asked || displaced || ok && group.State().Leader == "" {
			timed, cancel := context.WithTimeout(ctx, membershipTimeout)
			err := n.join(timed, false)
			switch {
			case errors.Is(err, errReplaced), errors.Is(err, errNameTaken):
				cancel()
				return err
			case err == nil:
				asked = true
			case timed.Err() == nil:
				n.log.Warn("the cluster does not recognize this data directory", "server", n.server, "error", err)
			}
			cancel()
			if err == nil && displaced {
				n.log.Warn("another process has registered under this node's name")
				if err := register(); err != nil {
					return err
				}
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// displaced reports whether the registry shows another server under a node's name.
func displaced(s registry.Snapshot, name string, server raftgroup.ServerID) bool {
	return slices.ContainsFunc(s.Instances, func(i registry.Instance) bool {
		return i.Name == name && i.Server != string(server)
	})
}

// awaitReplaced waits until a peer reports that this disk is outdated or no longer a member's, and returns that error.
func (n *Node) awaitReplaced(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-n.replaced:
		return err
	}
}

// OnMembers handles a member list from a link. A node that was paused and replaced meanwhile learns it here:
// while another process uses the same name, the links of both break before a call could be answered.
func (n *Node) OnMembers(m *linkpb.Members) {
	level := state.Level(m)
	if level < versions.BaseLevel {
		select {
		case n.lowLevel <- level:
		default: // one is enough
		}
		return
	}
	n.heardLevel(level)
	n.roster.Heard(m)
	n.in.SetMembers(m) // home nodes depend on it, even if this node cannot reach the coordinator
	if err := n.retired(m); err != nil {
		select {
		case n.replaced <- err:
		default: // a reason to stop is already pending
		}
	}
}

// refuseJoin checks what cannot be decided in the log: whether the old server still answers. If it does, its
// disk is not lost, and two nodes use the same name. It returns nil if the join may proceed.
func (n *Node) refuseJoin(from string, req *linkpb.Request) *linkpb.Response {
	m := new(linkpb.Join)
	if err := proto.Unmarshal(req.Payload, m); err != nil || m.Name != from {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "a node can make this request only for itself"}
	}
	group, ok := n.raft.Group(raftgroup.Coordinator)
	if !ok {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	st := n.answering(group)
	if !st.Leading {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	if v := n.coord.View(); v.Manual && m.Fresh && servers(v.Members)[m.Name] == "" && !forgotten(v.Members, m.Name) {
		n.applicants.note(m)
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "new nodes need an operator's approval: admin admit " + m.Name}
	}
	present := servers(n.coord.View().Members)[m.Name]
	if m.Rejoin && present != "" && present != raftgroup.ServerID(m.Server) {
		return &linkpb.Response{Code: wirepb.Code_SUPERSEDED, Detail: "another node has taken the name " + m.Name}
	}
	if !lost(st, present, raftgroup.ServerID(m.Server)) {
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: m.Name + " still runs on another disk"}
	}
	return nil
}

// explainJoin adds the reason to the coordinator's refusal of a node's binary.
func (n *Node) explainJoin(req *linkpb.Request, reply func(*linkpb.Response)) func(*linkpb.Response) {
	members := n.coord.View().Members
	return func(r *linkpb.Response) {
		m := new(linkpb.Join)
		if r.Code == wirepb.Code_BAD_REQUEST && r.Detail == "" && proto.Unmarshal(req.Payload, m) == nil {
			r = &linkpb.Response{Code: r.Code, Detail: unsupported(m, members)}
		}
		reply(r)
	}
}

// unsupported explains a rejected join: the level or the games that the new node's binary lacks, or else a duplicate server id.
func unsupported(m *linkpb.Join, members *linkpb.Members) string {
	own, level := m.GetVersions(), max(members.GetLevel(), versions.FirstLevel)
	if level < own.GetMinLevel() || level > own.GetMaxLevel() {
		return fmt.Sprintf("the binary of %s runs at the levels %d to %d, and the cluster has level %d", m.Name, own.GetMinLevel(), own.GetMaxLevel(), level)
	}
	have := make(map[string]int)
	for _, member := range members.GetMembers() {
		for _, g := range member.GetVersions().GetGames() {
			have[g.GetName()]++
		}
	}
	for _, g := range own.GetGames() {
		delete(have, g.GetName())
	}
	maps.DeleteFunc(have, func(_ string, n int) bool { return n < len(members.GetMembers()) })
	if len(have) == 0 {
		return "another member has the server id of " + m.Name
	}
	return fmt.Sprintf("%s lacks games that all members have: %s; start it with their binary and their --game flags",
		m.Name, strings.Join(slices.Sorted(maps.Keys(have)), ", "))
}

// lost reports whether the joining server (asks) may replace the member's current server (present). That is so if both are the
// same, or if present is outside the coordinator's group or has not answered its leader for lostAfter. A replacement also needs a
// reachable quorum, because the replaced server stops, and the rest must be able to elect a leader and to accept the new one.
func lost(st raftgroup.Status, present, asks raftgroup.ServerID) bool {
	if present == asks {
		return true
	}
	member := slices.ContainsFunc(st.Members, func(m raftgroup.Member) bool { return m.ID == present })
	return st.Quorate() && (!member || st.Silent[present] >= lostAfter)
}

// servers returns the members' Raft server ids, by name.
func servers(members *linkpb.Members) map[string]raftgroup.ServerID {
	ids := make(map[string]raftgroup.ServerID)
	for _, m := range members.GetMembers() {
		ids[m.Name] = raftgroup.ServerID(m.Server)
	}
	return ids
}

// slowAdmission is how long a new disk waits before it logs what may be wrong. A cluster that works admits it sooner.
const slowAdmission = 10 * time.Second

// joinWithNewDisk waits until the cluster has admitted this disk.
func (n *Node) joinWithNewDisk(ctx context.Context) error {
	n.log.Info("this disk is new: waiting for the cluster to admit it", "server", n.server)
	advice := time.AfterFunc(slowAdmission, func() {
		n.log.Warn("no quorum of the cluster has admitted this new disk; one of two nodes is not a quorum. If all disks are lost, stop the nodes, run database renew, and start them with empty data directories", "server", n.server)
	})
	defer advice.Stop()
	return n.join(ctx, !n.used)
}
