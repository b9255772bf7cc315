package tables

import (
	"slices"

	"teahouse/pkg/game"
)

// Leaver is a player that a table has released, and whose inventory it may still change. coordpb.Leaver describes the fields.
type Leaver struct {
	Player game.PlayerID
	Stay   uint64
}

// leftTable is a leaver's entry in the index by player.
type leftTable struct {
	id   game.TableID
	game string
}

// Leavers returns a new list of the table's leavers.
func (t *Table) Leavers() []Leaver { return slices.Clone(t.leavers) }

// Seats reports whether the table has yet to release a leaver.
func (t *Table) Seats(l Leaver) bool {
	if t.IsOpen() {
		return l.Stay != 0 && t.StayOf(l.Player).ID == l.Stay
	}
	return t.Has(l.Player)
}

// AddLeaver records that a player is unsettled.
func (d *Directory) AddLeaver(t *Table, l Leaver) {
	t.leavers = append(t.leavers, l)
	d.unsettled[l.Player] = append(d.unsettled[l.Player], leftTable{t.ID, t.Game})
}

// Settle removes a leaver, and reports whether the table had it.
func (d *Directory) Settle(t *Table, l Leaver) bool {
	i := slices.Index(t.leavers, l)
	if i < 0 {
		return false
	}
	t.leavers = slices.Delete(t.leavers, i, i+1)
	left := d.unsettled[l.Player]
	i = slices.Index(left, leftTable{t.ID, t.Game})
	d.unsettled[l.Player] = slices.Delete(left, i, i+1)
	if len(left) == 1 {
		delete(d.unsettled, l.Player)
	}
	return true
}

// AnyUnsettled reports whether any table has a leaver.
func (d *Directory) AnyUnsettled() bool { return len(d.unsettled) > 0 }

// Unsettled returns a table other than except that may still change a player's inventory in a game; 0 = there is none.
func (d *Directory) Unsettled(id game.PlayerID, name string, except game.TableID) game.TableID {
	for _, t := range d.unsettled[id] {
		if t.game == name && t.id != except {
			return t.id
		}
	}
	return 0
}
