package shard

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// One step of the sweep passes the orders to ordersAtOnce matches, and ordersPause separates the steps.
	ordersAtOnce = 32
	ordersPause  = 10 * time.Millisecond
	// ordersUnsaved is the number of unsaved matches at which the sweep wakes no more, because a match stays decoded until it is saved.
	ordersUnsaved = 2048
)

// ordering passes the operators' clock orders (pause, added time) to the shard's correspondence matches, a limited number per entry. A
// match gets them right before its next command, or from a sweep over all matches. None of this is replicated: the next leader lists
// what is left.
type ordering struct {
	orders  *linkpb.MatchClocks // the orders for which rest was listed
	rest    []game.TableID      // matches that the sweep has yet to visit
	pausing bool                // the sweep is waiting between two steps
}

// passOrders returns the batch with the Clocks commands that its commands, the due deadlines and the sweep's next step need.
func (l *leadership) passOrders(batch []item, deadlines [][]byte) []item {
	o, orders := &l.ordering, l.s.orders.Load()
	done := orders == o.orders && len(o.rest) == 0
	if done || !l.tookOver {
		return batch
	}
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	if orders != o.orders {
		o.orders, o.rest, o.pausing = orders, l.s.state.Lagging(), false
	}
	var items []item
	reached := make(map[game.TableID]bool)
	reach := func(id game.TableID) {
		if !reached[id] && l.s.state.Lags(id) {
			reached[id] = true
			raw, _ := proto.Marshal(clocksCommand(id, &tablepb.Clocks{Orders: orders})) // cannot fail: it has no strings
			items = append(items, item{command: raw})
		}
	}
	for _, it := range batch { // insert each Clocks right before its command, so that a freeze stays first
		reach(tableOf(it.command))
		items = append(items, it)
	}
	for _, raw := range deadlines {
		reach(tableOf(raw))
	}
	if o.pausing || len(o.rest) == 0 {
		return items
	}
	backlogged := l.s.unsaved.count() >= ordersUnsaved
	for most := len(items) + ordersAtOnce; len(o.rest) > 0 && len(items) < most; o.rest = o.rest[1:] {
		if backlogged && l.s.state.Decoded(o.rest[0]) == nil {
			break
		}
		reach(o.rest[0])
	}
	o.pausing = true
	l.after(ordersPause, func() { o.pausing = false })
	return items
}
