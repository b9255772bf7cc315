package state

import (
	"slices"
	"strings"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An inventory has one holder at a time. A live table holds its players' inventories from the pairing until it can no longer change
// them. A correspondence match does so if its game spends. No table that would hold an inventory starts while another one does.
//
// The coordinator stores no holds. It derives them from its records of tables and matches, so a hold ends when that record is removed.

// noteSpending applies the command Spending.
func (s *State) noteSpending(m *coordpb.Spending) game.Code {
	if !s.env.Allows(versions.Holders) {
		return wirepb.Code_LEVEL_LOW
	}
	switch i, known := s.findSpending(m.GetGame()); {
	case !known:
		s.spending = slices.Insert(slices.Clone(s.spending), i, m)
	case m.GetVersion() > s.spending[i].GetVersion():
		s.spending = slices.Clone(s.spending)
		s.spending[i] = m
	}
	return wirepb.Code_OK
}

func (s *State) findSpending(name string) (i int, known bool) {
	return slices.BinarySearchFunc(s.spending, name, func(m *coordpb.Spending, name string) int { return strings.Compare(m.GetGame(), name) })
}

// spends reports whether a hand of a game has spent from an inventory. That counts for the game's next version too, so an upgrade
// frees no inventory, and yet a game can stop spending.
func (s *State) spends(name string) bool {
	i, known := s.findSpending(name)
	return known && s.topology.GameVersion(&coordpb.Mode{Game: name})-1 <= s.spending[i].GetVersion()
}

// noteHoldChange makes the leader look at the correspondence tickets again, if any may wait for an inventory.
func (s *State) noteHoldChange() {
	if s.spending != nil {
		s.holdChanges++
	}
}

// InventoryHeld reports whether a table or a match holds a player's inventory in a game.
func (s *State) InventoryHeld(id game.PlayerID, name string) bool {
	if s.absentHolder(id, name, 0) != 0 {
		return true
	}
	p := s.players.Get(id)
	if p == nil {
		return false
	}
	if t := s.tables.Get(p.Table); t != nil {
		return t.Game == name
	}
	t := s.live.Get(p.Ticket)
	return t != nil && t.Item() != 0 && s.gameOf(t.Key) == name
}

// absentHolder returns what holds a player's inventory in a game although the player is free to queue: a match, or a live table other
// than except that the player has left. 0 = there is none.
func (s *State) absentHolder(id game.PlayerID, name string, except game.TableID) game.TableID {
	if left := s.tables.Unsettled(id, name, except); left != 0 || !s.spends(name) {
		return left
	}
	all := s.matches.LeftBy(id)
	if p := s.players.Get(id); p != nil {
		all = slices.Concat(all, p.Matches)
	}
	for _, match := range all {
		if s.gameOfMatch(s.matches.Get(match)) == name {
			return match
		}
	}
	return 0
}

// withFreeInventories returns those correspondence tickets of a game that can all get a match now. The others keep their places.
func (s *State) withFreeInventories(waiting []*tickets.Ticket, name string) (free []*tickets.Ticket) {
	if !s.spends(name) {
		return waiting
	}
	claimed := make(map[game.PlayerID]bool)
	for _, t := range waiting {
		if slices.ContainsFunc(t.Players, func(id game.PlayerID) bool { return claimed[id] || s.InventoryHeld(id, name) }) {
			continue
		}
		free = append(free, t)
		for _, id := range t.Players {
			claimed[id] = true
		}
	}
	return free
}

// refuseHeld returns why a backend's order has to wait for the inventory of one of its players, or nil.
func (s *State) refuseHeld(play *coordpb.RoomPlay, people []game.PlayerID) error {
	name := play.GetGame()
	for _, id := range people {
		var held bool
		if play.GetTimers().GetCorrespondence() {
			held = s.spends(name) && s.InventoryHeld(id, name)
		} else {
			held = s.absentHolder(id, name, game.TableID(play.GetOrder().GetTable())) != 0
		}
		if held {
			return game.Errorf(wirepb.Code_AT_TABLE, "another table or match may still change the inventory of player %d", uint64(id))
		}
	}
	return nil
}
