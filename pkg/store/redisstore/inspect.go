package redisstore

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// maxScans limits the round trips of one call to Members.
	maxScans = 32
	// maxScanCount limits the entries of one ZSCAN, during which Redis serves no other client.
	maxScanCount = 100
)

// boards lists the leaderboards that have not expired, sorted by name.
func (s *connection) boards(ctx context.Context) ([]string, error) {
	names, err := s.client().ZRangeByScore(ctx, s.prefix+namesKey, &redis.ZRangeBy{Min: "(" + strconv.FormatInt(time.Now().Unix(), 10), Max: "+inf"}).Result()
	if err != nil {
		return nil, s.failed(err)
	}
	slices.Sort(names)
	return names, nil
}

// Entries returns the board, player and value of every entry that the players have on any leaderboard.
func (s *connection) Entries(ctx context.Context, players []game.PlayerID) (entries []store.BoardUpdate, err error) {
	names, err := s.boards(ctx)
	if err != nil || len(players) == 0 {
		return nil, err
	}
	members := make([]any, len(players))
	for i, player := range players {
		members[i] = strconv.FormatUint(uint64(player), 10)
	}
	weights, err := s.weights(ctx, "zmscore", len(members), names, members)
	if redis.HasErrorPrefix(err, "unknown command") { // before Redis 6.2
		weights, err = s.weights(ctx, "zscore", 1, names, members)
	}
	if err != nil {
		return nil, s.failed(err)
	}
	if len(weights) != len(names)*len(players) {
		return nil, fmt.Errorf("redisstore: %d scores for %d players on %d leaderboards", len(weights), len(players), len(names))
	}
	for i, reply := range weights {
		if reply == nil {
			continue
		}
		weight, err := strconv.ParseFloat(fmt.Sprint(reply), 64) // a number, or a string before RESP3
		if err != nil {
			return nil, s.failed(err)
		}
		entries = append(entries, store.BoardUpdate{Board: names[i/len(players)], Player: players[i%len(players)], Value: valueOf(weight)})
	}
	return entries, nil
}

// weights returns the Redis scores of all members on each leaderboard in turn, asking for perCommand at a time. An absent member's
// score is nil. It sends raw commands, because go-redis's ZMScore would report such a member as 0.
func (s *connection) weights(ctx context.Context, command string, perCommand int, boards []string, members []any) (weights []any, err error) {
	var replies []*redis.Cmd
	_, err = s.client().Pipelined(ctx, func(p redis.Pipeliner) error {
		for _, name := range boards {
			for some := range slices.Chunk(members, perCommand) {
				replies = append(replies, p.Do(ctx, append([]any{command, s.prefix + boardKey + name}, some...)...))
			}
		}
		return nil
	})
	if err != nil && !errors.Is(err, redis.Nil) {
		return nil, err
	}
	for _, reply := range replies {
		value, err := reply.Result()
		if err != nil && !errors.Is(err, redis.Nil) {
			return nil, err
		}
		if list, ok := value.([]any); ok {
			weights = append(weights, list...)
		} else {
			weights = append(weights, value)
		}
	}
	return weights, nil
}

// Members scans all leaderboards for players, about limit at a time. A scan begins and ends with the cursor "".
// It may return a player in several calls. It takes empty leaderboards off the list of leaderboards.
func (s *connection) Members(ctx context.Context, cursor string, limit int) (players []game.PlayerID, next string, err error) {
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
		pairs, after, err := s.client().ZScan(ctx, s.prefix+boardKey+names[i], at, "", int64(min(limit, maxScanCount))).Result()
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
