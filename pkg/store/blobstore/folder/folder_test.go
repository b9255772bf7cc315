package folder_test

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/blobstoretest"
	"teahouse/pkg/store/blobstore/folder"
)

func open(t *testing.T, cfg folder.Config) *folder.Store {
	t.Helper()
	s, err := folder.Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestContract(t *testing.T) {
	blobstoretest.Run(t, func(t *testing.T) blobstore.Store { return open(t, folder.Config{Dir: t.TempDir()}) })
}

func file(dir string, id blobstore.ID) string {
	return filepath.Join(dir, id.String()[:2], id.String())
}

// However a file is damaged, no read returns wrong content, and another Put repairs it.
func TestDamage(t *testing.T) {
	dir := t.TempDir()
	s := open(t, folder.Config{Dir: dir})
	for _, size := range []int{1, 1000, 65536, 200_000} {
		data := blobstoretest.Content(uint64(size), size)
		id := blobstoretest.Put(t, s, data)
		whole, err := os.ReadFile(file(dir, id))
		if err != nil {
			t.Fatal(err)
		}
		damage := map[string][]byte{"empty": nil, "cut": whole[:len(whole)-1], "longer": append(bytes.Clone(whole), 0)}
		for name, at := range map[string]int{"first": 0, "middle": size / 2, "last": size - 1, "checksum": len(whole) - 1} {
			b := bytes.Clone(whole)
			b[at] ^= 0x10
			damage[name+" byte"] = b
		}
		for name, b := range damage {
			if err := os.WriteFile(file(dir, id), b, 0o600); err != nil {
				t.Fatal(err)
			}
			for _, r := range [][2]int64{{0, -1}, {int64(size) / 2, 1}, {1, -1}, {0, int64(size) - 1}} {
				reader, err := s.Get(t.Context(), id, r[0], r[1])
				if err != nil {
					t.Fatal(err)
				}
				got, err := io.ReadAll(reader)
				reader.Close()
				wanted := data[min(r[0], int64(size)):]
				if !bytes.HasPrefix(wanted, got) {
					t.Errorf("%d bytes, %s: wrong ones are handed out of %v", size, name, r)
				}
				if r[1] < 0 && r[0] == 0 && !errors.Is(err, blobstore.ErrDamaged) {
					t.Errorf("%d bytes, %s: the whole is read, %v", size, name, err)
				}
			}
			blobstoretest.Put(t, s, data)
			if got, err := blobstore.Read(t.Context(), s, id, 1<<20); err != nil || !bytes.Equal(got, data) {
				t.Errorf("%d bytes, %s: not mended: %v", size, name, err)
			}
		}
	}
}

// The space limits apply only to Put. A full store still allows reads, and deletes, which free space.
func TestBounds(t *testing.T) {
	free := uint64(10_000)
	s := open(t, folder.Config{Dir: t.TempDir(), MinFree: 9000, Quota: 1500, Free: func() (uint64, error) { return free, nil }})
	put := func(seed uint64, size int) error {
		data := blobstoretest.Content(seed, size)
		return s.Put(t.Context(), blobstore.Sum(data), int64(size), bytes.NewReader(data))
	}
	if err := put(1, 997); !errors.Is(err, blobstore.ErrFull) {
		t.Errorf("a disk that would be too full: %v", err)
	}
	if err := errors.Join(put(1, 996), put(1, 400)); err != nil {
		t.Error(err)
	}
	if err := put(2, 97); !errors.Is(err, blobstore.ErrFull) {
		t.Errorf("more than the quota: %v", err)
	}
	if u := s.Usage(); u != (folder.Usage{Objects: 2, Bytes: 1404}) {
		t.Errorf("usage %+v", u)
	}
	free = 0
	id := blobstore.Sum(blobstoretest.Content(1, 996))
	if _, err := blobstore.Read(t.Context(), s, id, 1000); err != nil {
		t.Errorf("a full disk cannot be read: %v", err)
	}
	if err := s.Delete(t.Context(), id); err != nil {
		t.Error(err)
	}
	if free = 10_000; put(2, 97) != nil || s.Usage().Objects != 2 {
		t.Errorf("no room after something was deleted: %+v", s.Usage())
	}
}

// A reopened store finds its objects. It deletes the temporary files of a killed process.
func TestOpenAgain(t *testing.T) {
	dir := t.TempDir()
	id := blobstoretest.Put(t, open(t, folder.Config{Dir: dir}), []byte("hand"))
	left := file(dir, id) + ".1.tmp"
	if err := os.WriteFile(left, []byte("ha"), 0o600); err != nil {
		t.Fatal(err)
	}
	s := open(t, folder.Config{Dir: dir})
	if list, err := s.List(t.Context(), blobstore.ID{}, 9); err != nil || len(list) != 1 || s.Usage() != (folder.Usage{Objects: 1, Bytes: 8}) {
		t.Errorf("found %d objects, %+v, %v", len(list), s.Usage(), err)
	}
	if _, err := os.Stat(left); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("what nobody writes any more is there: %v", err)
	}
}

// BenchmarkPut measures storing one object. Most of the time goes to fsync.
func BenchmarkPut(b *testing.B) {
	s, err := folder.Open(folder.Config{Dir: b.TempDir()})
	if err != nil {
		b.Fatal(err)
	}
	data := blobstoretest.Content(1, 128<<10)
	id := blobstore.Sum(data)
	b.SetBytes(int64(len(data)))
	for b.Loop() {
		if err := s.Put(b.Context(), id, int64(len(data)), bytes.NewReader(data)); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkGet(b *testing.B) {
	s, err := folder.Open(folder.Config{Dir: b.TempDir()})
	if err != nil {
		b.Fatal(err)
	}
	data := blobstoretest.Content(1, 128<<10)
	id := blobstore.Sum(data)
	if err := s.Put(b.Context(), id, int64(len(data)), bytes.NewReader(data)); err != nil {
		b.Fatal(err)
	}
	b.SetBytes(int64(len(data)))
	for b.Loop() {
		if _, err := blobstore.Read(b.Context(), s, id, 1<<20); err != nil {
			b.Fatal(err)
		}
	}
}

// A Put in progress reserves its space, and releases it on failure.
func TestBoundsOfPutsAtOnce(t *testing.T) {
	s := open(t, folder.Config{Dir: t.TempDir(), Quota: 1500})
	first, second := blobstoretest.Content(1, 1000), blobstoretest.Content(2, 1000)
	r, w := io.Pipe()
	ended := make(chan error)
	go func() { ended <- s.Put(t.Context(), blobstore.Sum(first), 1000, r) }()
	w.Write(first[:1])
	if err := s.Put(t.Context(), blobstore.Sum(second), 1000, bytes.NewReader(second)); !errors.Is(err, blobstore.ErrFull) {
		t.Errorf("beside another one: %v", err)
	}
	w.Close()
	<-ended
	if err := s.Put(t.Context(), blobstore.Sum(second), 1000, bytes.NewReader(second)); err != nil {
		t.Errorf("after it: %v", err)
	}
}
