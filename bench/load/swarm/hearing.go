package swarm

import (
	"sync"
	"sync/atomic"
	"time"

	"teahouse/bench/harness/outage"
	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// watch tracks a player's outages.
type watch struct {
	mu   sync.Mutex
	kept outage.Keeper
	late []report.Period // periods in which the load generator was late with a move; see missed
	due  atomic.Uint32   // bits of the samplers that have not seen the latest change
}

// Bits for watch.due, one for each reader that periodically samples all players' outages.
const (
	timelineSampler uint32 = 1 << iota
	progressSampler
)

// sample calls f unless nothing has happened since this sampler's last call, so that idle players cost nearly nothing. f
// reports whether an outage is open.
func (w *watch) sample(sampler uint32, f func(*outage.Keeper) (open bool)) {
	if w.due.Load()&sampler == 0 {
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if !f(&w.kept) {
		w.due.And(^sampler)
	}
}

func (w *watch) do(f func(*outage.Keeper)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	f(&w.kept)
	w.due.Store(timelineSampler | progressSampler)
}

// maxMissed limits the missed moves kept per player; the oldest are dropped.
const maxMissed = 64

// missed records that the load generator sent a move late, and that it was refused. This is tracked per player, because one player
// can be delayed for longer than lagMeter shows.
func (w *watch) missed(due, refused time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.late = append(w.late[max(0, len(w.late)+1-maxMissed):], report.Period{From: due, To: refused})
}

// out returns how much of the time between two moments the player was cut off, or late with a move.
func (w *watch) out(from, to time.Time) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	return heldUp(w.late, from, to, w.kept.Out)
}

// hearing tracks which events each player has received at the running tables.
type hearing struct {
	mu   sync.Mutex
	open map[game.TableID]*heard
}

// heard tracks which events each player has received at one table.
type heard struct {
	mu    sync.Mutex
	table *outage.Table
}

func (h *hearing) at(id game.TableID) *heard {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.open == nil {
		h.open = make(map[game.TableID]*heard)
	}
	t := h.open[id]
	if t == nil {
		t = &heard{table: outage.NewTable()}
		h.open[id] = t
	}
	return t
}

// left removes a player, and forgets the table once the swarm's last player has left.
func (h *hearing) left(id game.TableID, player game.PlayerID) {
	t := h.at(id)
	t.mu.Lock()
	n := t.table.Left(player)
	t.mu.Unlock()
	if n == 0 {
		h.mu.Lock()
		defer h.mu.Unlock()
		delete(h.open, id)
	}
}

func (t *heard) push(s *Swarm, player game.PlayerID, p *wirepb.Push, now time.Time) (since time.Time, late bool) {
	if t == nil {
		return since, false
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.table.Heard(player, p, func(id game.PlayerID) bool { return s.ours.get(id) != nil }, now)
}

// owed returns since when each player has lacked an event that others at the table have received.
func (s *Swarm) owed() map[*player]time.Time {
	h := &s.hearing
	h.mu.Lock()
	tables := make([]*heard, 0, len(h.open))
	for _, t := range h.open {
		tables = append(tables, t)
	}
	h.mu.Unlock()
	owed := make(map[*player]time.Time)
	for _, t := range tables {
		t.mu.Lock()
		t.table.Owed(func(id game.PlayerID, since time.Time) {
			p := s.ours.get(id)
			if old, in := owed[p]; !in || since.Before(old) {
				owed[p] = since
			}
		})
		t.mu.Unlock()
	}
	return owed
}

// felt is the shortest outage that a player is assumed to notice.
const felt = time.Second

// reading is a method of outage.Keeper that returns the longest outage of some period.
type reading func(*outage.Keeper, time.Time) outage.Span

// read returns a player's longest outage and the open one. owed is zero unless the player lacks an event.
func (longestOf reading) read(k *outage.Keeper, owed, now time.Time) (longest, open outage.Span) {
	if !owed.IsZero() {
		open = k.Clip(outage.Span{From: owed, To: now, Cause: outage.Unheard})
	}
	if lasts, in := k.Open(now); in && lasts.Length() >= open.Length() {
		open = lasts
	}
	longest = longestOf(k, now)
	if open.Length() > longest.Length() {
		longest = open
	}
	return longest, open
}

// standing returns the longest outage since Swarm.Lap, and the number of players in an ongoing outage of at least 1 s (felt) or at a
// table without a leader.
func (s *Swarm) standing(now time.Time) (longest time.Duration, out int) {
	s.lap.Lock()
	defer s.lap.Unlock()
	owed := s.owed()
	for p := range owed {
		p.watch.due.Or(progressSampler)
	}
	for _, p := range s.players {
		isOut := p.leaderless.Load() // even if the player has sent nothing, as during another's turn
		p.watch.sample(progressSampler, func(k *outage.Keeper) bool {
			span, open := reading((*outage.Keeper).Longest).read(k, owed[p], now)
			s.lap.longest = max(s.lap.longest, span.Length())
			isOut = isOut || open.Length() >= felt
			return open.Cause != outage.None
		})
		if isOut {
			out++
		}
	}
	return s.lap.longest, out
}

// newLap applies reset to every player's outages.
func (s *Swarm) newLap(reset func(*outage.Keeper)) {
	s.lap.Lock()
	defer s.lap.Unlock()
	s.lap.longest = 0
	for _, p := range s.players {
		p.watch.do(reset)
	}
}

// outages summarizes all players' outages. It also returns the distribution of each player's longest.
func (s *Swarm) outages(now time.Time, longestOf reading) (r report.Outages, each *report.Latency) {
	each = new(report.Latency)
	var longest outage.Span
	owed := s.owed()
	for _, p := range s.players {
		if p.absent.Load() {
			continue
		}
		var span, open outage.Span
		p.watch.do(func(k *outage.Keeper) { span, open = longestOf.read(k, owed[p], now) })
		each.Record(span.Length())
		if span.Length() > longest.Length() {
			longest = span
		}
		if span.Length() >= felt {
			r.Felt++
		}
		if open.Length() >= felt {
			r.Open++
		}
	}
	r.LongestMS, r.Cause = float64(longest.Length().Microseconds())/1000, longest.Cause.String()
	r.ByPlayerMS = each.Millis()
	return r, each
}

// LongestOutage returns the longest time for which a player could not act or receive events, including an
// ongoing outage. See package outage.
func (s *Swarm) LongestOutage() time.Duration {
	r, _ := s.outages(time.Now(), (*outage.Keeper).Longest)
	return fromMillis(r.LongestMS)
}
