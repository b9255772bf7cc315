package admission

import (
	"fmt"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

type silentUpstream struct{}

func (silentUpstream) Call(*linkpb.Request, wirepb.Scope, func(*linkpb.Response)) {}

// TestTraits pins how the gate treats each method. Those that it does not list pass at once.
func TestTraits(t *testing.T) {
	const joins, logsIn = "lane 2, looked up 0", "lane 1, looked up 0"
	want := map[string]string{
		"table.move":  "timed",
		"auth.resume": "lane 1, looked up 1",
		"auth.guest":  logsIn, "auth.return": logsIn, "auth.register": logsIn, "auth.login": logsIn, "auth.recover": logsIn, "auth.oidc": logsIn,
		"queue.join": joins, "match.join": joins, "match.rematch": joins, "challenge.send": joins, "challenge.accept": joins, "room.start": joins,
	}
	for _, m := range wire.NewMethods().All() {
		g := &Gate{up: silentUpstream{}, methods: wire.NewMethods(), places: make(map[uint64]*place), ticking: true} // all limits are 0, so every limited call waits
		g.Call(&linkpb.Request{Method: m.Name, Session: 1}, m.Scope, func(*linkpb.Response) {})
		got := ""
		if p := g.places[1]; p != nil {
			got = fmt.Sprintf("lane %d, looked up %d", p.class, len(g.lookup.unasked))
		} else if g.nextSample.Load() != 0 {
			got = "timed"
		}
		if got != want[m.Name] {
			t.Errorf("%s: %q, want %q", m.Name, got, want[m.Name])
		}
		g.Withdraw(1)
	}
}
