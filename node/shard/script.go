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
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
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
	// deadlineGraceMS is the longest that a table's deadlines wait for the computation of one move.
	deadlineGraceMS = 3000
	// deferredPollMS is how often the leader rechecks a due deadline that waits for a scripted move or a script check.
	deferredPollMS = 10
)

// scripts is one leader's work for the tables of scripted and third-party Go games. Each table has at most one command between a
// worker or a trial and the log, so every call starts from the committed position.
type scripts struct {
	s   *Shard
	ctx context.Context // ends with the leadership

	began   time.Time
	logBase atomic.Int64 // the log time at began, in milliseconds, as of the leader's latest turn
	hasBase atomic.Bool

	mu    sync.Mutex             // locked after Shard.mu and moves.mu
	lanes map[game.TableID]*lane // the tables with work; nil once the leadership has ended

	troubles map[game.TableID]*trouble // guarded by mu
	lasting  int                       // the length of troubles when its ended tables were last removed
	proven   sync.Map                  // the names of the games that have accepted a player's move
}

// lane is the work of one table. The goroutine or the log entry that is working on it calls next when it is done.
type lane struct {
	queue  []scriptedMove
	moving time.Time // arrival time of the player's move that has left the queue and has no reply yet
	taken  time.Time // when that move left the queue
	poked  bool      // the table may need a Step
}

// scriptedMove is a Move or Bot command that still lacks a worker's outcome. Its item has no encoded command yet.
type scriptedMove struct {
	command *tablepb.Command
	arrived time.Time // when a player's move reached the leader; zero for other commands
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
	m := scriptedMove{command: c, item: it}
	if c.GetMove() != nil {
		m.arrived = sc.s.cfg.Now()
	}
	if costly := sc.costlyLocked(c); len(costly) > 0 && sc.lanes != nil {
		sc.s.workers.Go(func() { sc.screen(m, costly) })
		return wirepb.Code_OK
	}
	l := sc.laneLocked(game.TableID(c.GetTable()))
	switch {
	case l == nil:
		return wirepb.Code_NOT_LEADER
	case len(l.queue) >= maxQueued:
		sc.s.moves.busy.Add(1)
		return wirepb.Code_BUSY
	}
	l.queue = append(l.queue, m)
	return wirepb.Code_OK
}

// synchronize records the log time that corresponds to a local time.
func (sc *scripts) synchronize(at time.Time, logMS uint64) {
	sc.logBase.Store(int64(logMS) - at.Sub(sc.began).Milliseconds())
	sc.hasBase.Store(true)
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
	if !sc.hasBase.Load() {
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
		sc.start(id, l)
	}
	return l
}

// next continues with a lane, or ends it.
func (sc *scripts) next(id game.TableID, l *lane) {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	l.moving = time.Time{}
	if sc.lanes != nil && (l.poked || len(l.queue) > 0) {
		sc.start(id, l)
	} else {
		delete(sc.lanes, id)
	}
}

// delay returns by how many milliseconds a table's deadlines are put off: the age of its oldest unanswered move, or of its
// examination. A move that came in time then cannot lose to a slow worker or to another seat's move that hangs, and a series of
// rejected moves gains no time.
func (sc *scripts) delay(id game.TableID) uint64 {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	now, longest := sc.s.cfg.Now(), int64(0)
	age := func(since time.Time) int64 { return max(now.Sub(since).Milliseconds(), 0) + 1 }
	if tr := sc.troubles[id]; tr != nil && !tr.began.IsZero() {
		longest = min(age(tr.began), deadlineGraceMS)
	}
	l := sc.lanes[id]
	if l == nil {
		return uint64(longest)
	}
	if !l.moving.IsZero() {
		longest = max(longest, age(l.moving)-max(age(l.taken)-deadlineGraceMS, 0))
	}
	for _, m := range l.queue {
		if !m.arrived.IsZero() {
			longest = max(longest, age(m.arrived))
		}
	}
	return uint64(longest)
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

// take returns a lane's next command, if there is one: a Step goes before the moves.
func (sc *scripts) take(id game.TableID, l *lane) (m scriptedMove, w work) {
	sc.s.mu.Lock()
	defer sc.s.mu.Unlock()
	t := sc.s.state.Table(id)
	sc.mu.Lock()
	l.poked = false
	switch {
	case t != nil && t.Waiting() && !t.Paused():
		m.command = &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Step{Step: &tablepb.Step{}}}
		m.answer = func(*table.Reply) {} // a table that still waits is poked again
	case len(l.queue) > 0:
		m, l.queue = l.queue[0], l.queue[1:]
		l.moving, l.taken = m.arrived, sc.s.cfg.Now()
	}
	sc.mu.Unlock()
	if m.command != nil && m.command.GetOutcome() == nil { // else screen has refused the move
		w = sc.prepareLocked(m, false)
	}
	return m, w
}

// start runs a lane's next command. The caller may hold mu.
func (sc *scripts) start(id game.TableID, l *lane) {
	spawn := sc.s.cfg.Lanes
	if spawn == nil {
		spawn = sc.s.workers.Go
	}
	spawn(func() { sc.run(id, l) })
}

// run computes and proposes one command of a lane.
func (sc *scripts) run(id game.TableID, l *lane) {
	m, w := sc.take(id, l)
	if m.command == nil {
		sc.next(id, l)
		return
	}
	answer := m.answer
	m.answer = func(r *table.Reply) {
		answer(r)
		sc.next(id, l)
	}
	var outcome *tablepb.Outcome
	var err error
	switch {
	case w.task == nil && !w.tries:
		sc.propose(m)
		return
	case w.blocked:
		m.refuse(errPaused)
		return
	case w.tries:
		outcome, err = sc.tryMove(m, w)
	default:
		w.task.KeepRelease = w.match
		outcome, err = sc.outcome(l, m, w)
	}
	// A bot that has found no worker does not pause its match: it is retried until the leadership has moved, or tend has paused the match.
	botFails := m.command.GetBot() != nil && w.task != nil && outcome != nil
	pauses := w.match && failing(err) && (botFails || m.command.GetStep() != nil)
	switch {
	case sc.ctx.Err() != nil:
		refuse(m.item)
	case w.paused && failing(err):
		m.refuse(errPaused)
	case pauses:
		m.command = pausing(id, &tablepb.Pause{FailedBot: m.command.GetBot()})
		sc.propose(m)
	case outcome == nil:
		m.refuse(unavailable)
	default:
		m.command.Outcome = outcome
		sc.propose(m)
	}
}

// propose hands a finished command to the log.
func (sc *scripts) propose(m scriptedMove) {
	raw, err := proto.Marshal(m.command)
	if err != nil {
		m.refuse(internalError("the command cannot be encoded"))
		return
	}
	m.item.command, m.source = raw, m.command.GetTable()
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
func (sc *scripts) outcome(l *lane, m scriptedMove, w work) (*tablepb.Outcome, error) {
	c, id, task := m.command, game.TableID(m.command.GetTable()), w.task
	for last, waited := sc.s.cfg.Now(), time.Duration(0); sc.ctx.Err() == nil; {
		r, err := sc.compute(m, w)
		rejection, rejected := errors.AsType[*game.Error](err)
		exceeded, large := errors.AsType[*budget.Exceeded](err)
		if errors.Is(err, script.ErrFailed) && !large && err != script.ErrFailed && err != script.ErrException { // else the worker has logged all that is known
			sc.s.cfg.Logger.Warn("a scripted table's call failed", "table", id.String(), "error", err)
		}
		switch {
		case r.Forfeits:
			return &tablepb.Outcome{Base: w.base, Forfeits: true}, nil
		case err == nil:
			if bot := c.GetBot(); bot != nil {
				bot.Move = r.Move
			}
			if task.OldLimits {
				return &tablepb.Outcome{Base: w.base, Delta: r.Delta, State: r.State}, nil
			}
			o := &tablepb.Outcome{Base: w.base, Delta: r.Delta, StateDelta: task.StateDelta(r.State)}
			return sc.accept(m, w, o, table.Growth{From: task.Load(), To: r.Load}), nil
		case rejected:
			return &tablepb.Outcome{Base: w.base, Rejection: uint32(rejection.Code), Detail: rejection.Detail}, err
		case errors.Is(err, script.ErrFailed) && c.GetStep() == nil:
			sc.noteFailure(m, w, err)
			return table.Refusal(w.base, err), err
		case large && !task.OldLimits:
			return &tablepb.Outcome{Base: w.base, Exceeded: exceeded.Error()}, err
		case errors.Is(err, script.ErrFailed):
			return &tablepb.Outcome{Base: w.base, Failed: true}, err
		}
		if sc.ctx.Err() == nil {
			sc.flush(l, unavailable) // refuse the queued moves too: each would wait just as long for a worker
		}
		now := sc.s.cfg.Now()
		last, waited = now, waited+min(now.Sub(last), workerWait+workerRetry) // a longer gap means that the machine was paused, and does not count
		switch {
		case c.GetStep() == nil || w.match:
			return nil, err
		case waited >= abandonAfter && !sc.s.holds(id):
			return &tablepb.Outcome{Base: w.base, Abandoned: true}, err
		}
		retry.Sleep(sc.ctx, workerRetry)
	}
	return nil, sc.ctx.Err()
}

// compute runs a command's task once. A player's move that ends the hand also fails if the script cannot conclude that hand.
func (sc *scripts) compute(m scriptedMove, w work) (script.Result, error) {
	if err := sc.s.ensureChecked(sc.ctx, game.TableID(m.command.GetTable())); err != nil {
		return script.Result{}, err
	}
	ctx, cancel := context.WithTimeout(sc.ctx, workerWait)
	defer cancel()
	r, err := w.task.Run(ctx, w.worker)
	if err != nil || !r.Concludes || m.command.GetMove() == nil {
		return r, err
	}
	if now := sc.prepare(m); now.trial != nil && now.base == w.base {
		computed := &tablepb.Command{Body: m.command.GetBody(), Outcome: &tablepb.Outcome{Base: w.base, Delta: r.Delta, State: r.State}}
		run := func(t *script.Task) (script.Result, error) { return t.Run(ctx, w.worker) }
		if _, err := now.trial.Move(run, computed, w.nowMS); errors.Is(err, script.ErrFailed) { // without a worker, the conclusion can wait
			return r, err
		}
	}
	return r, nil
}

// game returns the game for a new table, or nil.
func (c *Config) game(name string) game.Game {
	if g, is := c.Games[name].(*script.Game); is {
		return g.Current()
	}
	return c.Games[name]
}
