//go:build !race

package shard

import (
	"bufio"
	"bytes"
	"math/rand/v2"
	"runtime"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/gomoku/gomokupb"
)

// sleepers returns a follower with gomoku matches that have had 60 moves.
func sleepers(b *testing.B, matches int) *Shard {
	cfg := newFollower(b).cfg
	cfg.Games, cfg.Push = map[string]game.Game{gomoku.Name: gomoku.New()}, func(string, *linkpb.Push) {}
	s, err := New(cfg)
	if err != nil {
		b.Fatal(err)
	}
	random := rand.New(rand.NewPCG(1, 1)) // times and epochs, which compress as badly as real ones
	apply := func(seq uint64, c *tablepb.Command) {
		c.Table = uint64(tableID(seq))
		raw, _ := proto.Marshal(c)
		data, _ := proto.Marshal(&tablepb.Batch{AdvanceMs: 1 + random.Uint64N(60_000), Commands: [][]byte{raw}})
		s.follow([][]byte{data})
	}
	for seq := uint64(1); seq <= uint64(matches); seq++ {
		spec := matchSpec(seq, game.MaxCorrespondenceTurn, 1<<40+2*seq, 1<<40+2*seq+1)
		spec.Game = gomoku.Name
		apply(seq, &tablepb.Command{Body: &tablepb.Command_Create{Create: &tablepb.Create{Spec: spec, Timing: s.cfg.timing(spec)}}})
		apply(seq, &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: &tablepb.Deadline{Timer: 1}}})
		t := s.state.Table(tableID(seq))
		for n := range uint32(60) { // four rows, which make no line of five
			seat, x, y := n%2, n%15, n/15
			move, _ := proto.Marshal(&gomokupb.Move{Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: x, Y: y}}})
			player, epoch := spec.Seats[seat].Player, 1<<50+s.state.Now()<<10+random.Uint64N(1<<10)
			apply(seq, &tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{Player: player, Epoch: epoch, Gateway: "gateway-1", Session: 1}}})
			_, last, _ := t.Streaming(game.PlayerID(player))
			apply(seq, &tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{Player: player, Epoch: epoch, Number: uint64(n/2 + 1), Prompt: last, Move: move}}})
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

func liveHeap() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc)
}

// BenchmarkSleepingShard restores a shard of 16,384 sleeping gomoku matches from a snapshot, in the build that has written it and in
// another one. It also reports their memory, and what they add to a garbage collection.
func BenchmarkSleepingShard(b *testing.B) {
	const matches = 16_384
	s := sleepers(b, 1)
	head, match, in := new(tablepb.Shard), new(tablepb.Table), bufio.NewReader(bytes.NewReader(dump(b, s)))
	if protodelim.UnmarshalFrom(in, head) != nil || protodelim.UnmarshalFrom(in, match) != nil {
		b.Fatal("the snapshot cannot be read")
	}
	var snapshot bytes.Buffer
	head.Tables = matches
	_, _ = protodelim.MarshalTo(&snapshot, head)
	for seq := range uint64(matches) {
		match.Id = uint64(tableID(seq + 1))
		_, _ = protodelim.MarshalTo(&snapshot, match)
	}
	collection := func() (fastest time.Duration) {
		fastest = time.Hour
		for range 10 {
			began := time.Now()
			runtime.GC()
			fastest = min(fastest, time.Since(began))
		}
		return fastest
	}
	compact := compacted(b, s.cfg, snapshot.Bytes())
	snapshot = bytes.Buffer{}
	for _, reader := range [][2]string{{"restart", "first"}, {"upgrade", "second"}} {
		b.Run(reader[0], func(b *testing.B) {
			var restored *Shard
			var err error
			heap, empty := liveHeap(), collection()
			for b.Loop() {
				if restored, err = restoredBy(b, reader[1], s.cfg, compact); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric((liveHeap()-heap)/matches, "B/match")
			b.ReportMetric(float64((collection()-empty).Microseconds())/1000, "collection-ms")
			b.ReportMetric(float64(len(compact))/matches, "snapshot-B/match")
			runtime.KeepAlive(restored)
		})
	}
}

// BenchmarkSleepingMatchHeap reports what a match in mid-game keeps on one replica.
func BenchmarkSleepingMatchHeap(b *testing.B) {
	const matches = 500
	for b.Loop() {
		before := liveHeap()
		s := sleepers(b, matches)
		b.ReportMetric((liveHeap()-before)/matches, "B/match")
		b.ReportMetric(float64(len(dump(b, s)))/matches, "snapshot-B/match")
	}
}
