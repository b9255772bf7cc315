package load

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/load/size"
	"teahouse/pkg/cluster/link/linkpb"
)

func TestCopyOfNodesWantedHasALease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var s Service
		s.Told(&linkpb.Wanted{Count: 7})
		for range 100 { // the registry lists the node, so the leader waits for it
			time.Sleep(wantedLease - time.Second)
			s.wanted.renew()
			s.Told(nil)
		}
		if s.Wanted().GetCount() != 7 {
			t.Error("the count is lost during a loss of quorum")
		}
		time.Sleep(wantedLease)
		s.wanted.renew()
		if s.Wanted() != nil {
			t.Error("a node that was frozen exports its old count")
		}
	})
}

func TestSurveyDescribesTheNodes(t *testing.T) {
	inSync := func() *linkpb.ReplicasReply { return &linkpb.ReplicasReply{Members: 9, InSync: []uint32{0}} }
	for name, one := range map[string]struct {
		voter, other *linkpb.ReplicasReply
		stopped      bool
		gone         time.Duration
		want         size.Nodes
	}{
		"at rest":          {voter: inSync(), other: inSync(), want: size.Nodes{Members: 2, Running: 2, Replicated: true}},
		"catching up":      {voter: &linkpb.ReplicasReply{Members: 9, CatchingUp: []uint32{0}}, other: inSync(), want: size.Nodes{Members: 2, Running: 2, CatchingUp: true}},
		"copying objects":  {voter: inSync(), other: &linkpb.ReplicasReply{Members: 9, CopyingObjects: true}, want: size.Nodes{Members: 2, Running: 2}},
		"an older list":    {voter: inSync(), other: &linkpb.ReplicasReply{Members: 8}, want: size.Nodes{Members: 2, Running: 2}},
		"perhaps cut off":  {voter: inSync(), gone: wantedLease - time.Second, want: size.Nodes{Members: 2, Running: 2}},
		"gone":             {voter: inSync(), gone: wantedLease, want: size.Nodes{Members: 2, Running: 1, Replicated: true}},
		"stopped":          {voter: inSync(), stopped: true, want: size.Nodes{Members: 2, Running: 1, Replicated: true}},
		"a replica's gone": {other: inSync(), gone: wantedLease, want: size.Nodes{Members: 2, Running: 1}},
	} {
		members := &linkpb.Members{Number: 9, Members: []*linkpb.Member{{Name: "voter"}, {Name: "other", Stopped: one.stopped}}}
		survey := Survey{make(map[string]*linkpb.ReplicasReply), make(map[string]*placement.Report), make(map[string]time.Duration)}
		for node, r := range map[string]*linkpb.ReplicasReply{"voter": one.voter, "other": one.other} {
			survey.Gone[node] = one.gone
			if r != nil {
				survey.Replies[node], survey.Reports[node] = r, new(placement.Report)
			}
			if len(r.GetInSync()) > 0 {
				survey.Reports[node].Replicas = map[uint32]placement.Condition{0: placement.InSync}
			}
		}
		v := coordinator.View{Cluster: "test", Members: members, Voters: []string{"voter"}}
		if got := survey.nodes(v); got != one.want {
			t.Errorf("%s: %+v, want %+v", name, got, one.want)
		}
	}
}
