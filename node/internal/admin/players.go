package admin

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/internal/service"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// Accounts changes the accounts of players.
type Accounts interface {
	Reset(ctx context.Context, player game.PlayerID) (code string, err error)
	Close(ctx context.Context, player game.PlayerID, closed bool) error
}

// ban applies a sanction or lifts it. The account changes first, so that a database failure leaves everything as it was.
func (s *Service) ban(c service.Call[linkpb.Ban]) {
	m := c.Body
	if m.What == linkpb.Ban_KICK {
		s.cfg.EndLogins(c.Request, c.Reply)
		return
	}
	s.work(c.Reply, func(ctx context.Context, reply service.Reply) {
		player, out := game.PlayerID(m.Player), new(linkpb.BanReply)
		var err error
		switch m.What {
		case linkpb.Ban_RESET:
			out.Code, err = s.cfg.Accounts.Reset(ctx, player)
		case linkpb.Ban_MUTE, linkpb.Ban_UNMUTE:
			err = s.cfg.Mute(ctx, player, muteEnd(m))
		default:
			err = s.cfg.Accounts.Close(ctx, player, m.What == linkpb.Ban_BAN)
		}
		switch guest := errors.Is(err, game.ErrNotFound); {
		case m.What == linkpb.Ban_BAN && (err == nil || guest):
			s.cfg.EndLogins(c.Request, reply)
		case guest:
			reply(service.Refuse(wirepb.Code_NOT_FOUND, "the player has no account"))
		default:
			reply(s.response(out, err))
		}
	})
}

// muteEnd is when a player may talk again; zero = now.
func muteEnd(m *linkpb.Ban) time.Time {
	if m.What == linkpb.Ban_UNMUTE {
		return time.Time{}
	}
	const forever = 100 * 365 * 24 * time.Hour
	if m.LastsMs == 0 || m.LastsMs > uint64(forever.Milliseconds()) {
		return time.Now().Add(forever)
	}
	return time.Now().Add(time.Duration(m.LastsMs) * time.Millisecond)
}

// announce stores an announcement and sends it to all players.
func (s *Service) announce(c service.Call[linkpb.Announcement]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		a := game.Announcement{En: c.Body.En, Zh: c.Body.Zh, AtLogin: c.Body.AtLogin}
		if c.Body.UntilUnixMs != 0 {
			a.Until = time.UnixMilli(c.Body.UntilUnixMs)
		}
		a, err := s.cfg.Announce(ctx, a)
		return &linkpb.AnnouncementReply{Id: a.ID}, err
	})
}
