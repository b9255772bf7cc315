package idp

import (
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/go-jose/go-jose/v4"

	"teahouse/pkg/wire/wirepb"
)

// mock returns a provider with the client id game. metadata holds JSON members for its discovery document.
func mock(t *testing.T, metadata string) (*server, *Provider, *strings.Builder) {
	s := &server{published: []jose.JSONWebKey{newKey("1")}, metadata: claimsOf(unsigned(metadata))}
	p, log := s.provider(), new(strings.Builder)
	p.cfg.ClientID, p.cfg.Logger = "game", slog.New(slog.NewTextHandler(log, nil))
	if err := p.refresh(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	return s, p, log
}

// login runs the code flow, in which the provider issues a token with these claims. It also returns the authorization request.
func (s *server) login(t *testing.T, p *Provider, reauthenticate bool, fields string) (url.Values, *wirepb.ExchangeReply) {
	t.Helper()
	const redirect = "https://play.example/"
	begun, err := p.Authorize(t.Context(), &wirepb.AuthorizeRequest{RedirectUri: redirect, Reauthenticate: reauthenticate})
	if err != nil {
		t.Fatal(err)
	}
	_, query, _ := strings.Cut(begun.Url, "?")
	asked, _ := url.ParseQuery(query)
	all := claims{"nonce": asked.Get("nonce")}
	maps.Copy(all, claimsOf(unsigned(fields)))
	s.token = func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `{"access_token":"access","id_token":%q}`, sign(t, jose.EdDSA, s.published[0], all))
	}
	got, err := p.Exchange(t.Context(), &wirepb.ExchangeRequest{RedirectUri: redirect, Verifier: begun.Verifier, Response: "code=good&state=" + asked.Get("state")})
	if err != nil {
		t.Fatal(err)
	}
	return asked, got
}

func TestTraits(t *testing.T) {
	const pairwise = `"subject_types_supported":["pairwise"]`
	const entra = pairwise + `,"scopes_supported":["openid","profile"],"claims_supported":["sub","tid"]`
	for _, c := range []struct {
		name, metadata, fields, scope string
		want                          Traits
		warns                         bool
	}{
		{"Entra", entra, `"oid":"o","tid":"t"`, "openid profile", Traits{ObjectID: "o"}, false},
		{"Entra without profile", entra, `"tid":"t"`, "openid profile", Traits{Ambiguous: true}, false},
		{"an organization id", `"subject_types_supported":["public","pairwise"]`, `"oid":"o","tid":"t"`, "openid", Traits{}, false},
		{"Apple", pairwise + `,"scopes_supported":["openid","email","name"]`, ``, "openid", Traits{}, true},
		{"Firebase", ``, `"firebase":{"sign_in_provider":"anonymous","identities":{}}`, "openid", Traits{Anonymous: true}, false},
		{"Firebase, linked", ``, `"firebase":{"sign_in_provider":"anonymous","identities":{"email":["a@b"]}}`, "openid", Traits{}, false},
		{"Firebase, custom", ``, `"firebase":{"sign_in_provider":"custom","identities":{}}`, "openid", Traits{}, false},
		{"Supabase", ``, `"is_anonymous":true`, "openid", Traits{Anonymous: true}, false},
		{"Supabase, permanent", ``, `"is_anonymous":false`, "openid", Traits{}, false},
	} {
		s, p, log := mock(t, c.metadata)
		asked, got := s.login(t, p, false, c.fields)
		if traits := p.Traits(got.IdToken); traits != c.want || asked.Get("scope") != c.scope || strings.Contains(log.String(), "pairwise") != c.warns {
			t.Errorf("%s: %+v in the scope %q; the log has %q", c.name, traits, asked.Get("scope"), log)
		}
	}
	withoutDiscovery := New(Config{Issuer: "https://login.microsoftonline.com/t/v2.0", Audiences: []string{"game"}})
	for fields, want := range map[string]Traits{`"oid":"o"`: {ObjectID: "o"}, ``: {}} {
		if got := withoutDiscovery.Traits(unsigned(fields)); got != want {
			t.Errorf("%s: got %+v, want %+v", fields, got, want)
		}
	}
}

func TestProviderThatHasDatedALogin(t *testing.T) {
	s, p, _ := mock(t, ``)
	s.login(t, p, false, `"iat":90,"auth_time":10`)
	_, stripped := s.login(t, p, true, `"iat":90`) // the user has removed max_age and prompt
	if at := p.Times(stripped.IdToken).Authenticated.Unix(); at != 0 {
		t.Errorf("a silent login counts as authenticated at %d", at)
	}
}

func TestCodeFlowNeedsAuthTime(t *testing.T) {
	const google = `"claims_supported":["sub","iat"]`
	for _, c := range []struct {
		metadata, fields string
		reauthenticate   bool
		maxAge           string
		want             int64
	}{
		{``, `"iat":90`, false, anyAge, 0},
		{``, `"iat":90`, true, "600", 90},
		{`"claims_supported":["auth_time"]`, `"iat":90`, true, "600", 0},
		{``, `"iat":90,"auth_time":10`, false, anyAge, 10},
		{google, `"iat":90`, false, "", 0},
		{google, `"iat":90`, true, "", 90},
		{google, `"iat":90,"auth_time":10`, true, "", 10},
	} {
		s, p, log := mock(t, c.metadata)
		asked, got := s.login(t, p, c.reauthenticate, c.fields)
		if strings.Contains(log.String(), "without auth_time") != (c.maxAge == freshAge) {
			t.Errorf("%+v: the log has %q", c, log)
		}
		if at := p.Times(got.IdToken).Authenticated.Unix(); at != c.want || asked.Get("max_age") != c.maxAge {
			t.Errorf("%+v: authenticated at %d with max_age %q", c, at, asked.Get("max_age"))
		}
	}
	_, p, _ := mock(t, ``)
	for fields, want := range map[string]int64{`"aud":"web"`: 90, `"aud":["api","game"]`: 0, `"aud":"game","nonce":"x` + confirmation + `"`: 0} {
		if got := p.Times(unsigned(`"iat":90,` + fields)).Authenticated.Unix(); got != want {
			t.Errorf("%s: got %d, want %d", fields, got, want)
		}
	}
}

func TestNameFromUserInfo(t *testing.T) {
	for _, c := range []struct{ fields, kind, info, want, logged string }{
		{``, "application/json", `{"sub":"ann","name":"Ann"}`, "Ann", ""},
		{``, "application/jwt", unsigned(`"sub":"ann","name":"Ann"`), "Ann", ""},
		{`"name":"Anna"`, "", "", "", ""},
		{`"email":"ann@example.com"`, "application/json", `{"sub":"ann","name":"ann"}`, "", ""},
		{``, "application/json", `{"sub":"bo","name":"Bo"}`, "", "another subject"},
		{``, "application/json", `{"sub":"ann"}`, "", "neither"},
		{``, "text/html", `<p>`, "", "UserInfo failed"},
	} {
		s, p, log := mock(t, ``)
		p.cfg.NameClaim = "name"
		s.userInfo = func(w http.ResponseWriter, r *http.Request) {
			if r.Header.Get("Authorization") == "Bearer access" {
				w.Header().Set("Content-Type", c.kind)
				fmt.Fprint(w, c.info)
			}
		}
		_, got := s.login(t, p, false, c.fields)
		if got.Name != c.want || !strings.Contains(log.String(), c.logged) || (log.Len() == 0) != (c.logged == "") {
			t.Errorf("%+v: the name is %q; the log has %q", c, got.Name, log)
		}
	}
	s, p, log := mock(t, ``)
	p.cfg.NameClaim = "name"
	for range 2 {
		p.Verify(t.Context(), sign(t, jose.EdDSA, s.published[0], claims{"aud": "web"}))
	}
	if n := strings.Count(log.String(), "--oidc-name-claim"); n != 1 {
		t.Errorf("%d warnings about an app's tokens without the claim: %s", n, log)
	}
}
