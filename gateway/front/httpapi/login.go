package httpapi

import (
	"errors"
	"net/http"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/session"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Names of the cookie that holds a browser's session token. Browsers accept the first only from the host itself, over TLS.
const (
	secureCookie = "__Host-teahouse"
	plainCookie  = "teahouse"
)

// headerLive is set on a login response if the player is at a table or in a queue. A page can then ask the user before it takes
// over the session from another device.
const headerLive = "Teahouse-Live"

// optionalLogin is the Accept header with which a resume without a token gets 204 instead of 401, which browsers log as an error.
// Earlier releases would refuse a new field, and their CORS preflight a new header.
const optionalLogin = "application/json; login=optional"

// tokenPrefix begins every token of package token.
const tokenPrefix = "v4.public."

// bearer returns the first bearer token that begins with prefix, or "".
func (a *ask) bearer(prefix string) string {
	for _, header := range a.r.Header.Values("Authorization") {
		scheme, text, _ := strings.Cut(header, " ")
		if text = strings.TrimSpace(text); strings.EqualFold(scheme, "Bearer") && strings.HasPrefix(text, prefix) {
			return text
		}
	}
	return ""
}

// shown returns the request's token, from a bearer header or else the cookie, or "". Other credentials, such as a Basic
// password or a single sign-on token, belong to a proxy and are ignored.
func (a *ask) shown() string {
	if text := a.bearer(tokenPrefix); text != "" {
		return text
	}
	if c, err := a.r.Cookie(a.cookie()); err == nil {
		return c.Value
	}
	return ""
}

// fromPage reports whether a browser sent the request. A script cannot remove these headers.
func (a *ask) fromPage() bool {
	return a.r.Header.Get("Origin") != "" || a.r.Header.Get("Sec-Fetch-Site") != ""
}

// cookie returns the name of the session cookie for this request's scheme.
func (a *ask) cookie() string {
	if a.https {
		return secureCookie
	}
	return plainCookie
}

// guestCookieS is the lifetime of a guest's cookie in seconds, the longest that browsers allow. It exceeds token.GuestAbsence, because
// a guest with a correspondence match may return even later.
const guestCookieS = 400 * 24 * 3600

// keep stores a token in the session cookie, or deletes the cookie if text is empty. It reports whether the token is a guest's.
func (s *Server) keep(a *ask, text string) (guest bool) {
	c := &http.Cookie{
		Name: a.cookie(), Value: text, Path: "/", Secure: a.https, HttpOnly: true, SameSite: http.SameSiteLaxMode, MaxAge: -1,
	}
	if text != "" {
		now := s.cfg.Now()
		claims, err := s.check(s.cfg.Verifier.VerifyLate, text)
		if err != nil { // the nodes sign with a key that this gateway does not know yet
			s.cfg.Logger.Error("cannot verify a token that a node has just signed; add the nodes' public key to --token-public-file", "err", err)
		}
		c.MaxAge = int(max(claims.Ends.Sub(now), token.Lifetime) / time.Second)
		guest = claims.Guest
		if guest {
			c.MaxAge = guestCookieS
		}
	}
	http.SetCookie(a.w, c)
	return guest
}

// verifyToken verifies the request's token and returns its claims, or a refusal.
func (s *Server) verifyToken(a *ask, verify func(string, time.Time) (token.Claims, error)) (token.Claims, *linkpb.Response) {
	text := a.shown()
	if text == "" && !a.fromPage() { // browsers use the cookie, so an unrecognized bearer token in their requests belongs to a proxy
		text = a.bearer("") // verify it anyway, so that the error is TOKEN_INVALID rather than NOT_LOGGED_IN
	}
	if text == "" {
		return token.Claims{}, &linkpb.Response{Code: wirepb.Code_NOT_LOGGED_IN, Detail: "log in first"}
	}
	claims, err := s.check(verify, text)
	switch {
	case errors.Is(err, token.ErrExpired):
		return claims, &linkpb.Response{Code: wirepb.Code_TOKEN_EXPIRED, Detail: "renew the token with auth.resume, or log in again"}
	case errors.Is(err, availability.ErrOtherGateway):
		a.last() // the next connection may reach another gateway
		return claims, &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: err.Error()}
	case err != nil:
		return claims, &linkpb.Response{Code: wirepb.Code_TOKEN_INVALID, Detail: "log in again"}
	}
	if why := s.cfg.Logins.RevocationReason(claims.Player, claims.Family); why != "" {
		return claims, &linkpb.Response{Code: wirepb.Code_LOGGED_OUT, Detail: why}
	}
	return claims, nil
}

// check verifies a token. Verifications use at most half of the CPUs, so that a login storm leaves the rest to players. The
// number of waiters is limited by the number of connections.
func (s *Server) check(verify func(string, time.Time) (token.Claims, error), text string) (token.Claims, error) {
	s.checks <- struct{}{}
	defer func() { <-s.checks }()
	return verify(text, s.cfg.Now())
}

// reader verifies the token of a read-only method, which may be an access token or a session token.
func (s *Server) reader(text string, now time.Time) (token.Claims, error) {
	claims, err := s.cfg.Verifier.VerifyAccess(text, now)
	if errors.Is(err, token.ErrForeign) {
		return s.cfg.Verifier.Verify(text, now)
	}
	return claims, err
}

// login handles the login methods other than resume, such as guest, password and OIDC. With convert, the request's token names the existing
// player who gets the account.
func (s *Server) login(a *ask, m wire.Method, payload []byte, convert bool) {
	if !a.from.from.Login() {
		a.refuse(wirepb.Code_TOO_OFTEN, "too many logins from this address: wait a moment")
		return
	}
	if m.Name == wirepb.MethodAuthGuest || convert {
		if ban := s.ban(a); ban != "" {
			a.refuse(wirepb.Code_BANNED, ban)
			return
		}
	}
	req := &linkpb.Request{Method: m.Name, Session: a.from.id, Payload: payload}
	if convert {
		claims, refusal := s.verifyToken(a, s.cfg.Verifier.VerifyLate)
		if refusal != nil {
			s.end(a, refusal)
			return
		}
		req.Player, req.Family = claims.Player, session.FamilyOf(claims)
	}
	if !a.from.from.Trusted() {
		req.Origin, req.OriginLimited = session.Origin(a.addr), a.from.from.LoginsChosen()
	}
	login := &wirepb.LoginReply{}
	if refusal := s.call(a, req, m.Scope, login); refusal != nil {
		a.refuse(refusal.Code, refusal.Detail)
		return
	}
	if login.Table != 0 || login.Ticket != 0 {
		a.w.Header().Set(headerLive, "1")
	}
	s.keep(a, login.Token)
	s.reply(a, &wirepb.HttpLogin{Player: login.Player, Name: login.Name, Guest: login.EndsUnix == 0})
}

// resume renews the token. The player's session, if there is one, continues.
func (s *Server) resume(a *ask) {
	visit := a.from.from
	if !visit.Resume() {
		a.refuse(wirepb.Code_TOO_OFTEN, "too many logins from this address: wait a moment")
		return
	}
	claims, refusal := s.verifyToken(a, s.cfg.Verifier.VerifyLate)
	if good := refusal == nil; !good || !a.from.resumed { // a valid resume refunds a connection to the rate limit only once
		visit.Resumed(good)
		a.from.resumed = a.from.resumed || good
	}
	req, scope := &linkpb.Request{Method: link.MethodRenew, Player: claims.Player, Session: a.from.id, Family: session.FamilyOf(claims)}, wirepb.Scope_SESSION
	if refusal.GetCode() == wirepb.Code_TOKEN_EXPIRED {
		claims, _ = s.verifyToken(a, func(text string, _ time.Time) (token.Claims, error) {
			return s.cfg.Verifier.VerifyLate(text, time.Time{})
		})
		if lapsed := session.LapsedFamily(claims); lapsed != nil {
			req.Player, req.Family, scope, refusal = 0, lapsed, wirepb.Scope_CLUSTER, nil
		}
	}
	if refusal.GetCode() == wirepb.Code_NOT_LOGGED_IN && a.r.Header.Get("Accept") == optionalLogin {
		a.write(http.StatusNoContent, "application/json", nil)
		return
	}
	if refusal != nil {
		s.end(a, refusal)
		return
	}
	renewed := &linkpb.RenewReply{}
	if refusal := s.call(a, req, scope, renewed); refusal != nil {
		s.end(a, refusal)
		return
	}
	guest := s.keep(a, renewed.Token) // the player may be a guest again if a restore from backup lost the account
	out := &wirepb.HttpLogin{Player: claims.Player, Name: renewed.Name, Guest: claims.Guest || guest}
	if !a.fromPage() && renewed.Access != "" {
		out.Access, out.AccessSeconds = &renewed.Access, proto.Uint32(uint32(token.AccessLifetime/time.Second))
	}
	s.reply(a, out)
}

// logout revokes the login, on all of its connections.
func (s *Server) logout(a *ask) {
	claims, refusal := s.verifyToken(a, s.cfg.Verifier.VerifyLate)
	if refusal != nil {
		s.end(a, refusal)
		return
	}
	req := &linkpb.Request{Method: wirepb.MethodAuthLogout, Player: claims.Player, Session: a.from.id, Family: session.FamilyOf(claims)}
	if refusal := s.call(a, req, wirepb.Scope_CLUSTER, &wirepb.LogoutReply{}); refusal != nil {
		s.end(a, refusal)
		return
	}
	s.keep(a, "")
	s.reply(a, &wirepb.LogoutReply{})
}

// end refuses a request and deletes the cookie of an expired or revoked login. The cookie of an invalid token stays, because the
// token may have a newer key or belong to another cluster on this host. A banned player's cookie stays too: it identifies the
// browser during the ban, and lets a guest log in again afterwards.
func (s *Server) end(a *ask, refusal *linkpb.Response) {
	if refusal.Code == wirepb.Code_TOKEN_EXPIRED || refusal.Code == wirepb.Code_LOGGED_OUT && !token.IsBanDetail(refusal.Detail) {
		s.keep(a, "")
	}
	a.refuse(refusal.Code, refusal.Detail)
}
