package idp

import (
	"encoding/base64"
	"encoding/json"
	"strings"
	"testing"

	"github.com/go-jose/go-jose/v4"
)

func unsigned(fields string) string {
	return "." + base64.RawURLEncoding.EncodeToString([]byte("{"+fields+"}")) + "."
}

func TestPurpose(t *testing.T) {
	key := newKey("1")
	p := (&server{published: []jose.JSONWebKey{key}}).provider()
	for _, c := range []struct{ name, fields, refusal string }{
		{"Google on Android", `"HEADER":"JWT","azp":"android","at_hash":"x"`, ""},
		{"Apple", `"nonce_supported":true,"email_verified":"true","c_hash":"x","auth_time":1`, ""},
		{"Firebase with custom claims", `"user_id":"ann","auth_time":1,"firebase":{},"scope":"vip","events":["cup"]`, ""},
		{"Auth0", `"sid":"x","aud":["game","api"],"azp":"game"`, ""},
		{"Keycloak", `"typ":"ID","azp":"game","auth_time":0`, ""},
		{"Entra", `"tid":"x","ver":"2.0","roles":["a"]`, ""},
		{"Cognito", `"token_use":"id","event_id":"x"`, ""},
		{"Supabase", `"role":"authenticated","session_id":"x","amr":[{"method":"otp","timestamp":1}]`, ""},

		{"RFC 9068", `"HEADER":"application/AT+JWT"`, "access token"},
		{"Keycloak", `"typ":"Bearer","azp":"forum"`, "access token"},
		{"Keycloak", `"typ":"Refresh"`, "Refresh"},
		{"Cognito", `"token_use":"access"`, "access token"},
		{"Auth0", `"azp":"forum","scope":"openid"`, "access token"},
		{"Auth0 machine", `"azp":"forum","gty":"client-credentials"`, "access token"},
		{"Entra", `"azp":"forum","scp":"read"`, "access token"},
		{"Entra machine", `"azp":"forum","azpacr":"1"`, "access token"},
		{"Entra 1.0", `"appid":"forum"`, "access token"},
		{"Supabase OAuth client", `"role":"authenticated","client_id":"forum"`, "access token"},
		{"shared audience", `"aud":["forum","game"],"azp":"forum"`, "another client"},
		{"typed logout", `"HEADER":"logout+jwt"`, "logout"},
		{"untyped logout", `"events":{"http://schemas.openid.net/event/backchannel-logout":{}}`, "logout"},
	} {
		_, err := p.Verify(t.Context(), sign(t, jose.EdDSA, key, claimsOf(unsigned(c.fields))))
		if (err == nil) != (c.refusal == "") || err != nil && !strings.Contains(err.Error(), c.refusal) {
			t.Errorf("%s: got %v, want %q", c.name, err, c.refusal)
		}
	}
	p.cfg.Issuer = "https://accounts.google.com" // the keys are cached
	bare := sign(t, jose.EdDSA, key, map[string]any{"iss": "accounts.google.com"})
	if _, err := p.Verify(t.Context(), bare); err != nil || !p.Issued(bare) {
		t.Errorf("Google's issuer without a scheme: %v", err)
	}
}

func TestAuthenticationTime(t *testing.T) {
	for fields, want := range map[string]int64{
		``: 0, `"iat":90`: 90, `"iat":"90","auth_time":0`: 90, `"iat":90,"auth_time":10.5`: 10, `"iat":90,"auth_time":99`: 90, `"iat":90,"amr":["pwd"]`: 90,
		`"iat":90,"amr":[{"timestamp":20},{"timestamp":10},{"method":"token_refresh","timestamp":90}]`: 20,
	} {
		if got := Times(unsigned(fields)).Authenticated.Unix(); got != want {
			t.Errorf("%s: got %d, want %d", fields, got, want)
		}
	}
}

func TestNamesHoldNoContactDetails(t *testing.T) {
	c := claimsOf(unsigned(`"email":"Ann.Lee+tea@example.com","emails":["alee@example.org"]`))
	for name, public := range map[string]bool{
		"Dragon1999": true, "张三": true, "ann.lee": false, "ann.lee+tea": false, "ALee": false, "x＠example.com": false, "+1 (555) 010-0199": false, "u13800138000": false,
	} {
		if c["nickname"] = name; (c.publicName("nickname") == name) != public || c.publicName("") != "" {
			t.Errorf("%q is published as %q, and by default as %q", name, c.publicName("nickname"), c.publicName(""))
		}
	}
}

func FuzzClaims(f *testing.F) {
	f.Add(`"iat":1e300,"auth_time":"NaN","amr":[null,{"timestamp":-1}],"name":"a","emails":["a@b"]`)
	f.Fuzz(func(t *testing.T, fields string) {
		times, name := Times(unsigned(fields)), claimsOf(unsigned(fields)).publicName("name")
		if _, err := json.Marshal(times); err != nil || times.Authenticated.Unix() < 0 || times.Authenticated.After(times.Issued) || strings.Contains(name, "@") {
			t.Errorf("%+v, %q, %v", times, name, err)
		}
	})
}
