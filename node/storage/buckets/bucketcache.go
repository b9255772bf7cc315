package buckets

import (
	"context"
	"errors"
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/store"
)

// fresh is how long a node uses the buckets and keys that it has read, unless the database is down. A change is acknowledged only
// after this time, so by then it applies on every node.
const fresh = time.Second

// bucketCache caches all buckets and access keys, so that the number of queries does not depend on the number of requests.
type bucketCache struct {
	fresh time.Duration // immutable

	mu      sync.Mutex
	keys    map[string]store.BucketKey // nil = never read
	buckets map[string]store.Bucket
	cors    map[string][]corsRule // by bucket name
	began   time.Time             // when the last finished read began
	failed  error                 // the error of that read; nil = it succeeded
	reading chan struct{}         // closed when the running read ends; nil = none runs
}

// look returns the key and the bucket with these names, if they exist. While the database is down it serves the cached ones, and
// fails for others, which may have been created meanwhile.
func (s *Server) look(ctx context.Context, access, bucket string) (key store.BucketKey, isKey bool, in store.Bucket, isBucket bool, err error) {
	b := &s.book
	oldest := time.Now().Add(-b.fresh)
	b.mu.Lock()
	defer b.mu.Unlock()
	for waited := false; ctx.Err() == nil; waited = true {
		key, isKey = b.keys[access]
		in, isBucket = b.buckets[bucket]
		known := b.keys != nil && (isKey || access == "") && (isBucket || bucket == "")
		stale := b.began.Before(oldest)
		if stale && b.reading == nil {
			b.reading = make(chan struct{})
			go s.readBucketCache() // the goroutine ends when its database queries do
		}
		if b.failed == nil && !stale || b.failed != nil && known {
			return key, isKey, in, isBucket, nil
		}
		if b.failed != nil && (!stale || waited) {
			break
		}
		over := b.reading
		b.mu.Unlock()
		select {
		case <-over:
		case <-ctx.Done():
		}
		b.mu.Lock()
	}
	return key, false, in, false, errors.Join(errUnavailable, b.failed, ctx.Err())
}

func (s *Server) readBucketCache() {
	ctx, began := context.Background(), time.Now() // the store applies its own timeout
	keys, err := s.cfg.Names.BucketKeys(ctx)
	var buckets []store.Bucket
	if err == nil {
		buckets, err = s.cfg.Names.Buckets(ctx)
	}
	cors := corsRules(buckets)
	b := &s.book
	b.mu.Lock()
	defer b.mu.Unlock()
	close(b.reading)
	if b.reading, b.began, b.failed = nil, began, err; err != nil {
		s.cfg.Logger.Warn("cannot read buckets and access keys; using the cached ones", "error", err)
		return
	}
	b.keys, b.buckets, b.cors = make(map[string]store.BucketKey, len(keys)), make(map[string]store.Bucket, len(buckets)), cors
	for _, k := range keys {
		b.keys[k.Access] = k
	}
	for _, one := range buckets {
		b.buckets[one.Name] = one
	}
}

// awaitCaches waits until no node uses a cache from before the call.
func (s *Server) awaitCaches(ctx context.Context) { retry.Sleep(ctx, s.book.fresh) }
