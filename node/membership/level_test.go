package membership

import (
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/membership/admission"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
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

func TestSilentNodeBlocksALevelOnlyWithAReplica(t *testing.T) {
	v := coordinator.View{
		Voters: []string{"voter"}, Shards: []coordinator.Shard{{Replicas: []string{"host"}}},
	}
	got := slices.DeleteFunc([]string{"voter", "host", "spare"}, func(name string) bool { return !hostsReplica(v, name) })
	if !slices.Equal(got, []string{"voter", "host"}) {
		t.Errorf("%v host a replica", got)
	}
}

// TestUnanswered: a member counts as silent only after admission.LostAfter without an answer. Until then it is only unheard.
func TestUnanswered(t *testing.T) {
	list := &linkpb.Members{}
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		list.Members = append(list.Members, &linkpb.Member{Name: name, Server: name + "-1"})
	}
	silent, unheard := unanswered(raftgroup.Status{
		State:   raftgroup.State{Leader: "a-1"},
		Matched: map[raftgroup.ServerID]uint64{"b-1": 1},
		Silent:  map[raftgroup.ServerID]time.Duration{"b-1": 0, "c-1": admission.LostAfter - 1, "d-1": admission.LostAfter},
	}, list)
	if strings.Join(silent, "") != "d" || strings.Join(unheard, "") != "ce" { // e is not in the group yet
		t.Errorf("silent %v, unheard %v", silent, unheard)
	}
}
