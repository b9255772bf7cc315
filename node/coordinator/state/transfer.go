package state

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/transfers"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Transfers lists the transfers that a shard has yet to finish. The caller must not modify them.
func (s *State) Transfers() []*coordpb.Transfer { return s.transfers.Open() }

// LastTransfer returns the number of the newest transfer.
func (s *State) LastTransfer() uint64 { return s.transfers.Last() }

// NextTransfer returns the most useful transfer that can begin at a log time, or nil. It skips the shards for which rests is true.
func (s *State) NextTransfer(now uint64, rests func(game.GroupID) bool) *coordpb.TransferStep_Begin {
	return s.capacity.NextTransfer(now, rests)
}

// TransfersLeft estimates how many matches are still to move. It ignores the shards for which exhausted is true.
func (s *State) TransfersLeft(exhausted func(game.GroupID) bool) int {
	return s.capacity.TransfersLeft(exhausted)
}

// Reserving reports whether a transfer's target has yet to answer the reservation of its table ids.
func (s *State) Reserving(t *coordpb.Transfer) bool {
	return s.outboxes.Find(game.TableID(t.GetLastTable())) != nil
}

// Successor returns the current table of the open match that has or had this table, with only transfers since; 0 = there is none.
// A restored match has no such history, because a client may be ahead of it.
func (s *State) Successor(table game.TableID) game.TableID { return s.matches.Successor(table) }

// shardOpened starts rebalancing matches to a new shard, even if the imbalance is below the usual threshold.
func (s *State) shardOpened() {
	if s.env.Allows(versions.Growth) {
		s.transfers.SetLeveling(!s.capacity.Even())
	}
}

// transferStep applies one step of a transfer. A repeated step has no effect.
func (s *State) transferStep(step *coordpb.TransferStep, e *Effects) game.Code {
	if !s.env.Allows(versions.Growth) {
		return wirepb.Code_LEVEL_LOW
	}
	switch body := step.GetBody().(type) {
	case *coordpb.TransferStep_Begin_:
		return s.beginTransfer(step.GetNumber(), body.Begin, e)
	case *coordpb.TransferStep_Decide_:
		s.decideTransfer(step.GetNumber(), body.Decide.GetMoves())
	case *coordpb.TransferStep_Finished:
		s.transfers.Finish(step.GetNumber(), body.Finished)
	}
	return wirepb.Code_OK
}

// beginTransfer records a transfer, and reserves its table ids through the target's outbox.
func (s *State) beginTransfer(number uint64, b *coordpb.TransferStep_Begin, e *Effects) game.Code {
	source, target, count := game.GroupID(b.GetSource()), game.GroupID(b.GetTarget()), b.GetCount()
	switch {
	case s.topology.Shard(source) == nil || s.topology.Shard(target) == nil || source == target || count < 1 || count > transfers.MaxMatches:
		return wirepb.Code_BAD_REQUEST
	case number != s.transfers.Last()+1 || s.topology.Held() || s.matches.OnShard(source) == 0:
		return wirepb.Code_UNAVAILABLE
	case s.transfers.Involves(source) || s.transfers.Involves(target) || !s.capacity.Accepts(target, s.now):
		return wirepb.Code_UNAVAILABLE
	}
	last, after := s.outboxes.Of(target).Number(count)
	s.send(&outbox.Item{Create: &linkpb.CreateTable{Table: uint64(last), After: &after, Reserves: &linkpb.Reservation{Transfer: number, Count: count}}}, e)
	s.transfers.Begin(&coordpb.Transfer{Number: number, Source: b.Source, Target: b.Target, LastTable: uint64(last), Count: count})
	return wirepb.Code_OK
}

// reservationAnswered applies a shard's answer to a reservation, which has left the outbox. A refusal cancels the transfer.
func (s *State) reservationAnswered(item *outbox.Item, c *coordpb.Created) {
	if c.GetFull() {
		s.outboxes.Of(item.ID().Shard()).PauseMatches(true)
	}
	if c.GetRefused() {
		s.decideTransfer(item.Create.GetReserves().GetTransfer(), nil)
	}
}

// decideTransfer is the commit point: it binds the listed matches to their reserved tables. All other matches stay at the source, and
// so does a listed one that was never confirmed there.
func (s *State) decideTransfer(number uint64, moves []*coordpb.MatchMove) {
	s.transfers.Decide(number, func(t *coordpb.Transfer) (moved []*coordpb.MatchMove) {
		if s.topology.Held() || s.Reserving(t) || s.topology.Shard(game.GroupID(t.Target)).State() != coordpb.Shard_OPEN {
			return nil
		}
		for _, move := range moves {
			from, to := game.TableID(move.GetFrom()), game.TableID(move.GetTo())
			m := s.matches.At(from)
			atSource := m != nil && uint32(from.Shard()) == t.Source && s.outboxes.Find(from) == nil
			reserved := uint64(to) <= t.LastTable && t.LastTable-uint64(to) < uint64(t.Count)
			if atSource && reserved && s.matches.At(to) == nil {
				s.matches.Move(m, to)
				s.forfeitChanges++
				moved = append(moved, move)
			}
		}
		return moved
	})
	if s.capacity.Even() {
		s.transfers.SetLeveling(false)
	}
}

// abandonTransfer marks a closing shard as finished in every open transfer from or to it. An undecided transfer is cancelled.
func (s *State) abandonTransfer(shard game.GroupID) {
	for _, t := range s.transfers.Open() {
		if t.Target == uint32(shard) {
			s.outboxes.Take(game.TableID(t.LastTable))
		} else if t.Source != uint32(shard) {
			continue
		}
		s.decideTransfer(t.Number, nil)
		s.transfers.Finish(t.Number, uint32(shard))
	}
}
