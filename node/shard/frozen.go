package shard

import (
	"time"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// frozenWait bounds how long a request waits for the end of a transfer. The caller then retries.
const frozenWait = 4 * time.Second

// mayMove reports whether a request is for a table that a transfer has frozen, or may freeze before the request is applied.
func (s *Shard) mayMove(req *linkpb.Request) bool {
	id := game.TableID(req.GetTable())
	match := s.matches.Load() > 0 && s.known.isMatch(id)
	return match || s.transfersNow().Awaits(id)
}

// handleMovable handles a request for which mayMove is true. It waits while the table is frozen. If the match has then left the shard,
// the answer is TABLE_GONE, and the coordinator already knows its new table.
func (s *Shard) handleMovable(m method, from string, req *linkpb.Request, reply func(*linkpb.Response), until time.Time) {
	wait := func() {
		if !s.cfg.Now().Before(until) {
			replyIfError(game.Errorf(wirepb.Code_BUSY, "the match is not available at the moment: retry"), reply)
			return
		}
		again := func() { s.handleMovable(m, from, req, reply, until) }
		replyIfError(s.look(again, func(r *table.Reply) { reply(response(r)) }), reply)
	}
	if s.transfersNow().Awaits(game.TableID(req.GetTable())) {
		wait()
		return
	}
	answered := func(r *linkpb.Response) {
		if r.GetCode() == wirepb.Code_MOVED { // the table was frozen before the request was applied
			wait()
			return
		}
		reply(r)
	}
	replyIfError(s.handle(m, from, req, answered), answered)
}
