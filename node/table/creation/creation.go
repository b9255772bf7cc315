// Package creation classifies the items that the coordinator sends to a shard. All of them travel as a linkpb.CreateTable and use up
// a number in the shard's sequence, but only some create a table.
//
// It is pure. The coordinator and the shard both import it, so that they agree on what an item means.
package creation

import "teahouse/pkg/cluster/link/linkpb"

// Kind says what an item asks of its shard.
type Kind uint8

const (
	// Table creates a table for a new round. Its timers say whether it is live or a correspondence match.
	Table Kind = iota
	// Restore creates a table that continues a correspondence match from its checkpoint.
	Restore
	// Reservation sets table ids aside for the matches of a transfer.
	Reservation
	// Arrival brings players to a running open table.
	Arrival
	// Tombstone replaces a withdrawn Table. The shard voids the table if it exists, and answers with a refusal.
	Tombstone
	// ArrivalTombstone replaces a withdrawn Arrival. The shard removes its players if they have arrived, and answers with a refusal.
	ArrivalTombstone
)

// KindOf classifies an item.
func KindOf(item *linkpb.CreateTable) Kind {
	switch {
	case item.GetArrival() != nil && item.GetWithdrawn():
		return ArrivalTombstone
	case item.GetArrival() != nil:
		return Arrival
	case item.GetWithdrawn():
		return Tombstone
	case item.GetReserves() != nil:
		return Reservation
	case item.GetRestores() != 0:
		return Restore
	}
	return Table
}

// IsArrival reports whether the item concerns a running table: it is an arrival, or the tombstone of one.
func (k Kind) IsArrival() bool { return k == Arrival || k == ArrivalTombstone }

// IsTombstone reports whether the item replaces a withdrawn one.
func (k Kind) IsTombstone() bool { return k == Tombstone || k == ArrivalTombstone }

// NamesTable reports whether the item's number is the id of the table that it creates or voids.
func (k Kind) NamesTable() bool { return k != Reservation && !k.IsArrival() }
