package gormstore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// MatchStore has the checkpoints, results and chat of correspondence matches.
type MatchStore struct {
	*connection
	chat     *ChatStore
	webhooks *WebhookStore
}

// match is a correspondence match. Its row lock orders checkpoints and the end. After the end, the row blocks late checkpoints.
type match struct {
	MatchID int64  `gorm:"primaryKey;autoIncrement:false"`
	Cluster string `gorm:"primaryKey"`
	TableID int64  // the table that wrote the last checkpoint
	Changes int64
	Parts   int
	SavedMs int64
	EndedMs int64  // 0 = it is open
	Spec    []byte // of an open match: as in store.Checkpoint; of a finished one: store.MatchResult.Settings

	Summary, FinalView []byte // without the players' names
}

// checkpointPart is a piece of the state of an open match. A whole state can exceed a MEDIUMBLOB and the server's packet.
type checkpointPart struct {
	MatchID int64  `gorm:"primaryKey;autoIncrement:false"`
	Cluster string `gorm:"primaryKey"`
	Part    int    `gorm:"primaryKey;autoIncrement:false"`
	Data    []byte
}

const partBytes = 1 << 20

// lockMatches returns the rows of matches without their blobs, and creates empty ones for new matches. ids must be sorted, so that
// transactions cannot deadlock.
func (s *connection) lockMatches(tx *gorm.DB, cluster string, ids []int64) (map[int64]match, error) {
	rows := make([]match, len(ids))
	for i, id := range ids {
		rows[i] = match{MatchID: id, Cluster: cluster}
	}
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&rows).Error; err != nil {
		return nil, err
	}
	query := tx.Omit("spec", "summary", "final_view").Where("match_id IN ? AND cluster = ?", ids, cluster).Order("match_id")
	if s.dialect.rowLocks {
		query = query.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate})
	}
	var stored []match
	err := query.Find(&stored).Error
	byID := make(map[int64]match, len(stored))
	for _, m := range stored {
		byID[m.MatchID] = m
	}
	return byID, err
}

// SaveMatches implements store.Checkpoints. It does not use the connections that are reserved for settlement.
func (s *MatchStore) SaveMatches(ctx context.Context, cluster string, checkpoints []store.Checkpoint, turns []store.Turn) (superseded []game.TableID, err error) {
	checkpoints = slices.Clone(checkpoints)
	slices.SortFunc(checkpoints, func(a, b store.Checkpoint) int {
		return cmp.Or(cmp.Compare(int64(a.Match), int64(b.Match)), cmp.Compare(b.Changes, a.Changes))
	})
	for _, c := range checkpoints {
		if c.Changes == 0 || len(c.State) == 0 {
			return nil, fmt.Errorf("gormstore: the checkpoint of match %v is empty", c.Match)
		}
	}
	err = s.write(ctx, func(tx *gorm.DB) error {
		superseded = nil // the transaction may run again
		silent := make(map[game.TableID]bool)
		for some := range slices.Chunk(checkpoints, statementRows) {
			stored, err := s.storeCheckpoints(tx, cluster, some)
			if err != nil {
				return err
			}
			for _, c := range some {
				m := stored[int64(c.Match)]
				if m.TableID != int64(c.Table) {
					superseded = append(superseded, c.Table)
				}
				silent[c.Table] = m.TableID != int64(c.Table) || m.EndedMs != 0
			}
		}
		return s.webhooks.enqueueTurns(tx, cluster, slices.DeleteFunc(slices.Clone(turns), func(t store.Turn) bool { return silent[t.Table] }))
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: save correspondence matches: %w", err)
	}
	return superseded, nil
}

// storeCheckpoints writes the checkpoints that are newer than the stored ones, and returns the matches as they are afterwards.
func (s *MatchStore) storeCheckpoints(tx *gorm.DB, cluster string, checkpoints []store.Checkpoint) (map[int64]match, error) {
	var ids []int64
	for _, c := range checkpoints {
		ids = append(ids, int64(c.Match))
	}
	stored, err := s.lockMatches(tx, cluster, slices.Compact(ids))
	if err != nil {
		return nil, err
	}
	var rows, shrunk []match
	var parts []checkpointPart
	for _, c := range checkpoints {
		old := stored[int64(c.Match)]
		if old.EndedMs != 0 || old.Changes >= int64(c.Changes) {
			continue
		}
		m := match{MatchID: int64(c.Match), Cluster: cluster, TableID: int64(c.Table), Changes: int64(c.Changes), SavedMs: c.Saved.UnixMilli(), Spec: c.Spec}
		for data := range slices.Chunk(c.State, partBytes) {
			parts = append(parts, checkpointPart{m.MatchID, cluster, m.Parts, data})
			m.Parts++
		}
		if m.Parts < old.Parts {
			shrunk = append(shrunk, m)
		}
		rows, stored[m.MatchID] = append(rows, m), m
	}
	if err := dropParts(tx, shrunk...); err != nil {
		return nil, err
	}
	if err := upsertSized(tx, rows, func(m match) int { return len(m.Spec) }); err != nil {
		return nil, err
	}
	return stored, upsertSized(tx, parts, func(p checkpointPart) int { return len(p.Data) })
}

// dropParts deletes the parts that matches have beyond their number of Parts.
func dropParts(tx *gorm.DB, matches ...match) error {
	if len(matches) == 0 {
		return nil
	}
	surplus := anyOf("match_id = ? AND cluster = ? AND part >= ?", matches, func(m match) []any { return []any{m.MatchID, m.Cluster, m.Parts} })
	return tx.Where(surplus).Delete(&checkpointPart{}).Error
}

func (m match) checkpoint() store.Checkpoint {
	return store.Checkpoint{
		Match: game.TableID(m.MatchID), Table: game.TableID(m.TableID), Changes: uint64(m.Changes), Saved: time.UnixMilli(m.SavedMs).UTC(), Spec: m.Spec,
	}
}

// OpenMatches implements store.Checkpoints.
func (s *MatchStore) OpenMatches(ctx context.Context, cluster string, after game.TableID, limit int) (open []store.Checkpoint, err error) {
	var rows []match
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("ended_ms = 0 AND match_id > ? AND cluster = ?", int64(after), cluster).Order("match_id").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: list open correspondence matches: %w", err)
	}
	for _, m := range rows {
		open = append(open, m.checkpoint())
	}
	return open, nil
}

// Checkpoint implements store.Checkpoints. One statement reads all parts, so they belong to the same checkpoint.
func (s *MatchStore) Checkpoint(ctx context.Context, cluster string, id game.TableID) (store.Checkpoint, error) {
	var rows []struct {
		Match match `gorm:"embedded"`
		Part  int
		Data  []byte
	}
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Raw("SELECT m.match_id, table_id, changes, parts, saved_ms, spec, part, data FROM matches m "+
			"JOIN checkpoint_parts p ON p.match_id = m.match_id AND p.cluster = m.cluster WHERE m.match_id = ? AND m.cluster = ? ORDER BY part",
			int64(id), cluster).Find(&rows).Error
	})
	switch {
	case err != nil:
	case len(rows) == 0:
		err = store.ErrNotFound
	case len(rows) != rows[0].Match.Parts:
		err = fmt.Errorf("the database has %d of its %d parts", len(rows), rows[0].Match.Parts)
	}
	if err != nil {
		return store.Checkpoint{}, fmt.Errorf("gormstore: checkpoint of match %v: %w", id, err)
	}
	c := rows[0].Match.checkpoint()
	for _, r := range rows {
		c.State = append(c.State, r.Data...)
	}
	return c, nil
}
