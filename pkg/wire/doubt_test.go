package wire

import (
	"testing"

	"teahouse/pkg/wire/wirepb"
)

func TestKeepsDoubt(t *testing.T) {
	for _, c := range []struct {
		method string
		code   wirepb.Code
		want   bool
	}{
		{"inventory.change", wirepb.Code_OK, false},
		{"inventory.change", wirepb.Code_APP_REFUSED, false},
		{"inventory.change", wirepb.Code_INTERNAL, true},
		{"inventory.change", wirepb.Code_NOT_FOUND, true},
		{"inventory.get", wirepb.Code_NOT_FOUND, false},
		{"app.buy", wirepb.Code_UNKNOWN_METHOD, true},
		{"table.move", wirepb.Code_TABLE_GONE, true},
		{"table.leave", wirepb.Code_TABLE_GONE, false},
		{"table.attach", wirepb.Code_TABLE_GONE, false},
		{"table.watch", wirepb.Code_TABLE_GONE, false},
		{"match.cancel", wirepb.Code_NO_TICKET, true},
		{"queue.cancel", wirepb.Code_NO_TICKET, false},
		{"queue.cancel", wirepb.Code_SUPERSEDED, true},
		{"auth.login", wirepb.Code_LOGIN_WRONG, false},
		{"auth.recover", wirepb.Code_LOGIN_WRONG, true},
		{"cluster.locate", wirepb.Code_TABLE_GONE, false},
	} {
		if got := KeepsDoubt(c.method, c.code); got != c.want {
			t.Errorf("%s, %v: got %v", c.method, c.code, got)
		}
	}
}
