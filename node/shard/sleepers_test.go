//go:build !race

package shard

import (
	"runtime"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/link/linkpb"
)

// sleepers returns a follower with gomoku matches that have had 60 moves.
func sleepers(b *testing.B, matches int) *Shard {
	cfg := newFollower(b).cfg
	cfg.Games, cfg.Push = map[string]game.Game{gomoku.Name: gomoku.New()}, func(string, *linkpb.Push) {}
	s, err := New(cfg)
	if err != nil {
		b.Fatal(err)
	}
	apply := func(seq uint64, c *tablepb.Command) {
		c.Table = uint64(tableID(seq))
		raw, _ := proto.Marshal(c)
		data, _ := proto.Marshal(&tablepb.Batch{AdvanceMs: 1, Commands: [][]byte{raw}})
		s.follow([][]byte{data})
	}
	for seq := uint64(1); seq <= uint64(matches); seq++ {
		spec := matchSpec(seq, 0, 1<<40+2*seq, 1<<40+2*seq+1)
		spec.Game = gomoku.Name
		apply(seq, &tablepb.Command{Body: &tablepb.Command_Create{Create: &tablepb.Create{Spec: spec, Timing: s.cfg.timing(spec)}}})
		apply(seq, &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: &tablepb.Deadline{Timer: 1}}})
		t := s.state.Table(tableID(seq))
		for n := range uint32(60) { // four rows, which make no line of five
			seat, x, y := n%2, n%15, n/15
			move, _ := proto.Marshal(&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: x, Y: y}}})
			player := spec.Seats[seat].Player
			apply(seq, &tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: player, Epoch: 1 << 40, Gateway: "gateway-1", Session: 1}}})
			_, last, _ := t.Streaming(game.PlayerID(player))
			apply(seq, &tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{Player: player, Epoch: 1 << 40, Number: uint64(n/2 + 1), Prompt: last, Move: move}}})
			apply(seq, &tablepb.Command{Body: &tablepb.Command_Detach{Detach: &tablepb.Detach{Seat: seat}}})
		}
		m := t.Message()
		apply(seq, &tablepb.Command{Body: &tablepb.Command_Saved{Saved: &tablepb.Saved{Changes: m.Correspondence.Changes}}})
		if len(m.Entries) != 61 || !t.Asleep() {
			b.Fatalf("the match has %d entries", len(m.Entries))
		}
	}
	return s
}

// BenchmarkSleepingMatchHeap reports what a match in mid-game keeps on one replica.
func BenchmarkSleepingMatchHeap(b *testing.B) {
	const matches = 500
	heap := func() float64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return float64(m.HeapAlloc)
	}
	for b.Loop() {
		before := heap()
		s := sleepers(b, matches)
		b.ReportMetric((heap()-before)/matches, "B/match")
		b.ReportMetric(float64(len(dump(b, s)))/matches, "snapshot-B/match")
	}
}
