package gormstore

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The marks of a join token. Each prefix is followed by the token's digest.
const (
	// joinTokenMarks continue with a colon and the token's role. The value is its time of creation.
	joinTokenMarks = "join_token:"
	// joinLimitMarks take rights away as their values rise, so a restore keeps the higher of two.
	joinLimitMarks = "join_limit:"
	joinExpiry     = joinLimitMarks + "expiry:"  // math.MaxInt64 minus the time at which the token expires
	joinRevoked    = joinLimitMarks + "revoked:" // the time of its revocation
)

// JoinToken is what the cluster knows about a token with which processes join it. Times are in Unix milliseconds.
type JoinToken struct {
	Digest, Role string
	CreatedMs    int64
	ExpiresMs    int64 // 0 = never
	RevokedMs    int64 // 0 = it is not revoked
}

// JoinTokens returns all join tokens, the oldest first.
func (s *MarkStore) JoinTokens(ctx context.Context) (tokens []JoinToken, err error) {
	created, err := s.Marks(ctx, joinTokenMarks)
	if err != nil {
		return nil, err
	}
	limits, err := s.Marks(ctx, joinLimitMarks)
	if err != nil {
		return nil, err
	}
	for name, ms := range created {
		t := JoinToken{CreatedMs: ms}
		t.Digest, t.Role, _ = strings.Cut(strings.TrimPrefix(name, joinTokenMarks), ":")
		t.RevokedMs = limits[joinRevoked+t.Digest]
		if inverted, expires := limits[joinExpiry+t.Digest]; expires {
			t.ExpiresMs = math.MaxInt64 - inverted
		}
		tokens = append(tokens, t)
	}
	slices.SortFunc(tokens, func(a, b JoinToken) int {
		return cmp.Or(cmp.Compare(a.CreatedMs, b.CreatedMs), cmp.Compare(a.Role, b.Role), cmp.Compare(a.Digest, b.Digest))
	})
	return tokens, nil
}

// SaveJoinToken adds or changes a token. It never lifts a revocation or postpones an expiry.
func (s *MarkStore) SaveJoinToken(ctx context.Context, t JoinToken) error {
	marks := map[string]int64{joinTokenMarks + t.Digest + ":" + t.Role: t.CreatedMs}
	if t.ExpiresMs != 0 {
		marks[joinExpiry+t.Digest] = math.MaxInt64 - t.ExpiresMs
	}
	if t.RevokedMs != 0 {
		marks[joinRevoked+t.Digest] = t.RevokedMs
	}
	return s.SaveMarks(ctx, nil, marks)
}

// Uptime returns for how much of the time between two moments at least one node was running.
func (s *MarkStore) Uptime(ctx context.Context, from, to time.Time) (time.Duration, error) {
	gaps, err := s.Marks(ctx, gapPrefix)
	up := to.UnixMilli() - from.UnixMilli()
	for name, end := range gaps {
		start, _ := strconv.ParseInt(strings.TrimPrefix(name, gapPrefix), 10, 64)
		up -= max(0, min(end, to.UnixMilli())-max(start, from.UnixMilli()))
	}
	return time.Duration(up) * time.Millisecond, err
}
