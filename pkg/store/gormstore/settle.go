package gormstore

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/base/panics"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// ResultStore settles hands, and has their archives and the players' totals.
type ResultStore struct {
	*connection
	inventories *InventoryStore
	packs       *PackStore
	webhooks    *WebhookStore

	settling  chan struct{} // has a token for each transaction that settles hands
	unsettled queue
}

// settlement is one finished hand; its key is unique.
type settlement struct {
	ID         int64 `gorm:"primaryKey;autoIncrement"`
	Cluster    string
	TableID    int64
	Hand       uint32
	Hash       []byte
	Game       string
	Queue      string
	Stake      uint32
	Last       bool
	FinishedMs int64
}

// score is one seat of a settlement. Player 0 is a bot.
type score struct {
	SettlementID int64 `gorm:"primaryKey;autoIncrement:false"`
	Seat         int   `gorm:"primaryKey;autoIncrement:false"`
	Player       int64
	Name         string
	Score        int64
	// These are set in a round's last hand.
	Place        uint32 // 1 = best; 0 = not known
	RatingChange *int64 // in the round's rating pool; nil = unrated, or not known
	RatingAfter  *int64 // like RatingChange, but release 0.7.0 and earlier ones leave it nil
}

// player is a person's totals.
type player struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Name   string
	Score  int64
	Hands  uint64
}

// archive is the record of a settlement's hand. With a Pack it is Length bytes there, from Start on.
type archive struct {
	SettlementID  int64 `gorm:"primaryKey;autoIncrement:false"`
	Data          []byte
	Pack          int64
	Start, Length uint32
}

// voidedTable is a table whose round ended without a last hand.
type voidedTable struct {
	Cluster string `gorm:"primaryKey"`
	TableID int64  `gorm:"primaryKey;autoIncrement:false"`
}

func valid(r store.HandResult) error {
	if n := len(r.Players); n == 0 || len(r.Names) != n || len(r.Scores) != n || len(r.Totals) != n && len(r.Totals) != 0 {
		return fmt.Errorf("%d players, %d names, %d scores, %d totals", n, len(r.Names), len(r.Scores), len(r.Totals))
	}
	if r.Places != nil && len(r.Places) != len(r.Players) || r.Teams != nil && len(r.Teams) != len(r.Players) {
		return fmt.Errorf("%d players, %d places, %d teams", len(r.Players), len(r.Places), len(r.Teams))
	}
	if r.SidePlaces != nil && len(r.SidePlaces) != len(r.Players) {
		return fmt.Errorf("%d players, %d places of sides", len(r.Players), len(r.SidePlaces))
	}
	if n := len(r.InventoryChanges); n != 0 && n != len(r.Players) {
		return fmt.Errorf("%d players, %d inventory changes", len(r.Players), n)
	}
	if r.InventoriesRead != nil && len(r.InventoriesRead) != len(r.Players) {
		return fmt.Errorf("%d players, %d inventories", len(r.Players), len(r.InventoriesRead))
	}
	named := slices.Concat(r.Resigned, r.Forfeited, r.Defeated)
	if slices.ContainsFunc(named, func(seat int) bool { return seat < 0 || seat >= len(r.Players) }) {
		return fmt.Errorf("%d players, and the seats %v have quit or are defeated", len(r.Players), named)
	}
	for seat, id := range r.Players {
		if id != 0 && !r.Practice && slices.Contains(r.Players[:seat], id) {
			return fmt.Errorf("player %d sits twice", id)
		}
	}
	return nil
}

// settleIn settles hands in one transaction. An error is about all of them, the err of each about itself. Whoever inserts a
// hand's key first does the work; the unique index makes other leaders settling the same hand wait for that transaction's
// end, and then find the row.
func (s *ResultStore) settleIn(ctx context.Context, hands []*unsettled) error {
	return s.settle(ctx, s.settlementOf(hands))
}

// Rehearse makes all the writes of a hand's settlement under another key, and rolls them back. It shows whether this process could
// settle such a hand.
func (s *ResultStore) Rehearse(ctx context.Context, r store.HandResult) error {
	if valid(r) != nil { // the database is not to blame
		return nil
	}
	r.Key.Cluster, r.InventoriesRead = "(rehearsal)", nil // the real hand may have spent what this one would
	rollBack := errors.New("the rehearsal has succeeded")
	write := s.settlementOf([]*unsettled{{HandResult: r}})
	err := panics.Try(func() error {
		return s.transact(ctx, s.cfg.Pool.Timeout, func(tx *gorm.DB) error { return cmp.Or(write(tx), rollBack) })
	})
	if errors.Is(err, rollBack) {
		return nil
	}
	return err
}

// settlementOf returns the body of the transaction that settles hands.
func (s *ResultStore) settlementOf(hands []*unsettled) func(*gorm.DB) error {
	return func(tx *gorm.DB) error {
		fresh, err := insertSettlements(tx, hands)
		if err != nil || len(fresh) == 0 {
			return err
		}
		if err := s.noneVoid(tx, fresh, len(hands)); err != nil {
			return err
		}
		var seated []game.PlayerID
		for _, h := range fresh {
			seated = append(seated, h.Players...)
		}
		who, err := s.identify(tx, seated...)
		if err != nil {
			return err
		}
		var archives []archive
		largest := 1
		var counting, stocking []*unsettled
		for _, h := range fresh {
			archives = append(archives, archive{SettlementID: h.row, Data: append([]byte{}, h.Archive...)})
			largest = max(largest, len(h.Archive))
			if h.Counts() {
				counting = append(counting, h)
			}
			if h.Queue != store.LoadTestQueue { // not even for a test's guests, which could lose their items to a player elsewhere
				stocking = append(stocking, h)
			}
		}
		for some := range slices.Chunk(archives, max(1, budget.Record/largest)) { // a statement must fit the server's packet
			if err := tx.Create(&some).Error; err != nil {
				return err
			}
		}
		if err := s.addTotals(tx, counting, who); err != nil {
			return err
		}
		if err := s.inventories.changeInventories(tx, stocking, who); err != nil {
			return err
		}
		if err := s.webhooks.enqueueResults(tx, fresh); err != nil { // after addTotals, which computes the ratings
			return err
		}
		return tx.Create(scoresOf(fresh, who)).Error
	}
}

// insertSettlements writes the rows of hands, and returns the hands that had none. Each of the others is compared with its row.
func insertSettlements(tx *gorm.DB, hands []*unsettled) (fresh []*unsettled, err error) {
	var rows []settlement
	for i, h := range hands {
		h.err = nil // the transaction may run again
		if slices.ContainsFunc(hands[:i], func(other *unsettled) bool { return other.Key == h.Key }) {
			continue // MySQL refuses an insert that has a key twice
		}
		rows = append(rows, settlement{
			Cluster: h.Key.Cluster, TableID: int64(h.Key.Table), Hand: h.Key.Hand, Hash: h.Hash[:],
			Game: h.Game, Queue: h.Queue, Stake: h.Stake, Last: h.Last, FinishedMs: h.Finished.UnixMilli(),
		})
	}
	inserted := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&rows)
	if inserted.Error != nil {
		return nil, inserted.Error
	}
	if len(hands) == 1 && inserted.RowsAffected == 1 {
		hands[0].row = rows[0].ID
		return hands, nil
	}
	// The insert does not say which rows are new, nor their ids. They are those without scores, which are written last.
	type found struct {
		Row    settlement `gorm:"embedded"`
		Scored bool
	}
	var stored []found
	keys := anyOf("cluster = ? AND table_id = ? AND hand = ?", rows, func(r settlement) []any { return []any{r.Cluster, r.TableID, r.Hand} })
	err = tx.Table("settlements").Where(keys).
		Select("id, cluster, table_id, hand, hash, (SELECT 1 FROM scores WHERE settlement_id = id AND seat = 0) IS NOT NULL AS scored").Find(&stored).Error
	if err != nil {
		return nil, err
	}
	for _, h := range hands {
		i := slices.IndexFunc(stored, func(f found) bool {
			return f.Row.Cluster == h.Key.Cluster && f.Row.TableID == int64(h.Key.Table) && f.Row.Hand == h.Key.Hand
		})
		switch {
		case i < 0:
			return nil, fmt.Errorf("the row of hand %v has just been deleted", h.Key)
		case !bytes.Equal(stored[i].Row.Hash, h.Hash[:]):
			h.err = store.ErrResultConflict
		case !stored[i].Scored && inserted.RowsAffected > 0:
			stored[i].Scored = true // the batch may have the hand twice
			h.row, fresh = stored[i].Row.ID, append(fresh, h)
		}
	}
	if int64(len(fresh)) != inserted.RowsAffected { // an operator has deleted the scores of an earlier hand
		return nil, errApart
	}
	return fresh, nil
}

// scoresOf returns the seats of hands that have been rated.
func scoresOf(hands []*unsettled, who currentNames) (scores []score) {
	for _, h := range hands {
		for seat, id := range signed(h.Players) {
			row := score{h.row, seat, id, cmp.Or(who.deleted[id], h.Names[seat]), h.Scores[seat], placeIn(h.HandResult, seat), nil, nil}
			if h.ratings != nil && id != 0 {
				r := h.ratings[seat]
				row.RatingChange, row.RatingAfter = new(r.After-r.Before), &r.After
			}
			scores = append(scores, row)
		}
	}
	return scores
}

// noneVoid fails if a hand is of a void table, of which nothing new is settled.
func (s *ResultStore) noneVoid(tx *gorm.DB, fresh []*unsettled, together int) error {
	tables := make(map[string][]game.TableID, 1)
	for _, h := range fresh {
		tables[h.Key.Cluster] = append(tables[h.Key.Cluster], h.Key.Table)
	}
	for _, cluster := range slices.Sorted(maps.Keys(tables)) {
		void, err := s.listed(tx, &voidedTable{}, cluster, tables[cluster]...)
		switch {
		case err != nil:
			return err
		case void && together > 1:
			return errApart
		case void:
			return errVoid
		}
	}
	return nil
}

var errVoid = game.Errorf(wirepb.Code_TABLE_GONE, "the table is void")

// VoidRound implements store.Results. It also ends the stays that the table has left open. It and Settle each write first and then
// look for what the other has written, which waits for running transactions: so no hand of a voided table is settled afterwards.
func (s *ResultStore) VoidRound(ctx context.Context, r store.VoidedRound) error {
	cluster, table := r.Cluster, r.Table
	err := s.settle(ctx, func(tx *gorm.DB) error {
		inserted := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&voidedTable{cluster, int64(table)})
		if inserted.Error != nil {
			return inserted.Error
		}
		if _, err := s.listed(tx, &settlement{}, cluster, table); err != nil || inserted.RowsAffected == 0 {
			return err
		}
		if r.Closed == nil { // the table may be lost
			if err := s.webhooks.endStays(tx, cluster, table); err != nil {
				return err
			}
		}
		return s.webhooks.enqueueVoid(tx, r)
	})
	if err != nil {
		return fmt.Errorf("gormstore: void table %v: %w", table, err)
	}
	return nil
}

// listed reports whether a table of the database has rows of tables of players. It waits for whoever is about to write one.
func (s *ResultStore) listed(tx *gorm.DB, rows any, cluster string, tables ...game.TableID) (bool, error) {
	of := make([]int64, len(tables))
	for i, t := range tables {
		of[i] = int64(t)
	}
	query := tx.Model(rows).Where("cluster = ? AND table_id IN ?", cluster, of)
	if s.dialect.rowLocks {
		query = query.Clauses(clause.Locking{Strength: clause.LockingStrengthShare})
	}
	var ids []int64
	err := query.Pluck("table_id", &ids).Error
	return len(ids) > 0, err
}

// addTotals adds hands to their players' standings. Every transaction locks player rows in ascending
// order, so no two can deadlock.
func (s *ResultStore) addTotals(tx *gorm.DB, hands []*unsettled, who currentNames) error {
	won := make(map[int64]player) // what the hands bring, with the newest name
	last := make(map[int64]int64) // settlement
	for _, h := range hands {
		for seat, id := range h.Players {
			if id != 0 {
				p := won[int64(id)]
				name := cmp.Or(who.deleted[int64(id)], who.current[int64(id)], who.replaced[int64(id)], h.Names[seat]) // the seat has the name from the start of the round
				won[int64(id)] = player{Player: int64(id), Name: name, Score: p.Score + h.Scores[seat], Hands: p.Hands + 1}
				last[int64(id)] = h.row
			}
		}
	}
	if len(won) == 0 {
		return nil
	}
	ids := slices.Sorted(maps.Keys(won))
	fresh := make([]player, len(ids))
	for i, id := range ids {
		fresh[i] = player{Player: id, Name: won[id].Name}
	}
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&fresh).Error; err != nil {
		return err
	}
	query := tx.Where("player IN ?", ids).Order("player")
	if s.dialect.rowLocks {
		query = query.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	var standings []player
	if err := query.Find(&standings).Error; err != nil {
		return err
	}
	for i, p := range standings {
		standings[i].Name = p.latest(won[p.Player].Name)
		standings[i].Score += won[p.Player].Score
		standings[i].Hands += won[p.Player].Hands
	}
	if err := upsert(tx, standings); err != nil {
		return err
	}
	if err := offsetUnstaked(tx, hands); err != nil {
		return err
	}
	if err := s.addGains(tx, hands, ids); err != nil {
		return err
	}
	if err := rate(tx, hands); err != nil {
		return err
	}
	return markChanged(tx, ids, last)
}

// upsert writes whole rows, whether they are there or not.
func upsert[Row any](tx *gorm.DB, rows []Row) error {
	return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&rows).Error
}

// byKey finds the settlement of key.
func byKey(db *gorm.DB, key store.HandKey) *gorm.DB {
	return db.Where("cluster = ? AND table_id = ? AND hand = ?", key.Cluster, int64(key.Table), key.Hand)
}
