package shard

import (
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// handleDetach treats a session that no longer follows a table like a closed one. The request may be a late duplicate, and the
// session may have attached again since, so it is notified. If it still follows the table, its gateway renews the attachment in time.
func (s *Shard) handleDetach(req *linkpb.Request, reply func(*linkpb.Response)) error {
	return refused(s.put(item{
		answer: func(r *table.Reply) { reply(response(r)) },
		after: func(l *leadership) {
			list := l.challenge(game.TableID(req.GetTable()), func(a table.Attachment) bool {
				return uint64(a.Player) == req.GetPlayer() && a.Epoch == req.GetEpoch() && a.Session == req.GetSession()
			})
			l.noteLeft(list)
			reply(&linkpb.Response{})
		},
	}))
}

// challenge sends a Detached notice to the matching attachments of a table, and detaches those that are not renewed in time. It returns them.
func (l *leadership) challenge(id game.TableID, match func(table.Attachment) bool) []watched {
	notice := table.DetachedNotice(id)
	return l.awaitReturn([]game.TableID{id}, closed, func(a table.Attachment) bool {
		if !match(a) {
			return false
		}
		l.s.cfg.Push(a.Gateway, &linkpb.Push{Session: a.Session, Epoch: a.Epoch, Kind: wirepb.Push_NOTICE, Table: uint64(id), Payload: notice})
		return true
	})
}
