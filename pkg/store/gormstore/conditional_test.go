package gormstore_test

import (
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// testConditionalBuckets covers the methods behind S3's conditional writes, CORS and part checksums.
func testConditionalBuckets(t *testing.T, s *gormstore.Store) {
	ctx, b := t.Context(), bucketOf(t, s, "conditional", 0)
	wantError(t, "CORS", s.Buckets.SetBucketCORS(ctx, b.ID, "<规则/>"), nil)
	if got := bucketOf(t, s, "conditional", 0).CORS; got != "<规则/>" {
		t.Errorf("after ChangeBucket, the CORS configuration is %q", got)
	}

	// Of several writers that expect the same previous object, exactly one wins.
	var winners []uint64
	for round, previous := 0, uint64(0); round < 2; round++ {
		var writers sync.WaitGroup
		results, ids := make([]error, 4), make([]uint64, 4)
		for i := range results {
			p := piece(200+10*round+i, 1)
			o, part, err := s.Buckets.Reserve(ctx, store.Object{Bucket: b.ID, Name: "lock", At: finished, Ends: finished.Add(time.Hour)}, store.Part{Number: 1, At: finished}, p)
			if err != nil {
				t.Fatal(err)
			}
			if got, err := s.Buckets.PartPieces(ctx, part.ID); err != nil || !slices.Equal(got, []store.Piece{p}) {
				t.Errorf("the pieces of a part: %+v, %v", got, err)
			}
			ids[i] = o.ID
			writers.Go(func() { results[i] = s.Buckets.PublishOver(ctx, o, []uint64{part.ID}, finished, previous) })
		}
		writers.Wait()
		for i, err := range results {
			if err == nil {
				winners = append(winners, ids[i])
			} else if !errors.Is(err, store.ErrReplaced) {
				t.Error(err)
			}
		}
		current, err := s.Buckets.Object(ctx, b.ID, "lock")
		if err != nil || len(winners) != round+1 || current.ID != winners[round] {
			t.Fatalf("round %d: winners %v, current object %d, %v", round, winners, current.ID, err)
		}
		previous = current.ID
	}
	wantError(t, "removing a replaced object", s.Buckets.RemoveCurrent(ctx, winners[0], finished), store.ErrReplaced)
	wantError(t, "removing the current object", s.Buckets.RemoveCurrent(ctx, winners[1], finished), nil)
}
