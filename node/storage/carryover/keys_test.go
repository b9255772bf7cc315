package carryover

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"strings"
	"testing"

	"teahouse/pkg/store/gormstore"
)

// markTable is a database of which maps.Clone takes a backup.
type markTable map[string]int64

const broken = "broken" // a mark that makes writes fail

func (m markTable) Marks(_ context.Context, prefix string) (map[string]int64, error) {
	found := maps.Clone(m)
	maps.DeleteFunc(found, func(name string, _ int64) bool { return !strings.HasPrefix(name, prefix) })
	return found, nil
}

func (m markTable) SaveMarks(_ context.Context, replace, _ map[string]int64) error {
	if m[broken] != 0 {
		return errors.New("the database is down")
	}
	maps.Copy(m, replace)
	return nil
}

func TestTokenKeys(t *testing.T) {
	var db markTable
	var k *Keys
	var files string // the node's key, and then the gateways'
	var authority int64
	start := func(backup markTable, generation uint64, ca int64) {
		db, authority = maps.Clone(backup), ca
		k = &Keys{Store: db, Generation: generation, Authority: func() int64 { return authority }, Logger: slog.New(slog.DiscardHandler)}
		k.InUse = func() (keys [][]byte, complete bool) {
			for key := range strings.FieldsSeq(files) {
				keys = append(keys, []byte(key))
			}
			return keys, len(keys) > 1
		}
	}
	step := func(what, now, wantInUse, wantInherited string) {
		t.Helper()
		files = now
		if err := k.Step(t.Context()); err != nil {
			t.Fatal(err)
		}
		inUse, err := SavedKeys(t.Context(), db, gormstore.TokenKeyInUse)
		inherited, known := k.Inherited()
		if got, want := fmt.Sprintf("%s %s", inUse, inherited), "["+wantInUse+"] ["+wantInherited+"]"; got != want || !known || err != nil {
			t.Errorf("%s: in use and inherited are %s, want %s; known: %v, %v", what, got, want, known, err)
		}
	}

	start(markTable{}, 0, 1)
	if _, known := k.Inherited(); !known {
		t.Error("a cluster that was never restored needs the database to refuse a token")
	}
	step("the first start", "a", "a", "")
	step("a rotation", "b a b", "a b", "")
	step("no gateway reports", "b", "a b", "")
	backup := maps.Clone(db)
	authority = 2
	step("the key and the CA were stolen", "c c", "c", "")
	start(db, 10, 3)
	step("a later loss", "d d", "d", "c")

	start(backup, 10, 1)
	step("a restore with the CA, after a rotation", "c", "a b c", "")
	step("its gateways report", "c c", "c", "")

	start(backup, 10, 2)
	db[broken] = 1
	if _, known := k.Inherited(); k.Step(t.Context()) == nil || known {
		t.Error("a restored cluster knows its keys without the database")
	}
	delete(db, broken)
	step("a restore with new keys", "c c", "c", "a b")
	k.Forget()
	if _, known := k.Inherited(); known {
		t.Error("a former leader knows the keys")
	}
	step("it leads again", "c c", "c", "a b")
	start(db, 20, 2)
	step("another restore", "c c", "c", "a b")
	step("a file with an inherited key turns up", "c c a", "a c", "b")
	step("and is withdrawn", "c c", "c", "b")
	if err := WithdrawKeys(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	for range checkEvery - 1 {
		k.Step(t.Context())
	}
	step("an operator withdraws the rest", "c c", "c", "")

	start(backup, 10, 2)
	if err := WithdrawKeys(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	step("a withdrawal before the start", "c c", "c", "")
}

// countedMarks counts how often the marks are saved, and how many.
type countedMarks struct {
	markTable
	saves, marks int
}

func (c *countedMarks) SaveMarks(ctx context.Context, replace, higher map[string]int64) error {
	c.saves, c.marks = c.saves+1, c.marks+len(replace)
	return c.markTable.SaveMarks(ctx, replace, higher)
}

// While the keys stay the same, the leader uses the database only now and then, and changes nothing in it. A failed step is repeated.
func TestUnchangedKeysAreNotSavedAgain(t *testing.T) {
	db, reports := &countedMarks{markTable: markTable{}}, []string{"a b", "b a b"}
	k := &Keys{Store: db, Generation: 1, Authority: func() int64 { return 1 }, Logger: slog.New(slog.DiscardHandler)}
	k.InUse = func() ([][]byte, bool) { return bytes.Fields([]byte(reports[k.steps%2])), true }
	for range checkEvery - 1 {
		if err := k.Step(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if db.saves != 1 || db.marks != 4 {
		t.Errorf("%d marks are saved in %d steps", db.marks, db.saves)
	}
	db.markTable[broken] = 1
	first, second := k.Step(t.Context()), k.Step(t.Context())
	if first == nil || second == nil || db.marks != 4 {
		t.Errorf("the periodic check is not made and repeated, or it saves %d marks again", db.marks-4)
	}
}

func TestOperatorIsWarnedOfInheritedKeys(t *testing.T) {
	for saved, want := range map[int64]bool{gormstore.TokenKeyInUse: true, gormstore.TokenKeyWithdrawn: false} {
		var log strings.Builder
		k := &Keys{
			Store: markTable{gormstore.TokenKeyMarks + "YQ": saved}, Generation: 1, Authority: func() int64 { return 1 },
			InUse: func() ([][]byte, bool) { return [][]byte{[]byte("new")}, true }, Logger: slog.New(slog.NewTextHandler(&log, nil)),
		}
		if err := k.Step(t.Context()); err != nil || strings.Contains(log.String(), "--withdraw") != want {
			t.Errorf("after a key in the state %d: %q, %v", saved, &log, err)
		}
	}
}
