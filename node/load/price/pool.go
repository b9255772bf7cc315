package price

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/pkg/cluster/link/linkpb"
)

const (
	// saturated is the utilization above which a node's players wait so much that their moves understate their demand.
	saturated = 0.9
	// unknownMove is the worker's time that a script's move is assumed to take until it is measured.
	unknownMove = 25 * time.Millisecond
	// forgotten is an average number of tables that no longer counts.
	forgotten = 0.001
	// MaxAccounts bounds the accounts of a budget in the log, because players choose the sizes of rooms. The tables of any other kind
	// are charged as if it had never run.
	MaxAccounts = 128
)

// Pool is one kind of resource on all nodes: a scripted game's workers, or what all games share. A load is a utilization, where 1 is
// saturated. Work is the load that tables would give a typical node. Other packages only read a pool.
type Pool struct {
	Game   string
	Nodes  []*Node // by name
	Shards map[uint32]*Shard
	Budget *coordpb.Budget // without shares
	Prices ledger.Prices   // of Budget

	accounts []*account        // by kind
	played   map[uint64]*table // the tables that have begun to play; an ended one stays for up to patience, so that its whole life counts
}

// Shard is one shard's part of a pool. It stays with the shard when its leader changes.
type Shard struct {
	Tables  int     // live ones
	Booked  float64 // their prices
	Charged float64 // the same with the trial charges
	Work    float64 // Booked, corrected by their measured work
	Matches float64 // the average work of its correspondence matches, which have no price

	measured float64 // the average work of its live tables, attended or not
	expected float64 // what measured would be by the prices
}

// Node is one node's part of a pool.
type Node struct {
	Name   string
	Report *linkpb.Resource // nil = none
	Other  float64          // the average load that neither a live table in play nor a match causes
	Cost   float64          // the load for each unit of work

	took, expected, moves float64 // fading sums: the load of its moves, what a typical node would have, and their number
}

func (p *Pool) restore(now time.Time, b *coordpb.Budget) {
	p.Budget = b
	for _, m := range b.Accounts {
		a := p.account(ledger.KindOf(m))
		a.adopt(Load(m.Price), Load(m.Move), int(m.Proven), false)
		a.used = now
	}
}

// account returns the account of a kind, which may be new.
func (p *Pool) account(k ledger.Kind) *account {
	i, found := slices.BinarySearchFunc(p.accounts, k, func(a *account, k ledger.Kind) int { return a.kind.Compare(k) })
	if !found {
		p.accounts = slices.Insert(p.accounts, i, &account{kind: k, average: make(map[uint32]float64)})
	}
	return p.accounts[i]
}

// observe books the nodes' reports to the kinds and the shards.
func (p *Pool) observe(t tick, f Facts, census map[uint32]map[ledger.Kind]int) {
	p.list(f)
	seen := newReading()
	for _, n := range p.Nodes {
		p.read(t, f, n, seen)
	}
	p.compareNodes(f)
	reported := make(map[uint32]bool)           // by shard
	served := make(map[string]float64)          // by node
	tables := make(map[*account]map[uint32]int) // by shard
	for _, placed := range f.Cluster.Shards {
		id, s := placed.ID, p.Shards[placed.ID]
		reported[id] = resource(f.Usage[f.Leaders[id]], p.Game) != nil
		if reported[id] {
			t.average(&s.measured, seen.live[id])
			t.average(&s.Matches, seen.matches[id])
			served[f.Leaders[id]] += s.measured + s.Matches
		}
		for k, n := range census[id] {
			if !k.In(p.Game) {
				continue
			}
			a := p.account(k)
			if tables[a] == nil {
				tables[a] = make(map[uint32]int)
			}
			tables[a][id], a.used = n, t.now
		}
	}
	behind := make(map[string]bool)
	for _, n := range p.Nodes {
		if n.Cost*served[n.Name] >= saturated {
			behind[n.Name] = true
		}
	}
	playing := p.countPlaying(t.now, f)
	for _, a := range p.accounts {
		covered, watched := a.count(t, tables[a], reported)
		if a.tables > 0 && a.laps == nil {
			p.inherit(t.now, a, f.Offers)
		}
		if watched > 0 {
			s := seen.samples[a.kind]
			s.seconds, s.playing = t.seconds, min(a.tables, playing[a.kind]*a.tables/covered)
			s.exposure = t.seconds * float64(watched)
			s.playExposure = s.exposure * float64(s.playing) / float64(a.tables)
			a.learn(s, p.charge(a), len(behind) > 0)
		}
	}
	p.publish()
	p.book(func(shard uint32) bool { return behind[f.Leaders[shard]] })
}

// list updates the nodes and the shards.
func (p *Pool) list(f Facts) {
	var nodes []*Node
	for _, m := range f.Cluster.Members {
		n := &Node{Name: m.Name, Cost: 1}
		if i := slices.IndexFunc(p.Nodes, func(old *Node) bool { return old.Name == m.Name }); i >= 0 {
			n = p.Nodes[i]
		}
		n.Report = resource(f.Usage[m.Name], p.Game)
		nodes = append(nodes, n)
	}
	slices.SortFunc(nodes, func(a, b *Node) int { return cmp.Compare(a.Name, b.Name) })
	shards := make(map[uint32]*Shard)
	for _, s := range f.Cluster.Shards {
		shards[s.ID] = cmp.Or(p.Shards[s.ID], new(Shard))
	}
	p.Nodes, p.Shards = nodes, shards
}

// count updates the kind's tables from their numbers by shard, and returns how many are on shards with a report. A report lags, so a
// new table is not watched yet.
func (a *account) count(t tick, shards map[uint32]int, reported map[uint32]bool) (covered, watched int) {
	for id, average := range a.average {
		if _, exists := reported[id]; !exists || shards[id] == 0 && average < forgotten {
			delete(a.average, id)
		} else if reported[id] {
			a.average[id] -= t.weight * average
		}
	}
	a.tables = 0
	for id, tables := range shards {
		a.tables += tables
		if reported[id] {
			a.average[id] += t.weight * float64(tables)
			covered += tables
			watched += min(tables, a.shards[id])
		}
	}
	a.shards = shards
	return covered, watched
}

// publish derives the prices from the accounts that have the most tables, or have had some last. It forgets the other unused ones.
func (p *Pool) publish() {
	ranked := slices.Clone(p.accounts)
	slices.SortStableFunc(ranked, func(a, b *account) int { return cmp.Or(b.tables-a.tables, b.used.Compare(a.used)) })
	left := make(map[*account]bool)
	for _, a := range ranked[min(len(ranked), MaxAccounts):] {
		left[a] = true
	}
	p.accounts = slices.DeleteFunc(p.accounts, func(a *account) bool { return left[a] && a.tables == 0 })
	b := &coordpb.Budget{Game: p.Game, UnknownMove: p.Budget.GetUnknownMove()}
	for _, a := range p.accounts {
		if !left[a] && (a.move > 0 || a.laps != nil) {
			b.Accounts = append(b.Accounts, a.message())
		}
	}
	for _, n := range p.Nodes {
		workers := n.Report.GetWorkers()
		if workers > 0 {
			b.UnknownMove = Units(unknownMove.Seconds() / float64(workers))
		}
	}
	p.Budget, p.Prices = b, ledger.Read(b)
}

// charge returns the mean charge of a kind's tables.
func (p *Pool) charge(a *account) float64 {
	return Load(p.Prices.Charge(a.kind, a.tables)) / float64(max(1, a.tables))
}

// book sums up the tables of each shard. Measurements shift work between the shards, and may raise its sum, but never lower it.
func (p *Pool) book(saturates func(shard uint32) bool) {
	for _, s := range p.Shards {
		*s = Shard{measured: s.measured, Matches: s.Matches}
	}
	for _, a := range p.accounts {
		charge := p.charge(a)
		for id, tables := range a.shards {
			p.Shards[id].Add(&Shard{Tables: tables, Booked: a.price * float64(tables), Charged: charge * float64(tables)})
		}
		for id, tables := range a.average {
			p.Shards[id].expected += a.price * tables
		}
	}
	var expected, measured float64
	for _, id := range slices.Sorted(maps.Keys(p.Shards)) {
		s := p.Shards[id]
		if saturates(id) {
			s.expected = min(s.expected, s.measured)
		}
		expected += s.expected
		measured += s.measured
	}
	activity := 1.0
	if measured < expected {
		activity = measured / expected
	}
	for _, s := range p.Shards {
		s.Work = max(0, s.Booked+s.measured-activity*s.expected)
	}
}

// Add adds another shard's tables and work.
func (s *Shard) Add(o *Shard) {
	s.Tables += o.Tables
	s.Booked += o.Booked
	s.Charged += o.Charged
	s.Work += o.Work
	s.Matches += o.Matches
}

// Total returns the sum of all shards.
func (p *Pool) Total() (sum Shard) {
	for _, id := range slices.Sorted(maps.Keys(p.Shards)) {
		sum.Add(p.Shards[id])
	}
	return sum
}

// PerPlayer returns the work that a player who waits for a kind of table will cause; 0 = unknown.
func (p *Pool) PerPlayer(wanted ledger.Kind) float64 {
	const few = 0.05   // without any tables, all its kinds count alike
	wanted.Version = 0 // a new one has no account before its first table
	var work, players float64
	for _, a := range p.accounts {
		if a.kind.Like(wanted) && a.proven > 0 {
			tables := float64(a.tables) + few
			work += tables * a.price
			players += tables * float64(max(1, cmp.Or(a.kind.Seats, a.kind.Brisk())-a.kind.Bots))
		}
	}
	if players == 0 {
		return 0
	}
	return work / players
}

// Commonest returns the kind with the most tables, and their number.
func (p *Pool) Commonest() (kind ledger.Kind, tables int) {
	if len(p.accounts) == 0 {
		return ledger.Kind{Game: p.Game}, 0
	}
	common := slices.MaxFunc(p.accounts, func(a, b *account) int { return a.tables - b.tables })
	return common.kind, common.tables
}

// Resource names, for the operator, what is short on the busiest node.
func (p *Pool) Resource() string {
	if p.Game != "" {
		return fmt.Sprintf("the workers of the game %q", p.Game)
	}
	busiest := slices.MaxFunc(p.Nodes, func(a, b *Node) int { return cmp.Compare(a.Report.GetBusy(), b.Report.GetBusy()) })
	return "its " + busiest.Report.GetName()
}
