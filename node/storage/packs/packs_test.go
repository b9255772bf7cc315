package packs

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
	"teahouse/pkg/store/gormstore"
)

var errPlanned = errors.New("planned")

// faults makes one call fail, either before it takes effect or, with done, afterwards.
type faults struct {
	calls, at int // calls so far, and the number of the one that fails (0 = none)
	done      bool
}

func (f *faults) call(do func() error) error {
	f.calls++
	if f.calls != f.at {
		return do()
	}
	if f.done {
		do()
	}
	return errPlanned
}

// database and objects are the real ones, with faults.
type database struct {
	*gormstore.PackStore
	*faults
}

func (d database) Packed(ctx context.Context, term uint64, p store.Pack, at []store.InPack) error {
	return d.call(func() error { return d.PackStore.Packed(ctx, term, p, at) })
}

func (d database) Forget(ctx context.Context, term uint64, object [32]byte) error {
	return d.call(func() error { return d.PackStore.Forget(ctx, term, object) })
}

type objects struct {
	*folder.Store
	*faults
}

func (o objects) Put(ctx context.Context, id blobstore.ID, size int64, content io.Reader) error {
	return o.call(func() error { return o.Store.Put(ctx, id, size, content) })
}

func (o objects) Delete(ctx context.Context, id blobstore.ID) error {
	return o.call(func() error { return o.Store.Delete(ctx, id) })
}

// rig is a Keeper whose clock the test can set ahead.
type rig struct {
	*Keeper
	t      *testing.T
	db     *gormstore.Store
	folder *folder.Store
	faults faults
	ahead  time.Duration
	hands  []store.HandResult
	term   uint64
}

func newRig(t *testing.T) *rig {
	r := &rig{t: t, term: 1}
	var err error
	r.db, err = gormstore.Open(t.Context(), gormstore.Config{
		DSN:    "sqlite:" + filepath.Join(t.TempDir(), "x.db"),
		Packed: func(ctx context.Context, p store.Pack, at store.InPack) ([]byte, error) { return r.Read(ctx, p, at) },
	})
	if err == nil {
		t.Cleanup(func() { r.db.Close() })
		err = r.db.Schema.Migrate(t.Context())
	}
	if err == nil {
		_, err = r.db.History.Bear(t.Context(), store.Birth{Cluster: "c", Created: time.Now().Add(-time.Hour)})
	}
	if err != nil {
		t.Fatal(err)
	}
	if r.folder, err = folder.Open(folder.Config{Dir: t.TempDir()}); err != nil {
		t.Fatal(err)
	}
	r.begin()
	return r
}

// begin makes a new keeper, as after a restart.
func (r *rig) begin() {
	var err error
	r.Keeper, err = New(Config{
		Packs: database{r.db.Packs, &r.faults}, Objects: objects{r.folder, &r.faults}, Place: "folder", Hands: 5,
		Leads: func() (uint64, bool) { return r.term, true }, Now: func() time.Time { return time.Now().Add(r.ahead) },
	})
	if err != nil {
		r.t.Fatal(err)
	}
}

// play settles hands that end now.
func (r *rig) play(n int) {
	r.t.Helper()
	for range n {
		i := len(r.hands) + 1
		h := store.HandResult{
			Key: store.HandKey{Cluster: "c", Table: game.MakeTableID(1, uint64(i)), Hand: 1}, Game: "mahjong", Players: []game.PlayerID{1, 2}, Names: []string{"a", "b"}, Scores: []int64{1, -1},
			Archive: fmt.Appendf(nil, "%d %s", i, strings.Repeat("tile ", 100)), Last: true, Practice: true, Finished: time.Now().Add(r.ahead),
		}
		h.Hash = sha256.Sum256(h.Archive)
		if err := r.db.Results.Settle(r.t.Context(), h); err != nil {
			r.t.Fatal(err)
		}
		r.hands = append(r.hands, h)
	}
}

// audit reads every hand as one of its players, and returns how many archives are still in the database.
func (r *rig) audit() (waiting int) {
	r.t.Helper()
	for _, h := range r.hands {
		if got, err := r.db.Results.Archive(r.t.Context(), h.Key, 2); err != nil || !bytes.Equal(got, h.Archive) {
			r.t.Errorf("archive of %v: %q, %v", h.Key, got, err)
		}
	}
	left, err := r.db.Packs.Unpacked(r.t.Context(), 1000)
	if err != nil {
		r.t.Fatal(err)
	}
	return len(left)
}

func (r *rig) moveAll() (err error) {
	for more := true; more && err == nil; {
		more, err = r.move(r.t.Context(), r.term)
	}
	return err
}

func (r *rig) objects() int {
	r.t.Helper()
	list, err := r.folder.List(r.t.Context(), blobstore.ID{}, 1000)
	if err != nil {
		r.t.Fatal(err)
	}
	return len(list)
}

func TestArchivesMove(t *testing.T) {
	r := newRig(t)
	r.play(13)
	if err := r.moveAll(); err != nil || r.audit() != 13 {
		t.Errorf("young archives have moved, or %v", err)
	}
	r.ahead = 2 * time.Hour
	r.play(1)
	if err := r.moveAll(); err != nil || r.audit() != 4 || r.objects() != 2 {
		t.Errorf("of 13 old archives %d wait, there are %d objects, %v; want two full packs", r.audit(), r.objects(), err)
	}
	if s := r.Stats(); s.Waiting != 4 || s.Moved != 10 || s.Packs != 2 || s.Oldest.IsZero() {
		t.Errorf("stats %+v", s)
	}
	r.ahead = 7 * time.Hour // after so long, a pack is written even if it is not full
	if err := r.moveAll(); err != nil || r.audit() != 0 {
		t.Errorf("%d wait, %v", r.audit(), err)
	}
}

// Whichever call fails, before or after taking effect, every hand stays readable and ends up in exactly one object.
func TestInterrupted(t *testing.T) {
	for at := 1; at <= 4; at++ {
		for _, done := range []bool{false, true} {
			r := newRig(t)
			r.play(10)
			r.ahead = 2 * time.Hour
			r.faults = faults{at: at, done: done}
			if err := r.moveAll(); !errors.Is(err, errPlanned) {
				t.Errorf("call %d: %v", at, err)
			}
			r.audit()
			r.begin()
			if err := r.moveAll(); err != nil || r.audit() != 0 {
				t.Errorf("call %d: %d wait after a restart, %v", at, r.audit(), err)
			}
			r.ahead += 8 * 24 * time.Hour
			if err := r.compare(t.Context(), r.term); err != nil || r.objects() != 2 || r.Stats().Missing != 0 {
				t.Errorf("call %d: %d objects are left, want 2; %+v, %v", at, r.objects(), r.Stats(), err)
			}
			r.audit()
		}
	}
}

// TestCompare checks that a reconciliation finds objects without a row, and rows without an object.
func TestCompare(t *testing.T) {
	r := newRig(t)
	r.play(10)
	r.ahead = 2 * time.Hour
	if err := r.moveAll(); err != nil {
		t.Fatal(err)
	}
	stray := []byte("nobody has noted this")
	if err := r.folder.Put(t.Context(), blobstore.Sum(stray), int64(len(stray)), bytes.NewReader(stray)); err != nil {
		t.Fatal(err)
	}
	check := func(what string, objects int, swept, missing int64) {
		t.Helper()
		if err := r.compare(t.Context(), r.term); err != nil {
			t.Fatal(err)
		}
		if s := r.Stats(); r.objects() != objects || s.Swept != swept || s.Missing != missing {
			t.Errorf("%s: %d objects, want %d; %d swept, want %d; %d missing, want %d", what, r.objects(), objects, s.Swept, swept, s.Missing, missing)
		}
	}
	check("within the grace", 3, 0, 0)
	r.ahead = 8 * 24 * time.Hour
	storedAt := func(at time.Time) {
		if err := r.folder.SetModified(blobstore.Sum(stray), at); err != nil {
			t.Fatal(err)
		}
	}
	storedAt(time.Now().Add(-2 * time.Hour))
	check("an object that is older than the cluster", 3, 0, 0)
	storedAt(time.Now())
	check("after the grace", 2, 1, 0)

	packs, err := r.db.Packs.Packs(t.Context(), [32]byte{}, 9)
	if err != nil || len(packs) != 2 {
		t.Fatal(packs, err)
	}
	kept, err := blobstore.Read(t.Context(), r.folder, packs[0].Object, 1<<20)
	if err := errors.Join(err, r.folder.Delete(t.Context(), packs[0].Object)); err != nil {
		t.Fatal(err)
	}
	check("a lost object", 1, 1, 1)
	if err := r.folder.Put(t.Context(), packs[0].Object, int64(len(kept)), bytes.NewReader(kept)); err != nil {
		t.Fatal(err)
	}
	check("put back", 2, 1, 0)
	r.audit()

	// Expired archives are deleted from the database, then from the store. After a failure in between, the next reconciliation finishes.
	r.ahead = 100 * 24 * time.Hour
	if _, err := r.db.Retention.Expire(t.Context(), store.Expiry{What: store.OldArchives, Before: time.Now().Add(r.ahead), Limit: 100, Term: r.term}); err != nil {
		t.Fatal(err)
	}
	r.faults = faults{at: 2}
	if err := r.compare(t.Context(), r.term); !errors.Is(err, errPlanned) {
		t.Errorf("a failure: %v", err)
	}
	r.begin()
	check("after retention", 0, 2, 0)
	if packs, err := r.db.Packs.Packs(t.Context(), [32]byte{}, 9); err != nil || len(packs) != 0 {
		t.Errorf("packs %+v, %v", packs, err)
	}
}

func TestSampleFindsAnEmptyStore(t *testing.T) {
	r := newRig(t)
	r.play(10)
	r.ahead = 2 * time.Hour
	if err := errors.Join(r.moveAll(), r.sample(t.Context())); err != nil || r.Stats().Missing != 0 {
		t.Fatalf("%+v, %v", r.Stats(), err)
	}
	var err error
	if r.cfg.Objects, err = folder.Open(folder.Config{Dir: t.TempDir()}); err != nil {
		t.Fatal(err)
	}
	r.cfg.Others = func(context.Context, [32]byte, int) ([]store.Piece, []bool, error) {
		return []store.Piece{{Object: [32]byte{1}}, {Object: [32]byte{2}}}, []bool{true, false}, nil
	}
	if err := r.sample(t.Context()); err != nil || r.Stats().Missing != 3 {
		t.Errorf("%+v, %v; want two packs and one piece missing", r.Stats(), err)
	}
}

// TestOthers: the objects that Config.Others lists are never deleted, however old, and missing ones are reported.
func TestOthers(t *testing.T) {
	r := newRig(t)
	r.play(5)
	r.ahead = 2 * time.Hour
	if err := r.moveAll(); err != nil {
		t.Fatal(err)
	}
	packs := r.objects()
	var pieces []store.Piece
	var kept []bool
	for i := range byte(8) {
		text := []byte{i}
		id := blobstore.Sum(text)
		if i < 6 {
			if err := r.folder.Put(t.Context(), id, 1, bytes.NewReader(text)); err != nil {
				t.Fatal(err)
			}
		}
		pieces, kept = append(pieces, store.Piece{Object: id, Size: 1}), append(kept, i != 7) // the last piece is still being uploaded
	}
	slices.SortFunc(pieces, func(a, b store.Piece) int { return bytes.Compare(a.Object[:], b.Object[:]) })
	for i, p := range pieces {
		kept[i] = p.Object != blobstore.Sum([]byte{7})
	}
	r.cfg.Others = func(_ context.Context, after [32]byte, limit int) ([]store.Piece, []bool, error) {
		i := 0
		for i < len(pieces) && bytes.Compare(pieces[i].Object[:], after[:]) <= 0 {
			i++
		}
		end := min(len(pieces), i+3)
		return pieces[i:end], kept[i:end], nil
	}
	r.ahead = 30 * 24 * time.Hour
	if err := r.compare(t.Context(), r.term); err != nil {
		t.Fatal(err)
	}
	if s := r.Stats(); r.objects() != packs+6 || s.Swept != 0 || s.Missing != 1 {
		t.Errorf("%d objects, want %d; %+v", r.objects(), packs+6, s)
	}
}

// A replaced leader neither moves archives out of the database nor deletes objects.
func TestReplaced(t *testing.T) {
	r := newRig(t)
	r.play(5)
	r.ahead = 2 * time.Hour
	if err := r.db.Retention.Reign(t.Context(), 2); err != nil {
		t.Fatal(err)
	}
	if err := r.moveAll(); !errors.Is(err, store.ErrReplaced) || r.audit() != 5 {
		t.Errorf("%d wait, %v", r.audit(), err)
	}
	r.ahead = 30 * 24 * time.Hour
	r.cfg.Leads = func() (uint64, bool) { return 2, false }
	if err := r.compare(t.Context(), 1); !errors.Is(err, store.ErrReplaced) || r.objects() != 1 {
		t.Errorf("%d objects, %v", r.objects(), err)
	}
}

func TestPack(t *testing.T) {
	records := map[uint64][]byte{1: []byte("a"), 3: {}, 4: bytes.Repeat([]byte("b"), maxPack), 5: []byte("c")}
	object, at, err := pack([]uint64{1, 2, 3, 4, 5}, records)
	if err != nil || len(at) != 2 || at[1].ID != 3 {
		t.Fatalf("packed %+v, %v; want the first two that are there", at, err)
	}
	if again, _, _ := pack([]uint64{1, 2, 3, 4, 5}, records); bytes.Equal(again, object) {
		t.Error("two packs of the same are one object")
	}
	text, err := unpack(object)
	if err != nil {
		t.Fatal(err)
	}
	for _, a := range at {
		if got, err := cut(text, a); err != nil || !bytes.Equal(got, records[a.ID]) {
			t.Errorf("hand %d: %q, %v", a.ID, got, err)
		}
	}
	for _, a := range []store.InPack{{Start: -1, Length: 1}, {Start: 1, Length: 1}, {Start: 0, Length: 2}, {Start: 2}, {Start: 0, Length: -1}} {
		if _, err := cut(text, a); err == nil {
			t.Errorf("%+v is in a pack of %d bytes", a, len(text))
		}
	}
	if _, at, err := pack([]uint64{4, 5}, records); err != nil || len(at) != 1 {
		t.Errorf("a large record goes alone: %+v, %v", at, err)
	}
	if _, err := unpack([]byte("no pack")); err == nil {
		t.Error("anything is a pack")
	}
}
