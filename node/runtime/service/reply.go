package service

import (
	"fmt"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Call is a request with its decoded payload.
type Call[M any] struct {
	From    string // the peer's name
	Request *linkpb.Request
	Body    *M
	Reply   Reply
}

// Typed returns a handler that decodes the payload, and answers BAD_REQUEST if that fails.
func Typed[M any, P interface {
	*M
	proto.Message
}](handle func(Call[M])) Handler {
	return func(from string, req *linkpb.Request, reply Reply) {
		body := new(M)
		if err := proto.Unmarshal(req.Payload, P(body)); err != nil {
			reply(Refuse(wirepb.Code_BAD_REQUEST, "%v", err))
			return
		}
		handle(Call[M]{from, req, body, reply})
	}
}

// OK returns the response that carries m.
func OK(m proto.Message) *linkpb.Response {
	payload, err := proto.Marshal(m)
	if err != nil {
		return Refuse(wirepb.Code_INTERNAL, "%v", err)
	}
	return &linkpb.Response{Payload: payload}
}

// Refuse returns an error response.
func Refuse(code wirepb.Code, format string, args ...any) *linkpb.Response {
	return &linkpb.Response{Code: code, Detail: fmt.Sprintf(format, args...)}
}

// Refusal turns a response that is not OK into an error.
func Refusal(method string, r *linkpb.Response) error {
	if r.Code == wirepb.Code_OK {
		return nil
	}
	return fmt.Errorf("%s: %w", method, game.Errorf(r.Code, "%s", r.Detail))
}

// maxEcho bounds a request of bench.echo in bytes, as methods.proto says.
const maxEcho = 4096

// Echo is the method bench.echo: EchoRequest and EchoReply have the same bytes.
func Echo(_ string, req *linkpb.Request, reply Reply) {
	if len(req.Payload) > maxEcho {
		reply(Refuse(wirepb.Code_BAD_REQUEST, "the echo payload is too long"))
		return
	}
	reply(&linkpb.Response{Payload: req.Payload})
}
