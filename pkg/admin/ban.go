package admin

import (
	"context"
	"math"
	"time"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Suspender bans a player for a limited time. operator.Links and Client implement it.
type Suspender interface {
	Suspend(ctx context.Context, player game.PlayerID, lasts time.Duration) error
}

var _ Suspender = (*operator.Links)(nil)

// Suspend is as in operator.Links.
func (c Client) Suspend(ctx context.Context, player game.PlayerID, lasts time.Duration) error {
	return c.post(ctx, "ban", mute{playerID(player), max(1, lasts.Milliseconds())}, new(banned))
}

// banCounter bans a player and counts the player's correspondence matches. operator.Links and Client implement it.
type banCounter interface {
	BanFor(ctx context.Context, player game.PlayerID, lasts time.Duration) (resigned, kept int, err error)
}

// banCounts is the reply to a ban.
type banCounts struct {
	Resigned int `json:"matches_resigned"`
	Kept     int `json:"matches_kept"`
}

// BanFor is as in operator.Links.
func (c Client) BanFor(ctx context.Context, player game.PlayerID, lasts time.Duration) (resigned, kept int, err error) {
	var body any = ban{playerID(player)}
	if lasts != 0 {
		body = mute{playerID(player), max(1, lasts.Milliseconds())}
	}
	var out banCounts
	err = c.post(ctx, "ban", body, &out)
	return out.Resigned, out.Kept, err
}

// ban serves POST ban, whose request body has the same fields as that of POST mute.
func (s *Server) ban(ctx context.Context, b mute) (any, error) {
	if b.LastsMS < 0 || b.LastsMS > math.MaxInt64/int64(time.Millisecond) {
		return nil, badRequest("unsupported duration of a ban")
	}
	if cluster, ok := s.cfg.Cluster.(banCounter); ok {
		resigned, kept, err := cluster.BanFor(ctx, b.Player.id(), time.Duration(b.LastsMS)*time.Millisecond)
		return banCounts{resigned, kept}, err
	}
	if b.LastsMS == 0 {
		code, err := s.cfg.Cluster.Ban(ctx, b.Player.id(), linkpb.Ban_BAN)
		return banned{code}, err
	}
	cluster, ok := s.cfg.Cluster.(Suspender)
	if !ok {
		return nil, badRequest("unsupported duration of a ban")
	}
	return banned{}, cluster.Suspend(ctx, b.Player.id(), time.Duration(b.LastsMS)*time.Millisecond)
}
