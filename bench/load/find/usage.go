package find

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"teahouse/bench/report"
	"teahouse/gateway/edge"
	"teahouse/node/host"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/process/status"
)

// reading is the status of the processes at one time, by name.
type reading struct {
	at       time.Time
	nodes    map[string]host.Status
	gateways map[string]edge.Status
}

// usageBetween returns the usage from one reading to the next, or nil if no process is in both. stopped is the share of that time for
// which each process was stopped, as far as that is known.
func usageBetween(before, after reading, stopped map[string]float64) *Usage {
	u, seconds := new(Usage), after.at.Sub(before.at).Seconds()
	seen := make(map[string]bool)
	for _, name := range slices.Sorted(maps.Keys(after.nodes)) {
		was, known := before.nodes[name]
		if now := after.nodes[name]; known && now.Process.CPUMS >= was.Process.CPUMS { // else it has restarted
			seen[name] = true
			u.NodeCores += u.addCPU(NodeCPU, name, was.Process, now.Process, seconds, stopped[name])
			u.addNode(was, now, seconds)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(after.gateways)) {
		was, known := before.gateways[name]
		if now := after.gateways[name]; known && now.Process.CPUMS >= was.Process.CPUMS {
			seen[name] = true
			u.GatewayCores += u.addCPU(Gateway, name, was.Process, now.Process, seconds, stopped[name])
			u.addGateway(was, now, seconds)
		}
	}
	if len(seen) == 0 {
		return nil
	}
	var all []string
	for _, n := range after.nodes {
		for _, m := range n.Members {
			all = append(all, m.Node)
		}
	}
	for _, g := range after.gateways {
		u.Nodes = cmp.Or(u.Nodes, len(g.Peers))
	}
	slices.Sort(all)
	u.Unseen = slices.DeleteFunc(slices.Compact(all), func(name string) bool { return seen[name] })
	if len(after.nodes) == 0 {
		u.Unseen = append(u.Unseen, "the nodes")
	}
	if u.Gateways == 0 {
		u.Unseen = append(u.Unseen, "the gateways")
	}
	return u
}

// add keeps a use if it is the highest of its resource.
func (u *Usage) add(r Resource, busy, tookMS float64, format string, args ...any) {
	use := Use{Limit{r, fmt.Sprintf(format, args...)}, min(1, busy), tookMS}
	i := slices.IndexFunc(u.Uses, func(c Use) bool { return c.Resource == r })
	switch {
	case i < 0:
		u.Uses = append(u.Uses, use)
	case cmp.Or(cmp.Compare(use.Busy, u.Uses[i].Busy), cmp.Compare(use.TookMS, u.Uses[i].TookMS)) > 0:
		u.Uses[i] = use
	}
}

func (u *Usage) refused(r Resource, format string, args ...any) {
	u.Refusals = append(u.Refusals, Limit{r, fmt.Sprintf(format, args...)})
}

// addCPU adds a process's use of its CPUs, and returns the cores that it used.
func (u *Usage) addCPU(r Resource, name string, was, now status.Process, seconds, stopped float64) float64 {
	cores := float64(now.CPUMS-was.CPUMS) / 1000 / seconds
	if now.Cores > 0 {
		u.add(r, cores/now.Cores, 0, "%s used %.0f %% of its %s cores", name, 100*cores/now.Cores, report.Number(now.Cores))
	}
	if stopped > 0 {
		u.add(r, stopped+min(cores, 1-stopped), 0, "%s used %s cores, and was stopped for %.0f %% of the time, as by a CPU limiter", name, report.Number(cores), 100*stopped)
	}
	return cores
}

func (u *Usage) addNode(was, now host.Status, seconds float64) {
	name := now.Node
	rate := func(from, to uint64) float64 { return float64(to-from) / seconds }
	u.Nodes, u.Tables = max(u.Nodes, len(now.Members)), max(u.Tables, was.Queues.Tables, now.Queues.Tables) // many may be between two rounds at one reading
	u.KeptBytes += float64(now.Signals.KeptBytes)
	u.RaftBytes += rate(was.Raft.SentBytes, now.Raft.SentBytes)
	u.LogBytes += rate(was.Raft.LogBytes, now.Raft.LogBytes)
	u.Syncs += rate(was.Raft.Syncs, now.Raft.Syncs)
	u.Queries += float64(now.Database.Queries-was.Database.Queries) / seconds

	for i, script := range now.Scripts[:min(len(was.Scripts), len(now.Scripts))] {
		took := script.Took.Since(was.Scripts[i].Took)
		busy := min(1, float64(took.SumUS)/1e6/seconds/float64(max(1, script.Workers)))
		u.add(Workers, busy, meanMS(took)/max(0.1, 1-busy), "those of the game %q were %.0f %% busy on %s, which has %d (--game-workers); a call took %s ms",
			script.Game, 100*busy, name, script.Workers, report.Number(meanMS(took)))
	}
	if load := now.Load; load != nil {
		u.FullAt = load.FullAt
		switch percent := 100 * load.Utilization; {
		case load.Contended:
			if load.Utilization >= u.saturated() {
				u.Contended = append(u.Contended, name)
			}
		case load.Resource == "CPU":
			u.add(NodeCPU, load.Utilization, 0, "%s and its workers used %.0f %% of their cores", name, percent)
		case load.Resource == "CPU wait":
			u.add(NodeCPU, load.Utilization, 0, "%s waited for a CPU for %.0f %% of the time, because of its quota or other processes", name, percent)
		case load.Resource == "commit pipeline":
			u.add(Pipeline, load.Utilization, 0, "the busiest shard of %s was %.0f %% busy (--shards-per-node)", name, percent)
		}
	}
	sync := meanMS(now.Raft.Synced.Since(was.Raft.Synced))
	u.add(Disk, 0, 2*sync, "an fsync took %s ms on %s", report.Number(sync), name) // a move waits for the one in progress, and for its own
	waiting := float64(now.Database.WaitedMS-was.Database.WaitedMS) / 1000 / seconds
	u.add(Database, waiting/(1+waiting), 0, "on average, %s calls of %s waited for a database connection (--db-connections)", report.Number(waiting), name)

	if q := now.Queues; q.MaxTables > 0 && float64(q.Tables) >= (1-resolution)*float64(q.MaxTables) {
		u.refused(Configured, "the cluster had %d tables of at most %d (--max-tables)", q.Tables, q.MaxTables)
	}
	switch {
	case now.Disk.Low:
		u.refused(Disk, "%s has less free space than --min-free", name)
	case slices.ContainsFunc(now.Replicas, func(g host.GroupStatus) bool { return g.Delayed }):
		u.refused(Database, "a shard of %s stopped dealing, because too many hands waited for the database", name)
	case float64(now.Database.Refused-was.Database.Refused) >= seconds: // any stall causes a few
		u.refused(Database, "%s rejected %d calls for lack of a database connection (--db-connections)", name, now.Database.Refused-was.Database.Refused)
	case tablesRefused(now) > tablesRefused(was):
		u.refused(Configured, "a shard of %s refused new tables (--max-shard-tables)", name)
	}
	for _, p := range now.Own {
		if p.Runbook == health.DatabaseDegraded {
			u.refused(Database, "%s: %s", strings.Join(p.Where, ", "), p.What)
		}
	}
}

func (u *Usage) addGateway(was, now edge.Status, seconds float64) {
	u.Gateways++
	u.ClientBytes += float64(now.Clients.InBytes+now.Clients.OutBytes-was.Clients.InBytes-was.Clients.OutBytes) / seconds
	limited := func(s edge.Status) uint64 {
		return s.Door.AddressFull + s.Door.AddressTooOften + s.Door.LoginsRefused + s.Door.ResumesRefused + s.Clients.CallsTooOften + s.Clients.TooOften
	}
	if now.Door.Full > was.Door.Full {
		u.refused(Configured, "%s refused connections, with %d open of at most %d (--max-conns, or its limit on open files)", now.Gateway, now.Door.Conns, now.Door.MaxConns)
	}
	if limited(now) > limited(was) {
		u.refused(Configured, "the rate limits of %s refused the swarm; add its address to --trust", now.Gateway)
	}
}

func tablesRefused(s host.Status) (n uint64) {
	for _, g := range s.Replicas {
		n += g.Refused
	}
	return n
}

func meanMS(s latency.Snapshot) float64 {
	var n uint64
	for _, count := range s.Counts {
		n += count
	}
	return float64(s.SumUS) / 1000 / float64(max(1, n))
}
