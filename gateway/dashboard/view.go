package dashboard

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"teahouse/gateway/upstream"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// far is how many entries a replica may lack before it is shown as behind.
const far = 1000

// The states of a node's replica, for Group.Does.
const (
	leads   = "leads"
	follows = "follows"
	behind  = "behind" // lags by more than far entries
	joins   = "joins"  // does not vote yet
	halted  = "halted" // the node's build cannot read an entry of the log
	down    = "down"   // the node does not answer
)

// View is the cluster as this gateway knows it now.
type View struct {
	Gateway  string      `json:"gateway"`
	Most     int         `json:"most"` // limit on this gateway's clients
	Play     string      `json:"play,omitempty"`
	Demo     bool        `json:"demo"` // demo actions, such as killing a process, are enabled
	Hold     bool        `json:"hold"` // rebalancing is paused
	Next     string      `json:"next"` // the next placement step, or the condition it waits for; "" = none
	Gateways []Gateway   `json:"gateways"`
	Nodes    []Node      `json:"nodes"`
	Queues   []Queue     `json:"queues"`
	Tables   []Table     `json:"tables"`  // the newest live tables of each shard
	Matches  []Table     `json:"matches"` // the newest correspondence matches of each shard
	Events   []Happening `json:"events"`  // newest first

	Full []string `json:"full,omitempty"` // one sentence for each resource that no node has to spare

	Wanted *operator.Wanted `json:"nodes_wanted,omitempty"` // nil = not known

	Autoscales bool `json:"autoscales,omitempty"` // the demo cluster sets its own size, so no node can be added
}

// Gateway describes one gateway of the cluster.
type Gateway struct {
	Name    string `json:"name"`
	Clients int    `json:"clients"` // -1 = not known
	Down    string `json:"down"`    // names of the nodes that it has no link to, separated by spaces
	// SilentMS is how long no node has had a link to the gateway, which has hung or stopped; 0 = a node has a link.
	SilentMS int64 `json:"silent_ms"`
	Drained  bool  `json:"drained"` // an operator has drained it
}

// Node describes a current or recently removed member of the cluster.
type Node struct {
	Name     string  `json:"name"`
	Zone     string  `json:"zone"`
	Linked   bool    `json:"linked"`    // it has a link to this gateway; otherwise its resource figures and latencies are zero
	Draining bool    `json:"draining"`  // its replicas are being moved away before its removal
	SilentMS int64   `json:"silent_ms"` // time since the last message from it; -1 = never
	OldMS    int64   `json:"old_ms"`    // age of the figures; -1 = there are none
	Why      string  `json:"why"`       // why its figures could not be fetched; "" = no error
	CPU      float64 `json:"cpu"`       // CPU cores in use
	Heap     uint64  `json:"heap_bytes"`
	Free     uint64  `json:"free_bytes"` // free bytes on the node's disk
	SyncUS   uint64  `json:"sync_us"`    // mean duration of a recent disk sync; 0 = there was none
	Tables   int     `json:"tables"`     // tables in the shards that it leads
	Groups   []Group `json:"groups"`
	// DatabaseProblem and RedisProblem say why the node cannot use a store, such as "unreachable"; "" = it can.
	DatabaseProblem string `json:"database_problem"`
	RedisProblem    string `json:"redis_problem"`
	// Statistics of all gateways' calls to the node in the last 15 to 30 s. All are zero while no leader of the coordinator answers.
	Calls    uint64 `json:"calls"`
	MeanUS   uint64 `json:"mean_us"`
	P99US    uint64 `json:"p99_us"`
	Errors   uint64 `json:"errors"`
	InFlight uint32 `json:"in_flight"`
	Outlier  bool   `json:"outlier"`
	// Stopped means that the node has no link because it was shut down gracefully.
	Stopped bool `json:"stopped"`
	// Load is the use of the node's busiest resource, from 0 to 1; -1 = not reported.
	Load         float64 `json:"load"`
	LoadResource string  `json:"load_resource"` // such as "CPU"; "" = not reported
	LoadGame     string  `json:"load_game"`     // the scripted game whose workers are meant, or ""
	Weight       uint32  `json:"weight"`        // set by an operator; 0 = not known
}

// Group describes a node's replica of a Raft group; group 0 is the coordinator.
type Group struct {
	Group  uint32 `json:"group"`
	Does   string `json:"does"` // leads, follows, behind, joins, halted or down
	Term   uint64 `json:"term"`
	Behind uint64 `json:"behind"` // log entries by which it lags behind the leader
}

// Queue is one row of the queue list: a queue, a mode and a stake.
type Queue struct {
	Queue   string `json:"queue"`
	Mode    string `json:"mode"`
	Stake   uint32 `json:"stake"` // 0 = the row covers all stakes
	Waiting uint32 `json:"waiting"`
	Playing uint32 `json:"playing"` // players at tables of this mode, at any stake
	WaitMS  uint32 `json:"wait_ms"` // expected wait of a player that joins now; 0 = unknown

	Correspondence bool `json:"correspondence"` // the queue starts correspondence matches rather than live tables
}

// Table is the public information about a table.
type Table struct {
	ID    game.TableID `json:"id,string"`
	Shard game.GroupID `json:"shard"`
	Node  string       `json:"node"`
	Queue string       `json:"queue"`
	Game  string       `json:"game"`
	Hand  uint32       `json:"hand"`
	Hands uint32       `json:"hands"`
	Phase string       `json:"phase"`
	Seats []Seat       `json:"seats"`

	Unwatched bool   `json:"unwatched"` // the table admits no spectators
	Version   uint32 `json:"version"`   // version of the game
}

// Seat names the player in a seat; player 0 is a bot.
type Seat struct {
	Player game.PlayerID `json:"player,string"`
	Name   string        `json:"name"`
}

// View returns the current view of the cluster. It is safe for concurrent use.
func (b *Board) View() View {
	own, contacts := b.cfg.Own(), b.cfg.Nodes.Contacts()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.story.follow(b.cfg.Nodes.Turns(b.story.read)) // the contacts may be newer than the last sample
	contacts = slices.DeleteFunc(contacts, func(c link.Contact) bool { return !c.Linked && b.story.exits[c.Name] == upstream.Left })
	return View{
		Gateway: b.cfg.Gateway, Most: own.Most, Play: b.cfg.Play, Demo: b.cfg.Demo != nil, Hold: b.placed.GetHold(), Next: b.placed.GetNext(),
		Autoscales: b.cfg.Demo != nil && b.cfg.Demo.Autoscales(),
		Gateways:   b.gatewaysLocked(contacts), Nodes: b.nodesLocked(contacts), Events: b.story.newest(), Queues: append([]Queue{}, b.queues...),
		Tables: b.tablesLocked(false), Matches: b.tablesLocked(true), Full: b.recentLocked().GetFull(),
		Wanted: operator.WantedOf(b.recentLocked().GetWanted()),
	}
}

// recentLocked returns the latest report of the coordinator's leader, or nil if its measurements are too old to show.
func (b *Board) recentLocked() *linkpb.NodesReply {
	if time.Since(b.placedAt) >= 2*idle {
		return nil
	}
	return b.placed
}

func (b *Board) gatewaysLocked(contacts []link.Contact) []Gateway {
	others := make(map[string]*Gateway)
	linked := make(map[string][]string)   // by gateway: the nodes that have a link to it
	counted := make(map[string]time.Time) // by gateway: when its count arrived
	told := false
	var away []string
	for _, c := range contacts {
		if !c.Linked {
			away = append(away, c.Name)
			continue
		}
		told = told || b.nodes[c.Name].reply() != nil
		for _, g := range b.nodes[c.Name].reply().GetGateways() {
			if others[g.Name] == nil {
				others[g.Name] = &Gateway{Name: g.Name, Clients: -1}
			}
			if h := b.nodes[c.Name]; g.Clients != nil && h.current() && h.at.After(counted[g.Name]) {
				others[g.Name].Clients = int(*g.Clients)
				counted[g.Name] = h.at
			}
			linked[g.Name] = append(linked[g.Name], c.Name)
		}
	}
	all := []Gateway{{Name: b.cfg.Gateway, Clients: b.last.Clients, Down: strings.Join(away, " ")}}
	if len(counted) > 1 && !counted[b.cfg.Gateway].IsZero() { // counts of different ages would misstate the clients that move
		all[0].Clients = others[b.cfg.Gateway].Clients
	}
	delete(others, b.cfg.Gateway)
	for name, g := range others {
		var away []string
		for _, c := range contacts {
			if !slices.Contains(linked[name], c.Name) && c.Linked && b.nodes[c.Name].reply() != nil {
				away = append(away, c.Name)
			}
		}
		g.Down = strings.Join(away, " ")
		all = append(all, *g)
	}
	for name, at := range b.others {
		if told && others[name] == nil && name != b.cfg.Gateway {
			all = append(all, Gateway{Name: name, Clients: -1, SilentMS: max(1, time.Since(at).Milliseconds())})
		}
	}
	for i := range all {
		all[i].Drained = slices.ContainsFunc(b.placed.GetMembers().GetDrainedGateways(), func(d *linkpb.DrainedGateway) bool { return d.Name == all[i].Name })
	}
	slices.SortFunc(all, func(a, c Gateway) int { return byName(a.Name, c.Name) })
	return all
}

// byName orders names by length first, so that node-9 precedes node-10.
func byName(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// reply returns the node's latest report. It returns nil if there is none, or if h is nil.
func (h *nodeState) reply() *linkpb.LiveReply {
	if h == nil {
		return nil
	}
	return h.said
}

// current reports whether the node has answered its latest request, or may still do so in time. h may be nil.
func (h *nodeState) current() bool {
	if h.reply() == nil || h.lastError != "" {
		return false
	}
	return !h.asking || time.Since(h.asked) < overdue
}

// leader is the node that leads a group, with its report about that group.
type leader struct {
	node  string
	group *linkpb.LiveGroup
}

// leadersLocked returns, for each group, the serving leader with the highest reported term. A dead leader remains in the
// result until its successor has reported.
func (b *Board) leadersLocked() map[uint32]leader {
	all := make(map[uint32]leader)
	for name, h := range b.nodes {
		for _, g := range h.said.GetGroups() {
			if g.Serves && (all[g.Group].group == nil || g.Term > all[g.Group].group.Term) {
				all[g.Group] = leader{name, g}
			}
		}
	}
	return all
}

func (b *Board) nodesLocked(contacts []link.Contact) []Node {
	leaders := b.leadersLocked()
	led := make(map[uint32]upstream.Lead) // the leaders to which the gateway routes calls now
	for _, l := range b.cfg.Nodes.Leads() {
		led[uint32(l.Group)] = l
	}
	recent := b.recentLocked()
	all := []Node{}
	for _, c := range contacts {
		h := b.nodes[c.Name]
		n := Node{Name: c.Name, Linked: c.Linked, SilentMS: c.SinceMS, OldMS: -1, Load: -1, Groups: []Group{}}
		n.Stopped = !c.Linked && b.story.exits[c.Name] == stopped
		for _, m := range b.placed.GetMembers().GetMembers() {
			if m.Name == c.Name {
				n.Zone, n.Draining = m.Zone, m.Draining
				n.Weight = max(1, m.Weight)
			}
		}
		n.addCalls(recent.GetTraffic())
		if c.Linked {
			n.addLoad(recent.GetUsage()[c.Name])
		}
		if h != nil {
			n.Why = h.lastError
		}
		if said := h.reply(); said != nil {
			n.OldMS = time.Since(h.at).Milliseconds()
			n.figures(said, h.older, h.between)
			for _, g := range said.Groups {
				lead := led[g.Group]
				n.Groups = append(n.Groups, group(g, c.Linked, lead.Node == c.Name, max(lead.Term, g.Term), leaders[g.Group].group.GetLast()))
			}
		} else {
			for _, id := range slices.Sorted(maps.Keys(led)) {
				if led[id].Node == c.Name && c.Linked {
					n.Groups = append(n.Groups, Group{Group: id, Does: leads, Term: led[id].Term})
				}
			}
		}
		if !c.Linked {
			n.dropStale()
		}
		all = append(all, n)
	}
	slices.SortFunc(all, func(a, c Node) int { return byName(a.Name, c.Name) })
	return all
}

func (n *Node) addCalls(traffic *linkpb.Traffic) {
	for _, c := range traffic.GetNodes() {
		if c.Node == n.Name {
			n.Calls, n.MeanUS, n.P99US = c.Calls, c.MeanUs, c.P99Us
			n.Errors, n.InFlight, n.Outlier = c.Errors, c.InFlight, c.Outlier
		}
	}
}

func (n *Node) addLoad(usage *linkpb.Usage) {
	for _, r := range usage.GetResources() {
		if r.Busy > n.Load {
			n.Load, n.LoadResource, n.LoadGame = r.Busy, r.Name, r.Game
		}
	}
}

// dropStale clears what was last measured of a node that has no link. The counts of calls and errors stay.
func (n *Node) dropStale() {
	n.MeanUS, n.P99US, n.Outlier = 0, 0, false
	n.CPU, n.Heap, n.Free, n.SyncUS = 0, 0, 0, 0
}

// figures fills in the node's resource figures from its last two reports. between is the time between them.
func (n *Node) figures(said, older *linkpb.LiveReply, between time.Duration) {
	n.Heap, n.Free = said.HeapBytes, said.FreeBytes
	n.DatabaseProblem, n.RedisProblem = said.Stores.GetDatabase(), said.Stores.GetRedis()
	for _, g := range said.Groups {
		if g.Serves && n.Linked {
			n.Tables += int(g.Tables)
		}
	}
	if older == nil || said.CpuMs < older.CpuMs || said.Syncs < older.Syncs { // no earlier report, or the node has restarted
		return
	}
	n.CPU = float64(said.CpuMs-older.CpuMs) / float64(max(between.Milliseconds(), 1))
	if syncs := said.Syncs - older.Syncs; syncs > 0 && said.SyncedUs >= older.SyncedUs {
		n.SyncUS = (said.SyncedUs - older.SyncedUs) / syncs
	}
}

// group describes one replica. leading comes from the gateway's routes, which are newer than the node's report. end is the
// last index of the leader's log.
func group(g *linkpb.LiveGroup, linked, leading bool, term, end uint64) Group {
	out := Group{Group: g.Group, Does: follows, Term: term}
	if end > g.Applied && !leading {
		out.Behind = end - g.Applied
	}
	switch {
	case !linked:
		out.Does, out.Behind = down, 0
	case g.Halted:
		out.Does = halted
	case leading:
		out.Does = leads
	case !g.Votes:
		out.Does = joins
	case out.Behind > far:
		out.Does = behind
	}
	return out
}

// tablesLocked lists either the correspondence matches or the live tables.
func (b *Board) tablesLocked(correspondence bool) []Table {
	all := []Table{}
	leaders := b.leadersLocked()
	for name, h := range b.nodes {
		for _, t := range h.said.GetTables() {
			if t.Correspondence != correspondence || leaders[uint32(game.TableID(t.Id).Shard())].node != name {
				continue
			}
			row := Table{
				ID: game.TableID(t.Id), Shard: game.TableID(t.Id).Shard(), Node: name, Queue: t.Queue, Game: t.Game, Version: t.Version, Hand: t.Hand, Hands: t.Hands, Phase: t.Phase, Seats: []Seat{},
				Unwatched: t.Unwatched,
			}
			for _, s := range t.Seats {
				row.Seats = append(row.Seats, Seat{game.PlayerID(s.Player), s.Name})
			}
			all = append(all, row)
		}
	}
	slices.SortFunc(all, func(a, c Table) int { return cmp.Compare(a.ID, c.ID) })
	return all
}

// queues returns a row for each stake with waiting players, and one for each mode without any.
func queues(list *wirepb.ListReply) (all []Queue) {
	for i, q := range slices.Concat(list.Queues, list.Correspondence) {
		for _, m := range q.Modes {
			row := Queue{Queue: q.Name, Mode: m.Name, Playing: m.Playing, Correspondence: i >= len(list.Queues)}
			some := false
			for _, f := range m.Forming {
				if f.Waiting > 0 {
					row.Stake, row.Waiting, row.WaitMS = f.Stake, f.Waiting, f.WaitMs
					some = true
					all = append(all, row)
				}
			}
			if !some {
				row.Waiting = m.Waiting
				all = append(all, row)
			}
		}
	}
	return all
}
