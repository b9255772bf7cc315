package gamecase

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"teahouse/pkg/game"
)

// FillInventories gives the initial inventory to each player who has none and completes the others, as a queue's table does.
func FillInventories(g game.Game, s *game.Setup) {
	policy := game.TraitsOf(g).Policy
	if policy == nil || policy.Inventory == nil {
		return
	}
	s.Origin, s.Players = cmp.Or(s.Origin, game.FromQueue), slices.Clone(s.Players)
	for seat, p := range s.Players {
		s.Players[seat].Inventory = policy.Inventory.Complete(p.Inventory)
		if p.Inventory == nil {
			s.Players[seat].Inventory = policy.Inventory.Initial
		}
	}
}

// checkChanges fails if a settlement would skip one of a hand's changes.
func (r *Round) checkChanges(changes [][]byte) error {
	for seat, change := range changes {
		if len(change) == 0 {
			continue
		}
		if r.policy.Inventory == nil {
			return errors.New("the result changes an inventory, and the game declares none")
		}
		if _, err := game.ApplyInventoryChange(r.Setup.Players[seat].Inventory, change); err != nil {
			return fmt.Errorf("the inventory change %.200s of seat %d would be skipped: %w", change, seat, err)
		}
	}
	return nil
}
