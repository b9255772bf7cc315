package host

import (
	"context"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// relayWithin bounds how long a node tries to pass on who is present; it is told again soon.
const relayWithin = time.Second

// present takes from a gateway who is there. A gateway that cannot reach the coordinator's leader tells any other node,
// which passes it on: its players must not lose their tickets because of one broken link.
func (n *node) present(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	n.coord.Handle(from, req, func(refusal *linkpb.Response) {
		if refusal.Code != wirepb.Code_NOT_LEADER {
			reply(refusal)
			return
		}
		err := n.pool.Answer(reply, func(reply func(*linkpb.Response)) {
			ctx, cancel := context.WithTimeout(context.Background(), relayWithin)
			defer cancel()
			r, err := n.peers.Call(ctx, game.Coordinator, &linkpb.Request{Method: link.MethodRelay, Payload: req.Payload})
			if err != nil {
				r = refusal
			}
			reply(&linkpb.Response{Code: r.Code, Detail: r.Detail, Payload: r.Payload})
		})
		if err != nil {
			reply(refusal)
		}
	})
}
