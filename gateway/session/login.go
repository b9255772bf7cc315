package session

import (
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/availability"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// byCookie is the error detail for a connection with a cookie that attempts any other login.
const byCookie = "this connection has the login of its cookie: resume with an empty token"

// byToken reports whether a method logs in by a token.
func byToken(method string) bool {
	return method == wirepb.MethodAuthResume || method == wirepb.MethodAuthReturn
}

// resume verifies the token, because nodes trust the gateway to identify the player. Nodes treat auth.return as a resume,
// and the coordinator decides whether the login is revoked or superseded.
func (s *session) resume(req *linkpb.Request, now time.Time) (refusal *linkpb.Response) {
	m := &wirepb.ResumeRequest{}
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		return refuse(wirepb.Code_BAD_REQUEST, "not a ResumeRequest")
	}
	if s.token != "" {
		if m.Token != "" {
			return refuse(wirepb.Code_BAD_REQUEST, byCookie)
		}
		m.Token = s.token
	}
	claims, refusal := s.judge(m.Token, req.Method != wirepb.MethodAuthResume, now)
	var lapsed *linkpb.Family
	if refusal.GetCode() == wirepb.Code_TOKEN_EXPIRED && req.Method != wirepb.MethodAuthResume {
		claims, _ = s.hub.cfg.Verifier.VerifyLate(m.Token, time.Time{})
		lapsed = LapsedFamily(claims)
	}
	if refusal != nil && lapsed == nil {
		return refusal
	}
	// The token must go no further than this gateway.
	var err error
	if req.Payload, err = proto.Marshal(&wirepb.ResumeRequest{Device: m.Device, Attempt: m.Attempt, Epoch: m.Epoch}); err != nil {
		return refuse(wirepb.Code_INTERNAL, "cannot resume")
	}
	req.Method = wirepb.MethodAuthResume
	req.Player = claims.Player
	req.Family = FamilyOf(claims)
	young := s.hub.isYoung(claims, now)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.family.known = req.Family
	switch {
	case lapsed != nil:
		req.Player, req.Family = 0, lapsed
	case young:
		req.YoungToken = req.Family
		s.family.young = &youngToken{m.Token, claims.IssuedAt}
	}
	return nil
}

// judge returns a token's claims, or refuses it. With late, an expired token is accepted while its family is valid.
func (s *session) judge(text string, late bool, now time.Time) (claims token.Claims, refusal *linkpb.Response) {
	verify := s.hub.cfg.Verifier.Verify
	if late {
		verify = s.hub.cfg.Verifier.VerifyLate
	}
	claims, err := verify(text, now)
	switch {
	case errors.Is(err, token.ErrExpired) && !late:
		return claims, refuse(wirepb.Code_TOKEN_EXPIRED, "log in again with "+wirepb.MethodAuthReturn)
	case errors.Is(err, token.ErrExpired):
		return claims, refuse(wirepb.Code_TOKEN_EXPIRED, "log in again")
	case errors.Is(err, availability.ErrOtherGateway):
		return claims, refuse(wirepb.Code_UNAVAILABLE, err.Error())
	case errors.Is(err, token.ErrForeign):
		return claims, refuse(wirepb.Code_TOKEN_INVALID, err.Error())
	case err != nil:
		return claims, refuse(wirepb.Code_TOKEN_INVALID, "log in again")
	}
	if why := s.hub.revoked.reason(claims.Player, claims.Family); why != "" {
		return claims, refuse(wirepb.Code_LOGGED_OUT, why)
	}
	return claims, nil
}

// register verifies the optional token of auth.register or auth.oidc, and adds to the request the player to convert or link.
func (s *session) register(req *linkpb.Request, now time.Time) (refusal *linkpb.Response) {
	register, oidc := &wirepb.RegisterRequest{}, &wirepb.OidcRequest{}
	m, text := proto.Message(register), &register.Token
	if req.Method == wirepb.MethodAuthOidc {
		m, text = oidc, &oidc.Token
	}
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		return refuse(wirepb.Code_BAD_REQUEST, "not a "+string(proto.MessageName(m).Name()))
	}
	if *text == "" {
		return nil
	}
	claims, refusal := s.judge(*text, true, now)
	if refusal != nil {
		return refusal
	}
	*text = ""
	var err error
	if req.Payload, err = proto.Marshal(m); err != nil {
		return refuse(wirepb.Code_INTERNAL, "cannot register")
	}
	req.Player, req.Family = claims.Player, FamilyOf(claims)
	return nil
}

// loginRefusedLocked resets the session after a refused login. The time spent on it does not count toward the login deadline.
func (s *session) loginRefusedLocked(code wirepb.Code, now time.Time) {
	s.state, s.refusal = greeted, code
	s.came += s.hub.moment(now) - s.asked
}

// loggedIn opens the session. It returns the session that this supersedes, if any; that may be s
// itself.
func (s *session) loggedIn(r *linkpb.Response, now time.Time) (superseded *session, offers []*wirepb.RematchOffered, _ *linkpb.Response) {
	login := &wirepb.LoginReply{}
	err := proto.Unmarshal(r.Payload, login)
	s.mu.Lock()
	young := s.family.young
	s.mu.Unlock()
	text, issued := login.Token, now
	if text == "" && young != nil {
		text, issued = young.text, young.issued
	}
	if s.token != "" {
		text = ""
	}
	if err == nil && text != login.Token {
		login.Token = text
		r = &linkpb.Response{Code: r.Code, Detail: r.Detail}
		r.Payload, err = proto.Marshal(login)
	}
	if err != nil || login.Player == 0 || login.Epoch == 0 {
		s.mu.Lock()
		s.loginRefusedLocked(wirepb.Code_INTERNAL, now)
		s.mu.Unlock()
		return nil, nil, &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: "the node sent a malformed login reply"}
	}
	s.hub.cfg.Availability.Admitted.Add(1)
	s.epoch.Store(login.Epoch)
	s.mu.Lock()
	s.state, s.refusal = open, wirepb.Code_OK
	s.player = game.PlayerID(login.Player)
	s.family.opened(login, issued, s.renewAfter())
	s.binding.holds(login.Ticket, game.TableID(login.Table), now)
	s.binding.soon()
	s.binding.news = login.Ticket != 0
	s.room = membership{code: login.Room}
	if login.Table != 0 {
		s.measureLocked(now) // ping now: the client answers before it attaches, so the attach already carries the lag
	}
	s.mu.Unlock()
	older := s.hub.claim(s, game.PlayerID(login.Player), login.Epoch)
	s.endIfRevoked() // a revocation that arrived before Hub.claim could not find this session
	return older, login.RematchOffers, r
}
