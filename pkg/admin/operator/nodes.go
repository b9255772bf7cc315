package operator

import (
	"cmp"
	"slices"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
)

// Nodes is the membership and shard placement, as the coordinator's leader sees it.
type Nodes struct {
	Nodes  []Node  `json:"nodes"`
	Shards []Shard `json:"shards"`          // sorted by group id; 0 is the coordinator
	Level  uint32  `json:"level,omitempty"` // the cluster version; 0 = not reported
	Plan
	Admission
	// DatabaseProblem and RedisProblem say why the coordinator's leader cannot use that store, such as "unreachable"; "" = it can.
	DatabaseProblem string `json:"database_problem,omitempty"`
	RedisProblem    string `json:"redis_problem,omitempty"`

	Restoring *Restoring `json:"restoring,omitempty"` // nil = no correspondence match waits for a restore
	Loss      *Loss      `json:"loss,omitempty"`      // set by a dry run of declaring a shard lost

	Gateways []Gateway `json:"gateways,omitempty"` // sorted by name

	Full []string `json:"full,omitempty"` // one sentence for each resource that no node has to spare

	Wanted *Wanted `json:"nodes_wanted,omitempty"` // nil = not decided, as below level 17

	LostZones string `json:"lost_zones,omitempty"` // which zones the cluster has lost by shrinking, if that has cost redundancy
}

// Wanted is the number of nodes that carries the seated and the waiting players with one node spare.
type Wanted struct {
	Count  int    `json:"count"`
	Reason string `json:"reason"` // measuring, minimum, demand, recent, surplus, replicating or falling
	Why    string `json:"why"`    // the reason in words

	// Seated and Waiting are how many full nodes those players need.
	Seated  float64 `json:"seated"`
	Waiting float64 `json:"waiting"`
}

// WantedOf converts a message, which may be nil.
func WantedOf(m *linkpb.Wanted) *Wanted {
	if m == nil {
		return nil
	}
	return &Wanted{Count: int(m.Count), Reason: m.Reason, Why: m.Why, Seated: m.Seated, Waiting: m.Waiting}
}

// Admission says how new nodes join.
type Admission struct {
	Manual bool   `json:"manual"` // an operator must admit each one
	Joins  []Join `json:"joins"`  // nodes waiting for admission
}

// Join is a node's request to join the cluster.
type Join struct {
	Name   string `json:"name"`
	Server string `json:"server"` // Raft server ID, which includes the node's disk ID
	Zone   string `json:"zone"`
}

// Plan is the state of automatic rebalancing.
type Plan struct {
	Hold bool   `json:"hold"` // rebalancing is paused
	Next string `json:"next"` // the next step, or what it waits for; "" = balanced

	// Transfers is the progress of moving correspondence matches between shards; "" = none are to move.
	Transfers string `json:"transfers,omitempty"`

	Voters uint32 `json:"voters"` // configured number of coordinator voters; 0 = chosen by cluster size
}

// Node is a member of the cluster.
type Node struct {
	Name     string `json:"name"`
	Zone     string `json:"zone"`
	Weight   uint32 `json:"weight"`
	Draining bool   `json:"draining"` // is being emptied, and will then be removed
	Stopping bool   `json:"stopping"` // was asked to stop, and serves until the cluster can spare it
	Stopped  bool   `json:"stopped"`  // has stopped gracefully, and is forgotten unless it returns
	Silent   bool   `json:"silent"`   // does not answer the leader
	Unheard  bool   `json:"unheard"`  // has missed recent replies, which may only mean that the leader is new
	Halted   bool   `json:"halted"`   // a replica has halted since its process started
	Behind   bool   `json:"behind"`   // has just started, or has a replica that is not in sync
	Votes    bool   `json:"votes"`    // is a replica of the coordinator
	Leads    int    `json:"leads"`    // shards that it leads now
	Keeps    int    `json:"keeps"`    // shards that it hosts, including those that it leads
	Tables   int    `json:"tables"`   // tables on the shards that it leads

	Slow      bool   `json:"slow"`      // a write of its log has stalled in the last seconds
	Probation string `json:"probation"` // why it gets no replicas or leadership for now, such as "flapping"; "" = not on probation

	DatabaseBehind string `json:"database_behind,omitempty"` // which of its writes the database lacks
	Impairment     string `json:"impairment,omitempty"`      // why it leaves leaderships to other nodes, although it keeps its replicas
	ZoneRisk       string `json:"zone_risk,omitempty"`       // why its removal would cost redundancy across zones

	LeadsCoordinator bool `json:"leads_coordinator"`

	Calls Calls `json:"calls"`

	Load *Load `json:"load,omitempty"` // nil = the node has not reported any
}

// Load is the use of a node's busiest resource.
type Load struct {
	Busy     float64 `json:"busy"`           // from 0 to 1
	Resource string  `json:"resource"`       // "CPU", "CPU wait", "commit pipeline" or "workers"
	Game     string  `json:"game,omitempty"` // the scripted game whose workers are meant
}

func newLoad(u *linkpb.Usage) *Load {
	if len(u.GetResources()) == 0 {
		return nil
	}
	busiest := slices.MaxFunc(u.Resources, func(a, b *linkpb.Resource) int { return cmp.Compare(a.Busy, b.Busy) })
	return &Load{Busy: busiest.Busy, Resource: busiest.Name, Game: busiest.Game}
}

// Shard is a Raft group and the nodes that host it.
type Shard struct {
	Group    uint32   `json:"group"`
	Replicas []string `json:"replicas"` // node names; the first is the preferred leader
	Leader   string   `json:"leader"`   // node that leads it now; "" = none is known
	Filling  []string `json:"filling"`  // those of Replicas that are still being copied
	Moving   bool     `json:"moving"`   // replicas are still being added or removed
	Retiring bool     `json:"retiring"` // gets no new tables, and is removed after its last one
	Tables   int      `json:"tables"`
}

// AtRest reports whether the cluster is balanced, with no move in progress or planned.
func (n Nodes) AtRest() bool { return n.Next == "" && len(n.Moves()) == 0 }

// Moves returns the shards whose replicas are moving.
func (n Nodes) Moves() []Shard {
	return slices.DeleteFunc(slices.Clone(n.Shards), func(s Shard) bool { return !s.Moving })
}

// Find returns the node with the given name, and whether it exists.
func (n Nodes) Find(name string) (node Node, ok bool) {
	i := slices.IndexFunc(n.Nodes, func(node Node) bool { return node.Name == name })
	if i < 0 {
		return node, false
	}
	return n.Nodes[i], true
}

func newNodes(r *linkpb.NodesReply) Nodes {
	n := Nodes{Plan: Plan{Hold: r.Hold, Next: r.Next, Transfers: r.Transfers, Voters: r.Voters}, Admission: Admission{Manual: r.Manual, Joins: []Join{}}, Nodes: []Node{}, Shards: []Shard{}}
	n.DatabaseProblem, n.RedisProblem = r.Stores.GetDatabase(), r.Stores.GetRedis()
	n.Level, n.Restoring, n.Full = r.Members.GetLevel(), newRestoring(r.Restoring), r.Full
	n.Wanted, n.LostZones = WantedOf(r.Wanted), health.LostZones(r.Members)
	if r.Loss != nil {
		n.Loss = &Loss{Voided: int(r.Loss.Voided), Restored: int(r.Loss.Restored)}
	}
	for _, a := range r.Applicants {
		n.Joins = append(n.Joins, Join{a.Name, a.Server, a.Zone})
	}
	for _, m := range r.Members.GetMembers() {
		n.Nodes = append(n.Nodes, Node{
			Name: m.Name, Zone: m.Zone, Weight: max(1, m.Weight), Draining: m.Draining, Stopped: m.Stopped, Silent: slices.Contains(r.Silent, m.Name), Unheard: slices.Contains(r.Unheard, m.Name),
			Halted: slices.Contains(r.Halted, m.Name), Behind: slices.Contains(r.Behind, m.Name), Stopping: slices.Contains(r.Stopping, m.Name),
			Slow: slices.Contains(r.Slow, m.Name), Probation: r.Probation[m.Name], DatabaseBehind: r.DatabaseBehind[m.Name], Impairment: r.Impairments[m.Name],
			Load: newLoad(r.Usage[m.Name]), ZoneRisk: health.ZoneRisk(r.Members, m.Name),
		})
	}
	slices.SortFunc(n.Nodes, func(a, b Node) int { // node-9 before node-10
		return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	n.addTraffic(r.Traffic)
	for _, p := range r.Shards {
		n.Shards = append(n.Shards, Shard{
			Group: p.Group, Replicas: p.Replicas, Leader: p.Leader, Filling: p.Filling, Moving: p.Moving, Retiring: p.Retiring, Tables: int(p.Tables),
		})
		for i := range n.Nodes {
			node := &n.Nodes[i]
			hosts := slices.Contains(p.Replicas, node.Name)
			if p.Group == 0 {
				node.Votes, node.LeadsCoordinator = hosts, p.Leader == node.Name
				continue
			}
			if hosts {
				node.Keeps++
			}
			if p.Leader == node.Name && !node.Silent {
				node.Leads++
				node.Tables += int(p.Tables)
			}
		}
	}
	return n
}

// Level is the cluster version, which gates replicated formats, and the levels that the processes support.
type Level struct {
	Level uint32       `json:"level"`
	Nodes []NodeLevels `json:"nodes"`
	// Gateways has the highest level of each gateway that is linked to the coordinator's leader; 0 = it has reported none.
	Gateways map[string]uint32 `json:"gateways,omitempty"`
}

// NodeLevels is the range of levels that a node's binary supports; 0 = not reported.
type NodeLevels struct {
	Name   string `json:"name"`
	Min    uint32 `json:"min_level"`
	Max    uint32 `json:"max_level"`
	Silent bool   `json:"silent"` // does not answer the leader
}

func newLevel(r *linkpb.LevelReply) Level {
	l := Level{Level: max(versions.FirstLevel, r.Members.GetLevel()), Nodes: []NodeLevels{}, Gateways: r.Gateways}
	for _, m := range r.Members.GetMembers() {
		l.Nodes = append(l.Nodes, NodeLevels{m.Name, m.Versions.GetMinLevel(), m.Versions.GetMaxLevel(), slices.Contains(r.Silent, m.Name)})
	}
	return l
}
