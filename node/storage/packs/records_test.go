package packs

import (
	"context"
	"testing"

	"teahouse/pkg/store/gormstore"
)

// sized is a database whose archives have one size, and that fails to return more than most of them at once.
type sized struct {
	*gormstore.PackStore
	record      []byte
	most, calls int
}

func (s *sized) Records(_ context.Context, ids []uint64) (map[uint64][]byte, error) {
	s.calls++
	if len(ids) > s.most {
		return nil, errPlanned
	}
	found := make(map[uint64][]byte)
	for _, id := range ids {
		found[id] = s.record
	}
	return found, nil
}

func TestSmallRecordsTakeFewRoundTrips(t *testing.T) {
	ids := make([]uint64, 256)
	for i := range ids {
		ids[i] = uint64(i)
	}
	for name, c := range map[string]struct{ size, most, records, calls int }{
		"small":          {4 << 10, 256, 256, 11},
		"large":          {maxPack / 6, 256, 8, 2},
		"slow database":  {4 << 10, 4, 256, 65},
		"without answer": {4 << 10, 0, 0, 1},
	} {
		db := &sized{record: make([]byte, c.size), most: c.most}
		records, err := (&Keeper{cfg: Config{Packs: db}}).records(t.Context(), ids)
		if len(records) != c.records || db.calls != c.calls || (err == nil) != (c.records > 0) {
			t.Errorf("%s: %d records in %d calls, %v; want %d in %d", name, len(records), db.calls, err, c.records, c.calls)
		}
	}
}
