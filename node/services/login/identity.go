package login

import (
	"cmp"
	"context"
	"errors"

	"teahouse/node/services/idp"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// externalUser is the user of a verified ID token.
type externalUser struct {
	store.ExternalLogin
	idp.Traits
	name string // suggested for a new account
}

// verify checks an ID token. name is the client's suggestion, which counts if the token has none.
func (s *Service) verify(ctx context.Context, idToken, name string) (user externalUser, err error) {
	user.ExternalLogin, user.name, err = s.cfg.Ways.Verify(ctx, idToken)
	if err != nil {
		return user, err
	}
	user.name = cmp.Or(user.name, name)
	if s.cfg.Ways.Traits != nil {
		user.Traits = s.cfg.Ways.Traits(idToken)
	}
	if user.ObjectID != "" && len(idp.Alias(user.Issuer, user.ObjectID).Subject) > idp.MaxName {
		return user, game.Errorf(wirepb.Code_TOKEN_INVALID, "the ID token's issuer and oid must together have less than %d bytes", idp.MaxName)
	}
	return user, nil
}

// logins returns the keys under which the user's account is stored: the subject, and then any alias.
func (u externalUser) logins() []store.ExternalLogin {
	if u.ObjectID == "" {
		return []store.ExternalLogin{u.ExternalLogin}
	}
	return []store.ExternalLogin{u.ExternalLogin, idp.Alias(u.Issuer, u.ObjectID)}
}

// accountOf returns a user's account, or store.ErrNotFound. It adds the keys that the account lacks, also if it is banned.
//
// Earlier releases stored only subjects, so a user may have one account per client. Each stays reachable by its subject. The first to
// log in gets the alias, and a ban of that one also keeps the user out of the others.
func (s *Service) accountOf(ctx context.Context, user externalUser) (store.Account, error) {
	var found store.Account
	var missing []store.ExternalLogin
	for _, l := range user.logins() {
		switch a, err := s.cfg.Ways.Users.External(ctx, l); {
		case errors.Is(err, store.ErrNotFound):
			missing = append(missing, l)
		case err != nil:
			return a, err
		case found.Player == 0 || a.Banned:
			found = a
		}
	}
	if found.Player == 0 {
		return found, store.ErrNotFound
	}
	return found, s.addLogins(ctx, found.Player, missing)
}

// addLogins links each login, unless it is taken or the account has one of its issuer.
func (s *Service) addLogins(ctx context.Context, player game.PlayerID, logins []store.ExternalLogin) error {
	for _, l := range logins {
		if err := s.cfg.Ways.Users.LinkExternal(ctx, player, l); err != nil && !errors.Is(err, store.ErrLinked) {
			return err
		}
	}
	return nil
}
