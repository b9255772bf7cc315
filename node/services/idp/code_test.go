package idp

import (
	"cmp"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-jose/go-jose/v4"
	"golang.org/x/oauth2"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestCodeFlow(t *testing.T) {
	const redirect, invalid = "https://play.example/", wirepb.Code_TOKEN_INVALID
	key := newKey("1")
	s := &server{published: []jose.JSONWebKey{key}}
	p, log := s.provider(), new(strings.Builder)
	p.cfg.ClientID, p.cfg.SecretFile, p.cfg.Logger = "game", filepath.Join(t.TempDir(), "secret"), slog.New(slog.NewTextHandler(log, nil))
	for _, c := range []struct {
		response, nonce, secret string
		code                    wirepb.Code
		says                    string // text expected in the error or the log
	}{
		{response: "code=good"},
		{response: "code=good&state=other", code: invalid, says: "(state)"},
		{response: "code=good&iss=other", code: invalid, says: "(iss)"},
		{response: "code=good", nonce: "other", code: invalid, says: "(nonce)"},
		{response: "error=access_denied", code: invalid, says: "access_denied"},
		{response: "error=invalid_scope&error_description=AADSTS70011", code: invalid, says: "description=AADSTS70011"},
		{response: "code=used", code: invalid, says: "already used"},
		{response: "code=other", code: invalid, says: `description="code [redacted] is unknown"`},
		{response: "code=good", secret: "hidden+old", code: wirepb.Code_UNAVAILABLE, says: `description="secret [redacted] has expired"`},
		{response: "code=lost", code: wirepb.Code_OUTCOME_UNKNOWN, says: "HTTP 504"},
		{response: "code=good", secret: "hidden-typo", code: wirepb.Code_UNAVAILABLE, says: "invalid_client"},
	} {
		if err := os.WriteFile(p.cfg.SecretFile, []byte("\ufeff"+cmp.Or(c.secret, "hidden")+"\r\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		begun, err := p.Authorize(t.Context(), &wirepb.AuthorizeRequest{RedirectUri: redirect})
		if err != nil {
			t.Fatal(err)
		}
		asked, _ := url.ParseQuery(strings.TrimPrefix(begun.Url, issuer+"/auth?"))
		if asked.Get("scope") != "openid" || asked.Get("p") != "policy" || strings.Contains(begun.Url, begun.Verifier) {
			t.Fatalf("the authorization request is %s", begun.Url)
		}
		s.token = func(w http.ResponseWriter, r *http.Request) {
			switch {
			case r.FormValue("client_secret") != "hidden":
				w.WriteHeader(http.StatusUnauthorized)
				fmt.Fprintf(w, `{"error":"invalid_client","error_description":"secret %s has expired"}`, url.QueryEscape(r.FormValue("client_secret")))
			case r.FormValue("code") == "lost":
				w.WriteHeader(http.StatusGatewayTimeout)
			case r.FormValue("code") != "good" || oauth2.S256ChallengeFromVerifier(r.FormValue("code_verifier")) != asked.Get("code_challenge"):
				w.WriteHeader(http.StatusBadRequest)
				fmt.Fprintf(w, `{"error":"invalid_grant","error_description":"code %s is unknown"}`, r.FormValue("code"))
			default:
				fmt.Fprintf(w, `{"access_token":"x","id_token":%q}`, sign(t, jose.EdDSA, key, map[string]any{"nonce": cmp.Or(c.nonce, asked.Get("nonce"))}))
			}
		}
		got, err := p.Exchange(t.Context(), &wirepb.ExchangeRequest{RedirectUri: redirect, Verifier: begun.Verifier, Response: c.response + "&state=" + asked.Get("state")})
		if said := fmt.Sprint(err, log); game.CodeOf(err, 0) != c.code || !strings.Contains(said, c.says) || strings.Contains(said, "hidden") || p.Issued(got.GetIdToken()) != (err == nil) {
			t.Errorf("%+v: got %s", c, said)
		}
	}
}

// Without iss, the code may come from another provider, so it must not reach this one's token endpoint.
func TestPromisedIssIsRequired(t *testing.T) {
	const redirect = "https://play.example/"
	for iss, wantRedeemed := range map[string]bool{"": false, "&iss=": false, "&iss=" + url.QueryEscape(issuer): true} {
		redeemed := false
		s := &server{published: []jose.JSONWebKey{newKey("1")}, sendsIss: true}
		s.token = func(w http.ResponseWriter, _ *http.Request) {
			redeemed = true
			w.WriteHeader(http.StatusBadRequest)
		}
		p := s.provider()
		p.cfg.ClientID = "game"
		begun, err := p.Authorize(t.Context(), &wirepb.AuthorizeRequest{RedirectUri: redirect})
		if err != nil {
			t.Fatal(err)
		}
		response := "code=good&state=" + p.derive("state", begun.Verifier) + iss
		_, err = p.Exchange(t.Context(), &wirepb.ExchangeRequest{RedirectUri: redirect, Verifier: begun.Verifier, Response: response})
		if refused := strings.Contains(fmt.Sprint(err), "(iss)"); redeemed != wantRedeemed || refused == wantRedeemed {
			t.Errorf("%q: redeemed %t, %v", iss, redeemed, err)
		}
	}
}
