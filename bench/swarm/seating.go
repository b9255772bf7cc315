package swarm

import (
	"time"

	"teahouse/pkg/game"
)

// seating times a player's wait for a table. A wait continues across refused joins and ended tickets.
type seating struct {
	since time.Time    // time of the first join attempt; zero = the player is not waiting
	last  game.TableID // the player's latest table
}

// begin starts timing a wait for a table, unless the player is already waiting.
func (s *seating) begin() {
	if s.since.IsZero() {
		s.since = time.Now()
	}
}

// found ends the wait, because the player has been given a table.
func (p *player) found(id game.TableID) game.TableID {
	p.s.meter.matched(time.Since(p.seating.since))
	p.seating = seating{last: id}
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
	open := func(since time.Time) bool { return !since.IsZero() && since.Before(ended) }
	for _, p := range s.players {
		if open(p.seating.since) {
			s.meter.unmatched(ended.Sub(p.seating.since))
		}
		if open(p.readySince) {
			s.meter.dealt(ended.Sub(p.readySince))
		}
		p.comeback.end(&s.meter, time.Now())
	}
}
