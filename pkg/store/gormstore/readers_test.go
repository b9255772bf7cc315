package gormstore

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// These methods read back what the tests have written.

// Reported lists the reports about a player, oldest first.
func (s *ModerationStore) Reported(ctx context.Context, about game.PlayerID) (all []store.Report, err error) {
	var rows []report
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("about = ?", int64(about)).Order("at_ms").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: reports about player %d: %w", about, err)
	}
	for _, r := range rows {
		all = append(all, store.Report{
			Cluster: r.Cluster, Table: game.TableID(r.TableID), Hand: r.Hand, By: game.PlayerID(r.Player), About: about,
			Text: r.Text, At: time.UnixMilli(r.AtMs).UTC(),
		})
	}
	return all, nil
}

// Complaints lists at most limit complaints about a player, newest first.
func (s *ChatStore) Complaints(ctx context.Context, about game.PlayerID, limit int) (all []store.Complaint, err error) {
	var rows []chatReport
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("about = ?", int64(about)).Order("at_ms DESC").Limit(limit).Find(&rows).Error
	})
	for _, r := range rows {
		c := store.Complaint{
			By: game.PlayerID(r.Player), With: game.PlayerID(r.Other), Number: uint64(r.Number), About: about, Text: r.Text, At: time.UnixMilli(r.AtMs).UTC(),
		}
		err = errors.Join(err, json.Unmarshal([]byte(r.Around), &c.Lines))
		all = append(all, c)
	}
	if err != nil {
		return nil, fmt.Errorf("gormstore: complaints about player %d: %w", about, err)
	}
	return all, nil
}

// UnseenMatch returns one of a player's unseen results with its View, or store.ErrNotFound.
func (s *MatchStore) UnseenMatch(ctx context.Context, player game.PlayerID, id game.TableID) (store.MatchResult, error) {
	return s.matchResult(ctx, player, "s.match_id = ? AND s.unseen = ?", int64(id), true)
}
