package swarm

import (
	"context"
	"maps"
	"slices"
	"sort"
	"sync"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

const (
	shelveEvery = time.Second
	shelvePage  = 1000 // settlements per query
)

// shelf keeps the hand records of open tables until every stay (a player's time at a table) that includes them is audited. A stay can
// outlast --archive-after, and a record in the archive store cannot be downloaded while its table runs. The zero value is empty.
type shelf struct {
	mu     sync.Mutex
	tables map[game.TableID]*shelved
	joined []game.TableID // tables whose earlier settlements have not been read yet
}

// shelved holds the hand records that are kept for the audits at one open table.
type shelved struct {
	firstHands []uint32 // for each stay (a player's time at the table) that awaits its audit, its first hand; never empty
	records    map[uint32][]byte
}

// hold keeps a table's records, starting with a stay's first hand, until release is called.
func (s *shelf) hold(table game.TableID, first uint32) (release func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.tables == nil {
		s.tables = make(map[game.TableID]*shelved)
	}
	t := s.tables[table]
	if t == nil {
		t = &shelved{records: make(map[uint32][]byte)}
		s.tables[table] = t
		s.joined = append(s.joined, table)
	}
	t.firstHands = append(t.firstHands, first)
	return func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		i := slices.Index(t.firstHands, first)
		t.firstHands = slices.Delete(t.firstHands, i, i+1)
		if len(t.firstHands) == 0 {
			delete(s.tables, table)
			return
		}
		oldest := slices.Min(t.firstHands)
		maps.DeleteFunc(t.records, func(hand uint32, _ []byte) bool { return hand < oldest })
	}
}

// get returns a hand's record, or nil if the shelf lacks it, and whether a pending audit needs that record.
func (s *shelf) get(key store.HandKey) (record []byte, needed bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.tables[key.Table]
	if t == nil {
		return nil, false
	}
	return t.records[key.Hand], key.Hand >= slices.Min(t.firstHands)
}

func (s *shelf) put(key store.HandKey, record []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.tables[key.Table]; t != nil {
		t.records[key.Hand] = record
	}
}

func (s *shelf) takeJoined() []game.TableID {
	s.mu.Lock()
	defer s.mu.Unlock()
	joined := s.joined
	s.joined = nil
	return joined
}

// follow copies records to the shelf as their hands are settled, until ctx ends. It ignores errors, because the audit asks again for
// each record that the shelf lacks.
func (l *ledger) follow(ctx context.Context) {
	newest := uint64(sort.Search(1<<31-1, func(id int) bool {
		later, _ := l.store.Results.Settlements(ctx, l.cluster, uint64(id), 1)
		return len(later) == 0
	}))
	for after := newest; ctx.Err() == nil; retry.Sleep(ctx, shelveEvery) {
		for _, table := range l.shelf.takeJoined() {
			earlier, _ := l.store.Results.TableSettlements(ctx, l.cluster, table)
			l.shelve(ctx, earlier)
		}
		// Each settlement is read twice, because MySQL may commit a lower ID after a higher one.
		after, newest = newest, max(newest, l.shelveAfter(ctx, after))
	}
}

// shelveAfter reads the settlements after an ID, and copies the needed hand records to the shelf. It returns the last ID that it has read.
func (l *ledger) shelveAfter(ctx context.Context, id uint64) uint64 {
	for {
		page, _ := l.store.Results.Settlements(ctx, l.cluster, id, shelvePage)
		l.shelve(ctx, page)
		if len(page) > 0 {
			id = page[len(page)-1].ID
		}
		if len(page) < shelvePage {
			return id
		}
	}
}

func (l *ledger) shelve(ctx context.Context, settlements []gormstore.Settlement) {
	for _, s := range settlements {
		if record, needed := l.shelf.get(s.Key); record != nil || !needed {
			continue
		}
		if record, _, err := l.store.Results.SeatArchive(ctx, s.Key, slices.Max(s.Players)); err == nil {
			l.shelf.put(s.Key, record)
		}
	}
}
