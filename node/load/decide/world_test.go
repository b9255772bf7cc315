package decide

import (
	"cmp"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/placement"
	"teahouse/node/load/price"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// signalCost is the load of one signal per second on the shared resources.
const signalCost = 0.0005

// world is a cluster with one game. Every step takes effect within a second.
type world struct {
	*Planner
	latest  Decisions
	now     time.Time
	game    string // "" = a Go game
	cluster placement.Cluster
	nodes   map[string]*machine
	steps   []string

	tables  []*seated
	lastID  uint64
	line    []*style           // the tables that players wait for, oldest first
	pace    map[uint32]float64 // by shard: a factor of its tables' pace; default 1
	matches map[uint32]float64 // by shard: the load of its correspondence matches
	dice    *rand.Rand         // if set, moves come at random times
	usual   *style

	inForce  *coordpb.Headroom
	counting bool
	removed  string // a queue that the operator has removed
}

// style is how some players play.
type style struct {
	kind    ledger.Kind
	pace    float64       // a table's moves per second, if none has to wait
	effort  float64       // of a move; 1 takes a node 1/speed seconds
	opening time.Duration // without moves
	signals float64       // per second
	away    bool          // auto-play makes the moves
}

type seated struct {
	*style
	id    game.TableID
	since time.Time
}

type machine struct {
	speed      float64 // moves per second
	background float64 // load that no shard causes
	hostLoad   float64 // the node's wait for a CPU that other processes use
	silent     bool
	failure    string
	busy       float64 // average
}

// newWorld has a node of each speed, with led shards each.
func newWorld(game string, led int, speeds ...float64) *world {
	w := &world{
		now: time.Unix(1000, 0), game: game, cluster: placement.Cluster{Led: led, Replicas: 3},
		nodes: make(map[string]*machine), pace: make(map[uint32]float64), matches: make(map[uint32]float64),
	}
	w.elect()
	w.usual = w.style("usual", 2, 1)
	w.add(speeds...)
	for w.plan() {
	}
	w.steps = nil
	return w
}

// elect gives the coordinator a new leader.
func (w *world) elect() { w.Planner = New(Settings{Full: 0.8, ShrinkAfter: 10 * time.Minute}) }

func (w *world) add(speeds ...float64) {
	for _, speed := range speeds {
		name := fmt.Sprint("node-", len(w.nodes)+1)
		w.nodes[name] = &machine{speed: speed}
		w.cluster.Members = append(w.cluster.Members, placement.Member{Name: name, Fit: true})
	}
}

func (w *world) style(queue string, seats uint32, pace float64) *style {
	return &style{kind: ledger.Kind{Game: cmp.Or(w.game, "go"), Queue: queue, Version: 1, Seats: seats}, pace: pace, effort: 1}
}

func (w *world) start(s *style, shard uint32) {
	w.lastID++
	w.tables = append(w.tables, &seated{s, game.MakeTableID(game.GroupID(shard), w.lastID), w.now})
}

func (w *world) end(s *style) {
	w.tables = slices.DeleteFunc(w.tables, func(t *seated) bool { return t.style == s })
}

// arrive adds the players of some tables to the line.
func (w *world) arrive(s *style, tables int) {
	w.line = append(w.line, slices.Repeat([]*style{s}, tables)...)
}

func (w *world) census(shard uint32) map[ledger.Kind]int {
	census := make(map[ledger.Kind]int)
	for _, t := range w.tables {
		if uint32(t.id.Shard()) == shard {
			census[t.kind]++
		}
	}
	return census
}

func (w *world) count(shards ...uint32) (n int) {
	for _, t := range w.tables {
		if slices.Contains(shards, uint32(t.id.Shard())) {
			n++
		}
	}
	return n
}

// admit seats the line as the coordinator's state does, but strictly in order.
func (w *world) admit() {
	for len(w.line) > 0 {
		b := &coordpb.Budget{Shares: []*coordpb.Share{{Shards: []uint32{uint32(1 + len(w.tables)%len(w.cluster.Shards))}}}}
		for _, b = range w.inForce.GetBudgets() { // the last is the game's
		}
		open := slices.DeleteFunc(slices.Clone(b.Shares), func(s *coordpb.Share) bool { return !w.fits(ledger.Read(b), s) })
		if len(open) == 0 {
			return
		}
		share := slices.MinFunc(open, func(a, b *coordpb.Share) int {
			return w.count(a.Shards...)*int(b.Weight) - w.count(b.Shards...)*int(a.Weight)
		})
		w.start(w.line[0], slices.MinFunc(share.Shards, func(a, b uint32) int { return w.count(a) - w.count(b) }))
		w.line = w.line[1:]
	}
}

func (w *world) fits(prices ledger.Prices, s *coordpb.Share) bool {
	if s.Allowance == 0 {
		return s.Limit == 0 || w.count(s.Shards...) < int(s.Limit)
	}
	all, used := make(map[ledger.Kind]int), uint64(0)
	for _, t := range w.tables {
		all[t.kind]++
	}
	for _, id := range s.Shards {
		for kind, n := range w.census(id) {
			used += uint64(n) * prices.Charge(kind, all[kind]) / uint64(all[kind])
		}
	}
	return used+min(max(1, prices.Need(w.line[0].kind)), uint64(s.Allowance)) <= uint64(s.Allowance)
}

// seat gives the shards of each node tables, in the order of the nodes.
func (w *world) seat(tables ...int) {
	for i, n := range tables {
		var led []uint32
		for _, s := range w.cluster.Shards {
			if s.Replicas[0] == w.cluster.Members[i].Name {
				led = append(led, s.ID)
			}
		}
		for j, id := range led {
			for w.count(id) < (n+j)/len(led) {
				w.start(w.usual, id)
			}
		}
	}
}

// rate returns a table's moves per second if each has to wait for some seconds.
func (w *world) rate(t *seated, wait float64) float64 {
	pace := t.pace
	if factor, set := w.pace[uint32(t.id.Shard())]; set {
		pace *= factor
	}
	if w.now.Sub(t.since) <= t.opening {
		return 0
	}
	return pace / (1 + pace*wait)
}

func (w *world) led(name string) []*seated {
	return slices.DeleteFunc(slices.Clone(w.tables), func(t *seated) bool { return w.cluster.Shards[t.id.Shard()-1].Replicas[0] != name })
}

func (w *world) served(m *machine, tables []*seated, wait float64) float64 {
	load := m.background
	for _, t := range tables {
		load += w.rate(t, wait) * t.effort / m.speed
	}
	return load
}

// load is what a node's shards ask of it.
func (w *world) load(name string) float64 { return w.served(w.nodes[name], w.led(name), 0) }

// report returns a node's report on the last second.
func (w *world) report(name string) *linkpb.Usage {
	m, tables, wait := w.nodes[name], w.led(name), 0.0
	for w.served(m, tables, wait) > 1+1e-9 {
		wait = 0.01 + 1.02*wait
	}
	r := &linkpb.Resource{Game: w.game, Name: "CPU", Latest: new(m.background)}
	for _, t := range tables {
		moves := w.rate(t, wait)
		if w.dice != nil {
			moves = poisson(w.dice, moves)
		}
		if busy := moves * t.effort / m.speed; moves > 0 {
			r.Tables = append(r.Tables, &linkpb.TableUse{Table: uint64(t.id), Busy: float32(busy), Moves: float32(moves), Unattended: t.away})
			*r.Latest += busy
		} else if w.now.Sub(t.since) <= time.Second { // it has been set up
			r.Tables = append(r.Tables, &linkpb.TableUse{Table: uint64(t.id), Busy: 1e-6})
		}
	}
	for _, s := range w.cluster.Shards {
		if busy := w.matches[s.ID]; busy > 0 && s.Replicas[0] == name {
			r.Tables = append(r.Tables, &linkpb.TableUse{Table: uint64(game.MakeTableID(game.GroupID(s.ID), 1<<30)), Busy: float32(busy), Moves: 1})
			*r.Latest += busy
		}
	}
	weight := 1 - math.Exp(-1/price.Memory.Seconds())
	m.busy += weight * (min(1, *r.Latest) - m.busy)
	r.Busy = m.busy
	shared := r
	u := &linkpb.Usage{Resources: []*linkpb.Resource{r}}
	if w.game != "" {
		r.Workers, shared = 1, &linkpb.Resource{Name: "CPU", Latest: new(0.0)}
		u.Resources = []*linkpb.Resource{shared, r}
	}
	for _, t := range tables {
		if t.signals > 0 {
			busy := t.signals * signalCost
			shared.Tables = append(shared.Tables, &linkpb.TableUse{Table: uint64(t.id), Busy: float32(busy), Signals: float32(t.signals), Unattended: t.away})
			*shared.Latest += busy
		}
	}
	if m.hostLoad > shared.Busy {
		shared.Name, shared.Contended, shared.Waiting, shared.Busy = "CPU wait", true, m.hostLoad-shared.Busy, m.hostLoad
	}
	return u
}

func poisson(dice *rand.Rand, mean float64) (n float64) {
	for sum := dice.ExpFloat64(); sum < mean; sum += dice.ExpFloat64() {
		n++
	}
	return n
}

func (w *world) peak() (peak float64) {
	for name := range w.nodes {
		peak = max(peak, w.load(name))
	}
	return peak
}

func (w *world) run(d time.Duration) {
	for end := w.now.Add(d); w.now.Before(end); {
		w.watch(time.Second)
		w.plan()
	}
}

// watch lets time pass without any step.
func (w *world) watch(d time.Duration) {
	for end := w.now.Add(d); w.now.Before(end); {
		w.now = w.now.Add(time.Second)
		w.latest = w.Decide(w.now, w.gather())
		w.inForce = w.latest.Headroom
		w.admit()
	}
}

func (w *world) gather() Facts {
	f := Facts{Failed: make(map[string]string), Waiting: make(map[ledger.Kind]int), Counting: w.counting}
	f.Facts = price.Facts{
		Cluster: w.snapshot(), Leaders: make(map[uint32]string), Usage: make(map[string]*linkpb.Usage), Tables: w.census, InForce: w.inForce,
		Offers: func(k ledger.Kind) bool { return k.Queue != w.removed },
		KindOf: func(id uint64) (ledger.Kind, bool) {
			if i := slices.IndexFunc(w.tables, func(t *seated) bool { return uint64(t.id) == id }); i >= 0 {
				return w.tables[i].kind, true
			}
			return ledger.Kind{}, false
		},
	}
	for _, s := range w.line {
		f.Waiting[s.kind] += int(s.kind.Seats)
	}
	for _, s := range w.cluster.Shards {
		f.Leaders[s.ID] = s.Replicas[0]
	}
	for _, member := range w.cluster.Members {
		m := w.nodes[member.Name]
		f.Failed[member.Name] = m.failure
		if u := w.report(member.Name); !m.silent {
			f.Usage[member.Name] = u
		}
	}
	return f
}

func (w *world) snapshot() placement.Cluster {
	c := w.cluster
	c.Shards = slices.Clone(c.Shards)
	for i, s := range c.Shards {
		c.Shards[i].Tables = w.count(s.ID)
	}
	return c
}

// plan takes one step as the coordinator's leader does, and reports whether there was one.
func (w *world) plan() bool {
	c := w.snapshot()
	w.Shards.MarkOverloads(c)
	step := placement.Next(c)
	if step.Empty() {
		move := w.Shards.Move(w.now, c, step.Why == "")
		if move == nil {
			return false
		}
		step = move.Step
		w.Shards.Moved(w.now, move)
	}
	w.steps = append(w.steps, step.Why)
	for _, r := range step.Replicas {
		switch {
		case r.Group == 0:
			w.cluster.Voters = r.Nodes
		case r.Group > w.cluster.Last:
			w.cluster.Last = r.Group
			w.cluster.Shards = append(w.cluster.Shards, placement.Shard{ID: r.Group, Replicas: r.Nodes})
		default:
			w.cluster.Shards[r.Group-1].Replicas = r.Nodes
		}
	}
	return true
}
