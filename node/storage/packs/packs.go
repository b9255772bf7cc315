// Package packs moves the archives of hands from the database to the object store, many to an object (a pack), and reads them back.
//
//	k, err := packs.New(packs.Config{Packs: store, Objects: objects, Leads: leads})
//	err = k.Run(ctx)                        // on every node; only the coordinator's leader does the work
//	record, err := k.Read(ctx, pack, place) // on any node; see gormstore.Config.Packed
//
// A hand is settled exactly once, with its archive, in one transaction that needs no other store. Later the archive is written to the
// object store at least once, and only then removed from the database. So after a crash at any point it is in one of the two. An
// unreachable store causes a backlog, which Stats reports. Archives that earlier releases left in the database are moved too.
//
// Once a day the two are reconciled. Packs that no hand refers to any more are deleted, as are objects without a row, if the
// database has witnessed their time.
// A missing object is only counted and logged: an operator must restore it from a backup.
//
// The package depends on no concrete database or store. node/host wires it.
package packs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"sync"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/memo"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
)

const (
	// lookEvery is how often a node checks whether it leads, and which archives are waiting.
	lookEvery = 10 * time.Second
	// mostPause is the longest backoff after failures.
	mostPause = 5 * time.Minute
	// counted is the most waiting hands that one query returns, and so the most that Stats counts.
	counted = 1000
	// patience is the longest that an archive waits for its pack to fill, as a multiple of Config.After.
	patience = 6
	// rest is the pause after a pack, as a multiple of the time that the pack took.
	rest = 4
	// atOnce is the timeout of a call to the object store.
	atOnce = time.Minute
	// sweepAfter is the time from the start of a leadership term to the first reconciliation. sweepEvery is the interval after that, and
	// sweepAgain the interval after a failure.
	sweepAfter, sweepEvery, sweepAgain = 30 * time.Minute, 24 * time.Hour, time.Hour
	// recent limits the cache of unpacked packs, in bytes. A player who views one hand often views others from the same evening.
	recent = 32 << 20
)

type Config struct {
	Packs   store.Packs     // required
	Objects blobstore.Store // required; must hold only packs and the objects that Others lists
	Place   string          // the store's address, for operators
	// Leads reports whether this node leads the coordinator, and in which term. Required.
	Leads func() (term uint64, leading bool)
	// After is how long an archive stays in the database, where reads are fastest, while players are likely to view it; default 1 h.
	After time.Duration
	// Others lists the other objects that are in the store or about to be, in the order of their ids, starting above after. kept says
	// which of them must exist. Default: there are none.
	Others func(ctx context.Context, after [32]byte, limit int) (objects []store.Piece, kept []bool, err error)
	Hands  int // hands per pack, default 256
	// Grace is the age at which an object without a row in the database is deleted; default 7 days.
	Grace  time.Duration
	Now    func() time.Time // default time.Now
	Logger *slog.Logger     // default none
}

// Keeper moves and reads archives. It is safe for concurrent use.
type Keeper struct {
	cfg    Config
	recent *memo.Cache[[32]byte, []byte]

	mu    sync.Mutex
	stats Stats
}

// Stats counts since the start of the process. Waiting and Oldest are as the node that leads the coordinator saw them last.
type Stats struct {
	Place   string    `json:"place"`           // "" = archives stay in the database
	Waiting int       `json:"waiting"`         // archives in the database; 1000 means 1000 or more
	Oldest  time.Time `json:"oldest,omitzero"` // when the oldest waiting hand ended
	Moved   int64     `json:"moved" metric:"counter"`
	Packs   int64     `json:"packs" metric:"counter"`    // packs that were written
	Bytes   int64     `json:"bytes" metric:"counter"`    // total size of those packs
	Failed  int64     `json:"failures" metric:"counter"` // failed attempts to move archives
	Read    int64     `json:"read" metric:"counter"`     // packs that were fetched from the store
	Swept   int64     `json:"swept" metric:"counter"`    // unreferenced objects that were deleted
	Missing int64     `json:"missing"`                   // ALARM: objects that the database refers to, and that were missing at the last reconciliation
	Compare time.Time `json:"compared,omitzero"`
}

// New validates cfg and returns a Keeper.
func New(cfg Config) (*Keeper, error) {
	if cfg.Packs == nil || cfg.Objects == nil || cfg.Leads == nil {
		return nil, errors.New("packs: packs, objects and leads are required")
	}
	if cfg.After < 0 || cfg.Hands < 0 || cfg.Grace < 0 {
		return nil, errors.New("packs: durations and counts must not be negative")
	}
	if cfg.After == 0 {
		cfg.After = time.Hour
	}
	if cfg.Hands == 0 {
		cfg.Hands = 256
	}
	if cfg.Grace == 0 {
		cfg.Grace = 7 * 24 * time.Hour
	}
	if cfg.Others == nil {
		cfg.Others = func(context.Context, [32]byte, int) ([]store.Piece, []bool, error) { return nil, nil, nil }
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	cache := memo.New(memo.Options[[32]byte, []byte]{
		MaximumWeight: recent, Weigher: func(_ [32]byte, text []byte) uint32 { return uint32(len(text)) + 100 },
	})
	return &Keeper{cfg: cfg, recent: cache, stats: Stats{Place: cfg.Place}}, nil
}

// Stats returns the current counters.
func (k *Keeper) Stats() Stats {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.stats
}

func (k *Keeper) note(f func(*Stats)) {
	k.mu.Lock()
	defer k.mu.Unlock()
	f(&k.stats)
}

// Read returns an archive that is in a pack. Readers of hands in the same pack share one cached fetch.
func (k *Keeper) Read(ctx context.Context, p store.Pack, at store.InPack) ([]byte, error) {
	text, err := k.recent.Get(ctx, p.Object, func(ctx context.Context, id [32]byte) ([]byte, error) {
		k.note(func(s *Stats) { s.Read++ })
		object, err := blobstore.Read(ctx, k.cfg.Objects, id, maxRecord+maxRecord/8)
		if err != nil {
			return nil, err
		}
		return unpack(object)
	})
	if err != nil {
		// This is a failure of the store, and does not mean that the hand does not exist.
		return nil, fmt.Errorf("packs: object %x, put into %s: %w", p.Object, p.Place, err)
	}
	return cut(text, at)
}

// Run moves archives while this node leads, until ctx ends.
func (k *Keeper) Run(ctx context.Context) error {
	var term, ledIn, sampledIn uint64 // Raft terms: the current one, that of the last step, and that of the last successful sample
	var compareAt time.Time           // when the next reconciliation is due, by the monotonic clock
	var pause time.Duration           // the pause before the next pack of a backlog; 0 = there is no backlog
	leads := func() (leading bool) {
		term, leading = k.cfg.Leads()
		return leading
	}
	step := func(ctx context.Context) error {
		if ledIn != term {
			ledIn, compareAt = term, time.Now().Add(sweepAfter)
		}
		if sampledIn != term && k.sample(ctx) == nil {
			sampledIn = term
		}
		pause = 0
		began := time.Now()
		duty.Packing.Begin(ctx)
		more, err := k.move(ctx, term)
		duty.Packing.End(ctx, err)
		switch {
		case ctx.Err() != nil || errors.Is(err, store.ErrReplaced):
		case err != nil:
			k.note(func(s *Stats) { s.Failed++ })
			return err
		case more:
			pause = max(rest*time.Since(began), 1)
		case !began.Before(compareAt):
			compareAt = time.Now().Add(sweepEvery)
			err := duty.Reconciliation.Do(ctx, func(ctx context.Context) error { return k.compare(ctx, term) })
			if err != nil && ctx.Err() == nil && !errors.Is(err, store.ErrReplaced) {
				compareAt = time.Now().Add(sweepAgain)
				k.cfg.Logger.Warn("cannot reconcile the object store with the database; will retry", "after", sweepAgain, "error", err)
			}
		}
		return nil
	}
	return duty.Poll{
		Every: lookEvery, Leads: leads, Step: step,
		Pause: func(failures int) time.Duration {
			return max(pause, retry.Backoff{Min: 2 * lookEvery, Max: mostPause}.After(failures))
		},
		Idle: func() {
			ledIn, pause = 0, 0
			duty.Packing.Forget(ctx)
			duty.Reconciliation.Forget(ctx)
			k.note(func(s *Stats) { s.Waiting, s.Oldest = 0, time.Time{} })
		},
		Failed: func(err error) {
			k.cfg.Logger.Warn("cannot move archives to the object store; they stay in the database", "store", k.cfg.Place, "error", err)
		},
		Recovered: func(failures int) {
			k.cfg.Logger.Info("archives are moving to the object store again", "after failures", failures)
		},
	}.Run(ctx)
}

// move makes one pack, if there is enough for one.
func (k *Keeper) move(ctx context.Context, term uint64) (more bool, err error) {
	waiting, err := k.cfg.Packs.Unpacked(ctx, counted)
	if err != nil {
		return false, err
	}
	k.note(func(s *Stats) {
		s.Waiting, s.Oldest = len(waiting), time.Time{}
		if len(waiting) > 0 {
			s.Oldest = waiting[0].Finished
		}
	})
	ids := k.due(waiting)
	duty.Packing.Backlog(ctx, len(ids) > 0)
	if len(ids) == 0 {
		return false, nil
	}
	records, err := k.records(ctx, ids)
	if err != nil {
		return false, err
	}
	object, at, err := pack(ids, records)
	if err != nil || len(at) == 0 { // all of them have expired meanwhile
		return false, err
	}
	id := blobstore.Sum(object)
	putting, cancel := context.WithTimeout(ctx, atOnce)
	defer cancel()
	if err := k.cfg.Objects.Put(putting, id, int64(len(object)), bytes.NewReader(object)); err != nil {
		return false, err
	}
	if err := k.cfg.Packs.Packed(ctx, term, store.Pack{Object: id, Size: int64(len(object)), Place: k.cfg.Place, Made: k.cfg.Now()}, at); err != nil {
		return false, err // if the write has succeeded anyway, the hands are no longer waiting
	}
	k.note(func(s *Stats) {
		s.Moved += int64(len(at))
		s.Packs++
		s.Bytes += int64(len(object))
		s.Waiting -= len(at)
	})
	return true, nil
}

// An archive may have many megabytes, so a call reads fewAtOnce of them. While they are small, that number doubles up to manyAtOnce,
// because round trips to a distant database would limit the rate of packing.
const fewAtOnce, manyAtOnce = 4, 32

// records reads archives until they fill a pack.
func (k *Keeper) records(ctx context.Context, ids []uint64) (map[uint64][]byte, error) {
	all, size, largest := make(map[uint64][]byte), 0, 1
	for count, most := fewAtOnce, manyAtOnce; len(ids) > 0 && size < maxPack; {
		some := ids[:min(count, len(ids))]
		found, err := k.cfg.Packs.Records(ctx, some)
		if err != nil && count == fewAtOnce {
			return nil, err
		}
		if err != nil { // large archives may have followed small ones, and exceeded the timeout
			count, most = fewAtOnce, fewAtOnce
			continue
		}
		maps.Copy(all, found)
		for _, record := range found {
			size, largest = size+len(record), max(largest, len(record))
		}
		ids, count = ids[len(some):], max(fewAtOnce, min(2*count, most, (maxPack-size)/largest))
	}
	return all, nil
}

// due returns the hands of the next pack; nil = it is too early. Without that wait, a quiet cluster would make many small packs.
func (k *Keeper) due(waiting []store.Unpacked) (ids []uint64) {
	now := k.cfg.Now()
	for _, w := range waiting {
		if len(ids) == k.cfg.Hands || now.Sub(w.Finished) < k.cfg.After {
			break
		}
		ids = append(ids, w.ID)
	}
	if len(ids) == 0 || len(ids) < k.cfg.Hands && now.Sub(waiting[0].Finished) < patience*k.cfg.After {
		return nil
	}
	return ids
}
