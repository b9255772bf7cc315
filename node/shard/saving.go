package shard

import (
	"context"
	"slices"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// saveAfter is how long a change to a correspondence match waits for others to share its transaction.
	saveAfter = time.Second
	// One transaction ends at saveAtOnce matches, or with the checkpoint that reaches saveBytes.
	saveAtOnce = 128
	saveBytes  = 1 << 20
)

// saver writes the checkpoints of changed correspondence matches, one transaction at a time and beside the other jobs.
// Its queue holds only ids: a checkpoint is taken when its turn comes, so an outage costs no memory for them.
type saver struct {
	matches map[game.TableID]*saving // the matches with unsaved changes
	queue   []game.TableID

	armed bool // a timer will set due
	due   bool
	// size is the number of matches in the next transaction. It starts again at 1 after a failure, so that a checkpoint that
	// the database refuses does not block the others.
	size   int
	sender duty.Sender[struct{}]
	outage outage
}

// saving is the leader's record of an unsaved match.
type saving struct {
	queued     bool   // true from when it is queued until its Saved command is applied
	announced  uint64 // the players have had notices of the turns up to this change
	storedHand uint32 // the last pending hand that a stored checkpoint holds
	superseded bool   // the database has a checkpoint of this match from another table, as after a restore
}

func (l *leadership) newSaver() saver {
	pause := func(_ struct{}, failures int) time.Duration { return l.s.cfg.retryPause(failures) }
	return saver{
		matches: make(map[game.TableID]*saving), size: saveAtOnce, outage: outage{what: "saving correspondence matches"},
		sender: duty.Sender[struct{}]{Post: l.Post, After: l.after, Pause: pause},
	}
}

// stored reports whether the database has a checkpoint with a table's pending hand or, for hand 0, with all its changes.
// Only then may a hand be settled or a player be released: otherwise a restore could undo that. A live table needs none.
func (sv *saver) stored(t *table.Table, hand uint32) bool {
	if !t.Unsaved() {
		return true
	}
	m := sv.matches[t.ID()]
	return m != nil && hand != 0 && hand <= m.storedHand
}

// queueSave queues a touched table if it is unsaved, and announces its new turns. The caller holds Shard.mu.
func (l *leadership) queueSave(t *table.Table) {
	if !t.Unsaved() {
		return
	}
	sv, id := &l.saver, t.ID()
	m := sv.matches[id]
	if m == nil {
		m = new(saving)
		sv.matches[id] = m
	}
	l.announceTurns(t, m.announced)
	if m.announced, _ = t.Changes(); !m.queued {
		m.queued, sv.queue = true, append(sv.queue, id)
	}
	if hands := t.PendingHands(); t.Over() || len(hands) > 0 && !sv.stored(t, hands[len(hands)-1]) { // a result is waiting
		sv.due = true
	} else if !sv.armed {
		sv.armed = true
		l.after(saveAfter, func() { sv.armed, sv.due = false, true })
	}
}

// startSave starts the next transaction if it is due.
func (l *leadership) startSave() {
	sv := &l.saver
	if !sv.due || !sv.sender.Ready(struct{}{}, 1) || l.ctx.Err() != nil {
		return
	}
	n := min(len(sv.queue), sv.size)
	l.s.mu.Lock()
	w := &write{tables: slices.Clone(sv.queue[:n]), now: l.moment()}
	l.s.mu.Unlock()
	sv.queue, sv.due = sv.queue[n:], len(sv.queue) > n
	if n == 0 {
		return
	}
	save := func(ctx context.Context) error { return l.s.save(ctx, w) }
	sv.sender.Send(l.ctx, struct{}{}, l.inPool(save), func(err error) bool {
		l.finishSave(w, err)
		return err != nil
	})
}

// write is one transaction of the saver.
type write struct {
	tables []game.TableID
	now    table.Moment

	visited    int // number of tables handled; the rest did not fit into the transaction
	taken      map[game.TableID]checkpointed
	superseded []game.TableID
}

// checkpointed is what a checkpoint covers.
type checkpointed struct {
	changes uint64
	hand    uint32 // the last unsettled hand; 0 = none
}

// save takes checkpoints and stores them, in the pool. It holds the lock for one table at a time, and encodes without it.
func (s *Shard) save(ctx context.Context, w *write) (err error) {
	var checkpoints []store.Checkpoint
	var turns []store.Turn
	w.taken = make(map[game.TableID]checkpointed)
	for size := 0; w.visited < len(w.tables) && size < saveBytes; w.visited++ {
		id := w.tables[w.visited]
		encode, began, hand := s.checkpoint(id, w.now)
		if encode == nil {
			continue
		}
		c := encode()
		c.Saved, w.taken[id] = s.cfg.Now(), checkpointed{c.Changes, hand}
		checkpoints, turns, size = append(checkpoints, c), append(turns, began...), size+len(c.Spec)+len(c.State)
	}
	if len(checkpoints) == 0 || s.cfg.Checkpoints == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, s.cfg.JobTimeout)
	defer cancel()
	w.superseded, err = s.cfg.Checkpoints.SaveMatches(ctx, s.cfg.Cluster, checkpoints, turns)
	return err
}

// checkpoint copies a match with its unsaved turns and its last pending hand. encode is nil if the table is gone or quarantined.
func (s *Shard) checkpoint(id game.TableID, now table.Moment) (encode func() store.Checkpoint, turns []store.Turn, hand uint32) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.state.Table(id); t != nil {
		_ = s.inspectLocked(t, func() error { // a failure quarantines the table
			if copied, ok := t.Checkpoint(); ok {
				encode, turns, hand = copied, t.UnsavedTurns(0, now), slices.Max(append(t.PendingHands(), 0))
			}
			return nil
		})
	}
	return encode, turns, hand
}

// finishSave handles the outcome of a transaction, on the loop.
func (l *leadership) finishSave(w *write, err error) {
	sv, cfg := &l.saver, &l.s.cfg
	if err != nil {
		sv.outage.failed(cfg, jobKey{table: w.tables[0]}, err)
		sv.queue, sv.size, sv.due = append(sv.queue, w.tables...), 1, true
		return
	}
	if len(w.taken) > 0 {
		sv.outage.over(cfg)
		sv.size = min(2*sv.size, saveAtOnce)
	}
	if w.visited < len(w.tables) {
		sv.queue, sv.due = slices.Concat(w.tables[w.visited:], sv.queue), true
	}
	var touched []game.TableID
	for _, id := range w.tables[:w.visited] {
		m := sv.matches[id]
		switch c, taken := w.taken[id]; {
		case !taken: // gone or quarantined; if Void has ended the quarantine meanwhile, this touch queues it again
			delete(sv.matches, id)
			touched = append(touched, id)
		case slices.Contains(w.superseded, id):
			if !m.superseded {
				cfg.Logger.Error("ALARM: another table has continued this correspondence match", "table", id.String())
			}
			m.superseded = true
			l.after(cfg.ConflictPause, func() { l.revisit(id) })
		default:
			if m.storedHand = c.hand; c.hand != 0 {
				touched = append(touched, id)
			}
			saved := &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Saved{Saved: &tablepb.Saved{Changes: c.changes}}}
			l.command(saved, func(l *leadership) { l.revisit(id) })
		}
	}
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	l.s.touched = append(l.s.touched, touched...)
}

// revisit lets a match be queued again after its checkpoint, and looks for the jobs that have waited for it.
func (l *leadership) revisit(id game.TableID) {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	l.saver.matches[id].queued = false
	if t := l.s.state.Decoded(id); t == nil || !t.Unsaved() {
		delete(l.saver.matches, id)
	}
	l.s.touched = append(l.s.touched, id)
}

// resumeSaving queues what the last leader has left unsaved.
func (l *leadership) resumeSaving() {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	l.s.touched = append(l.s.touched, l.s.unsaved.ids()...)
	l.saver.due = true
}
