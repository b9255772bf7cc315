package host

import (
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxEcho bounds a request of bench.echo in bytes, as methods.proto says.
const maxEcho = 4096

// echo is the method bench.echo: EchoRequest and EchoReply have the same bytes.
func echo(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
	if len(req.Payload) > maxEcho {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "the echo payload is too long"})
		return
	}
	reply(&linkpb.Response{Payload: req.Payload})
}
