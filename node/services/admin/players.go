package admin

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Accounts changes the accounts of players.
type Accounts interface {
	Reset(ctx context.Context, player game.PlayerID) (code string, err error)
	Close(ctx context.Context, player game.PlayerID, closed bool) error
	// Suspend closes an account without resigning the matches of its bots.
	Suspend(context.Context, game.PlayerID) error
}

// ban applies a sanction or lifts it.
func (s *Service) ban(c service.Call[linkpb.Ban]) {
	m := c.Body
	if m.What == linkpb.Ban_KICK {
		s.kick(c)
		return
	}
	s.work(sanctionTimeout, c.Reply, func(ctx context.Context, reply service.Reply) {
		player, out := game.PlayerID(m.Player), new(linkpb.BanReply)
		err := s.checkSanctionable(ctx, m)
		if err != nil {
			reply(s.response(nil, err))
			return
		}
		switch m.What {
		case linkpb.Ban_RESET:
			out.Code, err = s.cfg.Accounts.Reset(ctx, player)
		case linkpb.Ban_MUTE, linkpb.Ban_UNMUTE:
			err = s.cfg.Mute(ctx, player, sanctionEnd(m))
		case linkpb.Ban_BAN:
			var until time.Time
			if m.LastsMs != 0 {
				until = sanctionEnd(m)
			}
			out, err = s.impose(ctx, player, until)
		case linkpb.Ban_UNBAN:
			err = s.unban(ctx, player)
		default:
			err = game.Errorf(wirepb.Code_BAD_REQUEST, "unknown sanction")
		}
		if errors.Is(err, store.ErrNotFound) {
			err = game.Errorf(wirepb.Code_NOT_FOUND, "the player has no account")
		}
		reply(s.response(out, err))
	})
}

// sanctionEnd returns when a mute or a timed ban ends. For an unmute it returns the zero time, which ends the mute at once.
func sanctionEnd(m *linkpb.Ban) time.Time {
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
		a := store.Announcement{En: c.Body.En, Zh: c.Body.Zh, AtLogin: c.Body.AtLogin}
		if c.Body.UntilUnixMs != 0 {
			a.Until = time.UnixMilli(c.Body.UntilUnixMs)
		}
		a, err := s.cfg.Announce(ctx, a)
		return &linkpb.AnnouncementReply{Id: a.ID}, err
	})
}
