package session

import (
	"time"

	"teahouse/gateway/conn/limit"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// challengeRate limits a session's calls about challenges, most of which cost database queries and an entry in the coordinator's log.
var challengeRate = limit.Rate{PerSecond: 1, Burst: game.MaxMatches}

// admit checks a call against the session's state and rate limits. It counts an admitted call as in flight, and adds the
// session's fields to its request.
func (s *session) admit(m *wire.Method, req *linkpb.Request, now time.Time) (refusal *linkpb.Response) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.caller == nil {
		s.caller = &caller{}
	}
	switch {
	case m.Login && s.state != greeted:
		return refuse(wirepb.Code_ALREADY_LOGGED_IN, "this connection is already logged in")
	case !m.Login && s.state != open:
		return refuse(wirepb.Code_NOT_LOGGED_IN, "log in first")
	case s.calls >= s.hub.cfg.Limits.MaxCalls:
		return refuse(wirepb.Code_BUSY, "too many calls in flight")
	case m.Login || s.visitor.Trusted():
	case s.reading.behind():
		s.hub.stats.unread.Add(1)
		return refuse(wirepb.Code_BUSY, "too many unread replies: read them before sending more calls")
	case !s.often.Take(s.hub.rates.Load().calls, now):
		s.hub.stats.callsTooOften.Add(1)
		return refuse(wirepb.Code_TOO_OFTEN, "too many calls: wait a moment")
	}
	if what := s.exceedsLocked(m.Handling.Rate, now); what != "" {
		return refuse(wirepb.Code_TOO_OFTEN, "too many "+what+": wait a moment")
	}
	s.calls++
	switch {
	case m.Login:
		s.state, s.asked, s.family = loggingIn, s.hub.moment(now), family{}
	case m.Name == wirepb.MethodTableAttach:
		s.stream.begin(game.TableID(req.Table))
	}
	s.updateDeferralLocked(req, now)
	s.completeLocked(req, m.Handling.Attach)
	return nil
}

// exceedsLocked counts a call against a rate limit. If the call exceeds it, the result names the kind of call for the error text.
func (s *session) exceedsLocked(rate wirepb.Handling_Rate, now time.Time) (what string) {
	switch {
	case rate == wirepb.Handling_LOGINS && !s.visitor.Login(), rate == wirepb.Handling_RESUMES && !s.visitor.Resume():
		return "logins from this address"
	case rate == wirepb.Handling_ATTACHES && !s.attach.Take(s.hub.cfg.Attaches, now):
		s.hub.stats.attachesRefused.Add(1)
		return "attach or watch calls"
	case rate == wirepb.Handling_HINTS && !s.hints.Take(s.hub.cfg.Hints, now):
		s.hub.stats.hintsRefused.Add(1)
		return "hint requests"
	case rate == wirepb.Handling_CHALLENGES && !s.challenges.Take(challengeRate, now):
		s.hub.stats.callsTooOften.Add(1)
		return "calls about challenges"
	}
	return ""
}

// completeLocked adds to a request the player, the epoch, and the session fields that the method's declaration asks for.
func (s *session) completeLocked(req *linkpb.Request, fields []wirepb.Handling_Field) {
	req.Player, req.Epoch = uint64(s.player), s.epoch.Load()
	for _, field := range fields {
		switch field {
		case wirepb.Handling_FAMILY:
			req.Family = s.family.known
		case wirepb.Handling_OPEN_TABLES:
			req.OpenTables = s.openTables
		case wirepb.Handling_LAG:
			req.LagMs = s.lag.ms()
		case wirepb.Handling_ORIGIN:
			req.Origin, req.OriginLimited = s.origin, s.visitor.LoginsChosen()
		}
	}
}
