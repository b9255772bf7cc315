package price

import (
	"cmp"
	"slices"
	"time"

	"teahouse/node/coordinator/ledger"
)

// renamedWithin is how long after the last table of a removed queue a new queue counts as the same one under another name.
const renamedWithin = time.Hour

// inherit gives a kind without a price that of its predecessor, if it has one: the same tables in another version of the game, or
// else in a queue that is gone. A queue that opens beside the others may be played at any pace, so it has to show its own price.
func (p *Pool) inherit(now time.Time, heir *account, offers func(ledger.Kind) bool) {
	var versions, renamed []*account
	for _, a := range p.accounts {
		old, k := a.kind, heir.kind
		switch {
		case a.laps == nil, old.Game != k.Game, old.Seats != k.Seats, old.Bots != k.Bots:
		case old.Queue == k.Queue && old.Mode == k.Mode:
			versions = append(versions, a)
		case now.Sub(a.used) < renamedWithin && !offers(old):
			renamed = append(renamed, a)
		}
	}
	if versions == nil {
		versions = renamed
	}
	if versions == nil {
		return
	}
	sameMode := func(a *account) int {
		if a.kind.Mode == heir.kind.Mode {
			return 1
		}
		return 0
	}
	from := slices.MaxFunc(versions, func(a, b *account) int {
		return cmp.Or(sameMode(a)-sameMode(b), a.used.Compare(b.used), a.tables-b.tables, cmp.Compare(a.kind.Version, b.kind.Version))
	})
	heir.adopt(from.price, from.move, from.proven, true)
}
