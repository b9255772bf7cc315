package shard

import (
	"errors"
	"strings"

	"teahouse/node/shard/guard"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// work is what the leader needs of a table to compute a command without Shard.mu.
type work struct {
	game          string
	base          uint64 // the table's Position
	nowMS         uint64 // the table's time at the command's arrival
	match, paused bool
	blocked       bool // the command cannot be computed before the pause ends
	share         table.Share

	task   *script.Task // nil unless the command needs a worker
	worker script.Worker

	tries bool         // the table is a Go game's, whose moves need an Outcome
	trial *table.Trial // nil if the table would refuse the command without asking the game
}

// trying returns the Runner for test runs on a worker.
func (sc *scripts) trying(w script.Worker) table.Runner {
	return func(t *script.Task) (script.Result, error) {
		t.AsTrial()
		return t.Run(sc.ctx, w)
	}
}

// gameAt returns the game of a table, or "" if there is no such table.
func (s *Shard) gameAt(id game.TableID) (name string, scripted bool) {
	s.known.mu.RLock()
	defer s.known.mu.RUnlock()
	f := s.known.facts(id)
	return f.Game, f.Scripted
}

// triesMoves reports whether a table's moves go through its lane before the log.
func (s *Shard) triesMoves(id game.TableID) bool {
	name, scripted := s.gameAt(id)
	tried := guard.Wrapped(s.cfg.Games[name]) && s.cfg.allows(versions.Trials)
	return scripted || tried
}

// prepare returns the work for a command, with a trial also at a scripted table. A command without a body asks only for that.
func (sc *scripts) prepare(m scriptedMove) work {
	sc.s.mu.Lock()
	defer sc.s.mu.Unlock()
	return sc.prepareLocked(m, true)
}

// prepareLocked returns the work for a command. The caller holds Shard.mu, but not mu.
func (sc *scripts) prepareLocked(m scriptedMove, copies bool) (w work) {
	c := m.command
	t := sc.s.state.Table(game.TableID(c.GetTable()))
	if t == nil {
		return w
	}
	w = work{game: t.Game().Name(), base: t.Position(), nowMS: sc.timeOf(t, m.arrived), match: t.Correspondence(), paused: t.Paused()}
	w.blocked = w.paused && (t.Waiting() || c.GetBot() != nil)
	w.tries = t.Checked()
	if g, is := sc.s.cfg.Games[w.game].(*script.Game); is {
		w.worker = g.Worker()
	}
	w.task, _ = t.Task(c)
	if w.task != nil {
		w.task.DropAudiences = !sc.s.cfg.allows(versions.Audiences)
	}
	seat, moves := t.Mover(c)
	if moves {
		w.share = t.Share(seat)
	}
	if moves && w.task != nil {
		w.task.Elapsed = t.Elapsed(seat, w.nowMS) // a slow worker costs a player no time
	}
	looks := c.GetBody() == nil && w.base != 0
	if wanted := copies || w.tries; wanted && (moves || looks) {
		_ = sc.s.inspectLocked(t, func() error { w.trial = t.Trial(); return nil }) // a failure quarantines the table
	}
	return w
}

// tryMove makes a Go game's move on a copy of its table, and returns the Outcome for the log with the trial's error.
func (sc *scripts) tryMove(m scriptedMove, w work) (*tablepb.Outcome, error) {
	if w.trial == nil {
		return &tablepb.Outcome{}, nil // stale, if the table takes the move after all
	}
	defer sc.s.played(game.TableID(m.command.GetTable()), sc.s.cfg.Now(), false)
	growth, err := w.trial.Move(nil, m.command, w.nowMS)
	sc.noteFailure(m, w, err)
	rejection, rejected := errors.AsType[*game.Error](err)
	switch {
	case err == nil:
		return sc.accept(m, w, &tablepb.Outcome{Base: w.base}, growth), nil
	case rejected: // no replica may run the move: later, the game might get past its check and fail
		return &tablepb.Outcome{Base: w.base, Rejection: uint32(rejection.Code), Detail: strings.ToValidUTF8(rejection.Detail, "?")}, err
	case errors.Is(err, table.ErrNotCopied):
		return &tablepb.Outcome{Base: w.base}, err
	}
	return table.Refusal(w.base, err), err
}

// accept completes the Outcome of a command that the game has accepted. A player's move must also fit the seat's share.
func (sc *scripts) accept(m scriptedMove, w work, o *tablepb.Outcome, growth table.Growth) *tablepb.Outcome {
	move := m.command.GetMove()
	if move == nil {
		return o
	}
	sc.proven.LoadOrStore(w.game, true)
	if !sc.s.cfg.allows(versions.Trials) {
		return o
	}
	return w.share.Charge(o, move.GetMove(), growth)
}
