package gormstore

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
)

// birth is the only row of its table.
type birth struct {
	One       int `gorm:"primaryKey;autoIncrement:false"`
	Cluster   string
	Voters    string // JSON
	CreatedMs int64
	LogMs     uint64
}

// nobody stands for voters that are still to be found, of a cluster that is begun anew.
const nobody = ""

// renewed is how much further than the clock log time may have been, in milliseconds.
const renewed = 24 * 60 * 60 * 1000

// Bear implements game.Births.
func (s *Store) Bear(ctx context.Context, proposal game.Birth) (game.Birth, error) {
	voters, err := json.Marshal(proposal.Voters)
	if err != nil {
		return game.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", err)
	}
	row := birth{One: 1, Cluster: proposal.Cluster, Voters: string(voters), CreatedMs: proposal.Created.UnixMilli()}
	err = s.settle(ctx, func(tx *gorm.DB) error {
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&row).Error; err != nil {
			return err
		}
		return tx.Model(&birth{}).Where("one = 1 AND voters = ?", nobody).Updates(map[string]any{"voters": row.Voters, "created_ms": row.CreatedMs}).Error
	})
	if err != nil {
		return game.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", s.unavailable(err))
	}
	return s.Born(ctx)
}

// Born implements game.Births.
func (s *Store) Born(ctx context.Context) (game.Birth, error) {
	var row birth
	err := s.read(ctx, func(db *gorm.DB) error { return db.Take(&row).Error })
	if err != nil {
		return game.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", s.unavailable(notFound(err)))
	}
	if row.Voters == nobody {
		return game.Birth{}, fmt.Errorf("gormstore: bootstrap record: cluster %s waits for its new nodes: %w", row.Cluster, game.ErrNotFound)
	}
	b := game.Birth{Cluster: row.Cluster, Created: time.UnixMilli(row.CreatedMs).UTC(), Log: row.LogMs}
	if err := json.Unmarshal([]byte(row.Voters), &b.Voters); err != nil {
		return game.Birth{}, fmt.Errorf("gormstore: bootstrap record: %w", err)
	}
	return b, nil
}

// Renew forgets the cluster's members, so that other nodes begin it anew with all that the database knows. It returns the cluster's id. None of the
// former nodes may run, then or later.
func (s *Store) Renew(ctx context.Context, now time.Time) (cluster string, err error) {
	err = s.settle(ctx, func(tx *gorm.DB) error {
		var row birth
		if err := tx.Clauses(clause.Locking{Strength: "UPDATE"}).Take(&row).Error; err != nil {
			return notFound(err)
		}
		cluster = row.Cluster
		if row.Voters == nobody { // it was done before
			return nil
		}
		row.LogMs += uint64(max(0, now.UnixMilli()-row.CreatedMs)) + renewed
		return tx.Model(&birth{}).Where("one = 1").Updates(map[string]any{"voters": nobody, "log_ms": row.LogMs}).Error
	})
	if err != nil {
		return "", fmt.Errorf("gormstore: bootstrap record: %w", err)
	}
	return cluster, nil
}
