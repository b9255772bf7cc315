package state

import (
	"io"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
)

// BenchmarkRound measures 200 players who join, are matched, sit at a table and leave: 400 of their
// commands, 50 tables.
func BenchmarkRound(b *testing.B) {
	w := newWorld(b, func(s *coordpb.Settings) { s.MaxTickets = 1000 })
	var players []Result
	for range 200 {
		players = append(players, w.one(guest("")))
	}
	number := uint64(0)
	b.ReportAllocs()
	for b.Loop() {
		number++
		w.log = w.log[:0]
		var joins, confirms, ends []*coordpb.Command
		for _, p := range players {
			joins = append(joins, join(p, number, "bench"))
		}
		w.do(20, append(joins, matchWith(byte(number)))...)
		for {
			confirms, ends = confirms[:0], ends[:0]
			for _, item := range w.unconfirmed() {
				end := &coordpb.Ended{Table: item.Create.Table}
				for _, s := range item.Create.Seats {
					end.Players = append(end.Players, s.Player)
				}
				confirms = append(confirms, created(item.ID(), false))
				ends = append(ends, &coordpb.Command{Body: &coordpb.Command_Ended{Ended: end}})
			}
			if len(confirms) == 0 {
				break
			}
			w.do(1, confirms...)
			w.do(1, ends...)
			w.do(1, matchWith(byte(number)))
		}
		if w.live.Waiting() != 0 || w.tables.Len() != 0 {
			b.Fatalf("%d wait, %d tables", w.live.Waiting(), w.tables.Len())
		}
	}
}

// BenchmarkSnapshot copies and writes 10,000 players.
func BenchmarkSnapshot(b *testing.B) {
	w := newWorld(b, func(s *coordpb.Settings) { s.MaxTickets, s.MaxIdle = 10_000, 10_000 })
	w.queued(5_000, "bench")
	for range 5_000 {
		w.one(guest(""))
	}
	b.Run("copy", func(b *testing.B) {
		for b.Loop() {
			w.Snapshot()
		}
	})
	image := w.Snapshot()
	b.Run("write", func(b *testing.B) {
		for b.Loop() {
			if _, err := image.WriteTo(io.Discard); err != nil {
				b.Fatal(err)
			}
		}
	})
}

// BenchmarkPresence measures the leader's work per two seconds for 20,000 waiting players: it receives their presence reports in
// calls of 1000, and checks twice for disconnects.
func BenchmarkPresence(b *testing.B) {
	const players = 20_000
	w := newWorld(b, func(s *coordpb.Settings) { s.MaxTickets, s.MaxIdle = players, players })
	var a Attendance
	a.Begin()
	var calls []*linkpb.Present
	for range players / 1000 {
		m := &linkpb.Present{}
		for _, p := range w.queued(1000, "bench") {
			m.Here = append(m.Here, &linkpb.Holder{Ticket: p.Ticket, Epoch: p.Epoch})
		}
		calls = append(calls, m)
	}
	b.ReportMetric(float64(proto.Size(calls[0]))/1000, "bytes/player")
	for b.Loop() {
		for _, call := range calls {
			if a.Heard(call); len(w.News(call).Changed) > 0 {
				b.Fatal("news")
			}
		}
		for range 2 {
			a.Tick(lookEvery)
			if m, _ := a.Look(w.State, 10*time.Second); m != nil {
				b.Fatal(m)
			}
		}
	}
}
