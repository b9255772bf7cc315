package httpapi

import (
	"errors"
	"net/http"
	"strconv"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// clip forwards a request for clips to the nodes, with the authenticated player's id. Guests may watch but not upload, because
// anyone can create guests at no cost.
func (s *Server) clip(a *ask) {
	a.sandbox()
	refuse := func(code wirepb.Code, detail string) {
		a.last() // close the connection, because the client may still be uploading a video
		a.refuse(code, detail)
	}
	verify := s.cfg.Verifier.Verify
	if a.r.Method == http.MethodGet || a.r.Method == http.MethodHead {
		verify = s.reader
	}
	claims, refusal := s.verifyToken(a, verify)
	switch {
	case refusal != nil:
		refuse(refusal.Code, refusal.Detail)
		return
	case claims.Guest && a.r.Method == http.MethodPost:
		refuse(wirepb.Code_NO_ACCOUNT, "uploading a clip requires an account")
		return
	case s.cfg.Objects == nil:
		refuse(wirepb.Code_UNAVAILABLE, "this gateway does not serve clips")
		return
	case !a.from.from.Hold(forwardRoom):
		refuse(wirepb.Code_BUSY, "too many concurrent transfers from this address")
		return
	}
	defer a.from.from.Hold(-forwardRoom)
	if refusal := s.confirm(a, claims); refusal != nil { // check for revocation here, because the forwarded request carries no token
		refuse(refusal.Code, refusal.Detail)
		return
	}
	a.broken = !passage.Forward{
		To: s.cfg.Objects,
		Change: func(out *http.Request) {
			out.Header.Del("Cookie")
			out.Header.Del("Authorization")
			out.Header.Set(passage.Asker, strconv.FormatUint(claims.Player, 10))
		},
		Answered: func(int) { a.sandbox() },
		Failed: func(err error) {
			s.cfg.Logger.Debug("no node responded to a clip request", "request", a.id, "error", err)
			if errors.Is(err, game.ErrOutcomeUnknown) {
				refuse(wirepb.Code_OUTCOME_UNKNOWN, "the node's answer was lost, and the request may have taken effect")
				return
			}
			refuse(wirepb.Code_UNAVAILABLE, "the node handling the request did not respond: try again")
		},
	}.Serve(a.w, a.r)
}
