package coordinator

import (
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// why tells an operator where a player is.
func (c call) why(m *linkpb.Why) *linkpb.Response {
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
	return encoded(out)
}
