package admission

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// CPU costs in the model. A join also costs its share of creating a table, tableLag after it is answered.
const (
	entryCost, callCost, tableCost = 500 * time.Microsecond, 100 * time.Microsecond, 200 * time.Microsecond
	tableLag                       = 60 * time.Millisecond
	shards                         = 6
	// capacity is the joins a second that the model can take while its seated players move.
	capacity = 2900
)

// cluster models nodes that share one CPU, on synctest's clock. A Raft group has one entry in flight, and all calls that arrive
// meanwhile share the next one.
type cluster struct {
	*Gate   // the first of gates
	gates   []*Gate
	speed   time.Duration            // divides the CPU times
	engaged func(player uint64) bool // answers the gate's lookups; nil = they fail
	rand    *rand.Rand

	mu       sync.Mutex
	groups   [1 + shards]group
	idleFrom time.Time
	admitted []*linkpb.Request // logins and joins that have passed a gate
	moves    []time.Duration   // latencies of the answered moves
	answers  map[uint64][]wirepb.Code
}

type group struct {
	waiting []func()
	flying  bool
	entries int
	disk    time.Duration // disk latency of a commit
	stalled time.Duration // added to the answers of the calls that arrive now
}

type backend struct{ *cluster }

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
	g := &c.groups[game.TableID(req.Table).Shard()]
	stalled := g.stalled
	g.waiting = append(g.waiting, func() {
		if req.Method == "queue.join" {
			time.AfterFunc(tableLag, c.createTable)
		}
		if stalled > 0 {
			time.AfterFunc(stalled, func() { done(r) })
		} else {
			done(r)
		}
	})
	if !g.flying {
		g.flying = true
		time.AfterFunc(50*time.Microsecond, func() { c.commit(g) })
	}
}

// commit proposes the calls that wait at a group, and then the next ones.
func (c *cluster) commit(g *group) {
	c.mu.Lock()
	defer c.mu.Unlock()
	batch := g.waiting
	g.waiting, g.flying = nil, len(batch) > 0
	if !g.flying {
		return
	}
	g.entries++
	time.AfterFunc(c.workLocked(entryCost+time.Duration(len(batch))*callCost)+g.disk, func() {
		for _, answer := range batch {
			answer()
		}
		c.commit(g)
	})
}

func (c *cluster) createTable() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.workLocked(tableCost)
}

// workLocked queues work for the CPU, and returns how long it takes until that is done.
func (c *cluster) workLocked(cost time.Duration) time.Duration {
	if now := time.Now(); c.idleFrom.Before(now) {
		c.idleFrom = now
	}
	c.idleFrom = c.idleFrom.Add(cost / c.speed)
	return time.Until(c.idleFrom)
}

// stall delays the answers to a group's later calls.
func (c *cluster) stall(id game.GroupID, by time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.groups[id].stalled = by
}

func (c *cluster) setDisks(commit time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i := range c.groups {
		c.groups[i].disk = commit
	}
}

func (c *cluster) addGates(n int) {
	for range n {
		c.gates = append(c.gates, New(backend{c}))
		time.Sleep(3 * time.Millisecond) // stagger the times at which the gates adjust their limits
	}
}

// arrive makes one call for each of n sessions, spread over the gates. Session and player ids count up from first.
func (c *cluster) arrive(method string, first, n uint64) {
	for id := first; id < first+n; id++ {
		c.gates[id%uint64(len(c.gates))].Call(&linkpb.Request{Method: method, Session: id, Player: id}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.answers[id] = append(c.answers[id], r.Code)
		})
	}
}

// play makes 200 moves a second, at random shards and gates, until the condition holds or the time is over. It returns the time taken.
func (c *cluster) play(limit time.Duration, until func() bool) time.Duration {
	began := time.Now()
	for time.Since(began) < limit && !until() {
		sent, table := time.Now(), game.MakeTableID(game.GroupID(1+c.rand.IntN(shards)), 1)
		c.gates[c.rand.IntN(len(c.gates))].Call(&linkpb.Request{Method: wirepb.MethodTableMove, Table: uint64(table)}, wirepb.Scope_TABLE, func(*linkpb.Response) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.moves = append(c.moves, time.Since(sent))
		})
		time.Sleep(time.Duration(c.rand.ExpFloat64() * float64(5*time.Millisecond)))
	}
	return time.Since(began)
}

func never() bool { return false }

func (c *cluster) drained() bool {
	return !slices.ContainsFunc(c.gates, func(g *Gate) bool { return g.Stats().Waiting > 0 })
}

// p99 waits for the pending answers, and returns the 99th percentile of the move latencies since p99 was last called.
func (c *cluster) p99() time.Duration {
	time.Sleep(time.Second)
	c.mu.Lock()
	defer c.mu.Unlock()
	moves := c.moves
	c.moves = nil
	slices.Sort(moves)
	return moves[len(moves)*99/100]
}

// admissions returns the logins and joins that have reached the nodes, in order.
func (c *cluster) admissions() []*linkpb.Request {
	synctest.Wait()
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.Clone(c.admitted)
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

// run gives a test a cluster with one gate, and checks that nothing is left in the gates afterwards.
func run(t *testing.T, test func(*testing.T, *cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{speed: 1, rand: rand.New(rand.NewPCG(1, 1)), answers: map[uint64][]wirepb.Code{}}
		c.setDisks(2 * time.Millisecond)
		c.addGates(1)
		c.Gate = c.gates[0]
		test(t, c)
		time.Sleep(time.Hour)
		for _, g := range c.gates {
			for session := range uint64(2000) { // a rejected join keeps its place until its session ends
				g.Withdraw(session)
			}
			g.mu.Lock()
			for of := range classes {
				if open, places := g.pace.limits[of].open, g.lanes[of].Len(); open != 0 || places != 0 {
					t.Errorf("lane %d is left with %d open calls and %d places", of, open, places)
				}
			}
			if g.ticking || g.bytes != 0 || len(g.places) != 0 || len(g.lookup.unasked) != 0 {
				t.Errorf("left: ticking %v, %d bytes, %d places, %d resumes", g.ticking, g.bytes, len(g.places), len(g.lookup.unasked))
			}
			g.mu.Unlock()
		}
	})
}
