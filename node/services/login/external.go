package login

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/idp"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const (
	// recentLogin is how old a login may be to stand in for a password.
	recentLogin = 10 * time.Minute
	// nameTries limits the names that are tried for a new external account.
	nameTries = 5
)

// Ways says how players may log in. The zero value offers guests and passwords.
type Ways struct {
	NoGuests, NoPasswords bool

	// Verify checks an ID token, and returns its user and a suggested name. Its errors are for the client. nil = there
	// is no identity provider.
	Verify    func(ctx context.Context, idToken string) (user store.ExternalLogin, name string, err error)
	Users     store.ExternalLogins // required with Verify
	Label     string               // the first identity provider's name, for a login button
	LoginURL  string
	Providers []*wirepb.OidcProvider
	// Times returns the issue and authentication times of a token that Verify has accepted. nil = every token counts as new.
	Times func(idToken string) store.TokenTimes
	// Traits describes the user of an ID token that Verify has accepted. nil = only the token's subject is used.
	Traits func(idToken string) idp.Traits
}

// disabled returns the error for a disabled login method. Its code is BAD_REQUEST, which all released clients treat as final.
func disabled(way string) error {
	return game.Errorf(wirepb.Code_BAD_REQUEST, "%s login is disabled on this server", way)
}

// options handles auth.options.
func (s *Service) options(_ string, _ *linkpb.Request, reply func(*linkpb.Response)) {
	w := s.cfg.Ways
	payload, err := proto.Marshal(&wirepb.AuthOptionsReply{
		Guest: !w.NoGuests, Password: !w.NoPasswords, Oidc: w.Verify != nil, OidcLabel: w.Label, OidcLoginUrl: w.LoginURL,
		Disabled: s.cfg.Disabled, Providers: w.Providers,
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_INTERNAL})
		return
	}
	reply(&linkpb.Response{Payload: payload})
}

// oidc handles auth.oidc. It hashes no password, so only the gateway's login limit applies.
func (s *Service) oidc(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) {
	want := new(wirepb.OidcRequest)
	s.calls.Login(req, want, reply, func(ctx context.Context) (proto.Message, error) {
		if s.cfg.Ways.Verify == nil {
			return nil, disabled("OIDC")
		}
		idToken := strings.TrimSpace(want.IdToken)
		user, err := s.verify(ctx, idToken, want.Name)
		if err != nil {
			return nil, err
		}
		req, err := s.asGuest(ctx, req)
		if err != nil {
			return nil, err
		}
		v := visit{Request: req, gateway: gateway, device: cleanDevice(want.Device)}
		if s.cfg.Ways.Times != nil {
			v.idToken = s.cfg.Ways.Times(idToken)
		}
		in, err := s.external(ctx, v, user)
		if errors.Is(err, store.ErrLinked) { // a concurrent first login was faster
			in, err = s.external(ctx, v, user)
		}
		if errors.Is(err, store.ErrLinked) || errors.Is(err, store.ErrHasAccount) {
			return nil, game.Errorf(wirepb.Code_HAS_ACCOUNT, "this player is already linked to another login")
		}
		return in, err
	})
}

var errOtherPlayer = game.Errorf(wirepb.Code_HAS_ACCOUNT, "this user already has another player; log in without linking to switch to it")

// external logs a verified user in. v.Player is the player to link, if any.
func (s *Service) external(ctx context.Context, v visit, user externalUser) (*wirepb.LoginReply, error) {
	if v.isLoadTest() {
		return nil, errLoadTest
	}
	guest := v.Player != 0 && v.Family.GetEndsUnix() == 0
	accountless := guest || v.Player == 0
	a, err := s.accountOf(ctx, user)
	var own store.Account // the guest player of a user who was anonymous before
	unknown := errors.Is(err, store.ErrNotFound)
	if unknown {
		if own, err = s.guestOf(ctx, v, user); err != nil {
			return nil, err
		}
	}
	switch {
	case unknown && user.Ambiguous && accountless:
		return nil, game.Errorf(wirepb.Code_TOKEN_INVALID, "the ID token lacks the claim oid, which identifies a user across clients; request the scope profile")
	case unknown && user.Anonymous && accountless && s.cfg.Ways.NoGuests && own.Player == 0:
		return nil, disabled("guest")
	case unknown && user.Anonymous && accountless:
		return s.anonymous(ctx, v, user, own)
	case own.Player != 0 && !guest:
		a, err = s.promote(ctx, own, user)
	case unknown && v.Player == 0:
		return s.newExternal(ctx, v, user)
	case unknown && guest:
		player := game.PlayerID(v.Player)
		if user.name == "" && s.cfg.Names != nil {
			user.name = s.cfg.Names(ctx, player)[player]
		}
		a, err = s.registerExternal(ctx, store.Account{Player: player}, user)
	case unknown:
		if a, err = s.own(ctx, v.Request); err == nil {
			err = cmp.Or(s.recent(a, v.Request), v.checkRevoked(a)) // else a stolen session could add a permanent login
		}
		if err == nil {
			err = s.cfg.Ways.Users.LinkExternal(ctx, a.Player, user.ExternalLogin)
		}
		if err == nil {
			err = s.addLogins(ctx, a.Player, user.logins()[1:])
		}
	case err == nil && v.Player != 0 && a.Player != game.PlayerID(v.Player):
		err = errOtherPlayer
	}
	if err != nil {
		return nil, err
	}
	if a.Banned {
		return nil, s.banned(ctx, a)
	}
	if err := v.checkRevoked(a); err != nil { // checked before admit, which would supersede the owner's session
		return nil, err
	}
	in, err := s.admit(ctx, v, a)
	if err != nil || !guest {
		return in, err
	}
	return in, s.leave(ctx, a.Player, v.Family.GetNumber()) // revokes the guest's token
}

// newExternal creates a player and its account. The coordinator assigns the id with the first login.
func (s *Service) newExternal(ctx context.Context, v visit, user externalUser) (*wirepb.LoginReply, error) {
	a := store.Account{Name: s.externalName(user.name, 0)}
	for try := 1; try < nameTries && s.registered(ctx, a.Name) == nil; try++ {
		a.Name = s.externalName(user.name, try)
	}
	in, err := s.enter(ctx, v, a)
	if err != nil {
		return nil, err
	}
	a.Player = game.PlayerID(in.Player)
	s.begin(&a, v, in)
	if a, err = s.registerExternal(ctx, a, user); err != nil || a.Name == in.Name {
		return in, err // on an error, the coordinator forgets the unused player like a guest who left
	}
	// The name was taken meanwhile, so the account got another. The token carries the first name: replace the login.
	if err := s.end(ctx, a.Player, a.Logins...); err != nil {
		return nil, err
	}
	return s.admit(ctx, v, a)
}

// registerExternal stores a under a free name. If a has a name, that is tried first.
func (s *Service) registerExternal(ctx context.Context, a store.Account, user externalUser) (store.Account, error) {
	logins := user.logins()
	slices.Reverse(logins) // store the alias first, so that it decides a race between two clients' first logins; accountOf repairs a missing subject
	for try := range nameTries {
		if try > 0 || a.Name == "" {
			a.Name = s.externalName(user.name, try)
		}
		a.Key, a.Look, a.Created = keyOf(a.Name), lookOf(a.Name), s.cfg.Now()
		err := s.cfg.Ways.Users.RegisterExternal(ctx, a, logins[0])
		if err == nil {
			return a, s.addLogins(ctx, a.Player, logins[1:])
		}
		if !errors.Is(err, store.ErrNameTaken) {
			return a, err
		}
	}
	return a, game.Errorf(wirepb.Code_BUSY, "no free name was found; try again")
}

// externalName returns a name that the policy allows, because a login must not fail over the name that a provider
// suggests. Every try after the first adds more random digits.
func (s *Service) externalName(suggested string, try int) string {
	digits := func(n int) string { return fmt.Sprint(1e15 + rand.N[int64](9e15))[:n] }
	name := suggested
	if try > 0 {
		runes := []rune(normalize(suggested))
		name = string(runes[:min(len(runes), maxName-nameTries-4)]) + "-" + digits(try+3)
	}
	if shown, _, err := s.personName(name); err == nil && suggested != "" {
		return shown
	}
	return "player-" + digits(try+6)
}

// passwordless reports whether an account logs in through an identity provider only.
func passwordless(a store.Account) bool { return a.Password == "" }

func noPassword() error {
	return game.Errorf(wirepb.Code_BAD_REQUEST, "this account logs in through an identity provider and has no password")
}

// recent refuses a request whose player has not entered credentials within recentLogin.
func (s *Service) recent(a store.Account, req *linkpb.Request) error {
	if !slices.ContainsFunc(a.Logins, func(l store.Login) bool {
		return l.Family == req.Family.GetNumber() && s.cfg.Now().Sub(l.Since) <= recentLogin &&
			(l.Authenticated.IsZero() || s.cfg.Now().Sub(l.Authenticated) <= recentLogin)
	}) {
		return game.Errorf(wirepb.Code_LOGIN_WRONG, "this needs a recent login: enter your credentials again, and retry within %d minutes", int(recentLogin.Minutes()))
	}
	return nil
}
