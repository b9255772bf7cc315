package admin

import (
	"context"
	"errors"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func (s *Service) deleteAccount(c service.Call[linkpb.DeleteAccount]) {
	s.queryWithin(sanctionTimeout, c.Reply, func(ctx context.Context) (proto.Message, error) {
		err := s.cfg.DeleteAccount(ctx, game.PlayerID(c.Body.Player))
		if errors.Is(err, store.ErrNotFound) {
			return nil, game.Errorf(wirepb.Code_NOT_FOUND, "no account has the ID %d; if it is a guest's, use admin remove-name, then admin kick, which logs a guest out permanently", c.Body.Player)
		}
		return new(linkpb.DeleteAccountReply), err
	})
}
