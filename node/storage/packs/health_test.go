package packs

import (
	"context"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/gormstore"
)

// endless is a database that always has an old record to pack.
type endless struct {
	*gormstore.PackStore
	fails *atomic.Bool
}

func (endless) Unpacked(context.Context, int) ([]store.Unpacked, error) {
	time.Sleep(time.Second)
	return []store.Unpacked{{ID: 1}}, nil
}

func (endless) Records(context.Context, []uint64) (map[uint64][]byte, error) {
	return map[uint64][]byte{1: []byte("record")}, nil
}

func (e endless) Packed(context.Context, uint64, store.Pack, []store.InPack) error {
	if e.fails.Load() {
		return errPlanned
	}
	return nil
}

type sink struct{ blobstore.Store }

func (sink) Put(context.Context, blobstore.ID, int64, io.Reader) error { return nil }

func TestPackingReportsItsTroubles(t *testing.T) {
	r := newRig(t)
	synctest.Test(t, func(t *testing.T) {
		var jobs duty.Ledger
		var fails, follows atomic.Bool
		k, err := New(Config{Packs: endless{r.db.Packs, &fails}, Objects: sink{r.folder}, Leads: func() (uint64, bool) { return 1, !follows.Load() }})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(jobs.Attach(t.Context()))
		defer time.Sleep(time.Minute)
		defer cancel()
		go k.Run(ctx)
		want := func(after time.Duration, text string) {
			t.Helper()
			time.Sleep(after)
			var got []string
			for _, one := range jobs.Troubles() {
				got = append(got, one.Job.Name+" "+one.What)
			}
			if strings.Join(got, "; ") != text {
				t.Errorf("troubles: %q, want %q", got, text)
			}
		}
		want(14*time.Minute, "")
		want(2*time.Minute, "packing is behind: it has not cleared its backlog")
		fails.Store(true)
		want(time.Minute, "packing keeps failing: planned")
		follows.Store(true)
		want(mostPause, "")
	})
}
