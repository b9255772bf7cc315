package topology

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Load returns how many tables a shard has or is to get, and how many of them are correspondence matches.
type Load func(game.GroupID) (tables, matches int)

// Planned returns the planner's input.
func (t *Topology) Planned(settings *coordpb.Settings, load Load) placement.Cluster {
	p := placement.Cluster{
		Voters: t.voterNames(), Votes: int(t.votes), Electing: t.arranging != 0, Replacing: t.replacing.GetName(),
		Led: int(settings.GetLedShards()), Replicas: int(settings.GetReplicas()), Last: uint32(len(t.shards)),
	}
	for _, m := range t.members.GetMembers() {
		p.Members = append(p.Members, placement.Member{Name: m.GetName(), Zone: m.GetZone(), Weight: int(m.GetWeight()), Draining: m.GetDraining()})
	}
	for _, sh := range t.shards {
		if sh.state != coordpb.Shard_CLOSED {
			tables, matches := load(sh.id)
			p.Shards = append(p.Shards, placement.Shard{
				ID: uint32(sh.id), Replicas: sh.replicas, Filling: sh.filling, Moving: sh.Moving(),
				Retiring: sh.state == coordpb.Shard_RETIRING, Ending: sh.ending, Tables: tables, Matches: matches,
			})
		}
	}
	return p
}

// Shares divides the open shards by their preferred leaders, with the operator's weights. It returns nil if that makes all shards equal.
func (t *Topology) Shares() (shares []*coordpb.Share) {
	led := make(map[string][]uint32)
	for _, sh := range t.shards {
		if sh.state == coordpb.Shard_OPEN {
			led[sh.replicas[0]] = append(led[sh.replicas[0]], uint32(sh.id))
		}
	}
	for _, m := range t.members.GetMembers() {
		if shards := led[m.Name]; shards != nil {
			shares = append(shares, &coordpb.Share{Shards: shards, Weight: max(1, m.Weight)})
		}
	}
	differs := func(s *coordpb.Share) bool {
		return int(s.Weight)*len(shares[0].Shards) != int(shares[0].Weight)*len(s.Shards)
	}
	if !slices.ContainsFunc(shares, differs) {
		return nil
	}
	return shares
}

// scales reports whether nodes may come and go: from level 4 on, once the leader has set the numbers of shards and replicas.
func (t *Topology) scales(settings *coordpb.Settings) bool {
	return t.allows(versions.Scaling) && settings.GetLedShards() > 0 && settings.GetReplicas() > 0
}

// Arrange applies one step of the planner. A step that was planned for another member list is refused, so a late one undoes nothing.
func (t *Topology) Arrange(a *coordpb.Arrange, settings *coordpb.Settings, load Load) game.Code {
	if !t.scales(settings) || a.GetMembers() != t.members.GetNumber() {
		return wirepb.Code_UNAVAILABLE
	}
	if !t.validStep(a, load) {
		return wirepb.Code_BAD_REQUEST
	}
	next := t.editMembers()
	for _, r := range a.GetReplicas() {
		t.setReplicas(r, next)
	}
	if sh := t.Shard(game.GroupID(a.GetRetire())); sh != nil {
		sh.state = coordpb.Shard_RETIRING
	}
	if sh := t.Shard(game.GroupID(a.GetRestore())); sh != nil {
		sh.state = coordpb.Shard_OPEN
	}
	if sh := t.Shard(game.GroupID(a.GetClose())); sh != nil {
		sh.state, sh.replicas, sh.first = coordpb.Shard_CLOSED, nil, nil
		next.Closed = append(next.Closed, a.GetClose())
		slices.Sort(next.Closed)
	}
	if m, i := t.find(a.GetDismiss()); m != nil {
		t.voters = t.voterNames()
		retire(next, m.GetServer())
		if m.GetEvicted() {
			next.Evicted = append(next.Evicted, eviction(m))
			next.Evicted = next.Evicted[max(0, len(next.Evicted)-maxRetired):]
		}
		next.Members = slices.Delete(next.Members, i, i+1)
		if t.replacing.GetName() == m.GetName() {
			t.replacing = nil
		}
		t.arranging = next.Number // the coordinator's group still has the node
	}
	return wirepb.Code_OK
}

// validStep reports whether a step fits the topology. The planner proposes no other, but a bug in it must not leave a shard without
// replicas.
func (t *Topology) validStep(a *coordpb.Arrange, load Load) bool {
	for _, r := range a.GetReplicas() {
		sh, nodes := t.Shard(game.GroupID(r.GetGroup())), r.GetNodes()
		for i, name := range nodes {
			if slices.Contains(nodes[:i], name) || t.server(name) == "" {
				return false
			}
		}
		running := sh != nil && sh.state != coordpb.Shard_CLOSED
		known := r.GetGroup() == 0 || running || int(r.GetGroup()) == len(t.shards)+1
		if len(nodes) == 0 || len(nodes) > MaxReplicas || !known {
			return false
		}
	}
	in := func(id uint32, state coordpb.Shard_State) bool {
		if sh := t.Shard(game.GroupID(id)); sh != nil {
			return sh.state == state
		}
		return id == 0
	}
	if !in(a.GetRetire(), coordpb.Shard_OPEN) || !in(a.GetRestore(), coordpb.Shard_RETIRING) || !in(a.GetClose(), coordpb.Shard_RETIRING) {
		return false
	}
	if sh := t.Shard(game.GroupID(a.GetRestore())); sh != nil && sh.ending {
		return false
	}
	if sh := t.Shard(game.GroupID(a.GetClose())); sh != nil {
		if tables, _ := load(sh.id); tables > 0 || sh.Moving() {
			return false
		}
	}
	return a.GetDismiss() == "" || t.drained(a.GetDismiss())
}

// drained reports whether a draining member hosts no replica any more.
func (t *Topology) drained(name string) bool {
	m, _ := t.find(name)
	mayHost := func(sh *Shard) bool { return sh.Moving() || slices.Contains(sh.replicas, name) }
	return m.GetDraining() && t.arranging == 0 && !slices.Contains(t.voterNames(), name) && !slices.ContainsFunc(t.shards, mayHost)
}

// setReplicas gives a group other nodes, or opens a new shard on them.
func (t *Topology) setReplicas(r *coordpb.Replicas, next *linkpb.Members) {
	nodes := slices.Clone(r.GetNodes())
	if r.GetGroup() == 0 {
		t.voters, t.arranging = nodes, next.Number
		return
	}
	sh := t.Shard(game.GroupID(r.GetGroup()))
	if sh == nil {
		sh = &Shard{id: game.GroupID(r.GetGroup()), replicas: nodes, arranging: next.Number, state: coordpb.Shard_OPENING}
		for _, name := range nodes {
			sh.first = append(sh.first, t.server(name))
		}
		t.shards = append(t.shards, sh)
		next.Shards = uint32(len(t.shards))
		next.Opening = append(next.Opening, r.GetGroup())
		return
	}
	sh.first = sh.firstReplicas()
	var filling []string
	for _, name := range nodes {
		if !slices.Contains(sh.replicas, name) || slices.Contains(sh.filling, name) {
			filling = append(filling, name)
		}
	}
	if len(filling) > 0 || len(nodes) != len(sh.replicas) { // a new order alone needs no change in the group
		sh.arranging = next.Number
	}
	sh.replicas, sh.filling = nodes, filling
}

// Arranged records that a group has adopted the nodes that a member list wanted for it. It reports whether that opens a new shard.
func (t *Topology) Arranged(a *coordpb.Arranged) (opened bool) {
	sh := t.Shard(game.GroupID(a.GetGroup()))
	switch {
	case a.GetMembers() == 0:
	case a.GetGroup() == 0 && t.arranging == a.GetMembers():
		t.arranging, t.viewChanged = 0, true
	case sh != nil && sh.arranging == a.GetMembers():
		sh.arranging, sh.filling, t.viewChanged = 0, nil, true
		opened = sh.state == coordpb.Shard_OPENING
	}
	if opened {
		sh.state = coordpb.Shard_OPEN
		next := t.editMembers()
		next.Opening = slices.DeleteFunc(next.Opening, func(id uint32) bool { return id == a.GetGroup() })
	}
	return opened
}
