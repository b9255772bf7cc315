package httpapi

import (
	"net"

	"teahouse/gateway/internal/availability"
)

// checker is a Visitor that knows the gateway's availability; *front.Visit is one.
type checker interface {
	Check(availability.Check) (status int, body string)
	AnswerCheck(net.Conn) bool
}

// answerCheck answers the request if it is a health check, outside the client's limits. It then closes the connection, which
// frees the slot and subjects the next check to the limit on new connections.
func (a *ask) answerCheck() bool {
	from, knows := a.from.from.(checker)
	check, asked := availability.Requested(a.r.Method, a.r.URL.Path)
	if !knows || !asked || signed(a.r) {
		return false
	}
	a.last()
	a.text(from.Check(check))
	return true
}

// balancerCheck reports whether the request is for /acceptz or /servez. They are exempt from the rate limit on requests, because
// a proxy may send one per client request.
func (a *ask) balancerCheck() bool {
	return a.r.URL.Path == availability.Accepting.Path || a.r.URL.Path == availability.Serving.Path
}
