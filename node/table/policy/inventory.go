package policy

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// PrivateQueue is the queue name of tables created by rooms, backends and unrated challenges.
const PrivateQueue = "private"

// HasInventories reports whether a game declares inventories. declared may be nil.
func HasInventories(declared *game.Policy) bool { return declared != nil && declared.Inventory != nil }

// inventoryTerms returns nil for a game without inventories.
func inventoryTerms(declared *game.Inventory, spec *linkpb.CreateTable) *tablepb.InventoryTerms {
	if declared == nil {
		return nil
	}
	origin := originOf(spec)
	hosted := origin == game.FromRoom || origin == game.FromChallenge
	return &tablepb.InventoryTerms{Initial: declared.Initial, Origin: string(origin), Changes: !hosted || declared.HostedChanges}
}

func originOf(spec *linkpb.CreateTable) game.Origin {
	switch {
	case spec.GetChallenge(): // a rated one has the name of a queue
		return game.FromChallenge
	case spec.GetKey() != "":
		return game.FromBackend
	case spec.GetQueue() == PrivateQueue:
		return game.FromRoom
	}
	return game.FromQueue
}
