package gormstore

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// WebhookStore is the outbox of webhook events.
type WebhookStore struct {
	*connection
	history *HistoryStore
	marks   *MarkStore

	enabled    atomic.Bool  // see EnableWebhooks
	turnsAfter atomic.Int64 // see pendingTurns
}

// webhook is an event in the outbox.
type webhook struct {
	ID        int64 `gorm:"primaryKey;autoIncrement"`
	EventID   string
	Type      string
	TableID   int64
	Data      webhookData `gorm:"serializer:json"`
	CreatedMs int64
	State     store.WebhookState
	DueMs     int64
	Attempts  uint32
	Failure   string
	FinalView []byte
}

// webhookData is the JSON of an event. Earlier releases wrote only the result.
type webhookData struct {
	store.WebhookResult
	StoredMs   int64    `json:",omitempty"`
	Generation uint64   `json:",omitempty"`
	Supersedes []string `json:",omitempty"`
}

func (e webhook) storedMs() int64 { return cmp.Or(e.Data.StoredMs, e.CreatedMs) }

// isRecord reports whether a receiver needs to know if the event survived a restore.
func (e webhook) isRecord() bool {
	return e.Type != store.TurnStarted && e.Type != store.DrawOffered && e.Type != store.ClusterRestored
}

// webhookBatch limits the rows that one statement changes.
const webhookBatch = 1000

const (
	// keepDropped is how much longer than a delivered event a dropped one is kept. It matches the default retention of hands.
	keepDropped = 400 * 24 * time.Hour
	// maxDroppedCounted limits the rows that a count of the dropped events reads.
	maxDroppedCounted = 1_000_000
)

// eventPrefix begins the ids of all events of a table.
func eventPrefix(table game.TableID) string { return fmt.Sprintf("evt_%d_", uint64(table)) }

// newWebhook creates an event that is due immediately by any node's clock. Its ID ends in a hash of the
// cluster's ID, because several clusters may share a receiver.
func newWebhook(kind, cluster string, table game.TableID, which string, at time.Time) webhook {
	return webhook{EventID: eventID(cluster, table, which), Type: kind, TableID: int64(table), CreatedMs: at.UnixMilli()}
}

func eventID(cluster string, table game.TableID, which string) string {
	return fmt.Sprintf("%s%s_%.6x", eventPrefix(table), which, sha256.Sum256([]byte(cluster)))
}

// newResult makes the event of a hand or a round. A table that is older than the last restore may have had that result before, in a
// generation that the database has lost. Its event therefore gets another id, and lists the original ids in Supersedes.
func (s *WebhookStore) newResult(kind, cluster string, table game.TableID, which string, at time.Time, r store.WebhookResult) webhook {
	data := webhookData{WebhookResult: r, StoredMs: time.Now().UnixMilli(), Generation: s.history.Restores().Last().Generation}
	if table.Seq() < data.Generation {
		data.Supersedes = []string{eventID(cluster, table, which)}
		if kind != store.HandSettled {
			data.Supersedes = []string{eventID(cluster, table, "end"), eventID(cluster, table, "void")}
		}
		which = fmt.Sprintf("%s-%d", which, data.Generation)
	}
	e := newWebhook(kind, cluster, table, which, at)
	e.Data = data
	return e
}

// EnableWebhooks implements store.Webhooks.
func (s *WebhookStore) EnableWebhooks() { s.StoreEvents(true) }

// StoreEvents turns the outbox on or off, for a node that follows the cluster's setting.
func (s *WebhookStore) StoreEvents(on bool) { s.enabled.Store(on) }

// conclude adds the round's ending and final view to its last event.
func (s *WebhookStore) conclude(e *webhook, ending wirepb.Ending, view []byte, isJSON bool) {
	if ending != wirepb.Ending_ENDING_UNSPECIFIED {
		e.Data.Ending = strings.ToLower(strings.TrimPrefix(ending.String(), "ENDING_"))
	}
	if len(view) > 0 {
		if e.FinalView, e.Data.ViewFormat = view, store.ViewBinary; isJSON {
			e.Data.ViewFormat = store.ViewJSON
		}
	}
	if !s.enabled.Load() {
		e.State, e.DueMs = store.WebhookKept, e.CreatedMs
	}
}

// enqueueResults writes the events of hands that tx settles for the first time.
func (s *WebhookStore) enqueueResults(tx *gorm.DB, hands []*unsettled) error {
	var rows []webhook
	largest, enabled := 4<<10, s.enabled.Load()
	for _, h := range hands {
		if !enabled && h.BackendKey == "" {
			continue
		}
		result := store.WebhookResult{
			Game: h.Game, Mode: h.Mode, Queue: h.Queue, Stake: h.Stake, Hand: h.Key.Hand, Players: h.Players, Scores: h.Scores,
			Teams: h.Teams, BackendKey: h.BackendKey, Drawn: h.Drawn, Rated: h.Counts() && !h.Unrated,
			Pool: h.pool(), CountsForPoints: new(h.Counts()), UnratedReason: h.UnratedReason,
		}
		if enabled {
			rows = append(rows, s.newResult(store.HandSettled, h.Key.Cluster, h.Key.Table, fmt.Sprint(h.Key.Hand), h.Finished, result))
		}
		if h.Last {
			result.Scores, result.Places, result.LostOnTime = h.RoundTotals, h.Places, h.LostOnTime
			result.Resigned, result.Forfeited, result.Moves, result.Ratings = h.Resigned, h.Forfeited, h.Moves, h.ratings
			round := s.newResult(store.RoundEnded, h.Key.Cluster, h.Key.Table, "end", h.Finished, result)
			s.conclude(&round, h.Ending, h.View, h.JSON)
			rows, largest = append(rows, round), max(largest, len(h.View))
		}
	}
	for some := range slices.Chunk(rows, max(1, budget.Record/2/largest)) { // a statement must fit the server's packet
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&some).Error; err != nil {
			return err
		}
	}
	return nil
}

// enqueueVoid writes the event of a table that tx voids or closes. It writes none if the round's last hand is already settled, which
// can happen because the loss of a shard voids its finished tables too.
func (s *WebhookStore) enqueueVoid(tx *gorm.DB, r store.VoidedRound) error {
	if !s.enabled.Load() && r.BackendKey == "" {
		return nil
	}
	var ended int64
	err := tx.Model(&settlement{}).Where("cluster = ? AND table_id = ? AND last", r.Cluster, int64(r.Table)).Count(&ended).Error
	if err != nil || ended > 0 {
		return err
	}
	kind, which, result := store.RoundVoided, "void", store.WebhookResult{BackendKey: r.BackendKey, Reason: r.Reason, Aborted: r.Aborted}
	if r.Closed != nil {
		kind, which, result = store.RoundEnded, "end", *r.Closed
	}
	row := s.newResult(kind, r.Cluster, r.Table, which, time.Now(), result)
	s.conclude(&row, cmp.Or(r.Ending, wirepb.Ending_ENDING_VOIDED), r.View, r.JSON)
	return tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&row).Error
}

// enqueueTurns writes the events of turns, unless they exist. An event's id begins with the match's id and sorts before that of the
// round's last event. It also includes a hash of the table's id, because prompt numbers may repeat at a restored match's new table.
func (s *WebhookStore) enqueueTurns(tx *gorm.DB, cluster string, turns []store.Turn) error {
	if !s.enabled.Load() {
		return nil
	}
	for some := range slices.Chunk(turns, statementRows) {
		rows := make([]webhook, len(some))
		for i, t := range some {
			kind, which := store.TurnStarted, fmt.Sprintf("act%d-%d", t.Seat, t.Prompt)
			data := store.WebhookResult{Game: t.Game, Queue: t.Queue, Hand: t.Hand, BackendKey: t.BackendKey, Players: []game.PlayerID{t.Player}, Seat: t.Seat}
			if t.OfferedBy == 0 {
				data.DeadlineMs = t.Deadline.UnixMilli()
			} else {
				kind, which, data.Players = store.DrawOffered, which+"-draw", append(data.Players, t.OfferedBy)
			}
			rows[i] = newWebhook(kind, fmt.Sprintf("%s/%d", cluster, t.Table), t.Match, which, time.Now())
			rows[i].Data.Generation = s.history.Restores().Last().Generation
			rows[i].Data.WebhookResult = data
		}
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&rows).Error; err != nil {
			return err
		}
	}
	return nil
}

// RoundEvent implements store.Webhooks.
func (s *WebhookStore) RoundEvent(ctx context.Context, table game.TableID) (store.Webhook, error) {
	all, err := s.findWebhooks(ctx, func(db *gorm.DB) *gorm.DB { // the IDs of hand and turn events sort before "end" and "void"
		return db.Where("event_id BETWEEN ? AND ?", eventPrefix(table)+"end", eventPrefix(table)+"~").Order("event_id").Limit(1)
	})
	if len(all) == 0 {
		return store.Webhook{}, cmp.Or(err, store.ErrNotFound)
	}
	return all[0], err
}

func (s *WebhookStore) findWebhooks(ctx context.Context, query func(*gorm.DB) *gorm.DB) (all []store.Webhook, err error) {
	var rows []webhook
	err = s.read(ctx, func(db *gorm.DB) error { return query(db).Find(&rows).Error })
	for _, r := range rows {
		e := store.Webhook{
			Number: uint64(r.ID), ID: r.EventID, Type: r.Type, Table: game.TableID(r.TableID), Result: r.Data.WebhookResult, View: r.FinalView,
			Created: time.UnixMilli(r.CreatedMs).UTC(), State: r.State, Due: time.UnixMilli(r.DueMs).UTC(), Attempts: r.Attempts, Failure: r.Failure,
			Stored: time.UnixMilli(r.storedMs()).UTC(), Generation: r.Data.Generation, Supersedes: r.Data.Supersedes,
		}
		if r.Type == store.ClusterRestored {
			e.Restores = slices.DeleteFunc(slices.Clone(s.history.Restores()), func(r store.Restore) bool { return r.Generation > e.Generation })
		}
		all = append(all, e)
	}
	return all, webhookError(err)
}

// DueWebhooks implements store.Webhooks.
func (s *WebhookStore) DueWebhooks(ctx context.Context, now time.Time, limit int) ([]store.Webhook, error) {
	return s.findWebhooks(ctx, func(db *gorm.DB) *gorm.DB {
		return db.Omit("final_view").Where("state = ? AND due_ms <= ?", store.WebhookPending, now.UnixMilli()).Order("due_ms, id").Limit(limit)
	})
}

// ListWebhooks implements store.Webhooks.
func (s *WebhookStore) ListWebhooks(ctx context.Context, state store.WebhookState, before uint64, limit int) ([]store.Webhook, error) {
	if before == 0 || before > math.MaxInt64 {
		before = math.MaxInt64
	}
	return s.findWebhooks(ctx, func(db *gorm.DB) *gorm.DB {
		return db.Omit("final_view").Where("state = ? AND id < ?", state, int64(before)).Order("id DESC").Limit(limit)
	})
}

// RecordWebhooks implements store.Webhooks.
func (s *WebhookStore) RecordWebhooks(ctx context.Context, now time.Time, attempts []store.Webhook) error {
	var delivered []int64
	var failed []store.Webhook
	for _, a := range attempts {
		if a.Failure == "" {
			delivered = append(delivered, int64(a.Number))
		} else {
			failed = append(failed, a)
		}
	}
	counted := gorm.Expr("attempts + 1")
	return webhookError(s.write(ctx, func(tx *gorm.DB) error {
		for some := range slices.Chunk(failed, statementRows) {
			ids := make([]int64, len(some))
			for i, a := range some {
				ids[i] = int64(a.Number)
			}
			// "+ 0" disables the indexes on state, which would scan all pending events.
			err := tx.Model(&webhook{}).Where("id IN ? AND state + 0 = ?", ids, store.WebhookPending).Updates(map[string]any{
				"attempts": counted,
				"due_ms":   caseOf("id", some, func(a store.Webhook) (int64, any) { return int64(a.Number), a.Due.UnixMilli() }),
				"failure":  caseOf("id", some, func(a store.Webhook) (int64, any) { return int64(a.Number), cut(a.Failure) }),
			}).Error
			if err != nil {
				return err
			}
		}
		if len(delivered) == 0 {
			return nil
		}
		return tx.Model(&webhook{}).Where("id IN ?", delivered).
			Updates(map[string]any{"state": store.WebhookDelivered, "due_ms": now.UnixMilli(), "attempts": counted, "failure": ""}).Error
	}))
}

// WebhookBacklog implements store.Webhooks.
func (s *WebhookStore) WebhookBacklog(ctx context.Context) (b store.WebhookBacklog, err error) {
	err = s.read(ctx, func(db *gorm.DB) error {
		var oldest []int64
		if err := inState(db, store.WebhookPending).Order("id").Limit(1).Pluck("created_ms", &oldest).Error; err != nil {
			return err
		}
		if len(oldest) > 0 {
			b.Oldest = time.UnixMilli(oldest[0]).UTC()
		}
		if err := inState(db, store.WebhookPending).Count(&b.Pending).Error; err != nil {
			return err
		}
		dropped := inState(db, store.WebhookDropped).Select("id").Limit(maxDroppedCounted)
		return db.Table("(?) AS dropped", dropped).Count(&b.Dropped).Error
	})
	return b, webhookError(err)
}

func inState(db *gorm.DB, state store.WebhookState) *gorm.DB {
	return db.Model(&webhook{}).Where("state = ?", state)
}

// DropWebhooks implements store.Webhooks. It never drops the event of a restore.
func (s *WebhookStore) DropWebhooks(ctx context.Context, now time.Time, n int) (dropped int, err error) {
	var ids []int64
	err = s.read(ctx, func(db *gorm.DB) (err error) {
		if ids, err = s.pendingTurns(db, min(n, webhookBatch)); err != nil || len(ids) > 0 {
			return err
		}
		return inState(db, store.WebhookPending).Where("type <> ?", store.ClusterRestored).Order("id").Limit(min(n, webhookBatch)).Pluck("id", &ids).Error
	})
	if err != nil || len(ids) == 0 {
		return 0, webhookError(err)
	}
	err = s.write(ctx, func(tx *gorm.DB) error {
		done := inState(tx, store.WebhookPending).Where("id IN ?", ids).Updates(map[string]any{"state": store.WebhookDropped, "due_ms": now.UnixMilli()})
		dropped = int(done.RowsAffected)
		return done.Error
	})
	return dropped, webhookError(err)
}

// isReminder reports whether an event only notifies players of a turn, a draw offer or a challenge. These are dropped before any result.
func isReminder(kind string) bool {
	return kind == store.TurnStarted || kind == store.DrawOffered || kind == store.ChallengeCreated || kind == store.ChallengeEnded
}

// pendingTurns returns up to limit of the oldest pending reminders (see isReminder). No index has the type, so it scans in pages, and
// s.turnsAfter skips the ids known to hold none. A reminder that is redelivered among those is missed, and dropped by age like a result.
func (s *WebhookStore) pendingTurns(db *gorm.DB, limit int) (ids []int64, err error) {
	for {
		var rows []webhook
		err := inState(db, store.WebhookPending).Select("id, type").Where("id > ?", s.turnsAfter.Load()).Order("id").Limit(webhookBatch).Find(&rows).Error
		for _, r := range rows {
			if isReminder(r.Type) && len(ids) < limit {
				ids = append(ids, r.ID)
			} else if len(ids) == 0 {
				s.turnsAfter.Store(r.ID)
			}
		}
		if err != nil || len(ids) > 0 || len(rows) < webhookBatch {
			return ids, err
		}
	}
}

// ExpireWebhooks implements store.Webhooks.
func (s *WebhookStore) ExpireWebhooks(ctx context.Context, before time.Time, keep int) (deleted int, err error) {
	var ids []int64
	err = s.read(ctx, func(db *gorm.DB) error {
		var newest []int64
		if err := db.Model(&webhook{}).Order("id DESC").Limit(1).Pluck("id", &newest).Error; err != nil || len(newest) == 0 {
			return err
		}
		for _, state := range []store.WebhookState{store.WebhookDelivered, store.WebhookKept} {
			for _, old := range []*gorm.DB{
				inState(db, state).Where("due_ms < ?", before.UnixMilli()), inState(db, state).Where("id <= ?", newest[0]-int64(keep)),
			} {
				if err := old.Limit(webhookBatch).Pluck("id", &ids).Error; err != nil || len(ids) > 0 {
					return err
				}
			}
		}
		return inState(db, store.WebhookDropped).Where("due_ms < ?", before.Add(-keepDropped).UnixMilli()).Limit(webhookBatch).Pluck("id", &ids).Error
	})
	if err == nil && len(ids) > 0 {
		err = s.write(ctx, func(tx *gorm.DB) error {
			old := func() *gorm.DB {
				return tx.Model(&webhook{}).Where("id IN ? AND state <> ?", ids, store.WebhookPending)
			}
			var finished int64
			if err := old().Select("COALESCE(MAX(due_ms), 0)").Scan(&finished).Error; err != nil {
				return err
			}
			if err := tx.Model(&birth{}).Where("one = 1 AND expired_ms < ?", finished).Update("expired_ms", finished).Error; err != nil {
				return err
			}
			var ended []string // release 0.5.0 writes end events without deleting their rows in unpaired_events, so delete those here
			if err := old().Where("type IN ?", []string{store.PlayerLeft, store.ChallengeEnded}).Pluck("event_id", &ended).Error; err != nil {
				return err
			}
			if err := forgetUnpaired(tx, ended); err != nil {
				return err
			}
			done := old().Delete(&webhook{})
			deleted = int(done.RowsAffected)
			return done.Error
		})
	}
	return deleted, webhookError(err)
}

// RedeliverWebhooks implements store.Webhooks.
func (s *WebhookStore) RedeliverWebhooks(ctx context.Context, now time.Time, f store.WebhookFilter, after uint64) (queued int, next uint64, err error) {
	limit := min(cmp.Or(f.Limit, webhookBatch), webhookBatch)
	err = s.write(ctx, func(tx *gorm.DB) error {
		query, id := tx.Select("id, created_ms"), "id"
		since := int64(math.MinInt64)
		switch {
		case f.ID != "":
			query = query.Where("event_id = ?", f.ID)
		case f.Table != 0:
			query = query.Where("event_id BETWEEN ? AND ?", eventPrefix(f.Table), eventPrefix(f.Table)+"~")
			id = "id + 0" // or SQLite would walk all events by id, to save sorting a few
		case !f.Since.IsZero(): // no index covers created_ms, so the batch is filtered below
			since = f.Since.UnixMilli()
		default:
			query = query.Where("state = ?", f.State)
		}
		var rows []webhook
		if err := query.Where(id+" > ?", int64(after)).Order(id).Limit(limit).Find(&rows).Error; err != nil {
			return err
		}
		var ids []int64
		for _, r := range rows {
			if r.CreatedMs >= since {
				ids = append(ids, r.ID)
			}
		}
		queued, next = len(ids), 0
		if len(rows) == limit {
			next = uint64(rows[len(rows)-1].ID)
		}
		if len(ids) == 0 {
			return nil
		}
		return tx.Model(&webhook{}).Where("id IN ?", ids).Updates(map[string]any{"state": store.WebhookPending, "due_ms": now.UnixMilli(), "attempts": 0, "failure": ""}).Error
	})
	return queued, next, webhookError(err)
}

func webhookError(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("gormstore: webhook outbox: %w", err)
}
