package swarm

import (
	"fmt"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/harness/outage"
)

// ending is how a seat's part in a round ended. A table has the highest of its seats'.
type ending uint8

const (
	playedOut ending = iota
	silent           // the wind-down ended, and the seat had received nothing for silentAfter
	inPlay           // the wind-down ended while the round was going on
	stuck            // the wind-down ended, and the seat had been waiting for the cluster for stuckAfter
	resigned         // see Swarm.Shed
)

const (
	stuckAfter = 5 * time.Second
	// silentAfter allows for the think times of another swarm's players.
	silentAfter = 30 * time.Second
)

// interruptedLocked returns the ending of a seat whose round the end of the wind-down has interrupted. The caller holds the seat's lock.
func (s *sitting) interruptedLocked(now time.Time) ending {
	var waited time.Duration
	s.watch.do(func(k *outage.Keeper) {
		if span, open := k.Open(now); open {
			waited = span.Length()
		}
	})
	switch {
	case s.s.cfg.Hurry || waited >= stuckAfter:
		return stuck
	case s.seat.AutoPlay && s.lane.mode.GetNoBots(): // nobody can move for the seat, so only timeouts advance the round
		return inPlay
	case s.thinking || s.turns.phaseEnd.After(now) || now.Sub(s.seat.heardAt) < silentAfter:
		return inPlay
	}
	return silent
}

// spared counts the rounds that the swarm itself has kept from their end. They violate no guarantee.
type spared struct {
	inPlay   int
	hands    int // unfinished hands of the rounds in play
	resigned int
}

// excuse takes the unfinished hands of a round that was still in play out of its audit's findings.
func (s *spared) excuse(r *audit.Result) {
	open := r.HandsUnfinished - r.RoundsVoided
	if open == 0 {
		return
	}
	s.inPlay++
	s.hands += open
	r.HandsUnfinished -= open
	if r.Clean() {
		r.Notes = nil
	}
}

func (s spared) notAudited() (not []string) {
	if s.inPlay > 0 {
		not = append(not, fmt.Sprintf("moves, events and results of %d rounds that were still in play at the end (needs a longer --grace)", s.inPlay))
	}
	if s.resigned > 0 {
		not = append(not, fmt.Sprintf("%d rounds that players resigned to lower the load", s.resigned))
	}
	return not
}
