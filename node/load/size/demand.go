package size

import (
	"maps"
	"slices"
	"time"

	"teahouse/node/coordinator/ledger"
	"teahouse/node/load/price"
)

const (
	// A new node takes a minute or more to help, and then stays for ShrinkAfter. So work without a price counts once it has lasted for
	// unpricedFor. What live tables take beyond their prices, as under auto-play during an outage, must last for excessFor: if their
	// players cause it, the prices follow sooner.
	unpricedFor, excessFor = 15 * time.Second, 5 * time.Minute
	// storeFull is the part of a node's room for matches or objects from which it counts as full, because they are not spread evenly.
	storeFull = 0.8
)

// Demand is how many average nodes, each filled to the full utilization, the cluster needs of its scarcest resource.
type Demand struct {
	Seated   float64 // for the work and the data that it has now
	Waiting  float64 // what the line adds
	Resource string  // for the operator, such as `the workers of the game "quiz"`; "" = nothing has a load
}

// add takes in the demand for one resource.
func (d *Demand) add(seated, waiting float64, resource func() string) {
	all := d.Seated + d.Waiting
	if seated+waiting > all {
		all, d.Resource = seated+waiting, resource()
	}
	d.Seated = max(d.Seated, seated)
	d.Waiting = all - d.Seated
}

// Use is what a Gauge needs besides the prices.
type Use struct {
	price.Facts
	Waiting      map[ledger.Kind]int // the waiting players, by the kind that they want
	Full         float64             // the utilization at which a node is full
	ShardMatches int                 // the most correspondence matches of a shard; 0 = no limit
}

// Gauge measures the demand. The zero value is ready.
type Gauge struct {
	pools map[string]*passing // by game
}

// passing is the work of a pool that may end at any moment.
type passing struct{ unpriced, excess lasting }

// Measure returns the demand. It leaves out what more nodes cannot cure: the database, and the wait for CPUs that other processes use.
func (g *Gauge) Measure(now time.Time, pools []*price.Pool, u Use) (d Demand) {
	before := g.pools
	g.pools = make(map[string]*passing)
	for _, p := range pools {
		recent := before[p.Game]
		if recent == nil {
			recent = new(passing)
		}
		g.pools[p.Game] = recent
		all := p.Total()
		seated := all.Booked + recent.excess.least(now, all.Work-all.Booked, excessFor)
		seated += recent.unpriced.least(now, all.Matches+otherWork(p), unpricedFor)
		var waiting float64
		for _, wanted := range slices.SortedFunc(maps.Keys(u.Waiting), ledger.Kind.Compare) {
			waiting += float64(u.Waiting[wanted]) * p.PerPlayer(wanted)
		}
		d.add(seated/u.Full, waiting/u.Full, p.Resource)
	}
	d.add(u.matches()/storeFull, 0, func() string { return "its room for correspondence matches" })
	d.add(u.objects()/storeFull, 0, func() string { return "its room for objects" })
	return d
}

// otherWork returns the load without a table, such as logins, chat and custom calls. It goes by the median node, because more nodes
// would not share what only a few do, such as catching up or leading the coordinator.
func otherWork(p *price.Pool) float64 {
	var loads []float64
	for _, n := range p.Nodes {
		if n.Report != nil {
			loads = append(loads, max(0, n.Other))
		}
	}
	if loads == nil {
		return 0
	}
	slices.Sort(loads)
	return loads[(len(loads)-1)/2] * float64(len(loads))
}

// matches returns how many nodes' shards the correspondence matches fill, by their number or by their memory.
func (u Use) matches() float64 {
	var shards float64
	for _, s := range u.Cluster.Shards {
		var filled float64
		if u.ShardMatches > 0 {
			filled = float64(s.Matches) / float64(u.ShardMatches)
		}
		for _, name := range s.Replicas {
			filled = max(filled, u.Usage[name].GetMatchMemory()[s.ID])
		}
		shards += filled
	}
	return shards / float64(max(1, u.Cluster.Led))
}

// objects returns how many average nodes the copies of the objects fill.
func (u Use) objects() float64 {
	var bytes, space, nodes float64
	for _, m := range u.Cluster.Members {
		if r := u.Usage[m.Name]; r.GetObjectSpace() > 0 {
			bytes, space, nodes = bytes+float64(r.ObjectBytes), space+float64(r.ObjectSpace), nodes+1
		}
	}
	return nodes * bytes / max(1, space)
}

// lasting is the recent history of a figure: oldest and lowest first.
type lasting []reading

type reading struct {
	value float64
	at    time.Time
}

// least records a value, and returns the lowest within a period.
func (l *lasting) least(now time.Time, value float64, period time.Duration) float64 {
	*l = slices.DeleteFunc(*l, func(old reading) bool { return old.value >= value || now.Sub(old.at) >= period })
	*l = append(*l, reading{value, now})
	return (*l)[0].value
}
