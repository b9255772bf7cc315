// Package buckets opens the object store to other projects: a subset of S3, which the clients that exist speak.
//
//	s3, err := buckets.New(buckets.Config{Names: store, Objects: objects, Leads: leads})
//	http.Serve(links, s3.Serve(role))       // requests that gateways, or operators, pass on
//	err = s3.Run(ctx)                       // deletes what has ended
//
// operations.go lists the supported operations with their query parameters and headers. Whatever else S3 has is refused as NotImplemented, never ignored.
// Buckets and keys are made by operators.
//
// The object store has neither names nor owners, so they are in the database. An object consists of pieces of 4 MiB, which begin with random bytes: so no two
// are the same, and each is deleted with its object. A piece is noted before it is put, and counts until it is deleted. What a client has been told to be kept is on the disks
// of the object store, and noted.
//
// Players' clips are objects of one bucket, with paths of their own: see clips.go.
//
// # Bounds
//
// A bucket has a quota. All uploads of a node together hold 96 MiB of memory, those of one owner half of what is left of that; who waits for longer than 10 s is told SlowDown. An object has 50 GiB at most, a
// name 1024 bytes, what goes with it 4 KiB. Who has no key is refused before anything is read of him, and costs no query.
//
// It knows neither links nor databases. node/host wires it.
package buckets

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/internal/memo"
	"teahouse/pkg/blobstore"
	"teahouse/pkg/game"
)

const (
	// grace is how long the bytes of what is gone are still there, for those who read it.
	grace = 10 * time.Minute
	// unfinished is how long an upload in parts may take from one part to the next, stalled the same for a piece of any other.
	unfinished, stalled = 7 * 24 * time.Hour, time.Hour
	// inMemory bounds what uploads hold of it, in bytes, patience how long one waits for its share.
	inMemory = 96 << 20
	patience = 10 * time.Second
	// known bounds the memory for where objects are that were read last, in bytes.
	known = 16 << 20
)

type Config struct {
	Names   game.Buckets    // required
	Objects blobstore.Store // required
	// Leads says whether this node deletes what has ended, and since which term. Required.
	Leads func() (term uint64, leading bool)
	// Note keeps what an operator has changed. Default: nowhere.
	Note   func(r *http.Request, what string, err error)
	Now    func() time.Time // default time.Now
	Logger *slog.Logger     // default none
}

// extendedNames is what conditional writes, CORS and multipart checksums need beyond game.Buckets; gormstore.Store documents the methods.
// With a Config.Names that lacks them, those requests get NotImplemented.
type extendedNames interface {
	PublishOver(ctx context.Context, o game.Object, parts []uint64, gone time.Time, previous uint64) error
	RemoveCurrent(ctx context.Context, object uint64, gone time.Time) error
	PartPieces(ctx context.Context, part uint64) ([]game.Piece, error)
	SetBucketCORS(ctx context.Context, bucket uint64, document string) error
}

// Server is safe for concurrent use.
type Server struct {
	cfg      Config
	extended extendedNames                      // cfg.Names, or nil
	places   *memo.Cache[version, []game.Piece] // of objects; they never change
	book     book
	memory   memory

	uploaders sync.Map // the players of whom a clip is on its way through this node

	puts, gets, refused, deleted, broken atomic.Int64
	in, out, clipped                     atomic.Int64
}

// Stats counts since the start of the process.
type Stats struct {
	Puts    int64 `json:"puts" metric:"counter"` // objects, and parts of them
	Gets    int64 `json:"gets" metric:"counter"`
	In      int64 `json:"bytes_in" metric:"counter"`
	Out     int64 `json:"bytes_out" metric:"counter"`
	Refused int64 `json:"refused" metric:"counter"` // requests of any kind
	Broken  int64 `json:"broken" metric:"counter"`  // uploads that did not come to their end
	Deleted int64 `json:"deleted" metric:"counter"` // pieces whose objects were gone
	Clips   int64 `json:"clips" metric:"counter"`   // that players have uploaded
}

// New checks cfg.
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
	places := memo.New(memo.Options[version, []game.Piece]{
		MaximumWeight: known, Weigher: func(v version, all []game.Piece) uint32 { return uint32(48*len(all)+len(v.tag)) + 100 },
	})
	extended, _ := cfg.Names.(extendedNames)
	return &Server{cfg: cfg, extended: extended, places: places, book: book{fresh: fresh}, memory: memory{left: inMemory, of: make(map[string]int64), freed: make(chan struct{})}}, nil
}

// Stats returns the present counters.
func (s *Server) Stats() Stats {
	return Stats{
		Puts: s.puts.Load(), Gets: s.gets.Load(), In: s.in.Load(), Out: s.out.Load(), Refused: s.refused.Load(), Broken: s.broken.Load(), Deleted: s.deleted.Load(),
		Clips: s.clipped.Load(),
	}
}

// memory is what uploads share.
type memory struct {
	mu    sync.Mutex
	left  int64
	of    map[string]int64 // by owner
	freed chan struct{}    // closed and replaced when some is given back
}

// take waits for a share. One owner never has more than others could still get.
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
