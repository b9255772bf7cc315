package httpapi

import (
	"teahouse/gateway/session"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire/wirepb"
)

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
