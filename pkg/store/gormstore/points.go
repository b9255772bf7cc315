package gormstore

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
)

// refill is the total of points granted to a player, minus the scores that do not count as points.
type refill struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Points int64
	Times  uint64
	LastMs int64
}

// Points returns a player's balance: the starting points, plus the scores of staked hands, plus refills. A balance below
// least is refilled to the starting points, at most once per game.RefillEvery.
func (s *ResultStore) Points(ctx context.Context, id game.PlayerID, least int64, now time.Time) (points int64, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		has, err := purseOf(db, id)
		points = has.points()
		return err
	})
	if err == nil && points < min(least, game.StartPoints) {
		points, err = s.refill(ctx, id, now)
	}
	if err != nil {
		return 0, fmt.Errorf("gormstore: points of player %d: %w", id, err)
	}
	return points, nil
}

func (s *ResultStore) refill(ctx context.Context, id game.PlayerID, now time.Time) (points int64, err error) {
	err = s.write(ctx, func(tx *gorm.DB) error {
		query := tx
		if s.dialect.rowLocks { // lock the player's row, so that settlements and other refills wait
			query = tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
		}
		var p player
		if err := query.Where("player = ?", int64(id)).Take(&p).Error; err != nil {
			return err
		}
		has, err := purseOf(tx, id)
		if points = has.points(); err != nil || points >= game.StartPoints || now.Sub(time.UnixMilli(has.LastMs)) < game.RefillEvery {
			return err
		}
		given := refill{int64(id), has.Given + game.StartPoints - points, has.Times + 1, now.UnixMilli()}
		points = game.StartPoints
		return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&given).Error
	})
	return points, err
}

// offsetUnstaked subtracts the scores of unstaked hands from the players' refills, so that they cancel out of the balance.
// The caller holds the locks of the players' rows.
func offsetUnstaked(tx *gorm.DB, hands []*unsettled) error {
	scores := make(map[int64]int64)
	for _, h := range hands {
		for seat, id := range h.Players {
			if h.Unstaked && id != 0 && h.Scores[seat] != 0 {
				scores[int64(id)] += h.Scores[seat]
			}
		}
	}
	if len(scores) == 0 {
		return nil
	}
	ids := slices.Sorted(maps.Keys(scores))
	var old []refill
	if err := tx.Where("player IN ?", ids).Find(&old).Error; err != nil {
		return err
	}
	rows := make([]refill, len(ids))
	for _, r := range old {
		i, _ := slices.BinarySearch(ids, r.Player)
		rows[i] = r
	}
	for i, id := range ids {
		rows[i].Player = id
		rows[i].Points -= scores[id]
	}
	return upsert(tx, rows)
}

// purse holds the components of a player's balance. It is zero for a player with no hands.
type purse struct {
	Score  int64 // total of all hands
	Given  int64 // points from refills, minus the scores of unstaked hands
	Times  uint64
	LastMs int64
}

func (p purse) points() int64 { return game.StartPoints + p.Score + p.Given }

// The columns and tables of a purse. Only players with a row in players get refills.
const (
	purseColumns = "p.score, r.points AS given, r.times, r.last_ms"
	purseTables  = "players p LEFT JOIN refills r ON r.player = p.player"
)

func purseOf(db *gorm.DB, id game.PlayerID) (p purse, err error) {
	err = db.Raw("SELECT "+purseColumns+" FROM "+purseTables+" WHERE p.player = ?", int64(id)).Find(&p).Error
	return p, err
}

func ignoreNone(err error) error {
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return nil
	}
	return err
}
