package gormstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// DailyStore has the daily hands and the attempts at them.
type DailyStore struct{ *connection }

// daily is the deal of a day.
type daily struct {
	Day     int32 `gorm:"primaryKey;autoIncrement:false"`
	Secret  []byte
	Game    string
	Version uint32
	Rules   []byte
}

func (daily) TableName() string { return "dailies" }

// attempt is a player's attempt at a daily deal.
type attempt struct {
	ID      int64 `gorm:"primaryKey"`
	Player  int64
	Day     int32
	AtMs    int64
	Answers int
	State   []byte
	Done    bool
	Points  int64
	Streak  int
}

func (a attempt) value() store.Attempt {
	return store.Attempt{
		Day: a.Day, Player: game.PlayerID(a.Player), AtMs: a.AtMs, Answers: a.Answers, State: a.State, Done: a.Done, Points: a.Points, Streak: a.Streak,
	}
}

// dailyScore counts the players with a given score, so that rankings need not scan all attempts.
type dailyScore struct {
	Day     int32 `gorm:"primaryKey;autoIncrement:false"`
	Points  int64 `gorm:"primaryKey;autoIncrement:false"`
	Players int64
}

// Daily implements store.Dailies.
func (s *DailyStore) Daily(ctx context.Context, d store.Daily) (store.Daily, error) {
	if known, err := s.Dealt(ctx, d.Day); !errors.Is(err, store.ErrNotFound) {
		return known, err
	}
	var row daily
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&daily{d.Day, d.Secret, d.Game, d.Version, d.Rules}).Error; err != nil {
			return err
		}
		return tx.Where("day = ?", d.Day).Take(&row).Error
	})
	if err != nil {
		return store.Daily{}, fmt.Errorf("gormstore: hand of day %d: %w", d.Day, err)
	}
	return store.Daily(row), nil
}

// Dealt implements store.Dailies.
func (s *DailyStore) Dealt(ctx context.Context, day int32) (store.Daily, error) {
	var row daily
	err := s.read(ctx, func(db *gorm.DB) error { return db.Where("day = ?", day).Take(&row).Error })
	if err != nil {
		return store.Daily{}, fmt.Errorf("gormstore: hand of day %d: %w", day, notFound(err))
	}
	return store.Daily(row), nil
}

// Begin implements store.Dailies.
func (s *DailyStore) Begin(ctx context.Context, a store.Attempt) (store.Attempt, error) {
	var row attempt
	err := s.write(ctx, func(tx *gorm.DB) error {
		if gone, err := s.anyDeleted(tx, a.Player); err != nil || gone {
			return cmp.Or(err, store.ErrNotFound)
		}
		err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&attempt{Player: int64(a.Player), Day: a.Day, AtMs: a.AtMs, State: a.State}).Error
		if err != nil {
			return err
		}
		row = attempt{} // Take would search for the id that an earlier run has read
		return attempted(tx, a.Day, int64(a.Player)).Take(&row).Error
	})
	if err != nil {
		return store.Attempt{}, fmt.Errorf("gormstore: daily hand of player %d: %w", a.Player, notFound(err))
	}
	return row.value(), nil
}

// Attempt implements store.Dailies.
func (s *DailyStore) Attempt(ctx context.Context, day int32, player game.PlayerID) (store.Attempt, error) {
	var row attempt
	err := s.read(ctx, func(db *gorm.DB) error { return attempted(db, day, int64(player)).Take(&row).Error })
	if err != nil {
		return store.Attempt{}, fmt.Errorf("gormstore: daily hand of player %d: %w", player, notFound(err))
	}
	return row.value(), nil
}

func attempted(db *gorm.DB, day int32, player int64) *gorm.DB {
	return db.Where("player = ? AND day = ?", player, day)
}

// Answer implements store.Dailies.
func (s *DailyStore) Answer(ctx context.Context, a store.Attempt) (store.Attempt, error) {
	err := s.write(ctx, func(tx *gorm.DB) error {
		values := map[string]any{"answers": a.Answers, "state": a.State}
		if a.Done {
			var before attempt
			if err := ignoreNone(attempted(tx, a.Day-1, int64(a.Player)).Select("done", "streak").Take(&before).Error); err != nil {
				return err
			}
			a.Streak = 1
			if before.Done {
				a.Streak += before.Streak
			}
			values["done"], values["points"], values["streak"] = true, a.Points, a.Streak
		}
		changed := attempted(tx.Model(&attempt{}), a.Day, int64(a.Player)).Where("answers = ? AND done = ?", a.Answers-1, false).Updates(values)
		switch {
		case changed.Error != nil:
			return changed.Error
		case changed.RowsAffected == 0:
			return store.ErrReplaced
		case !a.Done:
			return nil
		}
		// Around midnight, the next day's hand may finish before this one. Extend its streak too.
		next := attempted(tx.Model(&attempt{}), a.Day+1, int64(a.Player)).Where("done = ?", true).Update("streak", a.Streak+1)
		if next.Error != nil {
			return next.Error
		}
		return tx.Clauses(clause.OnConflict{DoUpdates: clause.Assignments(map[string]any{"players": gorm.Expr("daily_scores.players + 1")})}).
			Create(&dailyScore{a.Day, a.Points, 1}).Error
	})
	if err != nil {
		return store.Attempt{}, fmt.Errorf("gormstore: daily hand of player %d: %w", a.Player, err)
	}
	return a, nil
}

// Scores implements store.Dailies.
func (s *DailyStore) Scores(ctx context.Context, day int32) (all []store.Scored, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&dailyScore{}).Where("day = ?", day).Order("points").Find(&all).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: results of day %d: %w", day, err)
	}
	return all, nil
}

// Attempts implements store.Dailies.
func (s *DailyStore) Attempts(ctx context.Context, player game.PlayerID, most int) (all []store.Attempt, err error) {
	var rows []attempt
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Omit("state").Where("player = ?", int64(player)).Order("day DESC").Limit(most).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: daily hands of player %d: %w", player, err)
	}
	for _, row := range rows {
		all = append(all, row.value())
	}
	return all, nil
}
