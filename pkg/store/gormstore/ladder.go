package gormstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// LadderStore has players' progress on the ladder.
type LadderStore struct{ *connection }

// rung is a bot account's standing in the bot ranking (the ladder), with its current hand.
type rung struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Turn   int64
	Seed   []byte
	Hand   []byte
	Leads  []int64 `gorm:"serializer:json"`
	Deals  int64
	Mean   int64
	Sure   int64
	Ranked bool
}

func (r rung) value() store.Rung {
	v := store.Rung{
		Player: game.PlayerID(r.Player), Turn: uint64(r.Turn), Hand: r.Hand, Leads: r.Leads, Deals: uint64(r.Deals), Mean: r.Mean, Sure: r.Sure, Ranked: r.Ranked,
	}
	copy(v.Seed[:], r.Seed)
	return v
}

// Rung implements store.Ladder.
func (s *LadderStore) Rung(ctx context.Context, player game.PlayerID) (store.Rung, error) {
	var row rung
	err := s.read(ctx, func(db *gorm.DB) error { return db.Where("player = ?", int64(player)).Take(&row).Error })
	if err != nil {
		return store.Rung{}, fmt.Errorf("gormstore: ladder entry of player %d: %w", player, notFound(err))
	}
	return row.value(), nil
}

// Climb implements store.Ladder.
func (s *LadderStore) Climb(ctx context.Context, r store.Rung) error {
	leads := append([]int64{}, r.Leads...) // nil would be NULL
	row := rung{int64(r.Player), int64(r.Turn), r.Seed[:], r.Hand, leads, int64(r.Deals), r.Mean, r.Sure, r.Ranked}
	err := s.write(ctx, func(tx *gorm.DB) error {
		var stored *gorm.DB
		if r.Turn == 1 {
			if err := s.lockAccount(tx, r.Player, new(account)); err != nil { // so that the row cannot outlive an account that is being deleted
				return err
			}
			stored = tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&row)
		} else {
			stored = tx.Select("*").Where("turn = ?", row.Turn-1).Updates(&row)
		}
		if stored.Error == nil && stored.RowsAffected == 0 {
			return store.ErrReplaced
		}
		return stored.Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: ladder entry of player %d: %w", r.Player, notFound(err))
	}
	return nil
}

// Rungs implements store.Ladder.
func (s *LadderStore) Rungs(ctx context.Context, limit int) (all []store.Rung, err error) {
	var rows []rung
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Omit("seed", "hand", "leads").Where("ranked = ?", true).
			Where("NOT COALESCE((SELECT banned FROM accounts WHERE accounts.player = rungs.player), FALSE)").
			Order("sure DESC, player DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: ladder: %w", err)
	}
	for _, row := range rows {
		all = append(all, row.value())
	}
	return all, nil
}
