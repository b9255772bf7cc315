package state

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// budget gives each of the three nodes a limit. Node i leads the shards i and i+3.
func budget(name string, limits ...uint32) *coordpb.Budget {
	b := &coordpb.Budget{Game: name}
	for i, limit := range limits {
		b.Shares = append(b.Shares, &coordpb.Share{Shards: []uint32{uint32(i + 1), uint32(i + 4)}, Weight: 1, Limit: limit})
	}
	return b
}

func headroom(budgets ...*coordpb.Budget) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_Headroom{Headroom: &coordpb.Headroom{Budgets: budgets}}}
}

// pairAndConfirm returns the tables that a pairing starts.
func (w *world) pairAndConfirm() (tables []game.TableID) {
	w.t.Helper()
	due, _ := w.MatchDue(w.now)
	w.one(matchWith(1))
	for _, item := range w.unconfirmed() {
		tables = append(tables, item.ID())
		w.one(created(item.ID(), false))
	}
	if due != (len(tables) > 0) {
		w.t.Fatalf("a pairing was due: %t, and it has started %d tables", due, len(tables))
	}
	return tables
}

func (w *world) tablesByNode() (counts [3]int) {
	for shard := range game.GroupID(6) {
		counts[shard%3] += w.capacity.LiveTables(shard+1, "")
	}
	return counts
}

func (w *world) progressOf(ticket uint64) *wirepb.Progress {
	o := w.Overview(nil, time.Time{}, 0)
	o.Count()
	return o.Progress(ticket, time.Time{})
}

// fullWorld has one table of mahjong on its one open node, and no room for another.
func fullWorld(t *testing.T, name string) (*people, game.TableID) {
	p := newPeople(t, 4)
	p.expect(headroom(budget(name, 1)), wirepb.Code_OK)
	p.queued(1, "practice")
	return p, p.pairAndConfirm()[0]
}

func (w *world) endTable(id game.TableID) { w.one(w.Ending(id)) }

func TestTablesFollowTheWeights(t *testing.T) {
	weighted := budget("mahjong", 0, 0, 0)
	weighted.Shares[1].Weight, weighted.Shares[2].Weight = 4, 5
	for name, c := range map[string]struct {
		commands []*coordpb.Command
		want     [3]int
	}{
		"the operator's":  {nil, [3]int{20, 10, 10}},
		"a game's budget": {[]*coordpb.Command{headroom(budget("", 0, 0, 0), weighted)}, [3]int{4, 16, 20}},
		"another game's":  {[]*coordpb.Command{headroom(budget("gomoku", 1, 1, 1))}, [3]int{20, 10, 10}},
		"up to a limit":   {[]*coordpb.Command{headroom(budget("", 2, 0, 0))}, [3]int{2, 19, 19}},
		"both budgets":    {[]*coordpb.Command{headroom(budget("", 2, 9, 9), budget("mahjong", 9, 3, 9))}, [3]int{2, 3, 9}},
		"new shards wait": {[]*coordpb.Command{headroom(budget("", 2, 3))}, [3]int{2, 3, 0}},
	} {
		w := newWorld(t, func(s *coordpb.Settings) { s.MaxPending = 100 })
		w.expect(tend(&coordpb.Tend{Node: "node-1", Weight: 2}), wirepb.Code_OK)
		w.do(0, c.commands...)
		w.queued(40, "practice")
		w.pairAndConfirm()
		if got := w.tablesByNode(); got != c.want {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

func TestOldestTicketGetsTheNextTable(t *testing.T) {
	for _, name := range []string{"", "mahjong"} {
		w, table := fullWorld(t, name)
		var line []Result
		for _, queue := range []string{"standard", "bench", "arena"} {
			line = append(line, w.queued(4, queue)...)
		}
		w.ask(0, create(playing(4, true)), wirepb.Code_OK)
		w.ask(0, start, wirepb.Code_OK)
		line = append(line, Result{Player: w.all[0].Player, Ticket: w.room(0).Ticket()})
		w.do(60_000)
		for len(line) > 0 {
			if started := w.pairAndConfirm(); started != nil {
				t.Fatalf("a full cluster has started %v", started)
			}
			for i, p := range line {
				got := w.progressOf(p.Ticket)
				want := &wirepb.Progress{Ticket: p.Ticket, WaitedMs: got.GetWaitedMs(), People: got.GetPeople(), Seats: 4, Full: true, Place: uint32(i + 1)}
				if !proto.Equal(got, want) {
					t.Fatalf("progress %v, want %v", got, want)
				}
			}
			w.endTable(table)
			table = w.pairAndConfirm()[0]
			next := line[:min(4, len(line))]
			if slices.ContainsFunc(next, func(p Result) bool { return w.players.Get(p.Player).Table != table }) {
				t.Fatalf("the table has the players %v, but the oldest tickets are %v", w.tables.Get(table).Players(), next)
			}
			line = line[len(next):]
		}
	}
}

func TestOtherGamesGoOn(t *testing.T) {
	w, _ := fullWorld(t, "mahjong")
	waiting := w.queued(1, "practice")[0]
	other := join(w.all[0], 1, "practice")
	other.GetJoin().Mode = "gomoku"
	if got := w.progressOf(w.one(other).Ticket); got.Full {
		t.Errorf("another game's ticket: %v", got)
	}
	if started := w.pairAndConfirm(); len(started) != 1 || w.players.Get(waiting.Player).Table != 0 {
		t.Errorf("started %v, want only the table of gomoku", started)
	}
}

func TestListPromisesNoWaitWhileFull(t *testing.T) {
	w, table := fullWorld(t, "")
	w.queued(1, "standard")
	for _, want := range []uint32{0, 10_000} {
		if got := w.Overview(nil, time.Time{}, 0).Reply().Queues[0].Modes[0].Forming[0].WaitMs; got != want {
			t.Errorf("a wait of %d ms, want %d", got, want)
		}
		w.endTable(table)
	}
}

func TestChangedPlaceIsPushed(t *testing.T) {
	w, _ := fullWorld(t, "")
	line, tell, now := w.queued(2, "practice"), newListeners(w.world), time.Unix(1000, 0)
	w.do(firstProgress)
	tell.at(now)
	w.one(cancel(line[0], 2, line[0].Ticket))
	if pushes := tell.at(now.Add(overviewEvery)); pushes != 1 {
		t.Errorf("%d pushes for the ticket that has moved up", pushes)
	}
}

func TestShardsThatRefuseAreNotFull(t *testing.T) {
	w := newWorld(t, nil)
	w.do(0, headroom(budget("", 5, 5, 5)), stall(1, 2, 3, 4, 5, 6))
	if got := w.progressOf(w.queued(1, "practice")[0].Ticket); got.Full {
		t.Errorf("without leaders: %v", got)
	}
}

func TestBackendsAndQueuesTakeTurns(t *testing.T) {
	for _, name := range []string{"", "mahjong"} {
		w, table := fullWorld(t, name)
		w.queued(9, "practice")
		for round := range 3 {
			ordered := order(fmt.Sprint(round), w.all[round].Player)
			for range 3 {
				w.expect(ordered, wirepb.Code_QUEUE_FULL)
			}
			w.endTable(table)
			table = w.pairAndConfirm()[0]
			w.expect(headroom(budget(name, 1)), wirepb.Code_OK)
			w.restart()
			w.expect(ordered, wirepb.Code_OK)
			extra := w.unconfirmed()[0].ID()
			w.one(created(extra, false))
			w.endTable(extra)
		}
	}
}

func TestMovedPlayersDoNotWait(t *testing.T) {
	c, ids, seats := twoTables(t, [2]string{"mii", "mii"})
	full := &coordpb.Share{Shards: []uint32{1, 2, 3, 4, 5, 6}, Weight: 1, Limit: 1}
	c.expect(headroom(&coordpb.Budget{Shares: []*coordpb.Share{full}}), wirepb.Code_OK)
	c.joins(6, "cash", wirepb.Code_OK)
	for i := range ids {
		c.releases(ids[i], game.LeftMoved, seats[i][0])
	}
	started := c.pairAndConfirm()
	for i := range ids {
		if table := c.players.Get(game.PlayerID(seats[i][0].Player)).Table; !slices.Contains(started, table) {
			t.Errorf("a moved player is at table %v; started %v", table, started)
		}
	}
}

func TestHeadroomSurvivesASnapshot(t *testing.T) {
	w, _ := fullWorld(t, "mahjong")
	w.queued(1, "practice")
	restored, err := Restore(w.bytes())
	if err != nil {
		t.Fatal(err)
	}
	if due, _ := restored.MatchDue(restored.now); due || !bytes.Equal(restored.bytes(), w.bytes()) {
		t.Errorf("the restored state differs, or has room: %t", due)
	}
	w.expect(headroom(), wirepb.Code_OK)
	if len(w.pairAndConfirm()) != 1 {
		t.Error("a ticket waits without a budget")
	}
}

func TestInvalidHeadroomIsRefused(t *testing.T) {
	w := newWorld(t, nil)
	for _, share := range []*coordpb.Share{{Shards: []uint32{1}}, {Shards: []uint32{7}, Weight: 1}, {Shards: []uint32{1, 1}, Weight: 1}} {
		w.expect(headroom(&coordpb.Budget{Shares: []*coordpb.Share{share}}), wirepb.Code_BAD_REQUEST)
	}
	newWorldAt(t, versions.Balancing.Level()-1, nil).expect(headroom(budget("", 1)), wirepb.Code_LEVEL_LOW)
}
