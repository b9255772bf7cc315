package idp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// refreshEvery is how long a key that the provider has withdrawn stays valid at most, while the provider is up.
	refreshEvery = 5 * time.Minute
	// Tokens that no known key verifies cause fetchBurst fetches, and then one per fetchEvery.
	fetchBurst, fetchEvery = 5, 2 * time.Second
	// retryAfter is how long after a failed key fetch no token may trigger a new fetch. Run retries after five times as long.
	retryAfter  = 2 * time.Second
	fetchWithin = 3 * time.Second
	maxKeySet   = 1 << 20 // bytes
)

// errTooSoon means that the keys were not fetched, to protect the provider and the workers that would wait for it.
var errTooSoon = errors.New("the keys were fetched a moment ago")

// keySet is the provider's public signing keys. It is immutable.
type keySet []jose.JSONWebKey

// verify returns the payload if a key verifies the token. known = the token names one of the keys.
func (s *keySet) verify(signed *jose.JSONWebSignature) (payload []byte, ok, known bool) {
	if s == nil {
		return nil, false, false
	}
	id := signed.Signatures[0].Header.KeyID
	for _, key := range *s {
		if id != "" && key.KeyID != "" && key.KeyID != id {
			continue
		}
		known = known || id != "" && key.KeyID == id
		if payload, err := signed.Verify(key); err == nil {
			return payload, true, true
		}
	}
	return nil, false, known
}

// verifySignature fetches the keys again if the current ones fail, because the provider may have rotated them.
func (p *Provider) verifySignature(ctx context.Context, signed *jose.JSONWebSignature) ([]byte, error) {
	if payload, ok, _ := p.keys.Load().verify(signed); ok {
		return payload, nil
	}
	err := p.refresh(ctx, true)
	switch payload, ok, known := p.keys.Load().verify(signed); {
	case ok:
		return payload, nil
	case err == nil || known:
		return nil, invalid("the ID token's signature does not match any key of the identity provider")
	}
	return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "the ID token's signing key is unknown and the identity provider's keys cannot be fetched now; retry in a few seconds")
}

// Run keeps the keys fresh until ctx ends.
func (p *Provider) Run(ctx context.Context) {
	for {
		pause := refreshEvery
		if p.refresh(ctx, false) != nil {
			pause = 5 * retryAfter
		}
		if !retry.Sleep(ctx, pause) {
			return
		}
	}
}

// Reachable reports whether the last attempt to fetch the keys succeeded.
func (p *Provider) Reachable() bool { return p.keys.Load() != nil && p.failed.Load() == nil }

// refresh fetches the keys, or waits for the fetch in progress.
func (p *Provider) refresh(ctx context.Context, onDemand bool) error {
	_, err, _ := p.fetches.Do("", func() (any, error) {
		failed := p.failed.Load()
		if onDemand && (failed != nil && time.Since(*failed) < retryAfter || !p.demand.Allow()) {
			return nil, errTooSoon
		}
		limited, cancel := context.WithTimeout(ctx, fetchWithin)
		defer cancel()
		keys, err := p.fetch(limited)
		if err != nil {
			if failed == nil && !errors.Is(ctx.Err(), context.Canceled) {
				p.cfg.Logger.Warn("cannot fetch the identity provider's keys; keeping the current ones", "issuer", p.cfg.Issuer, "error", err)
			}
			p.failed.Store(new(time.Now()))
			return nil, err
		}
		p.keys.Store(&keys)
		if p.failed.Swap(nil) != nil {
			p.cfg.Logger.Info("the identity provider is reachable again", "issuer", p.cfg.Issuer)
		}
		return nil, nil
	})
	return err
}

func (p *Provider) fetch(ctx context.Context) (keySet, error) {
	address, err := p.discover(ctx)
	if err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Cache-Control", "no-cache")
	resp, err := p.cfg.Client.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("%s: HTTP %d", address, resp.StatusCode)
	}
	var document struct{ Keys []json.RawMessage }
	if err := json.NewDecoder(io.LimitReader(resp.Body, maxKeySet)).Decode(&document); err != nil {
		return nil, fmt.Errorf("%s: %w", address, err)
	}
	var keys keySet
	for _, text := range document.Keys {
		// RFC 7517 says to ignore keys of unknown types.
		if key := (jose.JSONWebKey{}); json.Unmarshal(text, &key) == nil && key.IsPublic() && slices.Contains([]string{"", "sig"}, key.Use) {
			keys = append(keys, key)
		}
	}
	if len(keys) == 0 {
		return nil, fmt.Errorf("%s has no public signing key", address)
	}
	return keys, nil
}

// metadata is a provider's discovery document. It is immutable.
type metadata struct {
	JWKS        string   `json:"jwks_uri"`
	AuthURL     string   `json:"authorization_endpoint"`
	TokenURL    string   `json:"token_endpoint"`
	AuthMethods []string `json:"token_endpoint_auth_methods_supported"`
	NamesIssuer bool     `json:"authorization_response_iss_parameter_supported"`

	UserInfoURL  string   `json:"userinfo_endpoint"`
	SubjectTypes []string `json:"subject_types_supported"`
	Scopes       []string `json:"scopes_supported"`
	Claims       []string `json:"claims_supported"`
}

// pairwise reports whether the provider gives a user another subject in each client or sector. m may be nil.
func (m *metadata) pairwise() bool {
	return m != nil && slices.Equal(m.SubjectTypes, []string{"pairwise"})
}

// offers reports whether a list of the metadata has one of the names. Such lists are optional, so an absent one rules out nothing.
func offers(list []string, names ...string) bool {
	return len(list) == 0 || slices.ContainsFunc(names, func(name string) bool { return slices.Contains(list, name) })
}

// discover refreshes the metadata if it is needed, and returns the URL of the keys.
func (p *Provider) discover(ctx context.Context) (string, error) {
	if p.cfg.JWKS != "" && p.cfg.ClientID == "" {
		return p.cfg.JWKS, nil
	}
	discovered, err := oidc.NewProvider(oidc.ClientContext(ctx, p.cfg.Client), p.cfg.Issuer)
	if err != nil {
		return "", fmt.Errorf("discovery: %.300s", err) // the error quotes the whole response
	}
	var m metadata
	if err := discovered.Claims(&m); err != nil {
		return "", err
	}
	m.JWKS, m.AuthURL = cmp.Or(p.cfg.JWKS, m.JWKS), cmp.Or(p.cfg.AuthURL, m.AuthURL)
	switch {
	case !Secure(m.JWKS):
		return "", fmt.Errorf("discovery: jwks_uri %.200q is not an https URL", m.JWKS)
	case p.cfg.ClientID != "" && !(Secure(m.AuthURL) && Secure(m.TokenURL)):
		return "", errors.New("discovery: --oidc-client-id needs an authorization_endpoint and a token_endpoint with https")
	}
	p.metadata.Store(&m)
	return m.JWKS, nil
}

// Secure reports whether keys from a URL can be trusted: it is https, or http on loopback.
func Secure(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Hostname() == "" {
		return false
	}
	ip, _ := netip.ParseAddr(u.Hostname())
	return u.Scheme == "https" || u.Scheme == "http" && (ip.IsLoopback() || u.Hostname() == "localhost")
}
