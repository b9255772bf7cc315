package state

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"slices"
	"testing"
	"time"
	"unsafe"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
)

func newLargeWorld(t testing.TB) *world {
	return newWorld(t, func(s *coordpb.Settings) {
		s.MaxTickets, s.MaxIdle, s.MaxPending, s.MaxTables = 20_000, 100_000, 256, 1<<20
	})
}

// fill seats new guests until there are at least this many tables.
func (w *world) fill(tables int) {
	for w.tables.Len() < tables {
		var guests, joins, confirms []*coordpb.Command
		for range 200 {
			guests = append(guests, guest(""))
		}
		for _, p := range w.do(1, guests...).Results {
			joins = append(joins, join(p, 1, "bench"))
		}
		w.do(20, append(joins, matchWith(1))...)
		for _, item := range w.unconfirmed() {
			confirms = append(confirms, created(item.ID(), false))
		}
		w.do(1, confirms...)
		w.log = nil
	}
}

// A snapshot keeps the state of its log index while later entries modify, delete and replace its records.
func TestSnapshotIsIsolated(t *testing.T) {
	w, reference := newLargeWorld(t), newLargeWorld(t)
	random := rand.New(rand.NewPCG(1, 2))
	type result struct{ got, want []byte }
	results := make(chan result, 4)
	var late []func()
	for round := range cap(results) {
		w.fill(200 + 50*round)
		reference.fill(200 + 50*round)
		image, want := w.Snapshot(), reference.bytes()
		write := func() {
			var got bytes.Buffer
			if n, err := image.WriteTo(&got); err != nil || n != int64(got.Len()) {
				t.Errorf("wrote %d bytes, reported %d: %v", got.Len(), n, err)
			}
			results <- result{got.Bytes(), want}
		}
		if round%2 == 0 {
			go write()
		} else {
			late = append(late, write)
		}
		var commands []*coordpb.Command
		for _, id := range slices.Sorted(reference.tables.IDs()) {
			players := reference.tables.Get(id).Players()
			commands = append(commands, resume(players[0]), ended(id, players[:random.IntN(len(players)+1)]...))
		}
		commands = append(commands, tookOver(func(s *coordpb.Settings) { s.MaxTickets, s.MaxIdle, s.MaxPending = 1000, 50, 256 }))
		w.do(1, commands...)
		reference.do(1, commands...)
	}
	for _, write := range late {
		write()
	}
	for range cap(results) {
		r := <-results
		if !bytes.Equal(r.got, r.want) {
			t.Error("later entries changed a snapshot")
		}
		var whole coordpb.Snapshot
		if err := proto.Unmarshal(r.got, &whole); err != nil {
			t.Fatal(err)
		}
		if again, _ := (proto.MarshalOptions{Deterministic: true}).Marshal(&whole); !bytes.Equal(again, r.got) {
			t.Error("the stream differs from the encoding of the whole message")
		}
	}
}

// The players of a table share one lineup after a restore too, unless theirs differ.
func TestRestoredPlayersShareLineups(t *testing.T) {
	w := newLargeWorld(t)
	w.fill(50)
	odd := &w.players.Get(w.playerIDs()[1]).Played
	odd.Lineup = proto.CloneOf(odd.Lineup)
	odd.Lineup.Aborted = true
	restored, err := Restore(w.bytes())
	if err != nil || !bytes.Equal(restored.bytes(), w.bytes()) {
		t.Fatalf("the restored state differs: %v", err)
	}
	lineups, names := make(map[*coordpb.Lineup]bool), make(map[*byte]bool)
	for _, id := range w.playerIDs() {
		p := restored.players.Get(id)
		lineups[p.Played.Lineup] = true
		for _, name := range []string{p.Gateway(), p.Played.Mode.Queue, p.Played.Mode.Mode} {
			names[unsafe.StringData(name)] = true
		}
	}
	if len(lineups) > 50+2 || len(names) != 3 {
		t.Errorf("the players of 50 tables have %d lineups, and %d copies of 3 names", len(lineups), len(names))
	}
}

// A restore decodes the players apart from the rest, one at a time, and checks each of them.
func TestRestoreDecodesPlayersOneByOne(t *testing.T) {
	w := newLargeWorld(t)
	w.fill(50)
	data := w.bytes()
	encoded, rest, err := split(data, playersField)
	var others coordpb.Snapshot
	if err != nil || proto.Unmarshal(rest, &others) != nil || len(encoded) != 200 || len(others.Players) != 0 || len(others.Tables) != 50 {
		t.Fatalf("split into %d players, and a rest with %d players and %d tables: %v", len(encoded), len(others.Players), len(others.Tables), err)
	}
	add := func(player ...byte) []byte {
		return protowire.AppendBytes(protowire.AppendTag(slices.Clone(data), playersField, protowire.BytesType), player)
	}
	newer := protowire.AppendVarint(protowire.AppendTag(nil, 9999, protowire.VarintType), 1)
	lineup := proto.CloneOf(w.players.Get(w.playerIDs()[0]).Played.Lineup)
	lineup.ProtoReflect().SetUnknown(newer)
	withNewerLineup, _ := proto.Marshal(&coordpb.Player{Played: &coordpb.Played{Lineup: lineup}})
	for name, c := range map[string]struct {
		data    []byte
		unknown bool
	}{
		"a newer player":        {add(newer...), true},
		"a player as a number":  {protowire.AppendVarint(protowire.AppendTag(slices.Clone(data), playersField, protowire.VarintType), 1), true},
		"a newer lineup":        {add(withNewerLineup...), true},
		"a damaged player":      {add(0xff), false},
		"an end within a field": {add(newer...)[:len(data)+3], false},
	} {
		if _, err := Restore(c.data); err == nil || errors.As(err, new(Unknown)) != c.unknown {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSnapshotKeepsIdleOrder(t *testing.T) {
	w := newWorld(t, nil)
	a, b, c := w.one(guest("")), w.one(guest("")), w.one(guest(""))
	w.one(resume(a.Player))
	var m coordpb.Snapshot
	if err := proto.Unmarshal(w.bytes(), &m); err != nil {
		t.Fatal(err)
	}
	if want := []uint64{uint64(b.Player), uint64(c.Player), uint64(a.Player)}; !slices.Equal(m.Newcomers, want) {
		t.Errorf("idle order %v, want %v", m.Newcomers, want)
	}
}

type fullDisk struct{ free int }

func (d *fullDisk) Write(data []byte) (int, error) {
	n := min(d.free, len(data))
	if d.free -= n; n < len(data) {
		return n, io.ErrShortWrite
	}
	return n, nil
}

func TestSnapshotReportsWriteErrors(t *testing.T) {
	w := newLargeWorld(t)
	w.fill(200)
	size := len(w.bytes())
	for _, free := range []int{0, size / 2, size - 1} {
		if n, err := w.Snapshot().WriteTo(&fullDisk{free}); n != int64(free) || !errors.Is(err, io.ErrShortWrite) {
			t.Errorf("%d of %d bytes free: wrote %d, %v", free, size, n, err)
		}
	}
}

// BenchmarkLarge measures a coordinator with many tables. Only snapshot-write runs without the coordinator's lock.
func BenchmarkLarge(b *testing.B) {
	w := newLargeWorld(b)
	for _, tables := range []int{25_000, 250_000} {
		run := func(name string, f func()) {
			b.Run(fmt.Sprintf("tables=%d/%s", tables, name), func(b *testing.B) {
				w.fill(tables)
				runtime.GC()
				b.ReportAllocs()
				for b.Loop() {
					f()
				}
			})
		}
		run("snapshot-lock", func() { w.Snapshot() })
		run("overview", func() { w.Overview(nil, time.Time{}, 0) })
		run("snapshot-write", func() {
			if _, err := w.Snapshot().WriteTo(io.Discard); err != nil {
				b.Fatal(err)
			}
		})
		var image []byte
		run("restore", func() {
			if image == nil {
				image = w.bytes()
			}
			if _, err := Restore(image); err != nil {
				b.Fatal(err)
			}
		})
		var players []game.PlayerID
		resume100 := func() {
			if players == nil {
				players = w.playerIDs()[:100]
			}
			var commands []*coordpb.Command
			for _, id := range players {
				commands = append(commands, resume(id))
			}
			w.Apply(&coordpb.Batch{Commands: commands})
		}
		run("resume-100", resume100)
		run("snapshot-and-resume-100", func() { w.Snapshot(); resume100() }) // every record and page is copied
	}
}
