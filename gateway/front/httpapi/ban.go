package httpapi

import (
	"teahouse/gateway/session"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wirepb"
)

// explainer is an optional interface of Config.Logins.
type explainer interface {
	RevocationReason(player, family uint64) string
}

var _ explainer = (*session.Hub)(nil)

// revocationReason returns why a login was revoked, or "" if this gateway knows of no revocation.
func (s *Server) revocationReason(c token.Claims) string {
	if logins, ok := s.cfg.Logins.(explainer); ok {
		return logins.RevocationReason(c.Player, c.Family)
	}
	if s.cfg.Logins.Ended(c.Player, c.Family) {
		return "this login was revoked: log in again"
	}
	return ""
}

// confirm asks a node whether a login is revoked. The gateway knows only recent revocations, and none while it has no sessions.
func (s *Server) confirm(a *ask, claims token.Claims) (refusal *linkpb.Response) {
	family := session.FamilyOf(claims)
	family.Turn = 0 // the new token is discarded, so the old one must not be rotated
	req := &linkpb.Request{Method: link.MethodRenew, Player: claims.Player, Session: a.from.id, Family: family}
	return s.call(a, req, wirepb.Scope_SESSION, new(linkpb.RenewReply))
}

// ban describes the ban of the player whose token comes with the request; "" = none is known.
func (s *Server) ban(a *ask) string {
	claims, refusal := s.verifyToken(a, s.cfg.Verifier.VerifyLate)
	if refusal == nil {
		refusal = s.confirm(a, claims)
	}
	if token.IsBanDetail(refusal.GetDetail()) {
		return refusal.Detail
	}
	return ""
}
