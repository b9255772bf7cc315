package audit

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/bench/report"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/wire/wirepb"
)

func TestTablesOfALaterRelease(t *testing.T) {
	newField := protowire.AppendVarint(protowire.AppendTag(nil, 9999, protowire.VarintType), 1)
	newEvent := func(e *wirepb.TableEvent) {
		e.Reset()
		e.ProtoReflect().SetUnknown(newField)
	}
	differ := func(t *testing.T, s *simulated) { s.edit(t, 0, 7, func(e *wirepb.TableEvent) { e.Reset() }) }
	editTable := func(t *testing.T, s *simulated, change func(*tablepb.Table)) {
		s.editArchive(t, 1, func(a *wirepb.HandArchive) {
			m := new(tablepb.Table)
			if err := proto.Unmarshal(a.Snapshot, m); err != nil {
				t.Fatal(err)
			}
			change(m)
			a.Snapshot = marshal(t, m)
		})
	}
	for name, c := range map[string]struct {
		change func(*testing.T, *simulated)
		newer  int
	}{
		"a field in every event": {func(t *testing.T, s *simulated) {
			for _, e := range s.Seats[0].Stream.events {
				s.edit(t, 0, e.number, func(e *wirepb.TableEvent) { e.ProtoReflect().SetUnknown(newField) })
			}
		}, 0},
		"an event after the hand": {func(t *testing.T, s *simulated) { s.edit(t, 0, s.Seats[0].Stream.last, newEvent) }, 0},
		"an event in the hand":    {func(t *testing.T, s *simulated) { s.edit(t, 0, 7, newEvent) }, 1},
		"a setting that changes the events": {func(t *testing.T, s *simulated) {
			editTable(t, s, func(m *tablepb.Table) { m.ProtoReflect().SetUnknown(newField) })
			differ(t, s)
		}, 1},
		"a command": {func(t *testing.T, s *simulated) {
			s.editArchive(t, 1, func(a *wirepb.HandArchive) {
				a.Entries = slices.Insert(a.Entries, 1, &wirepb.ArchiveEntry{Seat: 9, Command: newField})
			})
			differ(t, s)
		}, 1},
		"a version of the game": {func(t *testing.T, s *simulated) { editTable(t, s, func(m *tablepb.Table) { m.GameVersion += 100 }) }, 1},
	} {
		t.Run(name, func(t *testing.T) {
			s := simulate(t, 1)
			c.change(t, s)
			if r := check(t, s); !r.Clean() || r.NewerTables != c.newer || r.HandsFinished != 1 {
				t.Errorf("%d hands, %d tables without a replay, %+v, %q", r.HandsFinished, r.NewerTables, r.Audit, r.Notes)
			}
			s.Seats[1].Moves[0].Hash++
			if r := check(t, s); r.Audit != (report.Audit{DuplicateMoves: 1, LostMoves: 1}) {
				t.Errorf("with a changed move: %+v, %q", r.Audit, r.Notes)
			}
		})
	}
}
