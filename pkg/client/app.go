package client

import (
	"context"
	"fmt"
	"strings"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// App calls a custom RPC, named with or without the prefix "app.". It encodes request as JSON and decodes the result
// into result, which may be nil. The call is sent once: after OUTCOME_UNKNOWN its handler may or may not have run. A
// handler's own refusal has the code APP_REFUSED.
func (c *Client) App(ctx context.Context, name string, request, result any) error {
	return c.AppWithKey(ctx, name, "", request, result)
}

// AppWithKey is App with an idempotency key of up to 255 printable ASCII characters, which the handler receives. After
// OUTCOME_UNKNOWN, repeat the call with the same key; the handler must then return its first result.
func (c *Client) AppWithKey(ctx context.Context, name, key string, request, result any) error {
	method := wire.AppPrefix + strings.TrimPrefix(name, wire.AppPrefix)
	text, err := utf8json.Marshal(request)
	if err != nil {
		return fmt.Errorf("client: %s: %w", method, err)
	}
	reply := new(wirepb.AppReply)
	if err := c.Call(ctx, method, 0, &wirepb.AppRequest{Json: string(text), IdempotencyKey: key}, reply); err != nil || result == nil {
		return err
	}
	if err := jsonint.Unmarshal([]byte(reply.Json), result); err != nil {
		return fmt.Errorf("client: %s: %w", method, err)
	}
	return nil
}
