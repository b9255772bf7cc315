package membership

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/membership/autoscale"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestCopyOfNodesWantedHasALease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var w wanted
		w.tell(&linkpb.Wanted{Count: 7})
		for range 100 { // the registry lists the node, so the leader waits for it
			time.Sleep(wantedLease - time.Second)
			w.renew()
			w.tell(nil)
		}
		if w.current().GetCount() != 7 {
			t.Error("the count is lost during a loss of quorum")
		}
		time.Sleep(wantedLease)
		w.renew()
		if w.current() != nil {
			t.Error("a node that was frozen exports its old count")
		}
	})
}

func TestScalingFacts(t *testing.T) {
	inSync := func() *linkpb.ReplicasReply { return &linkpb.ReplicasReply{Members: 9, InSync: []uint32{0}} }
	for name, one := range map[string]struct {
		voter, other *linkpb.ReplicasReply
		stopped      bool
		gone         time.Duration
		want         autoscale.Facts
	}{
		"at rest":          {voter: inSync(), other: inSync(), want: autoscale.Facts{Running: 2, Replicated: true}},
		"catching up":      {voter: &linkpb.ReplicasReply{Members: 9, CatchingUp: []uint32{0}}, other: inSync(), want: autoscale.Facts{Running: 2, CatchingUp: true}},
		"copying objects":  {voter: inSync(), other: &linkpb.ReplicasReply{Members: 9, CopyingObjects: true}, want: autoscale.Facts{Running: 2}},
		"an older list":    {voter: inSync(), other: &linkpb.ReplicasReply{Members: 8}, want: autoscale.Facts{Running: 2}},
		"perhaps cut off":  {voter: inSync(), gone: wantedLease - time.Second, want: autoscale.Facts{Running: 2}},
		"gone":             {voter: inSync(), gone: wantedLease, want: autoscale.Facts{Running: 1, Replicated: true}},
		"stopped":          {voter: inSync(), stopped: true, want: autoscale.Facts{Running: 1, Replicated: true}},
		"a replica's gone": {other: inSync(), gone: wantedLease, want: autoscale.Facts{Running: 1}},
	} {
		members := &linkpb.Members{Number: 9, Members: []*linkpb.Member{{Name: "voter"}, {Name: "other", Stopped: one.stopped}}}
		replies := make(map[string]*linkpb.ReplicasReply)
		for node, r := range map[string]*linkpb.ReplicasReply{"voter": one.voter, "other": one.other} {
			if r != nil {
				replies[node] = r
			}
		}
		v := coordinator.View{Cluster: "test", Members: members, Voters: []string{"voter"}}
		if got := scalingFacts(v, replies, func(string) time.Duration { return one.gone }); got != one.want {
			t.Errorf("%s: %+v, want %+v", name, got, one.want)
		}
	}
}
