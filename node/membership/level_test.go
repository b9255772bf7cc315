package membership

import (
	"slices"
	"testing"
)

func TestGatewaysBlockALevel(t *testing.T) {
	const (
		unreported = "the gateway old runs release 0.5.0 or earlier (upgrade it, or add --without old)"
		reported   = "the gateway new supports levels up to 13 (upgrade it, or add --without new)"
	)
	for _, c := range []struct {
		level         uint32
		without, want []string
	}{
		{11, nil, nil},
		{12, nil, []string{unreported}},
		{13, nil, []string{unreported}},
		{13, []string{"old"}, nil},
		{14, []string{"node-1"}, []string{reported, unreported}},
	} {
		if got := gatewayBlocks(map[string]uint32{"old": 0, "new": 13}, c.level, c.without); !slices.Equal(got, c.want) {
			t.Errorf("level %d without %v: %q, want %q", c.level, c.without, got, c.want)
		}
	}
}
