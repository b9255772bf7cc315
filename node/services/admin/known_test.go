package admin

import (
	"context"
	"errors"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Besides the guest 7, the cluster has these IDs.
const onlyMessages, onlyMuted, unreadable, nobody = 8, 9, 10, 11

func (*fake) Said(_ context.Context, player game.PlayerID, _ uint64, _ int) ([]store.Line, uint64, error) {
	switch player {
	case onlyMessages:
		return []store.Line{{Name: "Bob"}}, 0, nil
	case unreadable:
		return nil, 0, errors.New("database down")
	}
	return nil, 0, nil
}

func (*moderated) MutedUntil(_ context.Context, player game.PlayerID, now time.Time) (time.Time, error) {
	if player == onlyMuted {
		return now.Add(time.Hour), nil
	}
	return time.Time{}, nil
}

func TestActionsNeedAKnownPlayer(t *testing.T) {
	const ok, notFound, unavailable = wirepb.Code_OK, wirepb.Code_NOT_FOUND, wirepb.Code_UNAVAILABLE
	for player, want := range map[uint64]struct{ mute, unmute, ban, kick, removeMessages game.Code }{
		7:            {ok, ok, ok, ok, ok},
		onlyMessages: {ok, ok, ok, ok, ok},
		onlyMuted:    {notFound, ok, notFound, notFound, notFound},
		unreadable:   {unavailable, unavailable, unavailable, ok, ok},
		nobody:       {notFound, notFound, notFound, notFound, notFound},
	} {
		check := func(method string, req proto.Message, want game.Code) {
			f, changes := &fake{leads: true}, 0
			s := f.service(t)
			s.cfg.Mute = func(context.Context, game.PlayerID, time.Time) error { changes++; return nil }
			s.cfg.Enforcement.Broadcast = func(*wirepb.Notice) { changes++ }
			err := request(s, method, req, new(linkpb.BanReply))
			if changed := changes+f.ended > 0; game.CodeOf(err, ok) != want || changed != (want == ok) {
				t.Errorf("%s %v: %v, want %v; something has changed: %t", method, req, err, want, changed)
			}
		}
		check(link.MethodBan, &linkpb.Ban{Player: player, What: linkpb.Ban_MUTE}, want.mute)
		check(link.MethodBan, &linkpb.Ban{Player: player, What: linkpb.Ban_UNMUTE}, want.unmute)
		check(link.MethodBan, &linkpb.Ban{Player: player, What: linkpb.Ban_BAN}, want.ban)
		check(link.MethodBan, &linkpb.Ban{Player: player, What: linkpb.Ban_KICK}, want.kick)
		check(link.MethodRemoveMessages, &linkpb.RemoveMessages{Player: player}, want.removeMessages)
	}
}
