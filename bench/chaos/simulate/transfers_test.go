package simulate

import (
	"bufio"
	"bytes"
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/placement"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

var transferSeeds = flag.Uint64("transfer-seeds", 1, "seeds of TestTransfersUnderFaults")

// TestTransfersUnderFaults is TestWeeksOfCorrespondence with visits minutes apart, while an operator retires one shard after another.
// So matches move all the time, also while their players arrive. Right after any step of a transfer, the leader of the coordinator or
// of a shard may be killed or cut off. No match may run on two shards, lose a move or time, or show its player an error.
func TestTransfersUnderFaults(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	t.Parallel()
	happened := map[string]int{}
	for seed := uint64(1); seed <= *transferSeeds; seed++ {
		var trace io.Writer
		if *weeksTrace {
			trace = os.Stdout
		}
		s := newSeason(seed, trace)
		moves := s.churn()
		if s.book.broken() {
			t.Fatalf("seed %d, after %v: %s\n%s", seed, s.now, s.book.wrong, s.describe())
		}
		t.Logf("seed %d: %d steps, %d moves, %d matches moved", seed, s.steps, moves, s.happened["match moved"])
		for what, n := range s.happened {
			happened[what] += n
		}
	}
	t.Log(happened)
	want := []string{"match moved", "match thawed at its source", "request for a frozen match", "request for a former table"}
	for _, step := range []string{"begin", "freeze", "load", "decide", "finish"} {
		want = append(want, "kill after "+step, "partition after "+step)
	}
	for _, what := range want {
		if happened[what] == 0 {
			t.Errorf("no %s has happened", what)
		}
	}
}

// whereabouts follows each match through the shards' logs.
type whereabouts struct {
	matchAt  map[game.TableID]game.TableID // the match of every table seen so far
	runsAt   map[game.TableID]game.TableID // by match: its copy that is not frozen
	ranAt    map[game.TableID]game.TableID // like runsAt, but kept while the match is frozen
	frozenAt map[game.TableID]time.Duration
	hops     map[game.TableID]int // by table: the transfers that have led to it
	pending  int                  // transfers in the coordinator's state
}

func newWhereabouts() whereabouts {
	return whereabouts{
		matchAt: map[game.TableID]game.TableID{}, runsAt: map[game.TableID]game.TableID{}, ranAt: map[game.TableID]game.TableID{},
		frozenAt: map[game.TableID]time.Duration{}, hops: map[game.TableID]int{},
	}
}

// churn runs the season of TestTransfersUnderFaults and returns the number of acknowledged moves.
func (s *season) churn() (moves int) {
	s.hurried, s.queues = true, firstMatches+laterMatches
	s.rest(false)
	for !s.book.broken() && slices.ContainsFunc(s.people, (*correspondent).plays) {
		p := slices.MinFunc(s.people, func(a, b *correspondent) int { return int(a.next - b.next) })
		s.sleep(p.next)
		if s.now > day {
			s.book.violate("the matches do not end")
		}
		s.calm = false
		if open := s.openShards(); len(open) == first {
			s.tend(&coordpb.Tend{Retire: open[s.rand.IntN(len(open))].ID})
			s.run(s.now+2*time.Second, func() bool { return len(s.frozenAt) > 0 })
		}
		p.visit()
		s.sleepless(s.between(0, 5*time.Second))
		s.rest(false)
		s.awaitBalance()
	}
	return s.close()
}

func (s *season) planned() placement.Cluster {
	l := s.groups[0].leader()
	if l == nil {
		return placement.Cluster{}
	}
	plan, _ := l.n.coord.Planned()
	return plan
}

func (s *season) openShards() []placement.Shard {
	return slices.DeleteFunc(s.planned().Shards, func(sh placement.Shard) bool { return sh.Retiring })
}

// describe says where the matches are, and what the coordinator's leader waits for.
func (s *season) describe() string {
	text := fmt.Sprintf("in sync: %t, open transfers: %d", s.inSync(), s.pending)
	if l := s.groups[0].leader(); l != nil {
		text += fmt.Sprintf(", matches to move: %d, planner: %q", l.n.coord.TransfersLeft(), l.n.next)
	}
	for _, sh := range s.planned().Shards {
		text += fmt.Sprintf("\n%+v", sh)
		if l := s.groups[sh.ID].leader(); l != nil {
			text += fmt.Sprintf(" %+v", l.n.shards[game.GroupID(sh.ID)].Status())
		}
	}
	return text
}

// awaitBalance waits until the retiring shards have closed and the others are about even. While a node is on probation, the
// planner opens no shard for it.
func (s *season) awaitBalance() {
	s.await("the matches are spread over the open shards", func() bool {
		all := s.planned().Shards
		if len(all) == 0 || len(s.openShards()) != len(all) || !s.inSync() {
			return false
		}
		byMatches := func(a, b placement.Shard) int { return a.Matches - b.Matches }
		return slices.MaxFunc(all, byMatches).Matches-slices.MinFunc(all, byMatches).Matches < 4
	})
}

// transfer implements coordinator.Config.Transfer.
func (n *node) transfer(_ context.Context, shard game.GroupID, step *linkpb.Transfer, done func(*linkpb.TransferReply, error)) {
	reply := new(linkpb.TransferReply)
	n.ask(shard, link.MethodTransfer, step, reply, func(err error) {
		done(reply, err)
		n.replicas[0].stepper.soon()
	})
}

// locate stands in for cluster.locate in a cluster that has had no restore.
func (n *node) locate(req *linkpb.Request) *linkpb.Response {
	var m linkpb.Locate
	if n.announced[0] == nil || proto.Unmarshal(req.Payload, &m) != nil {
		return notLeader()
	}
	now := n.coord.Successor(game.TableID(m.Table))
	if now == 0 {
		return &linkpb.Response{Code: wirepb.Code_NOT_FOUND}
	}
	return &linkpb.Response{Payload: encode(&linkpb.LocateReply{Table: uint64(now), Resumable: true})}
}

// noteRequest counts the players' requests that run into a match's transfer between shards.
func (s *season) noteRequest(req *linkpb.Request) {
	table := game.TableID(req.Table)
	match := s.matchAt[table]
	if _, frozen := s.frozenAt[match]; frozen && req.Method == "table.attach" {
		s.happened["request for a frozen match"]++
	} else if s.ranAt[match] != table && req.Method == "table.attach" {
		s.happened["request for a former table"]++
	}
}

// coordinated follows an entry of the coordinator.
func (s *season) coordinated(r *replica, e logged) {
	batch := &coordpb.Batch{}
	if proto.Unmarshal(e.data, batch) != nil {
		return
	}
	for _, c := range batch.Commands {
		switch step := c.GetTransfer(); {
		case step.GetBegin() != nil:
			s.strike(r, "begin")
		case step.GetDecide() != nil:
			s.strike(r, "decide")
		case c.GetChallenge() != nil:
			s.strike(r, "challenge")
			continue
		case c.GetCreated().GetRefused():
			s.happened["refused table"]++
			continue
		case step == nil && c.GetArrange() == nil:
			continue
		}
		var state coordpb.Snapshot
		if err := proto.Unmarshal(r.snap(), &state); err != nil {
			s.book.violate("the coordinator's snapshot: %v", err)
		}
		s.pending = len(state.GetTransfers().GetOpen())
	}
}

// transferred follows a shard's step of a transfer, which may be nil.
func (s *season) transferred(r *replica, step *tablepb.Transfer) {
	switch {
	case step.GetFreeze() != nil:
		s.strike(r, "freeze")
	case step.GetLoad() != nil:
		s.strike(r, "load")
	case step.GetFinish() != nil:
		s.strike(r, "finish")
	}
}

// strike may kill or cut off the leader of the coordinator, or of the group that has just taken a step, or of any other.
func (s *season) strike(r *replica, step string) {
	if !s.hurried || !s.fault(4) {
		return
	}
	group := []*group{s.groups[0], r.g, s.groups[len(s.groups)-1-s.rand.IntN(first)]}[s.rand.IntN(3)]
	back := s.between(20*time.Millisecond, 4*time.Second)
	s.after(s.between(0, 4*time.Millisecond), func() {
		l := group.leader()
		switch {
		case l == nil || s.calm || !s.others(l.n) || len(s.cuts) > 0:
		case s.chance(2):
			s.happened["kill after "+step]++
			s.killNode(l.n)
			s.after(back, func() { s.bootNode(l.n) })
		default:
			s.happened["partition after "+step]++
			for _, o := range s.members() {
				if o != l.n {
					s.cut(l.n.name, o.name)
					s.after(back, func() { s.heal(l.n.name, o.name) })
				}
			}
		}
	})
}

// running returns the tables of a shard's snapshot that are not frozen, and checks that each is the only such copy of its match.
func (s *season) running(r *replica, image []byte) (tables []*tablepb.Table) {
	head := &tablepb.Shard{}
	all, err := readShard(image)
	if err == nil {
		err = protodelim.UnmarshalFrom(bufio.NewReader(bytes.NewReader(image)), head)
	}
	if err != nil {
		s.book.violate("group %d: snapshot: %v", r.g.id, err)
	}
	for _, m := range all {
		table, match := game.TableID(m.Id), game.TableID(m.Correspondence.GetMatch())
		s.matchAt[table] = match
		switch frozen, other := slices.Contains(head.GetTransfers().GetOpen().GetFrozen(), m.Id), s.runsAt[match]; {
		case frozen && other == table:
			delete(s.runsAt, match)
			s.frozenAt[match] = s.uptime()
		case frozen:
		case other != 0 && other != table:
			s.book.violate("match %v runs at %v and at %v", match, other, table)
		default:
			s.resumed(match, table, r.term)
			tables = append(tables, m)
		}
		if m.Correspondence.GetRestoredUnixMs() != 0 {
			s.book.violate("match %v tells its players of a restore", match)
		}
	}
	return tables
}

// resumed notes that a match runs at a table. The time for which it was frozen does not count against its open turn.
func (s *season) resumed(match, table game.TableID, term uint64) {
	since, frozen := s.frozenAt[match]
	before := s.ranAt[match]
	delete(s.frozenAt, match)
	s.runsAt[match], s.ranAt[match] = table, table
	if !frozen {
		return
	}
	if before == table {
		s.happened["match thawed at its source"]++
	} else {
		s.happened["match moved"]++
		s.hops[table] = s.hops[before] + 1
	}
	if t := s.open[match]; t != nil {
		t.frozen += s.uptime() - since
		t.leaders, t.shard, t.term = s.leadersOf(t), table.Shard(), term
	}
	s.tracef("match %v continues at %v", match, table)
}
