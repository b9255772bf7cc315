package ingress

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func list(number uint64, names ...string) *linkpb.Members {
	m := &linkpb.Members{Number: number}
	for _, name := range names {
		m.Members = append(m.Members, &linkpb.Member{Name: name})
	}
	return m
}

// home is a node with one service, and the codes that it has answered with.
type home struct {
	*Ingress
	answers chan wirepb.Code
}

func newHome(t *testing.T, cfg link.Config, members *linkpb.Members) home {
	in, err := New(Config{Link: cfg, Methods: wire.NewMethods(), Services: map[string]Handler{"account.profile": named{}.Request}})
	if err != nil {
		t.Fatal(err)
	}
	in.SetMembers(members)
	return home{in, make(chan wirepb.Code, 2*maxEarly)}
}

func (h home) call(player, members uint64) {
	h.atHomes["account.profile"]("gateway-1", &linkpb.Request{Player: player, Members: members}, func(r *linkpb.Response) { h.answers <- r.Code })
}

func (h home) answered() (codes []wirepb.Code) {
	for synctest.Wait(); len(h.answers) > 0; {
		codes = append(codes, <-h.answers)
	}
	return codes
}

// Gateways and nodes learn of a new node at different times. Whichever list each has, no two nodes serve a player under the newer one.
func TestPlayerHasOneHome(t *testing.T) {
	before, after := list(1, "node-1"), list(2, "node-1", "node-2")
	ring, err := link.Homes(after)
	if err != nil {
		t.Fatal(err)
	}
	cfg := linkConfig(t, "node-1", peer.RoleNode)
	synctest.Test(t, func(t *testing.T) {
		h, moved := newHome(t, cfg, before), uint64(0)
		h.SetMembers(after)
		for player := uint64(1); player <= 100; player++ {
			want := wirepb.Code_OK
			if owner, _ := ring.Owner(player); owner != "node-1" {
				want = wirepb.Code_MOVED
				moved++
			}
			h.call(player, before.Number)
			h.call(player, after.Number) // the gateway had to skip the player's home node
			h.call(player, 0)            // without a member list number
			if got := h.answered(); !slices.Equal(got, []wirepb.Code{want, wirepb.Code_OK, wirepb.Code_OK}) {
				t.Errorf("player %d: %v, want %v first", player, got, want)
			}
		}
		if got := h.Stats().Moved; got != moved || moved == 0 {
			t.Errorf("%d are counted of %d", got, moved)
		}
	})
}

func TestCallWaitsForItsList(t *testing.T) {
	cfg := linkConfig(t, "node-1", peer.RoleNode)
	synctest.Test(t, func(t *testing.T) {
		h := newHome(t, cfg, list(1, "node-1"))
		expect := func(when string, want ...wirepb.Code) {
			t.Helper()
			if got := h.answered(); !slices.Equal(got, want) {
				t.Fatalf("%s: %v, want %v", when, got, want)
			}
		}
		h.call(7, 2)
		h.call(7, 3)
		time.Sleep(listWithin - 1)
		expect("without their lists")
		h.SetMembers(list(2, "node-1"))
		expect("with the list of one", wirepb.Code_OK)
		time.Sleep(time.Nanosecond)
		expect("when the time is over", wirepb.Code_BUSY)
		h.SetMembers(list(3, "node-1"))
		expect("too late")

		for range maxEarly + 1 {
			h.call(7, 4)
		}
		expect("beyond the bound", wirepb.Code_BUSY)
		h.SetMembers(list(5, "node-2"))
		expect("with a yet newer list", slices.Repeat([]wirepb.Code{wirepb.Code_MOVED}, maxEarly)...)
		if got := h.Stats().TooEarly; got != 2 {
			t.Errorf("%d are counted of 2", got)
		}
	})
}
