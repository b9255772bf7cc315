package gormstore

import (
	"context"
	"fmt"
	"math"
	"strings"
	"time"

	"github.com/pressly/goose/v3"
	"gorm.io/gorm"

	"teahouse/pkg/store"
)

// AuditStore has the log of operators' requests.
type AuditStore struct{ *connection }

// auditEntry is an audit log entry.
type auditEntry struct {
	ID      int64 `gorm:"primaryKey"`
	Cluster string
	AtMs    int64
	Who     string
	Origin  string
	What    string
	Outcome string
	Detail  string
	Nonce   *int64
}

func (auditEntry) TableName() string { return "deeds" }

// maxAuditText limits each text of an entry, in characters, to match the table's columns.
const maxAuditText = 250

// Note stores deeds in one transaction, except those whose nonce is stored already. Long texts are cut.
// It uses raw SQL: gorm's insert would return the new ids, which costs SQLite as much as the insert,
// and its way to skip duplicates needs the privilege to change entries.
func (s *AuditStore) Note(ctx context.Context, deeds ...store.Deed) error {
	if len(deeds) == 0 {
		return nil
	}
	insert := "INSERT IGNORE"
	if s.dialect.goose == goose.DialectSQLite3 {
		insert = "INSERT OR IGNORE"
	}
	const row = "(?, ?, ?, ?, ?, ?, ?, NULLIF(?, 0))"
	insert += " INTO deeds (cluster, at_ms, who, origin, what, outcome, detail, nonce) VALUES " + row + strings.Repeat(", "+row, len(deeds)-1)
	var values []any
	for _, d := range deeds {
		values = append(values, d.Cluster, d.At.UnixMilli(), cut(d.Who), cut(d.From), cut(d.What), d.Outcome, cut(d.Detail), d.Nonce)
	}
	if err := s.write(ctx, func(tx *gorm.DB) error { return tx.Exec(insert, values...).Error }); err != nil {
		return fmt.Errorf("gormstore: audit log entry of %s: %w", deeds[0].Who, err)
	}
	return nil
}

func cut(text string) string {
	if runes := []rune(text); len(runes) > maxAuditText {
		return string(runes[:maxAuditText-1]) + "…"
	}
	return text
}

// Noted lists at most limit deeds of a cluster with ids below before, newest first; before 0 = from the newest on.
func (s *AuditStore) Noted(ctx context.Context, cluster string, before uint64, limit int) (all []store.Deed, err error) {
	if before == 0 || before > math.MaxInt64 {
		before = math.MaxInt64
	}
	var rows []auditEntry
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("cluster = ? AND id < ?", cluster, int64(before)).Order("id DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: audit log: %w", err)
	}
	for _, r := range rows {
		all = append(all, store.Deed{
			ID: uint64(r.ID), Cluster: r.Cluster, At: time.UnixMilli(r.AtMs).UTC(), Who: r.Who, From: r.Origin, What: r.What, Outcome: r.Outcome, Detail: r.Detail,
		})
	}
	return all, nil
}
