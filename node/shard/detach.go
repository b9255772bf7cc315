package shard

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// handleDetach treats a session that no longer follows a table like a closed one. The request may be a late duplicate, and the
// session may have attached again since, so it is notified. If it still follows the table, its gateway renews the attachment in time.
func (s *Shard) handleDetach(req *linkpb.Request, reply func(*linkpb.Response)) error {
	return refused(s.put(item{
		answer: func(r *table.Reply) { reply(response(r)) },
		after: func(l *leadership) {
			l.challenge(game.TableID(req.GetTable()), func(a table.Attachment) bool {
				return uint64(a.Player) == req.GetPlayer() && a.Epoch == req.GetEpoch() && a.Session == req.GetSession()
			})
			reply(&linkpb.Response{})
		},
	}))
}

// challenge sends a Detached notice to the matching attachments of a table, and detaches those that are not renewed in time.
func (l *leadership) challenge(id game.TableID, match func(table.Attachment) bool) {
	notice, _ := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Detached{Detached: &wirepb.Detached{Table: uint64(id)}}}) // cannot fail: it has no strings
	l.awaitReturn([]game.TableID{id}, closed, func(a table.Attachment) bool {
		if !match(a) {
			return false
		}
		l.s.cfg.Push(a.Gateway, &linkpb.Push{Session: a.Session, Epoch: a.Epoch, Kind: wirepb.Push_NOTICE, Table: uint64(id), Payload: notice})
		return true
	})
}
