package idp

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"teahouse/pkg/store"
)

// claims is a token's payload. It is untyped because providers and their customers add claims of any name and type.
type claims map[string]any

// claimsOf decodes a token without verifying it. It returns nil for a malformed one.
func claimsOf(jwt string) (c claims) {
	parts := strings.SplitN(jwt, ".", 4)
	if len(parts) != 3 {
		return nil
	}
	payload, err := base64.RawURLEncoding.DecodeString(parts[1])
	if err != nil || json.Unmarshal(payload, &c) != nil {
		return nil
	}
	return c
}

func (c claims) text(name string) string {
	text, _ := c[name].(string)
	return text
}

func (c claims) hasAny(names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return c[name] != nil })
}

// addresses reports whether the audience includes a client.
func (c claims) addresses(client string) bool {
	list, _ := c["aud"].([]any)
	return c["aud"] == client || slices.Contains(list, any(client))
}

// time returns the Unix epoch for a claim that is missing or not a time. Some providers quote the number.
func (c claims) time(name string) time.Time {
	seconds, ok := c[name].(float64)
	if !ok {
		seconds, _ = strconv.ParseFloat(c.text(name), 64)
	}
	if seconds > 0 {
		return time.Unix(int64(min(seconds, 1<<37)), 0).UTC()
	}
	return time.Unix(0, 0).UTC()
}

// Times returns the issue and authentication times of a token that Verify has accepted. A refreshed token is new although its user has
// entered no credentials, so iat stands for the authentication only if the token states no other time.
func Times(jwt string) store.TokenTimes {
	t := claimsOf(jwt).times()
	if t.Authenticated.Unix() == 0 {
		t.Authenticated = t.Issued
	}
	return t
}

// times returns the times that the token states.
func (c claims) times() store.TokenTimes {
	t := store.TokenTimes{Issued: c.time("iat"), Authenticated: c.time("auth_time")}
	methods, _ := c["amr"].([]any)
	for _, method := range methods { // Supabase has a timestamp for each method instead of auth_time
		m, _ := method.(map[string]any)
		if at := claims(m).time("timestamp"); at.After(t.Authenticated) && claims(m).text("method") != "token_refresh" {
			t.Authenticated = at
		}
	}
	if t.Authenticated.After(t.Issued) {
		t.Authenticated = t.Issued
	}
	return t
}

// checkPurpose refuses the other tokens that a provider signs with the same keys and may address to our clients. No
// claim marks an ID token at all providers, so it looks for the marks of the others. kind is the header's typ.
func (c claims) checkPurpose(kind string, audience, ours []string) error {
	if _, ok := c["events"].(map[string]any); ok {
		return invalid("this is a logout token or a security event; send the ID token")
	}
	// Keycloak states the type in the claim typ, and Cognito in token_use.
	for _, kind := range []string{kind, c.text("typ"), c.text("token_use")} {
		switch strings.TrimSuffix(strings.TrimPrefix(strings.ToLower(kind), "application/"), "+jwt") {
		case "", "jwt", "jws", "jose", "id", "id_token":
		case "at", "access", "bearer", "dpop":
			return invalid("this is an access token; send the ID token")
		default:
			return invalid("this is a token of the type %.40q; send the ID token", kind)
		}
	}
	client := cmp.Or(c.text("azp"), c.text("client_id"), c.text("appid"))
	switch {
	case client == "" || slices.Contains(ours, client):
	case c.hasAny("scope", "scp", "gty", "azpacr", "client_id", "appid"): // Auth0, Entra and Supabase state no type
		return invalid("this is an access token of the client %.80q; send an ID token for this game", client)
	case len(audience) > 1: // with one audience, Google names the Android or iOS client of the same project in azp
		return invalid("the ID token was issued to another client (azp): %.80q", client)
	}
	return nil
}

// phoneNumber matches seven digits or more, with the usual separators.
var phoneNumber = regexp.MustCompile(`(\p{Nd}[\s\p{Pd}()./]*){7}`)

// publicName returns the claim that the operator has chosen, unless it holds a contact detail. Providers fill in a
// missing name with the email address, its local part or the phone number.
func (c claims) publicName(claim string) string {
	fold := func(text string) string { return strings.ToLower(norm.NFKC.String(strings.TrimSpace(text))) }
	name := fold(c.text(claim))
	if claim == "" || strings.Contains(name, "@") || phoneNumber.MatchString(name) {
		return ""
	}
	for _, value := range c {
		list, _ := value.([]any)
		for _, value := range append(list, value) {
			text, _ := value.(string)
			local, _, isAddress := strings.Cut(fold(text), "@")
			if untagged, _, _ := strings.Cut(local, "+"); isAddress && (name == local || name == untagged) {
				return ""
			}
		}
	}
	return c.text(claim)
}
