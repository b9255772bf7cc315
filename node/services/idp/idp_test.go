package idp

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-jose/go-jose/v4"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const issuer = "https://id.example"

// server is a provider in memory.
type server struct {
	mu        sync.Mutex
	published []jose.JSONWebKey // nil = the provider is down
	fetches   int
	token     http.HandlerFunc
	sendsIss  bool // its metadata promises the iss response parameter (RFC 9207)
	metadata  map[string]any
	userInfo  http.HandlerFunc
}

// publish replaces the keys. Without any, the provider is down.
func (s *server) publish(keys ...jose.JSONWebKey) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.published = keys
}

func (s *server) RoundTrip(r *http.Request) (*http.Response, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := httptest.NewRecorder()
	switch {
	case s.published == nil:
		w.WriteHeader(http.StatusBadGateway)
	case r.URL.Path == "/keys":
		s.fetches++
		keys := []any{map[string]string{"kty": "future"}}
		for _, k := range s.published {
			keys = append(keys, k.Public())
		}
		json.NewEncoder(w).Encode(map[string]any{"keys": keys})
	case r.URL.Path == "/token":
		w.Header().Set("Content-Type", "application/json")
		s.token(w, r)
	case r.URL.Path == "/me":
		s.userInfo(w, r)
	default:
		document := map[string]any{
			"issuer": issuer, "jwks_uri": issuer + "/keys", "authorization_endpoint": issuer + "/auth?p=policy", "token_endpoint": issuer + "/token",
			"authorization_response_iss_parameter_supported": s.sendsIss, "userinfo_endpoint": issuer + "/me",
		}
		maps.Copy(document, s.metadata)
		json.NewEncoder(w).Encode(document)
	}
	return w.Result(), nil
}

func (s *server) provider() *Provider {
	return New(Config{Issuer: issuer, Audiences: []string{"web", "game"}, Client: &http.Client{Transport: s}, Logger: slog.New(slog.DiscardHandler)})
}

func newKey(id string) jose.JSONWebKey {
	_, private, _ := ed25519.GenerateKey(nil)
	return jose.JSONWebKey{Key: private, KeyID: id}
}

func sign(t *testing.T, alg jose.SignatureAlgorithm, key any, changes map[string]any) string {
	claims := map[string]any{"iss": issuer, "aud": "game", "sub": "ann", "exp": time.Now().Add(time.Hour).Unix()}
	maps.Copy(claims, changes)
	maps.DeleteFunc(claims, func(_ string, v any) bool { return v == nil })
	options := new(jose.SignerOptions)
	if kind, ok := claims["HEADER"].(string); ok {
		options.WithType(jose.ContentType(kind))
	}
	payload, _ := json.Marshal(claims)
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: alg, Key: key}, options)
	if err != nil {
		t.Fatal(err)
	}
	signed, _ := signer.Sign(payload)
	text, _ := signed.CompactSerialize()
	return text
}

func TestVerify(t *testing.T) {
	key := newKey("1")
	p := (&server{published: []jose.JSONWebKey{key}}).provider()
	with := func(claim string, value any) string { return sign(t, jose.EdDSA, key, map[string]any{claim: value}) }
	good := sign(t, jose.EdDSA, key, map[string]any{"aud": []string{"x", "web"}, "preferred_username": "ann@example.com", "name": "Ann"})
	if user, err := p.Verify(t.Context(), good); err != nil || user != (User{store.ExternalLogin{Issuer: issuer, Subject: "ann"}, ""}) {
		t.Fatalf("got %+v, %v", user, err)
	}
	parts := strings.Split(good, ".")
	for _, c := range []struct{ token, detail string }{
		{"", "not a signed JWT"},
		{base64.RawURLEncoding.EncodeToString([]byte(`{"alg":"none"}`)) + "." + parts[1] + ".", "unsigned"},
		{sign(t, jose.HS256, []byte(key.Public().Key.(ed25519.PublicKey)), nil), "unsupported algorithm"},
		{sign(t, jose.EdDSA, newKey("1"), nil), "signature does not match"},
		{sign(t, jose.EdDSA, newKey("2"), nil), "signature does not match"},
		{parts[0] + "." + strings.Split(with("sub", "bo"), ".")[1] + "." + parts[2], "signature does not match"},
		{with("iss", issuer+"/other"), "different provider"},
		{with("aud", "other"), "wrong audience"},
		{with("aud", nil), "wrong audience"},
		{with("exp", nil), "no expiry"},
		{with("exp", time.Now().Unix()-5), "expired at"},
		{with("nbf", time.Now().Unix()+3000), "not before"},
		{with("iat", time.Now().Unix()+3000), "in the future"},
		{with("sub", nil), "subject"},
		{with("sub", strings.Repeat("a", MaxName+1)), "subject"},
	} {
		want := wirepb.Code_TOKEN_INVALID
		if c.detail == "expired at" {
			want = wirepb.Code_TOKEN_EXPIRED
		}
		if _, err := p.Verify(t.Context(), c.token); game.CodeOf(err, 0) != want || !strings.Contains(err.Error(), c.detail) {
			t.Errorf("got %v, want %v with %q", err, want, c.detail)
		}
	}
}

func TestRotationAndOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old, next, s := newKey("old"), newKey("next"), new(server)
		p := s.provider()
		expect := func(what string, key jose.JSONWebKey, want wirepb.Code) {
			t.Helper()
			if _, err := p.Verify(t.Context(), sign(t, jose.EdDSA, key, nil)); game.CodeOf(err, 0) != want {
				t.Fatalf("%s: got %v, want %v", what, err, want)
			}
		}
		expect("the provider is down from the start", old, wirepb.Code_UNAVAILABLE)
		s.publish(old)
		time.Sleep(retryAfter)
		expect("the provider is up", old, wirepb.Code_OK)
		s.publish(old, next)
		expect("a new key", next, wirepb.Code_OK)

		s.fetches = 0
		for range 20 {
			p.Verify(t.Context(), sign(t, jose.EdDSA, newKey("forged"), nil))
		}
		if s.fetches > fetchBurst {
			t.Errorf("forged tokens caused %d fetches", s.fetches)
		}

		s.publish()
		go p.Run(t.Context())
		time.Sleep(time.Hour)
		synctest.Wait()
		expect("a known key during an outage", old, wirepb.Code_OK)
		if p.Reachable() {
			t.Error("the outage is not reported")
		}
		s.publish(next)
		time.Sleep(refreshEvery + time.Second)
		synctest.Wait()
		expect("a withdrawn key", old, wirepb.Code_TOKEN_INVALID)
	})
}
