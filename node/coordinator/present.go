package coordinator

import (
	"slices"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// present handles a gateway's report of the waiting players that it serves. The reply names the tickets that have changed, which
// the gateway then reads with queue.binding.
func (c call) present(m *linkpb.Present) *linkpb.Response {
	c.mu.Lock()
	c.attend(func(a *state.Attendance) { a.Heard(m) })
	reply := c.state.News(m)
	c.mu.Unlock()
	return encoded(reply)
}

// engaged filters a list of players down to those with a table, a ticket or a room.
func (c call) engaged(m *linkpb.Engaged) *linkpb.Response {
	if len(m.Players) > MaxWho {
		return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST}
	}
	c.mu.Lock()
	m.Players = slices.DeleteFunc(m.Players, func(id uint64) bool { return !c.state.Engaged(game.PlayerID(id)) })
	c.mu.Unlock()
	return encoded(m)
}
