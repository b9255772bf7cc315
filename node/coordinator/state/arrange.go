package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/placement"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/planted"
	"teahouse/pkg/wire/wirepb"
)

// arrange takes one step of the planner. A step that was made for another member list has no effect, so one that is late
// undoes nothing.
func (s *State) arrange(a *coordpb.Arrange, e *Effects) Result {
	if !s.arranges() || a.GetMembers() != s.members.GetNumber() && !planted.Is(planted.TakesLateSteps) {
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	if !s.arrangeable(a) {
		return Result{Code: wirepb.Code_BAD_REQUEST}
	}
	next := s.change(e)
	for _, r := range a.GetReplicas() {
		s.keep(r, next)
	}
	if sh := s.shard(game.GroupID(a.GetRetire())); sh != nil {
		sh.state = coordpb.Shard_RETIRING
	}
	if sh := s.shard(game.GroupID(a.GetRestore())); sh != nil {
		sh.state = coordpb.Shard_OPEN
		s.shardOpened()
	}
	if sh := s.shard(game.GroupID(a.GetClose())); sh != nil {
		sh.state, sh.replicas, sh.first = coordpb.Shard_CLOSED, nil, nil
		s.abandonTransfer(sh)
		s.abandonArrivals(sh, e)
		next.Closed = append(next.Closed, a.GetClose())
		slices.Sort(next.Closed)
	}
	if i := slices.IndexFunc(next.Members, func(m *linkpb.Member) bool { return m.GetName() == a.GetDismiss() }); i >= 0 {
		s.voters = s.votersNow()
		next.Retired = append(next.Retired, next.Members[i].GetServer())
		next.Retired = next.Retired[max(0, len(next.Retired)-maxRetired):]
		if m := next.Members[i]; m.GetEvicted() {
			next.Evicted = append(next.Evicted, &linkpb.Eviction{Name: m.GetName(), Server: m.GetServer()})
			next.Evicted = next.Evicted[max(0, len(next.Evicted)-maxRetired):]
		}
		next.Members = slices.Delete(next.Members, i, i+1)
		if s.replacing != nil && s.replacing.name == a.GetDismiss() {
			s.replacing = nil
		}
		s.arranging = next.Number // the coordinator's group still has it
	}
	return Result{}
}

// arrangeable reports whether a step fits the state. The planner proposes no other; a build with a mistake in it must not
// make a shard that nobody keeps.
func (s *State) arrangeable(a *coordpb.Arrange) bool {
	for _, r := range a.GetReplicas() {
		sh, nodes := s.shard(game.GroupID(r.GetGroup())), r.GetNodes()
		for i, name := range nodes {
			if slices.Contains(nodes[:i], name) || s.server(name) == "" {
				return false
			}
		}
		known := r.GetGroup() == 0 || sh != nil && sh.state != coordpb.Shard_CLOSED || int(r.GetGroup()) == len(s.shards)+1
		if len(nodes) == 0 || len(nodes) > maxReplicas || !known {
			return false
		}
	}
	in := func(id uint32, state coordpb.Shard_State) bool {
		sh := s.shard(game.GroupID(id))
		return id == 0 || sh != nil && sh.state == state
	}
	if !in(a.GetRetire(), coordpb.Shard_OPEN) || !in(a.GetRestore(), coordpb.Shard_RETIRING) || !in(a.GetClose(), coordpb.Shard_RETIRING) {
		return false
	}
	if sh := s.shard(game.GroupID(a.GetRestore())); sh != nil && sh.ending {
		return false
	}
	if sh := s.shard(game.GroupID(a.GetClose())); sh != nil && (sh.open+sh.matches+sh.pendingLive() > 0 || sh.arranging != 0) {
		return false
	}
	return a.GetDismiss() == "" || s.idle(a.GetDismiss())
}

// idle reports whether a draining member keeps nothing any more.
func (s *State) idle(name string) bool {
	draining := slices.ContainsFunc(s.members.GetMembers(), func(m *linkpb.Member) bool { return m.GetName() == name && m.GetDraining() })
	return draining && s.arranging == 0 && !slices.Contains(s.votersNow(), name) &&
		!slices.ContainsFunc(s.shards, func(sh *shard) bool { return sh.arranging != 0 || slices.Contains(sh.replicas, name) })
}

// keep gives a group other nodes.
func (s *State) keep(r *coordpb.Replicas, next *linkpb.Members) {
	nodes := slices.Clone(r.GetNodes())
	if r.GetGroup() == 0 {
		s.voters, s.arranging = nodes, next.Number
		return
	}
	sh := s.shard(game.GroupID(r.GetGroup()))
	if sh == nil {
		sh = &shard{id: game.GroupID(r.GetGroup()), replicas: nodes, arranging: next.Number, state: coordpb.Shard_OPENING}
		for _, name := range nodes {
			sh.first = append(sh.first, s.server(name))
		}
		s.shards = append(s.shards, sh)
		next.Shards = uint32(len(s.shards))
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
	if len(filling) > 0 || len(nodes) != len(sh.replicas) { // else only the order is new, which needs nothing of the group
		sh.arranging = next.Number
	}
	sh.replicas, sh.filling = nodes, filling
}

// arranged records that a group has the nodes that a member list wanted for it.
func (s *State) arranged(a *coordpb.Arranged, e *Effects) Result {
	if a.GetMembers() == 0 {
		return Result{}
	}
	sh := s.shard(game.GroupID(a.GetGroup()))
	switch {
	case a.GetGroup() == 0 && s.arranging == a.GetMembers():
		s.arranging = 0
	case sh != nil && sh.arranging == a.GetMembers():
		sh.arranging, sh.filling = 0, nil
		if sh.state == coordpb.Shard_OPENING {
			sh.state = coordpb.Shard_OPEN
			s.shardOpened()
			next := s.change(e)
			next.Opening = slices.DeleteFunc(next.Opening, func(id uint32) bool { return id == a.GetGroup() })
		}
	default:
		return Result{}
	}
	e.Viewed = true
	return Result{}
}

// server returns a member's Raft server id, or "".
func (s *State) server(name string) string {
	for _, m := range s.members.GetMembers() {
		if m.GetName() == name {
			return m.GetServer()
		}
	}
	return ""
}

func Arrangement(step placement.Step, members uint64) *coordpb.Command {
	a := &coordpb.Arrange{Members: members, Retire: step.Retire, Restore: step.Restore, Close: step.Close, Dismiss: step.Dismiss}
	for _, r := range step.Replicas {
		a.Replicas = append(a.Replicas, &coordpb.Replicas{Group: r.Group, Nodes: r.Nodes})
	}
	return &coordpb.Command{Body: &coordpb.Command_Arrange{Arrange: a}}
}
