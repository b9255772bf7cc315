package coordinator

import (
	"slices"
	"testing"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestEngagedPlayersHaveATableOrATicket(t *testing.T) {
	bubble(t, 3, nil, func(t *testing.T, cl *cluster) {
		leader := cl.nodes[0]
		cl.log.lead(leader)
		var want []uint64
		for range 5 { // four are seated and one waits
			p := leader.guest(t)
			leader.join(t, p, 1, "bench")
			want = append(want, p.Player)
			pass(30 * time.Millisecond)
		}
		idle, unknown := leader.guest(t).Player, uint64(1<<60)
		ask := requestOf(link.MethodEngaged, nil, &linkpb.Engaged{Players: append([]uint64{idle, unknown}, want...)})
		got := &linkpb.Engaged{}
		if code := leader.do(t, ask, got); code != wirepb.Code_OK || !slices.Equal(got.Players, want) || leader.notices() < 4 {
			t.Errorf("%v %v after %d notices, want %v", code, got.Players, leader.notices(), want)
		}
		if code := cl.nodes[1].do(t, ask, nil); code != wirepb.Code_NOT_LEADER {
			t.Errorf("a follower answers %v", code)
		}
		if code := leader.do(t, requestOf(link.MethodEngaged, nil, &linkpb.Engaged{Players: make([]uint64, MaxWho+1)}), nil); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("too many players: %v", code)
		}
	})
}
