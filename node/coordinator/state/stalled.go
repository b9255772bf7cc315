package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// setStalled records which shards have no leader. They get no new tables, and their unconfirmed ones are withdrawn.
func (s *State) setStalled(m *coordpb.Stalled, e *Effects) Result {
	switch {
	case !versions.Growth.At(Level(s.members)):
		return Result{Code: wirepb.Code_LEVEL_LOW}
	case slices.ContainsFunc(m.GetShards(), func(id uint32) bool { return s.shard(game.GroupID(id)) == nil }):
		return Result{Code: wirepb.Code_BAD_REQUEST}
	case slices.Equal(m.GetShards(), s.members.GetStalled()):
		return Result{}
	}
	s.change(e).Stalled = slices.Clone(m.GetShards())
	for _, id := range m.GetShards() {
		s.withdraw(s.shard(game.GroupID(id)), e)
	}
	return Result{}
}

func (s *State) stalled(sh *shard) bool {
	return slices.Contains(s.members.GetStalled(), uint32(sh.id))
}

// withdraw frees the players of a shard's unconfirmed tables as a refusal would. The shard's log may already hold such a table,
// so a tombstone takes its place in the outbox: it makes the shard use up the number, and void the table if it exists.
// The tombstone of an arrival ends its stays instead.
//
// A restore stays, because voiding its table would end the match. So does a transfer's reservation, which binds no player.
func (s *State) withdraw(sh *shard, e *Effects) {
	refusedUntil, matchesRefusedUntil := sh.refusedUntil, sh.matchesRefusedUntil
	outbox := slices.Clone(sh.outbox)
	for i, item := range outbox {
		if item.create.GetWithdrawn() || item.create.GetRestores() != 0 || item.create.GetReserves() != nil {
			continue
		}
		s.created(&coordpb.Created{Table: item.create.Table, Refused: true}, e)
		tombstone := &linkpb.CreateTable{Table: item.create.Table, After: item.create.After, Timers: item.create.Timers, Withdrawn: true}
		tombstone.Arrival = withdrawnArrival(item.create.Arrival)
		outbox[i] = &pending{create: tombstone, sinceMs: item.sinceMs}
	}
	sh.outbox = outbox
	sh.refusedUntil, sh.matchesRefusedUntil = refusedUntil, matchesRefusedUntil // the shard has refused nothing
}

// tombstoneAnswered removes a tombstone once its shard has refused the table. Any other answer is to the original creation.
// It is TABLE_GONE then, and the leader must still send the tombstone.
func (s *State) tombstoneAnswered(c *coordpb.Created) Result {
	if !c.GetRefused() {
		return Result{Code: wirepb.Code_TABLE_GONE}
	}
	s.takePending(game.TableID(c.GetTable()))
	return Result{}
}
