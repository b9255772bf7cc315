package health

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/peer"
)

// edge is a fault between two processes.
type edge struct {
	a, b  *reporter
	name  string
	since time.Time
}

func (e edge) touches(r *reporter) bool { return e.a == r || e.b == r }

func (e edge) other(r *reporter) *reporter {
	if e.a == r {
		return e.b
	}
	return e.a
}

// star is the edges that have one process in common.
type star struct {
	hub   *reporter
	edges []edge
}

// stars groups edges around as few processes as it can, because one faulty process is likelier than several faulty links.
func stars(edges []edge) (all []star) {
	for len(edges) > 0 {
		counts := make(map[*reporter]int)
		for _, e := range edges {
			counts[e.a]++
			counts[e.b]++
		}
		s := star{hub: edges[0].a}
		for _, e := range edges {
			for _, end := range []*reporter{e.a, e.b} {
				if counts[end] > counts[s.hub] {
					s.hub = end
				}
			}
		}
		s.edges = slices.DeleteFunc(slices.Clone(edges), func(e edge) bool { return !e.touches(s.hub) })
		edges = slices.DeleteFunc(slices.Clone(edges), func(e edge) bool { return e.touches(s.hub) })
		all = append(all, s)
	}
	return all
}

// peers names the other ends of the edges of one kind.
func (s star) peers(name string) string {
	var ends []*reporter
	for _, e := range s.edges {
		if e.name == name {
			ends = append(ends, e.other(s.hub))
		}
	}
	return strings.Join(labels(ends), ", ")
}

// problem blames the hub, or both ends of a single edge.
func (s star) problem(name, what string) Problem {
	first := slices.MinFunc(s.edges, func(a, b edge) int { return a.since.Compare(b.since) })
	where := []string{s.hub.String()}
	if len(s.edges) == 1 {
		where = append(where, first.other(s.hub).String())
	}
	return newProblem(name, first.since, what, where...)
}

// pairs calls visit for every two of the processes that link to each other. They must have the nodes first, and so b is a node.
func pairs(processes []*reporter, visit func(a, b *reporter)) {
	for i, a := range processes {
		for _, b := range processes[:i] {
			if b.isNode() {
				visit(a, b)
			}
		}
	}
}

// checkNames reports the names that two gateways use, which explains their broken links.
func (d *diagnosis) checkNames() {
	for _, g := range d.ofRole(peer.RoleGateway) {
		for _, node := range d.ofRole(peer.RoleNode) {
			if c := node.find(DuplicateName, g.name); c != nil {
				d.cutOff[g] = true
				d.add(newProblem(DuplicateName, node.since(c), c.Text, g.String()), false)
				break
			}
		}
	}
}

// blamePauses reports the processes whose pauses are too short to be a problem, but keep breaking links. It returns the other edges.
func (d *diagnosis) blamePauses(edges []edge) []edge {
	var pausing []*reporter
	rest, since := slices.Clone(edges), d.Now
	for _, r := range d.live {
		explains := func(e edge) bool { return e.name == LinkUnsteady && e.touches(r) && r.Pauses >= 2 }
		if i := slices.IndexFunc(edges, explains); i >= 0 {
			pausing, since = append(pausing, r), earlier(since, edges[i].since)
			rest = slices.DeleteFunc(rest, explains)
		}
	}
	if len(pausing) > 0 {
		d.add(newProblem(ProcessPausing, since, keepsPausing, labels(pausing)...), true)
	}
	return rest
}

// PausingNodes returns the members that keep being paused, by their own account or because Diagnose blames them for broken links.
func (f Findings) PausingNodes() []string {
	var blamed []string
	for _, p := range Diagnose(f).Problems {
		if p.Runbook == ProcessPausing {
			blamed = append(blamed, p.Where...)
		}
	}
	return slices.DeleteFunc(f.Members(), func(name string) bool {
		own := Conditions(f.Nodes[name].Report.GetProcess().GetConditions())
		return !own.Has(ProcessPausing) && !slices.Contains(blamed, label(peer.RoleNode, name))
	})
}

// checkLinks reports the faulty links between processes that have no other problem to explain them.
func (d *diagnosis) checkLinks() {
	var ends []*reporter
	for _, r := range d.live {
		if !d.cutOff[r] && !Conditions(r.Conditions).Has(ProcessPausing) {
			ends = append(ends, r)
		}
	}
	var edges []edge
	pairs(ends, func(a, b *reporter) {
		if e, faulty := linkFault(a, b); faulty {
			edges = append(edges, e)
		}
	})
	for _, s := range stars(d.blamePauses(edges)) {
		name, parts := LinkUnsteady, []string{}
		if peers := s.peers(NodeUnlinked); peers != "" {
			name, parts = NodeUnlinked, append(parts, "has no link to "+peers)
		}
		if peers := s.peers(LinkUnsteady); peers != "" {
			parts = append(parts, "has a lossy or flapping link to "+peers)
		}
		what := strings.Join(parts, ", and ")
		if len(s.edges) == 1 {
			what = fmt.Sprintf("%v %s", s.hub, what)
		}
		d.add(s.problem(name, what), true)
	}
}

// linkFault returns the worst that either end says about a link. A node that has just started may not have been dialed again yet.
func linkFault(a, b *reporter) (e edge, faulty bool) {
	for _, name := range []string{NodeUnlinked, LinkUnsteady} {
		for _, ends := range [][2]*reporter{{a, b}, {b, a}} {
			from, to := ends[0], ends[1]
			c := from.find(name, to.name)
			if c != nil && to.isNode() && ms(min(c.AgeMs, to.UptimeMs)) >= kindOf(name).after {
				return edge{from, to, name, from.since(c)}, true
			}
		}
	}
	return edge{}, false
}
