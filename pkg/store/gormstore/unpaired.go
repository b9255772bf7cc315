package gormstore

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// unpairedEvent is a stay or a challenge that has begun and not ended. It lets the database send the end if the shard or the cluster
// that would have sent it is lost. The outbox cannot tell, because its events expire.
type unpairedEvent struct {
	EventID string `gorm:"primaryKey"` // the ID that the end event will have
	TableID int64
	Data    webhookData `gorm:"serializer:json"` // the data of the event that began the stay or challenge
}

// pairedMark names the mark that stores a restore generation: all stays and challenges of earlier generations have been ended.
const pairedMark = "events_paired"

// enqueuePaired writes the start and end events of challenges and of stays at open tables to the outbox, unless they exist. begun has
// a row for each start event, which records that its end event is still due.
func enqueuePaired(tx *gorm.DB, events []webhook, begun []unpairedEvent) error {
	if err := tx.Clauses(clause.OnConflict{DoNothing: true}).CreateInBatches(&events, statementRows).Error; err != nil {
		return err
	}
	if len(begun) > 0 {
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).CreateInBatches(&begun, statementRows).Error; err != nil {
			return err
		}
	}
	var ended []string
	for _, e := range events {
		if e.Type == store.PlayerLeft || e.Type == store.ChallengeEnded {
			ended = append(ended, e.EventID)
		}
	}
	return forgetUnpaired(tx, ended)
}

func forgetUnpaired(tx *gorm.DB, ended []string) error {
	for some := range slices.Chunk(ended, webhookBatch) {
		if err := tx.Where("event_id IN ?", some).Delete(&unpairedEvent{}).Error; err != nil {
			return err
		}
	}
	return nil
}

// EndInterrupted writes the ends of the stays and challenges that were open when the cluster was restored, except those of the
// challenges that continue, by id. It is idempotent.
func (s *WebhookStore) EndInterrupted(ctx context.Context, cluster string, continuing map[uint64]bool) error {
	generation := s.history.Restores().Last().Generation
	done, err := s.marks.Mark(ctx, pairedMark)
	if err != nil || uint64(done) >= generation {
		return err
	}
	for after := ""; ; {
		var rows []unpairedEvent
		err := s.read(ctx, func(db *gorm.DB) error {
			return db.Where("event_id > ?", after).Order("event_id").Limit(statementRows).Find(&rows).Error
		})
		if err != nil {
			return webhookError(err)
		}
		if len(rows) == 0 {
			return s.marks.RaiseMark(ctx, pairedMark, int64(generation))
		}
		after = rows[len(rows)-1].EventID
		rows = slices.DeleteFunc(rows, func(e unpairedEvent) bool {
			return e.Data.Generation >= generation || e.Data.Challenge != nil && continuing[e.Data.Challenge.ID]
		})
		if err := s.endUnpaired(ctx, cluster, rows); err != nil {
			return err
		}
	}
}

// endUnpaired writes end events: for each challenge in rows, and for all stays at each table that has a stay in rows. rows is sorted.
func (s *WebhookStore) endUnpaired(ctx context.Context, cluster string, rows []unpairedEvent) error {
	var challenges []store.ChallengeEvent
	var tables []game.TableID
	for _, row := range rows {
		if c := row.Data.Challenge; c != nil {
			c.Outcome = "failed"
			challenges = append(challenges, *c)
		} else {
			tables = append(tables, game.TableID(row.TableID))
		}
	}
	for _, table := range slices.Compact(tables) {
		if err := s.write(ctx, func(tx *gorm.DB) error { return s.endStays(tx, cluster, table) }); err != nil {
			return fmt.Errorf("gormstore: end the stays at table %v: %w", table, err)
		}
	}
	if len(challenges) == 0 {
		return nil
	}
	return webhookError(s.write(ctx, func(tx *gorm.DB) error { return s.enqueueChallenges(tx, cluster, challenges) }))
}
