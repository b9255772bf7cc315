package membership

import (
	"slices"
	"testing"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
)

func TestLeaderSubtractsItsPauseFromLostLinks(t *testing.T) {
	contacts := []link.Contact{
		{Name: "node-2", Role: peer.RoleNode, Linked: true},
		{Name: "linked", Role: peer.RoleGateway, Linked: true},
		{Name: "returning", Role: peer.RoleGateway, SinceMS: 900},
		{Name: "gone", Role: peer.RoleGateway, SinceMS: 3000},
	}
	for paused, want := range map[time.Duration][]string{
		0:                      {"linked"},
		400 * time.Millisecond: {"linked", "returning"},
		2 * time.Second:        {"linked", "returning", "gone"},
	} {
		if got := withReturning([]string{"linked"}, contacts, paused); !slices.Equal(got, want) {
			t.Errorf("after a pause of %v, the leader counts %v, want %v", paused, got, want)
		}
	}
}
