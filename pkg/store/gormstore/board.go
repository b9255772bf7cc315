package gormstore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// StandingStore has what the leaderboards show.
type StandingStore struct{ *connection }

// Changed implements store.Standings.
func (s *StandingStore) Changed(ctx context.Context, limit int) (changed []store.Changed, err error) {
	var rows []changedPlayer
	err = s.read(ctx, func(db *gorm.DB) error { return db.Order("player").Limit(limit).Find(&rows).Error })
	if err != nil {
		return nil, fmt.Errorf("gormstore: changed players: %w", err)
	}
	for _, r := range rows {
		changed = append(changed, store.Changed{Player: game.PlayerID(r.Player), Number: r.Settlement})
	}
	return changed, nil
}

// Shown implements store.Standings.
func (s *StandingStore) Shown(ctx context.Context, changed []store.Changed) error {
	if len(changed) == 0 {
		return nil
	}
	var pairs [][]any
	ids := make([]int64, len(changed))
	for i, c := range changed {
		ids[i] = int64(c.Player)
		pairs = append(pairs, []any{int64(c.Player), c.Number})
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		// MariaDB does not use the primary key for the second condition, so the first one supplies it.
		return tx.Where("player IN ? AND (player, settlement) IN ?", ids, pairs).Delete(&changedPlayer{}).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: shown players: %w", err)
	}
	return nil
}

// Standings implements store.Standings. Banned players and the guests of load tests have none, which keeps them off the leaderboards.
func (s *StandingStore) Standings(ctx context.Context, players []game.PlayerID, since int) ([]store.Standing, error) {
	var totals []player
	var skills []skill
	var gains []gain
	var banned []int64
	ids := signed(players)
	err := s.read(ctx, func(db *gorm.DB) (err error) {
		if banned, err = bannedAmong(db, ids); err != nil {
			return err
		}
		if err := db.Where("player IN ?", ids).Order("player").Find(&totals).Error; err != nil {
			return err
		}
		if err := db.Where("player IN ?", ids).Find(&skills).Error; err != nil {
			return err
		}
		return db.Where("player IN ? AND (day = 0 OR day >= ?)", ids, since).Find(&gains).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: standings: %w", err)
	}
	totals = slices.DeleteFunc(totals, func(p player) bool { return store.IsLoadTest(p.Name) || slices.Contains(banned, p.Player) })
	all := make([]store.Standing, len(totals))
	at := make(map[int64]*store.Standing, len(totals))
	for i, p := range totals {
		all[i] = store.Standing{Player: game.PlayerID(p.Player), Gains: []store.Gain{{Score: p.Score}}}
		at[p.Player] = &all[i]
	}
	for _, r := range skills {
		if p := at[r.Player]; p != nil {
			p.Skills = append(p.Skills, store.Skill{Mode: r.Mode, Rating: r.rating().Shown(), Reached: time.UnixMilli(r.ReachedMs)})
		}
	}
	for _, r := range gains {
		p := at[r.Player]
		if p == nil {
			continue
		}
		reached := time.UnixMilli(r.ReachedMs)
		if total := &p.Gains[0]; reached.After(total.Reached) {
			total.Reached = reached
		}
		p.Gains = append(p.Gains, store.Gain{Mode: r.Mode, Day: int(r.Day), Score: r.Score, Reached: reached})
	}
	return all, nil
}

// Ranked implements store.Standings.
func (s *StandingStore) Ranked(ctx context.Context, after game.PlayerID, limit int) ([]game.PlayerID, error) {
	var found []int64
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&player{}).Where("player > ?", int64(after)).Order("player").Limit(limit).Pluck("player", &found).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: ranked players: %w", err)
	}
	players := make([]game.PlayerID, len(found))
	for i, id := range found {
		players[i] = game.PlayerID(id)
	}
	return players, nil
}

// Names implements store.Standings.
func (s *StandingStore) Names(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]string, error) {
	var rows []player
	var accounts []account // for players who have no totals yet
	var guests []guest     // for guests who have no totals yet
	err := s.read(ctx, func(db *gorm.DB) error {
		if err := db.Select("player, name").Where("player IN ?", signed(players)).Find(&rows).Error; err != nil || len(rows) == len(players) {
			return err
		}
		if err := db.Where("player IN ?", signed(players)).Find(&guests).Error; err != nil {
			return err
		}
		return db.Select("player, name").Where("player IN ?", signed(players)).Find(&accounts).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: names: %w", err)
	}
	names := make(map[game.PlayerID]string, len(players))
	for _, g := range guests {
		names[game.PlayerID(g.Player)] = g.Name
	}
	for _, r := range rows {
		names[game.PlayerID(r.Player)] = r.Name
	}
	for _, a := range accounts {
		names[game.PlayerID(a.Player)] = a.Name
	}
	return names, nil
}

// signed converts IDs to the signed integers that the tables store.
func signed[ID ~uint64](players []ID) []int64 {
	ids := make([]int64, len(players))
	for i, p := range players {
		ids[i] = int64(p)
	}
	return ids
}
