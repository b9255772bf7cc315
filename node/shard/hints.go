package shard

import (
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// handleHints answers from the current state, without a log entry. A leader that has been replaced may answer too: a hint is about
// one prompt, whose legal answers never change.
func (s *Shard) handleHints(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m wirepb.HintsRequest
	if err := decode(req, &m); err != nil {
		return err
	}
	return refused(s.put(item{
		answer: func(r *table.Reply) { reply(response(r)) },
		after: func(l *leadership) {
			if err := l.advise(game.TableID(req.GetTable()), req, m.GetPrompt(), reply); err != nil {
				replyIfError(err, reply)
			}
		},
	}))
}

// advise computes a hint in the pool, like a bot's move. If it returns an error, reply has not been called and will not be.
func (l *leadership) advise(id game.TableID, req *linkpb.Request, prompt uint64, reply func(*linkpb.Response)) error {
	l.s.mu.Lock()
	t := l.s.state.Table(id)
	if t == nil {
		l.s.mu.Unlock()
		return game.Errorf(wirepb.Code_TABLE_GONE, "the table is over")
	}
	adviser, can := t.Game().(game.Adviser)
	var q table.Question
	err := l.s.inspectLocked(t, func() (err error) {
		q, err = t.Practised(game.PlayerID(req.GetPlayer()), req.GetEpoch(), prompt)
		return err
	})
	l.s.mu.Unlock()
	switch {
	case err != nil:
		return err
	case !can:
		return game.Errorf(wirepb.Code_NOT_FOUND, "this game has no hints")
	}
	err = l.pooled(func() {
		answer := &wirepb.HintsReply{}
		err := panics.Try(func() (err error) {
			answer.Hint, err = adviser.Advise(q.Rules, q.View, q.Payload)
			return err
		})
		payload, failed := proto.Marshal(answer)
		if err != nil || failed != nil {
			l.s.cfg.Logger.Error("cannot compute a hint", "table", id.String(), "error", err)
			reply(response(internalError("cannot compute a hint")))
			return
		}
		reply(response(&table.Reply{Payload: payload}))
	})
	if err != nil {
		return game.Errorf(wirepb.Code_BUSY, "the bot compute limit is reached: retry shortly")
	}
	return nil
}
