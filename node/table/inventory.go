package table

import (
	"cmp"
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A table whose game has inventories is created without them, because a shard's creations are ordered and must not wait for the
// database. It deals to no player until the leader has logged that player's inventory, and then applies its own hands'
// changes to that copy.

// Times since a deal began to wait for inventories, in milliseconds.
const (
	announceWaitAfter = 2000
	voidWaitAfter     = 60_000
)

// inventories keeps the seats' copies of their players' inventories, and times a deal's wait for them.
type inventories struct {
	facts
	waitingSince uint64 // the time since which the next deal lacks an inventory; 0 = it does not
}

// declared returns nil if the table's game has no inventories.
func (inv *inventories) declared() *tablepb.InventoryTerms {
	return inv.timing.GetRounds().GetInventories()
}

func (s *seat) lacksInventory() bool { return s.inventory == nil && !s.Bot && !s.vacated() }

// LacksInventories reports whether the leader has to read a player's inventory.
func (t *Table) LacksInventories() bool {
	query, _ := t.InventoryQuery()
	return query != nil
}

// InventoryQuery returns the Inventories command that the table waits for, without its values, and the inventory of a new player.
// query is nil if there is nothing to read.
func (t *Table) InventoryQuery() (query *tablepb.Inventories, initial []byte) {
	if t.inventories.declared() == nil || t.Over() {
		return nil, nil
	}
	var entries []*tablepb.Inventories_Entry
	for _, s := range t.members {
		if s.lacksInventory() && !t.pending.returnsUnsettled(s) {
			entries = append(entries, &tablepb.Inventories_Entry{Player: uint64(s.player), Stay: s.stay.GetNumber()})
		}
	}
	if entries == nil {
		return nil, nil
	}
	return &tablepb.Inventories{Entries: entries}, t.inventories.declared().GetInitial()
}

// skipsUnread reports whether the table is an open one that is running, and so does not wait for a newcomer's inventory.
func (f facts) skipsUnread() bool { return f.policy.SkipsUnread && f.hand > 0 }

// adopt applies an Inventories command. The deal's snapshot has the values, so no hand's record needs the command.
func (inv *inventories) adopt(c *tablepb.Inventories) {
	for _, e := range c.GetEntries() {
		for _, s := range inv.members {
			if s.lacksInventory() && uint64(s.player) == e.GetPlayer() && s.stay.GetNumber() == e.GetStay() {
				s.inventory = e.GetJson()
			}
		}
	}
}

// holdsDeal reports whether the next hand waits for a player's inventory.
func (inv *inventories) holdsDeal() bool {
	if inv.declared() == nil || inv.Over() || inv.phase == tablepb.Phase_PLAYING {
		return false
	}
	if inv.skipsUnread() && !inv.roster.state.TooFew {
		return false
	}
	for _, s := range inv.members {
		dealtIn := s.stay == nil || s.plays()
		if dealtIn && s.lacksInventory() {
			return true
		}
	}
	return false
}

// outlastsWait reports whether no wait for inventories voids the table. An open table that is running removes the player instead.
func (inv *inventories) outlastsWait() bool { return inv.Correspondence() || inv.skipsUnread() }

// await times the wait for inventories. It reports whether that is long enough to be announced, and to void the table.
func (inv *inventories) await(now uint64) (long, tooLong bool) {
	if !inv.holdsDeal() {
		inv.waitingSince = 0
		return false, false
	}
	inv.waitingSince = cmp.Or(inv.waitingSince, now, 1)
	return now >= inv.waitingSince+announceWaitAfter, now >= inv.waitingSince+voidWaitAfter && !inv.outlastsWait()
}

// due returns when await has to run next; 0 = never.
func (inv *inventories) due() uint64 {
	switch {
	case inv.waitingSince == 0 || inv.Over():
		return 0
	case !inv.delayed:
		return inv.waitingSince + announceWaitAfter
	case inv.outlastsWait():
		return 0
	}
	return inv.waitingSince + voidWaitAfter
}

// of returns what the rules get as a seat's inventory.
func (inv *inventories) of(s *seat) []byte {
	if s.Bot && s.inventory == nil {
		return slices.Clone(inv.declared().GetInitial())
	}
	return slices.Clone(s.inventory)
}

// changes returns the changes that a hand's settlement is to apply, by seat; nil = none.
func (inv *inventories) changes(r game.Result) (changes [][]byte) {
	if !inv.declared().GetChanges() {
		return nil
	}
	for i, change := range r.InventoryChanges {
		if len(change) == 0 || inv.seats[i].Bot {
			continue
		}
		if changes == nil {
			changes = make([][]byte, len(inv.seats))
		}
		if inv.declared().GetCurrent() {
			change = game.FitInventoryChange(change)
		}
		changes[i] = slices.Clone(change[:min(len(change), game.MaxInventoryChange+1)])
	}
	return changes
}

// update applies a hand's changes to the table's copies, as its settlement will. It does so even for a bot, and where
// nothing is stored, so that the rules play alike at every table.
func (inv *inventories) update(r game.Result) {
	terms := inv.declared()
	if !terms.GetCurrent() {
		return
	}
	declared := game.Inventory{Initial: terms.Initial}
	for i, change := range r.InventoryChanges {
		if len(change) > 0 {
			inv.seats[i].inventory, _ = declared.Apply(inv.of(inv.seats[i]), game.FitInventoryChange(change)) // the settlement reports a misfit
		}
	}
}

// InventoriesRead returns, by seat, the inventories with which the hand of an archive was dealt. It returns nil if the archive is
// unreadable, or if the table's copies lacked the changes of its earlier hands.
func InventoriesRead(archive []byte) (read [][]byte) {
	_, before, err := decodeArchive(archive)
	if err != nil || !before.GetTiming().GetRounds().GetInventories().GetCurrent() {
		return nil
	}
	for _, s := range before.GetSeats() {
		read = append(read, s.GetInventory())
	}
	return read
}

// SettlesInOrder reports whether a hand must wait until the earlier ones are settled. At a checked table, a dispute also discards
// the later hands. Inventory changes apply in the order of their hands.
func (t *Table) SettlesInOrder() bool { return t.Checked() || t.inventories.declared().GetChanges() }

// delayedBody says why a hand is late.
func (inv *inventories) delayedBody() *wirepb.Delayed {
	if inv.waitingSince != 0 {
		return &wirepb.Delayed{Code: wirepb.Code_UNAVAILABLE}
	}
	return &wirepb.Delayed{Code: wirepb.Code_SETTLEMENT_DELAYED}
}
