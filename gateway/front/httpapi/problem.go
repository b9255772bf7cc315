package httpapi

import (
	"encoding/json"
	"net/http"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// problem is an error response in the format of RFC 9457.
type problem struct {
	Title   string `json:"title"`
	Status  int    `json:"status"`
	Code    string `json:"code,omitempty"` // the protocol's error code, if one applies
	Detail  string `json:"detail,omitempty"`
	Request string `json:"request"` // as in X-Request-Id
}

// refuse responds with one of the protocol's error codes.
func (a *ask) refuse(code wirepb.Code, detail string) {
	if code == wirepb.Code_BUSY {
		a.w.Header().Set("Retry-After", "1")
	}
	a.tell(problem{Status: wire.HTTPStatus(code), Code: code.String(), Detail: detail})
}

// problem responds with an HTTP status for which the protocol has no code.
func (a *ask) problem(status int, detail string) { a.tell(problem{Status: status, Detail: detail}) }

func (a *ask) tell(p problem) {
	p.Title, p.Request = http.StatusText(p.Status), a.id
	body, err := json.Marshal(p)
	if err != nil {
		panic(err) // cannot happen: strings and a number always encode
	}
	a.write(p.Status, "application/problem+json", body)
}
