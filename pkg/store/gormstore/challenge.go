package gormstore

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// FinishedMatch returns the Players, Summary and Settings of a player's finished match, seen or not, or store.ErrNotFound. The summary
// has no names.
func (s *MatchStore) FinishedMatch(ctx context.Context, cluster string, player game.PlayerID, id game.TableID) (store.MatchResult, error) {
	var rows []match
	var players []int64
	err := s.read(ctx, func(db *gorm.DB) error {
		const ofMatch = "match_id = ? AND cluster = ?"
		if err := db.Select("spec", "summary").Where(ofMatch+" AND ended_ms <> 0", int64(id), cluster).Find(&rows).Error; err != nil {
			return err
		}
		return db.Model(&matchSeat{}).Where(ofMatch, int64(id), cluster).Order("seat").Pluck("player", &players).Error
	})
	if err != nil {
		return store.MatchResult{}, fmt.Errorf("gormstore: finished match %v: %w", id, err)
	}
	if len(rows) == 0 || !slices.Contains(players, int64(player)) {
		return store.MatchResult{}, store.ErrNotFound
	}
	r := store.MatchResult{Match: id, Summary: rows[0].Summary, Settings: rows[0].Spec}
	for _, seated := range players {
		r.Players = append(r.Players, game.PlayerID(seated))
	}
	return r, nil
}

// SaveChallengeEvents writes the webhooks of challenges, unless they exist or webhooks are off.
func (s *WebhookStore) SaveChallengeEvents(ctx context.Context, cluster string, events []store.ChallengeEvent) error {
	if !s.enabled.Load() {
		return nil
	}
	return webhookError(s.write(ctx, func(tx *gorm.DB) error { return s.enqueueChallenges(tx, cluster, events) }))
}

// enqueueChallenges writes the webhooks of challenges, unless they exist. A challenge that is older than a restore may have
// had another outcome before it, so its end event lists its own ID in Supersedes, as in enqueueStays.
func (s *WebhookStore) enqueueChallenges(tx *gorm.DB, cluster string, events []store.ChallengeEvent) error {
	var rows []webhook
	var begun []unpairedEvent
	for _, e := range events {
		row := newWebhook(store.ChallengeEnded, cluster, 0, fmt.Sprintf("challenge%d-ended", e.ID), time.Now())
		row.Data = webhookData{WebhookResult: store.WebhookResult{Players: e.Players, Challenge: &e}, Generation: s.history.Restores().Last().Generation}
		if e.Outcome == "" {
			begun = append(begun, unpairedEvent{row.EventID, row.TableID, row.Data})
			row.Type, row.EventID = store.ChallengeCreated, eventID(cluster, 0, fmt.Sprintf("challenge%d-created", e.ID))
		}
		rows = append(rows, row)
	}
	if err := supersedeOlder(tx, rows, s.history.Restores().Last().Generation); err != nil {
		return err
	}
	return enqueuePaired(tx, rows, begun)
}

// supersedeOlder makes each end event supersede itself if an earlier generation than this one has written its start event.
func supersedeOlder(tx *gorm.DB, events []webhook, generation uint64) error {
	if generation == 0 {
		return nil
	}
	for some := range slices.Chunk(events, statementRows) {
		byID := make(map[string]*webhook)
		for i := range some {
			byID[some[i].EventID] = &some[i]
		}
		var starts []unpairedEvent
		if err := tx.Where("event_id IN ?", slices.Sorted(maps.Keys(byID))).Find(&starts).Error; err != nil {
			return err
		}
		for _, start := range starts {
			if start.Data.Generation < generation {
				byID[start.EventID].Data.Supersedes = []string{start.EventID}
			}
		}
	}
	return nil
}
