package find

import (
	"strings"
	"testing"
	"time"

	"teahouse/bench/report"
	"teahouse/gateway/edge"
	"teahouse/node/host"
	"teahouse/pkg/base/latency"
)

// quiet returns the status of a cluster with little load, after some seconds.
func quiet(seconds int) (host.Status, edge.Status) {
	n := host.Status{Node: "node-1", Members: []host.MemberStatus{{Node: "node-1"}}, Replicas: make([]host.GroupStatus, 1)}
	n.Process.CPUMS, n.Process.Cores = int64(100*seconds), 2
	n.Queues.Tables, n.Queues.MaxTables = 50, 1000
	n.Scripts = []host.ScriptStatus{{Game: "quiz", Workers: 2, Took: calls(10*seconds, time.Millisecond)}}
	n.Raft.Synced = calls(10*seconds, time.Millisecond)
	g := edge.Status{Gateway: "gateway-1"}
	g.Process = n.Process
	return n, g
}

func calls(n int, each time.Duration) latency.Snapshot {
	var h latency.Histogram
	for range n {
		h.Observe(each)
	}
	return h.Snapshot()
}

func TestDiagnosis(t *testing.T) {
	type scene struct {
		node    host.Status
		gateway edge.Status
		stopped map[string]float64
		step    Step
	}
	busyWorkers := func(s *scene) { s.node.Scripts[0].Took = calls(320, 50*time.Millisecond) }
	contended := func(s *scene) { s.node.Load = &host.Load{Utilization: 0.97, Resource: "CPU wait", Contended: true} }
	for name, c := range map[string]struct {
		change func(*scene)
		want   Resource
		says   string
	}{
		"nothing":                {func(*scene) {}, Unknown, "the highest figure: node-1 used 5 % of its 2"},
		"workers":                {busyWorkers, Workers, `"quiz" were 80 % busy on node-1`},
		"tight gate":             {func(s *scene) { s.node.Scripts[0].Took = calls(160, 50*time.Millisecond) }, Workers, "40 % busy"},
		"idle workers":           {func(s *scene) { s.node.Scripts[0].Took = calls(1600, 5*time.Millisecond) }, Unknown, "40 % busy"},
		"node CPU":               {func(s *scene) { s.node.Process.CPUMS = 17_000 }, NodeCPU, "85 % of its 2"},
		"workers' CPU":           {func(s *scene) { busyWorkers(s); s.node.Load = &host.Load{Utilization: 0.78, Resource: "CPU"} }, NodeCPU, "and its workers"},
		"quota":                  {func(s *scene) { s.node.Load = &host.Load{Utilization: 0.7, Resource: "CPU wait"} }, NodeCPU, "waited for a CPU"},
		"a low --full-at":        {func(s *scene) { s.node.Load = &host.Load{Utilization: 0.45, FullAt: 0.5, Resource: "CPU"} }, NodeCPU, "45 %"},
		"other processes":        {contended, NodeCPU, "other processes on the same machine kept node-1"},
		"workers on a busy host": {func(s *scene) { busyWorkers(s); contended(s) }, Workers, "80 % busy"},
		"CPU limiter":            {func(s *scene) { s.stopped["node-1"] = 0.8 }, NodeCPU, "stopped for 80 %"},
		"pipeline":               {func(s *scene) { s.node.Load = &host.Load{Utilization: 0.8, Resource: "commit pipeline"} }, Pipeline, "busiest shard"},
		"gateway":                {func(s *scene) { s.gateway.Process.CPUMS = 19_000 }, Gateway, "gateway-1 used 95 %"},
		"disk":                   {func(s *scene) { s.node.Raft.Synced = calls(100, 60*time.Millisecond) }, Disk, "an fsync took 60"},
		"full disk":              {func(s *scene) { s.node.Disk.Low = true; s.node.Replicas[0].Refused = 3 }, Disk, "--min-free"},
		"slow database":          {func(s *scene) { s.node.Database.WaitedMS = 50_000 }, Database, "waited for a database connection"},
		"busy database":          {func(s *scene) { s.node.Database.Refused = 40 }, Database, "rejected 40 calls"},
		"one rejection":          {func(s *scene) { busyWorkers(s); s.node.Database.Refused = 1 }, Workers, "80 % busy"},
		"settlement":             {func(s *scene) { s.node.Replicas[0].Delayed = true }, Database, "stopped dealing"},
		"max-tables":             {func(s *scene) { s.node.Queues.MaxTables = 50; s.step.starved = true }, Configured, "--max-tables"},
		"shard tables":           {func(s *scene) { s.node.Replicas[0].Refused = 3 }, Configured, "--max-shard-tables"},
		"max-conns":              {func(s *scene) { s.gateway.Door.Full = 1 }, Configured, "--max-conns"},
		"rate limits":            {func(s *scene) { s.gateway.Door.LoginsRefused = 1 }, Configured, "--trust"},
		"generator":              {func(s *scene) { busyWorkers(s); s.step.generator = true }, Generator, "more cores"},
		"shared CPUs":            {func(s *scene) { s.node.Process.CPUMS = 17_000; s.step.starved = true }, Generator, "more cores"},
		"silent node":            {func(s *scene) { s.node.Members = append(s.node.Members, host.MemberStatus{Node: "node-2"}) }, Unknown, "no status from node-2"},
		"restarts":               {func(s *scene) { s.node.Process.CPUMS, s.gateway.Process.CPUMS = -1, -1 }, Unknown, "give --status"},
	} {
		read := func(seconds int64, n host.Status, g edge.Status) reading {
			return reading{time.Unix(seconds, 0), map[string]host.Status{n.Node: n}, map[string]edge.Status{g.Gateway: g}}
		}
		s := scene{stopped: make(map[string]float64), step: Step{MoveLatencyMS: report.Millis{P90: 200}}}
		s.node, s.gateway = quiet(10)
		c.change(&s)
		n, g := quiet(0)
		s.step.Usage = usageBetween(read(0, n, g), read(10, s.node, s.gateway), s.stopped)
		if got := diagnose(s.step); got.Resource != c.want || !strings.Contains(got.Evidence, c.says) {
			t.Errorf("%s: %v", name, got)
		}
	}
}
