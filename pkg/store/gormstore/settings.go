package gormstore

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"
)

// settingsKey is the row of the table carryover with the cluster's settings. It precedes the rows that Carried lists, so saving
// those leaves it alone.
var settingsKey = CarriedKey{}

// SaveSettings replaces the copy of the cluster's settings.
func (s *CarryoverStore) SaveSettings(ctx context.Context, data []byte) error {
	err := s.write(ctx, func(tx *gorm.DB) error { return upsert(tx, []Carried{{settingsKey, data}}) })
	if err != nil {
		return fmt.Errorf("gormstore: save the nodes' settings: %w", err)
	}
	return nil
}

// Settings returns what SaveSettings has saved, or nil.
func (s *CarryoverStore) Settings(ctx context.Context) ([]byte, error) {
	var row Carried
	err := s.read(ctx, func(db *gorm.DB) error {
		return ignoreNone(db.Where("kind = ? AND id = ?", settingsKey.Kind, settingsKey.ID).Take(&row).Error)
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: read the nodes' settings: %w", s.unavailable(err))
	}
	return row.Data, nil
}

// Target returns the part of a DSN that an open Store cannot reload: the server and the database, without the account.
func Target(dsn string) string {
	address, isMySQL := strings.CutPrefix(dsn, "mysql:")
	c, err := parseMySQL(address)
	if !isMySQL || err != nil {
		return dsn
	}
	return fmt.Sprintf("%s(%s)/%s", c.Net, c.Addr, c.DBName)
}
