package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/matches"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/table/creation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A correspondence match without a table is stranded: it keeps its players, and waits for the leader to restore it from its checkpoint.

// restoreMatch applies one step of a restore. A step that is no longer needed has no effect.
func (s *State) restoreMatch(r *coordpb.RestoreMatch, e *Effects) game.Code {
	switch m := s.matches.Get(game.TableID(r.GetMatch())); {
	case !s.env.Allows(versions.Matches):
		return wirepb.Code_LEVEL_LOW
	case r.GetMatch() == 0:
		s.matchesFound = s.matchesFound || r.GetFinished()
	case r.GetLostTable() != 0:
		if m != nil && uint64(m.Table()) == r.GetLostTable() {
			s.strandMatch(m)
		}
	case m != nil && m.Table() != 0:
	case !r.GetFinished():
		return s.reopenMatch(r, e)
	case m != nil:
		for _, id := range m.Players() {
			e.matchChanged(s.players.Get(id), &wirepb.MatchChanged{Kind: wirepb.MatchChanged_FINISHED, Id: r.Match})
		}
		s.closeMatch(m, e)
	}
	return wirepb.Code_OK
}

// reopenMatch assigns a match that has no table to its players again, ignoring all limits, and asks a shard for a new table. The match
// stays without a table if r has no spec, or if no shard takes it now (QUEUE_FULL).
func (s *State) reopenMatch(r *coordpb.RestoreMatch, e *Effects) game.Code {
	spec, m := r.GetSpec(), s.matches.Get(game.TableID(r.Match))
	if spec != nil && spec.GetRestores() != r.Match {
		return wirepb.Code_BAD_REQUEST
	}
	if m == nil || len(m.Players()) == 0 { // an earlier step without a spec may have recorded the match without players
		m = s.recallMatch(r.Match, spec)
	}
	for _, id := range r.GetGone() {
		s.lockOut(game.PlayerID(id), false, e)
	}
	if spec == nil {
		return wirepb.Code_OK
	}
	shard := s.capacity.PlaceRestore(r.Match+s.now, s.now) // the time lets a retry reach another shard
	if shard == 0 {
		return wirepb.Code_QUEUE_FULL
	}
	table, after := s.outboxes.Of(shard).Number(1)
	create := proto.CloneOf(spec)
	create.Table, create.After, create.Timers = uint64(table), &after, &linkpb.Timers{Correspondence: true}
	s.matches.SetTable(m, table)
	s.send(&outbox.Item{Create: create, Match: m.ID()}, e)
	return wirepb.Code_OK
}

// recallMatch records a stranded match from the spec of its checkpoint, which may be nil, and remembers its players again.
func (s *State) recallMatch(id uint64, spec *linkpb.CreateTable) *matches.Match {
	mode := s.config.ModeOfGame(spec.GetQueue(), spec.GetGame())
	record := &coordpb.OpenMatch{Id: id, Queue: mode.Queue, Mode: mode.Mode, Owner: spec.GetOwner(), Key: spec.GetKey()}
	if taken, _ := s.Receipt(KeyHash(record.Key), record.Owner); taken != nil && taken.GetTable() != id { // the backend has used the key again
		record.Key = ""
	}
	for _, seat := range spec.GetSeats() {
		listed := slices.ContainsFunc(record.Seats, func(other *coordpb.MatchSeat) bool { return other.Player == seat.GetPlayer() })
		if seat.GetPlayer() != 0 && !listed {
			s.players.Recall(game.PlayerID(seat.Player), seat.Name)
			record.Seats = append(record.Seats, &coordpb.MatchSeat{Player: seat.Player})
		}
	}
	m := s.addMatch(record)
	s.players.TouchAll(m.Players()...)
	return m
}

// MatchesFound reports whether a restored cluster has found all its saved correspondence matches and assigned them to their players.
func (s *State) MatchesFound() bool { return s.matchesFound }

// Reopening lists the matches whose restored table is in an outbox, sorted.
func (s *State) Reopening() (ids []game.TableID) {
	for item := range s.outboxes.All {
		if item.Kind() == creation.Restore {
			ids = append(ids, item.Match)
		}
	}
	slices.Sort(ids)
	return ids
}

// CountUnrestored counts the matches that have no table, and those that Reopening lists.
func (s *State) CountUnrestored() int { return s.matches.Stranded() + len(s.Reopening()) }

// Restores returns the match that an unconfirmed table is to continue; 0 = none.
func (s *State) Restores(table game.TableID) game.TableID {
	if item := s.outboxes.Find(table); item != nil && item.Kind() == creation.Restore {
		return item.Match
	}
	return 0
}

// Stranded is what the coordinator knows of a match without a table.
type Stranded struct {
	Game, Queue, Key string
	Seats            []*wirepb.SeatInfo // the players still in the match, not in seat order
}

// Stranded describes a match that has no table; ok is false for any other.
func (s *State) Stranded(id game.TableID) (out Stranded, ok bool) {
	m := s.matches.Get(id)
	if m == nil || m.Table() != 0 {
		return out, false
	}
	out = Stranded{Game: s.gameOfMatch(m), Queue: m.Mode().Queue, Key: m.Key()}
	for _, player := range m.Players() {
		out.Seats = append(out.Seats, &wirepb.SeatInfo{Player: uint64(player), Name: s.players.Get(player).Name})
	}
	return out, true
}
