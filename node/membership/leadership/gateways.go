package leadership

import (
	"bytes"
	"cmp"
	"slices"

	"teahouse/pkg/cluster/link/linkpb"
)

// gateways are those that have a link to any replica of a group.
//
// A gateway is viable if it could serve every player once the leaders are right: it has the signing key, and healthy links to a quorum
// of every group. The others must not hold a leadership where no viable gateway reaches it.
type gateways struct {
	signs  bool      // as in Group
	viable []gateway // by name
	all    []gateway // the viable ones first, so that all groups gather behind the same gateway
}

type gateway struct {
	name    string
	report  *linkpb.Load // nil = there is none, which counts as healthy
	suspect []string     // the nodes to which its link is suspect
}

// newGateways goes by each gateway's newest report. A node whose link has just returned has an old one.
func newGateways(g Group, replicas []Replica) gateways {
	var names []string
	reports := make(map[string]*linkpb.GatewayLoad)
	for _, r := range replicas {
		names = append(names, r.Gateways...)
		for _, report := range r.Reports {
			if report.SentUnixMs >= reports[report.Gateway].GetSentUnixMs() {
				reports[report.Gateway] = report
			}
		}
	}
	slices.Sort(names)
	var all []gateway
	for _, name := range slices.Compact(names) {
		report := reports[name].GetLoad()
		all = append(all, gateway{name, report, report.GetUnsteady()})
	}
	viable := func(one gateway) bool { return one.viable(g.Voters) }
	if !slices.ContainsFunc(all, viable) { // a suspect gateway is better than none
		for i, one := range all {
			if lacksQuorum(g.Voters, one.suspect) {
				all[i].suspect = nil
			}
		}
	}
	slices.SortStableFunc(all, func(a, b gateway) int { return prefer(viable(b), viable(a)) })
	return gateways{g.Signs, all[:count(all, viable)], all}
}

func (g gateway) viable(groups [][]string) bool {
	return !g.report.GetWrongKey() && !lacksQuorum(groups, slices.Concat(g.report.GetUnlinked(), g.suspect))
}

// lacksQuorum reports whether any group has no quorum without the given nodes.
func lacksQuorum(groups [][]string, without []string) bool {
	return slices.ContainsFunc(groups, func(voters []string) bool {
		lacked := count(voters, func(name string) bool { return slices.Contains(without, name) })
		return lacked > 0 && 2*lacked >= len(voters)
	})
}

// reaches reports whether a gateway could use a replica as the leader now.
func (all gateways) reaches(g gateway, r Replica) bool {
	wrongKey := all.signs && !accepts(g.report, r.SigningKey)
	return slices.Contains(r.Gateways, g.name) && !wrongKey
}

// reliesOn is like reaches, but the link must be healthy.
func (all gateways) reliesOn(g gateway, r Replica) bool {
	return all.reaches(g, r) && !slices.Contains(g.suspect, r.Name)
}

// byAny prefers a replica that any viable gateway uses, or failing that, any gateway.
func (all gateways) byAny(uses func(gateway, Replica) bool, a, b Replica) int {
	used := func(r Replica, by []gateway) bool {
		return slices.ContainsFunc(by, func(g gateway) bool { return uses(g, r) })
	}
	return cmp.Or(prefer(used(a, all.viable), used(b, all.viable)), prefer(used(a, all.all), used(b, all.all)))
}

// byFirst lets the first gateway that relies on only one of two replicas decide.
func (all gateways) byFirst(a, b Replica) int {
	for _, g := range all.all {
		if sign := prefer(all.reliesOn(g, a), all.reliesOn(g, b)); sign != 0 {
			return sign
		}
	}
	return 0
}

// wouldStrand reports whether a gateway reaches the leader, if only over a suspect link, and not its successor.
func (all gateways) wouldStrand(successor, leader Replica) bool {
	return slices.ContainsFunc(all.all, func(g gateway) bool { return all.reaches(g, leader) && !all.reaches(g, successor) })
}

// gainsByKey reports whether a gateway that rejects the leader's signing key could use its successor.
func (all gateways) gainsByKey(successor, leader Replica) bool {
	gained := func(g gateway) bool { return !accepts(g.report, leader.SigningKey) && all.reaches(g, successor) }
	return all.signs && slices.ContainsFunc(all.all, gained)
}

// accepts is true if the keys of the gateway or the node are not known.
func accepts(report *linkpb.Load, key []byte) bool {
	keys := report.GetTokenKeys()
	return len(keys) == 0 || len(key) == 0 || slices.ContainsFunc(keys, func(k []byte) bool { return bytes.Equal(k, key) })
}

// keyRejected reports whether a gateway in service lacks a node's signing key.
func keyRejected(node *linkpb.Yield) bool {
	return slices.ContainsFunc(node.Reports, func(r *linkpb.GatewayLoad) bool { return !r.Load.GetWrongKey() && !accepts(r.Load, node.SigningKey) })
}
