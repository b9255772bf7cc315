package shard

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

// The leader gives a time credit to the seats of a lost gateway with Displace commands (see node/table/credit.go). The credit counts
// from when the gateway was last heard, so the command can wait until it matters. That keeps the log free of it when a gateway is
// only slow, or confirms its sessions on a new link or with a new leader.

// In milliseconds.
const (
	// doubtAfter is how long a gateway may take to confirm an attachment to a new leader before the seat counts as lost.
	doubtAfter = 300
	// displaceAfter is when the leader displaces all seats that a failure has left unconfirmed. It is below the time that TookOver
	// leaves them.
	displaceAfter = 2000
)

// loss is a failure that may have disconnected the player of an attachment.
type loss struct {
	attachment uint64
	since      uint64 // log time at which the gateway was last heard
	breaks     uint64 // as in awaitReturn: a confirmation from then on ends the loss
	certain    bool   // the gateway's link has ended, or the gateway has sent the client away
}

// logTimeAgo returns the log time that lies d before now, but not before this term: without a leader, log time stood still.
func (l *leadership) logTimeAgo(d time.Duration) uint64 {
	now := l.now()
	return max(now-min(uint64(d.Milliseconds()), now), l.takeover.at)
}

// suspect notes the loss of some attachments, and displaces those that are still lost after displaceAfter.
func (l *leadership) suspect(list []watched, cause loss) {
	if len(list) == 0 {
		return
	}
	for _, w := range list {
		note := l.seats.of(w.table, w.seat)
		next := cause
		next.attachment = w.number
		if earlier, lost := note.lost(w.number); lost {
			next.since = min(next.since, earlier.since)
		}
		note.loss = next
	}
	l.seats.suspicions++
	l.timers.Add(l.now()+displaceAfter, func() { l.displaceAll(list) })
}

// lost returns the loss of an attachment, unless its gateway has confirmed it since.
func (n *seatNote) lost(attachment uint64) (loss, bool) {
	return n.loss, n.loss.attachment == attachment && n.kept <= n.loss.breaks
}

// displaceAll queues the Displace commands for the attachments of one failure.
func (l *leadership) displaceAll(list []watched) {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	queued := len(l.commands)
	for _, w := range list {
		t := l.s.state.Decoded(w.table)
		a, ok := w.in(t)
		if !ok {
			continue
		}
		cause, lost := l.seats.of(w.table, w.seat).lost(w.number)
		if lost && l.earnsCredit(t, a, cause) {
			l.command(displacing(t, a, cause), nil)
		}
	}
	cleared := func(l *leadership) { l.seats.suspicions-- }
	if len(l.commands) == queued {
		cleared(l)
		return
	}
	l.commands[len(l.commands)-1].after = cleared
}

// earnsCredit reports whether a lost attachment is to be displaced. The caller holds Shard.mu.
func (l *leadership) earnsCredit(t *table.Table, a table.Attachment, cause loss) bool {
	return l.seats.of(t.ID(), a.Seat).left != a.Number && t.Displaceable(a, cause.since)
}

func displacing(t *table.Table, a table.Attachment, cause loss) *tablepb.Command {
	d := &tablepb.Displace{Seat: uint32(a.Seat), Attachment: a.Number, Span: &tablepb.CreditSpan{FromMs: cause.since}}
	return &tablepb.Command{Table: uint64(t.ID()), Body: &tablepb.Command_Displace{Displace: d}}
}

// displaceFirst returns the batch with a Displace in front for each lost seat that its commands or the due deadlines concern.
func (l *leadership) displaceFirst(batch []item, deadlines [][]byte) []item {
	silent := l.s.cfg.Silent()
	if l.seats.suspicions == 0 && len(silent) == 0 {
		return batch
	}
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	var front []item
	added := make(map[watched]bool)
	visit := func(raw []byte) {
		var c tablepb.Command
		_ = proto.Unmarshal(raw, &c) // this process has encoded it
		t := l.s.state.Decoded(game.TableID(c.GetTable()))
		if t == nil || c.GetDisplace() != nil {
			return
		}
		for _, a := range t.Attachments() {
			w := watched{t.ID(), a.Seat, a.Number}
			cause, lost := l.lossOf(w, silent[a.Gateway])
			needed := cause.certain || settles(&c, t, a)
			if lost && needed && !added[w] && l.earnsCredit(t, a, cause) {
				added[w] = true
				command, _ := proto.Marshal(displacing(t, a, cause)) // cannot fail: it has no strings
				front = append(front, item{command: command})
			}
		}
	}
	for _, it := range batch {
		visit(it.command)
	}
	for _, raw := range deadlines {
		visit(raw)
	}
	return append(front, batch...)
}

// lossOf reports whether an attachment counts as lost now. silence is how long its gateway has been silent on an open link; 0 = it is not.
func (l *leadership) lossOf(w watched, silence time.Duration) (loss, bool) {
	if cause, lost := l.seats.of(w.table, w.seat).lost(w.number); lost {
		return cause, cause.certain || cause.since+doubtAfter <= l.now()
	}
	return loss{since: l.logTimeAgo(silence)}, silence > 0
}

// settles reports whether a command would make a seat's lost time final: its prompt times out, or its player attaches a new session.
func settles(c *tablepb.Command, t *table.Table, a table.Attachment) bool {
	if attach := c.GetAttach(); attach != nil {
		return attach.GetPlayer() == uint64(a.Player) && attach.GetEpoch() > a.Epoch
	}
	d := c.GetDeadline()
	return d.GetPrompt() != 0 && t.Players()[d.GetSeat()] == a.Player
}
