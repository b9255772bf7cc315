package find

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"teahouse/bench/report"
	"teahouse/node/host"
)

// Resource is what limits a cluster.
type Resource string

// The resources. More nodes relieve those for which OfNodes is true.
const (
	Workers    Resource = "workers"
	NodeCPU    Resource = "node CPU"
	Pipeline   Resource = "commit pipeline"
	Disk       Resource = "disk"
	Gateway    Resource = "gateway CPU"
	Database   Resource = "database"
	Configured Resource = "configured limit"

	Generator  Resource = "load generator"
	Script     Resource = "player script"
	NotReached Resource = "not reached"
	Unknown    Resource = "unknown"
)

// OfNodes reports whether each node has its own share of the resource.
func (r Resource) OfNodes() bool { return r == Workers || r == NodeCPU || r == Pipeline || r == Disk }

// ofGenerator reports whether the resource is not the cluster's.
func (r Resource) ofGenerator() bool { return r == Generator || r == Script }

// Limit is a resource, with the measurement that points to it.
type Limit struct {
	Resource Resource `json:"resource"`
	Evidence string   `json:"evidence"`
}

// Use is how busy one resource of one process was.
type Use struct {
	Limit
	Busy float64 `json:"busy"` // from 0 to 1; 0 = only its time is known
	// TookMS is the time that a move spends on the resource, including its queue; 0 = unknown.
	TookMS float64 `json:"took_ms,omitempty"`
}

// Usage is what the nodes and gateways measured during a step.
type Usage struct {
	Nodes    int `json:"nodes"`    // members of the cluster
	Gateways int `json:"gateways"` // that reported
	Tables   int `json:"tables"`
	// FullAt is the nodes' --full-at; 0 = unknown.
	FullAt float64 `json:"full_at,omitempty"`
	// Unseen names the processes that did not report. The totals lack their part.
	Unseen []string `json:"unseen,omitempty"`

	// KeptBytes is the size of all kept signals at the end.
	KeptBytes float64 `json:"kept_signal_bytes,omitempty"`

	// Totals per second, with the work of bots and replicas, and the idle load.
	NodeCores    float64 `json:"node_cores"` // without the workers of scripted games
	GatewayCores float64 `json:"gateway_cores"`
	ClientBytes  float64 `json:"client_bytes_per_s"`
	RaftBytes    float64 `json:"raft_bytes_per_s"`
	LogBytes     float64 `json:"log_bytes_per_s"`
	Syncs        float64 `json:"log_syncs_per_s"`
	Queries      float64 `json:"queries_per_s"`

	Uses []Use `json:"uses"` // of each resource, the process that used it most
	// Contended names the nodes that other processes kept waiting for a CPU. That does not grow with the load, and closes no node.
	Contended []string `json:"contended,omitempty"`
	// Refusals are the limits at which a process turned work away.
	Refusals []Limit `json:"refusals,omitempty"`
}

// fullAt returns the utilization from which a node takes no new tables. u may be nil.
func (u *Usage) fullAt() float64 {
	if u == nil || u.FullAt == 0 {
		return host.DefaultFullAt
	}
	return u.FullAt
}

// saturated returns the utilization from which a resource explains a waiting line or a long latency. u may be nil.
func (u *Usage) saturated() float64 { return 0.65 * min(1, u.fullAt()/host.DefaultFullAt) }

// busiest returns the resource with the highest utilization. u may be nil.
func (u *Usage) busiest() Use {
	if u == nil || len(u.Uses) == 0 {
		return Use{}
	}
	return slices.MaxFunc(u.Uses, func(a, b Use) int { return cmp.Compare(a.Busy, b.Busy) })
}

func (u *Usage) busy() float64 { return u.busiest().Busy }

// diagnose names the resource that made a step fail.
func diagnose(step Step) Limit {
	generator := Limit{Generator, fmt.Sprintf("its share of the result was %.0f %% at %d players; give it more cores, or run several swarms",
		100*step.GeneratorShare, step.Players)}
	if step.script != "" {
		return Limit{Script, step.script}
	}
	if step.generator {
		return generator
	}
	limit := step.Usage.explain(step.Signals.Slowest(report.Phase{MoveLatencyMS: step.MoveLatencyMS}).MoveLatencyMS)
	if independent := limit.Resource == Configured || limit.Resource == Workers; step.starved && !independent {
		return generator
	}
	return limit
}

// explain returns what turned work away, else what was saturated, else what took most of a slow move's time. u may be nil.
func (u *Usage) explain(took report.Millis) Limit {
	if u == nil {
		return Limit{Unknown, "the status of the nodes and gateways was not available; give --status and --status-token-file"}
	}
	if len(u.Refusals) > 0 {
		return u.Refusals[0]
	}
	busiest := u.busiest()
	if busiest.Busy >= u.saturated() {
		// Workers and shards that wait for a CPU look busy too.
		if i := slices.IndexFunc(u.Uses, func(c Use) bool { return c.Resource == NodeCPU && c.Busy >= max(u.saturated(), 0.9*busiest.Busy) }); i >= 0 {
			return u.Uses[i].Limit
		}
		return busiest.Limit
	}
	var slowest Use
	for _, use := range u.Uses {
		if use.TookMS > slowest.TookMS {
			slowest = use
		}
	}
	if slowest.TookMS > 0 && slowest.TookMS >= took.P90/3 && slowest.TookMS >= noticeableMS {
		return slowest.Limit
	}
	if len(u.Contended) > 0 {
		return Limit{NodeCPU, "other processes on the same machine kept " + strings.Join(u.Contended, ", ") + " waiting for a CPU"}
	}
	evidence := "nothing that the cluster measures was saturated"
	if busiest.Busy > 0 {
		evidence += "; the highest figure: " + busiest.Evidence
	}
	if len(u.Unseen) > 0 {
		evidence += "; no status from " + strings.Join(u.Unseen, ", ")
	}
	return Limit{Unknown, evidence}
}

// noticeableMS is the time that a healthy disk or worker stays below. A shorter one explains no failure, whatever its share.
const noticeableMS = 10
