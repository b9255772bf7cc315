package shard

import (
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
)

// endPatience is how long a round's end may wait for the database before its players are told.
const endPatience = 2 * time.Second

// watchEnd proposes DelayEnd if the table's last settlements take longer than endPatience. The leader keeps the time, so that a
// round that ends promptly adds nothing to the log, and tables from before the cluster level was raised are covered too.
// The caller holds Shard.mu.
func (l *leadership) watchEnd(t *table.Table) {
	id := t.ID()
	if !t.EndsUnannounced() || l.ending[id] {
		return
	}
	l.ending[id] = true
	done := func(l *leadership) { delete(l.ending, id) }
	l.after(endPatience, func() {
		l.s.mu.Lock()
		defer l.s.mu.Unlock()
		t := l.s.state.Decoded(id)
		if t == nil || !t.EndsUnannounced() {
			done(l)
			return
		}
		l.command(&tablepb.Command{Table: uint64(id), Body: &tablepb.Command_DelayEnd{DelayEnd: &tablepb.DelayEnd{}}}, done)
	})
}
