package shard

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/retry"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

const (
	// maxQueued bounds the moves that wait for a worker at one table.
	maxQueued = 4 * game.MaxSeats
	// workerWait is the longest wait for a free worker.
	workerWait = 5 * time.Second
	// workerRetry is the pause before retrying a step or a bot's move that found no worker.
	workerRetry = 250 * time.Millisecond
	// abandonAfter is how long a step waits for a worker before its table is voided.
	abandonAfter = time.Minute
	// deadlineGraceMS is the longest that a table's deadlines wait for moves that have reached the leader.
	deadlineGraceMS = 3000
	// deferredPollMS is how often the leader rechecks a due deadline that waits for a scripted move or a script check.
	deferredPollMS = 10
)

// scripts is one leader's work for the tables of scripted games. Each table has at most one command between a worker
// and the log, so every call starts from the committed position.
type scripts struct {
	s   *Shard
	ctx context.Context // ends with the leadership

	began   time.Time
	logBase atomic.Int64 // the log time at began, in milliseconds, as of the leader's latest turn; 0 = unknown

	mu    sync.Mutex             // locked after Shard.mu and moves.mu
	lanes map[game.TableID]*lane // the tables with work; nil once the leadership has ended
}

// lane is the work of one table. The goroutine or the log entry that is working on it calls next when it is done.
type lane struct {
	queue  []scriptedMove
	moving time.Time // arrival time of the player's move that has left the queue and has no reply yet
	poked  bool      // the table may need a Step
}

// scriptedMove is a Move or Bot command that still lacks a worker's outcome. Its item has no encoded command yet.
type scriptedMove struct {
	command *tablepb.Command
	arrived time.Time // when a player's move reached the leader; zero for other commands
	// The state of its table when it left the queue:
	match, paused bool
	blocked       bool // the command cannot be computed before the pause ends
	item
}

var unavailable = &table.Reply{Code: wirepb.Code_TABLE_UNAVAILABLE, Detail: "no worker is available for this game"}

func (m scriptedMove) refuse(r *table.Reply) {
	m.span.End(r.Code.String())
	m.answer(r)
}

// add queues a move. The code is OK, NOT_LEADER or BUSY.
func (sc *scripts) add(c *tablepb.Command, it item) game.Code {
	if sc == nil {
		return wirepb.Code_NOT_LEADER
	}
	sc.mu.Lock()
	defer sc.mu.Unlock()
	l := sc.laneLocked(game.TableID(c.GetTable()))
	switch {
	case l == nil:
		return wirepb.Code_NOT_LEADER
	case len(l.queue) >= maxQueued:
		sc.s.moves.busy.Add(1)
		return wirepb.Code_BUSY
	}
	m := scriptedMove{command: c, item: it}
	if c.GetMove() != nil {
		m.arrived = sc.s.cfg.Now()
	}
	l.queue = append(l.queue, m)
	return wirepb.Code_OK
}

// synchronize records the log time that corresponds to a local time.
func (sc *scripts) synchronize(at time.Time, logMS uint64) {
	sc.logBase.Store(int64(logMS) - at.Sub(sc.began).Milliseconds())
}

// timeOf converts a local time to the table's time: log time, or match time for a correspondence match.
func (sc *scripts) timeOf(t *table.Table, at time.Time) uint64 {
	ms := sc.logTime(at)
	if behind, _ := sc.s.state.MatchClocks(); t.Correspondence() {
		ms -= min(behind, ms)
	}
	return ms
}

// logTime returns the log time of a moment, or of the present if that is zero. The caller holds Shard.mu.
func (sc *scripts) logTime(at time.Time) uint64 {
	if sc.logBase.Load() == 0 {
		return sc.s.state.Now()
	}
	if at.IsZero() {
		at = sc.s.cfg.Now()
	}
	return uint64(max(sc.logBase.Load()+at.Sub(sc.began).Milliseconds(), 0))
}

// poke notes that a table needs a Step command, which carries out its script's pending action.
func (sc *scripts) poke(id game.TableID) {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	if l := sc.laneLocked(id); l != nil {
		l.poked = true
	}
}

// laneLocked returns a table's lane, and starts it if it is new. It returns nil once the leadership has ended.
func (sc *scripts) laneLocked(id game.TableID) *lane {
	l := sc.lanes[id]
	if l == nil && sc.lanes != nil {
		l = new(lane)
		sc.lanes[id] = l
		sc.s.workers.Go(func() { sc.run(id, l) })
	}
	return l
}

// next continues with a lane, or ends it.
func (sc *scripts) next(id game.TableID, l *lane) {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	l.moving = time.Time{}
	if sc.lanes != nil && (l.poked || len(l.queue) > 0) {
		sc.s.workers.Go(func() { sc.run(id, l) })
	} else {
		delete(sc.lanes, id)
	}
}

// delay returns by how many milliseconds a table's deadlines are put off: the age of its oldest unanswered move. A move
// that came in time then cannot lose to a slow worker, and a series of rejected moves gains no time.
func (sc *scripts) delay(id game.TableID) uint64 {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	l := sc.lanes[id]
	if l == nil {
		return 0
	}
	oldest := l.moving
	for i := 0; oldest.IsZero() && i < len(l.queue); i++ {
		oldest = l.queue[i].arrived
	}
	if oldest.IsZero() {
		return 0
	}
	return uint64(min(max(sc.s.cfg.Now().Sub(oldest).Milliseconds(), 0)+1, deadlineGraceMS))
}

// end refuses the queued moves.
func (sc *scripts) end() {
	sc.mu.Lock()
	lanes := sc.lanes
	sc.lanes = nil
	sc.mu.Unlock()
	for _, l := range lanes {
		sc.flush(l, &table.Reply{Code: wirepb.Code_NOT_LEADER, Detail: "leadership lost before the proposal"})
	}
}

func (sc *scripts) flush(l *lane, r *table.Reply) {
	sc.mu.Lock()
	queue := l.queue
	l.queue = nil
	sc.mu.Unlock()
	for _, m := range queue {
		m.refuse(r)
	}
}

// take returns a lane's next command, if there is one: a Step goes before the moves. The task is nil if the command
// needs no worker.
func (sc *scripts) take(id game.TableID, l *lane) (m scriptedMove, task *script.Task, base uint64, w script.Worker) {
	sc.s.mu.Lock()
	defer sc.s.mu.Unlock()
	sc.mu.Lock()
	defer sc.mu.Unlock()
	l.poked = false
	t := sc.s.state.Table(id)
	switch {
	case t != nil && t.Waiting() && !t.Paused():
		m.command = &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Step{Step: &tablepb.Step{}}}
		m.answer = func(*table.Reply) {} // a table that still waits is poked again
	case len(l.queue) > 0:
		m, l.queue = l.queue[0], l.queue[1:]
		l.moving = m.arrived
	}
	if m.command != nil && t != nil {
		m.match, m.paused = t.Correspondence(), t.Paused()
		m.blocked = m.paused && (t.Waiting() || m.command.GetBot() != nil)
		if task, base = t.Task(m.command); task != nil && m.command.GetStep() == nil {
			task.Elapsed = t.Elapsed(task.Seat(), sc.timeOf(t, m.arrived)) // a slow worker costs a player no time
		}
		if g, is := sc.s.cfg.Games[t.Game().Name()].(*script.Game); is {
			w = g.Worker()
		}
	}
	return m, task, base, w
}

// run computes and proposes one command of a lane.
func (sc *scripts) run(id game.TableID, l *lane) {
	m, task, base, w := sc.take(id, l)
	if m.command == nil {
		sc.next(id, l)
		return
	}
	answer := m.answer
	m.answer = func(r *table.Reply) {
		answer(r)
		sc.next(id, l)
	}
	if task != nil && m.blocked {
		m.refuse(errPaused)
		return
	}
	if task != nil {
		task.KeepRelease = m.match && sc.s.cfg.allows(versions.Resilience)
		outcome, err := sc.outcome(l, m, task, w)
		// A move that has found no worker does not pause the match. The client retries it until the leadership has moved, or tend has paused the
		// match.
		failing := m.match && (outcome != nil || m.paused || m.command.GetStep() != nil) && sc.failing(id, task, w, err)
		switch {
		case (outcome == nil || failing) && sc.ctx.Err() != nil:
			refuse(m.item)
			return
		case failing && m.paused:
			m.refuse(errPaused)
			return
		case failing:
			m.pausing()
		case outcome == nil:
			m.refuse(unavailable)
			return
		default:
			outcome.Base, m.command.Outcome = base, outcome
		}
	}
	raw, err := proto.Marshal(m.command)
	if err != nil {
		m.refuse(internalError("the command cannot be encoded"))
		return
	}
	m.item.command, m.source = raw, uint64(id)
	code := sc.s.put(m.item)
	if code == wirepb.Code_BUSY { // bypass the mailbox limit: the work is done, and each table has at most one such command
		code = sc.s.runtime.Note(m.item)
	}
	if code != wirepb.Code_OK {
		refuse(m.item)
	}
}

// outcome has a worker compute a command. It returns nil if no worker is available for a move, or the leadership has ended. A Step
// command of a live table waits for a worker. The error is that of the last call.
func (sc *scripts) outcome(l *lane, m scriptedMove, task *script.Task, w script.Worker) (*tablepb.Outcome, error) {
	c, id := m.command, game.TableID(m.command.GetTable())
	for last, waited := sc.s.cfg.Now(), time.Duration(0); sc.ctx.Err() == nil; {
		var r script.Result
		err := sc.s.ensureChecked(sc.ctx, id)
		ctx, cancel := context.WithTimeout(sc.ctx, workerWait)
		if err == nil {
			r, err = task.Run(ctx, w)
		}
		cancel()
		rejection, rejected := errors.AsType[*game.Error](err)
		exceeded, large := errors.AsType[*budget.Exceeded](err)
		switch {
		case err == nil:
			if bot := c.GetBot(); bot != nil {
				bot.Move = r.Move
			}
			if task.OldLimits {
				return &tablepb.Outcome{Delta: r.Delta, State: r.State}, err
			}
			return &tablepb.Outcome{Delta: r.Delta, StateDelta: task.StateDelta(r.State)}, err
		case large && !task.OldLimits:
			return &tablepb.Outcome{Exceeded: exceeded.Error()}, err
		case rejected:
			return &tablepb.Outcome{Rejection: uint32(rejection.Code), Detail: rejection.Detail}, err
		case errors.Is(err, script.ErrFailed):
			if err != script.ErrFailed && err != script.ErrException { // else the worker has logged all that is known
				sc.s.cfg.Logger.Warn("a scripted table's call failed", "table", id.String(), "error", err)
			}
			return &tablepb.Outcome{Failed: true}, err
		}
		if sc.ctx.Err() == nil {
			sc.flush(l, unavailable) // refuse the queued moves too: each would wait just as long for a worker
		}
		now := sc.s.cfg.Now()
		last, waited = now, waited+min(now.Sub(last), workerWait+workerRetry) // a longer gap means that the machine was paused, and does not count
		switch {
		case c.GetStep() == nil || m.match:
			return nil, err
		case waited >= abandonAfter && !sc.s.holds(id):
			return &tablepb.Outcome{Abandoned: true}, err
		}
		retry.Sleep(sc.ctx, workerRetry)
	}
	return nil, sc.ctx.Err()
}

// thinkScripted queues a bot's move. If the script fails, a live table's prompt times out, and a correspondence match is paused.
func (l *leadership) thinkScripted(th botTurn) {
	retry := func() { l.after(workerRetry, func() { l.thinkScripted(th) }) }
	c := &tablepb.Command{Table: uint64(th.table), Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(th.Seat), Prompt: th.Number}}}
	code := l.scripts.add(c, item{answer: func(r *table.Reply) {
		if r.Code == wirepb.Code_TABLE_UNAVAILABLE {
			l.Post(retry)
		}
	}})
	if code == wirepb.Code_BUSY {
		retry()
	}
}

// game returns the game for a new table, or nil.
func (c *Config) game(name string) game.Game {
	if g, is := c.Games[name].(*script.Game); is {
		return g.Current()
	}
	return c.Games[name]
}
