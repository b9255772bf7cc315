package admit

import "teahouse/node/load/price"

// Shortage is a resource that the cluster lacks, or would lack without one of its nodes.
type Shortage struct {
	Game string // "" = all games
	Full bool   // it is lacking now
	Text string // for the operator; it follows the words "the cluster"
}

// Shortages returns what the cluster is short of, by game. Trial charges do not count, because they pass.
func (p *Planner) Shortages() (all []Shortage) {
	if !p.ready {
		return nil
	}
	for _, pl := range p.pools {
		next := pl.perTable()
		for wanted := range p.facts.Waiting {
			next = max(next, price.Load(pl.Prices.Need(wanted)))
		}
		nodes := pl.open()
		var work, capacity, room, largest float64
		for _, n := range nodes {
			own := n.space(p.facts.Full)
			work, capacity, largest = work+n.played(), capacity+own, max(largest, own)
			free := own - n.Matches - max(n.Work, n.Booked)
			if free >= min(next, own) {
				room += free
			}
		}
		switch {
		case work < negligible:
		case room <= noise*capacity:
			all = append(all, Shortage{pl.Game, true, "is full: no node has headroom in " + pl.Resource()})
		case len(nodes) > 1 && work > capacity-largest:
			all = append(all, Shortage{pl.Game, false, "would be full after losing a node, for lack of headroom in " + pl.Resource()})
		}
	}
	return all
}
