package gormstore

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
)

// SearchPlayers lists accounts with a present or reserved name whose key starts with key, and then other players with a
// stored name that starts with prefix. Players whose whole name is prefix come first.
func (s *Store) SearchPlayers(ctx context.Context, key, prefix string, limit int) (all []game.Listing, err error) {
	var byKey []int64
	var byName []player
	var accounts []account
	var banned []int64
	err = s.read(ctx, func(db *gorm.DB) error {
		if key != "" {
			// An account has up to two keys for each name.
			err := db.Model(&name{}).Where("name_key >= ? AND name_key < ?", key, key+"\U0010FFFF").Order("name_key").Limit(4*limit).Pluck("player", &byKey).Error
			if err != nil {
				return err
			}
		}
		pattern := strings.NewReplacer("!", "!!", "%", "!%", "_", "!_").Replace(prefix) + "%"
		if err := db.Table("players").Select("player, name").Where("name LIKE ? ESCAPE '!'", pattern).Order("LENGTH(name), player").Limit(2 * limit).Find(&byName).Error; err != nil {
			return err
		}
		var bans, guests []player // guests that have settled no hand are missing from the table players
		if err := db.Table("bans").Select("player, name").Where("name LIKE ? ESCAPE '!' AND guest = ?", pattern, true).Limit(limit).Find(&bans).Error; err != nil {
			return err
		}
		if err := db.Table("guests").Select("player, name").Where("name LIKE ? ESCAPE '!'", pattern).Limit(limit).Find(&guests).Error; err != nil {
			return err
		}
		for _, g := range slices.Concat(bans, guests) {
			if !slices.ContainsFunc(byName, func(p player) bool { return p.Player == g.Player }) {
				byName = append(byName, g)
			}
		}
		ids := slices.Clone(byKey)
		for _, p := range byName {
			ids = append(ids, p.Player)
		}
		if len(ids) == 0 {
			return nil
		}
		if banned, err = bannedAmong(db, ids); err != nil {
			return err
		}
		return db.Select("player, name, banned").Where("player IN ?", ids).Order("name_key").Find(&accounts).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: player search: %w", err)
	}
	for _, a := range accounts {
		all = append(all, game.Listing{Player: game.PlayerID(a.Player), Name: a.Name, Account: true, Banned: a.Banned})
	}
	for _, p := range byName {
		if !slices.ContainsFunc(accounts, func(a account) bool { return a.Player == p.Player }) {
			all = append(all, game.Listing{Player: game.PlayerID(p.Player), Name: p.Name, Banned: slices.Contains(banned, p.Player)})
		}
	}
	var whole, longer []game.Listing
	for _, p := range all {
		if strings.EqualFold(p.Name, prefix) {
			whole = append(whole, p)
		} else {
			longer = append(longer, p)
		}
	}
	return append(whole, longer...)[:min(len(all), limit)], nil
}

// TableResults lists the seats of a table's settled hands, by hand and seat.
func (s *Store) TableResults(ctx context.Context, cluster string, table game.TableID) (all []game.SeatResult, err error) {
	var rows []struct {
		Hand              uint32
		Name, Queue       string
		Player            int64
		Score, FinishedMs int64
	}
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Table("settlements").Joins("JOIN scores ON scores.settlement_id = settlements.id").
			Select("hand, name, queue, player, score, finished_ms").
			Where("cluster = ? AND table_id = ?", cluster, int64(table)).Order("hand, seat").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: results of table %v: %w", table, err)
	}
	for _, r := range rows {
		all = append(all, game.SeatResult{
			Hand: r.Hand, Player: game.PlayerID(r.Player), Name: r.Name, Score: r.Score, Queue: r.Queue, Finished: time.UnixMilli(r.FinishedMs).UTC(),
		})
	}
	return all, nil
}

// MutedUntil returns the end of a player's mute; zero = the player is not muted now.
func (s *Store) MutedUntil(ctx context.Context, player game.PlayerID, now time.Time) (until time.Time, err error) {
	var rows []mute
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player = ? AND until_ms > ?", int64(player), now.UnixMilli()).Find(&rows).Error
	})
	if err != nil {
		return until, fmt.Errorf("gormstore: mute of player %d: %w", player, err)
	}
	if len(rows) > 0 {
		until = time.UnixMilli(rows[0].UntilMs).UTC()
	}
	return until, nil
}

// Sanctions lists the audit log's successful actions on a player, newest first. The audit log's size limit bounds the scan.
func (s *Store) Sanctions(ctx context.Context, cluster string, player game.PlayerID, limit int) (all []game.Deed, err error) {
	var actions []string
	for _, verb := range []string{"ban", "unban", "kick", "mute", "unmute", "reset", "remove-name", "remove-messages"} {
		actions = append(actions, fmt.Sprint(verb, " ", uint64(player)))
	}
	var rows []auditEntry
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("cluster = ? AND outcome = 'OK' AND (what IN ? OR what LIKE ? OR what LIKE ?)", cluster, actions,
			fmt.Sprintf("mute %d --for %%", uint64(player)), fmt.Sprintf("ban %d --for %%", uint64(player))).
			Order("id DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: sanctions of player %d: %w", player, err)
	}
	for _, r := range rows {
		all = append(all, game.Deed{ID: uint64(r.ID), Cluster: r.Cluster, At: time.UnixMilli(r.AtMs).UTC(), Who: r.Who, From: r.Origin, What: r.What, Outcome: r.Outcome})
	}
	return all, nil
}
