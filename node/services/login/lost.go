package login

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// registeredWithin is a margin: a registration that began up to this long before a database dump's newest change may be missing from the
// dump.
const registeredWithin = time.Minute

// asGuest returns the request as a guest's if a restore has lost the account of its token, and otherwise unchanged. The player had
// registered after the dump, so the token is the only way back to what the dump holds of the guest.
func (s *Service) asGuest(ctx context.Context, req *linkpb.Request) (*linkpb.Request, error) {
	family, player := req.GetFamily(), game.PlayerID(req.Player)
	if s.cfg.Ways.NoGuests || family.GetEndsUnix() == 0 || strings.HasPrefix(family.GetName(), store.BotName) {
		return req, nil
	}
	began := time.Unix(family.EndsUnix, 0).Add(-token.AccountLifetime)
	undid := func(r store.Restore) bool { return began.After(r.To.Add(-registeredWithin)) && began.Before(r.At) }
	if !slices.ContainsFunc(s.cfg.History.Restores(), undid) || s.cfg.Ended(req.Player, family.Number) {
		return req, nil
	}
	if _, err := s.cfg.Accounts.Account(ctx, player); !errors.Is(err, store.ErrNotFound) {
		return req, err
	}
	if gone, err := s.cfg.Accounts.Departed(ctx, []game.PlayerID{player}); err != nil || len(gone) > 0 {
		return req, err
	}
	guest := proto.CloneOf(req)
	guest.Family.EndsUnix, guest.Family.Turn, guest.Family.Token = 0, 0, 0
	return guest, nil
}

// explainWrong adds a recent restore to the refusal of a password, whether or not the account exists.
func (s *Service) explainWrong(ctx context.Context, err error) error {
	if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_LOGIN_WRONG {
		return err
	}
	r, recent := s.cfg.History.Restores().Recent(s.cfg.Now())
	if !recent {
		return err
	}
	accepted, unknown := s.cfg.History.LossAccepted(ctx)
	if unknown != nil || accepted.After(r.At) { // the database has since gone back to another time, which nobody knows
		return err
	}
	return game.Errorf(wirepb.Code_LOGIN_WRONG, "Wrong name or password. %v Later accounts are lost, and later passwords may be.", r)
}
