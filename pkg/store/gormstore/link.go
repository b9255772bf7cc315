package gormstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// LinkStore has the links that share hands.
type LinkStore struct{ *connection }

// link is a share link to a hand. It also keeps the hand from expiring.
type link struct {
	Token        string `gorm:"primaryKey"`
	SettlementID int64  // if negative, minus the ID of a daily attempt
	Player       int64
	AtMs         int64
}

// nameless is a player who stays anonymous in hands that others share.
type nameless struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
}

func (nameless) TableName() string { return "nameless" }

// Share implements store.Links.
func (s *LinkStore) Share(ctx context.Context, l store.Link, most int) (_ store.Link, had int, err error) {
	stored := l
	err = s.write(ctx, func(tx *gorm.DB) error {
		if err := s.lockRetention(tx); err != nil {
			return err
		}
		if gone, err := s.anyDeleted(tx, l.Player); err != nil || gone {
			return cmp.Or(err, store.ErrNotFound)
		}
		hand, err := shared(tx, l)
		if err != nil {
			return err
		}
		made := link{l.Token, hand, int64(l.Player), l.Made.UnixMilli()}
		if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&made).Error; err != nil {
			return err
		}
		var all []link
		if err := tx.Where("player = ?", made.Player).Order("at_ms DESC, token").Find(&all).Error; err != nil {
			return err
		}
		i := slices.IndexFunc(all, func(old link) bool { return old.SettlementID == hand })
		if i < 0 {
			return errors.New("the token belongs to another link")
		}
		stored.Token, stored.Made, had = all[i].Token, time.UnixMilli(all[i].AtMs).UTC(), len(all)
		var surplus []string
		for _, old := range all[min(most, len(all)):] {
			surplus = append(surplus, old.Token)
		}
		if len(surplus) == 0 {
			return nil
		}
		return tx.Where("token IN ?", surplus).Delete(&link{}).Error
	})
	if err != nil {
		return store.Link{}, 0, fmt.Errorf("gormstore: share %v: %w", l.Key, notFound(err))
	}
	return stored, had, nil
}

// lockRetention locks the retention row until the transaction ends, so that a hand cannot expire while it is being linked.
func (s *connection) lockRetention(tx *gorm.DB) error {
	if !s.dialect.rowLocks {
		return nil
	}
	return tx.Clauses(clause.Locking{Strength: clause.LockingStrengthUpdate}).Find(&[]retention{}).Error
}

// shared checks that the player may share the hand, and returns the value for link.SettlementID.
func shared(tx *gorm.DB, l store.Link) (int64, error) {
	if day, is := store.DailyOf(l.Key.Table); is {
		var a attempt
		err := attempted(tx, day, int64(l.Player)).Select("id", "done").Take(&a).Error
		if err == nil && !a.Done {
			err = store.ErrNotOver
		}
		return -a.ID, err
	}
	var hand settlement
	err := byKey(tx, l.Key).Joins("JOIN scores ON scores.settlement_id = settlements.id AND scores.player = ?", int64(l.Player)).
		Joins("JOIN archives ON archives.settlement_id = settlements.id").Select("settlements.id").Take(&hand).Error
	if err != nil {
		return 0, err
	}
	over, err := roundOver(tx, l.Key)
	if err == nil && !over {
		err = store.ErrNotOver
	}
	return hand.ID, err
}

// Linked implements store.Links.
func (s *LinkStore) Linked(ctx context.Context, token string) (store.Link, error) {
	found, err := s.links(ctx, "links.token = ?", asciiKey(token))
	if err == nil && len(found) == 0 {
		err = store.ErrNotFound
	}
	if err != nil {
		return store.Link{}, fmt.Errorf("gormstore: link: %w", err)
	}
	return found[0], nil
}

// Links implements store.Links.
func (s *LinkStore) Links(ctx context.Context, player game.PlayerID) ([]store.Link, error) {
	found, err := s.links(ctx, "links.player = ?", int64(player))
	if err != nil {
		return nil, fmt.Errorf("gormstore: links of player %d: %w", player, err)
	}
	return found, nil
}

// links returns the matching links with their hands' keys, newest first.
func (s *LinkStore) links(ctx context.Context, where string, value any) (found []store.Link, err error) {
	var rows []struct {
		Token, Cluster        string
		Player, AtMs, TableID int64
		Hand                  uint32
		Day                   *int32
	}
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&link{}).Select("links.token, links.player, links.at_ms, settlements.cluster, settlements.table_id, settlements.hand, attempts.day").
			Joins("LEFT JOIN settlements ON settlements.id = links.settlement_id").Joins("LEFT JOIN attempts ON attempts.id = -links.settlement_id").
			Where(where, value).Order("links.at_ms DESC, links.token").Scan(&rows).Error
	})
	for _, r := range rows {
		key := store.HandKey{Cluster: r.Cluster, Table: game.TableID(r.TableID), Hand: r.Hand}
		if r.Day != nil {
			key = store.HandKey{Table: store.DailyTable(*r.Day), Hand: 1}
		}
		if key.Hand != 0 {
			found = append(found, store.Link{Token: r.Token, Key: key, Player: game.PlayerID(r.Player), Made: time.UnixMilli(r.AtMs).UTC()})
		}
	}
	return found, err
}

// Unshare implements store.Links.
func (s *LinkStore) Unshare(ctx context.Context, player game.PlayerID, token string) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		return tx.Where("token = ? AND player = ?", asciiKey(token), int64(player)).Delete(&link{}).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: link of player %d: %w", player, err)
	}
	return nil
}

// Hide implements store.Links.
func (s *LinkStore) Hide(ctx context.Context, player game.PlayerID, hide bool) error {
	err := s.write(ctx, func(tx *gorm.DB) error {
		if !hide {
			if gone, err := s.anyDeleted(tx, player); err != nil || gone {
				return err
			}
			return tx.Delete(&nameless{int64(player)}).Error
		}
		return tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&nameless{int64(player)}).Error
	})
	if err != nil {
		return fmt.Errorf("gormstore: name of player %d: %w", player, err)
	}
	return nil
}

// Hidden implements store.Links. It includes banned players, and those whose records have a withdrawn name.
func (s *LinkStore) Hidden(ctx context.Context, players []game.PlayerID) (hidden []game.PlayerID, err error) {
	var found []int64
	err = s.read(ctx, func(db *gorm.DB) error {
		ids := signed(players)
		banned, err := bannedAmong(db, ids)
		if err != nil {
			return err
		}
		err = db.Raw("SELECT player FROM nameless WHERE player IN ? UNION SELECT player FROM replaced_names WHERE player IN ?", ids, ids).Scan(&found).Error
		found = slices.Compact(slices.Sorted(slices.Values(append(found, banned...))))
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: names: %w", err)
	}
	for _, p := range found {
		hidden = append(hidden, game.PlayerID(p))
	}
	return hidden, nil
}

// Called implements store.Links.
func (s *LinkStore) Called(ctx context.Context, key store.HandKey) (map[game.PlayerID]string, error) {
	var seats []score
	err := s.read(ctx, func(db *gorm.DB) error {
		return byKey(db.Model(&settlement{}), key).Joins("JOIN scores ON scores.settlement_id = settlements.id").
			Select("player, " + seatName()).Scan(&seats).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: names of %v: %w", key, err)
	}
	names := make(map[game.PlayerID]string)
	for _, seat := range seats {
		if seat.Player != 0 {
			names[game.PlayerID(seat.Player)] = seat.Name
		}
	}
	return names, nil
}

// unlinked filters out the hands that have a share link.
func unlinked(db *gorm.DB, hands []int64) ([]int64, error) {
	var kept []int64
	if err := db.Model(&link{}).Where("settlement_id IN ?", hands).Pluck("settlement_id", &kept).Error; err != nil {
		return nil, err
	}
	return slices.DeleteFunc(hands, func(id int64) bool { return slices.Contains(kept, id) }), nil
}

// unneeded filters out the hands that have a share link or are the evidence of an open report.
func unneeded(db *gorm.DB, hands []int64) ([]int64, error) {
	var reported []int64
	err := db.Model(&settlement{}).Where("id IN ?", hands).
		Where("(SELECT MIN(resolved) FROM reports r WHERE r.cluster = settlements.cluster AND r.table_id = settlements.table_id) = 0"). // with EXISTS, MariaDB reads all open reports
		Pluck("id", &reported).Error
	if err != nil {
		return nil, err
	}
	return unlinked(db, slices.DeleteFunc(hands, func(id int64) bool { return slices.Contains(reported, id) }))
}

// undailied filters out the attempts at daily hands that have a share link.
func undailied(db *gorm.DB, attempts []int64) ([]int64, error) {
	for i := range attempts {
		attempts[i] = -attempts[i]
	}
	left, err := unlinked(db, attempts)
	for i := range left {
		left[i] = -left[i]
	}
	return left, err
}
