package gormstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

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

// Report implements store.Reports.
func (s *ModerationStore) Report(ctx context.Context, r store.Report) error {
	row := report{r.Cluster, int64(r.Table), int64(r.About), int64(r.By), r.Hand, r.Text, r.At.UnixMilli(), verdict{}}
	err := s.write(ctx, func(tx *gorm.DB) error {
		return tx.Clauses(clause.OnConflict{UpdateAll: true}).Create(&row).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: report about player %d: %w", r.About, err)
	}
	return nil
}
