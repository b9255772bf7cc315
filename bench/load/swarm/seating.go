package swarm

import (
	"sync/atomic"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// keptWaiting is the wait for a table from which a player counts as in line, even if the cluster has not said so.
const keptWaiting = 2 * time.Second

// seating times a player's wait for a table. A wait continues across refused joins and ended tickets.
type seating struct {
	since atomic.Pointer[time.Time] // time of the first join attempt; nil = the player is not waiting
	last  game.TableID              // the player's latest table
	first time.Duration             // time that the player has waited for its first table

	progress atomic.Pointer[wirepb.Progress] // the latest notice about this wait; nil = none
}

// begin starts timing a wait for a table, unless the player is already waiting.
func (s *seating) begin() { s.since.CompareAndSwap(nil, new(time.Now())) }

func (s *seating) end() { s.endAt(time.Now()) }

func (s *seating) endAt(at time.Time) {
	if s.last == 0 {
		waited, _ := s.waited(at)
		s.first += waited
	}
	s.since.Store(nil)
	s.progress.Store(nil)
}

// kept reports whether the player is kept waiting for a table, other than by a lack of opponents. Any goroutine may call it.
func (s *seating) kept(now time.Time, l *lane) bool {
	waited, waiting := s.waited(now)
	told := s.progress.Load()
	return waiting && (told.GetFull() || l.full(now) || waited >= keptWaiting && told.GetPeople() >= told.GetSeats())
}

// waited returns the length of the wait at a given time, and whether the player was waiting then. Any goroutine may call it.
func (s *seating) waited(at time.Time) (_ time.Duration, waiting bool) {
	since := s.since.Load()
	if since == nil || since.After(at) {
		return 0, false
	}
	return at.Sub(*since), true
}

// found ends the wait, because the player has been given a table.
func (p *player) found(id game.TableID) game.TableID {
	waited, _ := p.seating.waited(time.Now())
	p.s.meter.matched(p.lane, waited)
	p.seating.end()
	p.seating.last = id
	return id
}

// boundTo handles an AT_TABLE refusal, which says that the player is already seated at table id, and returns id. A new table ends the
// timed wait for a table. The player's previous table does not, because its round may be over; only a prompt there ends the wait.
func (p *player) boundTo(id game.TableID) game.TableID {
	if id == 0 || id == p.seating.last {
		return id
	}
	return p.found(id)
}

// countOpenWaits records the waits for a table or a hand that were open at the end of play, and the unfinished reconnects. Call it
// after the players have stopped.
func (s *Swarm) countOpenWaits(ended time.Time) {
	for _, p := range s.players {
		if waited, _ := p.seating.waited(ended); waited > 0 {
			s.meter.unmatched(p.lane, waited)
		}
		p.seating.endAt(ended)
		if !p.readySince.IsZero() && p.readySince.Before(ended) {
			s.meter.dealt(ended.Sub(p.readySince))
		}
		p.comeback.end(&s.meter, time.Now())
	}
}
