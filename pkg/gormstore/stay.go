package gormstore

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
)

var _ game.Stays = (*Store)(nil)

// RecordStays implements game.Stays.
func (s *Store) RecordStays(ctx context.Context, cluster string, events []game.StayEvent) error {
	if !s.webhooks.Load() || len(events) == 0 {
		return nil
	}
	if err := s.settle(ctx, func(tx *gorm.DB) error { return s.enqueueStays(tx, cluster, events) }); err != nil {
		return fmt.Errorf("gormstore: players of table %v: %w", events[0].Table, err)
	}
	return nil
}

// enqueueStays writes the webhooks of arrivals and departures, unless they exist. Their ids sort before the round's last event.
func (s *Store) enqueueStays(tx *gorm.DB, cluster string, events []game.StayEvent) error {
	if !s.webhooks.Load() || len(events) == 0 {
		return nil
	}
	rows := make([]webhook, len(events))
	for i, e := range events {
		which := "arr"
		if e.Type == game.PlayerLeft {
			which = "dep"
		}
		rows[i] = newWebhook(e.Type, cluster, e.Table, fmt.Sprint(which, e.Stay.Number), time.Now())
		rows[i].Data.Generation = s.Restores().Last().Generation
		rows[i].Data.WebhookResult = game.WebhookResult{
			Game: e.Game, Queue: e.Queue, Hand: e.Hand, BackendKey: e.BackendKey, Players: []game.PlayerID{e.Player}, Reason: e.Reason, Stay: &e.Stay,
		}
	}
	return tx.Clauses(clause.OnConflict{DoNothing: true}).CreateInBatches(&rows, statementRows).Error
}
