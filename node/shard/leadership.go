package shard

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/leader"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// busyRetry is the pause after raft rejected a batch, e.g. because a leadership transfer is
	// under way.
	busyRetry = 5 * time.Millisecond

	// maxIdle is the time after which a batch without commands is proposed, only to advance log
	// time. Time that is in no entry is lost with its leader, and so added to every running clock.
	// It must stay below state.MaxAdvanceMS.
	maxIdle = 3 * time.Second
	// deadlinesAtOnce bounds the tables whose deadlines one batch carries.
	deadlinesAtOnce = 512
)

// leadership is the leader's work and unreplicated state for one leadership term. Only the runtime's goroutine uses it; workers reach it
// through Post.
type leadership struct {
	*leader.Reign
	s   *Shard
	ctx context.Context // context of the leader's jobs; ends with the leadership term

	takeover  takeover
	matchTime matchTime
	ordering  ordering
	seats     seatNotes

	tookOver bool   // the term's first command, TookOver, has been applied
	budgeted bool   // budgetOldTables has run
	base     uint64 // log time once all proposals are applied

	tick time.Time // the next commit tick; zero while the shard does not batch

	commands []item                                  // the leader's own commands, which are proposed before requests
	timers   duty.Timers                             // in log time: the pauses of bots, detaches, retries
	detachAt uint64                                  // log time of the latest detach timer
	thinking map[game.TableID]*[game.MaxSeats]uint64 // prompts that bots were given, by seat
	jobs     jobs
	ending   map[game.TableID]bool // tables for which watchEnd has a timer or a command pending
	saver    saver
	shows    map[game.TableID]*show

	supervision supervision
	departures  departures

	scripts  *scripts
	tending  tending
	deferred bool // a due deadline waits for a scripted move or a script check

	leaves []heldLeave

	lookups []lookup
	looking bool      // an entry for the lookups is scheduled or in flight
	looked  time.Time // when the last entry for lookups was applied
}

func (s *Shard) begin(ctx context.Context, r *leader.Reign) leader.Work {
	l := &leadership{
		Reign: r, s: s, ctx: ctx,
		thinking: make(map[game.TableID]*[game.MaxSeats]uint64), shows: make(map[game.TableID]*show), ending: make(map[game.TableID]bool),
		supervision: supervision{changed: make(map[game.TableID]bool), voiding: make(map[game.TableID]bool)},
		scripts:     &scripts{s: s, ctx: ctx, began: s.cfg.Now(), lanes: make(map[game.TableID]*lane), troubles: make(map[game.TableID]*trouble)},
	}
	l.jobs, l.saver = l.newJobs(), l.newSaver()
	s.scripts.Store(l.scripts)
	l.beginTakeover()
	return l
}

// End implements leader.Work.
func (l *leadership) End() {
	for _, k := range l.lookups {
		refuse(item{answer: k.answer})
	}
	for _, held := range l.leaves {
		refuse(item{answer: held.answer})
	}
	l.endDepartures()
	l.endShows()
	l.s.forgetChat()
	l.s.endSignals()
	l.scripts.end()
}

// now returns the log time as it will be once the next batch is applied.
func (l *leadership) now() uint64 { return l.base + uint64(l.Passed().Milliseconds()) }

// Turn implements leader.Work.
func (l *leadership) Turn(passed time.Duration) {
	l.keepMatchTime(passed)
	if l.tookOver {
		l.scripts.synchronize(l.Now(), l.now())
	}
	l.timers.Fire(l.now())
}

// after calls f on the loop once d has passed in log time.
func (l *leadership) after(d time.Duration, f func()) {
	l.timers.Add(l.now()+uint64(d/time.Millisecond), f)
}

// Wait implements leader.Work. It ticks only while something depends on time.
func (l *leadership) Wait() time.Duration {
	if l.Proposing() {
		return leader.TickEvery
	}
	next, ok := l.timers.Next()
	l.s.mu.Lock()
	due, some := l.s.state.NextDeadline()
	l.s.mu.Unlock()
	if l.deferred {
		due = max(due, l.now()+deferredPollMS)
	}
	if l.matchTime.pending >= time.Millisecond && due <= l.now() { // the state does not know yet that the match clocks were stopped
		due = l.now() + uint64(lookEvery.Milliseconds())
	}
	idle := leader.Idle
	if !l.tick.IsZero() { // deadlines wait for the tick too
		idle, some = l.tick.Sub(l.s.cfg.Now()), false
		l.s.cfg.Pacer.Expect(raftgroup.GroupID(l.s.cfg.Group), l.tick)
	}
	if some && l.tookOver && (!ok || due < next) {
		next, ok = due, true
	}
	if !ok {
		return idle
	}
	left := time.Duration(next)*time.Millisecond - time.Duration(l.base)*time.Millisecond - l.Passed()
	doze := l.doze()
	untilEntry := max(max(maxIdle, doze)-l.Passed(), leader.TickEvery) // an earlier turn must not postpone the entry that advances log time
	return l.Sleep(min(max(left, 0), doze, untilEntry, idle))
}

// command queues one of the leader's own commands; done is called once it is applied.
func (l *leadership) command(c *tablepb.Command, done func(*leadership)) {
	raw, err := proto.Marshal(c)
	if err != nil {
		l.s.cfg.Logger.Error("command cannot be encoded", "error", err)
		return
	}
	l.commands = append(l.commands, item{command: raw, source: c.GetTable(), after: done})
}

// Next implements leader.Work: the waiting commands are one entry.
func (l *leadership) Next() *leader.Entry {
	l.budgetOldTables()
	l.tendScripts(tendEvery)
	l.findWork()
	l.answerLeaves()
	l.queueFreeze()
	if l.holding() {
		return nil
	}
	var own []item
	if n := fitting(l.commands, l.s.cfg.BatchItems, l.s.cfg.BatchBytes); n > 0 {
		own = slices.Clone(l.commands[:n])
		l.commands = slices.Delete(l.commands, 0, n)
	}
	batch := own
	if l.tookOver {
		var due []func(*leadership)
		l.s.runtime.Take(func(waiting []item) (left []item) {
			batch, due, left = takeBatch(waiting, own, l.s.cfg.BatchItems, l.s.cfg.BatchBytes)
			return left
		})
		for _, f := range due {
			f(l)
		}
	}
	l.noteLoad(batch)
	var deadlines [][]byte
	if l.tookOver {
		deadlines = l.dueCommands()
	}
	batch = l.takeTablesOver(batch, deadlines)
	batch = l.displaceFirst(batch, deadlines)
	batch = l.passOrders(batch, deadlines)
	commands := make([][]byte, len(batch), len(batch)+len(deadlines))
	for i, it := range batch {
		commands[i] = it.command
	}
	commands = append(commands, deadlines...)
	if len(commands) == 0 && l.Passed() < max(maxIdle, l.doze()) {
		return nil
	}
	number, advance := l.s.proposed.add(batch), l.Advance()
	l.base += advance
	b := &tablepb.Batch{AdvanceMs: advance, Origin: l.s.origin, Number: number, Commands: commands, StoppedMs: l.matchTime.take(advance)}
	b.Executable = l.s.executable
	l.s.mu.Lock()
	l.s.state.Declare(b)
	l.s.mu.Unlock()
	data, _ := proto.Marshal(b) // cannot fail: it has no strings
	size, proposed := len(commands), l.Now()
	return &leader.Entry{Data: data, Done: func(o leader.Outcome) {
		if cfg := &l.s.cfg; cfg.Meter != nil {
			cfg.Meter.Committed(cfg.Group, size, cfg.BatchItems, cfg.Now().Sub(proposed))
		}
		if o.Code != wirepb.Code_OK {
			l.s.failBatch(number, o.Code)
		} else if o.Reigns {
			l.applied(own)
		}
	}}
}

// dueCommands returns commands for the deadlines that will be due when the batch is applied.
func (l *leadership) dueCommands() [][]byte {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	now := l.now()
	var due [][]byte
	l.deferred = false
	held := l.s.heldTables()
	for _, t := range l.s.state.Due(now, deadlinesAtOnce+held) {
		if held > 0 && l.s.holds(t.ID()) { // its players cannot move, so they must not lose on time
			l.deferred = true
			continue
		}
		own := now - l.behind(t)
		if next, _ := t.NextDeadline(); next > own { // match time has stood still since the last entry
			continue
		}
		if t.Pausable() && t.Scripted() && l.s.cfg.worker(versionOf(t)) == nil { // no worker has the script, so the seat could not have moved: pause the match
			raw, _ := proto.Marshal(pausing(t.ID(), &tablepb.Pause{})) // cannot fail: it has no strings
			due = append(due, raw)
			continue
		}
		if t.Pausable() && t.Scripted() && l.s.known.holdsDeadline(t.ID()) {
			l.deferred = true
			continue
		}
		at := own
		if t.Scripted() || t.Checked() {
			at -= min(own, l.scripts.delay(t.ID()))
			l.deferred = l.deferred || at < own
		}
		for _, d := range t.Due(at) {
			c := &tablepb.Command{Table: uint64(t.ID()), Body: &tablepb.Command_Deadline{Deadline: d}}
			raw, err := proto.Marshal(c)
			if err == nil {
				due = append(due, raw)
			}
		}
	}
	return due
}

// applied runs after a batch has been applied. Apply has already answered its requests.
func (l *leadership) applied(own []item) {
	l.s.mu.Lock()
	l.base = l.s.state.Now()
	tookOver := l.s.pushing == l.Term
	l.s.mu.Unlock()
	for _, it := range own {
		if it.after != nil {
			it.after(l)
		}
	}
	if tookOver && !l.tookOver {
		l.tookOver = true
		l.continueTakeover()
		l.resumeSaving()
	}
}

// failBatch answers the requests of a batch that failed.
func (s *Shard) failBatch(number uint64, code game.Code) {
	r := table.Reply{Code: code, Detail: "the leadership ended"}
	for _, it := range s.proposed.claim(number) {
		it.span.End(r.Code.String())
		if it.answer != nil {
			it.answer(&r)
		}
	}
}

// findWork looks through the tables in Shard.touched for the leader's work: prompts for bots, matches to save, hands to settle, and
// players for the coordinator to free.
func (l *leadership) findWork() {
	if !l.tookOver {
		return
	}
	var turns []botTurn
	l.s.mu.Lock()
	for i := 0; i < len(l.s.touched); i++ { // a table whose game fails here is appended again
		id := l.s.touched[i]
		t := l.s.state.Decoded(id)
		if t == nil {
			delete(l.thinking, id)
			delete(l.seats.tables, id)
			continue
		}
		if l.supervise(t) {
			_ = l.s.inspectLocked(t, func() error {
				l.queueSave(t)
				l.findJobs(t)
				l.watchEnd(t)
				if t.Waiting() {
					l.scripts.poke(id)
				}
				turns = l.appendBotTurns(turns, t)
				return nil
			})
		}
	}
	l.s.touched = l.s.touched[:0]
	l.queueChecks()
	l.s.mu.Unlock()
	for _, th := range turns {
		if th.pause > 0 {
			l.after(th.pause, func() { l.think(th) })
		} else {
			l.think(th)
		}
	}
	l.startJobs()
	l.startSave()
}

// appendBotTurns appends the prompts of t that no bot has been given yet. The caller holds Shard.mu.
func (l *leadership) appendBotTurns(turns []botTurn, t *table.Table) []botTurn {
	id := t.ID()
	if !t.HasBots() {
		return turns
	}
	if t.Paused() { // forget the bots' prompts, so that they get them again after the pause
		delete(l.thinking, id)
		return turns
	}
	busy := l.thinking[id]
	if busy == nil {
		busy = new([game.MaxSeats]uint64)
		l.thinking[id] = busy
	}
	for _, p := range t.BotPrompts() {
		if busy[p.Seat] != p.Number {
			busy[p.Seat] = p.Number
			q := l.s.cfg.queue(t.Queue())
			pause := q.Pace.pause(id, p, l.s.state.Now())
			if t.Deserted() {
				pause = max(time.Duration(l.s.state.Counts().Deserted)*table.DesertedPause, t.Rest())
			}
			turns = append(turns, botTurn{id, t.Game(), p, t.Rules(), t.Hand().View(p.Seat), q.Bots, pause})
		}
	}
	return turns
}
