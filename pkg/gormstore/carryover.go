package gormstore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"
)

// Names of the rows in the table marks that store a Carryover.
const (
	levelMark       = "cluster:level"
	manualMark      = "cluster:manual_admission" // 1 or 0
	certificateMark = "cluster:revoked:"         // followed by the serial number
)

// Carryover is the part of the coordinator's state that a restored cluster begins with.
type Carryover struct {
	Level           uint32 // the cluster version; 0 = not saved
	ManualAdmission bool
	Revoked         map[string]int64 // the expiry of each revoked certificate in Unix seconds, by serial number
}

// SaveCarryover replaces the saved level and admission mode, and adds to the revoked certificates.
func (s *Store) SaveCarryover(ctx context.Context, c Carryover) error {
	marks := []mark{{levelMark, int64(c.Level)}, {manualMark, 0}}
	if c.ManualAdmission {
		marks[1].Reached = 1
	}
	for _, serial := range slices.Sorted(maps.Keys(c.Revoked)) {
		marks = append(marks, mark{certificateMark + serial, c.Revoked[serial]})
	}
	return s.setMarks(ctx, marks...)
}

// Carryover returns what SaveCarryover has saved, including the certificates that have expired.
func (s *Store) Carryover(ctx context.Context) (Carryover, error) {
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
