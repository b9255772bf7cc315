package decide

import (
	"cmp"
	"flag"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/placement"
	"teahouse/node/load/price"
)

var seeds = flag.Int("seeds", 10, "number of random clusters")

// shares lists each node's weight, and the usual tables that it may have.
func (w *world) shares() string {
	var all []string
	for _, b := range w.Shards.Headroom().Budgets {
		if b.Game != w.game {
			continue
		}
		for _, s := range b.Shares {
			each := cmp.Or(ledger.Read(b).Price(w.usual.kind), ledger.Read(b).Trial(w.usual.kind))
			all = append(all, fmt.Sprintf("%d/%.0f", s.Weight, math.Floor(float64(s.Allowance)/float64(each))))
		}
	}
	return strings.Join(all, " ")
}

func (w *world) shortages() (text string) {
	for _, s := range w.latest.Shortages {
		text += fmt.Sprint(s.Full, " ", s.Text)
	}
	return text
}

func TestShares(t *testing.T) {
	const (
		noSpare = `false would be full after losing a node, for lack of headroom in the workers of the game "quiz"`
		isFull  = `true is full: no node has headroom in the workers of the game "quiz"`
	)
	equal, fast := []float64{20, 20, 20}, []float64{1000, 1000, 1000}
	each := func(change func(*machine)) func(*world) {
		return func(w *world) {
			for _, m := range w.nodes {
				change(m)
			}
		}
	}
	for name, c := range map[string]struct {
		game            string
		speeds          []float64
		tables          []int
		prepare         func(*world)
		shares, lacking string
	}{
		"idle":            {"quiz", equal, nil, nil, "333/16 333/16 333/16", ""},
		"a trivial load":  {"quiz", fast, []int{10, 10, 10}, nil, "333/800 333/800 333/800", ""},
		"half busy":       {"quiz", equal, []int{10, 10, 10}, nil, "333/16 333/16 333/16", ""},
		"no spare node":   {"quiz", equal, []int{12, 12, 11}, nil, "333/16 333/16 333/16", noSpare},
		"full":            {"quiz", equal, []int{17, 17, 16}, nil, "333/16 333/16 333/16", isFull},
		"saturated":       {"quiz", equal, []int{40, 40, 40}, nil, "333/32 333/32 333/32", isFull},
		"a single node":   {"quiz", equal[:1], []int{12}, nil, "1000/16", ""},
		"a slow node":     {"quiz", []float64{5, 20, 20}, []int{2, 11, 11}, nil, "126/4 437/16 437/16", noSpare},
		"a slow last one": {"quiz", []float64{20, 20, 5}, []int{11, 11, 2}, nil, "437/16 437/16 126/4", noSpare},
		"a node is empty": {"quiz", equal, []int{0, 8, 8}, nil, "333/16 333/16 333/16", ""},
		"a weight":        {"quiz", equal, []int{3, 2, 2}, func(w *world) { w.cluster.Members[0].Weight = 2 }, "500/16 250/16 250/16", ""},
		"too much weight": {"quiz", equal, []int{9, 8, 7}, func(w *world) { w.cluster.Members[0].Weight = 9 }, "400/16 300/16 300/16", ""},
		"no report":       {"quiz", equal, []int{8, 8, 8}, func(w *world) { w.nodes["node-1"].silent = true }, "333/16 333/16 333/16", ""},
		"no reports":      {"quiz", equal, []int{17, 17, 17}, each(func(m *machine) { m.silent = true }), "", ""},

		"a lower setting":         {"quiz", equal, []int{10, 10, 10}, func(w *world) { w.settings.Full = 0.5 }, "333/10 333/10 333/10", isFull},
		"a light load on the CPU": {"", equal, []int{9, 9, 9}, nil, "333/16 333/16 333/16", ""},
		"full CPUs":               {"", equal, []int{17, 17, 17}, nil, "333/16 333/16 333/16", "true is full: no node has headroom in its CPU"},
		"other work of the node": {"", fast, []int{3, 3, 3}, each(func(m *machine) { m.background = 0.95 }),
			"333/97 333/97 333/97", ""},
		"a busy host": {"", fast, []int{99, 99, 99}, each(func(m *machine) { m.hostLoad = 0.95 }),
			"333/800 333/800 333/800", ""},
		"players that answer at once": {"", []float64{999}, []int{50}, func(w *world) { w.pace[1], w.pace[2] = 500, 500 }, "1000/400", ""},
	} {
		w := newWorld(c.game, 2, c.speeds...)
		w.seat(c.tables...)
		if c.prepare != nil {
			c.prepare(w)
		}
		w.watch(100 * time.Second)
		if shares, lacking := w.shares(), w.shortages(); shares != c.shares || lacking != c.lacking {
			t.Errorf("%s: %q and %q, want %q and %q", name, shares, lacking, c.shares, c.lacking)
		}
		w.settings.Overcommit = true
		w.watch(time.Second)
		if shares := w.shares(); strings.Count(shares+" ", "/0 ") != strings.Count(c.shares, "/") {
			t.Errorf("%s: with overcommit %q", name, shares)
		}
	}
}

func TestNewPlannerWaitsForFigures(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.seat(17, 17, 17)
	w.run(time.Minute)
	before := w.shares()
	w.elect()
	w.run((price.WarmUp - 1) * time.Second)
	if w.latest.Known || w.latest.Shortages != nil {
		t.Errorf("ready too early, with %q", w.shortages())
	}
	w.run(time.Second)
	if got := w.shares(); !w.latest.Known || got != before {
		t.Errorf("ready: %t, with %s, want %s", w.latest.Known, got, before)
	}
}

func TestOverloadAfterAFailureDoesNotRaiseTheLimits(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.seat(17, 17, 17)
	w.run(time.Minute)
	before := slices.Clone(w.cluster.Shards)
	w.nodes["node-3"].silent = true
	for i, s := range before {
		if s.Replicas[0] == "node-3" {
			w.cluster.Shards[i].Replicas = []string{fmt.Sprint("node-", 1+i%2)}
		}
	}
	w.watch(3 * time.Minute)
	w.nodes["node-3"].silent, w.cluster.Shards = false, before
	for range 20 {
		w.watch(time.Second)
		if got := w.shares(); strings.Count(got, "/16")+strings.Count(got, "/15") != 3 {
			t.Fatalf("after the node's return: %s", got)
		}
	}
}

func TestFillingClusterIsNotCalledFull(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.run(time.Minute)
	w.seat(9, 9, 9)
	for range 30 {
		w.run(time.Second)
		if got := w.shortages(); strings.HasPrefix(got, "true") {
			t.Fatal(got)
		}
	}
}

func TestMoveCountsAtOnce(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.seat(16, 0, 0)
	w.watch(time.Minute)
	w.plan()
	if move := w.Shards.Move(w.now, w.snapshot(), true); len(w.steps) != 1 || move != nil {
		t.Errorf("after %q: %+v", w.steps, move)
	}
}

func TestShardCountsForItsPreferredLeaderForAWhile(t *testing.T) {
	w := newWorld("quiz", 1, 20, 20)
	w.seat(5, 5)
	for _, c := range []struct {
		seconds int
		want    string
	}{{20, "[[1] [2]]"}, {1, "[[1 2]]"}} {
		for range c.seconds {
			w.now = w.now.Add(time.Second)
			f := w.gather()
			f.Leaders[2] = "node-1"
			w.Decide(w.now, f)
		}
		var shards [][]uint32
		for _, s := range w.Shards.Headroom().Budgets[0].Shares {
			shards = append(shards, s.Shards)
		}
		if got := fmt.Sprint(shards); got != c.want {
			t.Errorf("%s, want %s", got, c.want)
		}
	}
}

// Making a busy node the preferred leader of a shard that it leads already would relieve nothing.
func TestShardOfAFailedNodeMovesOnFromItsBusyLeader(t *testing.T) {
	w := newWorld("quiz", 1, 20, 20, 20)
	w.seat(7, 7, 0)
	for range 60 {
		w.now = w.now.Add(time.Second)
		w.cluster.Shards[1].Replicas = []string{"node-1", "node-2", "node-3"}
		f := w.gather()
		w.cluster.Shards[1].Replicas = []string{"node-2", "node-1", "node-3"}
		f.Cluster, f.Failed["node-2"] = w.snapshot(), "database"
		w.Decide(w.now, f)
	}
	if m := w.Shards.Move(w.now, w.snapshot(), true); m == nil || m.Step.Replicas[0].Nodes[0] != "node-3" {
		t.Errorf("with an idle node: %+v", m)
	}
	w.cluster.Members[2].Fit = false
	if m := w.Shards.Move(w.now, w.snapshot(), true); m != nil {
		t.Errorf("without a healthy node to take it: %s", m.Step.Why)
	}
}

func TestMoves(t *testing.T) {
	second := func(change func(*placement.Member, *machine)) func(*world) {
		return func(w *world) { change(&w.cluster.Members[1], w.nodes["node-2"]) }
	}
	barred := func(w *world) {
		for i := range w.cluster.Shards {
			w.cluster.Shards[i].Barred = []string{"node-2"}
		}
	}
	for name, c := range map[string]struct {
		tables  []int
		prepare func(*world)
		want    string // the nodes' loads in percent
	}{
		"all idle":             {[]int{10, 0, 0}, nil, "50 0 0"},
		"all busy":             {[]int{18, 14, 14}, nil, "90 70 70"},
		"no clear margin":      {[]int{16, 6, 14}, nil, "80 30 70"},
		"one is much busier":   {[]int{16, 2, 14}, nil, "45 45 70"},
		"the idlest gets it":   {[]int{16, 2, 0}, nil, "40 10 40"},
		"a saturated node":     {[]int{32, 8, 14}, nil, "80 100 90"},
		"a shard without load": {[]int{16, 2, 2}, func(w *world) { w.pace[1], w.pace[4] = 2, 0 }, "80 10 10"},
		"to a silent node":     {[]int{16, 2, 14}, second(func(_ *placement.Member, m *machine) { m.silent = true }), "80 10 70"},
		"to a failed node":     {[]int{16, 2, 14}, second(func(_ *placement.Member, m *machine) { m.failure = "database" }), "80 10 70"},
		"to an unfit node":     {[]int{16, 2, 14}, second(func(m *placement.Member, _ *machine) { m.Fit = false }), "80 10 70"},
		"to a probationer":     {[]int{16, 2, 14}, second(func(m *placement.Member, _ *machine) { m.Probation = "flapping" }), "80 10 70"},
		"to a barred node":     {[]int{16, 2, 14}, barred, "80 10 70"},
		"to a slow node":       {[]int{16, 1, 14}, second(func(_ *placement.Member, m *machine) { m.speed = 5 }), "80 20 70"},
		"while one is down":    {[]int{16, 14, 2}, second(func(m *placement.Member, _ *machine) { m.Fit = false }), "40 70 50"},
	} {
		w := newWorld("quiz", 2, 20, 20, 20)
		w.seat(c.tables...)
		if c.prepare != nil {
			c.prepare(w)
		}
		w.run(time.Minute)
		if got := fmt.Sprintf("%.0f %.0f %.0f", 100*w.load("node-1"), 100*w.load("node-2"), 100*w.load("node-3")); got != c.want {
			t.Errorf("%s: %s, want %s; steps %q", name, got, c.want, w.steps)
		}
	}
}

func TestShortBurstMovesNothing(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.seat(11, 0, 0)
	w.run(time.Minute)
	w.pace[1], w.pace[4] = 1.6, 1.6
	w.run(2 * time.Second)
	clear(w.pace)
	w.run(time.Minute)
	if w.steps != nil {
		t.Errorf("steps %q", w.steps)
	}
}

// A restarted node is busy with catching up, and its average shows that for a while after its shards have returned.
func TestRestartedNodeKeepsItsShards(t *testing.T) {
	w := newWorld("", 2, 200, 200, 200)
	w.seat(60, 60, 60)
	w.run(time.Minute)
	w.nodes["node-1"].background = 0.7
	for range 12 {
		w.now = w.now.Add(time.Second)
		f := w.gather()
		f.Leaders[1], f.Leaders[4] = "node-2", "node-2"
		w.Decide(w.now, f)
		w.plan()
	}
	w.nodes["node-1"].background = 0
	w.run(time.Minute)
	if w.steps != nil {
		t.Errorf("steps %q", w.steps)
	}
}

func TestAddedNodesTakeOverLoadedShards(t *testing.T) {
	for _, game := range []string{"quiz", ""} {
		w := newWorld(game, 2, 20, 20, 20)
		w.seat(16, 16, 16)
		w.run(time.Minute)
		w.add(20, 20, 20)
		w.run(time.Minute)
		if peak := w.peak(); peak > 0.41 {
			t.Errorf("%q: the busiest node has the load %.2f after %q", game, peak, w.steps)
		}
	}
}

func TestAddedNodesOnABusyHostRelieveWorkers(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.seat(16, 16, 16)
	w.add(20, 20, 20)
	for _, m := range w.nodes {
		m.hostLoad = 0.55
	}
	w.run(time.Minute)
	if peak := w.peak(); peak > 0.41 {
		t.Errorf("the busiest node has the load %.2f after %q", peak, w.steps)
	}
	steps := len(w.steps)
	w.run(10 * time.Minute)
	if len(w.steps) > steps {
		t.Errorf("later steps %q", w.steps[steps:])
	}
}

func TestNodeThatHasJustFilledGetsNoShard(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20)
	w.seat(17, 17, 0)
	w.watch(30 * time.Second)
	if w.Shards.Move(w.now, w.snapshot(), true) == nil {
		t.Fatal("the empty node gets no shard")
	}
	w.seat(17, 17, 17)
	if w.plan() {
		t.Errorf("steps %q", w.steps)
	}
}

func TestExistingReplicaBeforeACopy(t *testing.T) {
	w := newWorld("quiz", 2, 20, 20, 20, 20, 20, 20, 20)
	w.seat(16)
	var hosts []string
	for _, s := range w.cluster.Shards {
		if s.Replicas[0] == "node-1" {
			hosts = append(hosts, s.Replicas[1:]...)
		}
	}
	for _, name := range hosts {
		w.nodes[name].background = 0.2
	}
	w.run(time.Minute)
	if len(w.steps) == 0 || !slices.Contains(hosts, strings.Fields(w.steps[0])[0]) {
		t.Errorf("steps %q, but the replicas are on %v", w.steps, hosts)
	}
}

// Any steady demand converges, together with the rules that even out the counts, and then moves nothing.
func TestSteadyLoadConverges(t *testing.T) {
	for seed := range uint64(*seeds) {
		dice := rand.New(rand.NewPCG(seed, 0))
		speeds := func(n int) (all []float64) {
			for range n {
				all = append(all, []float64{5, 20, 20, 40}[dice.IntN(4)])
			}
			return all
		}
		w := newWorld([]string{"quiz", ""}[seed%2], 1+dice.IntN(4), speeds(1+dice.IntN(5))...)
		for _, s := range w.cluster.Shards {
			for range dice.IntN(1 + 30/w.cluster.Led) {
				w.start(w.usual, s.ID)
			}
			w.pace[s.ID] = 0.5 + dice.Float64()
		}
		w.cluster.Members[0].Weight = dice.IntN(3)
		w.add(speeds(dice.IntN(3))...)
		w.run(6 * time.Minute)
		w.steps = nil
		w.run(3 * time.Minute)
		if w.steps != nil {
			t.Errorf("seed %d: still moving: %q", seed, w.steps)
		}
	}
}
