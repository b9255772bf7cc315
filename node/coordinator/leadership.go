package coordinator

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/duty"
	"teahouse/node/runtime/leader"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// leadership is the leader's work during one term. Only the runtime's goroutine uses it, and none of it is replicated: the next leader
// finds what is left to do in the state.
type leadership struct {
	*leader.Reign
	c     *Coordinator
	ctx   context.Context // ends with the term
	began time.Time

	duties []leaderDuty
	timers duty.Timers  // retry timers; their times are nanoseconds since began
	agenda state.Agenda // pending background work, as of this term's last applied entry

	tookOver  bool      // this term's first TookOver is applied
	announced bool      // the cluster exists at versions.BaseLevel or above, and this leader takes requests
	commitAt  time.Time // no entry is proposed before this commit tick

	settings  settings
	creations *creations
	traces    traces
}

// leaderDuty is a background task of the leader. All of its functions are optional, and none may block.
type leaderDuty struct {
	// send runs in every turn of the leader's loop, and starts the calls that are due.
	send func()
	// beforeRequests and afterRequests return commands for the next entry.
	beforeRequests func() []*coordpb.Command
	afterRequests  func([]request) []*coordpb.Command
	// applied runs after each entry of this term.
	applied func([]*coordpb.Command, *state.Effects)
	// due returns when the task needs a turn even if nothing happens; zero = never. A Sender schedules its own retries.
	due func() time.Time
}

func (c *Coordinator) begin(ctx context.Context, r *leader.Reign) leader.Work {
	c.attend(func(a *state.Attendance) { a.Begin() })
	l := &leadership{Reign: r, c: c, ctx: ctx, began: r.Now(), traces: make(traces)}
	l.creations = newCreations(l)
	forfeits, events, transfers := newForfeits(l), newEventSaver(l), newTransfers(l)
	live, correspondence := &livePairing{leadership: l}, &correspondencePairing{leadership: l}
	l.duties = []leaderDuty{
		{beforeRequests: l.settingsOrPresence, applied: l.checkBootstrap},
		{beforeRequests: l.beginMaintenance, due: l.maintenanceAt},
		{send: events.save, beforeRequests: events.upkeep, due: events.expiresAt},
		{send: l.creations.send, beforeRequests: l.creations.takeAnswers, applied: l.creations.applied},
		{send: forfeits.send, due: forfeits.dueAt},
		{send: transfers.step, applied: transfers.applied, due: transfers.dueAt},
		{send: live.pushProgress, afterRequests: live.pair, applied: live.applied, due: live.dueAt},
		{afterRequests: correspondence.pair, due: correspondence.dueAt},
	}
	return l
}

// newSender returns a Sender that retries after a constant pause, without backoff, so that a group's next leader gets the call soon.
func newSender[K comparable](l *leadership, timeout, pause time.Duration) duty.Sender[K] {
	return duty.Sender[K]{
		Post: l.Post, Timeout: timeout,
		After: func(d time.Duration, f func()) { l.timers.Add(uint64(max(l.Now().Sub(l.began)+d, 0)), f) },
		Pause: func(K, int) time.Duration { return pause },
	}
}

// End implements leader.Work.
func (l *leadership) End() { l.c.forgetChat() }

// Turn implements leader.Work.
func (l *leadership) Turn(passed time.Duration) {
	l.c.attend(func(a *state.Attendance) { a.Tick(passed) })
	l.timers.Fire(uint64(max(l.Now().Sub(l.began), 0)))
	for _, d := range l.duties {
		if d.send != nil {
			d.send()
		}
	}
}

// Next implements leader.Work.
func (l *leadership) Next() *leader.Entry {
	if l.Now().Before(l.commitAt) {
		return nil
	}
	var commands []*coordpb.Command
	var requests []request
	first := 0 // index of the first request's command
	switch level := state.Level(l.c.View().Members); {
	case !l.tookOver:
		commands = l.bootstrap()
		for _, c := range commands {
			level = max(level, c.GetBirth().GetLevel())
		}
		commands = append(commands, l.takeOver(level))
	case l.c.View().Cluster == "":
		commands = l.bootstrap()
	case !l.announced:
		commands = l.raiseToBase()
	default:
		for _, d := range l.duties {
			if d.beforeRequests != nil {
				commands = append(commands, d.beforeRequests()...)
			}
		}
		first, requests = len(commands), l.take(commands)
		for _, r := range requests {
			commands = append(commands, r.command)
		}
		for _, d := range l.duties {
			if d.afterRequests != nil {
				commands = append(commands, d.afterRequests(requests)...)
			}
		}
	}
	if len(commands) == 0 {
		return nil
	}
	if commands[0].GetBirth() != nil {
		commands = append(commands, l.c.cfg.Birth().Commands...) // these follow the TookOver command, because they need its settings
	}
	l.pace()
	data, err := proto.Marshal(&coordpb.Batch{AdvanceMs: uint32(l.Advance()), Commands: commands})
	if err != nil {
		// Only invalid UTF-8 can cause this, and requests with it are refused on arrival.
		l.c.cfg.Logger.Error("entry cannot be encoded", "error", err)
		l.c.respond(outcome{requests: requests, code: wirepb.Code_INTERNAL})
		return nil
	}
	return &leader.Entry{Data: data, Done: func(o leader.Outcome) {
		if o.Code != wirepb.Code_OK {
			l.c.respond(outcome{requests: requests, code: o.Code})
			return
		}
		done := o.Result.(*state.Effects) // Apply returns this type
		if len(requests) > 0 {
			l.c.respond(outcome{requests: requests, results: done.Results[first:]})
		}
		if o.Reigns {
			l.applied(commands, done, o.Term)
		}
	}}
}

// pace delays the next log entry until the node's commit tick, unless work is waiting or the Pacer allows an earlier entry.
func (l *leadership) pace() {
	backlog := !l.announced || len(l.creations.answers) > 0 || l.c.runtime.Status().Waiting > 0
	if backlog || l.c.cfg.Pacer == nil {
		return
	}
	if pacer := l.c.cfg.Pacer(); !pacer.Hurry(raftgroup.Coordinator, l.Now()) {
		l.commitAt = pacer.Tick(l.Now())
	}
}

// take returns the requests for the next entry, oldest first. They will follow the leader's own commands.
func (l *leadership) take(own []*coordpb.Command) (requests []request) {
	var lacking []request
	l.c.mu.Lock()
	l.c.runtime.Take(func(waiting []request) (left []request) {
		requests, lacking, left = l.c.selectLocked(own, waiting)
		return left
	})
	l.c.mu.Unlock()
	if len(lacking) > 0 {
		l.c.respond(outcome{requests: lacking, code: wirepb.Code_UNAVAILABLE})
	}
	for i, r := range requests {
		requests[i].span = r.span.Next(entryStep)
		if join := r.command.GetJoin(); join != nil && r.trace != "" {
			l.traces.joined(join.GetPlayer(), r.trace, l.Now())
		}
	}
	return requests
}

// applied continues the work after an entry of this term has been applied.
func (l *leadership) applied(commands []*coordpb.Command, done *state.Effects, term uint64) {
	l.c.mu.Lock()
	l.agenda = l.c.state.Agenda()
	l.c.mu.Unlock()
	for _, d := range l.duties {
		if d.applied != nil {
			d.applied(commands, done)
		}
	}
	l.tookOver = true
	if !l.announced && state.Level(l.c.View().Members) >= versions.BaseLevel {
		l.announced = true
		l.c.served.Store(term)
		l.c.runtime.Announce(term)
	}
}

// logNow returns the log time as it will be once the next entry is applied. The caller holds c.mu.
func (l *leadership) logNow() uint64 { return l.c.state.Now() + uint64(l.Passed().Milliseconds()) }

// Wait implements leader.Work.
func (l *leadership) Wait() time.Duration {
	wait := leader.Idle
	until := func(t time.Time) {
		if !t.IsZero() {
			wait = min(wait, max(0, t.Sub(l.Now())))
		}
	}
	if due, ok := l.timers.Next(); ok {
		until(l.began.Add(time.Duration(due)))
	}
	if l.agenda.Timed {
		wait = min(wait, leader.TickEvery)
	}
	switch {
	case l.Proposing(): // the proposal's outcome wakes the loop
	case l.Now().Before(l.commitAt):
		until(l.commitAt)
	case !l.announced:
		until(l.settings.bootstrapAt)
	default:
		for _, d := range l.duties {
			if d.due != nil {
				until(d.due())
			}
		}
	}
	return wait
}
