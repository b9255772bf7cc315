package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"teahouse/pkg/admin/operator"
)

// highWait is the CPU wait from which an operator is told what it means.
const highWait = 0.5

// printLoad shows how busy the nodes are, if any node reports that.
func printLoad(w io.Writer, n operator.Nodes) {
	if !slices.ContainsFunc(n.Nodes, func(m operator.Node) bool { return m.Load != nil }) {
		return
	}
	fmt.Fprintln(w, "\nload\tbusy\tbusiest resource")
	for _, m := range n.Nodes {
		switch l := m.Load; {
		case l == nil:
			fmt.Fprintf(w, "of %s\t-\tnot reported\n", m.Name)
		case l.Game != "":
			fmt.Fprintf(w, "of %s\t%.0f%%\t%s of %s\n", m.Name, 100*l.Busy, inert(l.Resource), inert(l.Game))
		default:
			fmt.Fprintf(w, "of %s\t%.0f%%\t%s\n", m.Name, 100*l.Busy, inert(l.Resource))
		}
	}
	waits := func(m operator.Node) bool {
		return m.Load != nil && m.Load.Resource == "CPU wait" && m.Load.Busy >= highWait
	}
	if slices.ContainsFunc(n.Nodes, waits) {
		fmt.Fprintln(w, "a high CPU wait means a busy host, where a node with little work of its own never counts as full; "+
			"if play is slow, free CPUs there or add a node on another host")
	}
}

// printCalls shows the nodes as the gateways see them, if any gateway reports that.
func printCalls(w io.Writer, n operator.Nodes) {
	if !slices.ContainsFunc(n.Nodes, func(m operator.Node) bool { return m.Calls != operator.Calls{} }) {
		return
	}
	fmt.Fprintln(w, "\nrecent calls\tcount\tmean\tp99\terrors\tin flight")
	for _, m := range n.Nodes {
		c, took := m.Calls, "-\t-"
		if c.Count > 0 {
			took = fmt.Sprintf("%.1f ms\t%.1f ms", float64(c.MeanUS)/1000, float64(c.P99US)/1000)
		}
		fmt.Fprintf(w, "to %s\t%d\t%s\t%d\t%d\n", m.Name, c.Count, took, c.Errors, c.InFlight)
	}
	fmt.Fprintln(w)
}

// degraded says what is wrong with a cluster that needs no shard moves. --wait does not wait for slow nodes, because no move fixes them.
func degraded(n operator.Nodes) string {
	var all []string
	if missing := n.Missing(); missing != "" {
		all = append(all, missing)
	}
	for _, m := range n.Nodes {
		if m.Impairment != "" { // it also explains a high latency
			all = append(all, m.Name+" is impaired: "+m.Impairment+" (see admin health)")
		} else if m.Calls.Outlier {
			all = append(all, m.Name+" answers the gateways much more slowly than its peers (see the runbook of NodeSlow)")
		}
	}
	if slices.ContainsFunc(n.Gateways, func(g operator.Gateway) bool { return gatewayTrouble(g) != "" }) {
		cause := "a gateway has a problem"
		if i := slices.IndexFunc(n.Nodes, func(m operator.Node) bool { return m.Silent && !m.Stopped }); i >= 0 { // every gateway reports that
			cause = n.Nodes[i].Name + " is unreachable"
		}
		all = append(all, cause+" (see admin health)")
	}
	if n.LostZones != "" {
		all = append(all, "the cluster "+n.LostZones)
	}
	if name := soleLeader(n); name != "" {
		all = append(all, name+" leads every shard (if that lasts, see admin health)")
	}
	return strings.Join(all, "; ")
}

// soleLeader returns the node that leads all shards although they have several preferred leaders, or "".
func soleLeader(n operator.Nodes) string {
	var leaders, preferred []string
	for _, s := range n.Shards {
		if s.Group != 0 && len(s.Replicas) > 0 {
			leaders, preferred = append(leaders, s.Leader), append(preferred, s.Replicas[0])
		}
	}
	if len(slices.Compact(leaders)) == 1 && len(slices.Compact(preferred)) > 1 {
		return leaders[0]
	}
	return ""
}
