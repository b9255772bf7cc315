package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/topology"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The cluster levels under their released names. pkg/cluster/versions says what each allows.
const (
	LevelFamilies = 3
	LevelOwners   = 3
	LevelNodes    = 4
	LevelRooms    = 6
	LevelWishes   = 8
	LevelWide     = versions.LevelOpen
	LevelPolicy   = versions.LevelBudgets
)

const (
	MaxServer = topology.MaxName   // bytes of a node's name, its zone and its Raft server id
	MaxWeight = topology.MaxWeight // highest placement weight of a member
)

// Level returns the cluster's level according to a member list.
func Level(m *linkpb.Members) uint32 { return topology.LevelOf(m) }

// Unable returns the members that have not reported that they can run at a level, except those named in without.
func Unable(list *linkpb.Members, level uint32, without []string) []*linkpb.Member {
	return topology.Unable(list, level, without)
}

// View says which nodes are members and where the shards are.
func (s *State) View() *coordpb.View { return s.topology.View() }

// Planned returns what the planner needs to know of the state.
func (s *State) Planned() placement.Cluster {
	return s.topology.Planned(s.config.Settings(), s.capacity.Load)
}

// Arrangement returns the command for a step that the planner has made for the member list with this number.
func Arrangement(step placement.Step, members uint64) *coordpb.Command {
	a := &coordpb.Arrange{Members: members, Retire: step.Retire, Restore: step.Restore, Close: step.Close, Dismiss: step.Dismiss}
	for _, r := range step.Replicas {
		a.Replicas = append(a.Replicas, &coordpb.Replicas{Group: r.Group, Nodes: r.Nodes})
	}
	return &coordpb.Command{Body: &coordpb.Command_Arrange{Arrange: a}}
}

// bootstrap starts the cluster. Only the first such command has an effect.
func (s *State) bootstrap(b *coordpb.Birth) game.Code {
	if s.topology.Cluster() != "" {
		return wirepb.Code_OK
	}
	if code := s.topology.Bootstrap(b); code != wirepb.Code_OK {
		return code
	}
	s.outboxes.Grow(len(s.topology.Shards()))
	if b.GetLogMs() > s.now { // a restored cluster: continue above the ids that the database already holds
		s.now, s.lastID = b.GetLogMs(), b.GetLogMs()*env.IDsPerMs
		s.players.ContinueAt(s.now)
	}
	return wirepb.Code_OK
}

// raise raises the cluster's level.
func (s *State) raise(l *coordpb.Level) game.Code {
	timedLogins := s.env.Allows(versions.Presence)
	code := s.topology.Raise(l)
	if !timedLogins && s.env.Allows(versions.Presence) {
		s.players.StartAbsences()
	}
	return code
}

// arrange applies a step of the planner. A shard that closes will never answer, so its transfer and its arrivals end.
func (s *State) arrange(a *coordpb.Arrange, e *Effects) game.Code {
	if code := s.topology.Arrange(a, s.config.Settings(), s.capacity.Load); code != wirepb.Code_OK {
		return code
	}
	s.outboxes.Grow(len(s.topology.Shards()))
	if a.GetRestore() != 0 {
		s.shardOpened()
	}
	if closed := game.GroupID(a.GetClose()); closed != 0 {
		s.abandonTransfer(closed)
		for _, item := range slices.Clone(s.outboxes.Of(closed).Items()) {
			if item.Kind().IsArrival() {
				s.answered(refusal(item.ID()), e)
			}
		}
	}
	return wirepb.Code_OK
}

// setStalled records which shards have no leader. They get no new tables, and their unconfirmed ones are withdrawn.
func (s *State) setStalled(shards []uint32, e *Effects) game.Code {
	changed, code := s.topology.SetStalled(shards)
	if changed {
		for _, id := range shards {
			s.outboxes.Of(game.GroupID(id)).Withdraw(func(item *outbox.Item) { s.answered(refusal(item.ID()), e) })
		}
	}
	return code
}
