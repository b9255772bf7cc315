package find

import (
	"testing"
	"testing/synctest"
	"time"

	"teahouse/bench/report"
)

// endless is a swarm whose rounds never end, so players leave only by resigning.
type endless struct{ wanted, present int }

func (e *endless) Resize(players int) { e.wanted = players }
func (e *endless) Shed()              { e.present = e.wanted }
func (e *endless) Measure() (i report.Interval) {
	i.Wanted, i.Players, i.DurationS = e.wanted, e.present, 1
	return i
}

func TestLoadFallsWithoutWaitingForRounds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		players := &endless{wanted: 100, present: 100}
		r := &swarmRig{population: players}
		s := search{rig: r}
		if err := s.reach(t.Context(), 40); err != nil || players.present != 40 {
			t.Errorf("%d players are left: %v", players.present, err)
		}
		began := time.Now()
		r.leave(t.Context(), time.Minute)
		if took := time.Since(began); players.present != 0 || took < time.Minute {
			t.Errorf("%d players are left after %v, want none after a minute", players.present, took)
		}
	})
}
