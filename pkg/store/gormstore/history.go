package gormstore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// History is Hands with each hand's game, opponents, places, rating change and match. Id is store.HandLine.ID.
func (s *ResultStore) History(ctx context.Context, player game.PlayerID, before uint64, limit int) ([]*wirepb.HandLine, error) {
	rows, err := s.playedHands(ctx, player, before, limit)
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	ids := make([]int64, len(rows))
	for i, r := range rows {
		ids[i] = r.ID
	}
	var seats []score
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Table("scores").Select("settlement_id, player, place, "+seatName()).Where("settlement_id IN ?", ids).Order("settlement_id, seat").Find(&seats).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: opponents of player %d: %w", player, err)
	}
	inMatches, err := s.handsOfMatches(ctx, ids)
	if err != nil {
		return nil, fmt.Errorf("gormstore: matches of player %d: %w", player, err)
	}
	opponents := make(map[int64][]*wirepb.Person)
	places := make(map[int64][]uint32)
	for _, seat := range seats {
		if seat.Place != 0 {
			places[seat.SettlementID] = append(places[seat.SettlementID], seat.Place)
		}
		if seat.Player != 0 && seat.Player != int64(player) {
			opponents[seat.SettlementID] = append(opponents[seat.SettlementID], &wirepb.Person{Player: uint64(seat.Player), Name: seat.Name})
		}
	}
	lines := make([]*wirepb.HandLine, len(rows))
	for i, r := range rows {
		lines[i] = &wirepb.HandLine{
			Id: uint64(r.ID), Table: uint64(r.TableID), Hand: r.Hand, Seat: uint32(r.Seat), Score: r.Score, FinishedUnixMs: r.FinishedMs, Queue: r.Queue,
			Game: r.Game, Opponents: opponents[r.ID], Place: r.Place, Places: places[r.ID], RatingChange: r.RatingChange,
		}
		if slices.Contains(inMatches, r.ID) {
			lines[i].Match = uint64(r.TableID)
		}
	}
	return lines, nil
}

// handsOfMatches returns those of some settlements whose correspondence match is open or has a result.
func (s *ResultStore) handsOfMatches(ctx context.Context, settlements []int64) (ids []int64, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Table("settlements s").Joins("JOIN matches m ON m.match_id = s.table_id AND m.cluster = s.cluster").
			Where("s.id IN ?", settlements).Pluck("s.id", &ids).Error
	})
	return ids, err
}

// placeIn returns a seat's final place in the round; 0 = the hand is not the round's last, or the place is unknown.
func placeIn(r store.HandResult, seat int) (place uint32) {
	switch {
	case !r.Last:
		return 0
	case r.Places != nil:
		return uint32(r.Places[seat])
	case len(r.RoundTotals) != len(r.Players):
		return 0
	}
	for _, total := range r.RoundTotals {
		if total > r.RoundTotals[seat] {
			place++
		}
	}
	return place + 1
}

// ratingChanges returns what the round of a table has changed in its players' ratings. It is empty for an unrated round.
func ratingChanges(tx *gorm.DB, cluster string, table int64) (map[int64]*int64, error) {
	var seats []score
	err := tx.Table("settlements").Joins("JOIN scores ON scores.settlement_id = settlements.id").Select("player, rating_change").
		Where("cluster = ? AND table_id = ? AND last = ?", cluster, table, true).Find(&seats).Error
	changes := make(map[int64]*int64, len(seats))
	for _, seat := range seats {
		changes[seat.Player] = seat.RatingChange
	}
	return changes, err
}

// RatingChanges implements store.Results.
func (s *ResultStore) RatingChanges(ctx context.Context, key store.HandKey) ([]*store.RatingChange, error) {
	var seats []score
	err := s.read(ctx, func(db *gorm.DB) error {
		return byKey(db.Table("settlements"), key).Joins("JOIN scores ON scores.settlement_id = settlements.id").
			Select("rating_change, rating_after").Order("seat").Find(&seats).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: ratings of %v: %w", key, err)
	}
	changes := make([]*store.RatingChange, len(seats))
	for i, seat := range seats {
		if seat.RatingChange != nil && seat.RatingAfter != nil {
			changes[i] = &store.RatingChange{Before: *seat.RatingAfter - *seat.RatingChange, After: *seat.RatingAfter}
		}
	}
	return changes, nil
}
