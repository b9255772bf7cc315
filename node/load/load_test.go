package load

import (
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/ledger"
	"teahouse/node/coordinator/placement"
	"teahouse/node/load/decide"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// rig is a running Service with its coordinator. Each of three nodes leads two shards, whose matches are all its work.
type rig struct {
	*Service
	mu      sync.Mutex
	level   uint32
	cluster placement.Cluster
	records coordinator.Admission
	writes  int // of the number of nodes wanted
	moves   []placement.Step

	follows, refuses, unlisted bool
	busy                       map[uint32]float32 // by shard
	impaired                   string
}

func inRig(t *testing.T, test func(*testing.T, *rig)) {
	synctest.Test(t, func(t *testing.T) {
		r := &rig{level: versions.Levels().Max, cluster: placement.Cluster{Led: 2, Replicas: 3}, busy: make(map[uint32]float32)}
		for i, name := range []string{"a", "b", "c"} {
			r.cluster.Members = append(r.cluster.Members, placement.Member{Name: name, Fit: true})
			replicas := []string{"a", "b", "c", "a", "b"}[i : i+3]
			r.cluster.Shards = append(r.cluster.Shards, placement.Shard{ID: uint32(2*i + 1), Replicas: replicas}, placement.Shard{ID: uint32(2*i + 2), Replicas: replicas})
		}
		r.Service = New(Config{
			Settings: decide.Settings{Full: DefaultFull, ShrinkAfter: time.Minute}, Coordinator: r, Logger: slog.New(slog.DiscardHandler),
			Leads:      func() bool { defer r.lock()(); return !r.follows },
			InRegistry: func() bool { defer r.lock()(); return !r.unlisted },
			Leader:     func(id game.GroupID) string { defer r.lock()(); return r.cluster.Shards[id-1].Replicas[0] },
		})
		go r.Run(t.Context())
		time.Sleep(time.Second / 2)
		test(t, r)
	})
}

func (r *rig) lock() (unlock func()) {
	r.mu.Lock()
	return r.mu.Unlock
}

// after makes a change, and then surveys the members for some seconds.
func (r *rig) after(seconds int, change func()) {
	unlock := r.lock()
	change()
	replies := make(map[string]*linkpb.ReplicasReply)
	for _, m := range r.cluster.Members {
		workers := &linkpb.Resource{Game: "quiz", Name: "workers", Workers: 1, Latest: new(0.0)}
		for _, s := range r.cluster.Shards {
			if s.Replicas[0] == m.Name {
				workers.Tables = append(workers.Tables, &linkpb.TableUse{Table: uint64(game.MakeTableID(game.GroupID(s.ID), 1)), Busy: r.busy[s.ID], Moves: 1})
				workers.Busy += float64(r.busy[s.ID])
			}
		}
		*workers.Latest = workers.Busy
		replies[m.Name] = &linkpb.ReplicasReply{Usage: &linkpb.Usage{Resources: []*linkpb.Resource{workers}}}
		if m.Name == r.impaired {
			replies[m.Name].Impairment = "database"
		}
	}
	unlock()
	for range seconds {
		r.Surveyed(Survey{Replies: replies})
		time.Sleep(time.Second)
	}
}

func (r *rig) saturate() {
	for _, s := range r.cluster.Shards {
		r.busy[s.ID] = 0.5
	}
}

func (r *rig) View() coordinator.View {
	defer r.lock()()
	members := &linkpb.Members{Level: r.level}
	for _, m := range r.cluster.Members {
		members.Members = append(members.Members, &linkpb.Member{Name: m.Name})
	}
	return coordinator.View{Cluster: "test", Members: members}
}

func (r *rig) Planned() (placement.Cluster, uint64) { defer r.lock()(); return r.cluster, 1 }
func (r *rig) Admission() coordinator.Admission     { defer r.lock()(); return r.records }
func (r *rig) Census(uint32) map[ledger.Kind]int    { return nil }
func (r *rig) KindOf(uint64) (ledger.Kind, bool)    { return ledger.Kind{}, false }
func (r *rig) Offers(ledger.Kind) bool              { return true }

func (r *rig) apply(done func(*linkpb.Response), change func()) {
	defer r.lock()()
	if r.refuses {
		done(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	change()
	done(&linkpb.Response{})
}

func (r *rig) SetHeadroom(h *coordpb.Headroom, done func(*linkpb.Response)) {
	r.apply(done, func() { r.records.InForce = h })
}

func (r *rig) SetNodesWanted(m *coordpb.NodesWanted, done func(*linkpb.Response)) {
	r.apply(done, func() { r.records.Wanted, r.writes = m, r.writes+1 })
}

func (r *rig) Arrange(step placement.Step, _ uint64, done func(*linkpb.Response)) {
	r.apply(done, func() { r.moves = append(r.moves, step) })
}

func (r *rig) described() *linkpb.NodesReply {
	out := new(linkpb.NodesReply)
	r.Describe(out)
	return out
}

func (r *rig) conditions() string {
	var c health.Conditions
	r.Observe(&c)
	return fmt.Sprint(c)
}

func TestLeaderLogsAndTellsItsDecisions(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.after(60, r.saturate)
		logged, out := r.Admission(), r.described()
		if logged.Wanted.GetCount() != 5 || r.writes != 1 || len(logged.InForce.GetBudgets()) != 1 {
			t.Errorf("the log has %+v after %d writes of the count", logged, r.writes)
		}
		if out.Wanted.GetCount() != 5 || len(out.Full) != 1 || out.Usage["a"].GetResources()[0].Busy != 1 || out.Usage["a"].Resources[0].Tables != nil {
			t.Errorf("the operator gets %v", out)
		}
		if got := r.conditions(); strings.Count(got, "is full") != 2 {
			t.Errorf("the conditions are %s", got)
		}
		if r.RefuseShrink(4) != "" || !strings.Contains(r.RefuseShrink(3), "need 3.8 nodes, and 3 would remain") {
			t.Errorf("for 4 nodes %q, and for 3 %q", r.RefuseShrink(4), r.RefuseShrink(3))
		}

		r.after(60, func() {
			for id := range r.busy {
				r.busy[id] = 0.3
			}
		})
		if got := r.conditions(); len(r.described().Full) != 0 || strings.Count(got, "would be full") != 1 {
			t.Errorf("without a spare node, the conditions are %s", got)
		}
	})
}

func TestFollowerKeepsOnlyTheCount(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		r.after(60, r.saturate)
		r.after(60, func() { r.follows = true })
		if out := r.described(); out.Wanted.GetCount() != 5 || len(out.Full) != 0 || len(out.Usage) != 0 {
			t.Errorf("a follower says %v", out)
		}
		r.after(2, func() { r.follows = false })
		if told := r.Wanted(); told.GetReason() != "measuring" || told.GetSeated() < 3.7 || r.RefuseShrink(3) == "" {
			t.Errorf("a new leader says %v", told)
		}
		r.after(31, func() { r.follows, r.unlisted = true, true })
		if told := r.Wanted(); told != nil {
			t.Errorf("a node that is cut off says %v", told)
		}
	})
}

func TestOnlyALoggedCountIsTold(t *testing.T) {
	for name, change := range map[string]func(*rig){
		"the log refuses": func(r *rig) { r.refuses = true },
		"level 16":        func(r *rig) { r.level = versions.Autoscaling.Level() - 1 },
	} {
		inRig(t, func(t *testing.T, r *rig) {
			r.after(10, func() { change(r) })
			if told := r.Wanted(); told != nil || r.Admission().Wanted != nil {
				t.Errorf("%s: %v", name, told)
			}
		})
	}
}

func TestLostNodesAreLoggedFromTheirLevel(t *testing.T) {
	for level, want := range map[uint32]uint32{versions.LostNodes.Level() - 1: 0, versions.LostNodes.Level(): 1} {
		inRig(t, func(t *testing.T, r *rig) {
			r.after(5, func() { r.level, r.cluster.Members = level, append(r.cluster.Members, placement.Member{Name: "d"}) })
			r.after(5, func() { r.cluster.Members = r.cluster.Members[:3] })
			if got := r.Admission().Wanted; got.GetLost() != want {
				t.Errorf("level %d: %v", level, got)
			}
		})
	}
}

func TestBusyNodeIsRelieved(t *testing.T) {
	inRig(t, func(t *testing.T, r *rig) {
		relieve := func() placement.Step { return r.Relieve(t.Context(), r.cluster, 1, true) }
		r.after(30, func() { r.busy[1], r.busy[2], r.impaired, r.refuses = 0.4, 0.4, "b", true })
		refused, again := relieve(), relieve()
		if refused.Empty() || again.Empty() {
			t.Error("a move that the log has refused is not tried again")
		}
		r.after(1, func() { r.refuses = false })
		if step := relieve(); len(r.moves) != 1 || step.Replicas[0].Nodes[0] != "c" || !relieve().Empty() {
			t.Errorf("the moves are %+v, want one to c", r.moves)
		}

		c := r.cluster
		c.Shards = append([]placement.Shard(nil), c.Shards...)
		r.MarkOverloads(c)
		if got := fmt.Sprint(c.Shards[1].Overloads); got != "[c]" {
			t.Errorf("shard 2 would overload %s", got)
		}
	})
}
