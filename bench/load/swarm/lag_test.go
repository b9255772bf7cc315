package swarm

import (
	"testing"
	"time"

	"teahouse/bench/harness/outage"
	"teahouse/bench/report"
)

func TestLagOfAStall(t *testing.T) {
	p := newPlayer(new(Swarm), 0)
	m := &p.s.lag
	at := func(seconds float64) time.Time { return time.Unix(1000, 0).Add(time.Duration(seconds * 1e9)) }
	probe := func(from, to time.Time, read func(due time.Time) time.Time) {
		for due := from; due.Before(to); due = due.Add(probeEvery) {
			m.record(due, read(due))
		}
	}
	took := report.Millis{P50: 1, P90: 2, P99: 3}
	probe(at(0), at(10), func(due time.Time) time.Time { return due.Add(time.Millisecond) })
	if calm := (report.Phase{LagMS: m.end(&m.phase), MoveLatencyMS: took}); calm.Starved() || calm.LagMS.Max != 1 {
		t.Errorf("calm: %v", calm.LagMS)
	}
	probe(at(10), at(12), func(time.Time) time.Time { return at(12) })
	if first, next := m.end(&m.interval), m.end(&m.interval); first.Max < 1900 || next.Max != 0 {
		t.Errorf("the interval with the stall: %v, and the next: %v", first, next)
	}
	if stalled := (report.Phase{LagMS: m.end(&m.phase), MoveLatencyMS: took}); !stalled.Starved() || m.recent() != 2*time.Second || m.recent() != 0 {
		t.Errorf("stalled: %v", stalled.LagMS)
	}
	// The audit does not blame the cluster for a prompt that timed out while the load generator was stalled.
	if whole, part, none := p.out(at(0), at(20)), p.out(at(11), at(11.5)), p.out(at(13), at(20)); whole != 2*time.Second || part != time.Second/2 || none != 0 {
		t.Errorf("out for %v, %v and %v", whole, part, none)
	}
	p.watch.do(func(k *outage.Keeper) { k.Late(at(11), at(15)) })
	if both := p.out(at(0), at(20)); both != 5*time.Second {
		t.Errorf("a stall and an outage that overlaps it: out for %v", both)
	}
	p.watch.missed(at(14), at(17))
	if all, before := p.out(at(0), at(20)), p.out(at(0), at(10)); all != 7*time.Second || before != 0 {
		t.Errorf("with a late move that overlaps the outage: out for %v, and for %v before", all, before)
	}
}

func TestLagProbeRuns(t *testing.T) {
	var m lagMeter
	stop, err := m.start()
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	for deadline := time.Now().Add(time.Minute); m.recent() == 0; time.Sleep(probeEvery) {
		if time.Now().After(deadline) {
			t.Fatal("no sample")
		}
	}
}

// The generator stalls from 100 to 300 ms, and again from 400 ms on.
func TestClusterPartOfAWait(t *testing.T) {
	at := func(ms int) time.Time { return time.Unix(1000, 0).Add(time.Duration(ms) * time.Millisecond) }
	for name, c := range map[string]struct{ from, to, want int }{
		"before the stall":          {20, 80, 60},
		"read before the probe":     {60, 299, 40},
		"read after the probe":      {60, 302, 42},
		"answered after the stall":  {60, 350, 290},
		"wholly within the stall":   {150, 300, 0},
		"the probe is still unread": {370, 500, 30},
	} {
		s := new(Swarm)
		s.players = []*player{newPlayer(s, 0)}
		for due := at(0); due.Before(at(400)); due = due.Add(probeEvery) {
			read := due
			if !due.Before(at(100)) && due.Before(at(300)) {
				read = at(300)
			}
			s.lag.record(due, read)
		}
		s.players[0].watch.do(func(k *outage.Keeper) { k.Late(at(c.from), at(c.to)) })
		if whole, cluster, _ := s.recent(at(500)); whole != at(c.to).Sub(at(c.from)) || cluster.Milliseconds() != int64(c.want) {
			t.Errorf("%s: %v of %v, want %d ms", name, cluster, whole, c.want)
		}
	}
}
