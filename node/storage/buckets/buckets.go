// Package buckets offers the object store to other applications, through a subset of S3 that existing clients can use.
//
//	s3, err := buckets.New(buckets.Config{Names: store, Objects: objects, Leads: leads})
//	http.Serve(links, s3.Serve(role)) // requests from gateways or operators
//	err = s3.Run(ctx)                 // deletes expired objects
//
// operations.go lists the supported operations with their query parameters and headers. The rest of S3 is rejected as
// NotImplemented, never ignored. Operators create the buckets and access keys.
//
// The object store has neither names nor owners, so those are in the database. An object consists of pieces of 4 MiB. Each starts
// with random bytes, so no two are equal, and each can be deleted with its object. A piece is recorded in the database before it is
// stored, and counts toward the quota until it is deleted or its upload is interrupted (interrupted.go). An
// acknowledged upload is on the object store's disks and in the database.
//
// Players' clips are objects of one bucket, with paths of their own: see clips.go.
//
// # Limits
//
// A bucket has a quota. All uploads on a node share 96 MiB of memory, and one owner gets about half of what the others leave. An
// upload that waits for memory longer than 10 s gets SlowDown. An object has at most 50 GiB, its name 1024 bytes, and its metadata
// 4 KiB. A request without a valid key is rejected before its body is read, and costs no query.
//
// The package reaches the database and the object store only through interfaces. node/host wires it.
package buckets

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/memo"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
)

const (
	// grace is how long the bytes of a deleted object are kept, for downloads in progress.
	grace = 10 * time.Minute
	// unfinished is the longest gap between two parts of a multipart upload.
	unfinished = 7 * 24 * time.Hour
	// inMemory limits the memory of all uploads, in bytes. patience is how long an upload waits for its share.
	inMemory = 96 << 20
	patience = 10 * time.Second
	// known limits the cache of recently read objects' piece lists, in bytes.
	known = 16 << 20
)

type Config struct {
	Names   store.Buckets   // required
	Objects blobstore.Store // required
	// Leads reports whether this node is the one that deletes expired objects, and in which term. Required.
	Leads func() (term uint64, leading bool)
	// Note records an operator's change in the audit log. Default: it is not recorded.
	Note   func(r *http.Request, what string, err error)
	Now    func() time.Time // default time.Now
	Logger *slog.Logger     // default none
}

// Server is safe for concurrent use.
type Server struct {
	cfg    Config
	places *memo.Cache[version, []store.Piece] // piece lists of objects, which never change
	book   bucketCache
	memory memory

	sweeping sync.Mutex
	spared   map[uint64]time.Time // the expiry of each upload that the last Sweep has spared

	uploaders sync.Map // the players that are uploading a clip through this node

	puts, gets, refused, deleted, broken atomic.Int64
	in, out, clipped                     atomic.Int64
}

// Stats counts since the start of the process.
type Stats struct {
	Puts    int64 `json:"puts" metric:"counter"` // uploaded objects and multipart parts
	Gets    int64 `json:"gets" metric:"counter"`
	In      int64 `json:"bytes_in" metric:"counter"`
	Out     int64 `json:"bytes_out" metric:"counter"`
	Refused int64 `json:"refused" metric:"counter"` // rejected requests of any kind
	Broken  int64 `json:"broken" metric:"counter"`  // uploads that failed before completion
	Deleted int64 `json:"deleted" metric:"counter"` // pieces of deleted objects
	Clips   int64 `json:"clips" metric:"counter"`   // clips that players have uploaded
}

// New returns a Server, or an error if a required field of cfg is missing.
func New(cfg Config) (*Server, error) {
	if cfg.Names == nil || cfg.Objects == nil || cfg.Leads == nil {
		return nil, errors.New("buckets: names, objects and leads are required")
	}
	if cfg.Note == nil {
		cfg.Note = func(*http.Request, string, error) {}
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	places := memo.New(memo.Options[version, []store.Piece]{
		MaximumWeight: known, Weigher: func(v version, all []store.Piece) uint32 { return uint32(48*len(all)+len(v.tag)) + 100 },
	})
	return &Server{cfg: cfg, places: places, book: bucketCache{fresh: fresh}, memory: memory{left: inMemory, of: make(map[string]int64), freed: make(chan struct{})}}, nil
}

// Stats returns the current counters.
func (s *Server) Stats() Stats {
	return Stats{
		Puts: s.puts.Load(), Gets: s.gets.Load(), In: s.in.Load(), Out: s.out.Load(), Refused: s.refused.Load(), Broken: s.broken.Load(), Deleted: s.deleted.Load(),
		Clips: s.clipped.Load(),
	}
}

// memory is the budget that uploads share.
type memory struct {
	mu    sync.Mutex
	left  int64
	of    map[string]int64 // bytes in use, by bucket owner
	freed chan struct{}    // closed and replaced whenever memory is returned
}

// take waits until size bytes of the memory are free for an owner. An owner that holds none needs only that they fit. Otherwise it
// may hold about half of what the other owners leave.
func (m *memory) take(ctx context.Context, owner string, size int64) (back func(), err error) {
	timer := time.NewTimer(patience)
	defer timer.Stop()
	for {
		m.mu.Lock()
		if m.of[owner]+size <= m.left || m.of[owner] == 0 && size <= m.left {
			m.left -= size
			m.of[owner] += size
			m.mu.Unlock()
			return sync.OnceFunc(func() { m.give(owner, size) }), nil
		}
		freed := m.freed
		m.mu.Unlock()
		select {
		case <-freed:
		case <-timer.C:
			return nil, fault{http.StatusServiceUnavailable, "SlowDown", "too many uploads are in progress; retry later"}
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
}

func (m *memory) give(owner string, size int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.left += size
	if m.of[owner] -= size; m.of[owner] == 0 {
		delete(m.of, owner)
	}
	close(m.freed)
	m.freed = make(chan struct{})
}
