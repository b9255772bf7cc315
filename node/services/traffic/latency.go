package traffic

import (
	"cmp"
	"slices"

	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link/linkpb"
)

// A node is an outlier if its mean latency exceeds both the floor and this multiple of the median node's. The alert NodeSlow
// applies the same rule.
const (
	outlierFactor  = 4
	outlierFloorUS = 20_000
	outlierCalls   = 10 // the fewest calls on which a node can be judged an outlier
)

// latencies merges the gateways' figures for each node.
func latencies(loads map[string]*linkpb.Load) (nodes []*linkpb.NodeLatency) {
	byNode := make(map[string][]*linkpb.NodeCalls)
	for _, load := range loads {
		for _, calls := range load.Nodes {
			byNode[calls.Node] = append(byNode[calls.Node], calls)
		}
	}
	for name, reports := range byNode {
		nodes = append(nodes, merge(name, reports))
	}
	slices.SortFunc(nodes, func(a, b *linkpb.NodeLatency) int { return cmp.Compare(a.Node, b.Node) })
	markOutliers(nodes)
	return nodes
}

func merge(name string, reports []*linkpb.NodeCalls) *linkpb.NodeLatency {
	node := &linkpb.NodeLatency{Node: name}
	var took latency.Snapshot
	for _, r := range reports {
		for i, count := range r.Buckets {
			took.Counts[min(i, latency.Buckets-1)] += count
			node.Calls += count
		}
		took.SumUS += r.SumUs
		node.Errors += r.Errors
		node.InFlight += r.InFlight
	}
	node.MeanUs = took.SumUS / max(1, node.Calls)
	node.P99Us = uint64(took.Quantile(0.99).Microseconds())
	return node
}

func markOutliers(nodes []*linkpb.NodeLatency) {
	var means []uint64
	for _, n := range nodes {
		if n.Calls > 0 {
			means = append(means, n.MeanUs)
		}
	}
	if len(means) == 0 {
		return
	}
	slices.Sort(means)
	median := means[(len(means)-1)/2] // the lower one, so that one of two nodes can stand out
	for _, n := range nodes {
		n.Outlier = n.Calls >= outlierCalls && n.MeanUs > max(outlierFloorUS, outlierFactor*median)
	}
}
