package idp

import (
	"net/url"
	"testing"

	"teahouse/pkg/wire/wirepb"
)

// A login asks for personal data only if the operator or the provider needs it.
func TestRequestedScopes(t *testing.T) {
	const likeEntra = `"subject_types_supported":["pairwise"],"claims_supported":["tid","oid"]`
	chosen := func(scope string) string {
		return `"authorization_endpoint":"` + issuer + `/auth?scope=` + url.QueryEscape(scope) + `"`
	}
	for name, c := range map[string]struct{ metadata, nameClaim, want string }{
		"the default":             {``, "", "openid"},
		"a name from a claim":     {``, "nickname", "openid profile email"},
		"the operator's list":     {chosen("openid games"), "nickname", "openid games"},
		"Entra":                   {likeEntra, "", "openid profile"},
		"Entra and a name":        {likeEntra, "nickname", "openid profile email"},
		"Entra and a list":        {likeEntra + "," + chosen("openid games"), "", "openid games profile"},
		"pairwise without an oid": {`"subject_types_supported":["pairwise"],"claims_supported":["sub"]`, "", "openid"},
		"no such scope":           {likeEntra + `,"scopes_supported":["openid"]`, "", "openid"},
	} {
		_, p, _ := mock(t, c.metadata)
		p.cfg.NameClaim = c.nameClaim
		begun, err := p.Authorize(t.Context(), &wirepb.AuthorizeRequest{RedirectUri: "https://play.example/"})
		if err != nil {
			t.Fatal(err)
		}
		if u, err := url.Parse(begun.Url); err != nil || len(u.Query()["scope"]) != 1 || u.Query().Get("scope") != c.want {
			t.Errorf("%s: %s, want the scope %q", name, begun.Url, c.want)
		}
	}
}
