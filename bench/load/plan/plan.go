package plan

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"teahouse/bench/report"
)

// Load is the workload to plan for.
type Load struct {
	Players int           `json:"players"` // concurrent seated players
	Pace    time.Duration `json:"pace"`    // between two moves of one player
	Cores   int           `json:"cores"`   // CPU cores per machine
	Use     float64       `json:"use"`     // maximum CPU utilization while one machine of each kind is down
	// Fill is the share of a found capacity that the nodes may use while one is down; 0 = all. Cores and Use then size only the gateways.
	Fill float64 `json:"fill,omitempty"`

	MaxTables      int `json:"max_tables,omitempty"`       // the nodes' --max-tables; 0 = ClusterTables
	MaxShardTables int `json:"max_shard_tables,omitempty"` // their --max-shard-tables; 0 = the default
	// RaiseLimits makes a MaxTables of 0 stand for as many tables as the coordinator has been measured with.
	RaiseLimits bool `json:"raise_limits,omitempty"`

	Matches         int `json:"matches,omitempty"`           // open correspondence matches
	MaxShardMatches int `json:"max_shard_matches,omitempty"` // the nodes' --max-shard-matches; 0 = the default

	// The game's sizes in bytes; 0 = as small as those of mahjong.
	StateBytes int `json:"state_bytes,omitempty"`
	ViewBytes  int `json:"view_bytes,omitempty"` // of one seat
}

// The programs' default limits, which a plan must respect.
const (
	ShardTables    = 4096    // tables per shard; twice as many if its node leads only one shard
	ShardsPerNode  = 2       // shards led per node in a new cluster
	ClusterTables  = 100_000 // tables per cluster
	GatewayClients = 50_000  // clients per gateway
)

const (
	minNodes    = 3 // with fewer, play stalls while a node restarts
	minGateways = 2
	full        = 0.8 // fraction of a limit that a plan may use
)

// Plan is the estimate for a load. Apart from Clusters and Load, its figures are for one cluster.
type Plan struct {
	Clusters   int     `json:"clusters"`
	Load       Load    `json:"load"`
	MovesPerS  float64 `json:"moves_per_s"`
	HandsPerS  float64 `json:"hands_per_s"`
	Tables     int     `json:"tables"`
	Nodes      int     `json:"nodes"`
	Shards     int     `json:"shards"`
	NodeCores  float64 `json:"node_cores"` // cores in use per node while all are up
	NodeMB     float64 `json:"node_mb"`
	Gateways   int     `json:"gateways"`
	GateCores  float64 `json:"gateway_cores"`
	GateMB     float64 `json:"gateway_mb"`
	DataCores  float64 `json:"database_cores"`
	DataMB     float64 `json:"database_mb"`
	QueriesS   float64 `json:"queries_per_s"`
	ArchiveGB  float64 `json:"archives_gb_per_day"`
	ClientMbit float64 `json:"gateways_mbit_per_s"`
	RaftMbit   float64 `json:"raft_mbit_per_s"`
	LogMB      float64 `json:"node_log_mb_per_s"`
	Syncs      float64 `json:"node_syncs_per_s"`
	PauseMS    float64 `json:"failover_pause_ms"` // 0 = not measured
	Beyond     float64 `json:"times_measured"`    // the move rate as a multiple of the highest measured one

	// A plan from a search has the part of ClientMbit that is with clients, and names the rows that the search has not measured.
	ClientsOnlyMbit float64  `json:"clients_mbit_per_s,omitempty"`
	Unmeasured      []string `json:"unmeasured,omitempty"`

	// The players that the nodes can serve, with all up and with one down.
	Holds          int `json:"holds_players"`
	HoldsWithSpare int `json:"holds_players_with_one_down"`

	costs    Costs
	matches  matchCosts
	ceiling  ceiling
	nodesFor string // what sets the number of nodes
}

// Make computes the plan for a load from unit costs.
func Make(c Costs, l Load) (p Plan, err error) {
	if l.Players < 1 || l.Pace <= 0 || l.Cores < 1 || !(l.Use > 0 && l.Use <= 1) {
		return p, errors.New("plan: --players, --pace and --cores must be positive, and --use between 0 and 1")
	}
	if l.MaxTables < 0 || l.MaxShardTables < 0 {
		return p, errors.New("plan: --max-tables and --max-shard-tables must be positive")
	}
	if err := cmp.Or(l.checkSizes(), l.checkMatches()); err != nil {
		return p, err
	}
	p = Plan{Load: l, costs: c, ceiling: knownCeiling()}
	p.Clusters = int(float64(l.Players-1)/c.playersPerTable())/l.tablesPerCluster(p.ceiling) + 1
	l.Players, l.Matches = p.players(), (l.Matches+p.Clusters-1)/p.Clusters
	p.Tables, p.MovesPerS = int(math.Ceil(float64(l.Players)/c.playersPerTable())), float64(l.Players)/l.Pace.Seconds()
	p.HandsPerS, p.Beyond = p.MovesPerS/c.MovesPerHand, p.MovesPerS/max(c.MovesPerS, c.Batched.MovesPerS, c.Large.MovesPerS)
	if c.found != nil {
		p.Beyond = p.MovesPerS / c.found.MovesPerS
	}
	sizes := l.sizes(c.MovesPerHand)
	room := float64(l.Cores) * l.Use // usable cores per machine

	// The remaining machines must carry the load while one of each kind is down.
	if room <= c.NodeIdle || room <= c.GatewayIdle {
		return p, errors.New("plan: the idle load alone exceeds the CPU budget; increase --cores or --use")
	}
	byWork := math.Ceil(p.MovesPerS/c.movesPerNode(l)) + 1
	tablesEach := full * ShardsPerNode * float64(cmp.Or(l.MaxShardTables, ShardTables))
	byTables := math.Ceil(float64(p.Tables)/tablesEach) + 1
	p.Nodes = int(max(minNodes, byWork, byTables, l.nodesForMatches()))
	switch float64(p.Nodes) {
	case minNodes:
		p.nodesFor = "failover"
	case byWork:
		p.nodesFor = "CPU"
		if c.found != nil {
			p.nodesFor = "the measured capacity"
		}
	case byTables:
		p.nodesFor = "--max-shard-tables"
	default:
		p.nodesFor = "the shards' limits on matches"
	}
	each := min(c.movesPerNode(l)*l.Pace.Seconds(), tablesEach*c.playersPerTable())
	p.Holds, p.HoldsWithSpare = int(each*float64(p.Nodes)), int(each*float64(p.Nodes-1))
	p.Shards = ShardsPerNode * p.Nodes
	p.matches = l.matchCosts(p.Nodes)
	rate := p.MovesPerS / float64(p.Nodes)
	p.NodeCores = c.nodeCPU().at(rate) + c.NodeIdle
	p.NodeMB = c.NodeMB + float64(p.Tables)*(c.TableKB+sizes.tableBytes/1000)/1000/float64(p.Nodes-1) + p.matches.memoryMB
	p.PauseMS = c.pause(float64(l.Players)/float64(p.Nodes), rate)

	work := p.MovesPerS*c.gatewayMoveUS()/1e6 + float64(l.Players)*c.ClientUS/1e6
	byWork = math.Ceil(work/(room-c.GatewayIdle)) + 1
	byClients := math.Ceil(float64(l.Players)/(full*GatewayClients)) + 1
	p.Gateways = int(max(minGateways, byWork, byClients, c.found.gateways(p.MovesPerS)))
	p.GateCores = work/float64(p.Gateways) + c.GatewayIdle
	p.GateMB = c.GatewayMB + float64(l.Players)*c.ClientKB/1000/float64(p.Gateways-1)

	p.DataCores, p.DataMB = p.MovesPerS*c.DatabaseMoveUS/1e6+c.DatabaseIdle, c.DatabaseMB
	p.QueriesS, p.ArchiveGB = p.HandsPerS*c.QueriesPerHand, p.HandsPerS*c.ArchiveBytes*86400/1e9
	p.ClientMbit = p.MovesPerS * (c.GatewayBytes + sizes.gatewayBytes) * 8 / 1e6
	p.RaftMbit = (c.curve(c.RaftBytes, c.Batched.RaftBytes, c.Batched.MovesPerS, 0.5).at(rate) + rate*sizes.raftBytes) * float64(p.Nodes) * 8 / 1e6
	p.LogMB = (c.curve(c.LogBytes, c.Batched.LogBytes, c.Batched.MovesPerS, 0.5).at(rate) + rate*sizes.logBytes) / 1e6
	p.Syncs = c.curve(c.Syncs, c.Batched.Syncs, c.Batched.MovesPerS, 0).at(rate)
	if c.found != nil {
		p.ClientsOnlyMbit = p.ClientMbit / 2
		for _, row := range p.Rows() {
			if !c.found.measured(row[0]) {
				p.Unmeasured = append(p.Unmeasured, row[0])
			}
		}
	}
	return p, nil
}

// Rows returns the plan as table rows: resource, amount and explanation.
func (p Plan) Rows() [][3]string {
	n := report.Number
	rows := [][3]string{
		p.nodesRow(),
		{"memory per node", n(p.NodeMB) + " MB", fmt.Sprintf("%d tables, each replicated on three nodes", p.Tables)},
		{"disk per node", n(p.LogMB) + " MB/s", fmt.Sprintf("about %s fsyncs per second", n(p.Syncs))},
		p.coordinatorRow(),
		{"shards", fmt.Sprint(p.Shards), "created automatically, two per node"},
		p.pauseRow(),
		{"gateways", fmt.Sprintf("%d with %d cores", p.Gateways, p.Load.Cores), n(p.GateCores) + " cores in use on each"},
		{"memory per gateway", n(p.GateMB) + " MB", "TLS clients, including those of one failed gateway"},
		{"database", fmt.Sprintf("%s cores, %s MB or more", n(p.DataCores), n(p.DataMB)), fmt.Sprintf("%s hands and %s queries per second", n(p.HandsPerS), n(p.QueriesS))},
		p.databaseSizeRow(),
		{"hand archives", n(p.ArchiveGB) + " GB per day", "at this load all day"},
		{"total gateway network", n(p.ClientMbit) + " Mbit/s", "in and out, to clients and nodes"},
		{"network between nodes", n(p.RaftMbit) + " Mbit/s", "in the shards' Raft logs"},
	}
	if p.costs.found != nil {
		rows = append(rows, [3]string{clientsRow, n(p.ClientsOnlyMbit) + " Mbit/s", "in and out"})
	}
	rows = append(rows, p.matches.rows()...)
	for i := range rows {
		if slices.Contains(p.Unmeasured, rows[i][0]) {
			rows[i][1] += " " + unmeasuredMark
		}
	}
	return rows
}

// Print writes the plan as a table, followed by the settings that it needs and its Basis.
func (p Plan) Print(out io.Writer) error {
	if p.Clusters > 1 {
		fmt.Fprintf(out, "At %d tables per cluster, %d players need %d separate clusters, and players cannot meet across clusters.\n"+
			"To plan one cluster, raise --max-tables; the coordinator has been measured with up to %d tables. Per cluster:\n",
			p.Load.tablesPerCluster(p.ceiling), p.Load.Players, p.Clusters, p.ceiling.Players/4)
	}
	fmt.Fprintf(out, "%d players at %d tables, each moving every %v: %s moves per second\n", p.players(), p.Tables, p.Load.Pace.Round(time.Millisecond), report.Number(p.MovesPerS))
	if p.costs.found != nil {
		fmt.Fprintln(out, "That interval is the think time (--pace) plus the other players' turns and the latency, in the proportions of the search.")
	}
	fmt.Fprintln(out)
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	for _, r := range p.Rows() {
		fmt.Fprintf(w, "%s\t%s\t%s\n", r[0], r[1], r[2])
	}
	if err := w.Flush(); err != nil {
		return err
	}
	settings := "The default limits suffice."
	if all := p.settings(); len(all) > 0 {
		settings = "Settings that this plan needs:\n  " + strings.Join(all, "\n  ")
	}
	_, err := fmt.Fprintf(out, "\n%s\n\n%s\n", settings, p.Basis())
	return err
}

// Basis describes which figures were measured and which are extrapolated.
func (p Plan) Basis() string {
	c := p.costs
	if c.found != nil {
		return c.found.basis(p) + p.matches.basis()
	}
	load := fmt.Sprintf("%d players at %s moves per second", c.Players, report.Number(c.MovesPerS))
	if c.Batched.Players > 0 {
		load += fmt.Sprintf(" and %d at %s", c.Batched.Players, report.Number(c.Batched.MovesPerS))
	}
	text := fmt.Sprintf("Based on a measurement of %s in the queue %q (rounds: %d; %s), all on one machine.",
		load, cmp.Or(c.Queue, "bench"), c.Rounds, c.Run.Machine)
	if c.Large.Players > 0 {
		text += fmt.Sprintf(" CPU time is scaled to a run of %d players at %s moves per second.", c.Large.Players, report.Number(c.Large.MovesPerS))
	}
	if p.Beyond > 1 {
		text += fmt.Sprintf(" This is EXTRAPOLATED to %s times the measured move rate.", report.Number(p.Beyond))
	} else if p.Load.Players > c.Large.Players {
		text += fmt.Sprintf(" This move rate was measured, but not with %d players.", p.Load.Players)
	}
	if p.Load.StateBytes > 0 || p.Load.ViewBytes > 0 {
		text += "\nThe state and view sizes add memory, disk and network by calculation. The CPU time of the game's rules is not included."
	}
	return text + p.coordinatorBasis() + p.matches.basis() + "\n" +
		"Not measured: a network between machines, and the first hour after all players arrive at once.\n" +
		"To plan for your own game and machines, give --costs the result of bench swarm --find --json."
}

// Units returns the unit costs as table rows: description and amount.
func (c Costs) Units() [][2]string {
	n := report.Number
	units := [][2]string{
		{"per move at " + n(c.MovesPerS) + " moves per second: CPU time of all nodes, gateways, database", fmt.Sprintf("%s, %s, %s µs", n(c.NodesMoveUS), n(c.GatewayMoveUS), n(c.DatabaseMoveUS))},
		{"per move: bytes between nodes, written to all Raft logs, through a gateway (in and out, both sides)", fmt.Sprintf("%s, %s, %s", n(c.RaftBytes), n(c.LogBytes), n(c.GatewayBytes))},
		{"per idle TLS client: gateway memory, CPU time per second", fmt.Sprintf("%s KB, %s µs", n(c.ClientKB), n(c.ClientUS))},
		{"per table: total memory on its three nodes", n(c.TableKB) + " KB"},
		{"per hand: moves, queries, bytes of its record", fmt.Sprintf("%s, %s, %s", n(c.MovesPerHand), n(c.QueriesPerHand), n(c.ArchiveBytes))},
		{"idle node: cores in use, memory", fmt.Sprintf("%s, %s MB", n(c.NodeIdle), n(c.NodeMB))},
		{"idle gateway: cores in use, memory", fmt.Sprintf("%s, %s MB", n(c.GatewayIdle), n(c.GatewayMB))},
	}
	if l := c.Large; l.Players > 0 {
		units = append(units, [2]string{fmt.Sprintf("per move at %s moves per second, with %d players: CPU time of all nodes, gateways", n(l.MovesPerS), l.Players), fmt.Sprintf("%s, %s µs", n(l.NodesMoveUS), n(l.GatewayMoveUS))})
	}
	if c.Batched.Players == 0 {
		return units
	}
	return append(units, [][2]string{
		{"per further move at higher load, where it joins a batch: CPU time of all nodes", n(c.nodeCPU().marginal*1e6) + " µs"},
		{"per move: Raft log entries, fsyncs of all nodes", fmt.Sprintf("%s, %s", n(c.Entries), n(c.Syncs))},
	}...)
}
