package leader

import (
	"context"
	"errors"
	"slices"
	"time"

	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

// Run runs the loop until ctx ends. The replica then stops leading, and all pending requests and entries get an outcome. Call it
// at most once, and do not combine it with Steps.
func (rt *Runtime[R]) Run(ctx context.Context, propose Propose) {
	l := &loop[R]{rt: rt, propose: propose}
	defer l.stop()
	timer := time.NewTimer(Idle)
	defer timer.Stop()
	for ctx.Err() == nil {
		timer.Reset(l.turn(ctx))
		var flying, orphan <-chan struct{}
		if l.reign != nil && l.reign.flying != nil && l.reign.flying.future != nil {
			flying = l.reign.flying.future.Done()
		}
		if len(l.orphans) > 0 {
			orphan = l.orphans[0].future.Done()
		}
		select {
		case <-ctx.Done():
		case <-rt.wake:
		case <-flying:
		case <-orphan:
		case <-timer.C:
		}
	}
}

// Step runs one turn, and returns the longest time until the next call. Also call it after anything that may have reached the
// Runtime, and when a proposal gets its outcome.
type Step func(ctx context.Context) time.Duration

// Steps replaces Run in simulations that control all timing: the returned Step runs each turn on the caller's goroutine.
func (rt *Runtime[R]) Steps(propose Propose) Step { return (&loop[R]{rt: rt, propose: propose}).turn }

// loop runs the iterations (turns) of a Runtime's leader loop. It starts no goroutine and never blocks.
type loop[R any] struct {
	rt      *Runtime[R]
	propose Propose

	reign   *Reign // nil while there is none
	work    Work
	cancel  context.CancelFunc
	orphans []*flight // entries still in flight from reigns that have ended
	resume  time.Time // until then, no reign begins and nothing is proposed
}

// flight is a proposed entry whose outcome has not been handled yet.
type flight struct {
	*Entry
	future Future // nil = the log was busy: the entry must be proposed again
}

// outcome returns the entry's outcome, if it is known yet.
func (f *flight) outcome() (o Outcome, known bool, err error) {
	if f.future == nil {
		return o, false, nil
	}
	select {
	case <-f.future.Done():
	default:
		return o, false, nil
	}
	switch o.Result, _, o.Term, err = f.future.Result(); {
	case errors.Is(err, raftgroup.ErrNotLeader), errors.Is(err, raftgroup.ErrStopped), errors.Is(err, raftgroup.ErrBusy):
		o.Code = wirepb.Code_NOT_LEADER
	case err != nil:
		o.Code = wirepb.Code_OUTCOME_UNKNOWN
	}
	return o, true, err
}

func (l *loop[R]) turn(ctx context.Context) time.Duration {
	now := l.rt.cfg.Now()
	l.land(now)
	term := l.rt.Term()
	if l.reign != nil && l.reign.Term != term {
		l.end()
	}
	l.orphans = slices.DeleteFunc(l.orphans, func(f *flight) bool {
		o, known, _ := f.outcome()
		if known {
			f.Done(o)
		}
		return known
	})
	pause := l.resume.Sub(now)
	switch {
	case term == 0:
		return Idle
	case l.reign == nil && pause > 0:
		return pause
	case l.reign == nil:
		l.begin(ctx, term, now)
	}
	r := l.reign
	l.work.Turn(r.tick(now))
	if pause > 0 {
		return min(pause, TickEvery)
	}
	if r.flying == nil {
		if e := l.work.Next(); e != nil {
			r.flying = &flight{Entry: e}
		}
	}
	if r.flying != nil && r.flying.future == nil {
		r.flying.future = l.propose(r.flying.Data)
	}
	return l.work.Wait()
}

// land handles the outcome of the entry in flight, if it has one.
func (l *loop[R]) land(now time.Time) {
	if l.reign == nil || l.reign.flying == nil {
		return
	}
	f := l.reign.flying
	o, known, err := f.outcome()
	switch {
	case !known:
	case err == nil:
		l.reign.flying, o.Reigns = nil, true
		f.Done(o)
	case errors.Is(err, raftgroup.ErrBusy): // a leadership transfer is under way, and may still fail
		f.future, l.resume = nil, now.Add(l.rt.cfg.Pause)
	default:
		l.rt.cfg.Logger.Info("a log entry failed", "error", err)
		l.resume = now.Add(l.rt.cfg.Pause)
		l.end()
	}
}

func (l *loop[R]) begin(ctx context.Context, term uint64, now time.Time) {
	l.rt.cfg.Logger.Info("leading", "term", term)
	ctx, l.cancel = context.WithCancel(ctx)
	l.reign = &Reign{Term: term, now: now, wake: l.rt.notify}
	l.work = l.rt.cfg.Begin(ctx, l.reign)
}

// end ends the reign, without waiting for its entry.
func (l *loop[R]) end() {
	r := l.reign
	l.rt.mu.Lock()
	l.rt.withdrawLocked(r.Term)
	l.rt.wakeAt = 0
	l.rt.mu.Unlock()
	l.cancel()
	l.work.End()
	l.reign, l.work = nil, nil
	switch f := r.flying; {
	case f == nil:
	case f.future == nil:
		f.Done(Outcome{Code: wirepb.Code_NOT_LEADER})
	default:
		l.orphans = append(l.orphans, f)
	}
	l.rt.cfg.Logger.Info("no longer leading", "term", r.Term)
}

func (l *loop[R]) stop() {
	l.rt.mu.Lock()
	l.rt.closed = true
	l.rt.mu.Unlock()
	l.rt.Lead(0)
	if l.reign != nil {
		l.end()
	}
	for _, f := range l.orphans {
		o, known, _ := f.outcome()
		if !known {
			o.Code = wirepb.Code_OUTCOME_UNKNOWN
		}
		f.Done(o)
	}
}
