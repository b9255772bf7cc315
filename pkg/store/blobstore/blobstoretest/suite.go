// Package blobstoretest is the suite that every implementation of the object store must pass. Only tests and bench/load/objects import it.
package blobstoretest

import (
	"bytes"
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/iotest"
	"time"

	"teahouse/pkg/store/blobstore"
)

// Run runs the suite; open makes an empty store.
func Run(t *testing.T, open func(*testing.T) blobstore.Store) {
	for name, test := range map[string]func(*testing.T, blobstore.Store){
		"sizes": sizes, "ranges": ranges, "wrong content": wrong, "what is not there": missing, "again": again, "lists": lists, "at once": atOnce, "the end of a context": ended,
	} {
		t.Run(name, func(t *testing.T) { test(t, open(t)) })
	}
}

// Content returns pseudo-random bytes that are determined by seed.
func Content(seed uint64, size int) []byte {
	b := make([]byte, size)
	r := rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8), byte(seed >> 16), 1})
	r.Read(b)
	return b
}

// Put stores data, or fails the test.
func Put(t *testing.T, s blobstore.Store, data []byte) blobstore.ID {
	t.Helper()
	id := blobstore.Sum(data)
	if err := s.Put(t.Context(), id, int64(len(data)), bytes.NewReader(data)); err != nil {
		t.Fatalf("put %d bytes: %v", len(data), err)
	}
	return id
}

func get(t *testing.T, s blobstore.Store, id blobstore.ID, offset, length int64) []byte {
	t.Helper()
	r, err := s.Get(t.Context(), id, offset, length)
	if err != nil {
		t.Fatalf("get %d bytes from %d on: %v", length, offset, err)
	}
	data, err := io.ReadAll(r)
	if err = errors.Join(err, r.Close()); err != nil {
		t.Fatalf("read %d bytes from %d on: %v", length, offset, err)
	}
	return data
}

// sizes covers sizes around block and chunk boundaries, and one that spans several chunks.
func sizes(t *testing.T, s blobstore.Store) {
	for i, size := range []int{0, 1, 4, 5, 65535, 65536, 65537, 65540, 131072, 1<<20 - 1, 1 << 20, 3<<20 + 7} {
		data := Content(uint64(i), size)
		id := blobstore.Sum(data)
		// This source returns short reads, and EOF together with the last bytes.
		if err := s.Put(t.Context(), id, int64(size), iotest.DataErrReader(iotest.HalfReader(bytes.NewReader(data)))); err != nil {
			t.Fatalf("put %d bytes: %v", size, err)
		}
		if got := get(t, s, id, 0, -1); !bytes.Equal(got, data) {
			t.Errorf("of %d bytes, %d came back, or others", size, len(got))
		}
		info, err := s.Head(t.Context(), id)
		if err != nil || info.ID != id || info.Size != int64(size) || time.Since(info.Modified).Abs() > time.Hour {
			t.Errorf("head of %d bytes: %+v, %v", size, info, err)
		}
		if got, err := blobstore.Read(t.Context(), s, id, int64(size)); err != nil || !bytes.Equal(got, data) {
			t.Errorf("read %d bytes: %d, %v", size, len(got), err)
		}
		if size > 0 {
			if _, err := blobstore.Read(t.Context(), s, id, int64(size)-1); err == nil {
				t.Errorf("%d bytes were read where one less is the most", size)
			}
		}
	}
}

func ranges(t *testing.T, s blobstore.Store) {
	data := Content(1, 200_000)
	id := Put(t, s, data)
	size := int64(len(data))
	for _, r := range [][2]int64{
		{0, 0}, {0, 1}, {1, 1}, {65535, 2}, {65536, 65536}, {65537, -1}, {10, 199_990}, {10, 199_991}, {size - 1, 1}, {size - 1, 9}, {size, 1}, {size, -1}, {size + 5, 7}, {0, size + 5}, {5, 1 << 40},
	} {
		begin := min(r[0], size)
		end := size
		if r[1] >= 0 {
			end = min(begin+r[1], size)
		}
		if got := get(t, s, id, r[0], r[1]); !bytes.Equal(got, data[begin:end]) {
			t.Errorf("%d bytes from %d on: got %d, or others", r[1], r[0], len(got))
		}
	}
	if r, err := s.Get(t.Context(), id, -1, 5); err == nil {
		r.Close()
		t.Error("a range begins before the object")
	}
}

func wrong(t *testing.T, s blobstore.Store) {
	data := Content(1, 100_000)
	other := Content(2, 100_000)
	flipped := slices.Clone(data)
	flipped[len(data)-1] ^= 1
	broken := errors.New("the source is broken")
	for name, c := range map[string]struct {
		size   int64
		source io.Reader
		want   error
	}{
		"other bytes":      {100_000, bytes.NewReader(other), blobstore.ErrDamaged},
		"one bit":          {100_000, bytes.NewReader(flipped), blobstore.ErrDamaged},
		"too few":          {100_000, bytes.NewReader(data[:99_999]), blobstore.ErrDamaged},
		"a smaller size":   {99_999, bytes.NewReader(data), blobstore.ErrDamaged},
		"none":             {0, bytes.NewReader(nil), blobstore.ErrDamaged},
		"a broken source ": {100_000, io.MultiReader(bytes.NewReader(data[:70_000]), iotest.ErrReader(broken)), broken},
	} {
		if err := s.Put(t.Context(), blobstore.Sum(data), c.size, c.source); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", name, err, c.want)
		}
		if _, err := s.Head(t.Context(), blobstore.Sum(data)); !errors.Is(err, blobstore.ErrNotFound) {
			t.Errorf("%s: something is there: %v", name, err)
		}
	}
}

func missing(t *testing.T, s blobstore.Store) {
	id := blobstore.Sum([]byte("nobody"))
	_, head := s.Head(t.Context(), id)
	r, get := s.Get(t.Context(), id, 0, -1)
	if get == nil {
		r.Close()
	}
	r, part := s.Get(t.Context(), id, 5, 5)
	if part == nil {
		r.Close()
	}
	for what, err := range map[string]error{"head": head, "get": get, "a range": part} {
		if !errors.Is(err, blobstore.ErrNotFound) {
			t.Errorf("%s: %v", what, err)
		}
	}
	if err := s.Delete(t.Context(), id); err != nil {
		t.Errorf("delete: %v", err)
	}
}

func again(t *testing.T, s blobstore.Store) {
	data := Content(3, 1000)
	id := Put(t, s, data)
	Put(t, s, data)
	if list, err := s.List(t.Context(), blobstore.ID{}, 9); err != nil || len(list) != 1 {
		t.Errorf("an object that was put twice is there %d times, %v", len(list), err)
	}
	for range 2 {
		if err := s.Delete(t.Context(), id); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Head(t.Context(), id); !errors.Is(err, blobstore.ErrNotFound) {
			t.Errorf("a deleted object: %v", err)
		}
	}
	Put(t, s, data)
	if got := get(t, s, id, 0, -1); !bytes.Equal(got, data) {
		t.Error("an object that was deleted and put again is another one")
	}
}

func lists(t *testing.T, s blobstore.Store) {
	want := make([]blobstore.ID, 40)
	for i := range want {
		want[i] = Put(t, s, Content(uint64(i), 10+i))
	}
	slices.SortFunc(want, func(a, b blobstore.ID) int { return bytes.Compare(a[:], b[:]) })
	for _, limit := range []int{1, 7, 40, 1000} {
		var got []blobstore.ID
		for after := (blobstore.ID{}); ; {
			page, err := s.List(t.Context(), after, limit)
			if err != nil || len(page) > limit {
				t.Fatalf("%d objects where %d are the most, %v", len(page), limit, err)
			}
			if len(page) == 0 {
				break
			}
			for _, o := range page {
				got = append(got, o.ID)
				if o.Size < 10 || o.Size >= 50 || time.Since(o.Modified).Abs() > time.Hour {
					t.Errorf("listed: %+v", o)
				}
			}
			after = got[len(got)-1]
		}
		if !slices.Equal(got, want) {
			t.Errorf("in pages of %d: %d objects, want %d in the order of their ids", limit, len(got), len(want))
		}
	}
	if none, err := s.List(t.Context(), blobstore.ID{}, 0); err != nil || len(none) != 0 {
		t.Errorf("a page of none has %d, %v", len(none), err)
	}
}

// atOnce puts and gets the same few objects concurrently. No reader may see a partial object.
func atOnce(t *testing.T, s blobstore.Store) {
	var wg sync.WaitGroup
	for i := range 12 {
		wg.Go(func() {
			data := Content(uint64(i%3), 150_000)
			id := blobstore.Sum(data)
			for range 3 {
				if err := s.Put(t.Context(), id, int64(len(data)), bytes.NewReader(data)); err != nil {
					t.Error(err)
				}
				if got, err := blobstore.Read(t.Context(), s, id, 1<<20); err != nil || !bytes.Equal(got, data) {
					t.Errorf("%d bytes, %v", len(got), err)
				}
			}
		})
	}
	wg.Wait()
}

func ended(t *testing.T, s blobstore.Store) {
	data := Content(4, 1000)
	id := blobstore.Sum(data)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Put(ctx, id, 1000, bytes.NewReader(data)); err == nil {
		t.Error("an object was put by nobody")
	}
	if _, err := s.Head(t.Context(), id); !errors.Is(err, blobstore.ErrNotFound) {
		t.Errorf("and it is there: %v", err)
	}
}
