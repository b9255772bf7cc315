package shard

import (
	"slices"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// leaveWait bounds how long the reply to table.leave waits for the coordinator to free the player. The client then retries.
const leaveWait = 3 * time.Second

// heldLeave is a table.leave that has taken effect, and whose player cannot queue again yet.
type heldLeave struct {
	table  game.TableID
	player game.PlayerID
	until  uint64 // log time
	answer func(*table.Reply)
}

// handleLeave proposes a Leave. At a finished seat or an open table, the reply waits until the player is free.
func (s *Shard) handleLeave(req *linkpb.Request, reply func(*linkpb.Response)) error {
	answer := func(r *table.Reply) { reply(response(r)) }
	held := heldLeave{table: game.TableID(req.GetTable()), player: game.PlayerID(req.GetPlayer()), answer: answer}
	leave := &tablepb.Leave{Player: req.GetPlayer(), Epoch: req.GetEpoch()}
	return s.submit(&tablepb.Command{Table: req.GetTable(), Body: &tablepb.Command_Leave{Leave: leave}}, req, func(r *table.Reply) {
		if !r.Held {
			answer(r)
			return
		}
		replyIfError(refused(s.put(item{answer: answer, after: func(l *leadership) { l.holdLeave(held) }})), reply)
	})
}

func (l *leadership) holdLeave(held heldLeave) {
	if len(l.leaves) < l.s.cfg.Mailbox { // at the limit, until stays 0, so the leave is overdue at once
		held.until = l.now() + uint64(leaveWait.Milliseconds())
		l.after(leaveWait, l.answerLeaves)
	}
	l.leaves = append(l.leaves, held)
	l.answerLeaves()
}

// answerLeaves answers the held leaves whose players are free, and those that are overdue.
func (l *leadership) answerLeaves() {
	l.leaves = slices.DeleteFunc(l.leaves, func(held heldLeave) bool {
		l.s.mu.Lock()
		t := l.s.state.Decoded(held.table) // Decoded is enough: a match with a leaving player is awake
		leaving := t != nil && t.Leaving(held.player)
		l.s.mu.Unlock()
		switch {
		case !leaving:
			held.answer(&table.Reply{})
		case held.until <= l.now():
			held.answer(&table.Reply{Code: wirepb.Code_BUSY, Detail: "the player has left, but cannot queue again yet: retry"})
		default:
			return false
		}
		return true
	})
}
