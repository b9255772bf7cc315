package admin

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// kickLookupTimeout is short, because a kick must still reach the coordinator in time while the database hangs.
const kickLookupTimeout = 500 * time.Millisecond

// nameOf returns a player's name, or NOT_FOUND if the cluster has no trace of the ID. A sanction on such an ID would look like a
// success, and would hit the player who gets the ID later.
func (s *Service) nameOf(ctx context.Context, player game.PlayerID) (string, error) {
	if player == 0 {
		return "", unknownPlayer(player)
	}
	name := s.cfg.Moderation.Names(ctx, player)[player]
	if name != "" {
		return name, nil
	}
	match, _, err := s.identify(ctx, player) // unlike Names, it reports a failure of the database
	if err != nil {
		return "", err
	}
	if match.Name != "" || match.Banned {
		return match.Name, nil
	}
	lines, _, err := s.cfg.Enforcement.Chat.Said(ctx, player, 0, 1) // only messages may be left of a forgotten guest
	if err != nil {
		return "", err
	}
	if len(lines) == 0 {
		return "", unknownPlayer(player)
	}
	return lines[0].Name, nil
}

// kick revokes a player's logins. It does so even if the database cannot tell whether the player exists.
func (s *Service) kick(c service.Call[linkpb.Ban]) {
	proceed := func(lookup *linkpb.Response) {
		if lookup.Code == wirepb.Code_NOT_FOUND {
			c.Reply(lookup)
			return
		}
		s.cfg.EndLogins(c.Request, c.Reply)
	}
	s.queryWithin(kickLookupTimeout, proceed, func(ctx context.Context) (proto.Message, error) {
		_, err := s.nameOf(ctx, game.PlayerID(c.Body.Player))
		return new(linkpb.BanReply), err
	})
}

// checkSanctionable returns NOT_FOUND for a sanction on an unknown player. A stored mute can always be lifted.
func (s *Service) checkSanctionable(ctx context.Context, m *linkpb.Ban) error {
	player := game.PlayerID(m.Player)
	if m.What == linkpb.Ban_UNMUTE {
		until, err := s.cfg.Moderation.MutedUntil(ctx, player, time.Now())
		if err != nil || !until.IsZero() {
			return err
		}
	}
	_, err := s.nameOf(ctx, player)
	return err
}
