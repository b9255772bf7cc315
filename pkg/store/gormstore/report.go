package gormstore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// report is one player's report of another's play at a table.
type report struct {
	Cluster string `gorm:"primaryKey"`
	TableID int64  `gorm:"primaryKey;autoIncrement:false"`
	About   int64  `gorm:"primaryKey;autoIncrement:false"`
	Player  int64  `gorm:"primaryKey;autoIncrement:false"`
	Hand    uint32
	Text    string
	AtMs    int64

	Verdict verdict `gorm:"embedded"`
}

// Report implements game.Reports.
func (s *Store) Report(ctx context.Context, r store.Report) error {
	row := report{r.Cluster, int64(r.Table), int64(r.About), int64(r.By), r.Hand, r.Text, r.At.UnixMilli(), verdict{}}
	err := s.write(ctx, func(tx *gorm.DB) error {
		return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&row).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: report about player %d: %w", r.About, err)
	}
	return nil
}

// Reported lists the reports about a player, oldest first.
func (s *Store) Reported(ctx context.Context, about game.PlayerID) (all []store.Report, err error) {
	var rows []report
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("about = ?", int64(about)).Order("at_ms").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: reports about player %d: %w", about, err)
	}
	for _, r := range rows {
		all = append(all, store.Report{
			Cluster: r.Cluster, Table: game.TableID(r.TableID), Hand: r.Hand, By: game.PlayerID(r.Player), About: about,
			Text: r.Text, At: time.UnixMilli(r.AtMs).UTC(),
		})
	}
	return all, nil
}
