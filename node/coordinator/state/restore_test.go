package state

import (
	"slices"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func restoring(r *coordpb.RestoreMatch) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Restore{Restore: r}}
}

// The database and the gateways of a restored cluster still hold the old cluster's ids, so none may be issued again.
func TestRenewedClusterRepeatsNoNumber(t *testing.T) {
	old := newWorld(t, nil)
	old.do(1000)
	before := old.queued(1, "bench")[0]
	old.one(banning(before))

	w, birth := &world{t: t, State: New()}, birthOf("node-1")
	birth.GetBirth().LogMs = 2000
	w.do(0, birth, tookOver(nil))
	w.expect(resumeOf(before, before.Epoch), ok)
	after := w.queued(1, "bench")[0]
	if after.Player <= before.Player || after.Epoch <= before.Epoch || after.Ticket <= before.Ticket || w.NextRevocation() < old.NextRevocation() {
		t.Errorf("%+v and revocation %d follow %+v and %d", after, w.NextRevocation(), before, old.NextRevocation())
	}
}

func TestMatchReturnsFromItsCheckpoint(t *testing.T) {
	const id = 77
	w := newMatchWorld(t, nil)
	all := w.guests(2)
	spec := &linkpb.CreateTable{Restores: id, Game: "gomoku", Queue: "correspondence", Key: "key", Owner: "studio"}
	for _, p := range []Result{all[0], all[1], all[0]} {
		spec.Seats = append(spec.Seats, &linkpb.Seat{Player: uint64(p.Player)})
	}
	w.refuses(t, "another match's checkpoint", restoring(&coordpb.RestoreMatch{Match: id + 1, Spec: spec}), badRequest)
	w.expect(restoring(&coordpb.RestoreMatch{Match: id, Spec: spec}), ok)
	table := w.unconfirmed()[0].ID()
	if w.Restores(table) != id || !slices.Equal(w.Reopening(), []game.TableID{id}) || len(w.MatchPlayers(id)) != 2 || len(w.Tables(table.Shard())) != 0 {
		t.Errorf("table %v restores %v with the players %v", table, w.Restores(table), w.MatchPlayers(id))
	}

	w.expect(created(table, true), ok)
	stranded, _ := w.Stranded(id)
	if stranded.Game != "gomoku" || stranded.Key != "key" || !slices.Equal(w.MatchesOn(game.Coordinator), []game.TableID{id}) {
		t.Errorf("after a refusal the match is %+v", stranded)
	}
	w.expect(revoking(all[1], &coordpb.Revoke{Epoch: all[1].Epoch, Guest: true}), ok)
	if got := w.Forfeits(); len(got) != 0 {
		t.Errorf("a match without a table is to get %v", got)
	}

	p := &people{world: w, all: all}
	notices := p.notices(w.expect(restoring(&coordpb.RestoreMatch{Match: id, Finished: true}), ok), 0)
	if len(notices) != 1 || notices[0].GetMatchChanged().GetKind() != wirepb.MatchChanged_FINISHED {
		t.Errorf("the match had finished, and its player gets %v", notices)
	}
	w.holds(all[0], 0, 0)
}

func TestTransfersThatAreRefused(t *testing.T) {
	w := newMatchWorld(t, nil)
	all := w.guests(2)
	id := w.ordered("key", all[0].Player, all[1].Player)
	source, target := uint32(id.Shard()), uint32(nextShard(id))
	begin := func(source, target, count uint32) *coordpb.Command {
		return beginning(1, &coordpb.TransferStep_Begin{Source: source, Target: target, Count: count})
	}
	w.refuses(t, "an unknown target", begin(source, 77, 1), badRequest)
	w.refuses(t, "to the source", begin(source, source, 1), badRequest)
	w.refuses(t, "no match", begin(source, target, 0), badRequest)
	w.refuses(t, "too many matches", begin(source, target, 1<<20), badRequest)
	w.refuses(t, "an empty source", begin(target, source, 1), unavailable)
	w.one(stall(target))
	w.refuses(t, "a stalled target", begin(source, target, 1), unavailable)
	w.do(0, stall(), tend(&coordpb.Tend{Hold: new(true)}))
	w.refuses(t, "a hold", begin(source, target, 1), unavailable)
}

// matchesOn returns a world whose first shards have these numbers of matches, and the matches' ids by shard.
func matchesOn(t *testing.T, counts ...int) (*world, [][]game.TableID) {
	w, ids := newMatchWorld(t, nil), make([][]game.TableID, len(counts))
	for shard, n := range counts {
		others := slices.Delete([]uint32{1, 2, 3, 4, 5, 6}, shard, shard+1)
		w.one(stall(others...))
		for range n {
			w.one(matchOrder(string(rune('A'+len(w.log))), w.one(guest("")).Player, 0))
			id := w.unconfirmed()[0].ID()
			w.one(created(id, false))
			ids[shard] = append(ids[shard], id)
		}
	}
	w.one(stall())
	return w, ids
}

func TestDecisionMovesOnlyWhatWasReserved(t *testing.T) {
	w, ids := matchesOn(t, 3, 1)
	number, move := w.begin(ids[0][0], 3)
	w.confirm()
	w.refuses(t, "a busy target", beginning(number+1, &coordpb.TransferStep_Begin{Source: 2, Target: 3, Count: 1}), unavailable)
	w.expect(deciding(number,
		&coordpb.MatchMove{From: uint64(ids[1][0]), To: move.To},     // the match is on another shard
		&coordpb.MatchMove{From: uint64(ids[0][1]), To: move.To - 1}, // the target table is not reserved
		move,
		&coordpb.MatchMove{From: uint64(ids[0][2]), To: move.To}, // the target table is already taken
	), ok)
	if got := w.Transfers()[0].Moves; len(got) != 1 || got[0].From != move.From || len(w.MatchesOn(3)) != 1 {
		t.Errorf("the decision is %v, and the target has %v", got, w.MatchesOn(3))
	}
}

func TestTransferAvoidsShardsThatCannotTakePart(t *testing.T) {
	for name, c := range map[string]struct {
		before func(w *world, ids [][]game.TableID)
		rests  game.GroupID
		source uint32
	}{
		"the fullest shard": {source: 1},
		"it rests":          {rests: 1, source: 2},
		"it is stalled":     {before: func(w *world, _ [][]game.TableID) { w.one(stall(1)) }, source: 2},
		"it is busy":        {before: func(w *world, ids [][]game.TableID) { w.begin(ids[0][0], 3) }, source: 2},
		"no target":         {before: func(w *world, _ [][]game.TableID) { w.one(stall(3, 4, 5, 6)) }},
	} {
		w, ids := matchesOn(t, 2, 1)
		w.step(placement.Step{Retire: 1})
		w.step(placement.Step{Retire: 2})
		if c.before != nil {
			c.before(w, ids)
		}
		rests := func(id game.GroupID) bool { return id == c.rests }
		if got := w.NextTransfer(w.now, rests); got.GetSource() != c.source {
			t.Errorf("%s: the next transfer is %v, want one from shard %d", name, got, c.source)
		}
		if got := w.TransfersLeft(rests); c.rests != 0 && got != 1 {
			t.Errorf("%s: %d matches are left to move", name, got)
		}
	}
}

func TestShardThatReopensGetsItsShare(t *testing.T) {
	w, _ := matchesOn(t, 3)
	w.step(placement.Step{Retire: 6})
	if got := w.NextTransfer(w.now, never); got != nil {
		t.Fatalf("a small difference causes %v", got)
	}
	w.step(placement.Step{Restore: 6})
	if got := w.NextTransfer(w.now, never); got.GetSource() != 1 || w.View().Shards[5].State != coordpb.Shard_OPEN {
		t.Errorf("the next transfer is %v, and the shard is %v", got, w.View().Shards[5])
	}
}

func TestClosingShardEndsOnlyItsOwnTransfer(t *testing.T) {
	w, ids := matchesOn(t, 1, 1)
	w.begin(ids[0][0], 3)
	w.begin(ids[1][0], 4)
	w.step(placement.Step{Retire: 3})
	w.step(placement.Step{Close: 3})
	lost, other := w.Transfers()[0], w.Transfers()[1]
	if !lost.Decided || lost.Target != 0 || len(w.Outbox(3)) != 0 || other.Decided || len(w.Outbox(4)) != 1 {
		t.Errorf("the transfers are %v", w.Transfers())
	}
}

func TestBanThatOvertakesASeat(t *testing.T) {
	t.Run("a table", func(t *testing.T) {
		c := newCasino(t, 2)
		c.joins(0, "cash", ok)
		c.joins(1, "cash", ok)
		c.do(5000, matchWith(1))
		item := c.item()
		c.one(banning(c.all[0]))
		c.confirm(item)
		if got := c.Forfeits(); len(got) != 1 || got[0].Player != c.all[0].Player {
			t.Errorf("the table is to remove %+v", got)
		}
	})
	t.Run("a move", func(t *testing.T) {
		c, ids, seats := twoTables(t, [2]string{"m", "t"})
		mover := c.all[c.guestAt(seats[0][0])]
		c.one(banning(mover))
		c.releases(ids[0], game.LeftMoved, seats[0][0])
		if got := c.Whereabouts(mover.Player); got.Ticket != 0 || got.Table != 0 {
			t.Errorf("the banned player has %v", got)
		}
	})
}

// A gateway may know a ban from before a restore, which the coordinator has lost.
func TestLiftIsAnnouncedWithoutABan(t *testing.T) {
	w := newWorld(t, nil)
	w.expect(revoking(w.one(guest("")), &coordpb.Revoke{Lift: true}), ok)
	if got := w.Revocations(0).Revocations; len(got) != 1 || !got[0].Lift {
		t.Errorf("gateways get %v", got)
	}
}

func TestNoTransferThatOnlySwapsTwoLoads(t *testing.T) {
	w, _ := matchesOn(t, 6, 2, 1)
	if got := w.NextTransfer(w.now, func(id game.GroupID) bool { return id != 2 && id != 3 }); got != nil {
		t.Errorf("between shards with 2 matches and 1, the next transfer is %v", got)
	}
}
