package typed

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Inventory gives each player a JSON object of at most game.MaxInventory bytes, which the database keeps. The rules read it as
// Player.Inventory, and change it with Outcome.Changes. It needs cluster level 15.
type Inventory struct {
	Initial any // the inventory of a new player, and of every bot
	// Change returns the inventory after a player's request, or an error whose text the player is shown. It may run several times
	// for one request. Without it, players can only read their inventories. See ChangeFunc.
	Change func(inventory, request json.RawMessage) (json.RawMessage, error)
	// HostedChanges is as in game.Inventory.
	HostedChanges bool
	// Fill has no effect: every inventory gains the top-level keys of Initial that it lacks.
	Fill bool
}

// InventoryChange is what a hand does to one seat's inventory, by top-level key.
type InventoryChange struct {
	Set map[string]any   `json:"set,omitempty"`
	Add map[string]int64 `json:"add,omitempty"` // a missing key counts as 0
}

// ChangeFunc makes an Inventory.Change from a function that changes the inventory in place. A request that does not fit R is
// rejected. Top-level keys that I lacks, such as those of a backend, keep their values.
func ChangeFunc[I, R any](change func(inventory *I, request R) error) func(inventory, request json.RawMessage) (json.RawMessage, error) {
	return func(stored, text json.RawMessage) (json.RawMessage, error) {
		var request R
		in := json.NewDecoder(bytes.NewReader(jsonint.Normalize(text)))
		in.DisallowUnknownFields()
		if err := in.Decode(&request); err != nil {
			return nil, refusal(wirepb.Code_BAD_REQUEST, err)
		}
		inventory, err := decode[I]("inventory", jsonint.Normalize(stored))
		if err != nil {
			return nil, game.Errorf(wirepb.Code_INTERNAL, "%v", err)
		}
		all, known := membersOf(stored), membersOf(inventory)
		if err := change(inventory, request); err != nil {
			return nil, err
		}
		for key := range known {
			delete(all, key)
		}
		maps.Copy(all, membersOf(inventory))
		return json.Marshal(all)
	}
}

// membersOf panics unless a value encodes as a JSON object.
func membersOf(value any) (members map[string]json.RawMessage) {
	if json.Unmarshal(plainJSON(value), &members) != nil || members == nil {
		panic("typed: an inventory must be a JSON object")
	}
	return members
}

// declare adds the inventories to a game. i may be nil.
func (i *Inventory) declare(g *adapter) error {
	if i == nil {
		return nil
	}
	initial, err := json.Marshal(i.Initial)
	if err == nil {
		initial, err = game.CompactInventory(initial)
	}
	if err != nil {
		return fmt.Errorf("the initial inventory: %w", err)
	}
	g.policy.Inventory = &game.Inventory{Initial: initial, HostedChanges: i.HostedChanges}
	g.changeInventory = i.Change
	return nil
}

// ChangeInventory implements game.InventoryChanger.
func (g *adapter) ChangeInventory(inventory, request []byte) ([]byte, error) {
	if g.changeInventory == nil {
		return nil, errors.ErrUnsupported
	}
	changed, err := g.changeInventory(bytes.Clone(inventory), bytes.Clone(request))
	if err != nil {
		return nil, refusal(wirepb.Code_APP_REFUSED, err)
	}
	return changed, nil
}

// encodeChanges returns game.Conclusion.InventoryChanges.
func encodeChanges(changes []InventoryChange) (all [][]byte, err error) {
	for _, c := range changes {
		var text []byte
		if len(c.Set)+len(c.Add) > 0 {
			text, err = encode("inventory change", c)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, utf8json.Unescape(text))
	}
	return all, nil
}
