package wire

import (
	"strings"
	"testing"
)

func TestLookupOfCustomRPCs(t *testing.T) {
	methods := NewMethods()
	for name, want := range map[string]bool{
		"app.inventory": true, "app.shop.buy_2-x": true, "app." + strings.Repeat("a", 60): true,
		"app": false, "app.": false, "app.Inventory": false, "app.a/b": false, "app.a\n": false, "apps.a": false,
		"app." + strings.Repeat("a", 61): false,
	} {
		if m, ok := methods.Lookup(name); ok != want || ok && m.Name != MethodApp {
			t.Errorf("Lookup(%q) = %q, %t; want %t", name, m.Name, ok, want)
		}
	}
}
