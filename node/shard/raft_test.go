package shard

import (
	"context"
	"errors"
	"net"
	"sync"
	"testing"
	"time"

	"teahouse/node/runtime/leader"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// groupLog adapts a Raft group to leader.Propose.
type groupLog struct{ group *raftgroup.Group }

func (l groupLog) Propose(data []byte) leader.Future { return l.group.Propose(data) }

// One voter on a real log: a round of bots is played and settled, and is still known after a restart
// on the same disk.
func TestOverRaft(t *testing.T) {
	dir := t.TempDir()
	results := &fakeResults{settled: make(map[store.HandKey]store.HandResult)}
	ended := make(chan struct{}, 1)
	start := func() (s *Shard, stop func()) {
		disk, err := raftstore.Open(dir, raftstore.Config{})
		if err != nil {
			t.Fatal(err)
		}
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		self := raftgroup.ServerID("n-" + disk.ID())
		proven, err := peer.New(peer.Config{Claim: peer.Identity{Cluster: "c", Role: peer.RoleNode, Name: "n"}, Server: string(self)})
		if err != nil {
			t.Fatal(err)
		}
		host, err := raftgroup.Open(raftgroup.Config{
			Disk: disk, Peers: transport.Addressed{Transport: proven, Port: proven.Port(ln)},
		})
		if err != nil {
			t.Fatal(err)
		}
		led := make(chan struct{}, 1)
		s, err = New(Config{
			Group: 7, Cluster: "c", Node: "n", Games: map[string]game.Game{"tiny": tabletest.Game{}},
			Results: results, Reports: results, Pool: goPool{}, Push: func(string, *linkpb.Push) {},
			Ended: func(context.Context, *linkpb.TableEnded) error { ended <- struct{}{}; return nil },
			Announce: func(_ uint64, withdrawn bool) {
				if !withdrawn {
					led <- struct{}{}
				}
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		group, err := host.Start(raftgroup.GroupConfig{
			ID: 7, Machine: s, Bootstrap: []raftgroup.Member{{ID: self, Voter: true}},
			OnState: func(st raftgroup.State) { s.OnState(st.Leading, st.Term) },
		})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		var run sync.WaitGroup
		run.Go(func() {
			if err := s.Run(ctx, groupLog{group}.Propose); !errors.Is(err, context.Canceled) {
				t.Error(err)
			}
		})
		stop = func() {
			cancel()
			run.Wait()
			if err := host.Close(); err != nil {
				t.Error(err)
			}
		}
		wait(t, led, "the leadership")
		return s, stop
	}

	s, stop := start()
	c := &cluster{t: t, shards: []*Shard{s}, results: results}
	c.create(createTable(1, "bench", ``, 2, 0, 0, 0, 0), false)
	wait(t, ended, "the end of the round")
	if n, _ := results.count(); n != 2 {
		t.Errorf("%d hands settled", n)
	}
	// The end is logged soon after the coordinator has confirmed it.
	deadline := time.Now().Add(time.Minute)
	for c.call("table.attach", tableID(1), 11, 1, &wirepb.AttachRequest{}).GetCode() != wirepb.Code_TABLE_GONE {
		if time.Now().After(deadline) {
			t.Fatal("the table stays")
		}
		time.Sleep(time.Millisecond)
	}
	stop()
	s, stop = start()
	defer stop()
	c.shards[0] = s
	c.want(c.call("table.attach", tableID(1), 11, 1, &wirepb.AttachRequest{}), wirepb.Code_TABLE_GONE)
	c.create(createTable(1, "bench", ``, 2, 0, 0, 0, 0), false) // a repeat
	if n := s.Status().Tables; n != 0 {
		t.Errorf("%d tables", n)
	}
}

func wait(t *testing.T, c <-chan struct{}, what string) {
	t.Helper()
	select {
	case <-c:
	case <-time.After(20 * time.Second):
		t.Fatalf("no sign of %s", what)
	}
}
