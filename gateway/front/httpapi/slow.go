package httpapi

import (
	"io"
	"net/http"
	"time"

	"teahouse/gateway/conn/slowlink"
)

// pacedBody is a request body whose deadline moves with the bytes received. A slow link keeps up with it; a trickle does not.
type pacedBody struct {
	body     io.Reader
	control  *http.ResponseController
	deadline time.Time
}

func (a *ask) pacedBody() *pacedBody {
	return &pacedBody{a.r.Body, http.NewResponseController(a.w), time.Now().Add(patience)}
}

func (b *pacedBody) Read(p []byte) (int, error) {
	b.control.SetReadDeadline(b.deadline)
	n, err := b.body.Read(p)
	left := time.Until(b.deadline) + slowlink.Time(n)
	b.deadline = time.Now().Add(min(left, patience))
	return n, err
}

// timeToSend returns how long a client may take to read a response. A large one gets the time of a slow link only if its memory fits
// the address's quota, which stays reserved until release is called.
func (a *ask) timeToSend(bytes int) (limit time.Duration, release func()) {
	visitor := a.from.from
	if slowlink.Time(bytes) <= patience || !visitor.Hold(bytes) {
		return patience, func() {}
	}
	return patience + slowlink.Time(bytes), func() { visitor.Hold(-bytes) }
}
