package httpapi

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestCustomRPC(t *testing.T) {
	w := newWorld(t, nil)
	cookie := w.login()
	w.nodes.answer(&linkpb.Response{})
	for _, c := range []struct {
		name, body, header string
		status             int
	}{
		{"shop.buy", `{"idempotencyKey":"order-1"}`, "", 200},
		{"shop.buy", `{"json":"` + strings.Repeat(`\u0031`, 32<<10) + `"}`, "order-1", 200},
		{"shop.buy", `{"idempotencyKey":"order-1"}`, `"order-1"`, 200},
		{"shop.buy", `{"idempotencyKey":"order-1"}`, "order-2", 400},
		{"shop/buy", `{}`, "", 404},
	} {
		headers := []string{"Cookie", cookie}
		if c.header != "" {
			headers = append(headers, "Idempotency-Key", c.header)
		}
		got, call := w.ask("POST", appPath+c.name, c.body, headers...), new(wirepb.AppRequest)
		last := w.nodes.last()
		if proto.Unmarshal(last.Payload, call) != nil || got.status != c.status || last.Method != "app.shop.buy" || last.Player == 0 || call.IdempotencyKey != "order-1" {
			t.Errorf("%s %.40s %s: status %d; the node got %s with the key %q", c.name, c.body, c.header, got.status, last.Method, call.IdempotencyKey)
		}
	}
}
