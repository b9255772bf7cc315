package session

import (
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// detach answers the client's table.detach. The stream ends at once, even if the table has no leader.
func (s *session) detach(c *wirepb.Call) {
	table := game.TableID(c.Table)
	s.mu.Lock()
	followed := s.stream.detach(table)
	s.mu.Unlock()
	if followed {
		s.tellDetached(table)
	}
	s.finishCall(c, 0, &linkpb.Response{})
}

// tellDetached tells a table's leader that this session no longer follows the table; 0 = none. If the call fails, the link or the
// leader has been lost, and the shard then ends every attachment that no gateway confirms.
//
// The call can overtake, or be overtaken by, the client's next attach to the same table. So the leader sends Detached for the attachment
// that it is about to end, and a session that still follows the table attaches again (see noticeLocked).
func (s *session) tellDetached(table game.TableID) {
	if table == 0 {
		return
	}
	s.mu.Lock()
	player, left := s.player, s.left
	s.mu.Unlock()
	if left { // the session continues in another process
		return
	}
	s.hub.up.Call(&linkpb.Request{
		Method: wirepb.MethodTableDetach, Table: uint64(table), Player: uint64(player), Epoch: s.epoch.Load(), Session: s.id,
	}, wirepb.Scope_TABLE, func(*linkpb.Response) {})
}
