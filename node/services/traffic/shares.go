package traffic

import (
	"sort"

	"teahouse/pkg/cluster/link/linkpb"
)

// A gateway is even with the others if it differs from its share by at most this many clients, or this percentage.
const toleratedClients, toleratedPercent = 2, 10

// fillPercent is how much of its connection limit a rebalancing may give a gateway. Above it, the alert GatewayFull fires.
const fillPercent = 90

// exclusion says why a gateway takes no part in a rebalancing, or returns "". A gateway at its connection limit may give clients away.
func exclusion(g *linkpb.GatewayLoad) string {
	switch {
	case g.GetDrained():
		return "drained"
	case g.GetLoad() == nil:
		return "no load report"
	case g.Load.Clients >= g.Load.Limit:
		return ""
	}
	return g.Load.Refusal
}

func sessions(g *linkpb.GatewayLoad) uint32 { return g.GetLoad().GetRebalance().GetSessions() }

// ceiling returns the most sessions that a gateway may have after a rebalancing.
func ceiling(g *linkpb.GatewayLoad) int {
	free := int(g.Load.Limit)*fillPercent/100 - int(g.Load.Clients)
	return int(sessions(g)) + max(0, free)
}

// level returns the lowest number of clients per gateway at which all clients fit, if no gateway exceeds its ceiling.
func (f fleet) level() int {
	total, ceilings := 0, []int{}
	for _, g := range f {
		if exclusion(g) == "" {
			total += int(sessions(g))
			ceilings = append(ceilings, ceiling(g))
		}
	}
	return sort.Search(total, func(level int) bool {
		fit := 0
		for _, c := range ceilings {
			fit += min(level, c)
		}
		return fit >= total
	})
}

// shares divides the clients among the gateways. surplus counts the clients above the shares, and is 0 if all gateways are even.
func (f fleet) shares() (all []*linkpb.GatewayShare, surplus uint32) {
	level, uneven := f.level(), false
	for _, g := range f {
		s := &linkpb.GatewayShare{Gateway: g.Gateway, Clients: sessions(g), Excluded: exclusion(g)}
		all = append(all, s)
		if s.Excluded != "" {
			continue
		}
		share := min(level, ceiling(g))
		s.Share = uint32(share)
		excess := int(s.Clients) - share
		surplus += uint32(max(0, excess))
		if max(excess, -excess) > max(toleratedClients, share*toleratedPercent/100) {
			uneven = true
		}
	}
	if !uneven {
		return all, 0
	}
	return all, surplus
}
