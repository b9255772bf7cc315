package queue

import (
	"context"
	"time"

	"teahouse/bench/audit/history"
	"teahouse/bench/harness/outage"
	"teahouse/bench/report"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func (p *player) watch(f func(*outage.Keeper, time.Time)) {
	now := time.Now()
	p.mu.Lock()
	defer p.mu.Unlock()
	f(&p.kept, now)
}

func (p *player) sent(e *wirepb.Envelope) {
	p.watch(func(k *outage.Keeper, now time.Time) { k.Sent(e, now) })
}

func (p *player) forget(now time.Time) {
	p.watch(func(k *outage.Keeper, _ time.Time) { k.Forget(now) })
}

// excuseLocked ends the open waits at the start of a deliberate absence, which is no outage. The caller holds p.mu.
func (p *player) excuseLocked(left time.Time) {
	p.earlier = p.longestLocked(left)
	p.kept = outage.Keeper{}
}

// longestLocked returns the player's longest outage in the whole run. The caller holds p.mu.
func (p *player) longestLocked(now time.Time) outage.Span {
	if span := p.kept.Longest(now); span.Length() > p.earlier.Length() {
		return span
	}
	return p.earlier
}

// felt is the shortest outage that counts as noticeable.
const felt = time.Second

// outages computes the players' outages at the end of the run. If a player learned of a table later than the first of its
// players, the delay counts as an outage. The history check reports a player that never learned of it.
func (b *Bench) outages(s *Summary, now time.Time) {
	first := make(map[game.TableID]int64)
	for _, p := range b.players {
		for _, o := range p.history() {
			if at, in := first[o.Table]; o.Table != 0 && o.Kind == history.Told && (!in || o.Return < at) {
				first[o.Table] = o.Return
			}
		}
	}
	var each report.Latency
	var longest outage.Span
	for _, p := range b.players {
		ops := p.history()
		p.watch(func(k *outage.Keeper, _ time.Time) {
			for _, o := range ops {
				if at, in := first[o.Table]; in && o.Kind == history.Told {
					k.Late(b.began.Add(time.Duration(at)), b.began.Add(time.Duration(o.Return)))
					break // later notices only repeat the first
				}
			}
			span := p.longestLocked(now)
			each.Record(span.Length())
			if span.Length() > longest.Length() {
				longest = span
			}
			if span.Length() >= felt {
				s.Outages.Felt++
			}
			if open, lasts := k.Open(now); lasts && open.Length() >= felt {
				s.Outages.Open++
			}
		})
	}
	s.Outages.LongestMS, s.Outages.Cause = float64(longest.Length().Microseconds())/1000, longest.Cause.String()
	s.Outages.ByPlayerMS, s.LongestOutageMS = each.Millis(), s.Outages.LongestMS
}

// openLoop returns the figures of Config.Rate at the end of the run, or nil without a rate.
func (b *Bench) openLoop(began, now time.Time) *report.OpenLoop {
	if b.rate == nil {
		return nil
	}
	scheduled := b.cfg.Duration
	select {
	case <-b.stopped:
		scheduled = min(scheduled, now.Sub(began))
	default:
	}
	missing := b.rate.Missing(began.Add(scheduled))
	b.mu.Lock()
	defer b.mu.Unlock()
	b.due.RecordBacklog(missing, b.cfg.Rate)
	return &report.OpenLoop{Rate: b.cfg.Rate, LatencyMS: b.due.Millis(), Missing: missing}
}

// turn waits for the next scheduled join of an open loop. ok is false once joining has ended.
func (p *player) turn(open context.Context) (due time.Time, ok bool) {
	if p.b.rate == nil {
		return due, true
	}
	due = p.b.rate.Take(time.Now())
	retry.Sleep(open, time.Until(due))
	return due, open.Err() == nil
}

// joined records a join's latency from its scheduled time. It does nothing if due is zero.
func (b *Bench) joined(due time.Time) {
	if due.IsZero() {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.due.Record(time.Since(due))
}
