package gormstore

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// mark is a named integer, such as the progress of a background task or a cluster setting.
type mark struct {
	Name    string `gorm:"primaryKey"`
	Reached int64
}

// Mark returns the highest value that RaiseMark has stored under a name, or 0.
func (s *Store) Mark(ctx context.Context, name string) (int64, error) {
	var row mark
	err := s.read(ctx, func(db *gorm.DB) error { return ignoreNone(db.Where("name = ?", name).Take(&row).Error) })
	if err != nil {
		return 0, fmt.Errorf("gormstore: read mark %s: %w", name, err)
	}
	return row.Reached, nil
}

// RaiseMark stores a value under a name, unless a higher one is stored.
func (s *Store) RaiseMark(ctx context.Context, name string, value int64) error {
	if err := s.write(ctx, func(tx *gorm.DB) error { return raise(tx, mark{name, value}) }); err != nil {
		return fmt.Errorf("gormstore: raise mark %s: %w", name, err)
	}
	return nil
}

// setMarks stores values, also if they are lower than the stored ones.
func (s *Store) setMarks(ctx context.Context, marks ...mark) error {
	if err := s.write(ctx, func(tx *gorm.DB) error { return replaceMarks(tx, marks...) }); err != nil {
		return fmt.Errorf("gormstore: set mark %s: %w", marks[0].Name, err)
	}
	return nil
}

func replaceMarks(tx *gorm.DB, marks ...mark) error {
	replace := clause.OnConflict{Columns: []clause.Column{{Name: "name"}}, DoUpdates: clause.AssignmentColumns([]string{"reached"})}
	return tx.Clauses(replace).Create(&marks).Error
}

func raise(tx *gorm.DB, m mark) error {
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&m).Error; err != nil {
		return err
	}
	return tx.Model(&mark{}).Where("name = ? AND reached < ?", m.Name, m.Reached).Update("reached", m.Reached).Error
}
