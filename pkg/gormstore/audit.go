package gormstore

import (
	"context"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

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
}

func (auditEntry) TableName() string { return "deeds" }

// maxAuditText limits each text of an entry, in characters, to match the table's columns.
const maxAuditText = 250

// A process trims an audit log after every keep/trimShare entries rather than on every write,
// because finding the oldest entry to keep reads all newer ones.
const trimShare = 100

// trimDue counts new entries of a log and reports whether to trim it now. A process's first write always trims.
func (s *Store) trimDue(log string, entries, keep int) bool {
	count, _ := s.noted.LoadOrStore(log, new(atomic.Int64))
	after, every := count.(*atomic.Int64).Add(int64(entries)), int64(max(1, keep/trimShare))
	before := after - int64(entries)
	return before == 0 || before/every != after/every
}

// Note implements game.Deeds. The log may exceed keep by 1% for each process that writes it.
func (s *Store) Note(ctx context.Context, d game.Deed, keep int) error {
	return s.NoteAll(ctx, []game.Deed{d}, keep)
}

// NoteAll is Note for several entries of one cluster, in one transaction.
func (s *Store) NoteAll(ctx context.Context, deeds []game.Deed, keep int) error {
	if len(deeds) == 0 {
		return nil
	}
	first := deeds[0]
	trim := s.trimDue(first.Cluster, len(deeds), keep)
	err := s.write(ctx, func(tx *gorm.DB) error {
		if err := insertAuditEntries(tx, deeds); err != nil || !trim {
			return err
		}
		var old []int64
		err := tx.Model(&auditEntry{}).Where("cluster = ?", first.Cluster).Order("id DESC").Offset(keep).Limit(1).Pluck("id", &old).Error
		if err != nil || len(old) == 0 {
			return err
		}
		return tx.Where("cluster = ? AND id <= ?", first.Cluster, old[0]).Delete(&auditEntry{}).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: audit log entry of %s: %w", first.Who, err)
	}
	return nil
}

// insertAuditEntries uses raw SQL, because gorm's statement would return the new ids, which costs SQLite as much as the insert.
func insertAuditEntries(tx *gorm.DB, deeds []game.Deed) error {
	const row = "(?, ?, ?, ?, ?, ?, ?)"
	var values []any
	for _, d := range deeds {
		values = append(values, d.Cluster, d.At.UnixMilli(), cut(d.Who), cut(d.From), cut(d.What), d.Outcome, cut(d.Detail))
	}
	rows := row + strings.Repeat(", "+row, len(deeds)-1)
	return tx.Exec("INSERT INTO deeds (cluster, at_ms, who, origin, what, outcome, detail) VALUES "+rows, values...).Error
}

func cut(text string) string {
	if runes := []rune(text); len(runes) > maxAuditText {
		return string(runes[:maxAuditText-1]) + "…"
	}
	return text
}

// Noted implements game.Deeds.
func (s *Store) Noted(ctx context.Context, cluster string, before uint64, limit int) (all []game.Deed, err error) {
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
		all = append(all, game.Deed{
			ID: uint64(r.ID), Cluster: r.Cluster, At: time.UnixMilli(r.AtMs).UTC(), Who: r.Who, From: r.Origin, What: r.What, Outcome: r.Outcome, Detail: r.Detail,
		})
	}
	return all, nil
}
