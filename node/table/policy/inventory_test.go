package policy

import (
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func TestHostsChangeInventoriesOnlyIfTheGameAllowsIt(t *testing.T) {
	for _, c := range []struct {
		spec    *linkpb.CreateTable
		origin  game.Origin
		changes bool
	}{
		{&linkpb.CreateTable{Queue: "duel"}, game.FromQueue, true},
		{&linkpb.CreateTable{Queue: PrivateQueue, Key: "cup"}, game.FromBackend, true},
		{&linkpb.CreateTable{Queue: PrivateQueue}, game.FromRoom, false},
		{&linkpb.CreateTable{Queue: "duel", Challenge: true}, game.FromChallenge, false},
	} {
		for _, allowed := range []bool{false, true} {
			terms := inventoryTerms(&game.Inventory{HostedChanges: allowed}, c.spec)
			if terms.Origin != string(c.origin) || terms.Changes != (c.changes || allowed) {
				t.Errorf("%v, HostedChanges %t: %v", c.spec, allowed, terms)
			}
		}
	}
}

func TestHasInventories(t *testing.T) {
	if HasInventories(nil) || HasInventories(&game.Policy{}) || !HasInventories(&game.Policy{Inventory: &game.Inventory{}}) {
		t.Error("only a declared inventory counts")
	}
}
