package coordinator

import (
	"cmp"
	"context"
	"io"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/leader"
	"teahouse/pkg/game"
	"teahouse/pkg/raftgroup"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// reign is the leader's work. Only the runtime's goroutine uses it.
type reign struct {
	*leader.Reign
	c   *Coordinator
	ctx context.Context

	announced    bool
	tookOver     bool      // TookOver is applied
	birthRefused bool      // in this reign
	birthAt      time.Time // no birth is proposed before
	wrote        uint32    // level of the settings that this reign has written; 0 = none yet

	tick time.Time // no entry is proposed before

	declared   []*coordpb.Declaration // in those settings
	declaredAt time.Time              // when they were last compared with the games

	confirms  []*coordpb.Command // creations' answers for the next entry
	creations creations
	resendAt  time.Time // of creations that have failed; zero = there are none

	teller  state.Teller
	agenda  state.Agenda
	recheck bool      // the state has changed since the last check whether a match is due
	dueAt   time.Time // when a match becomes due without a change; zero = never
	matchAt time.Time // no check before this

	// The same for correspondence tickets.
	ticketsChecked state.Revision
	ticketsDueAt   time.Time
	ticketsAt      time.Time

	forfeits  forfeits
	forfeitAt time.Time // of the next retry; zero = there is none

	events   eventSaver
	eventsAt time.Time // the same

	transfers transfers
}

func (c *Coordinator) begin(ctx context.Context, r *leader.Reign) leader.Work {
	c.attend(func(a *state.Attendance) { a.Begin() })
	l := &reign{Reign: r, c: c, ctx: ctx, transfers: c.beginTransfers()}
	l.creations = creations{
		c: c, streams: make(map[game.GroupID]*stream), traces: make(traces),
		answered: func(a answer) { r.Post(func() { l.confirms = append(l.confirms, l.creations.settle(a, r.Now())...) }) },
	}
	return l
}

// End implements leader.Work.
func (l *reign) End() {}

// Turn implements leader.Work.
func (l *reign) Turn(passed time.Duration) {
	l.c.attend(func(a *state.Attendance) { a.Tick(passed) })
	l.resendAt = l.creations.send(l.ctx, l.Now())
	l.forfeitAt = l.forfeit()
	l.eventsAt = l.saveEvents()
	l.transfer()
	if l.agenda.Waiting && l.teller.Due(l.Now()) { // then there are many turns
		progress := l.teller.Tell(l.c.shown(l.Now()).Overview, l.Now())
		l.c.told.Add(uint64(len(progress)))
		l.c.push(progress)
	}
}

// Next implements leader.Work.
func (l *reign) Next() *leader.Entry {
	if l.Now().Before(l.tick) {
		return nil
	}
	var commands []*coordpb.Command
	var requests []request
	first := 0 // of the requests' commands
	switch level := state.Level(l.c.View().Members); {
	case !l.tookOver:
		commands = l.birth()
		for _, c := range commands {
			level = max(level, c.GetBirth().GetLevel())
		}
		commands = append(commands, l.takeOver(level))
	case !l.announced:
		commands = l.birth()
	default:
		commands = l.own(level)
		first, requests = len(commands), l.take(commands)
		for _, r := range requests {
			commands = append(commands, r.command)
		}
		if l.matchDue() { // last, so that it includes the joins in this entry
			commands = append(commands, l.match()...)
		}
		if l.ticketsDue(requests) {
			commands = append(commands, l.matchTickets()...)
		}
	}
	if len(commands) == 0 {
		return nil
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
		done := o.Result.(*state.Effects) // see Apply
		if len(requests) > 0 {
			l.c.respond(outcome{requests: requests, results: done.Results[first:]})
		}
		if o.Reigns {
			l.applied(commands, done, o.Term)
		}
	}}
}

// pace makes the following entry wait for the node's commit tick, if this one leaves no backlog and the Pacer allows no more.
func (l *reign) pace() {
	backlog := !l.announced || len(l.confirms) > 0 || l.c.runtime.Status().Waiting > 0
	if backlog || l.c.cfg.Pacer == nil {
		return
	}
	if pacer := l.c.cfg.Pacer(); !pacer.Hurry(raftgroup.Coordinator, l.Now()) {
		l.tick = pacer.Tick(l.Now())
	}
}

// own returns the leader's own commands for the next entry.
func (l *reign) own(level uint32) (commands []*coordpb.Command) {
	if level > l.wrote || l.redeclared(level) { // the settings may say more now
		commands = append(commands, l.takeOver(level))
	} else if versions.Presence.At(level) && l.agenda.Timed {
		commands = append(commands, l.presence()...)
	}
	if m := l.agenda.Maintenance; m != nil && !l.Now().Before(time.UnixMilli(m.GetFromUnixMs())) {
		commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Maintenance{
			Maintenance: &coordpb.Maintenance{FromUnixMs: m.GetFromUnixMs(), Begun: true, Testers: m.GetTesters()},
		}})
	}
	commands = append(commands, l.challengeUpkeep()...)
	n := min(len(l.confirms), l.c.cfg.MaxBatch)
	commands, l.confirms = append(commands, l.confirms[:n]...), l.confirms[n:]
	return commands
}

// take returns the requests for the next entry, oldest first. They will follow the leader's own commands.
func (l *reign) take(own []*coordpb.Command) (requests []request) {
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
			l.creations.traces.joined(join.GetPlayer(), r.trace, l.Now())
		}
	}
	return requests
}

// presence returns what is new of players who wait.
func (l *reign) presence() []*coordpb.Command {
	var m *coordpb.Presence
	var again []state.Push
	l.c.mu.Lock()
	l.c.attend(func(a *state.Attendance) { m, again = a.Look(l.c.state, l.c.cfg.Limits.Absence) })
	l.c.mu.Unlock()
	l.c.push(again)
	if m == nil {
		return nil
	}
	return []*coordpb.Command{{Body: &coordpb.Command_Presence{Presence: m}}}
}

// takeOver returns the command that makes all replicas use this leader's settings.
func (l *reign) takeOver(level uint32) *coordpb.Command {
	settings := l.c.cfg.settings().Message(level)
	settings.Games = l.c.cfg.declarations(level)
	l.wrote, l.declared = level, settings.Games
	return &coordpb.Command{Body: &coordpb.Command_TookOver{TookOver: &coordpb.TookOver{Node: l.c.cfg.Node, Settings: settings}}}
}

// redeclared reports whether a reloaded script has changed its declaration. It looks at most once a second.
func (l *reign) redeclared(level uint32) bool {
	if l.Now().Sub(l.declaredAt) < time.Second {
		return false
	}
	l.declaredAt = l.Now()
	return !slices.EqualFunc(l.declared, l.c.cfg.declarations(level), func(a, b *coordpb.Declaration) bool { return proto.Equal(a, b) })
}

// birth returns the command that starts the cluster, if it has not started and its members are known.
func (l *reign) birth() []*coordpb.Command {
	if l.birthRefused || l.c.View().Cluster != "" || l.Now().Before(l.birthAt) {
		return nil
	}
	l.birthAt = l.Now().Add(l.c.cfg.RetryEvery)
	b := l.c.cfg.Birth()
	if len(b.Members) == 0 {
		return nil
	}
	birth := &coordpb.Birth{
		Cluster: b.Cluster, Members: b.Members, LedShards: uint32(l.c.cfg.LedShards), Replicas: uint32(l.c.cfg.Replicas), LogMs: b.Log,
	}
	if b.Level > versions.FirstLevel { // a binary that knows only the first one does not know the field
		birth.Level = b.Level
	}
	return []*coordpb.Command{{Body: &coordpb.Command_Birth{Birth: birth}}}
}

// matchDue reports whether a match would make a table. It checks only if that can have changed since the
// last check.
func (l *reign) matchDue() bool {
	now := l.Now()
	if !l.agenda.Waiting || now.Before(l.matchAt) || !l.recheck && (l.dueAt.IsZero() || now.Before(l.dueAt)) {
		return false
	}
	l.c.mu.Lock()
	logNow := l.c.state.Now() + uint64(l.Passed().Milliseconds())
	due, next := l.c.state.MatchDue(logNow)
	l.c.mu.Unlock()
	l.matchAt, l.recheck, l.dueAt = now.Add(l.c.cfg.MatchEvery), false, time.Time{}
	if next > 0 {
		l.dueAt = now.Add(time.Duration(next-logNow) * time.Millisecond)
	}
	return due
}

// match returns a Match command with a new random seed.
func (l *reign) match() []*coordpb.Command {
	seed := l.seed()
	if seed == nil {
		l.recheck = true
		return nil
	}
	return []*coordpb.Command{{Body: &coordpb.Command_Match{Match: &coordpb.Match{Seed: seed}}}}
}

// seed returns random bytes for the matcher, or nil.
func (l *reign) seed() []byte {
	seed := make([]byte, state.SeedLen)
	if _, err := io.ReadFull(l.c.cfg.Rand, seed); err != nil {
		l.c.cfg.Logger.Error("cannot read random bytes, no players are matched", "error", err)
		return nil
	}
	return seed
}

// fewTickets is the number of waiting correspondence tickets up to which the matcher runs in the entry of each new one. A player
// whose join has matched can then join again at once.
const fewTickets = 256

// ticketsDue is matchDue for correspondence tickets. requests are those of the next entry.
func (l *reign) ticketsDue(requests []request) bool {
	if l.agenda.MatchTickets < fewTickets && slices.ContainsFunc(requests, func(r request) bool { return r.command.GetMatchJoin() != nil }) {
		return true
	}
	now := l.Now()
	if at := l.nextTicketCheck(); at.IsZero() || now.Before(at) {
		return false
	}
	unixMs := l.c.unixMs()
	l.c.mu.Lock()
	due, next := l.c.state.TicketsDue(l.c.state.Now()+uint64(l.Passed().Milliseconds()), unixMs)
	l.c.mu.Unlock()
	l.ticketsAt, l.ticketsChecked = now.Add(l.c.cfg.MatchEvery), l.agenda.Revision
	// A check that is due is repeated, in case its command fails. The limit notices a step of the wall clock.
	l.ticketsDueAt = now.Add(time.Duration(min(next-min(next, unixMs), uint64(leader.Idle.Milliseconds()))) * time.Millisecond)
	return due
}

// nextTicketCheck returns when ticketsDue has to ask the state; zero = no ticket waits.
func (l *reign) nextTicketCheck() time.Time {
	switch {
	case l.agenda.MatchTickets == 0:
		return time.Time{}
	case l.ticketsChecked != l.agenda.Revision || l.ticketsDueAt.Before(l.ticketsAt):
		return cmp.Or(l.ticketsAt, l.Now())
	}
	return l.ticketsDueAt
}

// matchTickets returns a MatchTickets command with a new random seed.
func (l *reign) matchTickets() []*coordpb.Command {
	seed := l.seed()
	if seed == nil {
		return nil
	}
	return []*coordpb.Command{{Body: &coordpb.Command_MatchTickets{MatchTickets: &coordpb.MatchTickets{Seed: seed, UnixMs: l.c.unixMs()}}}}
}

// applied continues the work after an entry of this reign has been applied.
func (l *reign) applied(commands []*coordpb.Command, done *state.Effects, term uint64) {
	for i, c := range commands {
		switch c := c.GetBody().(type) {
		case *coordpb.Command_Created:
			l.creations.logged(game.TableID(c.Created.GetTable()), done.Results[i].Code)
		case *coordpb.Command_Birth:
			if done.Results[i].Code != wirepb.Code_OK {
				l.birthRefused = true
				l.c.cfg.Logger.Error("the proposed members cannot begin a cluster", "members", len(c.Birth.GetMembers()))
			}
		}
	}
	shards := done.Outbox
	l.c.mu.Lock()
	if l.agenda = l.c.state.Agenda(); !l.tookOver {
		shards = l.c.state.Outboxes()
	}
	l.c.mu.Unlock()
	l.tookOver, l.recheck, l.transfers.current = true, true, false
	l.creations.watch(shards)
	if !l.announced && l.c.View().Cluster != "" {
		l.announced = true
		l.c.served.Store(term)
		l.c.runtime.Announce(term)
	}
}

// Wait implements leader.Work.
func (l *reign) Wait() time.Duration {
	d := leader.Idle
	until := func(t time.Time) {
		if !t.IsZero() {
			d = min(d, max(0, t.Sub(l.Now())))
		}
	}
	until(l.resendAt)
	until(l.forfeitAt)
	until(l.eventsAt)
	until(l.transfers.readAgain)
	if l.agenda.Timed {
		d = min(d, leader.TickEvery)
	}
	if l.Proposing() {
		return d
	}
	if l.Now().Before(l.tick) {
		until(l.tick)
		return d
	}
	switch {
	case !l.announced && !l.birthRefused:
		until(l.birthAt)
	case !l.agenda.Waiting:
	case l.recheck:
		until(l.matchAt)
	default:
		until(l.dueAt)
	}
	if l.announced {
		until(l.nextTicketCheck())
		until(l.challengesDueAt())
	}
	if m := l.agenda.Maintenance; m != nil {
		until(time.UnixMilli(m.GetFromUnixMs()))
	}
	return d
}
