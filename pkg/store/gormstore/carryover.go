package gormstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"gorm.io/gorm"
)

// CarryoverStore has the part of the coordinator's state that must survive a restore.
type CarryoverStore struct {
	*connection
	marks *MarkStore
}

// Names of the rows in the table marks that store a Carryover.
const (
	levelMark       = "cluster:level"
	manualMark      = "cluster:manual_admission" // 1 or 0
	certificateMark = "cluster:revoked:"         // followed by the serial number
)

// TokenKeyMarks begins the names of the marks that hold the public keys of session tokens, in base64url.
const TokenKeyMarks = "token_key:"

// The values of those marks. If a backup and the database that it replaces differ, the higher one counts.
const (
	TokenKeyInUse     = 1 + iota // a gateway or a node has it in its file
	TokenKeyInherited            // its files were lost, and gateways get it from the nodes
	TokenKeyWithdrawn
)

// revisionMark names the mark that every change of the table carryover sets to a random number.
const revisionMark = "carryover_revision"

// Carryover is the safeguards that a restored cluster begins with. The other settings are in a Carried row.
type Carryover struct {
	Level           uint32 // the cluster version; 0 = not saved
	ManualAdmission bool
	Revoked         map[string]int64 // the expiry of each revoked certificate in Unix seconds, by serial number
}

// SaveCarryover replaces the saved level and admission mode, and adds to the revoked certificates.
func (s *CarryoverStore) SaveCarryover(ctx context.Context, c Carryover) error {
	marks := []mark{{levelMark, int64(c.Level)}, {manualMark, 0}}
	if c.ManualAdmission {
		marks[1].Reached = 1
	}
	for _, serial := range slices.Sorted(maps.Keys(c.Revoked)) {
		marks = append(marks, mark{certificateMark + serial, c.Revoked[serial]})
	}
	return s.marks.setMarks(ctx, marks...)
}

// Carryover returns what SaveCarryover has saved, including the certificates that have expired.
func (s *CarryoverStore) Carryover(ctx context.Context) (Carryover, error) {
	var marks []mark
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Where("name > ? AND name < ?", "cluster:", "cluster;").Find(&marks).Error // all names with the prefix "cluster:", because ';' follows ':'
	})
	if err != nil {
		return Carryover{}, fmt.Errorf("gormstore: read the cluster's settings: %w", s.unavailable(err))
	}
	c := Carryover{Revoked: make(map[string]int64)}
	for _, m := range marks {
		switch serial, revoked := strings.CutPrefix(m.Name, certificateMark); {
		case revoked:
			c.Revoked[serial] = m.Reached
		case m.Name == levelMark:
			c.Level = uint32(m.Reached)
		case m.Name == manualMark:
			c.ManualAdmission = m.Reached == 1
		}
	}
	return c, nil
}

// CarriedKey identifies a row of the table carryover.
type CarriedKey struct {
	Kind int   `gorm:"primaryKey;autoIncrement:false"`
	ID   int64 `gorm:"primaryKey;autoIncrement:false"`
}

// Carried is a record of the coordinator's state that a restored cluster gets back. Only the coordinator can read its data.
type Carried struct {
	CarriedKey
	Data []byte
}

// TableName implements gorm's schema.Tabler.
func (Carried) TableName() string { return "carryover" }

// ErrCarryoverChanged means that the carried rows are not those that the caller has read or written last.
var ErrCarryoverChanged = errors.New("the carryover has changed in the database")

// CarryoverRevision identifies the content of the carried rows. Read it before them.
func (s *CarryoverStore) CarryoverRevision(ctx context.Context) (int64, error) {
	return s.marks.Mark(ctx, revisionMark)
}

// Carried lists up to limit rows after a key, in order.
func (s *CarryoverStore) Carried(ctx context.Context, after CarriedKey, limit int) (rows []Carried, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		if err := db.Where("kind = ? AND id > ?", after.Kind, after.ID).Order("id").Limit(limit).Find(&rows).Error; err != nil || len(rows) > 0 {
			return err
		}
		return db.Where("kind > ?", after.Kind).Order("kind, id").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: read the carryover: %w", s.unavailable(err))
	}
	return rows, nil
}

// ChangeCarried stores rows, deletes those without data, and returns the new revision. If the database is not at the given revision,
// it changes nothing and returns ErrCarryoverChanged.
func (s *CarryoverStore) ChangeCarried(ctx context.Context, revision int64, rows []Carried) (int64, error) {
	next := rand.Int64()
	stored := slices.DeleteFunc(slices.Clone(rows), func(r Carried) bool { return r.Data == nil })
	deleted := slices.DeleteFunc(slices.Clone(rows), func(r Carried) bool { return r.Data != nil })
	err := s.write(ctx, func(tx *gorm.DB) error {
		if revision == 0 {
			if err := raise(tx, mark{Name: revisionMark}); err != nil {
				return err
			}
		}
		swap := tx.Model(&mark{}).Where("name = ? AND reached = ?", revisionMark, revision).Update("reached", next)
		if swap.Error != nil || swap.RowsAffected == 0 {
			return cmp.Or(swap.Error, ErrCarryoverChanged)
		}
		for some := range slices.Chunk(deleted, statementRows) {
			keys := anyOf("kind = ? AND id = ?", some, func(r Carried) []any { return []any{r.Kind, r.ID} })
			if err := tx.Where(keys).Delete(&Carried{}).Error; err != nil {
				return err
			}
		}
		return upsertSized(tx, stored, func(r Carried) int { return len(r.Data) })
	})
	if err != nil {
		return 0, fmt.Errorf("gormstore: save the carryover: %w", err)
	}
	return next, nil
}
