package decide

import (
	"math"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/load/price"
)

// inWorlds runs a test in clusters of three nodes that serve 20 moves a second each, with random thinking times.
func inWorlds(t *testing.T, test func(t *testing.T, w *world)) {
	for seed := range uint64(*seeds / 4) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			w := newWorld("quiz", 2, 20, 20, 20)
			w.dice = rand.New(rand.NewPCG(seed, 1))
			w.run(time.Second)
			test(t, w)
		})
	}
}

// holds lets time pass, in which the tables must never ask for more than the nodes have. Then they must use most of the limit.
func (w *world) holds(t *testing.T, d time.Duration) {
	t.Helper()
	var mean float64
	for range int(d.Seconds()) {
		w.run(time.Second)
		mean = 0
		for name := range w.nodes {
			mean += w.load(name) / float64(len(w.nodes))
		}
		if w.peak() > 1.001 {
			t.Fatalf("a load of %.2f at %d tables", w.peak(), len(w.tables))
		}
	}
	if mean < 0.599 || mean > 0.901 {
		t.Fatalf("a mean load of %.2f at %d tables", mean, len(w.tables))
	}
}

// fill leaves the players of about 150 tables waiting.
func (w *world) fill(t *testing.T) {
	t.Helper()
	w.arrive(w.usual, 30)
	w.run(15 * time.Second)
	w.arrive(w.usual, 170)
	w.holds(t, 25*time.Second)
}

func TestBreakKeepsTheLineWaiting(t *testing.T) {
	for _, length := range []time.Duration{15 * time.Second, 4 * time.Minute} {
		inWorlds(t, func(t *testing.T, w *world) {
			w.fill(t)
			before := w.latest.Demand
			w.usual.pace = 0
			w.run(length)
			if d := w.latest.Demand; math.Abs(d.Seated+d.Waiting-before.Seated-before.Waiting) > 1 || !strings.HasPrefix(w.shortages(), "true") {
				t.Errorf("in the break %+v and %q, but %+v before", d, w.shortages(), before)
			}
			w.usual.pace = 1
			w.holds(t, time.Minute)
		})
	}
}

func TestQuietOpeningKeepsTheLineWaiting(t *testing.T) {
	for _, opening := range []time.Duration{30 * time.Second, 3 * time.Minute} {
		for _, early := range []int{0, 1, 20} {
			inWorlds(t, func(t *testing.T, w *world) {
				w.usual.opening = opening
				w.arrive(w.usual, early)
				w.run(opening + 20*time.Second)
				w.arrive(w.usual, 200)
				w.holds(t, 2*opening+time.Minute)
			})
		}
	}
}

func TestCrowdAfterAQuietTime(t *testing.T) {
	for _, quiet := range []time.Duration{35 * time.Second, 20 * time.Minute} {
		inWorlds(t, func(t *testing.T, w *world) {
			short := w.style("short", 2, 1)
			w.arrive(w.style("usual", 2, 0.05), 1)
			w.arrive(short, 15)
			w.run(15 * time.Second)
			w.end(short)
			w.run(quiet)
			w.arrive(w.usual, 200)
			w.holds(t, 30*time.Second)
		})
	}
}

func TestRestartsKeepThePrices(t *testing.T) {
	inWorlds(t, func(t *testing.T, w *world) {
		w.fill(t)
		w.usual.pace = 0
		for _, m := range w.nodes {
			m.silent, m.busy = true, 0
		}
		for _, member := range w.cluster.Members {
			w.elect()
			w.run(10 * time.Second)
			w.nodes[member.Name].silent = false
		}
		if d, known := w.latest.Demand, w.latest.Known; !known || d.Seated+d.Waiting < 12 {
			t.Errorf("%+v, want 12.5 nodes", d)
		}
		w.usual.pace = 1
		w.holds(t, time.Minute)
	})
}

func TestDearTablesCountAsDear(t *testing.T) {
	inWorlds(t, func(t *testing.T, w *world) {
		w.arrive(w.usual, 18)
		w.run(20 * time.Second)
		w.arrive(w.style("large", 16, 8), 25)
		w.holds(t, time.Minute)
		if !strings.HasPrefix(w.shortages(), "true") {
			t.Errorf("no large table fits, but: %q", w.shortages())
		}
	})
}

func TestFastTablesLeaveRoomForSlowOnes(t *testing.T) {
	for _, queue := range []string{"fast", "usual"} {
		inWorlds(t, func(t *testing.T, w *world) {
			w.arrive(w.style(queue, 2, 1000), 6)
			w.run(15 * time.Second)
			if d := w.latest.Demand; d.Seated > 1 {
				t.Errorf("the fast tables need %.2f nodes, want 0.75", d.Seated)
			}
			w.arrive(w.style("usual", 2, 0.1), 100)
			w.run(map[string]time.Duration{"fast": time.Minute, "usual": 4 * time.Minute}[queue])
			if len(w.line) > 0 {
				t.Errorf("%d tables wait beside the queue %s", len(w.line), queue)
			}
		})
	}
}

func TestPricesFollowTheGame(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*style)
		within time.Duration
	}{
		"a dearer version":  {func(s *style) { s.kind.Version, s.effort = 2, 2 }, time.Minute},
		"a cheaper version": {func(s *style) { s.kind.Version, s.effort = 2, 0.5 }, 30 * time.Second},
		"cheaper moves":     {func(s *style) { s.effort = 0.5 }, 100 * time.Second},
		"slower players":    {func(s *style) { s.pace = 0.4 }, 100 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			inWorlds(t, func(t *testing.T, w *world) {
				w.fill(t)
				w.end(w.usual)
				c.change(w.usual)
				w.holds(t, c.within)
			})
		})
	}
}

func TestMeasuredLoadClosesANodeBeforeThePriceRises(t *testing.T) {
	w := newWorld("quiz", 1, 20)
	w.seat(10)
	w.run(time.Minute)
	w.usual.pace = 2
	w.run(price.Memory)
	w.arrive(w.usual, 10)
	w.run(time.Minute)
	if len(w.tables) != 10 {
		t.Errorf("%d tables", len(w.tables))
	}
}

func TestAbandonedTablesAreForgiven(t *testing.T) {
	for _, share := range []int{1, 2} {
		w := newWorld("quiz", 2, 20, 20, 20)
		w.fill(t)
		before, abandoned := len(w.tables), w.style("usual", 2, 0)
		for _, table := range w.tables[:before/share] {
			table.style = abandoned
		}
		w.run(10 * time.Minute)
		if len(w.tables) < before+before/share/2 || w.peak() > 1 {
			t.Errorf("%d tables became %d, with a load of %.2f", before, len(w.tables), w.peak())
		}
	}
}

func TestCheapGameSeatsACrowdAtOnce(t *testing.T) {
	for game, within := range map[string]time.Duration{"": time.Second, "quiz": 3 * time.Second} {
		w := newWorld(game, 2, 2000, 2000, 2000)
		w.arrive(w.usual, 300)
		w.run(within)
		if len(w.line) > 0 {
			t.Errorf("%q: %d tables wait", game, len(w.line))
		}
	}
}

func TestLimitHoldsDuringAnUpgrade(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.counting = true
	w.run(time.Second)
	w.fill(t)
	w.elect()
	w.holds(t, time.Minute)
	for _, b := range w.inForce.Budgets {
		if b.Accounts != nil || b.UnknownMove != 0 || b.Shares[0].Allowance != 0 {
			t.Errorf("level 16 does not allow %v", b)
		}
	}
}

func TestAccountsAreBounded(t *testing.T) {
	w := newWorld("quiz", 1, 1e6)
	w.seat(1)
	for i := range 2 * price.MaxAccounts {
		s := w.style(strconv.Itoa(i), 2, 16)
		w.start(s, 1)
		w.run(2 * time.Second)
		w.end(s)
	}
	budget := w.inForce.Budgets[len(w.inForce.Budgets)-1]
	if len(budget.Accounts) != price.MaxAccounts || ledger.Read(budget).Price(w.usual.kind) == 0 {
		t.Errorf("%d accounts in the log, and the shares %s", len(budget.Accounts), w.shares())
	}
	for i := price.MaxAccounts + 1; i < 2*price.MaxAccounts; i++ {
		if !slices.ContainsFunc(budget.Accounts, func(a *coordpb.Account) bool { return a.Queue == strconv.Itoa(i) }) {
			t.Fatalf("kind %d is forgotten before an older one", i)
		}
	}
}

func TestDemand(t *testing.T) {
	for name, c := range map[string]struct {
		prepare         func(*world)
		seated, waiting float64
	}{
		"seated players":     {func(*world) {}, 1.5, 0},
		"a line":             {func(w *world) { w.arrive(w.usual, 56) }, 3, 2},
		"a lower setting":    {func(w *world) { w.settings.Full = 0.4 }, 3, 0},
		"a neighbour":        {func(w *world) { w.nodes["node-1"].hostLoad, w.nodes["node-2"].hostLoad = 0.9, 0.9 }, 1.5, 0},
		"a node catches up":  {func(w *world) { w.nodes["node-1"].background = 0.1 }, 1.5, 0},
		"a stalled database": {func(w *world) { w.usual.pace = 0 }, 1.5, 0},
	} {
		for _, game := range []string{"", "quiz"} {
			w := newWorld(game, 2, 20, 20, 20)
			w.seat(8, 8, 8)
			w.run(time.Minute)
			c.prepare(w)
			w.run(time.Minute)
			if d, known := w.latest.Demand, w.latest.Known; !known || math.Abs(d.Seated-c.seated) > 0.25 || math.Abs(d.Waiting-c.waiting) > 0.25 {
				t.Errorf("%s in %q: %+v, want %v and %v", name, game, d, c.seated, c.waiting)
			}
		}
	}
}

// A Go game's move seems dearer on a node that follows more shards than it leads, so the nodes' costs change with the leaderships.
func TestDemandStaysWhileLoadShiftsBetweenNodes(t *testing.T) {
	w := newWorld("", 2, 20, 12, 12)
	w.seat(4, 4, 4)
	w.watch(2 * time.Minute)
	w.nodes["node-2"].speed, w.nodes["node-3"].speed = 15, 10
	for second := range 120 {
		w.watch(time.Second)
		d := w.latest.Demand
		if math.Abs(d.Seated-1.08) > 0.02 {
			t.Fatalf("after %d s the players need %.2f nodes, want 1.08", second, d.Seated)
		}
	}
}

func TestSickNodeMakesNoTableDear(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.seat(7, 7, 7)
	w.run(2 * time.Minute)
	w.nodes["node-1"].speed = 2
	for second := range 120 {
		w.run(time.Second)
		if strings.HasPrefix(w.shortages(), "true") {
			t.Fatalf("after %d s: %s", second, w.shortages())
		}
	}
}
