package headroom

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// saturated is the utilization above which a node's players wait so much that their moves understate their demand.
	saturated = 0.9
	// outlier is the most that a node counts in the mean cost of a move, relative to the median node. A sick one must not make tables dear.
	outlier = 2
	// unknownMove is the worker's time that a script's move is assumed to take until it is measured.
	unknownMove = 25 * time.Millisecond
	// maxAccounts bounds the accounts of a budget in the log, because players choose the sizes of rooms. The tables of any other kind
	// are charged as if it had never run.
	maxAccounts = 128
)

// pool is one kind of resource on all nodes: a scripted game's workers, or what all games share. A load is a utilization, where 1 is
// saturated. Work is the load that tables would give a typical node.
type pool struct {
	game     string
	accounts []*account        // by kind
	played   map[uint64]*table // the tables that have moved; an ended one stays for up to patience, so that its whole life counts
	nodes    []*node           // by name
	shards   map[uint32]*shard
	budget   *coordpb.Budget // without shares
	prices   ledger.Prices   // of budget
}

type table struct {
	kind   ledger.Kind
	pace   float64   // average moves per second
	since  time.Time // of its first move
	paced  time.Time
	exists time.Time // when that was last checked
}

// shard is one shard's part of a pool. It stays with the shard when its leader changes.
type shard struct {
	measured float64 // average work
	owner    *node   // its leader, or the node that is about to be
	tables   int
	booked   float64 // the prices of its tables
	charged  float64 // the same with the trial charges
	expected float64 // what measured would be by the prices
	work     float64 // booked, corrected by the measured work
}

// node is one node's part of a pool.
type node struct {
	name   string
	weight int
	report *linkpb.Resource // nil = none

	other                 float64 // average load that no live table causes
	took, expected, moves float64 // fading sums: the load of its moves, what a typical node would have, and their number
	cost                  float64 // load for each unit of work
	shards                []uint32
	open                  bool // one of its shards takes new tables
	tables                int
	work, booked, charged float64 // sums over its shards
	load                  float64 // may exceed 1
	capacity, allowance   float64 // the work and the charges with which it is full
}

func (pl *pool) restore(b *coordpb.Budget) {
	pl.budget = b
	for _, m := range b.Accounts {
		a := pl.account(ledger.KindOf(m))
		a.price, a.proven, a.move = loadOf(m.Price), int(m.Proven), loadOf(m.Move)
		if m.Proven > 0 {
			a.laps = []lap{{a.price, a.proven, keptLaps * float64(a.proven)}}
		}
	}
}

// account returns the account of a kind, which may be new.
func (pl *pool) account(k ledger.Kind) *account {
	i, found := slices.BinarySearchFunc(pl.accounts, k, func(a *account, k ledger.Kind) int { return a.kind.Compare(k) })
	if !found {
		pl.accounts = slices.Insert(pl.accounts, i, &account{kind: k, shards: make(map[uint32]int), average: make(map[uint32]float64)})
	}
	return pl.accounts[i]
}

func (pl *pool) node(name string) *node {
	if i := slices.IndexFunc(pl.nodes, func(n *node) bool { return n.name == name }); i >= 0 {
		return pl.nodes[i]
	}
	return nil
}

// observe books the nodes' reports to the kinds and the shards.
func (pl *pool) observe(t tick, f Facts, census map[uint32]map[ledger.Kind]int) {
	pl.list(f)
	samples, measured := make(map[ledger.Kind]sample), make(map[uint32]float64)
	for _, n := range pl.nodes {
		pl.read(t, f, n, samples, measured)
	}
	pl.compareNodes()
	leader := func(shard uint32) *linkpb.Resource { return resource(f.Usage[f.Leaders[shard]], pl.game) }
	served := make(map[string]float64) // by node
	for _, placed := range f.Cluster.Shards {
		id, s := placed.ID, pl.shards[placed.ID]
		if leader(id) != nil {
			t.average(&s.measured, measured[id])
			served[f.Leaders[id]] += s.measured
		}
		for k := range census[id] {
			if k.In(pl.game) {
				pl.account(k).used = t.now
			}
		}
	}
	behind := func(n *node) bool { return n != nil && n.cost*served[n.name] >= saturated }
	playing, hindered := pl.countPlaying(t.now, f), slices.ContainsFunc(pl.nodes, behind)
	for _, a := range pl.accounts {
		covered, watched := a.count(t, census, leader)
		if watched > 0 {
			s := samples[a.kind]
			s.seconds, s.playing = t.seconds, min(a.tables, playing[a.kind]*a.tables/covered)
			s.exposure = t.seconds * float64(watched)
			s.playExposure = s.exposure * float64(s.playing) / float64(a.tables)
			a.learn(s, pl.charge(a), hindered)
		}
	}
	pl.publish()
	pl.book(func(shard uint32) bool { return behind(pl.node(f.Leaders[shard])) })
}

// list updates the nodes and the shards.
func (pl *pool) list(f Facts) {
	var nodes []*node
	for _, m := range f.Cluster.Members {
		n := cmp.Or(pl.node(m.Name), &node{name: m.Name, cost: 1})
		n.weight, n.report = max(1, m.Weight), resource(f.Usage[m.Name], pl.game)
		nodes = append(nodes, n)
	}
	slices.SortFunc(nodes, func(a, b *node) int { return cmp.Compare(a.name, b.name) })
	shards := make(map[uint32]*shard)
	for _, s := range f.Cluster.Shards {
		shards[s.ID] = cmp.Or(pl.shards[s.ID], new(shard))
	}
	pl.nodes, pl.shards = nodes, shards
}

// read adds a node's report to the samples of the kinds and the work of the shards. Setting a table up counts as other load, because
// it says nothing about play.
func (pl *pool) read(t tick, f Facts, n *node, samples map[ledger.Kind]sample, measured map[uint32]float64) {
	if n.report == nil {
		return
	}
	if n.report.Latest == nil { // release 0.9.0 names no tables
		if n.report.Rate == 0 || n.report.Incidental || n.report.Contended {
			return
		}
		for id, rate := range n.report.Shards {
			measured[id] += n.report.Busy / n.report.Rate * rate / n.cost
		}
		return
	}
	other, each := n.report.GetLatest(), max(1, n.report.Each)
	var took, expected, moves float64
	for _, use := range n.report.Tables {
		tb, first := pl.table(t.now, f, use)
		if tb == nil {
			continue
		}
		busy, moved := each*float64(use.Busy), each*float64(use.Moves)
		if first && pl.game == "" { // the same second may have set the table up, which costs a Go game more than many moves
			moved = 0
		}
		work := busy / n.cost * tb.paidPart(t, float64(use.Moves))
		other -= busy
		measured[uint32(game.TableID(use.Table).Shard())] += work
		s := sample{work: work * t.seconds, moves: moved * t.seconds}
		if !first {
			s.laterWork = s.work
		}
		if moved > 0 {
			s.moveWork = busy / n.cost * t.seconds
		}
		move := pl.account(tb.kind).move
		if moved > 0 && move > 0 {
			took, expected, moves = took+busy, expected+moved*move, moves+moved
		}
		s.add(samples[tb.kind])
		samples[tb.kind] = s
	}
	t.average(&n.other, other)
	if moves > 0 { // else they stay, because nothing shows that a node is slow once it has handed over its work
		kept := 1 - t.weight
		n.took, n.expected, n.moves = kept*n.took+took, kept*n.expected+expected, kept*n.moves+moves
	}
}

// table returns the live table of a report and whether this is its first move, or nil if it has never moved.
func (pl *pool) table(now time.Time, f Facts, use *linkpb.TableUse) (tb *table, first bool) {
	tb = pl.played[use.Table]
	if tb != nil || use.Moves == 0 {
		return tb, false
	}
	kind, live := f.KindOf(use.Table)
	if !live || !kind.In(pl.game) {
		return nil, false
	}
	pl.played[use.Table] = &table{kind: kind, since: now, paced: now, exists: now}
	return pl.played[use.Table], true
}

// paidPart records a table's moves per second, and returns the part of its work that it pays for.
func (tb *table) paidPart(t tick, moves float64) float64 {
	window := min(memory.Seconds(), t.now.Sub(tb.since).Seconds()+t.seconds)
	fading := func(seconds float64) float64 { return max(0, 1-seconds/window) }
	tb.pace = tb.pace*fading(t.now.Sub(tb.paced).Seconds()) + moves*(1-fading(t.seconds))
	tb.paced = t.now
	return 1 / max(1, tb.pace/float64(tb.kind.Brisk()))
}

// countPlaying counts the tables that have moved.
func (pl *pool) countPlaying(now time.Time, f Facts) map[ledger.Kind]int {
	playing := make(map[ledger.Kind]int)
	for id, tb := range pl.played {
		playing[tb.kind]++
		if now.Sub(tb.exists) < patience {
			continue
		}
		tb.exists = now
		if _, live := f.KindOf(id); !live {
			delete(pl.played, id)
		}
	}
	return playing
}

// count updates the kind's tables, and returns how many are on shards whose reports name tables. A report lags, so a new table is not watched yet.
func (a *account) count(t tick, census map[uint32]map[ledger.Kind]int, leader func(uint32) *linkpb.Resource) (covered, watched int) {
	a.tables = 0
	for id, kinds := range census {
		tables, report := kinds[a.kind], leader(id)
		if report != nil {
			a.average[id] += t.weight * (float64(tables) - a.average[id])
		}
		if report != nil && report.Latest != nil {
			covered += tables
			watched += min(tables, a.shards[id])
		}
		a.shards[id] = tables
		a.tables += tables
	}
	return covered, watched
}

// compareNodes sets each node's cost, relative to the mean of all moves. The shards' work then adds up to the nodes' load, whoever
// leads them, so that a price keeps its meaning. The fewer moves a node has served, the more it counts as typical.
func (pl *pool) compareNodes() {
	measured := slices.DeleteFunc(slices.Clone(pl.nodes), func(n *node) bool { return n.took == 0 })
	slowness := func(n *node) float64 { return n.took / n.expected }
	slices.SortStableFunc(measured, func(a, b *node) int { return cmp.Compare(slowness(a), slowness(b)) })
	var took, expected float64
	for _, n := range measured {
		if n.report != nil && n.tables > 0 {
			took += n.expected * min(slowness(n), outlier*slowness(measured[(len(measured)-1)/2]))
			expected += n.expected
		}
	}
	if expected == 0 {
		return
	}
	for _, n := range measured {
		relative := slowness(n) / (took / expected)
		n.cost = 1 + (relative-1)*min(1, n.moves/lapMoves)
	}
}

// publish derives the prices from the accounts that have the most tables, or have had some last. It forgets the other unused ones.
func (pl *pool) publish() {
	ranked := slices.Clone(pl.accounts)
	slices.SortStableFunc(ranked, func(a, b *account) int { return cmp.Or(b.tables-a.tables, b.used.Compare(a.used)) })
	left := make(map[*account]bool)
	for _, a := range ranked[min(len(ranked), maxAccounts):] {
		left[a] = true
	}
	pl.accounts = slices.DeleteFunc(pl.accounts, func(a *account) bool { return left[a] && a.tables == 0 })
	b := &coordpb.Budget{Game: pl.game, UnknownMove: pl.budget.GetUnknownMove()}
	for _, a := range pl.accounts {
		if !left[a] && (a.move > 0 || a.laps != nil) {
			b.Accounts = append(b.Accounts, a.message())
		}
	}
	for _, n := range pl.nodes {
		workers := n.report.GetWorkers()
		if workers > 0 {
			b.UnknownMove = units(unknownMove.Seconds() / float64(workers))
		}
	}
	pl.budget, pl.prices = b, ledger.Read(b)
}

// charge returns the mean charge of a kind's tables.
func (pl *pool) charge(a *account) float64 {
	return loadOf(pl.prices.Charge(a.kind, a.tables)) / float64(max(1, a.tables))
}

// book sums up the tables of each shard. Measurements shift work between the shards, and may raise its sum, but never lower it.
func (pl *pool) book(saturates func(shard uint32) bool) {
	var expected, measured float64
	for _, id := range slices.Sorted(maps.Keys(pl.shards)) {
		s := pl.shards[id]
		*s = shard{measured: s.measured}
		for _, a := range pl.accounts {
			tables := a.shards[id]
			s.tables += tables
			s.booked += a.price * float64(tables)
			s.charged += pl.charge(a) * float64(tables)
			s.expected += a.price * a.average[id]
		}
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
	for _, s := range pl.shards {
		s.work = max(0, s.booked+s.measured-activity*s.expected)
	}
}

// assign gives the shards to their owners. Unlike a node's report, the resulting load follows a shard at once.
func (p *Planner) assign(now time.Time) {
	for _, pl := range p.pools {
		for _, n := range pl.nodes {
			n.shards, n.open, n.tables, n.work, n.booked, n.charged = nil, false, 0, 0, 0, 0
		}
		for _, placed := range p.facts.Cluster.Shards {
			s := pl.shards[placed.ID]
			s.owner = cmp.Or(pl.node(p.owner(now, placed)), pl.node(placed.Replicas[0])) // the leader may no longer be a member
			n := s.owner
			n.shards, n.open, n.tables = append(n.shards, placed.ID), n.open || !placed.Retiring, n.tables+s.tables
			n.work, n.booked, n.charged = n.work+s.work, n.booked+s.booked, n.charged+s.charged
		}
		perTable := pl.perTable()
		for _, n := range pl.nodes {
			n.measure(p.facts.Full, perTable)
		}
	}
}

// open returns the nodes that take new tables.
func (pl *pool) open() []*node {
	return slices.DeleteFunc(slices.Clone(pl.nodes), func(n *node) bool { return !n.open })
}

// perTable returns the work of a typical table, which is positive.
func (pl *pool) perTable() float64 {
	work, tables := loadOf(uint32(1)), 0
	for _, id := range slices.Sorted(maps.Keys(pl.shards)) {
		work += pl.shards[id].work
		tables += pl.shards[id].tables
	}
	return work / float64(max(1, tables))
}
