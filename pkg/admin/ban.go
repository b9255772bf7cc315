package admin

import (
	"context"
	"math"
	"time"

	"teahouse/pkg/game"
)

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
	resigned, kept, err := s.cfg.Cluster.BanFor(ctx, b.Player.id(), time.Duration(b.LastsMS)*time.Millisecond)
	return banCounts{resigned, kept}, err
}
