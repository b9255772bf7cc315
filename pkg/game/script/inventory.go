package script

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// inventoryProtocol is the protocol that a worker with inventories declares. Nodes up to release 0.7.0 refuse to start with such a
// worker, instead of dealing without its inventories.
const inventoryProtocol = 2

// Inventory declares a game's inventories; see typed.Inventory.
type Inventory struct {
	Initial       json.RawMessage `json:"initial"`
	Change        bool            `json:"change,omitempty"` // the worker supports the operation ChangeInventory
	HostedChanges bool            `json:"hosted_changes,omitempty"`
	// Fill has no effect. A table's copy of the description omits it, because release 0.8.0 would drop the key.
	Fill bool `json:"fill,omitempty"`
}

// ChangeInventory implements game.InventoryChanger. It waits for a worker.
func (g *Game) ChangeInventory(inventory, request []byte) ([]byte, error) {
	g = g.Current()
	d := &g.description
	if d.Inventory == nil || !d.Inventory.Change {
		return nil, errors.ErrUnsupported
	}
	ctx, cancel := context.WithTimeout(context.Background(), validateWait)
	defer cancel()
	r, err := (&Task{description: d}).start(ctx, g.worker)
	request = jsonint.Normalize(request)
	var reply *Reply
	if err == nil {
		reply, err = r.call(Request{Build: d.Build, Op: ChangeInventory, Version: g.Version(), Inventory: inventory, Change: request})
	}
	switch {
	case errors.Is(err, ErrUnavailable):
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "no worker is available for this game")
	case err != nil:
		return nil, err
	case reply.Reject != nil:
		return nil, game.Errorf(wirepb.Code_APP_REFUSED, "%s", reply.rejection())
	}
	return reply.Inventory, nil
}

// withChanges appends a hand's inventory changes to its carried value, after a newline. Both are private, so neither may be in the
// verdict.
func withChanges(carry []byte, changes []json.RawMessage) []byte {
	if len(changes) == 0 {
		return carry
	}
	private := append(bytes.Clone(carry), '\n')
	for _, change := range changes {
		if absent(change) {
			change = nil
		}
		private = appendBytes(private, game.FitInventoryChange(utf8json.Unescape(change)))
	}
	return private
}

// splitChanges is the inverse of withChanges.
func splitChanges(private []byte) (carry []byte, changes [][]byte, err error) {
	carry, encoded, _ := bytes.Cut(private, []byte("\n"))
	r := reader{rest: encoded}
	for len(r.rest) > 0 && !r.failed {
		changes = append(changes, r.bytes())
	}
	return carry, changes, r.end()
}
