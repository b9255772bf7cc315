package backend

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/services/idp"
	"teahouse/node/services/login"
	"teahouse/node/services/webhook"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// Limits of the calls to one identity provider on behalf of clients.
const maxFlowCalls, flowWithin = 256, 8 * time.Second

// provider is an identity provider in service.
type provider struct {
	issuer
	*idp.Provider
	calls *home.Calls
}

func (s *Service) addProviders() error {
	issuers, err := s.cfg.issuers()
	if err != nil {
		return err
	}
	for _, i := range issuers {
		calls, err := home.New(home.Config{Pool: make(slots, maxFlowCalls), Timeout: flowWithin, Logger: s.node.Logger})
		if err != nil {
			return err
		}
		i.Client, i.Logger = s.client, s.node.Logger
		s.providers = append(s.providers, provider{i, idp.New(i.Config), calls})
	}
	return nil
}

// CheckSecrets verifies that the files with secrets are usable.
func (c Config) CheckSecrets() error {
	if c.SecretFile != "" {
		if _, err := webhook.LoadSecrets(c.SecretFile, slog.New(slog.DiscardHandler)); err != nil {
			return fmt.Errorf("--backend-secret-file: %w", err)
		}
	}
	issuers, err := c.issuers()
	for _, i := range issuers {
		if _, err := idp.ReadSecret(i.SecretFile); err != nil {
			return fmt.Errorf("--oidc-client-secret-file: %w", err)
		}
	}
	return err
}

// CheckIssuers refuses settings in which an issuer without accounts replaces one with accounts, unless the operator
// has confirmed it. Otherwise a provider's new URL would give every player an empty account and lift all bans. list
// returns the issuers that have accounts.
func (c Config) CheckIssuers(list func() ([]string, error), log *slog.Logger) error {
	issuers, err := c.issuers()
	if err != nil || len(issuers) == 0 {
		return err
	}
	stored, err := list()
	if err != nil {
		return err
	}
	orphans := slices.DeleteFunc(slices.Clone(stored), func(name string) bool {
		return slices.ContainsFunc(issuers, func(i issuer) bool { return i.stored == name })
	})
	if len(orphans) == 0 {
		return nil
	}
	for _, i := range issuers {
		if !slices.Contains(stored, i.stored) && !slices.Contains(c.OIDC.NewIssuers, i.Issuer) {
			return fmt.Errorf("--oidc-issuer %[1]s has no accounts, and the accounts of %[2]s could no longer log in; "+
				"if the provider has moved, add --oidc-former-issuer %[1]s=%[3]s; if it is a different provider, add --oidc-new-issuer %[1]s",
				i.Issuer, strings.Join(orphans, " and "), theOnly(orphans, "OLD_ISSUER"))
		}
	}
	log.Warn("some accounts belong to an OIDC issuer that is not configured", "issuers", orphans)
	return nil
}

// theOnly returns the element of a list of one, and otherwise the placeholder.
func theOnly(list []string, placeholder string) string {
	if len(list) == 1 {
		return list[0]
	}
	return placeholder
}

// Ways returns the login settings for node/services/login.
func (s *Service) Ways() login.Ways {
	w := login.Ways{NoGuests: s.cfg.NoGuests, NoPasswords: s.cfg.NoPasswords, Users: s.node.Users}
	if len(s.providers) > 0 {
		w.Verify, w.Label, w.LoginURL = s.verify, s.providers[0].label, s.providers[0].loginURL
		w.Times = func(idToken string) store.TokenTimes { return s.providerOf(idToken).Times(idToken) }
		w.Traits = func(idToken string) idp.Traits { return s.providerOf(idToken).Traits(idToken) }
	}
	for _, p := range s.providers {
		if p.ClientID != "" || p.loginURL != "" {
			w.Providers = append(w.Providers, &wirepb.OidcProvider{Issuer: p.Issuer, Label: p.label, LoginUrl: p.loginURL})
		}
	}
	return w
}

// verify checks a token against the keys and audiences of the issuer that it names, and no others.
func (s *Service) verify(ctx context.Context, idToken string) (store.ExternalLogin, string, error) {
	p := s.providerOf(idToken)
	if p == nil {
		return store.ExternalLogin{}, "", idp.UnknownIssuer(idToken)
	}
	user, err := p.Verify(ctx, idToken)
	return store.ExternalLogin{Issuer: p.stored, Subject: user.Subject}, user.Name, err
}

// providerOf returns the provider that a token names, or nil.
func (s *Service) providerOf(idToken string) *provider {
	for i, p := range s.providers {
		if p.Issued(idToken) {
			return &s.providers[i]
		}
	}
	return nil
}

// flowCall makes the handler of a step of the authorization code flow.
func flowCall[Q any, P interface {
	*Q
	proto.Message
	GetIssuer() string
}, A proto.Message](s *Service, step func(*idp.Provider, context.Context, P) (A, error)) login.Handler {
	return func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		want := P(new(Q))
		err := proto.Unmarshal(req.Payload, want)
		switch i := slices.IndexFunc(s.providers, func(p provider) bool { return p.Issuer == want.GetIssuer() && p.ClientID != "" }); {
		case err != nil || i < 0:
			reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "this server offers no authorization code flow for this issuer; see auth.options"})
		case req.Player != 0: // a call from a logged-in session would bypass the gateway's login limit
			reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "this method is available over HTTP only"})
		default:
			p := s.providers[i]
			p.calls.Login(req, want, reply, func(ctx context.Context) (proto.Message, error) { return step(p.Provider, ctx, want) })
		}
	}
}

// subjects returns each player's identity at the first provider that has one.
func (s *Service) subjects(ctx context.Context, players []game.PlayerID) (map[game.PlayerID]webhook.User, error) {
	users := make(map[game.PlayerID]webhook.User)
	for _, p := range slices.Backward(s.providers) {
		subjects, err := s.node.Users.Subjects(ctx, p.stored, players)
		if err != nil {
			return nil, err
		}
		for player, subject := range subjects {
			users[player] = webhook.User{Issuer: p.stored, Subject: subject}
		}
	}
	if len(users) == 0 {
		return users, nil
	}
	aliases, err := s.node.Users.Subjects(ctx, idp.AliasIssuer, players)
	if err != nil {
		return nil, err
	}
	for player, user := range users {
		user.ObjectID = idp.ObjectID(user.Issuer, aliases[player])
		users[player] = user
	}
	return users, nil
}

// playerOfUser returns the player for an OIDC subject. It tries accounts by subject, then accounts by Microsoft Entra oid, then guests.
func (s *Service) playerOfUser(ctx context.Context, user store.ExternalLogin) (game.PlayerID, error) {
	a, err := s.node.Users.External(ctx, user)
	if errors.Is(err, store.ErrNotFound) {
		a, err = s.node.Users.External(ctx, idp.Alias(user.Issuer, user.Subject))
	}
	if errors.Is(err, store.ErrNotFound) {
		a, err = s.node.Users.ExternalGuest(ctx, user)
	}
	return a.Player, err
}

// userOf reads ISSUER#SUBJECT, or a subject of the first issuer.
func (s *Service) userOf(text string) store.ExternalLogin {
	user := store.ExternalLogin{Subject: text}
	name, subject, qualified := strings.Cut(text, "#")
	for _, p := range slices.Backward(s.providers) {
		if qualified && (name == p.Issuer || name == p.stored) {
			return store.ExternalLogin{Issuer: p.stored, Subject: subject}
		}
		user.Issuer = p.stored
	}
	return user
}
