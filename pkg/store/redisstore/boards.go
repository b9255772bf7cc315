package redisstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"time"

	"github.com/redis/go-redis/v9"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Key names. mark identifies the last write, names lists all leaderboards with their expiry times, and board: prefixes each one.
const (
	markKey  = "mark"
	namesKey = "names"
	boardKey = "board:"
)

// lastSecond is the latest Unix time that still breaks ties.
const lastSecond = 1 << 32

// weigh combines a value and the time at which it was reached into one sorted-set score. An earlier time adds a larger fraction
// of a point. Ties are broken to the second for values up to half a million, and more coarsely above that.
func weigh(value int64, reached time.Time) float64 {
	late := float64(min(max(reached.Unix(), 0), lastSecond)) / lastSecond
	return float64(value) + (1-late)/2
}

// valueOf extracts the value from a result of weigh.
func valueOf(weight float64) int64 { return int64(math.Floor(weight)) }

// Mark implements store.Boards.
func (s *connection) Mark(ctx context.Context) (string, error) {
	mark, err := s.client().Get(ctx, s.prefix+markKey).Result()
	if err != nil && !errors.Is(err, redis.Nil) {
		return "", s.failed(err)
	}
	return mark, nil
}

// Write implements store.Boards.
func (s *connection) Write(ctx context.Context, was, mark string, updates []store.BoardUpdate) error {
	type board struct {
		until   time.Time
		members []redis.Z
	}
	boards := make(map[string]*board)
	var gone []any
	for _, u := range updates {
		if u.Gone {
			gone = append(gone, strconv.FormatUint(uint64(u.Player), 10))
			continue
		}
		b := boards[u.Board]
		if b == nil {
			b = &board{until: u.Until}
			boards[u.Board] = b
		}
		b.members = append(b.members, redis.Z{Score: weigh(u.Value, u.Reached), Member: strconv.FormatUint(uint64(u.Player), 10)})
	}
	err := s.client().Watch(ctx, func(tx *redis.Tx) error {
		if found, err := tx.Get(ctx, s.prefix+markKey).Result(); err != nil && !errors.Is(err, redis.Nil) {
			return err
		} else if found != was {
			return store.ErrMark
		}
		var all []string
		if len(gone) > 0 {
			var err error
			if all, err = tx.ZRange(ctx, s.prefix+namesKey, 0, -1).Result(); err != nil { // there is only one writer, so the list cannot change
				return err
			}
		}
		_, err := tx.TxPipelined(ctx, func(p redis.Pipeliner) error {
			for _, name := range all {
				p.ZRem(ctx, s.prefix+boardKey+name, gone...)
			}
			for name, b := range boards {
				key, end := s.prefix+boardKey+name, math.Inf(1)
				p.ZAdd(ctx, key, b.members...)
				if !b.until.IsZero() {
					p.ExpireAt(ctx, key, b.until)
					end = float64(b.until.Unix())
				}
				p.ZAdd(ctx, s.prefix+namesKey, redis.Z{Score: end, Member: name})
			}
			p.ZRemRangeByScore(ctx, s.prefix+namesKey, "-inf", strconv.FormatInt(time.Now().Unix(), 10)) // drop the names of expired leaderboards
			p.Set(ctx, s.prefix+markKey, mark, 0)
			return nil
		})
		return err
	}, s.prefix+markKey)
	if errors.Is(err, redis.TxFailedErr) {
		err = store.ErrMark
	}
	if err != nil {
		return s.failed(err)
	}
	return nil
}

// Clear implements store.Boards.
func (s *connection) Clear(ctx context.Context, mark string) error {
	names, err := s.client().ZRange(ctx, s.prefix+namesKey, 0, -1).Result()
	if err == nil {
		keys := []string{s.prefix + namesKey}
		for _, name := range names {
			keys = append(keys, s.prefix+boardKey+name)
		}
		_, err = s.client().TxPipelined(ctx, func(p redis.Pipeliner) error {
			p.Set(ctx, s.prefix+markKey, mark, 0)
			p.Unlink(ctx, keys...)
			return nil
		})
	}
	if err != nil {
		return s.failed(err)
	}
	return nil
}

// Page implements store.Boards.
func (s *connection) Page(ctx context.Context, board string, player game.PlayerID, from, limit, around int64) (page store.BoardPage, err error) {
	key, member := s.prefix+boardKey+board, strconv.FormatUint(uint64(player), 10)
	var mark *redis.StringCmd
	var names *redis.StringSliceCmd
	var players, rank *redis.IntCmd
	var weight *redis.FloatCmd
	var listed *redis.ZSliceCmd
	_, err = s.client().Pipelined(ctx, func(p redis.Pipeliner) error {
		mark = p.Get(ctx, s.prefix+markKey)
		names = p.ZRangeByScore(ctx, s.prefix+namesKey, &redis.ZRangeBy{Min: "(" + strconv.FormatInt(time.Now().Unix(), 10), Max: "+inf"})
		players, rank, weight = p.ZCard(ctx, key), p.ZRevRank(ctx, key, member), p.ZScore(ctx, key, member)
		listed = p.ZRevRangeWithScores(ctx, key, from-1, from+limit-2)
		return nil
	})
	if err != nil && !errors.Is(err, redis.Nil) {
		return page, s.failed(err)
	}
	page = store.BoardPage{Players: players.Val(), Boards: names.Val(), Mark: mark.Val()}
	if rank.Err() == nil && weight.Err() == nil {
		page.Own = store.Place{Number: rank.Val() + 1, Player: player, Value: valueOf(weight.Val())}
		if around > 0 {
			from = max(1, page.Own.Number-around)
			listed = s.client().ZRevRangeWithScores(ctx, key, from-1, page.Own.Number+around-1)
		}
	}
	if err := listed.Err(); err != nil {
		return page, s.failed(err)
	}
	for i, z := range listed.Val() {
		name, _ := z.Member.(string)
		id, err := strconv.ParseUint(name, 10, 64)
		if err != nil {
			return page, fmt.Errorf("redisstore: board %s: %w", board, err)
		}
		page.Places = append(page.Places, store.Place{Number: from + int64(i), Player: game.PlayerID(id), Value: valueOf(z.Score)})
	}
	return page, nil
}

// Among implements store.Boards.
func (s *connection) Among(ctx context.Context, board string, players []game.PlayerID) (places []store.Place, err error) {
	key := s.prefix + boardKey + board
	ranks, weights := make([]*redis.IntCmd, len(players)), make([]*redis.FloatCmd, len(players))
	_, err = s.client().Pipelined(ctx, func(p redis.Pipeliner) error {
		for i, player := range players {
			member := strconv.FormatUint(uint64(player), 10)
			ranks[i], weights[i] = p.ZRevRank(ctx, key, member), p.ZScore(ctx, key, member)
		}
		return nil
	})
	if err != nil && !errors.Is(err, redis.Nil) {
		return nil, s.failed(err)
	}
	for i, player := range players {
		if ranks[i].Err() == nil && weights[i].Err() == nil {
			places = append(places, store.Place{Number: ranks[i].Val() + 1, Player: player, Value: valueOf(weights[i].Val())})
		}
	}
	slices.SortFunc(places, func(a, b store.Place) int { return cmp.Compare(a.Number, b.Number) })
	return places, nil
}
