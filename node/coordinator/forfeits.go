package coordinator

import (
	"context"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/duty"
	"teahouse/pkg/cluster/link/linkpb"
)

const (
	forfeitsAtOnce = 16
	forfeitAgain   = 250 * time.Millisecond // pause after a call has failed
	regroupEvery   = time.Second            // interval between regrouping plans for open tables with too few players; a plan depends on all tickets and tables
)

// forfeits is the leader's task of resigning the seats of banned and deleted players, removing players from open tables, and closing
// or regrouping open tables. No answer is logged: the state lists a seat until its shard releases it, and each leader sends the
// request until it succeeds once.
type forfeits struct {
	*leadership
	sender   duty.Sender[struct{}]
	revision uint64 // the revision Agenda.Forfeits at the last reading of the state
	current  bool   // false = read the state even at the same revision
	readAt   time.Time
	listed   map[state.Forfeit]bool // the seats that the state listed when it was last read
	unsent   []state.Forfeit
}

func newForfeits(l *leadership) *forfeits {
	return &forfeits{leadership: l, sender: newSender[struct{}](l, l.c.cfg.CreateWithin, forfeitAgain)}
}

func (f *forfeits) send() {
	if !f.tookOver || f.c.cfg.SendForfeit == nil {
		return
	}
	regroupDue := f.agenda.Stranded && !f.Now().Before(f.dueAt())
	if !f.current || f.revision != f.agenda.Forfeits || regroupDue {
		f.read()
	}
	for ; len(f.unsent) > 0 && f.sender.Ready(struct{}{}, forfeitsAtOnce); f.unsent = f.unsent[1:] {
		seat := f.unsent[0]
		if !f.listed[seat] {
			continue
		}
		call := func(ctx context.Context, done func(error)) {
			m := &linkpb.Forfeit{Player: uint64(seat.Player), Ticket: seat.Stay, Closes: seat.Closes, Regroup: seat.Regroup.Message()}
			f.c.cfg.SendForfeit(ctx, seat.Table, m, func(_ *linkpb.ForfeitReply, err error) { done(err) })
		}
		f.sender.Send(f.ctx, struct{}{}, call, func(err error) bool {
			if err != nil {
				f.c.cfg.Logger.Debug("cannot resign a seat yet, will retry", "table", seat.Table, "error", err)
				f.unsent = append(f.unsent, seat)
				f.current = false // read the state again: the seat may have been released or its shard abandoned
			}
			return err != nil
		})
	}
}

// dueAt returns when to plan again for the open tables with too few players; zero = there are none.
func (f *forfeits) dueAt() time.Time {
	if !f.agenda.Stranded || f.c.cfg.SendForfeit == nil {
		return time.Time{}
	}
	return f.readAt.Add(regroupEvery)
}

// read queues the seats that the state lists for the first time.
func (f *forfeits) read() {
	f.c.mu.Lock()
	all := f.c.state.Forfeits()
	f.c.mu.Unlock()
	before := f.listed
	f.readAt = f.Now()
	f.current, f.revision, f.listed = true, f.agenda.Forfeits, make(map[state.Forfeit]bool, len(all))
	for _, seat := range all {
		f.listed[seat] = true
		if !before[seat] {
			f.unsent = append(f.unsent, seat)
		}
	}
}
