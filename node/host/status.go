package host

import (
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership"
	"teahouse/node/membership/hosting"
	"teahouse/node/relay"
	"teahouse/node/services/archive"
	"teahouse/node/services/backend"
	"teahouse/node/services/chat"
	"teahouse/node/services/rank"
	"teahouse/node/services/topic"
	"teahouse/node/services/traffic"
	"teahouse/node/storage/buckets"
	"teahouse/node/storage/cache"
	"teahouse/node/storage/objects"
	"teahouse/node/storage/packs"
	"teahouse/node/storage/restore"
	"teahouse/node/storage/retention"
	"teahouse/node/storage/revocation"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/process/status"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/store/redisstore"
	"teahouse/registry/signed"
)

// Status is what a node reports at /status. It contains no player data and no game state.
type Status struct {
	Node     string        `json:"node"`
	Server   string        `json:"server"`  // Raft server id
	Cluster  string        `json:"cluster"` // "" = not known yet
	Groups   int           `json:"groups"`  // Raft groups in the whole cluster, including the coordinator's; 0 = not known yet
	Replicas []GroupStatus `json:"replicas"`
	Losses   []Loss        `json:"losses"` // recently lost links to other nodes, newest last; at most maxLosses
	// Replacing is the node whose new disk is not yet a member of all its groups, "" = none.
	Replacing string `json:"replacing"`
	Disk      Space  `json:"disk"`
	// Level is the cluster level, as far as this node knows. Members lists the levels that each member has
	// reported to support.
	Level   uint32         `json:"level"`
	Members []MemberStatus `json:"members"`
	// Peers are the other members, even those that have never been in contact, and the gateways that have a
	// link or had one in the last ten minutes.
	Peers []link.Contact `json:"peers"`
	// Port counts incoming connections from other processes. Insecure means that they are not authenticated
	// (--insecure-peers). CertificateUntil is when this node's certificate expires.
	Port             peer.PortStats `json:"port"`
	Insecure         bool           `json:"insecure_peers"`
	CertificateUntil time.Time      `json:"certificate_until"`

	health.Status
	Gateways []traffic.GatewayStatus `json:"gateways,omitempty"`

	// Registry has the registry's health and counts its ignored entries.
	Registry signed.Stats `json:"registry"`

	DatabaseBehind string `json:"database_behind" metric:"said" help:"1 while the database lacks writes of the cluster, is another cluster's, or was renewed while this node ran, else 0."`

	Revocations revocation.Stats `json:"revocations"`

	Transfers coordinator.TransferStats `json:"transfers"`

	LeadershipTransfers map[string]uint64 `json:"leadership_transfers" metric:"label=reason" help:"Leaderships that this node has transferred, by reason. Elections do not count, and the transfers of a shutdown usually show only in the log."`

	Load *Load `json:"load,omitempty"` // nil = not measured

	NodesWanted *uint32 `json:"nodes_wanted,omitempty" help:"The number of nodes that carries the seated and the waiting players, all other lasting work and the stored matches and objects with one node spare, and at least 3. It keeps a place for each dead node that has not been replaced. Scale by the maximum over all nodes. A node that does not know it exports none."`

	Health    membership.Stats `json:"health"`
	Queues    Queues           `json:"queues"`
	Backend   backend.Stats    `json:"backend"`
	Boards    rank.Stats       `json:"boards"`
	Chat      chat.Stats       `json:"chat"`
	Signals   relay.Stats      `json:"signals"`
	Topics    topic.Stats      `json:"topics"`
	Database  gormstore.Stats  `json:"database"`
	Redis     redisstore.Stats `json:"redis"`
	Pools     []PoolStatus     `json:"pools"`
	Scripts   []ScriptStatus   `json:"scripts,omitempty"`
	Cache     cache.Stats      `json:"cache"`
	Archives  archive.Stats    `json:"archives"`
	Retention retention.Stats  `json:"retention"`
	Restore   restore.Stats    `json:"restore"`
	Objects   objects.Stats    `json:"objects"` // this node's part of the cluster's own object store
	Packs     packs.Stats      `json:"packs"`   // archives on their way into the object store
	Buckets   buckets.Stats    `json:"buckets"` // S3 requests that this node has served
	Raft      Raft             `json:"raft"`
	Process   status.Process   `json:"process" metric:"-"`
	Page      status.Stats     `json:"page"` // requests to the status endpoint
	Traces    *tracing.Stats   `json:"traces,omitempty"`
}

// PoolStatus describes a worker pool.
type PoolStatus struct {
	Name    string `json:"name" metric:"label=pool"`
	Size    int    `json:"size"`
	Workers int    `json:"workers"` // workers that have had a job within the last second or two
	Jobs    uint64 `json:"jobs"`
	Refused uint64 `json:"refused"`
	Queued  int    `json:"queued" help:"Jobs waiting for a worker of the pool."`
}

// Queues describes the coordinator's queues as this node's replica has them, and counts this process's work to show them to
// players since its start.
type Queues struct {
	Waiting int `json:"waiting"` // live tickets waiting in a queue
	Tables  int `json:"tables"`  // live tables in the whole cluster
	// MaxTables is the replicated limit on Tables; 0 = none, or this node has no replica of the coordinator.
	MaxTables int `json:"max_tables"`
	// Lists counts the replies to queue.list, Progress the notices of a ticket's progress, and Overviews the scans of the
	// queues for either.
	Lists     uint64 `json:"lists"`
	Progress  uint64 `json:"progress"`
	Overviews uint64 `json:"overviews"`
	// Waited is the wait of the tickets that got a table, in entries that this process applied.
	Waited latency.Snapshot `json:"waited"`

	Matches      int `json:"matches" help:"Open correspondence matches in the whole cluster."`
	MaxMatches   int `json:"max_matches" help:"The limit on open correspondence matches (--max-matches), or 0 if this node does not know it."`
	MatchTickets int `json:"match_tickets" help:"Tickets that wait in correspondence queues."`

	Rooms       int    `json:"rooms" help:"Rooms in the whole cluster."`
	EmptyRooms  int    `json:"empty_rooms" help:"Rooms without members that are kept for an absent host."`
	ListedRooms int    `json:"listed_rooms" help:"Rooms that their hosts have listed, whether or not they have a free seat."`
	RoomLists   uint64 `json:"room_lists" help:"Lists of open rooms sent to gateways, each of which reuses one for a second."`
}

// MemberStatus is a member of the cluster with the levels that it supports; 0 = not reported yet.
type MemberStatus struct {
	Node     string `json:"node" metric:"label=node"`
	MinLevel uint32 `json:"min_level"`
	MaxLevel uint32 `json:"max_level"`
	Spared   bool   `json:"spared" help:"1 while the member has stopped gracefully and at least three others remain, else 0."`
}

// Space describes the file system of the data directory.
type Space struct {
	Free uint64 `json:"free_bytes" metric:"gauge"`     // free bytes, as of the last second
	Min  uint64 `json:"min_free_bytes" metric:"gauge"` // with fewer free bytes, this node's shards accept no new tables
	Low  bool   `json:"low"`
	// StalledMS is for how long writes to the log store have been running without any of them finishing;
	// 0 = no write is running.
	StalledMS int64 `json:"stalled_ms"`
}

// Raft counts the work of this process's groups since its start, see raftgroup.Counters.
type Raft struct {
	Appends     uint64 `json:"append_rpcs"`
	Ahead       uint64 `json:"append_rpcs_ahead"`
	Heartbeats  uint64 `json:"heartbeats"`
	SentBytes   uint64 `json:"sent_bytes"`
	LogEntries  uint64 `json:"log_entries"`
	LogBytes    uint64 `json:"log_bytes"`
	Syncs       uint64 `json:"syncs"`
	Snapshots   uint64 `json:"snapshots_sent"`
	LeftBehind  uint64 `json:"left_behind"`
	SilentLinks uint64 `json:"silent_links"`
	LateTicks   uint64 `json:"late_ticks"`

	DamagedSnapshots uint64 `json:"damaged_snapshots" help:"Attempts to replace a snapshot that was missing or corrupt when a follower needed it."`
	// Synced is the latency of syncs. Committed is the time from proposing an entry to applying it, for this node's proposals.
	Synced    latency.Snapshot `json:"synced"`
	Committed latency.Snapshot `json:"committed"`
}

// GroupStatus is this node's replica of one group.
type GroupStatus struct {
	Group   uint32 `json:"group" metric:"label=group"` // Raft group id; 0 = the coordinator's group
	Members int    `json:"members"`
	Voting  bool   `json:"voting"`
	// Halted names what this binary does not understand in the group's log, which has halted the replica; "" = not halted.
	Halted    string `json:"halted" metric:"said"`
	Term      uint64 `json:"term" metric:"gauge"`
	Leader    string `json:"leader"` // server id, "" = unknown
	Leading   bool   `json:"leading"`
	Serving   bool   `json:"serving"` // this replica leads, and has applied TookOver, the first entry of its term
	Preferred bool   `json:"preferred"`
	Applied   uint64 `json:"applied" metric:"gauge"`
	Last      uint64 `json:"last" metric:"gauge"`
	// RoundTripMS is the round-trip time to the farthest voter, and TimeoutMS the leader's heartbeat timeout that follows from it.
	// Steady is false while this node's connections to the other voters lose packets.
	RoundTripMS int64 `json:"round_trip_ms"`
	TimeoutMS   int64 `json:"timeout_ms"`
	Steady      bool  `json:"steady"`
	// ServingSince is when this leader applied the first entry of its term, in Unix microseconds; 0 = not serving.
	ServingSince int64 `json:"serving_since_us" metric:"-"`
	Tables       int   `json:"tables"`
	// Refused counts the new tables that the shard has refused in entries that this process applied: its
	// leader's disk was nearly full, or it had too many unsettled hands or tables.
	Refused uint64 `json:"tables_refused"`
	Settlement
	// CatchingUp is true for a follower that has not heard from its leader since it started, or is far behind.
	CatchingUp   bool `json:"catching_up" metric:"-"`
	Incompatible int  `json:"incompatible_tables" help:"Running tables of an earlier build that this node's build has failed to continue, without paused matches."`
	// IncompatibleGames names the games of the tables that Incompatible counts.
	IncompatibleGames string `json:"incompatible_games,omitempty" metric:"-"`
	// Withdrawn describes the open live tables whose game version this node lacks.
	Withdrawn string `json:"withdrawn_tables,omitempty" metric:"-"`
	// Checking is true until the node's scripts have checked a sample of the shard's matches.
	Checking bool `json:"checking_matches,omitempty" metric:"-"`

	Unsaved        int     `json:"unsaved_matches" help:"Correspondence matches with changes that are not yet in the database."`
	UnsavedSeconds float64 `json:"unsaved_oldest_seconds" help:"Age in seconds of the oldest such change, or 0: the moves that a restore would lose now. It restarts with the process."`

	Matches int `json:"matches" help:"Correspondence matches in the shard. They do not count as tables."`
	Paused  int `json:"paused_matches" help:"Correspondence matches that are paused because their game is failing or missing."`

	Unchecked    int  `json:"unchecked_matches" help:"Scripted correspondence matches that this node's script has not checked yet, or cannot check (an old library, or varying views)."`
	ClocksPaused bool `json:"match_clocks_paused" help:"1 while admin matches pause is in effect."`

	MatchBytes int64 `json:"match_bytes" metric:"gauge" help:"Estimated memory of the shard's correspondence matches on this replica; see --max-shard-match-bytes."`
}

// Settlement describes the settlement of a shard's results. The counters start with this process.
type Settlement struct {
	Unsettled int    `json:"unsettled"`          // finished hands that are not in the database yet
	Delayed   bool   `json:"settlement_delayed"` // Unsettled is at its limit: the shard accepts no tables and deals no hands
	Failures  uint64 `json:"settlement_failures"`
	Conflicts uint64 `json:"settlement_conflicts"` // ALARM: hands for which the database holds a different result
	Voided    uint64 `json:"voided"`               // ALARM: tables whose game broke
	Diverged  uint64 `json:"diverged"`             // ALARM: tables that differ from the leader's on this replica

	OldestSeconds float64 `json:"unsettled_oldest_seconds" help:"Age in seconds of the shard's oldest finished hand that is not yet in the database, or 0. It restarts with the process."`
}

// Loss is the loss of a link to another node.
type Loss struct {
	Node    string `json:"node"`
	AtUS    int64  `json:"at_us"`   // Unix microseconds
	Refused bool   `json:"refused"` // the node refused a new connection: its process is dead
}

// maxLosses bounds the remembered losses.
const maxLosses = 64

// losses remembers the newest losses.
type losses struct {
	mu   sync.Mutex
	list []Loss
}

func (l *losses) add(loss Loss) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.list) == maxLosses {
		l.list = append(l.list[:0], l.list[1:]...)
	}
	l.list = append(l.list, loss)
}

func (l *losses) all() []Loss {
	l.mu.Lock()
	defer l.mu.Unlock()
	return append([]Loss{}, l.list...)
}

// status returns this node's current status.
func (n *node) status() Status {
	s := n.figures()
	s.Process, s.Status = status.Now(), n.monitor.Status()
	return s
}

// figures is status without the problems, which are derived from it, and without the runtime's figures, which stop the world.
func (n *node) figures() Status {
	view := n.member.View()
	s := Status{Node: n.name, Server: string(n.server), Cluster: view.Cluster, Losses: n.losses.all(), Replicas: []GroupStatus{}, Members: []MemberStatus{}, Page: n.page.Stats(), Traces: n.tracer.Stats()}
	if view.Cluster != "" {
		s.Groups = 1 + len(view.Shards)
	}
	s.Registry, s.Health = n.proposals(), n.member.Stats()
	s.LeadershipTransfers = n.member.LeadershipTransfers()
	s.Port, s.Insecure, s.CertificateUntil = n.port.Stats(), n.cfg.InsecurePeers, n.creds.Until()
	s.Raft = Raft(n.raft.Counters())
	n.services.Status(&s)
	for _, p := range n.pools.Status() {
		s.Pools = append(s.Pools, PoolStatus(p))
	}
	if n.redis != nil {
		s.Redis = n.redis.Stats()
	}
	s.Database, s.Scripts = n.store.Stats(), n.scripts.status()
	s.Database.Problem = n.db.Problem()
	s.Database.Degraded = s.Database.Problem != ""
	s.Disk = Space{Free: n.space.Free(), Min: uint64(n.cfg.MinFree), Low: n.space.Refuse() != "", StalledMS: n.disk.StalledFor().Milliseconds()}
	s.Level, s.Transfers = state.Level(view.Members), n.coord.TransferStats()
	spared := link.Spared(view.Members)
	for _, m := range view.Members.GetMembers() {
		s.Members = append(s.Members, MemberStatus{m.Name, m.GetVersions().GetMinLevel(), m.GetVersions().GetMaxLevel(), slices.Contains(spared, m.Name)})
	}
	s.Peers = n.contacts.List(n.otherMembers())
	if view.Replacing != nil {
		s.Replacing = view.Replacing.Node
	}
	if group, ok := n.raft.Group(raftgroup.Coordinator); ok {
		s.Replicas = append(s.Replicas, n.groupStatus(group, false))
	}
	for _, r := range n.member.Replicas() {
		g := n.groupStatus(r.Group, n.member.Preferred(game.GroupID(r.Group.ID())) == n.name)
		own := r.Shard.Status()
		g.Tables, g.Refused = own.Tables, own.Refused
		g.Incompatible, g.IncompatibleGames = r.Shard.Incompatible(), r.Shard.IncompatibleGames()
		g.Withdrawn = r.Shard.Withdrawn()
		g.Checking, g.Unchecked, g.ClocksPaused = r.Shard.Checking(), own.Unchecked, own.ClocksPaused
		g.Matches, g.Paused, g.MatchBytes = own.Matches, own.Paused, own.MatchBytes
		g.Settlement = Settlement{own.Unsettled, own.Delayed, own.Failures, own.Conflicts, own.Voided, own.Diverged, own.OldestUnsettled.Seconds()}
		g.Unsaved, g.UnsavedSeconds = own.Unsaved, own.OldestUnsaved.Seconds()
		s.Replicas = append(s.Replicas, g)
	}
	return s
}

func (n *node) groupStatus(group *raftgroup.Group, preferred bool) GroupStatus {
	st := group.Status()
	since := n.member.ServingSince(game.GroupID(st.ID))
	return GroupStatus{
		Halted: st.Halted, CatchingUp: !hosting.CaughtUp(st),
		Group: uint32(st.ID), Members: len(st.Members), Voting: hosting.Votes(st, n.server), Term: st.Term, Leader: string(st.Leader),
		Leading: st.Leading, Serving: st.Leading && since != 0, Preferred: preferred,
		Applied: st.Applied, Last: st.LastIndex, ServingSince: since,
		RoundTripMS: st.RoundTrip.Milliseconds(), TimeoutMS: st.Timeout.Milliseconds(), Steady: group.Steady(),
	}
}
