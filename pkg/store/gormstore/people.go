package gormstore

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// PeopleStore has friends, blocks and announcements.
type PeopleStore struct{ *connection }

// friend is Player's side of a friendship or friend request.
type friend struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Other  int64 `gorm:"primaryKey;autoIncrement:false"`
	State  store.FriendState
	AtMs   int64
}

// block records that Player has blocked Other.
type block struct {
	Player int64 `gorm:"primaryKey;autoIncrement:false"`
	Other  int64 `gorm:"primaryKey;autoIncrement:false"`
	AtMs   int64
}

// announcement is an operator's message to all players.
type announcement struct {
	ID      int64 `gorm:"primaryKey"`
	En, Zh  string
	AtMs    int64
	UntilMs int64
	AtLogin bool
}

// Friends implements store.People.
func (s *PeopleStore) Friends(ctx context.Context, player game.PlayerID) (all []store.Friendship, err error) {
	var rows []friend
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player = ? AND state <> ?", int64(player), store.NoFriend).Order("other").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: friends of player %d: %w", player, err)
	}
	for _, r := range rows {
		all = append(all, store.Friendship{Player: game.PlayerID(r.Other), State: r.State})
	}
	return all, nil
}

// FriendsOf returns the friends of several players in one query, in order of their ids and without open requests.
func (s *PeopleStore) FriendsOf(ctx context.Context, players []game.PlayerID) (map[game.PlayerID][]game.PlayerID, error) {
	ids := make([]int64, len(players))
	for i, p := range players {
		ids[i] = int64(p)
	}
	var rows []friend
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Where("player IN ? AND state = ?", ids, store.Friends).Order("player, other").Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: friends of %d players: %w", len(players), err)
	}
	friends := make(map[game.PlayerID][]game.PlayerID)
	for _, r := range rows {
		friends[game.PlayerID(r.Player)] = append(friends[game.PlayerID(r.Player)], game.PlayerID(r.Other))
	}
	return friends, nil
}

// between is a transaction that holds the lock on a pair of players, so their friendship cannot change concurrently.
type between struct {
	tx    *gorm.DB
	one   int64
	other int64
	now   int64
}

func lockPair(tx *gorm.DB, one, other game.PlayerID, now int64) (b between, own, others store.FriendState, err error) {
	b = between{tx, int64(one), int64(other), now}
	low, high := pair(one, other)
	err = tx.Clauses(clause.OnConflict{
		Columns:   []clause.Column{{Name: "player"}, {Name: "other"}},
		DoUpdates: clause.Assignments(map[string]any{"state": gorm.Expr("friends.state")}), // a no-op update that locks the row
	}).Create(&friend{low, high, store.NoFriend, now}).Error
	if err != nil {
		return b, 0, 0, err
	}
	var rows []friend
	err = tx.Where("player = ? AND other = ?", b.one, b.other).Or("player = ? AND other = ?", b.other, b.one).Find(&rows).Error
	for _, r := range rows {
		if r.Player == b.one {
			own = r.State
		} else {
			others = r.State
		}
	}
	return b, own, others, err
}

// set writes both sides of the friendship.
func (b between) set(own, others store.FriendState) error {
	write := func(player, other int64, state store.FriendState) error {
		if state == store.NoFriend {
			return b.tx.Where("player = ? AND other = ?", player, other).Delete(&friend{}).Error
		}
		return upsert(b.tx, []friend{{player, other, state, b.now}})
	}
	if b.one < b.other { // write the row that serves as the lock last
		return errors.Join(write(b.other, b.one, others), write(b.one, b.other, own))
	}
	return errors.Join(write(b.one, b.other, own), write(b.other, b.one, others))
}

// Ask implements store.People.
func (s *PeopleStore) Ask(ctx context.Context, player, other game.PlayerID, most int, now time.Time) (state store.FriendState, fresh bool, err error) {
	if other == 0 || other == player {
		return store.NoFriend, false, fmt.Errorf("gormstore: player %d sends a friend request to %d", player, other)
	}
	err = s.write(ctx, func(tx *gorm.DB) error {
		if gone, err := s.anyDeleted(tx, player, other); err != nil || gone {
			state, fresh = store.AskedFriend, false // like a request that is never answered
			return err
		}
		b, own, others, err := lockPair(tx, player, other, now.UnixMilli())
		if err != nil {
			return err
		}
		blocked, err := checkBlocks(tx, player, other)
		if err != nil {
			return err
		}
		count := func(who game.PlayerID, states ...store.FriendState) (n int64, err error) {
			err = tx.Model(&friend{}).Where("player = ? AND state IN ?", int64(who), states).Count(&n).Error
			return n, err
		}
		fresh = false
		switch {
		case own == store.Friends, own == store.AskedFriend && (blocked || others != store.AskedFriend):
			state = own
			return b.set(own, others)
		case own == store.NoFriend:
			n, err := count(player, store.AskedFriend, store.AsksFriend, store.Friends)
			if err != nil {
				return err
			}
			if n >= int64(most) {
				if err := withdrawOldestRequest(tx, player, now.UnixMilli()); err != nil {
					return err
				}
			}
		}
		if !blocked && (own == store.AsksFriend || others == store.AskedFriend) {
			state, fresh = store.Friends, true
			return b.set(store.Friends, store.Friends)
		}
		state = store.AskedFriend
		if !blocked {
			// Incoming requests may fill at most a quarter of the recipient's list. The sender is not told when it is full.
			waiting, err := count(other, store.AsksFriend)
			if err != nil {
				return err
			}
			all, err := count(other, store.AskedFriend, store.Friends)
			if err != nil {
				return err
			}
			fresh = waiting < int64(most)/4 && waiting+all < int64(most)
		}
		if fresh {
			return b.set(store.AskedFriend, store.AsksFriend)
		}
		return b.set(store.AskedFriend, others)
	})
	if err != nil {
		return store.NoFriend, false, fmt.Errorf("gormstore: player %d sends a friend request to %d: %w", player, other, err)
	}
	return state, fresh, nil
}

// withdrawOldestRequest withdraws a player's oldest unanswered request, because players cannot see their sent requests to withdraw one.
// It returns ErrFull if there is none.
func withdrawOldestRequest(tx *gorm.DB, player game.PlayerID, now int64) error {
	var oldest []friend
	err := tx.Where("player = ? AND state = ?", int64(player), store.AskedFriend).Order("at_ms, other").Limit(1).Find(&oldest).Error
	if err != nil {
		return err
	}
	if len(oldest) == 0 {
		return store.ErrFull
	}
	b, own, others, err := lockPair(tx, player, game.PlayerID(oldest[0].Other), now)
	if err != nil || own != store.AskedFriend { // it was answered concurrently
		return err
	}
	if others == store.AsksFriend {
		others = store.NoFriend
	}
	return b.set(store.NoFriend, others)
}

// Drop implements store.People.
func (s *PeopleStore) Drop(ctx context.Context, player, other game.PlayerID) error {
	if other == 0 || other == player {
		return nil
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		b, _, others, err := lockPair(tx, player, other, 0)
		if err != nil {
			return err
		}
		if others == store.AskedFriend { // a declined request stays open for its sender, who is not told
			return b.set(store.NoFriend, others)
		}
		return b.set(store.NoFriend, store.NoFriend)
	})
	if err != nil {
		return fmt.Errorf("gormstore: player %d unfriends %d: %w", player, other, err)
	}
	return nil
}

// Block implements store.People.
func (s *PeopleStore) Block(ctx context.Context, player, other game.PlayerID, on bool, most int, now time.Time) error {
	if other == 0 || other == player {
		return fmt.Errorf("gormstore: player %d blocks %d", player, other)
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		if !on {
			return tx.Where("player = ? AND other = ?", int64(player), int64(other)).Delete(&block{}).Error
		}
		if gone, err := s.anyDeleted(tx, player, other); err != nil || gone {
			return err
		}
		var n int64
		if err := tx.Model(&block{}).Where("player = ? AND other <> ?", int64(player), int64(other)).Count(&n).Error; err != nil {
			return err
		}
		if n >= int64(most) {
			return store.ErrFull
		}
		b, _, others, err := lockPair(tx, player, other, now.UnixMilli())
		if err != nil {
			return err
		}
		if others != store.AskedFriend {
			others = store.NoFriend
		}
		if err := b.set(store.NoFriend, others); err != nil {
			return err
		}
		return upsert(tx, []block{{int64(player), int64(other), now.UnixMilli()}})
	})
	if err != nil {
		return fmt.Errorf("gormstore: player %d blocks %d: %w", player, other, err)
	}
	return nil
}

// Blocked implements store.People.
func (s *PeopleStore) Blocked(ctx context.Context, player game.PlayerID) ([]game.PlayerID, error) {
	var others []int64
	err := s.read(ctx, func(db *gorm.DB) error {
		return db.Model(&block{}).Where("player = ?", int64(player)).Order("other").Pluck("other", &others).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: block list of player %d: %w", player, err)
	}
	ids := make([]game.PlayerID, len(others))
	for i, id := range others {
		ids[i] = game.PlayerID(id)
	}
	return ids, nil
}

// BlocksAfter returns up to limit blocks that follow after, in order of player and other.
func (s *PeopleStore) BlocksAfter(ctx context.Context, after store.Block, limit int) ([]store.Block, error) {
	var rest, later []block
	err := s.read(ctx, func(db *gorm.DB) error { // two queries, so that each is one range of the primary key
		err := db.Where("player = ? AND other > ?", int64(after.Player), int64(after.Other)).Order("other").Limit(limit).Find(&rest).Error
		if err != nil {
			return err
		}
		return db.Where("player > ?", int64(after.Player)).Order("player, other").Limit(limit).Find(&later).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: blocks: %w", err)
	}
	var all []store.Block
	for _, row := range append(rest, later...) {
		all = append(all, store.Block{Player: game.PlayerID(row.Player), Other: game.PlayerID(row.Other)})
	}
	return all[:min(len(all), limit)], nil
}

// checkBlocks reports whether the recipient has blocked the sender. It fails with store.ErrBlocked if the sender has blocked the
// recipient, whatever the recipient has done.
func checkBlocks(db *gorm.DB, sender, recipient game.PlayerID) (blocked bool, err error) {
	var blockers []int64
	from, to := int64(sender), int64(recipient)
	err = db.Model(&block{}).Where("player = ? AND other = ?", from, to).Or("player = ? AND other = ?", to, from).Pluck("player", &blockers).Error
	if slices.Contains(blockers, from) {
		return false, store.ErrBlocked
	}
	return len(blockers) > 0, err
}

// forget removes a deleted account from friend lists, block lists and the ladder, and deletes its links and daily attempts.
// Its messages, and hands that others share, stay without its name.
func forget(tx *gorm.DB, player int64) error {
	return errors.Join(
		tx.Where("player = ?", player).Delete(&attempt{}).Error,
		tx.Where("player = ?", player).Delete(&link{}).Error, tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&nameless{player}).Error,
		tx.Where("player = ?", player).Delete(&rung{}).Error,
		tx.Where("player = ?", player).Delete(&friend{}).Error, tx.Where("other = ?", player).Delete(&friend{}).Error,
		tx.Where("player = ?", player).Delete(&block{}).Error, tx.Where("other = ?", player).Delete(&block{}).Error,
	)
}

// Announce implements store.News.
func (s *PeopleStore) Announce(ctx context.Context, a store.Announcement) (store.Announcement, error) {
	row := announcement{En: a.En, Zh: a.Zh, AtMs: a.At.UnixMilli(), UntilMs: math.MaxInt64, AtLogin: a.AtLogin}
	if !a.Until.IsZero() {
		row.UntilMs = a.Until.UnixMilli()
	}
	err := s.write(ctx, func(tx *gorm.DB) error {
		row.ID = 0 // after a deadlock the transaction runs again
		return tx.Create(&row).Error
	})
	if err != nil {
		return a, fmt.Errorf("gormstore: announce: %w", err)
	}
	a.ID = uint64(row.ID)
	return a, nil
}

// News implements store.News.
func (s *PeopleStore) News(ctx context.Context, now time.Time, limit int) (all []store.Announcement, err error) {
	var rows []announcement
	err = s.read(ctx, func(db *gorm.DB) error {
		return db.Where("until_ms > ?", now.UnixMilli()).Order("id DESC").Limit(limit).Find(&rows).Error
	})
	if err != nil {
		return nil, fmt.Errorf("gormstore: news: %w", err)
	}
	for _, r := range rows {
		a := store.Announcement{ID: uint64(r.ID), En: r.En, Zh: r.Zh, At: time.UnixMilli(r.AtMs).UTC(), AtLogin: r.AtLogin}
		if r.UntilMs != math.MaxInt64 {
			a.Until = time.UnixMilli(r.UntilMs).UTC()
		}
		all = append(all, a)
	}
	return all, nil
}
