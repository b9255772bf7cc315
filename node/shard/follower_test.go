//go:build !race

// These tests count allocations, so they do not run under the race detector, which adds its own.

package shard

import (
	"bytes"
	"context"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
)

// followed is the Raft log of a mahjong table with four human players and the standard queue's settings.
type followed struct {
	entries [][]byte
	moves   int // number of the players' moves
}

// newFollower makes a replica that leads nothing.
func newFollower(t testing.TB) *Shard {
	t.Helper()
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	s, err := New(Config{
		Group: 7, Cluster: "c", Node: "n", Games: map[string]game.Game{g.Name(): g},
		Results: &fakeResults{settled: make(map[store.HandKey]store.HandResult)}, Reports: &fakeResults{}, Pool: goPool{}, Announce: func(uint64, bool) {},
		Ended: func(context.Context, *linkpb.TableEnded) error { return nil },
		Push:  func(string, *linkpb.Push) { t.Error("a follower pushed something") },
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func (s *Shard) follow(entries [][]byte) {
	for _, data := range entries {
		s.Apply(raftgroup.Entry{Index: s.applied + 1, Term: 1, Data: data})
	}
}

// play plays hands at a table until the players have made the given number of moves, and returns the log.
func play(t testing.TB, moves int) followed {
	t.Helper()
	s := newFollower(t)
	var log followed
	apply := func(advance time.Duration, c *tablepb.Command) {
		raw, err := proto.Marshal(c)
		if err != nil {
			t.Fatal(err)
		}
		data, err := proto.Marshal(&tablepb.Batch{AdvanceMs: uint64(advance / time.Millisecond), Origin: 1, Number: 1, Commands: [][]byte{raw}})
		if err != nil {
			t.Fatal(err)
		}
		log.entries = append(log.entries, data)
		s.follow([][]byte{data})
	}
	apply(0, &tablepb.Command{Body: &tablepb.Command_TookOver{TookOver: &tablepb.TookOver{Node: "a", UnsettledBound: 100}}})
	id := tableID(1)
	spec := createTable(1, "standard", "", 16, 11, 12, 13, 14)
	spec.Game, spec.Rules = tablegame.Name, []byte(`{"min_claim_ms":700}`)
	apply(0, &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Create{Create: &tablepb.Create{
		Spec: spec, Timing: s.cfg.timing(spec),
	}}})
	for p := uint64(11); p <= 14; p++ {
		apply(0, &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: p, Epoch: 1, Gateway: "gw", Session: p}}})
	}
	for log.moves < moves {
		table := s.state.Table(id)
		if table == nil {
			t.Fatal("the table is gone")
		}
		moved := false
		for i, seat := range table.Message().GetSeats() {
			if seat.GetPrompt() == nil {
				continue
			}
			move, err := table.Game().Think(table.Rules(), table.Hand().View(i), table.Hand().Prompt(i).Payload, game.Weak)
			if err != nil {
				t.Fatal(err)
			}
			apply(100*time.Millisecond, &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Move{Move: &tablepb.Move{
				Player: seat.GetPlayer(), Epoch: 1, Number: seat.GetNumber() + 1, Prompt: seat.GetPrompt().GetNumber(), Move: move,
			}}})
			log.moves++
			moved = true
			break
		}
		if moved {
			continue
		}
		for _, hand := range table.PendingHands() {
			apply(0, &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: hand}}})
		}
		due, ok := table.NextDeadline()
		if !ok {
			t.Fatal("the table waits for nothing")
		}
		for _, d := range table.Due(due) {
			apply(time.Duration(due-min(due, s.state.Now()))*time.Millisecond, &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Deadline{Deadline: d}})
		}
	}
	return log
}

// mostAllocations limits a follower's allocations per move, including the timers between two moves and a share of dealing and settling. A
// leader's work (replies, pushes, bots' views) more than doubles that.
const mostAllocations = 45

func TestFollowersDoLittle(t *testing.T) {
	log := play(t, 600)
	all := testing.AllocsPerRun(3, func() { newFollower(t).follow(log.entries) })
	if each := all / float64(log.moves); each > mostAllocations {
		t.Errorf("%.1f allocations a move", each)
	}
}

// BenchmarkFollow measures what a move costs a replica that does not lead, without Raft and links.
func BenchmarkFollow(b *testing.B) {
	log := play(b, 1000)
	b.ReportAllocs()
	n := 0
	for b.Loop() {
		b.StopTimer()
		s := newFollower(b)
		b.StartTimer()
		s.follow(log.entries)
		n++
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(n*log.moves), "ns/move")
	b.ReportMetric(float64(len(log.entries))/float64(log.moves), "entries/move")
	allocs := testing.AllocsPerRun(3, func() { newFollower(b).follow(log.entries) })
	b.ReportMetric(allocs/float64(log.moves), "allocs/move")
}

// A snapshot holds the state from when it was taken, even if entries are applied or other snapshots taken before it is written.
func TestSnapshotIsOfItsMoment(t *testing.T) {
	take := func(s *Shard) func() []byte {
		w, err := s.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		return func() []byte {
			var b bytes.Buffer
			if _, err := w.WriteTo(&b); err != nil {
				t.Fatal(err)
			}
			return b.Bytes()
		}
	}
	log, prompt, late := play(t, 150), newFollower(t), newFollower(t)
	var want [][]byte
	var got []func() []byte
	for i := range log.entries {
		want, got = append(want, take(prompt)()), append(got, take(late), take(late))
		prompt.follow(log.entries[i : i+1])
		late.follow(log.entries[i : i+1])
	}
	for i, write := range got {
		if !bytes.Equal(write(), want[i/2]) {
			t.Fatalf("the snapshot before entry %d has changed", i/2)
		}
	}
}
