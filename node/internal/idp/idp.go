// Package idp verifies the ID tokens of one OIDC provider.
//
//	provider := idp.New(idp.Config{Issuer: "https://id.example", Audiences: []string{"teahouse"}, Client: client, Logger: log})
//	go provider.Run(ctx)
//	user, err := provider.Verify(ctx, jwt)
//
// It keeps the provider's last keys during an outage, and contacts only the configured provider, never an address
// from a token. node/backend imports it.
package idp

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// MaxName limits an issuer and a subject, in bytes.
const MaxName = 255

// algorithms are all asymmetric: with HMAC, anybody who knows the public key could sign.
var algorithms = []jose.SignatureAlgorithm{
	jose.RS256, jose.RS384, jose.RS512, jose.PS256, jose.PS384, jose.PS512, jose.ES256, jose.ES384, jose.ES512, jose.EdDSA,
}

// Config describes a provider. JWKS and NameClaim are optional.
type Config struct {
	Issuer    string
	Audiences []string // a token must name one of them
	JWKS      string   // URL of the keys; "" = found by discovery
	NameClaim string   // "" = the first of preferred_username, nickname and name
	Client    *http.Client
	Logger    *slog.Logger
}

// User is what a valid token says.
type User struct {
	game.ExternalLogin
	Name string // unchecked; may be empty
}

// Provider is safe for concurrent use.
type Provider struct {
	cfg     Config
	keys    atomic.Pointer[keySet]    // nil = none has been fetched yet
	failed  atomic.Pointer[time.Time] // when the last fetch failed; nil = it succeeded
	fetches singleflight.Group
	demand  *rate.Limiter // of fetches that tokens cause
}

// New does not contact the provider.
func New(cfg Config) *Provider {
	return &Provider{cfg: cfg, demand: rate.NewLimiter(rate.Every(fetchEvery), fetchBurst)}
}

func invalid(format string, args ...any) error {
	return game.Errorf(wirepb.Code_TOKEN_INVALID, format, args...)
}

// Verify checks a token's signature, issuer, audience and validity period. Its errors are for the client, and carry
// the code TOKEN_INVALID, TOKEN_EXPIRED or UNAVAILABLE.
func (p *Provider) Verify(ctx context.Context, jwt string) (User, error) {
	signed, err := jose.ParseSignedCompact(jwt, algorithms)
	if _, ok := errors.AsType[*jose.ErrUnexpectedSignatureAlgorithm](err); ok {
		return User{}, invalid("the ID token is unsigned or uses an unsupported algorithm; sign it with RSA, ECDSA or Ed25519")
	}
	if err != nil {
		return User{}, invalid("the ID token is not a signed JWT")
	}
	payload, err := p.verifySignature(ctx, signed)
	if err != nil {
		return User{}, err
	}
	checks := &oidc.Config{SkipClientIDCheck: true, SupportedSigningAlgs: []string{signed.Signatures[0].Header.Algorithm}}
	token, err := oidc.NewVerifier(p.cfg.Issuer, verified(payload), checks).Verify(ctx, jwt)
	switch expired, isExpired := errors.AsType[*oidc.TokenExpiredError](err); {
	case isExpired && expired.Expiry.IsZero():
		return User{}, invalid("the ID token has no expiry time (exp)")
	case isExpired:
		return User{}, game.Errorf(wirepb.Code_TOKEN_EXPIRED, "the ID token expired at %s; get a new one from the identity provider", expired.Expiry.UTC().Format(time.RFC3339))
	case err != nil:
		return User{}, invalid("the ID token is not valid: %.300s", strings.TrimPrefix(err.Error(), "oidc: "))
	case !slices.ContainsFunc(token.Audience, func(a string) bool { return slices.Contains(p.cfg.Audiences, a) }):
		return User{}, invalid("the ID token has the wrong audience: got %.80q, want one of %q", token.Audience[:min(len(token.Audience), 4)], p.cfg.Audiences)
	case token.Subject == "" || len(token.Subject) > MaxName:
		return User{}, invalid("the ID token needs a subject (sub) of 1 to %d bytes", MaxName)
	}
	return User{game.ExternalLogin{Issuer: p.cfg.Issuer, Subject: token.Subject}, p.nameIn(token)}, nil
}

// verified is the payload of a token whose signature has been checked, as an oidc.KeySet. oidc.RemoteKeySet is not used:
// it fetches the keys for every forged token, and trusts a withdrawn key until then.
type verified []byte

func (v verified) VerifySignature(context.Context, string) ([]byte, error) { return v, nil }

func (p *Provider) nameIn(token *oidc.IDToken) string {
	var claims map[string]any
	if token.Claims(&claims) != nil {
		return ""
	}
	wanted := []string{"preferred_username", "nickname", "name"}
	if p.cfg.NameClaim != "" {
		wanted = []string{p.cfg.NameClaim}
	}
	for _, claim := range wanted {
		// Many providers put the email address here, and other players must not see it.
		if name, _ := claims[claim].(string); name != "" && !strings.Contains(name, "@") {
			return name
		}
	}
	return ""
}
