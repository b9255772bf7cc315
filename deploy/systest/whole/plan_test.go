package whole

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/bench/chaos"
)

// plan is a cluster and the faults that it gets, in order.
type plan struct {
	nodes, gateways int
	balancer        balancer
	faults          []fault
}

func (p plan) String() string {
	lines := []string{fmt.Sprintf("%d nodes and %d gateways, behind %s", p.nodes, p.gateways, p.balancer.name)}
	for _, f := range p.faults {
		lines = append(lines, fmt.Sprintf("after %v: %s", f.delay, f.text))
	}
	return strings.Join(lines, "\n  ")
}

func numbered(role string, count int) (names []string) {
	for i := range count {
		names = append(names, fmt.Sprint(role, "-", i+1))
	}
	return names
}

// peersOf lists the hosts with which any of these processes has a link.
func (p plan) peersOf(names ...string) (peers []string) {
	nodes, gateways := numbered("node", p.nodes), numbered("gateway", p.gateways)
	byRole := map[string][]string{
		"node":        slices.Concat(nodes, gateways, []string{"registry", databaseHost}),
		"gateway":     slices.Concat(nodes, []string{"registry", chaos.Clients}),
		"registry":    slices.Concat(nodes, gateways),
		databaseHost:  nodes,
		chaos.Clients: gateways,
	}
	for _, name := range names {
		peers = append(peers, byRole[roleOf(name)]...)
	}
	slices.Sort(peers)
	return slices.DeleteFunc(slices.Compact(peers), func(peer string) bool { return slices.Contains(names, peer) })
}

// draw invents one to three lasting faults, up to two passing events after them, and sometimes a history before them.
func draw(seed uint64) plan {
	r := rand.New(rand.NewPCG(seed, 2))
	p := plan{nodes: pick(r, 3, 3, 3, 3, 4, 5), gateways: pick(r, 2, 2, 3), balancer: pick(r, balancers[0], balancers[0], balancers[1], balancers[1], balancers[2])}
	for range 1 + r.IntN(3) {
		p.faults = append(p.faults, p.drawFault(r).after(pick(r, 0, between(r, time.Second, 20*time.Second))))
	}
	if p.balancer.leastConn && slices.ContainsFunc(p.faults, fault.harmsGateway) {
		p.balancer = balancers[1] // the earlier file prefers a gateway that refuses its clients, as the manual says
	}
	favorite := "node-1"
	for _, f := range p.faults {
		if len(f.spoils) > 0 && roleOf(f.spoils[0]) == "node" {
			favorite = f.spoils[0]
		}
	}
	for _, event := range []fault{election(favorite), reconnects} {
		if r.IntN(2) == 0 {
			p.faults = append(p.faults, event.after(between(r, time.Second, 8*time.Second)))
		}
	}
	history := p.drawHistory(r)
	if p.balancer.leastConn && len(history) > 0 {
		p.balancer = balancers[1]
	}
	p.faults = append(history, p.faults...)
	return p
}

// drawHistory returns slowness that all nodes share, and faults that are repaired.
func (p plan) drawHistory(r *rand.Rand) (history []fault) {
	switch r.IntN(8) {
	case 0:
		history = append(history, p.sharedStalls(between(r, 10*time.Second, 30*time.Second)))
	case 1:
		history = append(history, p.slowerDatabase(pick(r, 80*time.Millisecond, 160*time.Millisecond)))
		history = append(history, restarted(pick(r, numbered("node", p.nodes)...)).after(between(r, time.Second, 5*time.Second)))
	case 2:
		return p.suspectLastGateway(r)
	}
	f := p.drawFault(r)
	if f.endsSessions || f.permanent || f.scripted {
		return history
	}
	for i := range time.Duration(pick(r, 0, 0, 0, 1, 1, 2)) { // a relapse doubles a hold
		history = append(history, repaired(f, between(r, 5*time.Second, 20*time.Second)).after(i*22*time.Second))
	}
	return history
}

// suspectLastGateway makes a gateway suspect, and then cuts off another one for good.
func (p plan) suspectLastGateway(r *rand.Rand) []fault {
	gateways, nodes := numbered("gateway", p.gateways), numbered("node", p.nodes)
	r.Shuffle(len(gateways), func(i, j int) { gateways[i], gateways[j] = gateways[j], gateways[i] })
	stutter := flapping(rejecting, between(r, 500*time.Millisecond, 2*time.Second), time.Second)
	stutters := repaired(cut(gateways[:1], both, nodes, stutter), between(r, 6*time.Second, 12*time.Second))
	return []fault{stutters, stutters.after(22 * time.Second), cut(gateways[1:2], both, append(nodes, "registry"), silent)}
}

func (f fault) harmsGateway() bool {
	names := slices.Clone(f.spoils)
	for _, p := range f.cuts {
		names = append(names, p.from, p.to)
	}
	return slices.ContainsFunc(names, func(name string) bool { return roleOf(name) == "gateway" })
}

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

func between(r *rand.Rand, least, most time.Duration) time.Duration {
	return (least + time.Duration(r.Int64N(int64(most-least)))).Round(100 * time.Millisecond)
}

func (p plan) drawFault(r *rand.Rand) fault {
	node, gateway := pick(r, numbered("node", p.nodes)...), pick(r, numbered("gateway", p.gateways)...)
	process := pick(r, node, gateway)
	machine := []string{strings.Replace(gateway, "gateway", "node", 1), gateway}
	victims := pick(r, []string{node}, []string{node}, []string{gateway}, []string{gateway}, machine)
	switch r.IntN(23) {
	case 0:
		return dead(victims...)
	case 1:
		return dead(pick(r, "registry", "registry", databaseHost))
	case 2:
		return stuttering(victims, p.peersOf(victims...), between(r, 400*time.Millisecond, 2*time.Second), between(r, 100*time.Millisecond, 2*time.Second))
	case 3:
		return unregistered(process)
	case 4, 5:
		if p.nodes > 3 && process == node {
			return drainedNode(node)
		}
		return drainedGateway(gateway)
	case 6:
		return pick(r, full(gateway), fullDisk(node))
	case 7:
		return wrongKey(process)
	case 8:
		return expired(process, p.peersOf(process))
	case 9:
		return slowDisk(node, between(r, 100*time.Millisecond, 3*time.Second))
	case 10, 11, 12:
		return pick(r, rejectedWrites, hungWorkers, deadWorkers, olderGame)(node)
	}
	return cut(victims, pick(r, both, both, outbound, inbound), drawPeers(r, p.peersOf(victims...)), drawSymptom(r))
}

// drawPeers returns one peer, all peers of one role, any subset, or all.
func drawPeers(r *rand.Rand, peers []string) []string {
	first := pick(r, peers...)
	spared := pick(r,
		func(string) bool { return true },
		func(peer string) bool { return roleOf(peer) != roleOf(first) },
		func(string) bool { return r.IntN(2) == 0 },
		func(string) bool { return r.IntN(2) == 0 },
		func(string) bool { return false },
	)
	return slices.DeleteFunc(peers, func(peer string) bool { return peer != first && spared(peer) })
}

func drawSymptom(r *rand.Rand) symptom {
	broken := pick(r, silent, rejecting)
	flaps := flapping(broken, between(r, 500*time.Millisecond, 6*time.Second), between(r, 500*time.Millisecond, 6*time.Second))
	return pick(r, silent, rejecting, lossy(20+r.IntN(40)), flaps)
}

// core returns a working core, from the faults and the groups' replicas alone: a gateway, and nodes with a quorum of every group. It
// returns nil if there is none.
func (p plan) core(groups [][]string) []string {
	sound := func(a, b string) bool {
		return !slices.ContainsFunc(p.faults, func(f fault) bool {
			return slices.Contains(f.spoils, a) || slices.Contains(f.spoils, b) || f.cutsLink(a, b)
		})
	}
	for _, gateway := range numbered("gateway", p.gateways) {
		for subset := 1<<p.nodes - 1; subset > 0; subset-- {
			var nodes []string
			works := sound(chaos.Clients, gateway)
			for i, node := range numbered("node", p.nodes) {
				if subset&(1<<i) == 0 {
					continue
				}
				for _, peer := range append([]string{gateway, databaseHost}, nodes...) {
					works = works && sound(node, peer)
				}
				nodes = append(nodes, node)
			}
			if works && holdQuorums(nodes, groups) {
				return append(nodes, gateway)
			}
		}
	}
	return nil
}

func (f fault) cutsLink(a, b string) bool {
	return slices.Contains(f.cuts, path{a, b}) || slices.Contains(f.cuts, path{b, a})
}

// mostGatewaysAreSuspect reports whether most gateways have lossy or flapping links to most nodes. One of them then stays in use,
// because suspicion takes at most half of the gateways out.
func (p plan) mostGatewaysAreSuspect() bool {
	suspects := 0
	for _, gateway := range numbered("gateway", p.gateways) {
		breaking := slices.DeleteFunc(numbered("node", p.nodes), func(node string) bool {
			return !slices.ContainsFunc(p.faults, func(f fault) bool { return f.intermittent && f.cutsLink(gateway, node) })
		})
		if 2*len(breaking) > p.nodes {
			suspects++
		}
	}
	return 2*suspects > p.gateways
}

func holdQuorums(nodes []string, groups [][]string) bool {
	return !slices.ContainsFunc(groups, func(replicas []string) bool {
		held := slices.DeleteFunc(slices.Clone(replicas), func(name string) bool { return !slices.Contains(nodes, name) })
		return 2*len(held) <= len(replicas)
	})
}

func TestCore(t *testing.T) {
	one := func(host, peer string) fault { return cut([]string{host}, outbound, []string{peer}, silent) }
	for _, c := range []struct {
		faults []fault
		want   string
	}{
		{[]fault{dead("registry"), drainedGateway("gateway-1")}, "node-1 node-2 node-3 gateway-1"},
		{[]fault{dead("node-1", "gateway-1")}, "node-2 node-3 gateway-2"},
		{[]fault{one("node-3", databaseHost), one(chaos.Clients, "gateway-1")}, "node-1 node-2 gateway-2"},
		{[]fault{dead("node-1"), one("node-2", "node-3")}, ""},
		{[]fault{full("gateway-1"), slowDisk("node-1", time.Second), one("gateway-2", "node-2")}, ""},
		{[]fault{dead(databaseHost)}, ""},
	} {
		p := plan{nodes: 3, gateways: 2, faults: c.faults}
		if got := strings.Join(p.core([][]string{numbered("node", 3)}), " "); got != c.want {
			t.Errorf("%v\nthe core is %q, want %q", p, got, c.want)
		}
	}
}
