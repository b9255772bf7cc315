package client

import (
	"context"
	"fmt"
	"strconv"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/wire/wirepb"
)

// Inventory decodes the player's inventory in a game, which is a JSON object, into inventory.
func (c *Client) Inventory(ctx context.Context, game string, inventory any) error {
	return c.askInventory(ctx, wirepb.MethodInventoryGet, &wirepb.InventoryRequest{Game: game}, inventory)
}

// ChangeInventory sends a request, such as a purchase, to the game's change function, and decodes the new inventory into inventory,
// which may be nil. It retries until the outcome is definite, and the request takes effect at most once. The game's rejection has the
// code APP_REFUSED, and AT_TABLE means that a table or match holds the inventory; the request can be repeated after its end.
// After OUTCOME_UNKNOWN or the end of ctx it may have taken effect; ChangeInventoryWithKey can be repeated then.
func (c *Client) ChangeInventory(ctx context.Context, game string, request, inventory any) error {
	return c.ChangeInventoryWithKey(ctx, game, strconv.FormatUint(newKey(), 10), request, inventory)
}

// ChangeInventoryWithKey is ChangeInventory with the caller's idempotency key, of 1 to 255 bytes. Calls with the same key and request
// take effect once between them, also from another Client of the player.
func (c *Client) ChangeInventoryWithKey(ctx context.Context, game, key string, request, inventory any) error {
	text, err := utf8json.Marshal(request)
	if err != nil {
		return fmt.Errorf("client: %s: %w", wirepb.MethodInventoryChange, err)
	}
	keyed := &wirepb.InventoryChangeRequest{Game: game, Json: string(text), IdempotencyKey: key}
	return c.askInventory(ctx, wirepb.MethodInventoryChange, keyed, inventory)
}

func (c *Client) askInventory(ctx context.Context, method string, req proto.Message, inventory any) error {
	reply := new(wirepb.InventoryReply)
	if err := c.Repeat(ctx, method, 0, req, reply); err != nil || inventory == nil {
		return err
	}
	if err := jsonint.Unmarshal([]byte(reply.Json), inventory); err != nil {
		return fmt.Errorf("client: %s: %w", method, err)
	}
	return nil
}
