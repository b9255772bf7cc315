package backend

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"teahouse/node/services/idp"
	"teahouse/node/services/webhook"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

var urls = strings.NewReplacer("$A", "https://a.example", "$B", "https://b.example", "$C", "https://c.example")

// configOf parses flags that lack their prefix --oidc-.
func configOf(t *testing.T, flags string) (c Config) {
	f := pflag.NewFlagSet("", pflag.ContinueOnError)
	c.AddFlags(f)
	if err := f.Parse(strings.Fields(strings.ReplaceAll(" "+urls.Replace(flags), " ", " --oidc-"))); err != nil {
		t.Fatal(err)
	}
	return c
}

func TestSettingsOfSeveralIssuers(t *testing.T) {
	for flags, want := range map[string]string{
		"issuer=$A audience=x,y label=Tea,Inc":                   "$A [x y] Tea,Inc;",
		"issuer=$A audience=x issuer=$B audience=y":              "$A [x] ;$B [y] ;",
		"issuer=$A issuer=$B audience=x":                         "$A [x] ;$B [x] ;",
		"issuer=$A issuer=$B audience=$B=x,$B=y client-id=$A=z":  "$A [z] a.example;$B [x y] ;",
		"issuer=$A login-url=$B/?response_type=code&client_id=x": "$A [x] b.example;",
		"issuer=$A issuer=$B audience=x,y,z":                     "ISSUER=VALUE",
		"issuer=$A issuer=$B audience=$A=x,y":                    "ISSUER=VALUE",
		"issuer=$A issuer=$B audience=x jwks=$A/keys":            "ISSUER=VALUE",
		"issuer=$A issuer=$B audience=$A=x":                      "$B needs --oidc-audience",
		"issuer=$A audience=$A/=x":                               "$A/ is not an --oidc-issuer",
		"issuer=$A issuer=$A audience=x":                         "twice",
		"issuer=$A audience=x jwks=$A/1 jwks=$A/2":               "several values",
		"issuer=$A audience=x client-secret-file=f":              "needs --oidc-client-id",
	} {
		all, err := configOf(t, flags).issuers()
		var got string
		for _, i := range all {
			got += fmt.Sprintf("%s %v %s;", i.Issuer, i.Audiences, i.label)
		}
		if want = urls.Replace(want); err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %q, %v; want %q", flags, got, err, want)
		}
	}
}

func TestChangedIssuer(t *testing.T) {
	for _, c := range []struct {
		stored, flags string
		refused       bool
	}{
		{"", "issuer=$A", false},
		{"$A", "issuer=$A issuer=$B", false},
		{"$A $B", "issuer=$B", false},
		{"$A", "issuer=$B former-issuer=$A", false},
		{"$A", "issuer=$B new-issuer=$B", false},
		{"$A", "issuer=$A/", true},
		{"$A $B", "issuer=$A issuer=$C", true},
		{"$A", "issuer=$C former-issuer=$B", true},
		{"$A $B", "issuer=$C new-issuer=$B", true},
	} {
		list := func() ([]string, error) { return strings.Fields(urls.Replace(c.stored)), nil }
		err := configOf(t, c.flags+" audience=x").CheckIssuers(list, slog.New(slog.DiscardHandler))
		if (err != nil) != c.refused || c.refused && !strings.Contains(err.Error(), "--oidc-former-issuer") {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func TestSubjectsOfSeveralIssuers(t *testing.T) {
	s := newService(t, configOf(t, "issuer=$A issuer=$B former-issuer=$B=$C audience=x"), nil)
	for text, want := range map[string][2]string{"ann": {"$A", "ann"}, "ann#1": {"$A", "ann#1"}, "$B#ann#1": {"$C", "ann#1"}, "$C#ann": {"$C", "ann"}} {
		if got := s.userOf(urls.Replace(text)); got != (store.ExternalLogin{Issuer: urls.Replace(want[0]), Subject: want[1]}) {
			t.Errorf("%s is %+v, want %v", text, got, want)
		}
	}
}

// logins is a database of external users.
type logins struct {
	store.ExternalLogins
	accounts, guests map[store.ExternalLogin]game.PlayerID
}

func found(player game.PlayerID) (store.Account, error) {
	if player == 0 {
		return store.Account{}, store.ErrNotFound
	}
	return store.Account{Player: player}, nil
}

func (l logins) External(_ context.Context, user store.ExternalLogin) (store.Account, error) {
	return found(l.accounts[user])
}

func (l logins) ExternalGuest(_ context.Context, user store.ExternalLogin) (store.Account, error) {
	return found(l.guests[user])
}

func (l logins) Subjects(_ context.Context, issuer string, _ []game.PlayerID) (map[game.PlayerID]string, error) {
	subjects := make(map[game.PlayerID]string)
	for user, player := range l.accounts {
		if user.Issuer == issuer {
			subjects[player] = user.Subject
		}
	}
	return subjects, nil
}

func TestUsersAndTheirPlayers(t *testing.T) {
	a, b := urls.Replace("$A"), urls.Replace("$B")
	s := newService(t, configOf(t, "issuer=$A issuer=$B audience=x"), nil)
	s.node.Users = logins{
		accounts: map[store.ExternalLogin]game.PlayerID{
			{Issuer: a, Subject: "ann"}: 1, {Issuer: b, Subject: "anna"}: 1, idp.Alias(a, "oid"): 1,
			{Issuer: b, Subject: "bo"}: 2, idp.Alias(a, "ann"): 2,
		},
		guests: map[store.ExternalLogin]game.PlayerID{{Issuer: a, Subject: "cy"}: 3, {Issuer: a, Subject: "ann"}: 4},
	}
	for text, want := range map[string]game.PlayerID{"ann": 1, "oid": 1, "$B#bo": 2, "cy": 3, "bo": 0, "$B#oid": 0} {
		got, err := s.playerOfUser(t.Context(), s.userOf(urls.Replace(text)))
		if got != want || errors.Is(err, store.ErrNotFound) != (want == 0) {
			t.Errorf("%s is player %d, %v; want %d", text, got, err, want)
		}
	}
	want := map[game.PlayerID]webhook.User{1: {Issuer: a, Subject: "ann", ObjectID: "oid"}, 2: {Issuer: b, Subject: "bo"}}
	if got, err := s.subjects(t.Context(), []game.PlayerID{1, 2, 3}); err != nil || !maps.Equal(got, want) {
		t.Errorf("the players are %v, %v; want %v", got, err, want)
	}
}
