package idp

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/httpcall"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const maxSecretFile = 8 << 10

// The values of max_age, in seconds. Any value makes the provider state auth_time, and anyAge (a year) has no other effect. Zero is
// avoided, because some providers then reject the login that they have just completed. freshAge equals the time for which a login counts
// as recent. It is not shorter because Entra expires an ID token at auth_time plus max_age, and sets auth_time when the password is
// entered, before the second factor.
const anyAge, freshAge = "31536000", "600"

// ReadSecret reads a client secret from a file of mode 0600. Without a file, the secret is empty.
func ReadSecret(file string) (string, error) {
	if file == "" {
		return "", nil
	}
	text, err := keyfile.ReadPrivate(file, maxSecretFile)
	if err == nil {
		text, err = textfile.Decode(file, text)
	}
	if err != nil {
		return "", err
	}
	if words := strings.Fields(string(text)); len(words) == 1 {
		return words[0], nil
	}
	return "", fmt.Errorf("%s must contain the client secret and nothing else", file)
}

// derive computes a login's state or nonce from its code verifier, which only the client keeps. So any node can verify
// both without storing anything, and a stolen code is useless even at a provider that ignores PKCE.
func (p *Provider) derive(what, verifier string) string {
	mac := hmac.New(sha256.New, []byte(verifier))
	fmt.Fprintln(mac, what, p.cfg.Issuer)
	return base64.RawURLEncoding.EncodeToString(mac.Sum(nil))
}

var errUnreachable = game.Errorf(wirepb.Code_UNAVAILABLE, "the identity provider is unavailable; log in again in a moment")

// flow returns the settings of one authorization code flow.
func (p *Provider) flow(ctx context.Context, redirect string) (*oauth2.Config, *metadata, error) {
	if u, err := url.Parse(redirect); err != nil || !u.IsAbs() {
		return nil, nil, game.Errorf(wirepb.Code_BAD_REQUEST, "the redirect URI must be an absolute URL")
	}
	if p.metadata.Load() == nil && p.refresh(ctx, true) != nil {
		return nil, nil, errUnreachable
	}
	m := p.metadata.Load()
	return &oauth2.Config{ClientID: p.cfg.ClientID, RedirectURL: redirect, Endpoint: oauth2.Endpoint{TokenURL: m.TokenURL}}, m, nil
}

// Authorize begins the authorization code flow. It needs Config.ClientID. Its errors are for the client.
func (p *Provider) Authorize(ctx context.Context, want *wirepb.AuthorizeRequest) (*wirepb.AuthorizeReply, error) {
	flow, m, err := p.flow(ctx, want.RedirectUri)
	if err != nil {
		return nil, err
	}
	endpoint, err := url.Parse(m.AuthURL)
	if err != nil {
		return nil, err
	}
	flow.Scopes = p.scopes(m, endpoint.Query().Get("scope"))
	var options []oauth2.AuthCodeOption // a later option overrides an earlier one
	if m.datesLogins() {
		options = append(options, oauth2.SetAuthURLParam("max_age", anyAge))
	}
	for name, values := range endpoint.Query() { // the operator's own parameters
		if !slices.Contains([]string{"response_type", "response_mode", "client_id", "redirect_uri", "state", "scope"}, name) {
			options = append(options, oauth2.SetAuthURLParam(name, values[0]))
		}
	}
	endpoint.RawQuery = ""
	flow.Endpoint.AuthURL = endpoint.String()
	verifier := oauth2.GenerateVerifier()
	nonce := p.derive("nonce", verifier)
	if want.Reauthenticate {
		options = append(options, oauth2.SetAuthURLParam("prompt", "login"))
		if m.datesLogins() {
			options = append(options, oauth2.SetAuthURLParam("max_age", freshAge))
		}
		nonce += confirmation
	}
	options = append(options, oauth2.S256ChallengeOption(verifier), oidc.Nonce(nonce))
	return &wirepb.AuthorizeReply{Url: flow.AuthCodeURL(p.derive("state", verifier), options...), Verifier: verifier}, nil
}

// scopes returns the scopes to request. chosen is the operator's list, or "".
func (p *Provider) scopes(m *metadata, chosen string) []string {
	scopes := []string{oidc.ScopeOpenID}
	if chosen != "" {
		scopes = strings.Fields(chosen)
	} else if p.cfg.NameClaim != "" { // publicName needs the email address to recognize its local part
		scopes = append(scopes, "profile", "email")
	}
	if p.needsProfile(m) && !slices.Contains(scopes, "profile") {
		scopes = append(scopes, "profile")
	}
	return scopes
}

// Exchange completes the flow that Authorize began. Its errors are for the client.
func (p *Provider) Exchange(ctx context.Context, want *wirepb.ExchangeRequest) (*wirepb.ExchangeReply, error) {
	flow, m, err := p.flow(ctx, want.RedirectUri)
	if err != nil {
		return nil, err
	}
	response, err := url.ParseQuery(strings.TrimPrefix(want.Response, "?"))
	switch {
	case err != nil || want.Verifier == "" || response.Get("state") != p.derive("state", want.Verifier):
		return nil, invalid("the response belongs to another login attempt (state); log in again")
	case response.Get("code") == "":
		p.logRefusal(response.Get("error"), response.Get("error_description"))
		return nil, invalid("the identity provider refused the login: %.80q", response.Get("error"))
	case (m.NamesIssuer || response.Has("iss")) && response.Get("iss") != p.cfg.Issuer: // RFC 9207
		return nil, invalid("the response comes from another identity provider (iss)")
	}
	tracked, classify := httpcall.Track(oidc.ClientContext(ctx, p.cfg.Client))
	tokens, err := p.redeem(tracked, flow, m, response.Get("code"), want.Verifier)
	if err != nil {
		return nil, p.exchangeFailed(classify(err), flow, response.Get("code"), want.Verifier)
	}
	jwt, _ := tokens.Extra("id_token").(string)
	if jwt == "" {
		return nil, invalid("the identity provider returned no ID token; the scope must include openid")
	}
	if _, err := p.Verify(ctx, jwt); err != nil {
		return nil, err
	}
	c := claimsOf(jwt)
	if strings.TrimSuffix(c.text("nonce"), confirmation) != p.derive("nonce", want.Verifier) {
		return nil, invalid("the ID token belongs to another login attempt (nonce); log in again")
	}
	return &wirepb.ExchangeReply{IdToken: jwt, Name: p.nameFromUserInfo(ctx, m, c, tokens.AccessToken)}, nil
}

// redeem exchanges an authorization code at the token endpoint. Discovery does not say how this particular client must send its secret,
// so it tries HTTP Basic, if offered, and then the form body. oauth2.AuthStyleAutoDetect would also resend the code after a lost answer.
func (p *Provider) redeem(ctx context.Context, flow *oauth2.Config, m *metadata, code, verifier string) (tokens *oauth2.Token, err error) {
	if flow.ClientSecret, err = ReadSecret(p.cfg.SecretFile); err != nil {
		return nil, err
	}
	if flow.ClientSecret != "" && (m.AuthMethods == nil || slices.Contains(m.AuthMethods, "client_secret_basic")) {
		flow.Endpoint.AuthStyle = oauth2.AuthStyleInHeader
		tokens, err = flow.Exchange(ctx, code, oauth2.VerifierOption(verifier))
		if refusal, ok := errors.AsType[*oauth2.RetrieveError](err); !ok || refusal.Response.StatusCode/100 != 4 || refusal.ErrorCode == "invalid_grant" {
			return tokens, err
		}
	}
	flow.Endpoint.AuthStyle = oauth2.AuthStyleInParams
	return flow.Exchange(ctx, code, oauth2.VerifierOption(verifier))
}

// exchangeFailed logs what the operator can fix, and returns the error for the client.
func (p *Provider) exchangeFailed(err error, flow *oauth2.Config, code, verifier string) error {
	lost := errors.Is(err, game.ErrOutcomeUnknown)
	var description string
	if refusal, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		basic := base64.StdEncoding.EncodeToString([]byte(url.QueryEscape(flow.ClientID) + ":" + url.QueryEscape(flow.ClientSecret)))
		description = redact(refusal.ErrorDescription, basic, flow.ClientSecret, code, verifier)
		if refusal.ErrorCode == "invalid_grant" { // also the answer to some wrong settings, such as the redirect URI
			p.logRefusal(refusal.ErrorCode, description)
			return invalid("the authorization code is wrong, expired or already used; log in again")
		}
		status := refusal.Response.StatusCode
		// The rest of the response may quote the secret.
		lost, err = status >= 500, fmt.Errorf("HTTP %d: %.80s", status, cmp.Or(refusal.ErrorCode, http.StatusText(status)))
	}
	p.cfg.Logger.Warn("cannot redeem an authorization code", "issuer", p.cfg.Issuer, "error", err, "description", fmt.Sprintf("%.*s", maxDescription, description))
	if lost {
		return game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the identity provider's answer was lost; log in again")
	}
	return errUnreachable
}

// maxDescription limits a provider's error description in the log, in characters.
const maxDescription = 500

func (p *Provider) logRefusal(code, description string) {
	p.cfg.Logger.Warn("the identity provider refused a login", "issuer", p.cfg.Issuer,
		"error", fmt.Sprintf("%.80s", code), "description", fmt.Sprintf("%.*s", maxDescription, description))
}

// redact removes secrets from a text that may quote the request.
func redact(text string, secrets ...string) string {
	var pairs []string
	for _, secret := range secrets {
		if secret != "" {
			pairs = append(pairs, secret, "[redacted]", url.QueryEscape(secret), "[redacted]")
		}
	}
	return strings.NewReplacer(pairs...).Replace(text)
}
