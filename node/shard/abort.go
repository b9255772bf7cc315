package shard

import (
	"cmp"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// handleAbort voids a table for an operator.
func (s *Shard) handleAbort(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m linkpb.EndTable
	if err := decode(req, &m); err != nil {
		return err
	}
	if now, _ := s.known.has(game.TableID(req.GetTable())); !now && s.runtime.Status().Announced != 0 {
		return game.Errorf(wirepb.Code_TABLE_GONE, "there is no such table")
	}
	return s.propose(s.aborting(game.TableID(req.GetTable()), m.GetReason()), req, reply)
}

// aborting returns the command that voids a table: End, or Void for one that this replica has quarantined, which accepts no End.
func (s *Shard) aborting(id game.TableID, reason string) *tablepb.Command {
	if s.known.isStalled(id) || s.holds(id) {
		s.mu.Lock()
		defer s.mu.Unlock()
		if t := s.state.Decoded(id); t != nil && t.Quarantined() {
			c := t.Voiding()
			c.GetVoid().GetTable().Reason = reason
			return c
		}
	}
	return endCommand(id, reason)
}

// handlePeek answers with a table's public summary, as the leader has it.
func (s *Shard) handlePeek(req *linkpb.Request, reply func(*linkpb.Response)) (err error) {
	if s.runtime.Status().Announced == 0 {
		return refused(wirepb.Code_NOT_LEADER)
	}
	out := new(linkpb.PeekReply)
	s.mu.Lock()
	t := s.state.Outline(game.TableID(req.GetTable()))
	if t != nil {
		_, _, out.Key = t.Conclusion()
		out.View, err = proto.Marshal(t.Summary())
	}
	s.mu.Unlock()
	if t == nil {
		return game.Errorf(wirepb.Code_TABLE_GONE, "there is no such table")
	}
	payload, encoding := proto.Marshal(out)
	if err = cmp.Or(err, encoding); err == nil {
		reply(&linkpb.Response{Payload: payload})
	}
	return err
}

func endCommand(id game.TableID, reason string) *tablepb.Command {
	return &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_End{End: &tablepb.End{Reason: reason}}}
}
