package redisstore

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"teahouse/pkg/game"
)

// maxScans limits the round trips of one call to Members.
const maxScans = 32

// boards lists the leaderboards that have not expired, sorted by name.
func (s *Store) boards(ctx context.Context) ([]string, error) {
	names, err := s.client().ZRangeByScore(ctx, s.prefix+namesKey, &redis.ZRangeBy{Min: "(" + strconv.FormatInt(time.Now().Unix(), 10), Max: "+inf"}).Result()
	if err != nil {
		return nil, s.failed(err)
	}
	slices.Sort(names)
	return names, nil
}

// Entries returns the board, player and value of every entry that the players have on any leaderboard.
func (s *Store) Entries(ctx context.Context, players []game.PlayerID) (entries []game.BoardUpdate, err error) {
	names, err := s.boards(ctx)
	if err != nil {
		return nil, err
	}
	var weights []*redis.FloatCmd
	_, err = s.client().Pipelined(ctx, func(p redis.Pipeliner) error {
		for _, name := range names {
			for _, player := range players { // ZMSCORE needs Redis 6.2
				weights = append(weights, p.ZScore(ctx, s.prefix+boardKey+name, strconv.FormatUint(uint64(player), 10)))
			}
		}
		return nil
	})
	if err != nil && !errors.Is(err, redis.Nil) {
		return nil, s.failed(err)
	}
	for i, weight := range weights {
		switch err := weight.Err(); {
		case err == nil:
			entries = append(entries, game.BoardUpdate{Board: names[i/len(players)], Player: players[i%len(players)], Value: valueOf(weight.Val())})
		case !errors.Is(err, redis.Nil):
			return nil, s.failed(err)
		}
	}
	return entries, nil
}

// Members scans all leaderboards for players, about limit at a time. A scan begins and ends with the cursor "".
// It may return a player in several calls. It takes empty leaderboards off the list of leaderboards.
func (s *Store) Members(ctx context.Context, cursor string, limit int) (players []game.PlayerID, next string, err error) {
	names, err := s.boards(ctx)
	if err != nil {
		return nil, "", err
	}
	position, name, _ := strings.Cut(cursor, " ")
	i, listed := slices.BinarySearch(names, name)
	var at uint64
	if listed {
		at, _ = strconv.ParseUint(position, 10, 64)
	}
	for scans := 0; i < len(names); scans++ {
		if scans == maxScans || len(players) >= limit {
			return players, strconv.FormatUint(at, 10) + " " + names[i], nil
		}
		pairs, after, err := s.client().ZScan(ctx, s.prefix+boardKey+names[i], at, "", int64(limit)).Result()
		if err == nil && at == 0 && after == 0 && len(pairs) == 0 {
			err = s.client().ZRem(ctx, s.prefix+namesKey, names[i]).Err()
		}
		if err != nil {
			return nil, "", s.failed(err)
		}
		for pair := range slices.Chunk(pairs, 2) { // member and score
			if id, err := strconv.ParseUint(pair[0], 10, 64); err == nil {
				players = append(players, game.PlayerID(id))
			}
		}
		slices.Sort(players)
		players = slices.Compact(players)
		if at = after; at == 0 {
			i++
		}
	}
	return players, "", nil
}
