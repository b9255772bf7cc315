package coordinator

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// why says where a player is, as this replica knows it. It takes no entry: whoever asks can ask again.
func (c *Coordinator) why(req *linkpb.Request) *linkpb.Response {
	m := new(linkpb.Why)
	if err := decode(req, m); err != nil {
		return &linkpb.Response{Code: game.CodeOf(err, wirepb.Code_INTERNAL), Detail: err.Error()}
	}
	if !c.leads() {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	c.mu.Lock()
	out := c.state.Whereabouts(game.PlayerID(m.Player))
	c.mu.Unlock()
	if out == nil {
		return &linkpb.Response{Code: wirepb.Code_NOT_FOUND, Detail: "unknown player: never logged in, or inactive for too long"}
	}
	out.Progress = c.progress(out.Ticket, c.cfg.Now())
	if held := c.matchesOf(game.PlayerID(m.Player)); len(held.Matches)+len(held.Tickets) > 0 {
		out.Correspondence = held
	}
	payload, err := proto.Marshal(out)
	if err != nil {
		return &linkpb.Response{Code: wirepb.Code_INTERNAL, Detail: err.Error()}
	}
	return &linkpb.Response{Payload: payload}
}
