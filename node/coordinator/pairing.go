package coordinator

import (
	"cmp"
	"io"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/leader"
)

// Replicas pair tickets when they apply a Match or a MatchTickets command. The leader only decides when to log such a command, and gives
// it a random seed. The command comes after the requests in its log entry, so that the joins among them are paired too.

// livePairing is the leader's task of pairing live tickets.
type livePairing struct {
	*leadership
	progress   state.Teller
	changed    bool      // the state has changed since the last check
	pairableAt time.Time // when tickets will have waited long enough to be paired without any other change; zero = never
	notBefore  time.Time // the earliest time of the next check
}

func (p *livePairing) applied([]*coordpb.Command, *state.Effects) { p.changed = true }

// dueAt returns when to ask the state whether it would pair any tickets; zero = never.
func (p *livePairing) dueAt() time.Time {
	switch {
	case !p.agenda.Waiting, !p.changed && p.pairableAt.IsZero():
		return time.Time{}
	case p.changed || p.pairableAt.Before(p.notBefore):
		return cmp.Or(p.notBefore, p.Now())
	}
	return p.pairableAt
}

func (p *livePairing) pair([]request) []*coordpb.Command {
	now := p.Now()
	if at := p.dueAt(); at.IsZero() || now.Before(at) {
		return nil
	}
	p.c.mu.Lock()
	logNow := p.logNow()
	due, next := p.c.state.MatchDue(logNow)
	p.c.mu.Unlock()
	p.notBefore, p.changed, p.pairableAt = now.Add(p.c.cfg.MatchEvery), false, time.Time{}
	if next > 0 {
		p.pairableAt = now.Add(time.Duration(next-logNow) * time.Millisecond)
	}
	if !due {
		return nil
	}
	seed := p.seed()
	if seed == nil {
		p.changed = true
		return nil
	}
	return []*coordpb.Command{{Body: &coordpb.Command_Match{Match: &coordpb.Match{Seed: seed}}}}
}

// pushProgress pushes queue progress to waiting players. It needs no timer, because the loop ticks while tickets wait.
func (p *livePairing) pushProgress() {
	if p.agenda.Waiting && p.progress.Due(p.Now()) {
		pushes := p.progress.Tell(p.c.currentOverview(p.Now()).Overview, p.Now())
		p.c.told.Add(uint64(len(pushes)))
		p.c.push(pushes)
	}
}

// While fewer than fewTickets correspondence tickets wait, the matcher runs in the same log entry as each new join. A player
// whose ticket was paired can then join again at once.
const fewTickets = 256

// correspondencePairing is the leader's task of pairing correspondence tickets, whose waits are measured by the wall clock.
type correspondencePairing struct {
	*leadership
	checked    state.Revision // the state's revision at the last check
	pairableAt time.Time      // when to check again without a change
	notBefore  time.Time      // the earliest time of the next check
}

// dueAt returns when to ask the state whether it would pair any tickets; zero = no ticket waits.
func (p *correspondencePairing) dueAt() time.Time {
	switch {
	case p.agenda.MatchTickets == 0:
		return time.Time{}
	case p.checked != p.agenda.Revision || p.pairableAt.Before(p.notBefore):
		return cmp.Or(p.notBefore, p.Now())
	}
	return p.pairableAt
}

func (p *correspondencePairing) pair(requests []request) []*coordpb.Command {
	joins := func(r request) bool { return r.command.GetMatchJoin() != nil }
	atOnce := p.agenda.MatchTickets < fewTickets && slices.ContainsFunc(requests, joins)
	if !atOnce && !p.check() {
		return nil
	}
	seed := p.seed()
	if seed == nil {
		return nil
	}
	return []*coordpb.Command{{Body: &coordpb.Command_MatchTickets{MatchTickets: &coordpb.MatchTickets{Seed: seed, UnixMs: p.c.unixMs()}}}}
}

// check reports whether the state has tickets to pair or to expire. Before dueAt it returns false without asking the state.
func (p *correspondencePairing) check() bool {
	now := p.Now()
	if at := p.dueAt(); at.IsZero() || now.Before(at) {
		return false
	}
	unixMs := p.c.unixMs()
	p.c.mu.Lock()
	due, next := p.c.state.TicketsDue(p.logNow(), unixMs)
	p.c.mu.Unlock()
	p.notBefore, p.checked = now.Add(p.c.cfg.MatchEvery), p.agenda.Revision
	// If tickets are due, check again soon, in case the command fails. The wait is capped at leader.Idle, because the wall clock may jump.
	p.pairableAt = now.Add(time.Duration(min(next-min(next, unixMs), uint64(leader.Idle.Milliseconds()))) * time.Millisecond)
	return due
}

// seed returns random bytes for a pairing, or nil.
func (l *leadership) seed() []byte {
	seed := make([]byte, state.SeedLen)
	if _, err := io.ReadFull(l.c.cfg.Rand, seed); err != nil {
		l.c.cfg.Logger.Error("cannot read random bytes, no players are matched", "error", err)
		return nil
	}
	return seed
}
