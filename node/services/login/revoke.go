package login

import (
	"context"
	"errors"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// RevokeIDTokens makes the ID tokens that a player has received so far unusable. Call it before the player's logins are
// revoked, or the holder of such a token logs in again. Without an identity provider it needs no database.
func (s *Service) RevokeIDTokens(ctx context.Context, player game.PlayerID) error {
	if s.cfg.Ways.Verify == nil {
		return nil
	}
	return s.cutOff(ctx, player)
}

// cutOff sets store.Account.Revoked. That revokes the ID tokens so far, and the logins so far that the account does not list.
func (s *Service) cutOff(ctx context.Context, player game.PlayerID) error {
	_, err := s.change(ctx, player, func(a *store.Account) error {
		a.Revoked = later(a.Revoked, s.cfg.Now())
		for _, l := range a.Logins { // cover their ID tokens too: the identity provider's clock may be ahead of this node's
			a.Revoked = later(a.Revoked, l.Issued)
		}
		return nil
	})
	if errors.Is(err, store.ErrNotFound) { // a guest has no account
		return nil
	}
	return err
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// expel revokes logins that may be in the wrong hands, the ID tokens that could replace them, and any login that a restore has
// removed from the account's list.
func (s *Service) expel(ctx context.Context, player game.PlayerID, logins ...store.Login) error {
	if err := s.cutOff(ctx, player); err != nil {
		return err
	}
	return s.end(ctx, player, logins...)
}

// revokedLogins returns the families of an account's listed logins that the database knows to be revoked. A logout does not change
// the list, and Config.Ended knows only recent revocations.
func (s *Service) revokedLogins(ctx context.Context, a store.Account) ([]uint64, error) {
	var families []uint64
	for _, l := range a.Logins {
		families = append(families, l.Family)
	}
	return s.cfg.Accounts.RevokedFamilies(ctx, a.Player, families)
}

// without returns the logins that have none of the families.
func without(logins []store.Login, families []uint64) []store.Login {
	return slices.DeleteFunc(slices.Clone(logins), func(l store.Login) bool { return slices.Contains(families, l.Family) })
}

// checkRevoked refuses a login with a revoked ID token.
func (v visit) checkRevoked(a store.Account) error {
	switch issued := v.idToken.Issued; {
	case issued.IsZero() || issued.After(a.Revoked):
		return nil
	case issued.Unix() == 0:
		return game.Errorf(wirepb.Code_TOKEN_INVALID, "this account's earlier logins were revoked, so its ID token needs an issue time (iat)")
	}
	return game.Errorf(wirepb.Code_TOKEN_EXPIRED, "the ID token was issued before this account's logins were revoked; get a new one from the identity provider")
}
