package httpapi

import (
	"net/http"

	"teahouse/gateway/conn/availability"
)

// answerCheck answers the request if it is a health check, outside the client's limits. It then closes the connection, which
// frees the slot and subjects the next check to the limit on new connections.
func (a *ask) answerCheck() bool {
	check, asked := requestedCheck(a.r)
	if !asked {
		return false
	}
	a.last()
	a.text(a.from.from.Check(check))
	return true
}

// requestedCheck returns the health check that r asks for. A signed request is for a bucket that has a check's name.
func requestedCheck(r *http.Request) (availability.Check, bool) {
	if signed(r) {
		return availability.Check{}, false
	}
	return availability.Requested(r.Method, r.URL.Path)
}
