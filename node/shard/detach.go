package shard

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// handleDetach treats a session that has turned away from a table like a closed one. The request may be a late copy, and the session
// may have attached again since, so the session is told. If it still follows the table, its gateway renews the attachment in time.
func (s *Shard) handleDetach(req *linkpb.Request, reply func(*linkpb.Response)) error {
	notice, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Detached{Detached: &wirepb.Detached{Table: req.GetTable()}}})
	if err != nil {
		return err
	}
	return refused(s.put(item{
		answer: func(r *table.Reply) { reply(response(r)) },
		after: func(l *reign) {
			l.awaitReturn([]game.TableID{game.TableID(req.GetTable())}, closed, func(a table.Attachment) bool {
				if uint64(a.Player) != req.GetPlayer() || a.Epoch != req.GetEpoch() || a.Session != req.GetSession() {
					return false
				}
				s.cfg.Push(a.Gateway, &linkpb.Push{Session: a.Session, Epoch: a.Epoch, Kind: wirepb.Push_NOTICE, Table: req.GetTable(), Payload: notice})
				return true
			})
			reply(&linkpb.Response{})
		},
	}))
}
