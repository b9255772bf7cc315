package matches

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/receipts"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/game"
)

// maxFormer limits the earlier tables that a match remembers.
const maxFormer = 8

// Directory holds the matches. The maps are derived from the records, and none of their counts is 0.
type Directory struct {
	all records.Map[game.TableID, Match, *Match]

	byTable    map[game.TableID]game.TableID    // match ids by current table; a match without a table is in stranded
	byFormer   map[game.TableID]game.TableID    // match ids by earlier table, except the first, whose id is the match's
	byKey      map[[16]byte][]game.TableID      // sorted match ids by the hash of their idempotency key
	byLeaver   map[game.PlayerID][]game.TableID // sorted match ids by Match.Leavers
	stranded   map[game.TableID]bool
	forfeiting map[game.TableID]bool // matches with a seat that the leader must resign

	onShard map[game.GroupID]int        // number of matches by shard, confirmed or not
	seated  map[queueconfig.ModeKey]int // number of players in matches, by mode
	origins map[uint64]int              // number of seats by the client address that requested them

	changes uint64 // rises whenever a match leaves a shard or ends; not in snapshots
}

// NewDirectory returns a directory without matches.
func NewDirectory() *Directory {
	return &Directory{
		byTable: make(map[game.TableID]game.TableID), byFormer: make(map[game.TableID]game.TableID), byKey: make(map[[16]byte][]game.TableID),
		byLeaver: make(map[game.PlayerID][]game.TableID), stranded: make(map[game.TableID]bool), forfeiting: make(map[game.TableID]bool),
		onShard: make(map[game.GroupID]int), seated: make(map[queueconfig.ModeKey]int), origins: make(map[uint64]int),
	}
}

// Get returns the match with an id, or nil.
func (d *Directory) Get(id game.TableID) *Match { return d.all.Get(id) }

// At returns the match that is played at a table, or nil.
func (d *Directory) At(table game.TableID) *Match { return d.Get(d.byTable[table]) }

// ByKey lists the matches whose idempotency key has this receipts.Hash. The caller must not change the list.
func (d *Directory) ByKey(hash []byte) []game.TableID {
	if len(hash) != 16 {
		return nil
	}
	return d.byKey[[16]byte(hash)]
}

func (d *Directory) Len() int                                    { return d.all.Len() }
func (d *Directory) Stranded() int                               { return len(d.stranded) }
func (d *Directory) OnShard(id game.GroupID) int                 { return d.onShard[id] }
func (d *Directory) SeatsFrom(origin uint64) int                 { return d.origins[origin] }
func (d *Directory) Seated() iter.Seq2[queueconfig.ModeKey, int] { return maps.All(d.seated) }
func (d *Directory) Changes() uint64                             { return d.changes }

// Forfeiting lists the matches that have a seat to resign, sorted.
func (d *Directory) Forfeiting() []game.TableID { return slices.Sorted(maps.Keys(d.forfeiting)) }

// List lists the ids of a shard's matches, sorted. Group 0 has those that wait for a restore.
func (d *Directory) List(group game.GroupID) (ids []game.TableID) {
	if group == game.Coordinator {
		return slices.Sorted(maps.Keys(d.stranded))
	}
	for table, id := range d.byTable {
		if table.Shard() == group {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// Add records a match. It may replace one that has neither players nor a table.
func (d *Directory) Add(in *coordpb.OpenMatch) *Match {
	m := fromMessage(in)
	if old := d.Get(m.id); old != nil {
		d.forgetKey(old)
	}
	d.all.Put(m.id, m)
	if in.Table == 0 {
		d.stranded[m.id] = true
	} else {
		d.SetTable(m, game.TableID(in.Table))
	}
	if m.key != "" {
		hash := receipts.Hash(m.key)
		d.byKey[hash] = records.With(d.byKey[hash], m.id)
	}
	for _, s := range m.seats {
		d.count(m, s, 1)
		if s.forfeit {
			d.forfeiting[m.id] = true
		}
	}
	d.indexFormer(m)
	for _, id := range m.Leavers() {
		d.byLeaver[id] = records.With(d.byLeaver[id], m.id)
	}
	return m
}

func (d *Directory) count(m *Match, s seat, n int) {
	records.Count(d.seated, m.Mode(), n)
	records.CountOrigin(d.origins, s.origin, n)
}

func (d *Directory) indexFormer(m *Match) {
	for _, table := range m.former {
		if game.TableID(table) != m.id {
			d.byFormer[game.TableID(table)] = m.id
		}
	}
}

// SetTable gives a table to a match that has none.
func (d *Directory) SetTable(m *Match, table game.TableID) {
	m.table, d.byTable[table] = table, m.id
	d.onShard[table.Shard()]++
	delete(d.stranded, m.id)
}

// Strand takes a match off its table, and forgets its earlier tables. Its players stay in the match.
func (d *Directory) Strand(m *Match) {
	records.Count(d.onShard, m.table.Shard(), -1)
	delete(d.byTable, m.table)
	for _, table := range m.former {
		delete(d.byFormer, game.TableID(table))
	}
	m.table, m.former, d.stranded[m.id] = 0, nil, true
	d.changes++
}

// Move records a transfer of a match to another table.
func (d *Directory) Move(m *Match, to game.TableID) {
	former := append(m.former, uint64(m.table))
	d.Strand(m)
	d.SetTable(m, to)
	if len(former) > maxFormer { // keep the oldest table, whose id is usually the match's
		former = slices.Delete(former, 1, 2)
	}
	m.former = former
	d.indexFormer(m)
}

// Successor returns the current table of the match that has or had this table, with only transfers since; 0 = there is none.
func (d *Directory) Successor(table game.TableID) game.TableID {
	if d.byTable[table] != 0 {
		return table
	}
	if m := d.Get(cmp.Or(d.byFormer[table], table)); m != nil && slices.Contains(m.former, uint64(table)) {
		return m.table
	}
	return 0
}

// Resign marks a player's seat for the leader to resign.
func (d *Directory) Resign(m *Match, id game.PlayerID) {
	m.seats[m.find(id)].forfeit, d.forfeiting[m.id] = true, true
}

// Release removes a player from a match.
func (d *Directory) Release(m *Match, id game.PlayerID) {
	i := m.find(id)
	d.count(m, m.seats[i], -1)
	m.seats = slices.Delete(m.seats, i, i+1)
	if !slices.ContainsFunc(m.seats, func(s seat) bool { return s.forfeit }) {
		delete(d.forfeiting, m.id)
	}
}

// AddLeavers records that a match holds the inventories of players that it releases, until it is removed.
func (d *Directory) AddLeavers(m *Match, leavers []game.PlayerID) {
	for _, id := range leavers {
		m.left = append(slices.Clip(m.left), uint64(id))
		d.byLeaver[id] = records.With(d.byLeaver[id], m.id)
	}
}

// LeftBy lists the matches that have a player among their leavers. The caller must not change the list.
func (d *Directory) LeftBy(id game.PlayerID) []game.TableID { return d.byLeaver[id] }

// Remove forgets a match that has neither players nor a table.
func (d *Directory) Remove(m *Match) {
	for _, id := range m.Leavers() {
		d.byLeaver[id] = records.Without(d.byLeaver[id], m.id)
		if d.byLeaver[id] == nil {
			delete(d.byLeaver, id)
		}
	}
	d.all.Delete(m.id)
	delete(d.stranded, m.id)
	d.forgetKey(m)
	d.changes++
}

func (d *Directory) forgetKey(m *Match) {
	hash := receipts.Hash(m.key)
	d.byKey[hash] = records.Without(d.byKey[hash], m.id)
	if d.byKey[hash] == nil {
		delete(d.byKey, hash)
	}
}

// Freeze takes a snapshot in constant time. It yields the matches by id, on any goroutine.
func (d *Directory) Freeze() iter.Seq[proto.Message] {
	frozen := d.all.Freeze()
	return func(yield func(proto.Message) bool) {
		for _, m := range frozen.Sorted(func(m *Match) uint64 { return uint64(m.id) }) {
			if !yield(m.message()) {
				return
			}
		}
	}
}
