package state

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/coordinator/state/internal/matches"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func never(game.GroupID) bool { return false }

func transferring(step *coordpb.TransferStep) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Transfer{Transfer: step}}
}

func beginning(number uint64, b *coordpb.TransferStep_Begin) *coordpb.Command {
	return transferring(&coordpb.TransferStep{Number: number, Body: &coordpb.TransferStep_Begin_{Begin: b}})
}

func deciding(number uint64, moves ...*coordpb.MatchMove) *coordpb.Command {
	return transferring(&coordpb.TransferStep{Number: number, Body: &coordpb.TransferStep_Decide_{Decide: &coordpb.TransferStep_Decide{Moves: moves}}})
}

func finishing(number uint64, shard uint32) *coordpb.Command {
	return transferring(&coordpb.TransferStep{Number: number, Body: &coordpb.TransferStep_Finished{Finished: shard}})
}

func (w *world) step(step placement.Step) {
	w.t.Helper()
	w.expect(Arrangement(step, w.topology.Members().GetNumber()), wirepb.Code_OK)
}

// begin begins the transfer of one table to a shard, and returns its number and the move that would complete it.
func (w *world) begin(table game.TableID, target game.GroupID) (uint64, *coordpb.MatchMove) {
	w.t.Helper()
	number := w.LastTransfer() + 1
	w.expect(beginning(number, &coordpb.TransferStep_Begin{Source: uint32(table.Shard()), Target: uint32(target), Count: 1}), wirepb.Code_OK)
	return number, &coordpb.MatchMove{From: uint64(table), To: w.Outbox(target)[0].GetTable()}
}

// move takes a match to the next shard, and returns its new table.
func (w *world) move(table game.TableID) game.TableID {
	w.t.Helper()
	number, move := w.begin(table, nextShard(table))
	w.confirm()
	w.expect(deciding(number, move), wirepb.Code_OK)
	w.expect(finishing(number, uint32(table.Shard())), wirepb.Code_OK)
	w.expect(finishing(number, uint32(nextShard(table))), wirepb.Code_OK)
	return game.TableID(move.To)
}

func nextShard(table game.TableID) game.GroupID { return table.Shard()%6 + 1 }

func TestTransferRebindsAMatch(t *testing.T) {
	w := newMatchWorld(t, nil)
	a, b := w.one(guest("")), w.one(guest(""))
	id := w.ordered("key", a.Player, b.Player)
	tables := []game.TableID{id}
	for range maxFormer + 2 {
		tables = append(tables, w.move(tables[len(tables)-1]))
	}
	now := tables[len(tables)-1]
	if got := w.PlayerMatches(a.Player, today).Matches; len(got) != 1 || got[0].Id != uint64(id) || got[0].Table != uint64(now) {
		t.Errorf("the player's matches are %v, want table %v", got, now)
	}
	if r, confirmed := w.Receipt(KeyHash("key"), ""); r.GetTable() != uint64(id) || !confirmed {
		t.Errorf("the backend's receipt is %v", r)
	}
	for i, table := range tables {
		want := now
		if i == 1 || i == 2 { // dropped from the match's limited history of tables
			want = 0
		}
		if got := w.Successor(table); got != want {
			t.Errorf("table %d leads to %v, want %v", i, got, want)
		}
	}
	w.expect(ended(id, a.Player, b.Player), wirepb.Code_OK) // a late report from a table that the match has left
	w.holds(a, 1, 0)
	w.expect(ended(now, a.Player, b.Player), wirepb.Code_OK)
	w.holds(a, 0, 0)
	if len(w.Transfers()) > 0 || w.Successor(id) != 0 || len(w.unconfirmed()) > 0 || indexes(w.matches) != indexes(matches.NewDirectory()) {
		t.Errorf("after the match: %+v", w.transfers)
	}
}

func TestTransferIsSilent(t *testing.T) {
	w := newMatchWorld(t, nil)
	a, b := w.one(guest("")), w.one(guest(""))
	id := w.ordered("key", a.Player, b.Player)
	w.expect(revoking(a, &coordpb.Revoke{Epoch: a.Epoch, Guest: true}), wirepb.Code_OK)
	number, move := w.begin(id, nextShard(id))
	if c := w.Counts(); c.Pending != 0 || len(w.Tables(nextShard(id))) != 0 {
		t.Errorf("a reservation counts as a live table: %+v", c)
	}
	_, reserved := w.confirm()
	decided := w.expect(deciding(number, move), wirepb.Code_OK)
	if told := len(w.Pushes(reserved)) + len(w.Pushes(decided)); told > 0 {
		t.Errorf("%d notices", told)
	}
	if got := w.Forfeits(); len(got) != 1 || uint64(got[0].Table) != move.To {
		t.Errorf("the seat is to resign at %v", got)
	}
}

// Whatever happens between the beginning and the decision, the match stays where it is.
func TestTransferIsCancelled(t *testing.T) {
	for name, meanwhile := range map[string]func(w *world, id, to game.TableID){
		"no reservation": func(*world, game.TableID, game.TableID) {},
		"refused":        func(w *world, _, to game.TableID) { w.expect(created(to, true), wirepb.Code_OK) },
		"new leader":     func(w *world, _, _ game.TableID) { w.confirm(); w.expect(deciding(1), wirepb.Code_OK) },
		"hold": func(w *world, _, _ game.TableID) {
			w.confirm()
			w.expect(tend(&coordpb.Tend{Hold: new(true)}), wirepb.Code_OK)
		},
		"target retires": func(w *world, _, to game.TableID) { w.confirm(); w.step(placement.Step{Retire: uint32(to.Shard())}) },
		"target is lost": func(w *world, _, to game.TableID) {
			w.step(placement.Step{Retire: uint32(to.Shard())})
			w.step(placement.Step{Close: uint32(to.Shard())})
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMatchWorld(t, nil)
			id := w.ordered("key", w.one(guest("")).Player, w.one(guest("")).Player)
			number, move := w.begin(id, nextShard(id))
			w.expect(beginning(number+1, &coordpb.TransferStep_Begin{Source: uint32(id.Shard()), Target: uint32(nextShard(game.TableID(move.To))), Count: 1}), wirepb.Code_UNAVAILABLE)
			meanwhile(w, id, game.TableID(move.To))
			w.expect(deciding(number, move), wirepb.Code_OK)
			if table, _ := w.MatchTable(id); table != id || !w.Transfers()[0].Decided || len(w.Transfers()[0].Moves) > 0 {
				t.Errorf("the match is at %v after %v", table, w.Transfers())
			}
			w.expect(finishing(number, uint32(id.Shard())), wirepb.Code_OK)
			if w.transfers.Involves(id.Shard()) {
				t.Error("the source waits for the target")
			}
		})
	}
}

// The source shard is lost, so the match is restored from its checkpoint. The target's copy must not continue as well.
func TestTransferFromALostShard(t *testing.T) {
	w := newMatchWorld(t, nil)
	id := w.ordered("key", w.one(guest("")).Player, w.one(guest("")).Player)
	table := w.move(id)
	number, move := w.begin(table, nextShard(table))
	w.confirm()
	w.expect(&coordpb.Command{Body: &coordpb.Command_Restore{Restore: &coordpb.RestoreMatch{Match: uint64(id), LostTable: uint64(table)}}}, wirepb.Code_OK)
	w.expect(deciding(number, move), wirepb.Code_OK)
	restore := &coordpb.RestoreMatch{Match: uint64(id), Spec: &linkpb.CreateTable{Restores: uint64(id)}}
	w.expect(&coordpb.Command{Body: &coordpb.Command_Restore{Restore: restore}}, wirepb.Code_OK)
	if now, _ := w.MatchTable(id); now == 0 || uint64(now) == move.To || len(w.Transfers()[0].Moves) > 0 || w.Successor(id) != 0 {
		t.Errorf("the match is at %v after %v, and its id leads to %v", now, w.Transfers(), w.Successor(id))
	}
}

func TestNoTransferBelowItsLevel(t *testing.T) {
	w := newWorldAt(t, versions.Growth.Level()-1, nil)
	id := w.ordered("key", w.one(guest("")).Player, w.one(guest("")).Player)
	w.step(placement.Step{Retire: uint32(id.Shard())})
	w.expect(beginning(1, &coordpb.TransferStep_Begin{Source: uint32(id.Shard()), Target: uint32(nextShard(id)), Count: 1}), wirepb.Code_LEVEL_LOW)
	if next := w.NextTransfer(w.now, never); next != nil || w.TransfersLeft(never) != 0 || w.transfers.Message() != nil {
		t.Errorf("the next transfer is %v", next)
	}
}

// matchCounts stands in for the matches where only their numbers matter.
type matchCounts map[game.GroupID]int

func (c matchCounts) OnShard(id game.GroupID) int { return c[id] }

func (c matchCounts) Len() (all int) {
	for _, n := range c {
		all += n
	}
	return all
}

// Transfers end, empty the retiring shards, even out the others within their limit, and move about as many matches as announced.
func TestTransfersEvenTheLoad(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		limit := rapid.SampledFrom([]int{0, 300}).Draw(t, "limit")
		w, counts := &world{t: t, State: New()}, matchCounts{}
		w.do(0, birthOf("node-1", "node-2", "node-3"), tookOver(func(s *coordpb.Settings) { s.MaxShardMatches = uint32(limit) }))
		w.capacity.Matches = counts
		var open []game.GroupID
		for i, sh := range w.topology.Shards() {
			counts[sh.ID()] = rapid.SampledFrom([]int{0, 1, 2, 7, 100, 290, 300}).Draw(t, "matches")
			if i > 0 && rapid.IntRange(0, 3).Draw(t, "retires") == 0 {
				w.one(tend(&coordpb.Tend{Retire: uint32(sh.ID())}))
			} else {
				open = append(open, sh.ID())
			}
		}
		w.shardOpened()
		announced, moved := w.TransfersLeft(never), 0
		for w.TransfersLeft(never) > 0 {
			next := w.NextTransfer(w.now, never)
			if next == nil || moved > announced+len(counts) {
				t.Fatalf("after %d of %d matches: %v, then %v", moved, announced, counts, next)
			}
			counts[game.GroupID(next.Source)] -= int(next.Count)
			counts[game.GroupID(next.Target)] += int(next.Count)
			w.transfers.SetLeveling(!w.capacity.Even())
			moved += int(next.Count)
		}
		full := limit > 0 && counts.Len() > limit*len(open)
		for id, n := range counts {
			left := !slices.Contains(open, id) && n > 0
			if limit > 0 && n > limit || !full && (left || !w.capacity.Even()) {
				t.Fatalf("the transfers end at %v, with the open shards %v", counts, open)
			}
		}
	})
}

func TestTransfersLeaveSomeAlone(t *testing.T) {
	w, counts := newMatchWorld(t, nil), matchCounts{}
	w.capacity.Matches = counts
	for i, sh := range w.topology.Shards() {
		counts[sh.ID()] = 100 + 3*i
	}
	if next := w.NextTransfer(w.now, never); next != nil {
		t.Errorf("the slack of placement causes %v", next)
	}
	counts[1], counts[2] = 0, 1
	w.outboxes.Of(1).Add(&outbox.Item{Create: &linkpb.CreateTable{}})
	if next := w.NextTransfer(w.now+1<<40, never); next.GetSource() != 6 || next.GetTarget() != 2 {
		t.Errorf("beside a stalled shard: %v", next)
	}
	w.one(tend(&coordpb.Tend{Hold: new(true)}))
	if next := w.NextTransfer(w.now, never); next != nil || w.TransfersLeft(never) != 0 {
		t.Errorf("on hold: %v", next)
	}
}
