package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

// A table whose game has inventories is created without them, because a shard's creations are ordered and must not wait for the
// database. It deals to no player until the leader has logged that player's inventory, and then applies its own hands'
// changes to that copy.

// Times since a deal began to wait for inventories, in milliseconds.
const (
	announceWaitAfter = 2000
	voidWaitAfter     = 60_000
)

// inventoryTerms returns nil if the table's game has no inventories.
func (t *Table) inventoryTerms() *tablepb.InventoryTerms {
	return t.timing.GetRounds().GetInventories()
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
	if t.inventoryTerms() == nil || t.Over() {
		return nil, nil
	}
	var entries []*tablepb.Inventories_Entry
	for _, s := range t.members {
		if s.lacksInventory() && !t.returnsUnsettled(s) {
			entries = append(entries, &tablepb.Inventories_Entry{Player: uint64(s.player), Stay: s.stay.GetNumber()})
		}
	}
	if entries == nil {
		return nil, nil
	}
	return &tablepb.Inventories{Entries: entries}, t.inventoryTerms().GetInitial()
}

// returnsUnsettled reports whether a player's earlier stay at this table may still change the inventory that the new stay is to read.
func (t *Table) returnsUnsettled(s *seat) bool {
	return t.policy.BindingChanges && t.mayChange(s.player)
}

// skipsUnread reports whether the table is an open one that is running, and so does not wait for a newcomer's inventory.
func (t *Table) skipsUnread() bool { return t.policy.SkipsUnread && t.hand > 0 }

// skips reports whether the next hand is dealt as if a player had not arrived yet.
func (t *Table) skips(s *seat) bool { return t.skipsUnread() && s.lacksInventory() }

// adoptInventories applies an Inventories command. The deal's snapshot has the values, so no hand's record needs the command.
func (t *Table) adoptInventories(c *tablepb.Inventories) {
	for _, e := range c.GetEntries() {
		for _, s := range t.members {
			if s.lacksInventory() && uint64(s.player) == e.GetPlayer() && s.stay.GetNumber() == e.GetStay() {
				s.inventory = e.GetJson()
			}
		}
	}
}

// dealLacksInventory reports whether the next hand waits for a player's inventory.
func (t *Table) dealLacksInventory() bool {
	if t.inventoryTerms() == nil || t.Over() || t.phase == tablepb.Phase_PLAYING {
		return false
	}
	if t.skipsUnread() && !t.roster.state.TooFew {
		return false
	}
	for _, s := range t.members {
		dealtIn := s.stay == nil || s.plays()
		if dealtIn && s.lacksInventory() {
			return true
		}
	}
	return false
}

// outlastsWait reports whether no wait for inventories voids the table. An open table that is running removes the player instead.
func (t *Table) outlastsWait() bool { return t.Correspondence() || t.skipsUnread() }

// awaitInventories times the wait for inventories, announces a long one, and voids a table that has waited too long.
func (t *Table) awaitInventories() {
	if !t.dealLacksInventory() {
		if t.inventoryWait != 0 {
			t.inventoryWait, t.delayed = 0, false
		}
		return
	}
	if t.inventoryWait == 0 {
		t.inventoryWait = max(t.cmd.now, 1)
	}
	if t.passed(t.inventoryWait + announceWaitAfter) {
		t.delay()
	}
	if t.passed(t.inventoryWait+voidWaitAfter) && !t.outlastsWait() {
		t.voidWithReason("The players' inventories could not be read from the database.")
	}
}

// inventoryDue returns when awaitInventories has to run next; 0 = never.
func (t *Table) inventoryDue() uint64 {
	switch {
	case t.inventoryWait == 0 || t.Over():
		return 0
	case !t.delayed:
		return t.inventoryWait + announceWaitAfter
	case t.outlastsWait():
		return 0
	}
	return t.inventoryWait + voidWaitAfter
}

// inventoryOf returns what the rules get as a seat's inventory.
func (t *Table) inventoryOf(s *seat) []byte {
	if s.Bot && s.inventory == nil {
		return slices.Clone(t.inventoryTerms().GetInitial())
	}
	return slices.Clone(s.inventory)
}

// inventoryChanges returns the changes that a hand's settlement is to apply, by seat; nil = none.
func (t *Table) inventoryChanges(r game.Result) (changes [][]byte) {
	if !t.inventoryTerms().GetChanges() {
		return nil
	}
	for i, change := range r.InventoryChanges {
		if len(change) == 0 || t.seats[i].Bot {
			continue
		}
		if changes == nil {
			changes = make([][]byte, len(t.seats))
		}
		if t.inventoryTerms().GetCurrent() {
			change = game.FitInventoryChange(change)
		}
		changes[i] = slices.Clone(change[:min(len(change), game.MaxInventoryChange+1)])
	}
	return changes
}

// updateInventories applies a hand's changes to the table's copies, as its settlement will. It does so even for a bot, and where
// nothing is stored, so that the rules play alike at every table.
func (t *Table) updateInventories(r game.Result) {
	terms := t.inventoryTerms()
	if !terms.GetCurrent() {
		return
	}
	declared := game.Inventory{Initial: terms.Initial}
	for i, change := range r.InventoryChanges {
		if len(change) > 0 {
			t.seats[i].inventory, _ = declared.Apply(t.inventoryOf(t.seats[i]), game.FitInventoryChange(change)) // the settlement reports a misfit
		}
	}
}

// SettlesInOrder reports whether a hand must wait until the earlier ones are settled. At a checked table, a dispute also discards
// the later hands. Inventory changes apply in the order of their hands.
func (t *Table) SettlesInOrder() bool { return t.Checked() || t.inventoryTerms().GetChanges() }

// awaitsChange reports whether an unsettled hand changes a player's inventory. The player is not freed before that, so that the next
// table reads the change.
func (t *Table) awaitsChange(player game.PlayerID) bool {
	for _, p := range t.pending {
		for i, change := range p.GetInventoryChanges() {
			if len(change) > 0 && t.playerIn(p, i) == player {
				return true
			}
		}
	}
	return false
}

// playerIn returns the player of a seat in an unsettled hand.
func (t *Table) playerIn(p *tablepb.Pending, seat int) game.PlayerID {
	if t.roster != nil {
		return game.PlayerID(p.GetSeats()[seat].GetPlayer())
	}
	return t.seats[seat].player
}
