package gormstore

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// SearchPlayers lists accounts with a present or reserved name whose key starts with key, and then other players with a
// stored name that starts with prefix. Players whose whole name is prefix come first.
func (s *ModerationStore) SearchPlayers(ctx context.Context, key, prefix string, limit int) (all []store.Listing, err error) {
	var byKey []int64
	var byName []player
	var accounts []account
	var banned []int64
	err = s.read(ctx, func(db *gorm.DB) error {
		if byKey, err = holders(db, key, limit); err != nil {
			return err
		}
		pattern := strings.NewReplacer("!", "!!", "%", "!%", "_", "!_").Replace(prefix) + "%"
		order := "name, player" // that of the index, which has a whole name before the longer ones
		if db.Name() == "sqlite" {
			order = "name COLLATE NOCASE, player"
		}
		// Guests that have settled no hand are missing from the table players. An account's ban may have an outdated name.
		const guestsBan = "(SELECT guest FROM bans b WHERE b.player = bans.player)" // MariaDB follows the index only if that has all columns
		for _, from := range [][2]string{{"players", "TRUE"}, {"bans", guestsBan}, {"guests", "TRUE"}} {
			var rows []struct {
				Row     player `gorm:"embedded"`
				Current bool
			}
			err := db.Table(from[0]).Select("player, name, "+from[1]+" AS `current`").Where("name LIKE ? ESCAPE '!'", pattern).Order(order).Limit(limit).Find(&rows).Error
			if err != nil {
				return err
			}
			for _, r := range rows {
				if r.Current && !slices.ContainsFunc(byName, func(p player) bool { return p.Player == r.Row.Player }) {
					byName = append(byName, r.Row)
				}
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
		all = append(all, store.Listing{Player: game.PlayerID(a.Player), Name: a.Name, Account: true, Banned: a.Banned})
	}
	for _, p := range byName {
		if !slices.ContainsFunc(accounts, func(a account) bool { return a.Player == p.Player }) {
			all = append(all, store.Listing{Player: game.PlayerID(p.Player), Name: p.Name, Banned: slices.Contains(banned, p.Player)})
		}
	}
	var whole, longer []store.Listing
	for _, p := range all {
		if strings.EqualFold(p.Name, prefix) {
			whole = append(whole, p)
		} else {
			longer = append(longer, p)
		}
	}
	return append(whole, longer...)[:min(len(all), limit)], nil
}

// holders returns the first limit accounts that hold a name whose key starts with prefix.
func holders(db *gorm.DB, prefix string, limit int) (players []int64, err error) {
	perPage := 4 * limit // an account has up to two keys for each of its present and reserved names
	for from, more := prefix, prefix != ""; more; {
		var rows []name
		if err := db.Where("name_key >= ? AND name_key < ?", from, prefix+"\U0010FFFF").Order("name_key").Limit(perPage).Find(&rows).Error; err != nil {
			return nil, err
		}
		for _, r := range rows {
			if len(players) < limit && !slices.Contains(players, r.Player) {
				players = append(players, r.Player)
			}
			from = r.NameKey
		}
		more = len(rows) == perPage && len(players) < limit
	}
	return players, nil
}

// TableResults lists the seats of a table's settled hands, by hand and seat.
func (s *ModerationStore) TableResults(ctx context.Context, cluster string, table game.TableID) (all []store.SeatResult, err error) {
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
		all = append(all, store.SeatResult{
			Hand: r.Hand, Player: game.PlayerID(r.Player), Name: r.Name, Score: r.Score, Queue: r.Queue, Finished: time.UnixMilli(r.FinishedMs).UTC(),
		})
	}
	return all, nil
}

// MutedUntil returns the end of a player's mute; zero = the player is not muted now.
func (s *ChatStore) MutedUntil(ctx context.Context, player game.PlayerID, now time.Time) (until time.Time, err error) {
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

// Sanctions lists the audit log's successful actions on a player, newest first.
func (s *ModerationStore) Sanctions(ctx context.Context, cluster string, player game.PlayerID, limit int) (all []store.Deed, err error) {
	var actions []string
	for _, verb := range []string{"ban", "unban", "kick", "mute", "unmute", "reset", "remove-name", "remove-messages"} {
		actions = append(actions, fmt.Sprint(verb, " ", uint64(player)))
	}
	muteFor, banFor := fmt.Sprintf("mute %d --for ", uint64(player)), fmt.Sprintf("ban %d --for ", uint64(player))
	var rows []auditEntry
	err = s.read(ctx, func(db *gorm.DB) error {
		// COALESCE keeps the planner off the index of the whole log.
		return db.Where("COALESCE(cluster, '') = ? AND outcome = 'OK'", cluster).
			Where("what IN ? OR what BETWEEN ? AND ? OR what BETWEEN ? AND ?", actions, muteFor+"0", muteFor+"z", banFor+"0", banFor+"z").
			Order("at_ms DESC, id DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: sanctions of player %d: %w", player, err)
	}
	for _, r := range rows {
		all = append(all, store.Deed{ID: uint64(r.ID), Cluster: r.Cluster, At: time.UnixMilli(r.AtMs).UTC(), Who: r.Who, From: r.Origin, What: r.What, Outcome: r.Outcome})
	}
	return all, nil
}
