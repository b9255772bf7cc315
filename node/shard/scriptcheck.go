package shard

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// Every replica has its script check each position of a correspondence match that another process has computed, one at a time and in
// the background. The leader also does so on demand, before the match takes a move or a timeout. A replica whose script fails the
// check cannot play the match; see stalled.go.

const (
	// checkSample is how many of a shard's matches must have been checked before the node is ready. The rest follows.
	checkSample = 256
	// recheckEvery is how often a failed check, or one that found no worker, is repeated.
	recheckEvery = 10 * time.Second
	// tryMovesFor is the period after a replica's start in which its checks try a move even without a sign of another release. Later,
	// a move that fails is more likely an old bug, and must not make all followers unready.
	tryMovesFor = 10 * time.Minute
)

// verdict is the state of this replica's script check of a table's position.
type verdict uint8

const (
	passed      verdict = iota // the check has passed, or there is nothing to check
	uncheckable                // the worker does not support checks, or the result is script.Unchecked
	failed
	queued
	urgent // queued again at the front, because a deadline waits for the check
	running
)

func (v verdict) pending() bool { return v >= queued }

// errMisfit is the error of a match's task whose script has failed the check. Like a missing worker, it counts against no table.
var errMisfit = fmt.Errorf("%w: this node's script cannot continue the match", script.ErrUnavailable)

// scriptChecks is the work of the background check. It is part of known.
type scriptChecks struct {
	queue     []game.TableID        // matches to check, taken from the end
	postponed map[game.TableID]bool // matches whose check has found no worker
	failed    map[game.TableID]bool
	reasons   map[game.TableID]string // why each failed check has failed
	unchecked int                     // matches that are pending or uncheckable
	done      int                     // checks so far
	busy      bool                    // a match has left the queue and has no verdict yet
	wake      chan struct{}
}

// count adds a table's verdict to the sums (sign 1) or removes it (sign -1).
func (c *scriptChecks) count(id game.TableID, v verdict, sign int) {
	switch {
	case v == failed && sign > 0:
		c.failed[id] = true
	case v == failed:
		delete(c.failed, id)
	case v != passed:
		c.unchecked += sign
	}
}

func (c *scriptChecks) add(ids ...game.TableID) {
	c.queue = append(c.queue, ids...)
	c.signal()
}

// signal wakes the background check.
func (c *scriptChecks) signal() {
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// firstVerdict returns the verdict on a position that another process may have computed, and queues its check. The caller holds mu.
func (k *known) firstVerdict(id game.TableID, f state.Facts) verdict {
	g, has := k.games[f.Game].(*script.Game)
	switch {
	case !f.Match || !f.Scripted || f.Over || !has || g.Version() < f.Version:
		return passed
	case !g.Checks():
		return uncheckable
	}
	k.checks.add(id)
	return queued
}

// markUnchecked notes that another process has computed a table's position. The caller holds Shard.mu.
func (k *known) markUnchecked(id game.TableID) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.markUncheckedLocked(id)
}

// markAllUnchecked is markUnchecked for all tables.
func (k *known) markAllUnchecked() {
	k.mu.Lock()
	defer k.mu.Unlock()
	for _, id := range slices.Collect(maps.Keys(k.tables)) {
		k.markUncheckedLocked(id)
	}
}

func (k *known) markUncheckedLocked(id game.TableID) {
	t, is := k.tables[id]
	trusted := t.checked == passed || t.checked == uncheckable || t.checked == running
	if is && trusted && t.facts.Value().Match && t.facts.Value().Scripted {
		t.checked = k.firstVerdict(id, t.facts.Value())
		k.put(id, t)
	}
}

// holdsDeadline reports whether a match's deadline must wait because its check is pending or has failed. A queued check moves to the
// front.
func (k *known) holdsDeadline(id game.TableID) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	t := k.tables[id]
	if t.checked == queued {
		t.checked = urgent
		k.tables[id] = t
		k.checks.add(id)
	}
	return t.checked == failed || t.checked.pending()
}

// nextCheck takes a match from the queue; 0 = it is empty.
func (k *known) nextCheck() (id game.TableID) {
	k.mu.Lock()
	defer k.mu.Unlock()
	c := &k.checks
	c.busy = len(c.queue) > 0
	if !c.busy {
		c.queue = nil
		return 0
	}
	id, c.queue = c.queue[len(c.queue)-1], c.queue[:len(c.queue)-1]
	return id
}

func (k *known) uncheckedMatches() int {
	k.mu.RLock()
	defer k.mu.RUnlock()
	return k.checks.unchecked
}

// Checking reports whether the shard has yet to check a sample of its scripted matches.
func (s *Shard) Checking() bool {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	c := &s.known.checks
	working := c.busy || len(c.queue) > 0
	return working && c.done < checkSample
}

// checkScripts is the background check, which also logs the held faults. It runs until ctx ends.
func (s *Shard) checkScripts(ctx context.Context) {
	var again, report <-chan time.Time
	for {
		for id := s.known.nextCheck(); id != 0 && ctx.Err() == nil; id = s.known.nextCheck() {
			_ = s.checkMatch(ctx, id) // it records the result
		}
		if again == nil && s.known.hasRechecks() {
			again = time.After(recheckEvery)
		}
		if report == nil && s.holdsFaults() {
			report = time.After(holdFaultsFor)
		}
		select {
		case <-ctx.Done():
			return
		case <-report:
			report = nil
			s.logHeldFaults()
		case <-s.known.checks.wake:
		case <-again:
			again = nil
			s.recheck(ctx)
		}
	}
}

func (k *known) hasRechecks() bool {
	k.mu.RLock()
	defer k.mu.RUnlock()
	return len(k.checks.postponed)+len(k.checks.failed) > 0
}

// recheck queues the postponed checks, and repeats one failed check. If that passes, as after a timeout, it queues all failed checks.
func (s *Shard) recheck(ctx context.Context) {
	k := &s.known
	var sample game.TableID
	k.mu.Lock()
	k.checks.add(slices.Collect(maps.Keys(k.checks.postponed))...)
	clear(k.checks.postponed)
	for sample = range k.checks.failed {
		break
	}
	k.mu.Unlock()
	if sample != 0 && s.checkMatch(ctx, sample) == nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.checks.add(slices.Collect(maps.Keys(k.checks.failed))...)
	}
}

// ensureChecked is checkMatch for a match that is about to call its script.
func (s *Shard) ensureChecked(ctx context.Context, id game.TableID) error {
	s.known.mu.RLock()
	v := s.known.tables[id].checked
	s.known.mu.RUnlock()
	switch {
	case v == failed:
		return errMisfit
	case v.pending():
		defer s.known.checks.signal() // lets the background check schedule a retry after a failure
		return s.checkMatch(ctx, id)
	}
	return nil
}

// checkMatch checks a match unless it has passed, and records the verdict. The error wraps script.ErrUnavailable.
func (s *Shard) checkMatch(ctx context.Context, id game.TableID) error {
	k := &s.known
	k.mu.Lock()
	t, f := k.tables[id], k.facts(id)
	if t.checked.pending() {
		t.checked = running
		k.tables[id] = t
	}
	k.mu.Unlock()
	if t.checked != running && t.checked != failed {
		return nil
	}
	err := script.ErrUnavailable
	if w := s.cfg.worker(gameVersion{f.Game, f.Version}); w != nil {
		s.mu.Lock()
		trial := s.state.ScriptCheck(id)
		s.mu.Unlock()
		err = trial()(ctx, w, t.checked == failed || s.cfg.Now().Sub(s.started) < tryMovesFor)
	}
	if errors.Is(err, script.ErrUnavailable) || ctx.Err() != nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.checks.postponed[id] = true
		return script.ErrUnavailable
	}
	s.judge(id, err)
	if !script.Playable(err) {
		return errMisfit
	}
	return nil
}

// judge records the result of a check.
func (s *Shard) judge(id game.TableID, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	k := &s.known
	k.mu.Lock()
	defer k.mu.Unlock()
	t, f, before := k.tables[id], k.facts(id), k.tables[id].checked
	current := before == running || before == failed
	playable := script.Playable(err)
	switch {
	case !playable && before.pending():
		t.checked = failed
		k.checks.reasons[id] = err.Error()
		s.logFault(state.Fault{Table: id, Game: f.Game, Fault: table.Fault{Why: err.Error(), Incompatible: true}})
	case current && script.Unchecked(err):
		t.checked = uncheckable
	case current && playable:
		t.checked = passed
	default: // the match has ended, or has another position by now
		return
	}
	k.checks.done++
	k.put(id, t)
	if f.Paused || !playable {
		_ = s.put(item{after: func(*leadership) {}}) // wakes the leader's loop, which pauses or resumes the match
	}
}
