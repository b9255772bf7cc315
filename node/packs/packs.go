// Package packs moves the archives of hands out of the database, many in one object of the object store, and finds them there.
//
//	k, err := packs.New(packs.Config{Packs: store, Objects: objects, Leads: leads})
//	err = k.Run(ctx)                        // on every node; the one that leads the coordinator works
//	record, err := k.Read(ctx, pack, place) // wherever it is, see gormstore.Config.Packed
//
// A hand is settled exactly once, with its archive, in one transaction that needs no other store. Afterwards the archive is kept in the object store at
// least once, and only then taken out of the database. So whatever ends in between, it is in one of them; a store that is away costs a backlog, which
// Stats counts. What earlier versions left in the database goes the same way.
//
// Once a day the two are compared: objects that nobody has noted are deleted, and packs that no hand needs any more, with their objects. An object
// that is missing is counted: it takes a person, and a backup.
//
// It knows neither database nor store. node/host wires it.
package packs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/internal/duty"
	"teahouse/node/internal/memo"
	"teahouse/pkg/blobstore"
	"teahouse/pkg/game"
	"teahouse/pkg/retry"
)

const (
	// lookEvery is how often a node looks whether it leads, and what waits.
	lookEvery = 10 * time.Second
	// mostPause is the longest one behind failures.
	mostPause = 5 * time.Minute
	// counted is how many waiting hands are looked at, and so counted at most.
	counted = 1000
	// patience is how many times longer than others an archive waits at most until its pack is full.
	patience = 6
	// rest is how many times longer than a pack the pause behind it is.
	rest = 4
	// atOnce bounds a call to the object store.
	atOnce = time.Minute
	// sweepAfter is the time from the beginning of a reign to the first comparison, sweepEvery that to the next one, sweepAgain the same
	// after a failure.
	sweepAfter, sweepEvery, sweepAgain = 30 * time.Minute, 24 * time.Hour, time.Hour
	// recent bounds the memory for packs that were read last, in bytes: who looks at one of his hands looks at others of that evening.
	recent = 32 << 20
)

type Config struct {
	Packs   game.Packs      // required
	Objects blobstore.Store // required; nobody's objects are in it but those of Others
	Place   string          // where that is, for people
	// Leads says whether this node leads the coordinator, and since which term. Required.
	Leads func() (term uint64, leading bool)
	// After is how long an archive stays in the database, where it is read fastest, while people look at it; default 1 h.
	After time.Duration
	// Others lists whatever else is in the store, or about to be, above after and in the order of ids, and which of it must be there. Default: nothing.
	Others func(ctx context.Context, after [32]byte, limit int) (objects []game.Piece, kept []bool, err error)
	Hands  int // of a pack, default 256
	// Grace is the age from which on an object must have been noted, or be there; default 7 days: so long a database that was restored from
	// a backup may be behind.
	Grace  time.Duration
	Now    func() time.Time // default time.Now
	Logger *slog.Logger     // default none
}

// Keeper is what moves them. It is safe for concurrent use.
type Keeper struct {
	cfg    Config
	recent *memo.Cache[[32]byte, []byte]

	mu    sync.Mutex
	stats Stats
}

// Stats counts since the start of the process. Waiting and Oldest are as the node that leads the coordinator saw them last.
type Stats struct {
	Place   string    `json:"place"`           // "" = archives stay in the database
	Waiting int       `json:"waiting"`         // archives in the database; 1000 = or more
	Oldest  time.Time `json:"oldest,omitzero"` // when the hand of the first of them ended
	Moved   int64     `json:"moved" metric:"counter"`
	Packs   int64     `json:"packs" metric:"counter"`    // that were made of them
	Bytes   int64     `json:"bytes" metric:"counter"`    // of these
	Failed  int64     `json:"failures" metric:"counter"` // tries to move some
	Read    int64     `json:"read" metric:"counter"`     // packs that were fetched for somebody
	Swept   int64     `json:"swept" metric:"counter"`    // objects that nobody needed, deleted
	Missing int64     `json:"missing"`                   // ALARM: objects that are noted, and were not there at the last comparison
	Compare time.Time `json:"compared,omitzero"`
}

// New checks cfg.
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
		cfg.Others = func(context.Context, [32]byte, int) ([]game.Piece, []bool, error) { return nil, nil, nil }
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

// Stats returns the present counters.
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

// Read returns an archive that is in a pack. The store is asked once for whoever wants a hand of the same pack.
func (k *Keeper) Read(ctx context.Context, p game.Pack, at game.InPack) ([]byte, error) {
	text, err := k.recent.Get(ctx, p.Object, func(ctx context.Context, id [32]byte) ([]byte, error) {
		k.note(func(s *Stats) { s.Read++ })
		object, err := blobstore.Read(ctx, k.cfg.Objects, id, maxRecord+maxRecord/8)
		if err != nil {
			return nil, err
		}
		return unpack(object)
	})
	if err != nil {
		// It is no answer that the hand does not exist.
		return nil, fmt.Errorf("packs: object %x, put into %s: %w", p.Object, p.Place, err)
	}
	return cut(text, at)
}

// Run moves archives while this node leads, until ctx ends.
func (k *Keeper) Run(ctx context.Context) error {
	var term, ledIn, sampledIn uint64 // terms
	var compareAt time.Time           // by the monotonic clock
	var pause time.Duration           // before the next pack of a backlog; 0 = there is none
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
		switch more, err := k.move(ctx, term); {
		case ctx.Err() != nil || errors.Is(err, game.ErrReplaced):
		case err != nil:
			k.note(func(s *Stats) { s.Failed++ })
			return err
		case more:
			pause = max(rest*time.Since(began), 1)
		case !began.Before(compareAt):
			compareAt = time.Now().Add(sweepEvery)
			if err := k.compare(ctx, term); err != nil && ctx.Err() == nil && !errors.Is(err, game.ErrReplaced) {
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
	if len(ids) == 0 {
		return false, nil
	}
	records, err := k.records(ctx, ids)
	if err != nil {
		return false, err
	}
	object, at, err := pack(ids, records)
	if err != nil || len(at) == 0 { // all of them have grown old meanwhile
		return false, err
	}
	id := blobstore.Sum(object)
	putting, cancel := context.WithTimeout(ctx, atOnce)
	defer cancel()
	if err := k.cfg.Objects.Put(putting, id, int64(len(object)), bytes.NewReader(object)); err != nil {
		return false, err
	}
	if err := k.cfg.Packs.Packed(ctx, term, game.Pack{Object: id, Size: int64(len(object)), Place: k.cfg.Place, Made: k.cfg.Now()}, at); err != nil {
		return false, err // if it has happened all the same, they are not waiting any more
	}
	k.note(func(s *Stats) {
		s.Moved += int64(len(at))
		s.Packs++
		s.Bytes += int64(len(object))
		s.Waiting -= len(at)
	})
	return true, nil
}

// records reads archives a few at a time until they fill a pack, because each may have many megabytes.
func (k *Keeper) records(ctx context.Context, ids []uint64) (map[uint64][]byte, error) {
	all, size := make(map[uint64][]byte), 0
	for some := range slices.Chunk(ids, 4) {
		found, err := k.cfg.Packs.Records(ctx, some)
		if err != nil {
			return nil, err
		}
		maps.Copy(all, found)
		for _, record := range found {
			size += len(record)
		}
		if size >= maxPack {
			break
		}
	}
	return all, nil
}

// due returns the hands of the next pack, nil = it is too early for one: a cluster with few players would make many small ones.
func (k *Keeper) due(waiting []game.Unpacked) (ids []uint64) {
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
