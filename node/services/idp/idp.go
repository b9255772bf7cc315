// Package idp verifies the ID tokens of an OIDC provider, and obtains them by the authorization code flow.
//
//	provider := idp.New(idp.Config{Issuer: "https://id.example", Audiences: []string{"teahouse"}, Client: client, Logger: log})
//	go provider.Run(ctx)
//	user, err := provider.Verify(ctx, jwt)
//
// It keeps the provider's last keys during an outage, and contacts only the configured provider, never an address
// from a token. node/services/backend and node/services/login import it.
package idp

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
	"golang.org/x/sync/singleflight"
	"golang.org/x/time/rate"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// MaxName limits an issuer and a subject, in bytes.
const MaxName = 255

// maxSkew is how far a provider's clock may be ahead. go-oidc allows the same for nbf.
const maxSkew = 5 * time.Minute

// algorithms are all asymmetric: with HMAC, the public key would be enough to sign a token.
var algorithms = []jose.SignatureAlgorithm{
	jose.RS256, jose.RS384, jose.RS512, jose.PS256, jose.PS384, jose.PS512, jose.ES256, jose.ES384, jose.ES512, jose.EdDSA,
}

// Config describes a provider. Issuer, Audiences, Client and Logger are required.
type Config struct {
	Issuer    string
	Audiences []string // a token must name one of them
	JWKS      string   // URL of the keys; "" = found by discovery
	NameClaim string   // the claim that supplies the player's public name; "" = none

	// For the authorization code flow.
	ClientID   string
	SecretFile string // "" = a public client
	AuthURL    string // replaces the discovered authorization endpoint

	Client *http.Client
	Logger *slog.Logger
}

// User is the identity in a valid ID token.
type User struct {
	store.ExternalLogin
	Name string // not checked against the name policy; may be empty
}

// Provider is safe for concurrent use.
type Provider struct {
	cfg      Config
	keys     atomic.Pointer[keySet]    // nil = none has been fetched yet
	failed   atomic.Pointer[time.Time] // when the last fetch failed; nil = it succeeded
	metadata atomic.Pointer[metadata]  // the discovery document; nil = not fetched
	fetches  singleflight.Group
	demand   *rate.Limiter // limits the key fetches that unverifiable tokens cause

	dated, undated atomic.Bool // whether tokens with and without a login time were seen; see noteDating

	pairwiseWarning, nameWarning sync.Once
}

// New returns a Provider without contacting the identity provider.
func New(cfg Config) *Provider {
	return &Provider{cfg: cfg, demand: rate.NewLimiter(rate.Every(fetchEvery), fetchBurst)}
}

func invalid(format string, args ...any) error {
	return game.Errorf(wirepb.Code_TOKEN_INVALID, format, args...)
}

// Verify checks a token's signature, issuer, audience, purpose and validity period. Its errors are for the client, and carry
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
	var c claims
	if err := token.Claims(&c); err != nil {
		return User{}, invalid("the ID token's claims are malformed")
	}
	kind, _ := signed.Signatures[0].Header.ExtraHeaders[jose.HeaderType].(string)
	if err := c.checkPurpose(kind, token.Audience, p.cfg.Audiences); err != nil {
		return User{}, err
	}
	if time.Until(c.time("iat")) > maxSkew {
		return User{}, invalid("the ID token was issued in the future (iat); check the clocks of the identity provider and the server")
	}
	p.warnOfMismatches(c)
	p.noteDating(c)
	return User{store.ExternalLogin{Issuer: p.cfg.Issuer, Subject: token.Subject}, c.publicName(p.cfg.NameClaim)}, nil
}

// verified is the payload of a token whose signature has been checked, as an oidc.KeySet. oidc.RemoteKeySet is not used:
// it fetches the keys for every forged token, and trusts a withdrawn key until then.
type verified []byte

func (v verified) VerifySignature(context.Context, string) ([]byte, error) { return v, nil }

// Issued reports whether a token claims to come from this provider. It verifies nothing.
func (p *Provider) Issued(jwt string) bool {
	const google = "accounts.google.com" // some of its tokens omit the scheme
	issuer := claimsOf(jwt).text("iss")
	return issuer == p.cfg.Issuer || issuer == google && p.cfg.Issuer == "https://"+google
}

// UnknownIssuer is the error for a token that no provider has issued.
func UnknownIssuer(jwt string) error {
	c := claimsOf(jwt)
	if c == nil {
		return invalid("the ID token is not a signed JWT")
	}
	return invalid("the ID token comes from a different provider: this server does not accept the issuer %.255q", c.text("iss"))
}
