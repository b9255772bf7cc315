package health

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// A gateway reports about once a second. It is silent after these times without a report.
const (
	silentAfter = 4 * time.Second
	// unlinkedSilentAfter applies if no node has a working link to it.
	unlinkedSilentAfter = 1500 * time.Millisecond
	// intermittentSilentAfter applies if its last report has announced such gaps.
	intermittentSilentAfter = 15 * time.Second
)

// Findings are the answers that an operator has collected.
type Findings struct {
	Now   time.Time            // the operator's clock, like the times of the answers
	Asker string               // the name of the gateway that has asked; "" = the operator has asked directly
	Own   *linkpb.HeardGateway // that gateway's own report; may be nil
	Nodes map[string]Answer    // of every node that was asked, by name
}

// Answer is what became of the query to one node.
type Answer struct {
	Report *linkpb.NodeReport // from the node, or else from a peer that has tried to fetch it; nil = neither has answered
	At     time.Time          // when Report arrived
	Err    error              // why the node itself has not answered
}

// Answered reports whether the node is known to run.
func (a Answer) Answered() bool { return a.Report.GetProcess() != nil }

// members returns the newest member list, or nil.
func (f Findings) members() (newest *linkpb.Members) {
	for _, a := range f.Nodes {
		if m := a.Report.GetMembers(); m.GetNumber() > newest.GetNumber() {
			newest = m
		}
	}
	return newest
}

// Members returns the names in the newest member list, except those of spared members that do not answer. Without a list, it returns
// those of all nodes that were asked.
func (f Findings) Members() (names []string) {
	spared := link.Spared(f.members())
	for _, m := range f.members().GetMembers() {
		if f.Nodes[m.Name].Answered() || !slices.Contains(spared, m.Name) {
			names = append(names, m.Name)
		}
	}
	if names == nil {
		names = slices.Collect(maps.Keys(f.Nodes))
	}
	slices.SortFunc(names, byNumber)
	return names
}

// byNumber puts node-9 before node-10.
func byNumber(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b)) }

// label names a process in a problem. A node and a gateway may have the same name.
func label(role, name string) string {
	if strings.HasPrefix(name, role) {
		return name
	}
	return role + " " + name
}

// reporter is a process with its report.
type reporter struct {
	role, name string
	*linkpb.ProcessReport
	at time.Time // when it made the report, on the operator's clock
}

func (r *reporter) String() string { return label(r.role, r.name) }

func (r *reporter) isNode() bool { return r.role == peer.RoleNode }

// ahead is how far its clock is ahead of the operator's.
func (r *reporter) ahead() time.Duration { return time.UnixMilli(r.NowUnixMs).Sub(r.at) }

func (r *reporter) since(c *linkpb.Condition) time.Time { return r.at.Add(-ms(c.GetAgeMs())) }

// find returns one of its conditions, or nil.
func (r *reporter) find(name, about string) *linkpb.Condition {
	for _, c := range r.Conditions {
		if c.Name == name && c.About == about {
			return c
		}
	}
	return nil
}

func labels(processes []*reporter) (names []string) {
	for _, r := range processes {
		names = append(names, r.String())
	}
	return names
}

// gateway is the newest word about a gateway.
type gateway struct {
	*linkpb.HeardGateway
	at         time.Time // when it was last heard; zero = never
	linked     bool      // any node has a working link to it
	registered bool
}

func (g gateway) reporter() *reporter { return &reporter{peer.RoleGateway, g.Name, g.Process, g.at} }

// newsAt ranks the nodes' words about a gateway. A node that has just been dialed has no report yet, and yields to one that has.
func (g gateway) newsAt() time.Time {
	if g.GetProcess() == nil {
		return g.at.Add(-silentAfter)
	}
	return g.at
}

func (g gateway) silent() bool {
	age := ms(g.AgeMs)
	switch {
	case g.at.IsZero():
		return true
	case Conditions(g.Process.GetConditions()).Intermittent():
		return age > intermittentSilentAfter
	case g.linked:
		return age > silentAfter
	}
	return age > unlinkedSilentAfter
}

// gateways returns, by name, the gateways that a node remembers or another gateway finds in the registry. It omits those that have
// shut down gracefully.
func (f Findings) gateways() []gateway {
	all, linked, stopped := make(map[string]gateway), make(map[string]bool), make(map[uint64]bool)
	hear := func(g *linkpb.HeardGateway, arrived time.Time) {
		heard := gateway{HeardGateway: g, at: arrived.Add(-ms(g.AgeMs))}
		if heard.newsAt().After(all[g.Name].newsAt()) {
			all[g.Name] = heard
		}
		linked[g.Name] = linked[g.Name] || g.Linked
		if g.Process.GetStopped() {
			stopped[g.Process.Run] = true
		}
	}
	if f.Own != nil {
		hear(f.Own, f.Now)
	}
	for _, node := range slices.Sorted(maps.Keys(f.Nodes)) {
		for _, g := range f.Nodes[node].Report.GetGateways() {
			hear(g, f.Nodes[node].At)
		}
	}
	registered := make(map[string]bool)
	for name, g := range all {
		g.linked = linked[name]
		all[name] = g
		for _, other := range g.Process.GetRegistered() {
			registered[other] = registered[other] || !g.silent()
		}
	}
	for name, listed := range registered {
		if listed && all[name].HeardGateway == nil {
			all[name] = gateway{HeardGateway: &linkpb.HeardGateway{Name: name}}
		}
	}
	var sorted []gateway
	for _, name := range slices.SortedFunc(maps.Keys(all), byNumber) {
		g := all[name]
		g.registered = registered[name]
		if g.Process == nil || !stopped[g.Process.Run] {
			sorted = append(sorted, g)
		}
	}
	return sorted
}

// reporters returns the members and gateways with a current report, the nodes first.
func (f Findings) reporters() (all []*reporter) {
	for _, name := range f.Members() {
		if a := f.Nodes[name]; a.Report.GetProcess() != nil {
			all = append(all, &reporter{peer.RoleNode, name, a.Report.Process, a.At})
		}
	}
	for _, g := range f.gateways() {
		if g.Process != nil && !g.silent() {
			all = append(all, g.reporter())
		}
	}
	return all
}
