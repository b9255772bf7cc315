package gormstore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

// FinishedMatch returns the Players, Summary and Settings of a player's finished match, seen or not, or game.ErrNotFound. The summary
// has no names.
func (s *Store) FinishedMatch(ctx context.Context, cluster string, player game.PlayerID, id game.TableID) (game.MatchResult, error) {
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
		return game.MatchResult{}, fmt.Errorf("gormstore: finished match %v: %w", id, err)
	}
	if len(rows) == 0 || !slices.Contains(players, int64(player)) {
		return game.MatchResult{}, game.ErrNotFound
	}
	r := game.MatchResult{Match: id, Summary: rows[0].Summary, Settings: rows[0].Spec}
	for _, seated := range players {
		r.Players = append(r.Players, game.PlayerID(seated))
	}
	return r, nil
}

// SaveChallengeEvents writes the webhooks of challenges, unless they exist or webhooks are off.
func (s *Store) SaveChallengeEvents(ctx context.Context, cluster string, events []game.ChallengeEvent) error {
	if !s.webhooks.Load() {
		return nil
	}
	return webhookError(s.write(ctx, func(tx *gorm.DB) error { return s.enqueueChallenges(tx, cluster, events, false) }))
}

// enqueueChallenges writes the webhooks of challenges, unless they exist. A challenge that a restore has interrupted may have
// had another outcome before the restore, so its end event lists its own ID in Supersedes, as in enqueueStays.
func (s *Store) enqueueChallenges(tx *gorm.DB, cluster string, events []game.ChallengeEvent, interrupted bool) error {
	var rows []webhook
	var begun []unpairedEvent
	for _, e := range events {
		row := newWebhook(game.ChallengeEnded, cluster, 0, fmt.Sprintf("challenge%d-ended", e.ID), time.Now())
		row.Data = webhookData{WebhookResult: game.WebhookResult{Players: e.Players, Challenge: &e}, Generation: s.Restores().Last().Generation}
		switch {
		case e.Outcome == "":
			begun = append(begun, unpairedEvent{row.EventID, row.TableID, row.Data})
			row.Type, row.EventID = game.ChallengeCreated, eventID(cluster, 0, fmt.Sprintf("challenge%d-created", e.ID))
		case interrupted:
			row.Data.Supersedes = []string{row.EventID}
		}
		rows = append(rows, row)
	}
	return enqueuePaired(tx, rows, begun)
}
