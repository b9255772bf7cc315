package admission

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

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
					within = 1500 * time.Millisecond
				}
				c.play(within, never)
				if n := c.count(seated, 500, wirepb.Code_OK); n != 500 {
					t.Errorf("%d of 500 seated players are back after %v", n, within)
				}
				if n := c.count(1, 3000, wirepb.Code_OK); engaged != nil && n > 1000 {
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

// hang sets all limits to safeLimit, and fills those of logins and joins with calls that stay unanswered for the duration hangs.
func (c *cluster) hang() {
	c.stall(game.Coordinator, hangs)
	for of := range c.pace.limits {
		c.pace.limits[of].start, c.pace.limits[of].size = safeLimit, safeLimit
	}
	c.arrive("auth.guest", 100_000, safeLimit)
	c.arrive("queue.join", 200_000, safeLimit)
	c.stall(game.Coordinator, 0)
	c.admitted = nil
}

func TestWaitsHaveALimit(t *testing.T) {
	run(t, func(t *testing.T, c *cluster) {
		c.hang()
		c.arrive("auth.guest", 0, 101) // the first call has no session id
		c.arrive("queue.join", 1001, 100)
		time.Sleep(loginWait * 5 / 4)
		if n := c.count(1, 100, wirepb.Code_SERVER_FULL); n == 0 || n == 100 {
			t.Errorf("%d of 100 logins are rejected halfway", n)
		}
		time.Sleep(joinWait*3/2 - loginWait*5/4)
		if c.count(0, 1, wirepb.Code_BUSY)+c.count(1, 100, wirepb.Code_SERVER_FULL)+c.count(1001, 100, wirepb.Code_BUSY) != 201 {
			t.Errorf("answers: %v", c.answers)
		}
		if s := c.Stats(); s != (Stats{Delayed: 201, Rejected: 201}) || len(c.admissions()) != 0 {
			t.Errorf("%+v, and %d were sent", s, len(c.admissions()))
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
		if c.count(1, 1, wirepb.Code_BUSY, wirepb.Code_OK) != 1 || c.admissions()[0].Session != 1 {
			t.Errorf("answers %v, admitted %v", c.answers[1], c.admissions())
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
