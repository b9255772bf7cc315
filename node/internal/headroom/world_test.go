package headroom

import (
	"fmt"
	"math"
	"slices"
	"time"

	"teahouse/node/placement"
	"teahouse/pkg/link/linkpb"
)

// world is a cluster with one game under a steady demand. Every step takes effect within a second.
type world struct {
	Planner
	now     time.Time
	game    string
	cluster placement.Cluster
	nodes   map[string]*machine
	tables  map[uint32]int     // by shard
	pace    map[uint32]float64 // by shard: operations per second of a table; default 1
	steps   []string
}

type machine struct {
	speed      float64 // operations per second
	background float64 // load that no shard causes
	hostLoad   float64 // with a scripted game: the node's wait for a CPU that other processes use
	silent     bool
	failure    string
	report     linkpb.Resource
}

// newWorld has a node of each speed, with led shards each.
func newWorld(game string, led int, speeds ...float64) *world {
	w := &world{
		now: time.Unix(1000, 0), game: game, cluster: placement.Cluster{Led: led, Replicas: 3},
		nodes: make(map[string]*machine), tables: make(map[uint32]int), pace: make(map[uint32]float64),
	}
	w.add(speeds...)
	for w.plan() {
	}
	w.steps = nil
	return w
}

func (w *world) add(speeds ...float64) {
	for _, speed := range speeds {
		name := fmt.Sprint("node-", len(w.nodes)+1)
		w.nodes[name] = &machine{speed: speed, report: linkpb.Resource{Game: w.game, Name: "CPU"}}
		w.cluster.Members = append(w.cluster.Members, placement.Member{Name: name, Fit: true})
	}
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
			w.tables[id] = (n + j) / len(led)
		}
	}
}

func (w *world) rate(shard uint32) float64 {
	if pace, set := w.pace[shard]; set {
		return pace * float64(w.tables[shard])
	}
	return float64(w.tables[shard])
}

// load is what a node's shards ask of it.
func (w *world) load(name string) float64 {
	load := w.nodes[name].background
	for _, s := range w.cluster.Shards {
		if s.Replicas[0] == name {
			load += w.rate(s.ID) / w.nodes[name].speed
		}
	}
	return load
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
		w.Observe(w.now, w.gather())
	}
}

func (w *world) gather() Facts {
	f := Facts{
		Cluster: w.snapshot(), Leaders: make(map[uint32]string), Usage: make(map[string]*linkpb.Usage), Failed: make(map[string]string),
		Tables: func(shard uint32, _ string) int { return w.tables[shard] },
	}
	weight := 1 - math.Exp(-1/memory.Seconds())
	for name, m := range w.nodes {
		load, rate := w.load(name), 0.0
		m.report.Shards = make(map[uint32]float64)
		for _, s := range w.cluster.Shards {
			if s.Replicas[0] == name {
				f.Leaders[s.ID] = name
				m.report.Shards[s.ID] = w.rate(s.ID) / max(1, load)
				rate += m.report.Shards[s.ID]
			}
		}
		m.report.Busy += weight * (min(1, load) - m.report.Busy)
		m.report.Rate += weight * (rate - m.report.Rate)
		f.Failed[name] = m.failure
		if !m.silent {
			f.Usage[name] = &linkpb.Usage{Resources: []*linkpb.Resource{&m.report}}
		}
		if m.hostLoad > 0 {
			wait := &linkpb.Resource{Name: "CPU wait", Busy: m.hostLoad, Contended: true, Rate: m.report.Rate, Shards: m.report.Shards}
			f.Usage[name].Resources = append(f.Usage[name].Resources, wait)
		}
	}
	return f
}

func (w *world) snapshot() placement.Cluster {
	c := w.cluster
	c.Shards = slices.Clone(c.Shards)
	for i, s := range c.Shards {
		c.Shards[i].Tables = w.tables[s.ID]
	}
	return c
}

// plan takes one step as the coordinator's leader does, and reports whether there was one.
func (w *world) plan() bool {
	c := w.snapshot()
	w.MarkOverloads(c)
	step := placement.Next(c)
	if step.Empty() {
		move := w.Move(w.now, c, step.Why == "")
		if move == nil {
			return false
		}
		step = move.Step
		w.Moved(w.now, move)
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
