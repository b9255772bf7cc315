package cli

import (
	"strings"
	"testing"
	"time"

	"teahouse/pkg/admin/operator"
)

func TestConnectionsText(t *testing.T) {
	closed := operator.Connection{
		Closed: time.Unix(1, 0), Gateway: "g", Client: "192.0.2.1:5", Transport: "ws", DurationMS: 61_000, SilentMS: 5020, IdleMS: 300,
		ClosedBy: "peer", Reason: "reset", Detail: "a\x1bb",
	}
	for want, c := range map[string]*operator.Connections{
		"g 192.0.2.1:5 ws 1m1s 5s 300ms peer reset (a\uFFFDb) hint: h": {Recent: []operator.Connection{closed}, Hints: []string{"h"}},
		"REASON open g - tcp 0s 0s 0s - -":                             {Recent: []operator.Connection{{Gateway: "g", Transport: "tcp"}}},
		"^incomplete: m":                                               {Missing: []string{"m"}},
		"^no gateway has":                                              {},
	} {
		if got := "^" + strings.Join(strings.Fields(connectionsText(c)), " "); !strings.Contains(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWhySumsUpSignals(t *testing.T) {
	text := connectionsText(&operator.Connections{Recent: []operator.Connection{
		{SignalsSent: 9, SignalsReceived: 1, SignalsDropped: map[string]uint64{"SIZE": 1, "RATE": 2}},
		{SignalsSent: 3, SignalsDropped: map[string]uint64{"RATE": 3}},
	}})
	if want := "signals: 12 sent, 1 received, 5 dropped for RATE, 1 dropped for SIZE\n"; !strings.HasSuffix(text, want) {
		t.Errorf("the text is %q, want it to end with %q", text, want)
	}
}
