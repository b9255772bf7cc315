package gormstore

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Archive implements store.Results.
func (s *ResultStore) Archive(ctx context.Context, key store.HandKey, id game.PlayerID) ([]byte, error) {
	data, _, err := s.archive(ctx, key, id, func(db *gorm.DB) error {
		over, err := roundOver(db, key)
		if err == nil && !over {
			return store.ErrNotOver
		}
		return err
	})
	return data, err
}

// SeatArchive is Archive with the player's seat, also while the round runs. The caller must pass on only what that seat was told.
func (s *ResultStore) SeatArchive(ctx context.Context, key store.HandKey, id game.PlayerID) (data []byte, seat int, err error) {
	return s.archive(ctx, key, id, func(*gorm.DB) error { return nil })
}

// archive reads the record of a hand in which a player sat, unless allow returns an error.
func (s *ResultStore) archive(ctx context.Context, key store.HandKey, id game.PlayerID, allow func(*gorm.DB) error) (data []byte, seat int, err error) {
	if id == 0 { // bots sit at many tables and own nothing
		return nil, 0, fmt.Errorf("gormstore: archive %v: %w", key, store.ErrNotFound)
	}
	var a archive
	var elsewhere pack
	var hand struct {
		ID   int64
		Seat int
	}
	err = s.read(ctx, func(db *gorm.DB) error {
		err := byKey(db.Model(&settlement{}), key).Joins("JOIN scores ON scores.settlement_id = settlements.id AND scores.player = ?", int64(id)).
			Select("settlements.id, scores.seat").Take(&hand).Error
		if err != nil {
			return err
		}
		if err := allow(db); err != nil {
			return err
		}
		if err := db.Take(&a, hand.ID).Error; err != nil || a.Pack == 0 {
			return err
		}
		return db.Take(&elsewhere, a.Pack).Error
	})
	if err == nil && a.Pack != 0 {
		a.Data, err = s.packs.packed(ctx, a, elsewhere)
	}
	if err != nil {
		return nil, 0, fmt.Errorf("gormstore: archive %v: %w", key, notFound(err))
	}
	return a.Data, hand.Seat, nil
}

// roundOver reports whether the round of key's table has ended, with its last hand or void.
func roundOver(db *gorm.DB, key store.HandKey) (bool, error) {
	table := db.Where("cluster = ? AND table_id = ?", key.Cluster, int64(key.Table)).Session(&gorm.Session{})
	var last, voided int64
	if err := table.Model(&settlement{}).Where("last = ?", true).Count(&last).Error; err != nil || last > 0 {
		return last > 0, err
	}
	err := table.Model(&voidedTable{}).Count(&voided).Error
	return voided > 0, err
}

// playedHand is a player's seat in a settled hand.
type playedHand struct {
	ID, TableID, Score, FinishedMs int64
	Hand, Place                    uint32
	Seat                           int
	Game, Queue                    string
	RatingChange                   *int64
}

func (s *ResultStore) playedHands(ctx context.Context, id game.PlayerID, before uint64, limit int) (rows []playedHand, err error) {
	if before == 0 || before > math.MaxInt64 {
		before = math.MaxInt64
	}
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Table("scores").Joins("JOIN settlements ON settlements.id = scores.settlement_id").
			Select("settlements.id, table_id, hand, seat, score, queue, finished_ms, game, place, rating_change").
			Where("scores.player = ? AND scores.settlement_id < ?", int64(id), int64(before)).
			Order("scores.settlement_id DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: hands of player %d: %w", id, err)
	}
	return rows, nil
}

// Hands implements store.Results.
func (s *ResultStore) Hands(ctx context.Context, id game.PlayerID, before uint64, limit int) ([]store.HandLine, error) {
	rows, err := s.playedHands(ctx, id, before, limit)
	if err != nil {
		return nil, err
	}
	lines := make([]store.HandLine, len(rows))
	for i, r := range rows {
		lines[i] = store.HandLine{
			ID: uint64(r.ID), Table: game.TableID(r.TableID), Hand: r.Hand, Seat: r.Seat, Score: r.Score, Queue: r.Queue,
			Finished: time.UnixMilli(r.FinishedMs).UTC(),
		}
	}
	return lines, nil
}

// Profile implements store.Results.
func (s *ResultStore) Profile(ctx context.Context, id game.PlayerID) (store.Profile, error) {
	all, err := s.profiles(ctx, "= ?", int64(id))
	if err == nil && len(all) == 0 {
		err = store.ErrNotFound
	}
	if err != nil {
		return store.Profile{}, fmt.Errorf("gormstore: profile of player %d: %w", id, err)
	}
	return all[id], nil
}

// Profiles reads several profiles in one query. Players without a settled hand are missing from the result.
func (s *ResultStore) Profiles(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]store.Profile, error) {
	ids := make([]int64, len(players))
	for i, id := range players {
		ids[i] = int64(id)
	}
	all, err := s.profiles(ctx, "IN ?", ids)
	if err != nil {
		return nil, fmt.Errorf("gormstore: profiles of %d players: %w", len(ids), err)
	}
	return all, nil
}

// Ratings reads the displayed ratings of several players, by mode. A mode without a rated round is missing from the result.
func (s *ResultStore) Ratings(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]map[string]int64, error) {
	ids := make([]int64, len(players))
	for i, id := range players {
		ids[i] = int64(id)
	}
	var rows []skill
	if err := s.read(ctx, func(db *gorm.DB) error { return db.Where("player IN ?", ids).Find(&rows).Error }); err != nil {
		return nil, fmt.Errorf("gormstore: ratings of %d players: %w", len(ids), err)
	}
	all := make(map[game.PlayerID]map[string]int64)
	for _, row := range rows {
		id := game.PlayerID(row.Player)
		if all[id] == nil {
			all[id] = make(map[string]int64)
		}
		all[id][row.Mode] = row.rating().Shown()
	}
	return all, nil
}

func (s *ResultStore) profiles(ctx context.Context, condition string, ids any) (map[game.PlayerID]store.Profile, error) {
	var rows []struct {
		Player    int64
		Purse     purse `gorm:"embedded"`
		Name      string
		Hands     uint64
		Mu, Sigma float64
		Rounds    uint64
	}
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Raw("SELECT p.player, "+purseColumns+", p.name, p.hands, s.mu, s.sigma, s.rounds FROM "+purseTables+
			" LEFT JOIN skills s ON s.player = p.player AND s.mode = ? WHERE p.player "+condition, allModes, ids).Find(&rows).Error
	})
	all := make(map[game.PlayerID]store.Profile, len(rows))
	for _, row := range rows {
		id, shown := game.PlayerID(row.Player), skill{Mu: row.Mu, Sigma: row.Sigma, Rounds: row.Rounds}.rating().Shown()
		all[id] = store.Profile{Player: id, Name: row.Name, Rating: shown, Score: row.Purse.Score, Hands: row.Hands, Points: row.Purse.points()}
	}
	return all, err
}

// Settlement is a stored result, for tools that audit it.
type Settlement struct {
	ID      uint64 // order of settlement
	Key     store.HandKey
	Hash    [32]byte
	Last    bool
	Players []game.PlayerID // by seat
	Scores  []int64         // by seat
}

// Settlements lists at most limit results of cluster after id after (0 = all), in order of
// settlement.
func (s *ResultStore) Settlements(ctx context.Context, cluster string, after uint64, limit int) ([]Settlement, error) {
	// The plus keeps SQLite from reading and sorting the whole cluster by its index for each page.
	return s.settlements(ctx, limit, "+cluster = ? AND id > ?", cluster, int64(after))
}

// TableSettlements lists the results of one table, in order of settlement.
func (s *ResultStore) TableSettlements(ctx context.Context, cluster string, table game.TableID) ([]Settlement, error) {
	return s.settlements(ctx, -1, "cluster = ? AND table_id = ?", cluster, int64(table))
}

// settlements reads only columns that every released schema has, so that a swarm can audit a cluster before its upgrade.
func (s *ResultStore) settlements(ctx context.Context, limit int, where string, args ...any) ([]Settlement, error) {
	var rows []settlement
	var scores []score
	err := s.read(ctx, func(db *gorm.DB) error {
		err := db.Where(where, args...).Order("id").Limit(limit).Find(&rows).Error
		if err != nil || len(rows) == 0 {
			return err
		}
		return db.Joins("JOIN settlements ON settlements.id = scores.settlement_id").Where(where, args...).Where("id <= ?", rows[len(rows)-1].ID).
			Select("settlement_id, player, score").Order("settlement_id, seat").Find(&scores).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: settlements: %w", err)
	}
	list := make([]Settlement, len(rows))
	index := make(map[int64]*Settlement, len(rows))
	for i, r := range rows {
		list[i] = Settlement{
			ID: uint64(r.ID), Last: r.Last, Hash: [32]byte(r.Hash),
			Key: store.HandKey{Cluster: r.Cluster, Table: game.TableID(r.TableID), Hand: r.Hand},
		}
		index[r.ID] = &list[i]
	}
	for _, sc := range scores {
		if hand := index[sc.SettlementID]; hand != nil {
			hand.Players = append(hand.Players, game.PlayerID(sc.Player))
			hand.Scores = append(hand.Scores, sc.Score)
		}
	}
	return list, nil
}

// distinctTexts returns the few values of an indexed column, except "". It looks up one after the other, because DISTINCT may scan all rows.
func (s *connection) distinctTexts(ctx context.Context, row any, column string) (values []string, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		for last := ""; ; {
			var next []string
			if err := db.Model(row).Where(column+" > ?", last).Order(column).Limit(1).Pluck(column, &next).Error; err != nil || len(next) == 0 {
				return err
			}
			values, last = append(values, next[0]), next[0]
		}
	})
	return values, err
}

// notFound translates gorm's error into the contract's.
func notFound(err error) error {
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return store.ErrNotFound
	}
	return err
}
