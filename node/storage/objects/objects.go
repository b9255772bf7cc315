// Package objects is the cluster's own object store, on the disks of its nodes.
//
//	s, err := objects.New(objects.Config{Self: "node-1", Disk: folder, Ask: ask})
//	s.SetMembers(members)                  // from the coordinator's log
//	err = s.Run(ctx)                       // repairs and scrubs
//	err = s.Put(ctx, id, size, content) // and the rest of blobstore.Store
//
// Three nodes store each object, chosen by its position on the hash ring, and in different zones if possible. A write succeeds once a
// majority of them has it on disk. Any node can be asked for an object: each chunk is verified on the node that reads it, and the whole
// object against its id. The next node on the ring substitutes for one that is unreachable or full, until a repair moves the copy.
//
// Objects are immutable, so no consensus is needed: no log, no versions, no leader. Two copies may be lost at different times. Losing
// two at once while the third is still missing loses the object. That is a known limitation, as is that a deletion needs all members.
// Only nodes of the cluster may call it.
//
// The package depends on neither links nor flags. node/host wires it.
package objects

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/blobstore/folder"
)

const (
	// chunk limits the bytes of an object in one message. Each chunk costs a round trip, so small ones are slow, but large ones delay
	// other traffic on the links between nodes.
	chunk = 1 << 20
	// messageTimeout is the timeout for each message to another node.
	messageTimeout = 10 * time.Second
)

type Config struct {
	Self string // name of this node; required with Disk
	// Disk holds this node's objects; nil = it stores none, and only asks other nodes.
	Disk *folder.Store
	// Ask sends a request to another node, without retries. Required.
	Ask func(ctx context.Context, node string, m *linkpb.Object) (*linkpb.ObjectReply, error)
	// Vacated reports whether a member hosts no shards. While such a member is unreachable, the next nodes on the ring hold its
	// objects. Default: no member is vacated.
	Vacated func(node string) bool
	// Stopping reports whether this node is about to stop. It then confirms no write, and no other node drops a copy because of its own.
	// Default: it is not.
	Stopping func() bool
	// Rate limits the bytes per second that repairs copy and scrubs read, because play has priority. Default 8 MiB.
	Rate int
	// Every is the time between two repairs when nothing seems to have changed, default 1 min; ScrubEvery that between two scrubs, default 1 day.
	Every, ScrubEvery time.Duration
	Logger            *slog.Logger // default none
}

// Store is a blobstore.Store.
type Store struct {
	cfg     Config
	limit   *rate.Limiter
	changed chan struct{} // capacity 1: there is something to repair

	// keeping is read-locked while this node lists its objects, and write-locked while they are deleted or the layout changes.
	keeping sync.RWMutex
	layout  *layout // nil = there are no members yet
	bad     map[blobstore.ID]bool

	mu      sync.Mutex
	uploads map[uint64]*upload
	stats   Stats
	settled uint64 // number of the last member list under which a repair left nothing to fetch
}

// Stats counts since the start of the process.
type Stats struct {
	folder.Usage
	Thin     int64 `json:"thin"`                      // objects here that lacked a copy elsewhere at the last repair
	Fetched  int64 `json:"fetched" metric:"counter"`  // copies that repairs have fetched
	Dropped  int64 `json:"dropped" metric:"counter"`  // copies that were deleted because other nodes hold them
	Damaged  int64 `json:"damaged" metric:"counter"`  // local copies that were found damaged, and were not served
	Scrubbed int64 `json:"scrubbed" metric:"counter"` // copies that were read to verify them
	Passes   int64 `json:"repairs" metric:"counter"`  // completed repair passes
	Failed   int64 `json:"failures" metric:"counter"` // copies that could not be fetched
}

var _ blobstore.Store = (*Store)(nil)

// New validates cfg and returns a Store.
func New(cfg Config) (*Store, error) {
	if cfg.Ask == nil || cfg.Disk != nil && cfg.Self == "" {
		return nil, errors.New("objects: Ask and the node's name are required")
	}
	if cfg.Rate < 0 || cfg.Every < 0 || cfg.ScrubEvery < 0 {
		return nil, errors.New("objects: rates and durations must not be negative")
	}
	if cfg.Vacated == nil {
		cfg.Vacated = func(string) bool { return false }
	}
	if cfg.Stopping == nil {
		cfg.Stopping = func() bool { return false }
	}
	if cfg.Rate == 0 {
		cfg.Rate = 8 << 20
	}
	if cfg.Every == 0 {
		cfg.Every = time.Minute
	}
	if cfg.ScrubEvery == 0 {
		cfg.ScrubEvery = 24 * time.Hour
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	return &Store{
		cfg: cfg, limit: rate.NewLimiter(rate.Limit(cfg.Rate), max(cfg.Rate, chunk)), changed: make(chan struct{}, 1),
		bad: make(map[blobstore.ID]bool), uploads: make(map[uint64]*upload),
	}, nil
}

// SetMembers sets the member list by which objects are placed. Setting the same one again changes nothing.
func (s *Store) SetMembers(m *linkpb.Members) {
	if l, err := s.current(); err == nil && l.number == m.GetNumber() {
		return
	}
	l, err := newLayout(m)
	if err != nil {
		s.cfg.Logger.Error("cannot update the object layout; objects are not moved", "error", err)
		return
	}
	s.keeping.Lock()
	s.layout = l
	s.keeping.Unlock()
	s.wake()
}

// wake triggers a repair soon.
func (s *Store) wake() {
	select {
	case s.changed <- struct{}{}:
	default:
	}
}

func (s *Store) current() (*layout, error) {
	s.keeping.RLock()
	defer s.keeping.RUnlock()
	if s.layout == nil || len(s.layout.members) == 0 {
		return nil, errors.New("objects: the members are not known yet")
	}
	return s.layout, nil
}

// Stats returns the current counters.
func (s *Store) Stats() Stats {
	s.mu.Lock()
	defer s.mu.Unlock()
	out := s.stats
	if s.cfg.Disk != nil {
		out.Usage = s.cfg.Disk.Usage()
	}
	return out
}

func (s *Store) note(f func(*Stats)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f(&s.stats)
}

// ask asks a node, which may be this one.
func (s *Store) ask(ctx context.Context, node string, m *linkpb.Object) (*linkpb.ObjectReply, error) {
	if node == s.cfg.Self && s.cfg.Disk != nil {
		return s.Answer(ctx, m), nil
	}
	ctx, cancel := context.WithTimeout(ctx, messageTimeout)
	defer cancel()
	return s.cfg.Ask(ctx, node, m)
}

// failed converts a node's reply to an error; nil = success.
func failed(node string, r *linkpb.ObjectReply, err error) error {
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", node, err)
	case r.Fault == linkpb.ObjectReply_NONE:
		return nil
	case r.Fault == linkpb.ObjectReply_NOT_FOUND:
		return blobstore.ErrNotFound
	case r.Fault == linkpb.ObjectReply_DAMAGED:
		return fmt.Errorf("%s: %w", node, blobstore.ErrDamaged)
	case r.Fault == linkpb.ObjectReply_FULL:
		return fmt.Errorf("%s: %w: %s", node, blobstore.ErrFull, r.Detail)
	}
	return fmt.Errorf("%s: %s", node, r.Detail)
}
