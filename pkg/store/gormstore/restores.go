package gormstore

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// inDoubtMs covers the transactions that were open when a dump began, and the skew of the nodes' clocks. A dump may hold any
	// subset of the results of its last inDoubtMs, so a restore lists those that it holds in store.Restore.Later, up to maxLater.
	inDoubtMs = 5000
	maxLater  = 500
)

// Restores returns the restores that led to this database, as of the last call of Born or Bear.
func (s *HistoryStore) Restores() store.Restores {
	if all := s.restores.Load(); all != nil {
		return *all
	}
	return nil
}

// recordRestore adds a restore to the bootstrap record of a cluster that starts again, and writes its event. The event waits in the
// outbox while webhooks are off, because a receiver needs it to interpret the generation of later ones.
func recordRestore(tx *gorm.DB, b *birth) error {
	to, err := newestChange(tx)
	if err != nil {
		return err
	}
	to = max(to, b.ExpiredMs)
	recent, err := recentEvents(tx)
	if err != nil {
		return err
	}
	until := to
	if len(recent) > 0 {
		to = max(to, recent[0].storedMs())
		until = max(to-inDoubtMs, b.ExpiredMs)
	}
	previous := b.Restores.Last().Generation
	recent = slices.DeleteFunc(recent, func(e webhook) bool { return !e.isRecord() || e.Data.Generation != previous })
	if len(recent) > maxLater {
		until = max(until, recent[maxLater].storedMs())
	}
	r := store.Restore{Generation: b.LogMs, At: time.UnixMilli(b.CreatedMs).UTC(), To: time.UnixMilli(to).UTC(), Until: time.UnixMilli(until).UTC()}
	for _, e := range recent {
		if e.storedMs() > until {
			r.Later = append(r.Later, e.EventID)
		}
	}
	b.Restores = append(b.Restores, r)
	event := newWebhook(store.ClusterRestored, b.Cluster, 0, fmt.Sprint("restored-", r.Generation), r.At)
	event.Data.Generation = r.Generation
	return tx.Create(&event).Error
}

// newestChange returns the Unix time in milliseconds of the last thing that players or operators are known to have done.
func newestChange(tx *gorm.DB) (newest int64, err error) {
	for _, times := range []string{
		"SELECT created_ms AS ms FROM births",
		"SELECT finished_ms AS ms FROM settlements ORDER BY id DESC LIMIT 1000",
		"SELECT saved_ms AS ms FROM matches WHERE ended_ms = 0",
		"SELECT ended_ms AS ms FROM matches ORDER BY ended_ms DESC LIMIT 1",
		"SELECT created_ms AS ms FROM accounts ORDER BY player DESC LIMIT 1000",
		"SELECT at_ms AS ms FROM deeds ORDER BY id DESC LIMIT 1",
	} {
		var ms int64
		if err := tx.Raw("SELECT COALESCE(MAX(ms), 0) FROM (" + times + ") AS times").Scan(&ms).Error; err != nil {
			return 0, err
		}
		newest = max(newest, ms)
	}
	return newest, nil
}

// recentEvents returns at least the events of the outbox's last inDoubtMs, newest first.
func recentEvents(tx *gorm.DB) (recent []webhook, err error) {
	for before := int64(math.MaxInt64); ; {
		var rows []webhook
		if err := tx.Omit("final_view").Where("id < ?", before).Order("id DESC").Limit(webhookBatch).Find(&rows).Error; err != nil {
			return nil, err
		}
		recent = append(recent, rows...)
		// Rows are numbered in about the order of their times.
		if len(rows) < webhookBatch || rows[0].storedMs() < recent[0].storedMs()-2*inDoubtMs {
			slices.SortFunc(recent, func(a, b webhook) int { return cmp.Compare(b.storedMs(), a.storedMs()) })
			return recent, nil
		}
		before = rows[len(rows)-1].ID
	}
}

// Lost returns the restore that has lost a table: the table is older than that restore, and the database has neither a match of that id
// nor its last hand. Otherwise the error is store.ErrNotFound. A table that has expired, or never existed, can count as lost too.
func (s *HistoryStore) Lost(ctx context.Context, table game.TableID) (store.Restore, error) {
	r, older := s.Restores().After(table)
	if !older {
		return r, store.ErrNotFound
	}
	var traces int64
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Raw("SELECT (SELECT COUNT(*) FROM matches WHERE match_id = @id AND cluster = b.cluster)"+
			" + (SELECT COUNT(*) FROM settlements WHERE cluster = b.cluster AND table_id = @id AND last) FROM births b",
			map[string]any{"id": int64(table)}).Scan(&traces).Error
	})
	switch {
	case err != nil:
		return r, fmt.Errorf("gormstore: look for table %v: %w", table, s.unavailable(err))
	case traces > 0:
		return r, store.ErrNotFound
	}
	return r, nil
}
