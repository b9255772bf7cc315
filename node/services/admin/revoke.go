package admin

import (
	"context"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// withIDTokens makes endLogins revoke the player's ID tokens first. The logins are revoked even if the database fails.
func (s *Service) withIDTokens(endLogins func(*linkpb.Request, service.Reply)) func(*linkpb.Request, service.Reply) {
	return func(req *linkpb.Request, reply service.Reply) {
		m := new(linkpb.Ban)
		if s.cfg.RevokeIDTokens == nil || proto.Unmarshal(req.Payload, m) != nil || m.What != linkpb.Ban_KICK {
			endLogins(req, reply)
			return
		}
		s.query(func(revoked *linkpb.Response) {
			endLogins(req, func(ended *linkpb.Response) {
				if ended.Code == wirepb.Code_OK && revoked.Code != wirepb.Code_OK {
					ended = service.Refuse(wirepb.Code_OUTCOME_UNKNOWN, "the logins are revoked, but earlier ID tokens may still log in; repeat the command: %s", revoked.Detail)
				}
				reply(ended)
			})
		}, func(ctx context.Context) (proto.Message, error) {
			return new(linkpb.BanReply), s.cfg.RevokeIDTokens(ctx, game.PlayerID(m.Player))
		})
	}
}
