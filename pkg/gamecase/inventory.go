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

// checkChanges fails if a settlement would skip a part of a hand's changes.
func (r *Round) checkChanges(changes [][]byte) error {
	for seat, change := range changes {
		if len(change) == 0 {
			continue
		}
		if r.policy.Inventory == nil {
			return errors.New("the result changes an inventory, and the game declares none")
		}
		if _, err := r.policy.Inventory.Apply(r.Setup.Players[seat].Inventory, game.FitInventoryChange(change)); err != nil {
			return fmt.Errorf("the inventory change %.200s of seat %d does not fit: %w", change, seat, err)
		}
	}
	return nil
}

// applyChanges gives the next hand the inventories that an ended hand leaves. checkChanges has accepted the changes.
func (r *Round) applyChanges(changes [][]byte) {
	r.Setup.Players = slices.Clone(r.Setup.Players)
	for seat, change := range changes {
		if len(change) > 0 {
			p := &r.Setup.Players[seat]
			p.Inventory, _ = r.policy.Inventory.Apply(p.Inventory, game.FitInventoryChange(change))
		}
	}
}
