package membership

import (
	"slices"
	"testing"
)

func TestGatewaysBlockALevel(t *testing.T) {
	const blocked = "the gateway old supports levels up to 16 (upgrade it, or add --without old)"
	for _, c := range []struct {
		level         uint32
		without, want []string
	}{
		{16, nil, nil},
		{17, nil, []string{blocked}},
		{17, []string{"old"}, nil},
		{17, []string{"node-1"}, []string{blocked}},
	} {
		if got := gatewayBlocks(map[string]uint32{"old": 16, "new": 17}, c.level, c.without); !slices.Equal(got, c.want) {
			t.Errorf("level %d without %v: %q, want %q", c.level, c.without, got, c.want)
		}
	}
}
