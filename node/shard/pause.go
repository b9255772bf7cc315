package shard

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// The leader pauses a correspondence match whose game is broken (see examine.go) or whose script fails on a pending action or a bot,
// and all matches of a script that has no running worker. It resumes a match once its game works again. Only the pause and its end are logged. It also resumes the matches that
// an earlier leader could not play; see stalled.go.

const (
	// tendEvery is how often the leader checks the scripts of its matches.
	tendEvery = time.Second
	// tendAtOnce bounds the matches of a script that one step pauses or resumes, and tendPause separates such steps, so that live
	// tables do not wait behind thousands of commands.
	tendAtOnce = 128
	tendPause  = 20 * time.Millisecond
	// maxProbePause bounds the wait after a failed probe, which doubles from tendEvery.
	maxProbePause = 10 * time.Second
)

// tending is the leader's record of the scripts of its matches.
type tending struct {
	armed   bool // a step is scheduled, or its commands are on their way
	scripts map[gameVersion]*scriptHealth
}

type scriptHealth struct {
	down     time.Time // since when the script has had no worker; zero = one is running
	probing  bool
	probed   game.TableID // the last match whose probe has failed; the next probe starts after it
	failures int          // consecutive failed probes
	next     time.Time    // earliest time of the next probe
}

func pausing(id game.TableID, p *tablepb.Pause) *tablepb.Command {
	return &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Pause{Pause: p}}
}

// worker returns the worker for a version of a script, or nil if this node lacks it or has no running process for it.
func (c *Config) worker(v gameVersion) script.Worker {
	g, has := c.Games[v.name].(*script.Game)
	if !has || g.Version() < v.version {
		return nil
	}
	if s, is := g.Worker().(script.Supervised); is && !s.Running() {
		return nil
	}
	return g.Worker()
}

// tendScripts schedules the next step while the shard has scripted or paused matches.
func (l *leadership) tendScripts(after time.Duration) {
	l.warnStranded()
	if l.tookOver && !l.tending.armed && l.s.matches.Load() > 0 && l.s.known.hasTended() {
		l.tending.armed = true
		l.after(after, l.tend)
	}
}

// tend pauses the matches whose script has had no worker for versionGrace, and resumes or probes the paused matches of the others.
func (l *leadership) tend() {
	l.s.mu.Lock() // the only writer of known.tended holds it too
	defer l.s.mu.Unlock()
	commands := l.pauseUnplayable()
	health := make(map[gameVersion]*scriptHealth)
	for v, matches := range l.s.known.tended {
		h := l.tending.scripts[v]
		if h == nil {
			h = new(scriptHealth)
		}
		health[v] = h
		switch w := l.s.cfg.worker(v); {
		case w != nil || !matches.scripted:
			h.down = time.Time{}
			commands = append(commands, l.recover(h, w, matches.paused)...)
		case h.down.IsZero():
			h.down = l.Now()
		case l.Now().Sub(h.down) >= versionGrace:
			for _, id := range l.some(matches.running, (*table.Table).Pausable) {
				commands = append(commands, pausing(id, &tablepb.Pause{}))
			}
		}
	}
	l.tending = tending{armed: len(commands) > 0, scripts: health}
	for i, c := range commands {
		if i < len(commands)-1 {
			l.command(c, nil)
		} else {
			l.command(c, func(l *leadership) { l.tending.armed = false; l.tendScripts(tendPause) })
		}
	}
}

// some returns up to tendAtOnce tables that match. The caller holds Shard.mu.
func (l *leadership) some(ids map[game.TableID]bool, match func(*table.Table) bool) (found []game.TableID) {
	for id := range ids {
		if l.s.state.Transfers().Frozen(id) {
			continue
		}
		t := l.s.state.Table(id)
		if lost := t == nil || t.Quarantined() && !t.Stalled(); !lost && match(t) {
			if found = append(found, id); len(found) == tendAtOnce {
				break
			}
		}
	}
	return found
}

// recover returns the commands that resume matches which have only lacked a worker, and starts probing the others. The caller holds Shard.mu.
func (l *leadership) recover(h *scriptHealth, w script.Worker, paused map[game.TableID]bool) (commands []*tablepb.Command) {
	for _, id := range l.some(paused, func(t *table.Table) bool { return !t.Retries() }) {
		commands = append(commands, pausing(id, &tablepb.Pause{Over: true}))
	}
	if len(commands) > 0 || len(paused) == 0 || h.probing || l.Now().Before(h.next) {
		return commands
	}
	ids := slices.Sorted(maps.Keys(paused))
	first, _ := slices.BinarySearch(ids, h.probed+1)
	h.probing = true
	l.s.workers.Go(func() {
		failed := l.probe(w, slices.Concat(ids[first:], ids[:first]), func() { h.failures = 0 })
		l.Post(func() {
			if h.probing = false; failed != 0 {
				h.failures++
				h.probed, h.next = failed, l.Now().Add(retry.Backoff{Min: tendEvery, Max: maxProbePause}.After(h.failures))
			}
		})
	})
	return nil
}

// probe repeats the failed calls of paused matches, and resumes each match whose call works. It stops at the first that does not, and
// returns it; 0 = there is none. So a broken script gets one call per wait, however many matches it has. worked runs on the loop.
func (l *leadership) probe(w script.Worker, ids []game.TableID, worked func()) (failed game.TableID) {
	for _, id := range ids {
		task, stuck := l.scripts.retried(id)
		if task == nil && stuck == nil {
			continue
		}
		if l.ctx.Err() != nil || l.scripts.stillFails(id, task, stuck, w) {
			return id
		}
		l.Post(func() {
			worked()
			l.command(pausing(id, &tablepb.Pause{Over: true}), nil)
		})
	}
	return 0
}

// retried returns why a paused match waits; see table.Table.Retries.
func (sc *scripts) retried(id game.TableID) (task *script.Task, stuck *tablepb.Move) {
	sc.s.mu.Lock()
	defer sc.s.mu.Unlock()
	if t := sc.s.state.Table(id); t != nil {
		return t.Probe(), t.StuckMove()
	}
	return nil, nil
}

// stillFails repeats a paused match's failed task and discards its position. Without a task it repeats the examination.
func (sc *scripts) stillFails(id game.TableID, task *script.Task, stuck *tablepb.Move, w script.Worker) bool {
	if task == nil {
		e := sc.examine(id, stuck.GetPlayer(), stuck.GetMove())
		return e.found != playable || e.unavailable
	}
	ctx, cancel := context.WithTimeout(sc.ctx, workerWait)
	defer cancel()
	_, err := task.Run(ctx, w)
	return failing(err)
}

// failing reports whether the error of a task is something other than a rejection.
func failing(err error) bool {
	_, rejected := errors.AsType[*game.Error](err)
	return err != nil && !rejected
}

// errPaused answers a move at a match whose game is broken. Clients do not retry it.
var errPaused = &table.Reply{Code: wirepb.Code_INTERNAL, Detail: "the game is failing; the match and its clocks are paused until it works again"}
