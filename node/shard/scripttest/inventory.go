package scripttest

import (
	"errors"
	"fmt"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// inventories returns the inventories for the seats: the configured ones or the initial one, each after the configured requests.
func inventories(g *script.Game, cfg Config, print func(string)) (all [][]byte, err error) {
	declared, given := g.Traits().Policy.Inventory, cfg.Inventories
	switch {
	case declared == nil && len(given)+len(cfg.Requests) > 0:
		return nil, errors.New("--inventory and --request need a game that declares an inventory")
	case declared == nil:
		return nil, nil
	case len(given) == 0:
		given = []string{string(declared.Initial)}
	}
	if g.Worker().Describe().Inventory.Change && len(cfg.Requests) == 0 {
		print(g.Name() + ": inventory.change is not tested; pass some requests with --request")
	}
	for _, text := range given {
		inventory, err := game.CompactInventory([]byte(text))
		if err != nil {
			return nil, fmt.Errorf("--inventory: %w", err)
		}
		inventory = declared.Complete(inventory)
		for _, request := range cfg.Requests {
			changed, err := change(g, inventory, request)
			result := string(changed)
			switch {
			case err == nil:
				inventory = changed
			case game.CodeOf(err, 0) == wirepb.Code_APP_REFUSED:
				result = fmt.Sprintf("rejected: %q", err)
			default:
				return nil, fmt.Errorf("--request %.200s: %w", request, err)
			}
			print(scriptpool.Printable(fmt.Sprintf("%s: request %s: %s", g.Name(), request, result)))
		}
		all = append(all, inventory)
	}
	return all, nil
}

// change runs a player's request as a node does.
func change(g *script.Game, inventory []byte, text string) ([]byte, error) {
	request, err := game.CompactInventoryRequest([]byte(text))
	if err != nil {
		return nil, err
	}
	changed, err := g.ChangeInventory(inventory, request)
	if errors.Is(err, errors.ErrUnsupported) {
		return nil, errors.New("the game's inventory has no change function")
	} else if err != nil {
		return nil, err
	}
	return g.Traits().Policy.Inventory.AfterRequest(inventory, request, changed)
}
