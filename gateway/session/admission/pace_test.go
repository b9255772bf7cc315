package admission

import (
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const ms = time.Millisecond

func TestACrowdAtAnEmptyCluster(t *testing.T) {
	for name, tc := range map[string]struct {
		speed, disk time.Duration
		joins       uint64
		within      time.Duration
	}{
		"one machine":       {1, 2 * ms, 2 * capacity, 2500 * ms},
		"ten times as fast": {10, ms, 10 * capacity, 1500 * ms},
		"slow disks":        {1, 50 * ms, 2 * capacity, 3000 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, c *cluster) {
				c.speed = tc.speed
				c.setDisks(tc.disk)
				c.arrive("queue.join", 1, tc.joins)
				time.Sleep(tc.within)
				answered, entries := c.count(1, tc.joins, wirepb.Code_OK), uint64(c.groups[game.Coordinator].entries)
				if answered != tc.joins || entries > tc.joins/100 {
					t.Errorf("%d of %d joins are answered, with %d log entries", answered, tc.joins, entries)
				}
			})
		})
	}
}

// A crowd is a burst of arrivals, here of joins. Without the gate, a move would wait behind all of them, which is seconds of work.
func TestACrowdHardlySlowsMoves(t *testing.T) {
	for name, tc := range map[string]struct {
		gates       int
		speed, disk time.Duration
		joins       uint64
		within, p99 time.Duration
	}{
		"one gateway":       {1, 1, 2 * ms, 3 * capacity, 4200 * ms, 50 * ms},
		"four gateways":     {4, 1, 2 * ms, 3 * capacity, 4200 * ms, 100 * ms},
		"ten times as fast": {1, 10, ms, 10 * capacity, 2000 * ms, 50 * ms},
		"slow disks":        {1, 1, 40 * ms, 2 * capacity, 5500 * ms, 150 * ms},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, c *cluster) {
				c.speed = tc.speed
				c.setDisks(tc.disk)
				c.addGates(tc.gates - 1)
				c.play(6*time.Second, never)
				calm := c.p99()
				c.arrive("queue.join", 1, tc.joins)
				took := c.play(time.Minute, c.drained)
				p99 := c.p99()
				if joined := c.count(1, tc.joins, wirepb.Code_OK); joined != tc.joins || took > tc.within || p99 > tc.p99 {
					t.Errorf("%d joined in %v; p99 is %v, and %v when calm", joined, took, p99, calm)
				}
			})
		})
	}
}

func TestALateGatewayGetsItsShare(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.addGates(1)
		c.play(6*time.Second, never)
		both := c.gates
		arriveAt := func(gate int, first uint64) {
			c.gates = both[gate : gate+1]
			c.arrive("queue.join", first, 3*capacity)
			c.gates = both
		}
		arriveAt(0, 1)
		c.play(time.Second, never)
		arriveAt(1, 100_000)
		c.play(time.Second, never)
		early, late := both[0].Stats().Waiting, both[1].Stats().Waiting
		c.play(2*time.Second, never)
		early, late = early-both[0].Stats().Waiting, late-both[1].Stats().Waiting
		if early > 3*late || late > 3*early {
			t.Errorf("the gateways admitted %d and %d joins", early, late)
		}
	})
}

// An unrelated fault that begins half a second into a burst of arrivals must not keep them from being admitted.
func TestTroubleDoesNotKeepACrowdOut(t *testing.T) {
	pause := func(c *cluster, first, last game.GroupID) {
		for _, by := range []time.Duration{2 * time.Second, 0} {
			for id := first; id <= last; id++ {
				c.stall(id, by)
			}
			c.play(by, never)
		}
	}
	for name, tc := range map[string]struct {
		trouble func(*cluster)
		within  time.Duration // time limit for admitting the remaining calls, once the function trouble has returned
	}{
		"a stalled shard":        {func(c *cluster) { c.stall(3, 2*time.Second) }, 2500 * ms},
		"a slow node":            {func(c *cluster) { c.stall(3, 200*ms); c.stall(4, 200*ms) }, 2500 * ms},
		"a new leader":           {func(c *cluster) { pause(c, game.Coordinator, game.Coordinator) }, 3000 * ms},
		"a stall of all groups":  {func(c *cluster) { pause(c, game.Coordinator, shards) }, 5000 * ms},
		"disks that become slow": {func(c *cluster) { c.setDisks(20 * ms) }, 16 * time.Second},
		"a slow database":        {func(c *cluster) { c.stall(game.Coordinator, 600*ms) }, 14 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, c *cluster) {
				c.play(6*time.Second, never)
				c.arrive("queue.join", 1, 2*capacity)
				c.play(500*ms, never)
				tc.trouble(c)
				took := c.play(time.Minute, c.drained)
				if took > tc.within {
					t.Errorf("took %v", took)
				}
			})
		})
	}
}

func TestTheNextCrowdStartsSlowly(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.arrive("queue.join", 1, capacity)
		time.Sleep(time.Second)
		for i, req := range c.admissions() {
			if req.Session != uint64(i+1) {
				t.Fatalf("session %d was admitted as number %d", req.Session, i+1)
			}
		}
		c.play(6*time.Second, never)
		c.arrive("queue.join", 10_000, capacity)
		c.play(time.Minute, c.drained)
		if p99 := c.p99(); p99 > 50*ms {
			t.Errorf("p99 is %v", p99)
		}
	})
}

func TestACalmClusterDelaysNobody(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		next := uint64(1)
		c.play(5*time.Second, func() bool {
			c.arrive("auth.guest", next, 1)
			c.arrive("queue.join", next+1, 1)
			next += 2
			return false
		})
		if s := c.Stats(); s != (Stats{}) {
			t.Errorf("%+v", s)
		}
	})
}

func TestLoginsThatHangDoNotBlockTheOthers(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.stall(game.Coordinator, hangs)
		c.arrive("auth.oidc", 1, 200)
		c.play(2*time.Second, never)
		c.stall(game.Coordinator, 0)
		c.arrive("auth.guest", 1000, 100)
		c.play(time.Second, never)
		if n := c.count(1000, 100, wirepb.Code_OK); n != 100 {
			t.Errorf("%d of 100 logins are answered", n)
		}
	})
}

// After five seconds in which moves take 10 ms, each case keeps one class of calls at its limit for five more, and checks that limit.
func TestWhereALimitSettles(t *testing.T) {
	for name, tc := range map[string]struct {
		of          class
		call, move  time.Duration
		succeeded   bool
		least, most float64
	}{
		"all is fast":                {join, ms, ms, true, maxLimit, maxLimit},
		"joins yield to moves":       {join, ms, time.Second, true, 8, 8},
		"logins yield to moves":      {login, ms, time.Second, true, 16, 16},
		"engaged players do not":     {engaged, ms, time.Second, true, maxLimit, maxLimit},
		"resumes queue for seconds":  {engaged, 4 * time.Second, ms, true, safeLimit, safeLimit + 30},
		"calls queue in the cluster": {join, time.Second, ms, true, safeLimit, safeLimit + 30},
		"calls fail at once":         {join, ms, ms, false, safeLimit, safeLimit + 30},
	} {
		p, now := newPace(), time.Duration(0)
		for ; now < 5*time.Second; now += period {
			p.moved(now, 1, 10*ms)
		}
		for ; now < 10*time.Second; now += period {
			p.moved(now, 1, tc.move)
			for p.hasRoom(now, tc.of) {
				p.admitted(tc.of)
			}
			for p.limits[tc.of].open > 0 {
				p.answered(now, tc.of, tc.call, tc.succeeded)
			}
		}
		if size := p.limits[tc.of].size; size < tc.least || size > tc.most {
			t.Errorf("%s: the limit is %v", name, size)
		}
	}
}

func TestSlowCallsDoNotRaiseALimitAtOnce(t *testing.T) {
	p := newPace()
	for p.hasRoom(0, join) {
		p.admitted(join)
	}
	p.answered(600*ms, join, 600*ms, true)
	p.adjust(700 * ms)
	if l := p.limits[join]; l.size > 2*l.start {
		t.Errorf("the limit is %v", l.size)
	}
}
