package systest

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/store/blobstore"
)

// TestObjectsOnFullDisks gives two of three nodes small disks for objects. Once both are full, no more writes are acknowledged, earlier
// objects remain, and play is unaffected.
func TestObjectsOnFullDisks(t *testing.T) {
	slow(t)
	t.Parallel()
	data := filepath.Join(t.TempDir(), "data") // a new directory, so that it can be private to this user
	if err := os.MkdirAll(filepath.Join(data, "node-3"), 0o700); err != nil {
		t.Fatal(err)
	}
	small := make(map[string]string)
	for name, size := range map[string]string{"node-1": "9m", "node-2": "16m"} {
		small[name] = filepath.Join(data, name, "objects")
		if err := os.MkdirAll(small[name], 0o700); err != nil {
			t.Fatal(err)
		}
		ownDisk(t, small[name], size)
	}
	c := start(t, cluster.Config{Nodes: 3, Data: data, MinFree: 1 << 20})
	k := newKeeper(lossy{t, c, data})
	var err error
	for range 500 {
		if err = k.put(t.Context()); err != nil {
			break
		}
	}
	if !errors.Is(err, blobstore.ErrFull) {
		t.Errorf("after %d objects: %v", len(k.kept), err)
	}
	one, two := k.status("node-1").Objects.Objects, k.status("node-2").Objects.Objects
	if one == 0 || one >= two || two < int64(len(k.kept)) {
		t.Errorf("of %d objects, %d and %d are on the small disks", len(k.kept), one, two)
	}
	k.audit("two disks are full")

	// Deleting objects frees space.
	gone := 0
	for id := range k.kept {
		if gone++; gone > len(k.kept)/2 {
			break
		}
		if err := k.Delete(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		delete(k.kept, id)
	}
	if err := k.put(t.Context()); err != nil {
		t.Errorf("with room again: %v", err)
	}
	k.audit("with room again")
	k.whole()
}
