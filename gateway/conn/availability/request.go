package availability

import (
	"io"
	"net/http"
	"strings"
)

// Requested returns the check that an HTTP request asks for, if any.
func Requested(method, path string) (Check, bool) {
	if method != http.MethodGet && method != http.MethodHead {
		return Check{}, false
	}
	for _, c := range []Check{Live, Ready, Serving, Accepting} {
		if c.Path == path {
			return c, true
		}
	}
	return Check{}, false
}

// ReadRequest is like Requested, but reads only the first bytes of the request line from conn. It is for connections that have no
// memory for a whole request.
func ReadRequest(conn io.Reader) (c Check, method string, ok bool) {
	var start [len("HEAD /acceptz ")]byte // no valid request is shorter, so ReadFull does not wait in vain
	if _, err := io.ReadFull(conn, start[:]); err != nil {
		return Check{}, "", false
	}
	method, target, _ := strings.Cut(string(start[:]), " ")
	end := strings.IndexAny(target, " ?")
	if end < 0 {
		return Check{}, "", false
	}
	c, ok = Requested(method, target[:end])
	return c, method, ok
}
