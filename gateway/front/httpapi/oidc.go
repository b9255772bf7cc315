package httpapi

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"strings"

	"teahouse/pkg/wire/wirepb"
)

// nameCookie carries the player's name from the reply of auth.exchange to auth.oidc, so that a page need only pass the ID token on.
const (
	nameCookie  = "teahouse-name"
	nameCookieS = 600
)

// namePrefix binds the cookie to one ID token, so that the browser's next user does not get the name.
func namePrefix(idToken string) string { return fmt.Sprintf("%.8x.", sha256.Sum256([]byte(idToken))) }

func (a *ask) keepName(r *wirepb.ExchangeReply) {
	if r.Name == "" {
		return
	}
	http.SetCookie(a.w, &http.Cookie{
		Name: nameCookie, Value: namePrefix(r.IdToken) + base64.RawURLEncoding.EncodeToString([]byte(r.Name)),
		Path: "/api/v1/auth/oidc", Secure: a.https, HttpOnly: true, SameSite: http.SameSiteLaxMode, MaxAge: nameCookieS,
	})
}

// keptName returns the name that keepName has stored for a token, or "".
func (a *ask) keptName(idToken string) string {
	c, err := a.r.Cookie(nameCookie)
	if err != nil {
		return ""
	}
	encoded, bound := strings.CutPrefix(c.Value, namePrefix(idToken))
	name, err := base64.RawURLEncoding.DecodeString(encoded)
	if !bound || err != nil {
		return ""
	}
	return strings.ToValidUTF8(string(name), "")
}
