package decide

import (
	"math"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/ledger"
	"teahouse/node/load/price"
)

// prices returns those of the world's game.
func (w *world) prices() ledger.Prices {
	return ledger.Read(w.inForce.Budgets[len(w.inForce.Budgets)-1])
}

// priced demands that a style's price is within 10% of a load.
func (w *world) priced(t *testing.T, s *style, want float64) {
	t.Helper()
	if got := price.Load(w.prices().Price(s.kind)); math.Abs(got-want) > 0.1*want {
		t.Errorf("%+v has the price %.4f, want %.4f", s.kind, got, want)
	}
}

func (w *world) needs(t *testing.T, want float64) {
	t.Helper()
	if d := w.latest.Demand; math.Abs(d.Seated+d.Waiting-want) > 0.02+0.1*want {
		t.Errorf("the demand is %+v, want %.2f", d, want)
	}
}

// slowWorld has 90 tables that use 0.0125 each of its three nodes.
func slowWorld() *world {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.usual.pace = 0.25
	w.seat(30, 30, 30)
	w.watch(2 * time.Minute)
	return w
}

func TestAutoPlaySetsNoPrice(t *testing.T) {
	w := slowWorld()
	w.usual.pace, w.usual.away, w.usual.signals = 0.55, true, 1
	for range 24 {
		w.watch(10 * time.Second)
		w.needs(t, 1.41)
	}
	if !strings.HasPrefix(w.shortages(), "true") {
		t.Errorf("auto-play fills the nodes, but: %q", w.shortages())
	}
	w.priced(t, w.usual, 0.0125)
	w.watch(2 * time.Minute)
	if d := w.latest.Demand; d.Seated < 2.5 {
		t.Errorf("auto-play has filled the nodes for six minutes, but the demand is %+v", d)
	}
}

func TestShortRushSetsNoPrice(t *testing.T) {
	w := slowWorld()
	w.usual.pace = 0.5
	w.watch(20 * time.Second)
	w.priced(t, w.usual, 0.0125)
	w.watch(30 * time.Second)
	w.priced(t, w.usual, 0.025)
}

func TestLastFewTablesDoNotPriceTheMany(t *testing.T) {
	w := slowWorld()
	w.tables, w.usual.pace = w.tables[:3], 2
	w.watch(10 * time.Minute)
	w.priced(t, w.usual, 0.0125)
	w.end(w.usual)
	w.usual.pace = 0.25
	w.arrive(w.usual, 150)
	w.watch(15 * time.Second)
	if len(w.line) > 0 {
		t.Errorf("%d tables wait", len(w.line))
	}
}

func TestHeirs(t *testing.T) {
	for name, c := range map[string]struct {
		change   func(*world, *ledger.Kind)
		inherits bool
	}{
		"a new version":   {func(_ *world, k *ledger.Kind) { k.Version++ }, true},
		"a renamed queue": {func(w *world, k *ledger.Kind) { w.removed, k.Queue = k.Queue, "new" }, true},
		"a renamed mode":  {func(w *world, k *ledger.Kind) { w.removed, k.Mode = k.Queue, "new" }, true},
		"a new leader":    {func(w *world, k *ledger.Kind) { w.elect(); w.end(w.usual); w.removed, k.Queue = k.Queue, "new" }, true},
		"a second queue":  {func(_ *world, k *ledger.Kind) { k.Queue = "new" }, false},
		"a second mode":   {func(_ *world, k *ledger.Kind) { k.Mode = "new" }, false},
		"more seats":      {func(_ *world, k *ledger.Kind) { k.Version, k.Seats = 2, 4 }, false},
		"a bot":           {func(_ *world, k *ledger.Kind) { k.Version, k.Bots = 2, 1 }, false},
		"long afterwards": {func(w *world, k *ledger.Kind) {
			w.end(w.usual)
			w.now, w.removed, k.Queue = w.now.Add(time.Hour), k.Queue, "new"
		}, false},
	} {
		w := slowWorld()
		heir := w.style("usual", 2, 0)
		c.change(w, &heir.kind)
		w.start(heir, 1)
		w.watch(time.Second)
		trial, vouched := price.Load(w.prices().Trial(heir.kind)), w.prices().Vouched(heir.kind)
		if inherits := math.Abs(trial-0.025) < 0.001; inherits != c.inherits || vouched != 0 {
			t.Errorf("%s: a table is charged %.4f, and %d are vouched for", name, trial, vouched)
		}
	}
}

func TestOtherGameIsNoPredecessor(t *testing.T) {
	w := newWorld("", 2, 20, 20, 20)
	w.seat(8, 8, 8)
	w.watch(time.Minute)
	other := w.style("usual", 2, 0)
	other.kind.Game = "other"
	w.start(other, 1)
	w.watch(time.Second)
	w.priced(t, other, 0)
}

func TestHeirChoosesItsPredecessor(t *testing.T) {
	w := newWorld("quiz", 2, 200, 200, 200)
	styles := make(map[string]*style)
	for i, name := range []string{"blitz/1", "slow/1", "slow/3", "slow/2"} {
		s := w.style("usual", 2, 2/float64(i+1))
		s.kind.Mode, s.kind.Version = name[:len(name)-2], uint32(name[len(name)-1]-'0')
		styles[name] = s
		for range 20 {
			w.start(s, 1)
		}
	}
	inherited := func(queue, mode string, from string) {
		t.Helper()
		heir := w.style(queue, 2, 0)
		heir.kind.Mode, heir.kind.Version = mode, 9
		w.start(heir, 1)
		w.watch(time.Second)
		w.priced(t, heir, styles[from].pace/200)
	}
	w.watch(time.Minute)
	w.end(styles["slow/3"])
	w.tables = w.tables[:len(w.tables)-1]
	w.watch(time.Second)
	inherited("usual", "slow", "slow/1") // it still runs, and has the most tables
	w.removed = "usual"
	inherited("new", "blitz", "blitz/1")
}

func TestUpgradeKeepsNobodyWaiting(t *testing.T) {
	for _, effort := range []float64{0.5, 1, 1.5} {
		w := slowWorld()
		next := *w.usual
		next.kind.Version, next.effort = 2, effort
		for range 30 {
			w.tables = w.tables[3:]
			w.arrive(&next, 3)
			w.watch(time.Second)
			if len(w.line) > 0 {
				t.Fatalf("with the effort %v, %d tables wait", effort, len(w.line))
			}
		}
		w.priced(t, &next, 0.0125*effort)
	}
}

// The first moves of a new version are slow, as those of a worker that has just started.
func TestHeirRecoversFromASlowStart(t *testing.T) {
	w := slowWorld()
	w.end(w.usual)
	w.usual.kind.Version, w.usual.effort = 2, 2
	w.seat(30, 30, 30)
	w.watch(3 * time.Second)
	w.priced(t, w.usual, 0.025)
	w.usual.effort = 1
	w.watch(45 * time.Second)
	if got := price.Load(w.prices().Price(w.usual.kind)); got > 0.014 {
		t.Errorf("the price is still %.4f", got)
	}
}

func TestSignalsShowThePriceOfAGameWithoutMoves(t *testing.T) {
	const want = 400
	for _, game := range []string{"quiz", ""} {
		w := newWorld(game, 2, 20, 20, 20)
		w.usual.pace, w.usual.signals = 0, 10
		w.watch(time.Second)
		w.arrive(w.usual, want)
		w.watch(45 * time.Second)
		if len(w.tables) != want {
			t.Errorf("%q: %d tables play, want %d", game, len(w.tables), want)
		}
		w.needs(t, 2.5)
		if d := w.latest.Demand; d.Resource != "its CPU" {
			t.Errorf("%q: the scarcest resource is %s", game, d.Resource)
		}
	}
}

func TestSignalsDuringABreakKeepTheLineWaiting(t *testing.T) {
	inWorlds(t, func(t *testing.T, w *world) {
		w.usual.signals = 10
		w.fill(t)
		w.usual.pace = 0
		w.run(3 * time.Minute)
		w.usual.pace = 1
		w.holds(t, 30*time.Second)
	})
}

func TestWorkWithoutLiveTablesWantsNodes(t *testing.T) {
	for name, start := range map[string]func(*world){
		"matches": func(w *world) {
			for _, s := range w.cluster.Shards {
				w.matches[s.ID] = 0.45
			}
		},
		"other calls": func(w *world) {
			for _, m := range w.nodes {
				m.background = 0.9
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld("quiz", 2, 20, 20, 20)
			w.watch(time.Minute)
			start(w)
			w.watch(10 * time.Second)
			w.needs(t, 0) // it may pass
			w.watch(time.Minute)
			w.needs(t, 3.37)
			w.nodes["node-3"].silent = true
			w.watch(time.Second)
			if d := w.latest.Demand; d.Seated < 2.2 {
				t.Errorf("without one node's report, the demand is %+v", d)
			}
		})
	}
}

func TestMatchesTakeRoomFromLiveTables(t *testing.T) {
	for each, want := range map[float64]string{0.1: "333/12 333/12 333/12", 0.45: "333/2 333/2 333/2"} {
		w := newWorld("quiz", 2, 20, 20, 20)
		w.seat(1, 1, 1)
		for _, s := range w.cluster.Shards {
			w.matches[s.ID] = each
		}
		w.watch(2 * time.Minute)
		if full := strings.HasPrefix(w.shortages(), "true"); w.shares() != want || full != (each > 0.4) {
			t.Errorf("with matches at %v: %s and %q, want %s", each, w.shares(), w.shortages(), want)
		}
	}
}

func TestShardsWithBusyMatchesMove(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.matches[1], w.matches[4] = 0.4, 0.4
	w.run(time.Minute)
	if a, b := w.cluster.Shards[0].Replicas[0], w.cluster.Shards[3].Replicas[0]; a == b {
		t.Errorf("%s leads both after %q", a, w.steps)
	}
}

func TestNewLeaderKeepsTheSharesAndTheCount(t *testing.T) {
	w := slowWorld()
	before := w.shares()
	w.elect()
	for _, m := range w.nodes {
		m.background = 0.5
	}
	w.watch(time.Second)
	if got := w.shares(); got != before || w.latest.Reason != "measuring" || w.latest.Demand.Seated != 0 {
		t.Errorf("%s and %+v, but %s before", got, w.latest, before)
	}
	w.counting = true
	w.watch(time.Second)
	if w.latest.Wanted.Count != 0 {
		t.Errorf("level 16 wants %+v", w.latest.Wanted)
	}
}
