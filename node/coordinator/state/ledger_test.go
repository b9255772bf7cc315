package state

import (
	"bytes"
	"fmt"
	"maps"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// allowing gives each of the three nodes an allowance for mahjong.
func allowing(allowance uint32, accounts ...*coordpb.Account) *coordpb.Command {
	b := budget("mahjong", 0, 0, 0)
	b.Accounts, b.UnknownMove = accounts, 10
	for _, s := range b.Shares {
		s.Allowance = allowance
	}
	return headroom(b)
}

func (w *world) account(queue string, bots, price, proven uint32) *coordpb.Account {
	a := ledger.Kind{Game: "mahjong", Queue: queue, Mode: w.config.Queue(queue).Modes[0].Name, Seats: 4, Bots: bots}.Account()
	a.Version, a.Price, a.Move, a.Proven = w.topology.GameVersion(&coordpb.Mode{Game: a.Game}), price, 5, proven
	return a
}

func (w *world) census() map[ledger.Kind]int {
	all := make(map[ledger.Kind]int)
	for shard := range game.GroupID(6) {
		for kind, tables := range w.Census(shard + 1) {
			all[kind] += tables
		}
	}
	return all
}

func TestTablesAreChargedByKind(t *testing.T) {
	for name, c := range map[string]struct {
		price, proven uint32
		want          int
	}{
		"never run: 4 seats at the unknown cost of a move": {0, 0, 9},
		"proven":                          {10, 100, 36},
		"8 vouched for, the others at 20": {3, 4, 26},
		"only whole tables fit":           {50, 100, 6},
		"dearer than a node":              {500, 100, 3},
	} {
		w := newWorld(t, func(s *coordpb.Settings) { s.MaxPending = 100 })
		account := w.account("practice", 3, c.price, c.proven)
		if c.proven == 0 {
			account.Move = 0
		}
		w.expect(allowing(120, account), wirepb.Code_OK)
		w.queued(40, "practice")
		started := len(w.pairAndConfirm())
		restored, err := Restore(w.bytes())
		if err != nil || !bytes.Equal(restored.bytes(), w.bytes()) {
			t.Fatalf("%s: the restored state differs: %v", name, err)
		}
		w.State = restored
		started += len(w.pairAndConfirm())
		if want := map[ledger.Kind]int{ledger.KindOf(account): started}; started < c.want-1 || started > c.want+1 || !maps.Equal(w.census(), want) {
			t.Errorf("%s: %v, want %d tables", name, w.census(), c.want)
		}
		if line := fmt.Sprint(w.Line()); line != fmt.Sprintf("map[{mahjong practice %s %d 0 0}:%d]", account.Mode, account.Version, 40-started) {
			t.Errorf("%s: the line is %s", name, line)
		}
	}
}

func TestCheapTablesPassADearOneWithoutStarvingIt(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxPending = 100 })
	w.expect(allowing(100, w.account("practice", 3, 10, 100), w.account("bench", 0, 50, 100)), wirepb.Code_OK)
	w.queued(21, "practice")
	running := w.pairAndConfirm()
	dear := w.queued(4, "bench")[0]
	w.queued(40, "practice")
	if passed := len(w.pairAndConfirm()); passed != 6 || !w.progressOf(dear.Ticket).Full {
		t.Fatalf("%d cheap tables have started, want those that fit on two nodes", passed)
	}
	for _, table := range running[:9] {
		w.endTable(table)
		w.pairAndConfirm()
	}
	if w.players.Get(dear.Player).Table == 0 {
		t.Errorf("the dear table still waits beside %v", w.tablesByNode())
	}
}

func TestRoomsAndOrdersAreChargedToo(t *testing.T) {
	w := newPeople(t, 8)
	one := allowing(20, &coordpb.Account{Game: "mahjong", Queue: "practice", Move: 10})
	one.GetHeadroom().Budgets[0].Shares = one.GetHeadroom().Budgets[0].Shares[:1]
	w.expect(one, wirepb.Code_OK)
	w.expect(order("first", w.all[1].Player), wirepb.Code_OK)
	w.expect(order("second", w.all[2].Player), wirepb.Code_QUEUE_FULL)
	first := w.unconfirmed()[0].ID()
	w.one(created(first, false))
	w.ask(0, create(playing(4, true)), wirepb.Code_OK)
	w.ask(0, start, wirepb.Code_OK)
	if started := w.pairAndConfirm(); started != nil {
		t.Fatalf("a full cluster has started %v", started)
	}
	w.endTable(first)
	if kind, _ := w.KindOf(w.pairAndConfirm()[0]); kind.Queue != "private" || kind.Seats != 4 || kind.Bots != 3 {
		t.Errorf("the room's table is charged as %+v", kind)
	}
}

func TestLedgerNeedsItsLevel(t *testing.T) {
	w := newWorldAt(t, versions.Ledger.Level()-1, nil)
	w.expect(allowing(1), wirepb.Code_LEVEL_LOW)
	w.expect(headroom(budget("mahjong", 1)), wirepb.Code_OK)
	w.queued(2, "practice")
	started := w.pairAndConfirm()
	if kind, _ := w.KindOf(started[0]); len(started) != 1 || kind.Version+kind.Seats+kind.Bots != 0 {
		t.Errorf("started %v as %+v", started, kind)
	}
}

func TestNoNodeIsKeptForAPlayerWithoutOpponents(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxPending = 100 })
	w.expect(allowing(100, w.account("practice", 3, 10, 100), w.account("bench", 0, 100, 100)), wirepb.Code_OK)
	w.queued(6, "practice")
	w.pairAndConfirm()
	w.queued(1, "bench")
	w.queued(40, "practice")
	if started := len(w.pairAndConfirm()); started != 24 {
		t.Errorf("%d tables have started, want the 24 that fit", started)
	}
}

func TestLineEndsAtTheLimitOfTables(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxTables = 2 })
	w.queued(5, "practice")
	if started := w.pairAndConfirm(); len(started) != 2 || len(w.Line()) != 0 {
		t.Errorf("beside %d tables, %v wait for more nodes", len(started), w.Line())
	}
}
