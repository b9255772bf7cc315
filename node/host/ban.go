package host

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// ban does with a player what an operator wants. What concerns the account is the database's, and comes first: should that fail, nothing has
// been done.
func (n *node) ban(req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Ban)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: err.Error()})
		return
	}
	if !n.servesCoordinator() {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	if m.What == linkpb.Ban_KICK {
		n.coord.Ban(req, reply)
		return
	}
	err := n.lookup.answer(reply, func(reply func(*linkpb.Response)) {
		ctx, cancel := context.WithTimeout(context.Background(), noteWithin)
		defer cancel()
		player, out := game.PlayerID(m.Player), new(linkpb.BanReply)
		var err error
		switch m.What {
		case linkpb.Ban_RESET:
			out.Code, err = n.accounts.Reset(ctx, player)
		case linkpb.Ban_MUTE, linkpb.Ban_UNMUTE:
			err = n.chat.Mute(ctx, player, muteEnd(m))
		default:
			err = n.accounts.Close(ctx, player, m.What == linkpb.Ban_BAN)
		}
		none := errors.Is(err, game.ErrNotFound)
		payload, encode := proto.Marshal(out)
		switch {
		case m.What == linkpb.Ban_BAN && (err == nil || none):
			n.coord.Ban(req, reply)
		case none:
			reply(&linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: "the player has no account"})
		case err != nil || encode != nil:
			n.log.Warn("cannot update an account", "player", m.Player, "error", errors.Join(err, encode))
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the account could not be changed"})
		default:
			reply(&linkpb.Response{Payload: payload})
		}
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "too many lookups in progress: retry shortly"})
	}
}

// muteEnd is when a player may talk again; zero = now.
func muteEnd(m *linkpb.Ban) time.Time {
	if m.What == linkpb.Ban_UNMUTE {
		return time.Time{}
	}
	const good = 100 * 365 * 24 * time.Hour
	if m.LastsMs == 0 || m.LastsMs > uint64(good.Milliseconds()) {
		return time.Now().Add(good)
	}
	return time.Now().Add(time.Duration(m.LastsMs) * time.Millisecond)
}

// announcement keeps what an operator tells all players, and tells it.
func (n *node) announcement(req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Announcement)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: err.Error()})
		return
	}
	if !n.servesCoordinator() {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	err := n.lookup.answer(reply, func(reply func(*linkpb.Response)) {
		ctx, cancel := context.WithTimeout(context.Background(), noteWithin)
		defer cancel()
		a := game.Announcement{En: m.En, Zh: m.Zh, AtLogin: m.AtLogin}
		if m.UntilUnixMs != 0 {
			a.Until = time.UnixMilli(m.UntilUnixMs)
		}
		a, err := n.people.Announce(ctx, a)
		if refused, ok := errors.AsType[*game.Error](err); ok {
			reply(&linkpb.Response{Code: refused.Code, Detail: refused.Detail})
			return
		}
		payload, encode := proto.Marshal(&linkpb.AnnouncementReply{Id: a.ID})
		if err := errors.Join(err, encode); err != nil {
			n.log.Warn("cannot save an announcement", "error", err)
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the database is unavailable"})
			return
		}
		reply(&linkpb.Response{Payload: payload})
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "too many lookups in progress: retry shortly"})
	}
}
