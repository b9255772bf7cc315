package login

import (
	"context"
	"strings"
	"testing"
	"time"

	"teahouse/node/services/idp"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// anonymousUsers extends the fake database with the guests that are linked to anonymous users of an identity provider.
type anonymousUsers struct {
	*users
	guests map[store.ExternalLogin]game.PlayerID
	names  map[game.PlayerID]string
}

func (u anonymousUsers) ExternalGuest(_ context.Context, l store.ExternalLogin) (store.Account, error) {
	if u.guests[l] == 0 {
		return store.Account{}, store.ErrNotFound
	}
	return store.Account{Player: u.guests[l], Name: u.names[u.guests[l]]}, nil
}

func (u anonymousUsers) LinkGuest(_ context.Context, player game.PlayerID, l store.ExternalLogin) error {
	if u.guests[l] != 0 {
		return store.ErrLinked
	}
	u.guests[l] = player
	return nil
}

func (u anonymousUsers) SaveVisits(_ context.Context, names map[game.PlayerID]string, _ time.Time) error {
	for player, name := range names {
		u.names[player] = name
	}
	return nil
}

func TestAnonymousUserKeepsItsGuest(t *testing.T) {
	w, anonymous := withProvider(t), true
	w.s.cfg.Ways.Users = anonymousUsers{w.s.cfg.Ways.Users.(*users), make(map[store.ExternalLogin]game.PlayerID), make(map[game.PlayerID]string)}
	w.s.cfg.Ways.Traits = func(string) idp.Traits { return idp.Traits{Anonymous: anonymous} }
	w.s.cfg.Names = func(context.Context, ...game.PlayerID) map[game.PlayerID]string {
		return map[game.PlayerID]string{700: "Cy"}
	}
	guest := &wirepb.LoginReply{Player: 700, Epoch: 800}
	w.sessions[guest.Epoch] = "guest"

	ann := w.enter("auth.oidc", idToken("ann"), 1)
	if got := w.call("auth.oidc", guest, 1, idToken("ann"), nil); got != wirepb.Code_HAS_ACCOUNT {
		t.Errorf("linking a second guest: %v", got)
	}
	if got := w.call("auth.oidc", guest, 1, idToken("cy"), nil); got != wirepb.Code_OK {
		t.Errorf("linking a guest: %v", got)
	}
	w.s.cfg.Ways.NoGuests = true // refuses only new guests
	if again := w.enter("auth.oidc", idToken("ann"), 1); again.Player != ann.Player || again.EndsUnix != 0 {
		t.Errorf("%v has come back as %v", ann, again)
	}
	anonymous = false
	if in := w.enter("auth.oidc", idToken("cy"), 1); in.Player != guest.Player || in.Name != "Cy" || in.EndsUnix == 0 {
		t.Errorf("with credentials, the guest is %v", in)
	}
}

func TestOneUserInTwoClients(t *testing.T) {
	w := withProvider(t)
	var traits idp.Traits
	w.s.cfg.Ways.Traits = func(string) idp.Traits { return traits }
	before, bo := w.enter("auth.oidc", idToken("web"), 1), w.enter("auth.register", register("Bo"), 1)
	expect := func(what string, as *wirepb.LoginReply, token string, want wirepb.Code) {
		t.Helper()
		if got := w.call("auth.oidc", as, 1, idToken(token), nil); got != want {
			t.Errorf("%s: %v, want %v", what, got, want)
		}
	}
	traits = idp.Traits{Ambiguous: true}
	expect("a new user without an oid", nil, "new", wirepb.Code_TOKEN_INVALID)
	expect("an account that links such a token", bo, "bo", wirepb.Code_OK)
	traits = idp.Traits{ObjectID: strings.Repeat("x", idp.MaxName)}
	expect("a long oid", nil, "new", wirepb.Code_TOKEN_INVALID)

	traits = idp.Traits{ObjectID: "oid"}
	first := w.enter("auth.oidc", idToken("mobile"), 1)
	if in := w.enter("auth.oidc", idToken("web"), 1); in.Player != before.Player {
		t.Errorf("the account from before the oid was known has become %v", in)
	}
	if err := w.s.Close(t.Context(), game.PlayerID(first.Player), true); err != nil {
		t.Fatal(err)
	}
	expect("the other account of a banned user", nil, "web", wirepb.Code_BANNED)
}
