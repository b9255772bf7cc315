package shard

import (
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// handleSeat reports the state of a player's seat to an operator. It needs no log entry: the answer may be stale, and the operator can
// ask again.
func (s *Shard) handleSeat(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m linkpb.Seated
	if err := decode(req, &m); err != nil {
		return err
	}
	if s.runtime.Term() == 0 {
		return refused(wirepb.Code_NOT_LEADER)
	}
	out := s.seated(game.TableID(req.GetTable()), m.GetPlayer())
	if out == nil {
		return game.Errorf(wirepb.Code_TABLE_GONE, "its shard does not have the table")
	}
	payload, err := proto.Marshal(out)
	if err != nil {
		return err
	}
	reply(&linkpb.Response{Payload: payload})
	return nil
}

// seated returns the table's phase and the gateway through which the player is attached; nil if the table does not exist.
func (s *Shard) seated(id game.TableID, player uint64) *linkpb.SeatedReply {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.state.Outline(id)
	if t == nil {
		return nil
	}
	out := &linkpb.SeatedReply{Phase: strings.ToLower(t.Phase().String()), Unsettled: uint32(t.Unsettled())}
	for _, a := range t.Attachments() {
		if uint64(a.Player) == player {
			out.Gateway = a.Gateway
		}
	}
	return out
}
