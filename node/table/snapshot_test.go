package table

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"unsafe"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/internal/clock"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// notStored lists the fields that need not be in a snapshot, each with the reason.
var notStored = map[string]string{
	"Table.terms.game":   "found by its name",
	"Table.terms.opened": "made of the rest",
	"Table.terms.policy": "made of timing",
	"Table.play":         "compared by its own snapshot",
	"Table.cmd":          "of the command being applied",
	"Table.witness":      "of a replay, which nobody stores",

	"Table.clock.Clock.Policy": "the table's",
	"Table.clock.Clock.Cover":  "the same",
	"Table.clock.Clock.Seats":  "part of the table's seats",

	"Table.clock.Clock.Continues":      "of the step being applied",
	"Table.round.seats[].mark":         "of the command being applied",
	"Table.round.seats[].turn.payload": "the restored hand has it",
	"Table.round.seats[].voice":        "a restored table assumes that every chat audience has just grown",
	"Table.round.roster":               "only at an open table; TestOpenTableUnderChurn compares restored replicas",
	"Table.round.seats[].stay":         "the same",

	"Table.spectators":    "what is kept for those who watch belongs to this replica",
	"Table.terms.isMatch": "made of the match's state",
	"Table.terms.matchID": "the same",
	"Table.events":        "pointers, a replay's listeners and a mark of the command being applied; the seats have the streams",

	"Table.supervision.verified":  "a restored table is checked again",
	"Table.terms.rules":           "made of stored",
	"Table.supervision.inherited": "stored for a pinned table only; node/shard tests those",
	"Table.supervision.doubted":   "of the last Check",
	"Table.supervision.agreed":    "the same",
	"Table.supervision.fault":     "reported by this replica only",
	"Table.supervision.found":     "by this process",
	"Table.supervision.suspended": "follows from the kept commands; node/shard tests that",

	"Table.meter.handUse.stepBytes":  "a hint for the leader's proposals",
	"Table.meter.handUse.stateBytes": "the same",
	"Table.record.measured":          "made of the entries",
	"Table.record.bytes":             "the same",
	"Table.record.packed":            "the same",
}

// wiring lists the types of the pointers that Table.wire sets.
var wiring = []reflect.Type{
	reflect.TypeFor[facts](), reflect.TypeFor[*command](), reflect.TypeFor[*events](), reflect.TypeFor[*record](), reflect.TypeFor[*clock.Clock](),
}

// anySeat removes seat indexes from a field path, to match the keys of notStored.
var anySeat = strings.NewReplacer("[0]", "[]", "[1]", "[]", "[2]", "[]", "[3]", "[]")

// The test finds a field that the snapshot leaves out or confuses with another, also one that is added
// later: it changes each field in turn.
func TestSnapshotHoldsEveryField(t *testing.T) {
	paths := 0
	check := func(name string, tb *Table) {
		t.Helper()
		raw, err := proto.Marshal(tb.Message())
		if err != nil {
			t.Fatal(err)
		}
		got, err := Restore(raw, func(string) (game.Game, bool) { return tabletest.Game{}, true })
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		got.record.unpack()
		var differ []string
		restored := make(map[string]reflect.Value)
		leaves("Table", reflect.ValueOf(got).Elem(), func(path string, v reflect.Value) { restored[path] = v })
		leaves("Table", reflect.ValueOf(tb).Elem(), func(path string, v reflect.Value) {
			if paths++; strings.HasSuffix(path, ".stream.bytes") || strings.HasSuffix(path, ".Bot") { // derived from the events and from the player id
				return
			}
			if w := restored[path]; !sameLeaf(v, w) {
				differ = append(differ, fmt.Sprintf("%s: %v became %v", path, v, w))
			}
		})
		if string(tb.play.Snapshot()) != string(got.play.Snapshot()) {
			differ = append(differ, "play")
		}
		if !proto.Equal(tb.opened, got.opened) {
			differ = append(differ, fmt.Sprintf("opened: %v became %v", tb.opened, got.opened))
		}
		for _, d := range differ {
			t.Errorf("%s: restored, %s", name, d)
		}
	}
	check("all fields set", filled(t))

	var all []string
	leaves("Table", reflect.ValueOf(filled(t)).Elem(), func(path string, _ reflect.Value) { all = append(all, path) })
	for _, path := range all {
		switch {
		case path == "Table.terms.timing": // nil is restored as an empty Timing
			continue
		case strings.HasSuffix(path, ".stream.events"), strings.HasSuffix(path, ".stream.times"): // events and times must have the same length
			continue
		case strings.HasSuffix(path, ".Prompt.Number"):
			continue // number 0 means no prompt, so the prompt's other fields are not stored
		}
		tb := filled(t)
		v := find(reflect.ValueOf(tb).Elem(), path)
		v.SetZero()
		tb.connectAgain()
		tb.opened = tb.makeOpened()
		check("all but "+path, tb)
	}
	if paths < 2000 {
		t.Errorf("only %d fields were compared", paths)
	}
}

// filled returns a table with a different value in each field.
func filled(t *testing.T) *Table {
	t.Helper()
	g := tabletest.Game{}
	rules, err := g.Rules(nil)
	if err != nil {
		t.Fatal(err)
	}
	play, err := g.Deal(game.Setup{Rules: rules, Dealer: 2})
	if err != nil {
		t.Fatal(err)
	}
	tb := &Table{terms: terms{game: g}, play: play, round: round{seats: []*seat{{}, {}, {}, {}}}}
	n := int64(0)
	leaves("Table", reflect.ValueOf(tb).Elem(), func(path string, v reflect.Value) { fill(t, path, v, &n) })
	tb.dealer, tb.next = 1, 3
	tb.timing.Pinned, tb.timing.Rounds.Open = nil, nil
	tb.connectAgain()
	tb.opened = tb.makeOpened()
	return tb
}

// connectAgain is connect for a table whose clock has its seats.
func (t *Table) connectAgain() {
	t.clock.Seats = nil
	t.connect()
}

// leaves calls f for each field that is not a struct of this package.
func leaves(path string, v reflect.Value, f func(path string, v reflect.Value)) {
	switch {
	case notStored[anySeat.Replace(path)] != "", slices.Contains(wiring, v.Type()):
	case v.Kind() == reflect.Pointer && v.Type() == reflect.TypeFor[*seat]():
		leaves(path, v.Elem(), f)
	case v.Kind() == reflect.Slice && v.Type() == reflect.TypeFor[seatList]():
		for i := range v.Len() {
			leaves(fmt.Sprintf("%s[%d]", path, i), v.Index(i), f)
		}
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			field := v.Field(i)
			field = reflect.NewAt(field.Type(), unsafe.Pointer(field.UnsafeAddr())).Elem() // makes an unexported field settable
			leaves(path+"."+v.Type().Field(i).Name, field, f)
		}
	default:
		f(path, v)
	}
}

func find(root reflect.Value, path string) (found reflect.Value) {
	leaves("Table", root, func(p string, v reflect.Value) {
		if p == path {
			found = v
		}
	})
	return found
}

func fill(t *testing.T, path string, v reflect.Value, n *int64) {
	t.Helper()
	*n++
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int, reflect.Int32, reflect.Int64:
		v.SetInt(*n)
	case reflect.Uint8, reflect.Uint32, reflect.Uint64:
		v.SetUint(uint64(*n))
	case reflect.String:
		v.SetString(fmt.Sprint("text ", *n))
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 5)) // spare capacity: an append must not show in a snapshot
		for i := range 2 {
			fill(t, path, v.Index(i), n)
		}
	case reflect.Struct:
		leaves(path, v, func(path string, v reflect.Value) { fill(t, path, v, n) })
	case reflect.Pointer:
		m, is := v.Interface().(proto.Message)
		if !is {
			t.Fatalf("%s: this test does not know how to fill %v", path, v.Type())
		}
		m = m.ProtoReflect().New().Interface()
		fillMessage(m, n)
		v.Set(reflect.ValueOf(m))
	default:
		t.Fatalf("%s: this test does not know how to fill %v", path, v.Type())
	}
}

// fillMessage sets the top-level fields of a message.
func fillMessage(m proto.Message, n *int64) {
	fields := m.ProtoReflect().Descriptor().Fields()
	e := reflect.ValueOf(m).Elem()
	for i := range e.NumField() {
		f := e.Field(i)
		if !e.Type().Field(i).IsExported() || fields.Len() == 0 {
			continue
		}
		*n++
		switch f.Kind() {
		case reflect.Uint32, reflect.Uint64:
			f.SetUint(uint64(*n))
		case reflect.Int32, reflect.Int64:
			f.SetInt(*n)
		case reflect.Bool:
			f.SetBool(true)
		case reflect.Pointer:
			if inner, is := f.Interface().(proto.Message); is {
				inner = inner.ProtoReflect().New().Interface()
				fillMessage(inner, n)
				f.Set(reflect.ValueOf(inner))
			}
		}
	}
}

func sameLeaf(a, b reflect.Value) bool {
	if a.Kind() == reflect.Slice {
		if a.Len() != b.Len() {
			return false
		}
		for i := range a.Len() {
			if !sameLeaf(a.Index(i), b.Index(i)) {
				return false
			}
		}
		return true
	}
	if m, is := a.Interface().(proto.Message); is {
		return proto.Equal(m, b.Interface().(proto.Message))
	}
	return a.Equal(b)
}

// Table and snapshot share arrays; appending to one must not write into the other.
func TestSnapshotSharesNoRoom(t *testing.T) {
	tb := filled(t)
	m := tb.Message()
	tb.pending.list = append(tb.pending.list, &tablepb.Pending{Hand: 99})
	tb.seeds.mixes = append(tb.seeds.mixes, &wirepb.Revealed{Hand: 99})
	tb.record.entries = append(tb.record.entries, &wirepb.ArchiveEntry{Number: 99})
	m.Pending = append(m.Pending, nil)
	m.Mixes = append(m.Mixes, nil)
	m.Entries = append(m.Entries, nil)
	if tb.pending.list[2].GetHand() != 99 || tb.seeds.mixes[2].GetHand() != 99 || tb.record.entries[2].GetNumber() != 99 {
		t.Error("the snapshot wrote into the table's array")
	}
	for i, s := range tb.seats {
		s.stream.append([]byte("new"), 1)
		m.Seats[i].Events = append(m.Seats[i].Events, []byte("other"))
		if string(s.stream.at(s.stream.last())) != "new" {
			t.Error("the snapshot wrote into the stream's array")
		}
	}
}
