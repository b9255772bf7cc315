// Package admission paces logins and joins, so that a crowd of arrivals does not slow the players who are at a table.
//
//	gate := admission.New(upstream)
//	gate.Call(req, scope, done) // in place of upstream.Call
//
// Moves, attaches and all other calls pass at once. There are three limited classes: logins, joins, and the resumes of players who have
// a table, a ticket or a room. Each class has a limit on its unanswered calls. Further calls wait and are released in batches, the
// resumes first. The limits adapt to the latency of the admitted calls and of the moves that pass the same gate (see pace).
//
// A call waits rather than being rejected, because clients retry BUSY within half a second, and thousands of retries would themselves
// overload the cluster. A call that has waited too long is rejected without effect. A session's join gets BUSY and keeps its place for
// the retry. A session's login gets SERVER_FULL, which the session turns into a Bye with after_ms.
//
// Only gateway/edge may import it.
package admission
