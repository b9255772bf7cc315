package gormstore

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// MarkStore has named numbers, such as the progress of a background job.
type MarkStore struct{ *connection }

// mark is a named integer, such as the progress of a background task or a cluster setting.
type mark struct {
	Name    string `gorm:"primaryKey"`
	Reached int64
}

// Mark returns the highest value that RaiseMark has stored under a name, or 0.
func (s *MarkStore) Mark(ctx context.Context, name string) (int64, error) {
	var row mark
	err := s.read(ctx, func(db *gorm.DB) error { return ignoreNone(db.Where("name = ?", name).Take(&row).Error) })
	if err != nil {
		return 0, fmt.Errorf("gormstore: read mark %s: %w", name, err)
	}
	return row.Reached, nil
}

// Marks returns the values of all names that begin with a prefix, which must end in a colon.
func (s *MarkStore) Marks(ctx context.Context, prefix string) (map[string]int64, error) {
	var rows []mark
	end := prefix[:len(prefix)-1] + ";" // ';' follows ':'
	if err := s.read(ctx, func(db *gorm.DB) error { return db.Where("name > ? AND name < ?", prefix, end).Find(&rows).Error }); err != nil {
		return nil, fmt.Errorf("gormstore: read marks %s: %w", prefix, s.unavailable(err))
	}
	all := make(map[string]int64, len(rows))
	for _, row := range rows {
		all[row.Name] = row.Reached
	}
	return all, nil
}

// SaveMarks stores values in one transaction: those of replace in any case, and those of higher unless a higher one is stored.
func (s *MarkStore) SaveMarks(ctx context.Context, replace, higher map[string]int64) error {
	if len(replace)+len(higher) == 0 {
		return nil
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		for _, m := range sortedMarks(higher) {
			if err := raise(tx, m); err != nil {
				return err
			}
		}
		if len(replace) == 0 {
			return nil
		}
		return replaceMarks(tx, sortedMarks(replace)...)
	})
	if err != nil {
		return fmt.Errorf("gormstore: save marks: %w", err)
	}
	return nil
}

// sortedMarks puts marks in the order in which transactions lock them.
func sortedMarks(values map[string]int64) (marks []mark) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		marks = append(marks, mark{name, values[name]})
	}
	return marks
}

// RaiseMark stores a value under a name, unless a higher one is stored.
func (s *MarkStore) RaiseMark(ctx context.Context, name string, value int64) error {
	if err := s.write(ctx, func(tx *gorm.DB) error { return raise(tx, mark{name, value}) }); err != nil {
		return fmt.Errorf("gormstore: raise mark %s: %w", name, err)
	}
	return nil
}

// setMarks stores values, also if they are lower than the stored ones.
func (s *MarkStore) setMarks(ctx context.Context, marks ...mark) error {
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
