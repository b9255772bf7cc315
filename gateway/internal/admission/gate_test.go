package admission

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// cluster is an Upstream with one CPU, which works off its calls in order. It runs on synctest's clock.
type cluster struct {
	*Gate
	work    map[string]time.Duration // CPU time of each method
	network time.Duration            // added to every answer
	engaged func(player uint64) bool // nil = release 0.4.0

	mu       sync.Mutex
	idleFrom time.Time
	admitted []*linkpb.Request // logins and joins
	moves    []time.Duration   // latencies
	answers  map[uint64][]wirepb.Code
	stalled  func(*linkpb.Request) time.Duration // extra delay
}

type backend struct{ *cluster }

func newCluster() *cluster {
	c := &cluster{
		work:    map[string]time.Duration{wirepb.MethodTableMove: 500 * time.Microsecond, "queue.join": time.Millisecond, wirepb.MethodAuthResume: 100 * time.Microsecond},
		network: 3 * time.Millisecond, answers: map[uint64][]wirepb.Code{},
		stalled: func(*linkpb.Request) time.Duration { return 0 },
	}
	c.Gate = New(backend{c})
	return c
}

func (c backend) Call(req *linkpb.Request, _ wirepb.Scope, done func(*linkpb.Response)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r := &linkpb.Response{}
	switch {
	case req.Method == link.MethodEngaged && c.engaged == nil:
		r.Code = wirepb.Code_UNKNOWN_METHOD
	case req.Method == link.MethodEngaged:
		m := &linkpb.Engaged{}
		if proto.Unmarshal(req.Payload, m) != nil || len(m.Players) > maxAsked {
			panic("a malformed question")
		}
		m.Players = slices.DeleteFunc(m.Players, func(id uint64) bool { return !c.engaged(id) })
		r.Payload, _ = proto.Marshal(m)
	case req.Method != wirepb.MethodTableMove:
		c.admitted = append(c.admitted, req)
	}
	if now := time.Now(); c.idleFrom.Before(now) {
		c.idleFrom = now
	}
	c.idleFrom = c.idleFrom.Add(c.work[req.Method])
	time.AfterFunc(time.Until(c.idleFrom)+c.network+c.stalled(req), func() { done(r) })
}

// arrive makes one call for each of n sessions, whose numbers are those of their players.
func (c *cluster) arrive(method string, first, n uint64) {
	for id := first; id < first+n; id++ {
		c.Call(&linkpb.Request{Method: method, Session: id, Player: id}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.answers[id] = append(c.answers[id], r.Code)
		})
	}
}

// play makes 200 moves a second, at 16 tables, until the condition holds or the time is over. It returns the time taken.
func (c *cluster) play(limit time.Duration, until func() bool) time.Duration {
	began := time.Now()
	tables := rand.New(rand.NewPCG(1, 1))
	for time.Since(began) < limit && !until() {
		sent := time.Now()
		c.Call(&linkpb.Request{Method: wirepb.MethodTableMove, Table: tables.Uint64N(16)}, wirepb.Scope_TABLE, func(*linkpb.Response) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.moves = append(c.moves, time.Since(sent))
		})
		time.Sleep(5*time.Millisecond + 7) // synctest runs timers of the same instant in random order
	}
	return time.Since(began)
}

func never() bool { return false }

func (c *cluster) drained() bool { return c.Stats().Waiting == 0 }

// p99 waits for all answers and returns that of the moves since its last call.
func (c *cluster) p99() time.Duration {
	time.Sleep(time.Second)
	c.mu.Lock()
	defer c.mu.Unlock()
	moves := c.moves
	c.moves = nil
	slices.Sort(moves)
	return moves[len(moves)*99/100]
}

// count returns how many of the sessions have had exactly these answers.
func (c *cluster) count(first, n uint64, codes ...wirepb.Code) (count uint64) {
	synctest.Wait()
	c.mu.Lock()
	defer c.mu.Unlock()
	for id := first; id < first+n; id++ {
		if slices.Equal(c.answers[id], codes) {
			count++
		}
	}
	return count
}

func (c *cluster) stall(delay func(*linkpb.Request) time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.stalled = delay
}

// run gives a test a cluster, and checks that nothing is left in the gate afterwards.
func run(t *testing.T, test func(*testing.T, *cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster()
		test(t, c)
		time.Sleep(time.Hour)
		g := c.Gate
		for session := range uint64(2000) { // a rejected join keeps its place until its session ends
			g.Withdraw(session)
		}
		g.mu.Lock()
		defer g.mu.Unlock()
		for class := range g.lanes {
			if lane := &g.lanes[class]; lane.open != 0 || lane.places.Len() != 0 {
				t.Errorf("lane %d is left with %d open calls and %d places", class, lane.open, lane.places.Len())
			}
		}
		if g.ticking || g.bytes != 0 || len(g.places) != 0 || len(g.lookup.unasked) != 0 {
			t.Errorf("left: ticking %v, %d bytes, %d places, %d resumes", g.ticking, g.bytes, len(g.places), len(g.lookup.unasked))
		}
	})
}

// The crowd is eight seconds of work, for which moves would otherwise wait.
func TestACrowdHardlySlowsMoves(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.network = 10 * time.Millisecond
		c.play(5*time.Second, never)
		calm := c.p99()
		c.arrive("queue.join", 1, 8000)
		took := c.play(time.Minute, c.drained)
		if crowded := c.p99(); crowded > 3*calm {
			t.Errorf("p99 is %v, and %v when calm", crowded, calm)
		}
		if joined := c.count(1, 8000, wirepb.Code_OK); joined != 8000 || took >= joinWait {
			t.Errorf("%d joined in %v", joined, took)
		}
		for i, req := range c.admitted {
			if req.Session != uint64(i+1) {
				t.Fatalf("session %d was admitted as number %d", req.Session, i+1)
			}
		}
	})
}

// A join is answered long before its table makes a move, so the first players of a crowd need protection from the rest.
func TestACrowdAtAnEmptyCluster(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.work["queue.join"] = 10 * time.Microsecond
		c.arrive("auth.guest", 20_001, 5000)
		time.Sleep(time.Second)
		if n := c.count(20_001, 5000, wirepb.Code_OK); n != 5000 {
			t.Errorf("%d of 5000 logins are answered after a second", n)
		}
		c.arrive("queue.join", 1, 5000)
		time.Sleep(time.Second)
		if n := c.count(1, 5000, wirepb.Code_OK); n < 1000 || n > 1500 {
			t.Errorf("%d of 5000 joins are answered after a second", n)
		}
		time.Sleep(joinWait / 2)
		if n := c.count(1, 5000, wirepb.Code_OK); n != 5000 {
			t.Errorf("%d of 5000 joins are answered in the end", n)
		}
	})
}

func TestACalmClusterDelaysNobody(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.arrive("auth.guest", 1, maxOpen) // nobody plays
		c.arrive("queue.join", 1001, maxOpen)
		time.Sleep(time.Second)
		next := uint64(2001)
		c.play(10*time.Second, func() bool {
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

// At startRate the crowd would take 25 s.
func TestAFastClusterAdmitsFast(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.work["queue.join"] = 10 * time.Microsecond
		c.play(time.Second, never)
		c.arrive("queue.join", 1, 10_000)
		if took := c.play(time.Minute, c.drained); took > 10*time.Second {
			t.Errorf("took %v", took)
		}
	})
}

// Slow moves that the crowd has not caused must not keep it out.
func TestSlownessWithAnotherCause(t *testing.T) {
	for name, delay := range map[string]func(*linkpb.Request) time.Duration{
		"a stalled shard": func(r *linkpb.Request) time.Duration {
			if r.Method == wirepb.MethodTableMove && r.Table == 3 {
				return 2 * time.Second
			}
			return 0
		},
		"slow disks": func(*linkpb.Request) time.Duration { return 40 * time.Millisecond },
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, c *cluster) {
				c.work["queue.join"] = 100 * time.Microsecond
				c.play(5*time.Second, never)
				c.stall(delay)
				c.arrive("queue.join", 1, 5000) // 50 s at minRate
				if took := c.play(time.Minute, c.drained); took >= joinWait {
					t.Errorf("took %v", took)
				}
			})
		})
	}
}

func TestEngagedPlayersResumeFirst(t *testing.T) {
	const lobby, seated = 10_001, 20_001
	for name, engaged := range map[string]func(uint64) bool{"this release": func(id uint64) bool { return id >= seated }, "0.4.0": nil} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, c *cluster) {
				c.engaged = engaged
				c.play(time.Second, never)
				c.arrive("queue.join", 1, 3000)
				c.arrive(wirepb.MethodAuthResume, lobby, 3000)
				c.arrive(wirepb.MethodAuthResume, seated, 500)
				within := 500 * time.Millisecond
				if engaged == nil {
					within = 3 * time.Second
				}
				c.play(within, never)
				if n := c.count(seated, 500, wirepb.Code_OK); n != 500 {
					t.Errorf("%d of 500 seated players are back after %v", n, within)
				}
				if n := c.count(1, 3000, wirepb.Code_OK); n > 1000 {
					t.Errorf("%d joins went before them", n)
				}
			})
		})
	}
}

func TestALoginDoesNotWaitForAllJoins(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.play(time.Second, never)
		c.arrive("queue.join", 1, 3000)
		c.arrive("auth.login", 5000, 1)
		c.arrive("table.attach", 5001, 1)
		c.play(200*time.Millisecond, never)
		if n := c.count(5000, 2, wirepb.Code_OK); n != 2 {
			t.Errorf("%d of the login and the attach are answered", n)
		}
	})
}

const hangs = time.Minute

// hang fills the windows with calls that are answered only after hangs.
func (c *cluster) hang() {
	c.stall(func(*linkpb.Request) time.Duration { return hangs })
	c.arrive("auth.guest", 100_000, maxOpen)
	c.arrive("queue.join", 200_000, maxOpen)
	c.stall(func(*linkpb.Request) time.Duration { return 0 })
	c.admitted = nil
}

func TestWaitsHaveALimit(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.hang()
		c.arrive("auth.guest", 0, 101) // the first is a call over HTTP
		c.arrive("queue.join", 1001, 100)
		time.Sleep(loginWait * 5 / 4)
		if n := c.count(1, 100, wirepb.Code_SERVER_FULL); n == 0 || n == 100 {
			t.Errorf("%d of 100 logins are rejected halfway", n)
		}
		time.Sleep(joinWait*3/2 - loginWait*5/4)
		if c.count(0, 1, wirepb.Code_BUSY)+c.count(1, 100, wirepb.Code_SERVER_FULL)+c.count(1001, 100, wirepb.Code_BUSY) != 201 {
			t.Errorf("answers: %v", c.answers)
		}
		if s := c.Stats(); s != (Stats{Delayed: 201, Rejected: 201}) || len(c.admitted) != 0 {
			t.Errorf("%+v, and %d were sent", s, len(c.admitted))
		}
	})
}

func TestARetryKeepsItsPlace(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.hang()
		time.Sleep(hangs - joinWait*3/2 - time.Second)
		c.arrive("queue.join", 1, 1)
		time.Sleep(joinWait - time.Second)
		c.arrive("queue.join", 2, 1)
		time.Sleep(joinWait/2 + time.Second + tick)
		c.arrive("queue.join", 1, 1)
		time.Sleep(3 * time.Second)
		if c.count(1, 1, wirepb.Code_BUSY, wirepb.Code_OK) != 1 || c.admitted[0].Session != 1 {
			t.Errorf("answers %v, admitted %v", c.answers[1], c.admitted)
		}
	})
}

func TestOnePlacePerSessionAndBoundedMemory(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.hang()
		c.arrive("queue.join", 1, 1)
		c.arrive("match.join", 1, 1)
		c.Withdraw(1)
		c.Withdraw(1)
		if c.count(1, 1, wirepb.Code_BUSY, wirepb.Code_BUSY) != 1 || !c.drained() {
			t.Errorf("answers: %v", c.answers)
		}
		payload := make([]byte, 64<<10)
		for id := range uint64(1000) {
			c.Call(&linkpb.Request{Method: "queue.join", Session: 2 + id, Payload: payload}, wirepb.Scope_CLUSTER, func(*linkpb.Response) {})
		}
		if s := c.Stats(); s.Waiting != maxBytes/(len(payload)+callBytes) {
			t.Errorf("%+v", s)
		}
	})
}
