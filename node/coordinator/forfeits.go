package coordinator

import (
	"context"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/link/linkpb"
)

const (
	forfeitsAtOnce = 16
	forfeitAgain   = 250 * time.Millisecond // pause after a call has failed
)

// forfeits resigns the seats of banned and deleted players, removes players from open tables and closes those, during one leadership
// term. No answer is logged: the state lists a seat until its shard releases it, and each leader sends it once.
type forfeits struct {
	revision uint64                 // Agenda.Forfeits when the state was last read
	listed   map[state.Forfeit]bool // by the state at that time
	current  bool                   // false = read the state even at the same revision
	todo     []state.Forfeit
	open     int
	again    time.Time // nothing is sent before
}

// forfeit sends what is due. It returns the time of the next retry, zero if there is none.
func (l *reign) forfeit() (wake time.Time) {
	f := &l.forfeits
	if !l.tookOver || l.c.cfg.SendForfeit == nil {
		return time.Time{}
	}
	if !f.current || f.revision != l.agenda.Forfeits {
		l.c.mu.Lock()
		all := l.c.state.Forfeits()
		l.c.mu.Unlock()
		before := f.listed
		f.current, f.revision, f.listed = true, l.agenda.Forfeits, make(map[state.Forfeit]bool, len(all))
		for _, seat := range all {
			if f.listed[seat] = true; !before[seat] {
				f.todo = append(f.todo, seat)
			}
		}
	}
	if len(f.todo) > 0 && l.Now().Before(f.again) {
		return f.again
	}
	for ; len(f.todo) > 0 && f.open < forfeitsAtOnce; f.todo = f.todo[1:] {
		seat := f.todo[0]
		if !f.listed[seat] {
			continue
		}
		f.open++
		ctx, cancel := context.WithTimeout(l.ctx, l.c.cfg.CreateWithin)
		m := &linkpb.Forfeit{Player: uint64(seat.Player), Ticket: seat.Stay, Closes: seat.Closes}
		l.c.cfg.SendForfeit(ctx, seat.Table, m, func(_ *linkpb.ForfeitReply, err error) {
			cancel()
			l.Post(func() {
				if f.open--; err != nil {
					l.c.cfg.Logger.Debug("cannot resign a seat yet, will retry", "table", seat.Table, "error", err)
					f.todo, f.again = append(f.todo, seat), l.Now().Add(forfeitAgain)
					f.current = false // the seat may have been released or its shard abandoned
				}
			})
		})
	}
	return time.Time{}
}
