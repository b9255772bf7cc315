package samedb

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/internal/service"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

type write struct {
	node  string
	value int64
	at    time.Time
}

type database struct {
	writes  []write
	lag     time.Duration // reads see only older writes
	replica *database     // gets this one's writes
}

func (d *database) copy() *database { return &database{writes: slices.Clone(d.writes)} }

// cluster's lock guards its nodes and databases. A test's steps run under it, and wait releases it.
type cluster struct {
	t        *testing.T
	mu       sync.Mutex
	original *database
	nodes    map[string]*node // the members
}

type node struct {
	*cluster
	name   string
	db     *database // nil = it is unreachable
	behind bool
	old    bool // it runs release 0.8.0
	check  *Check
	stop   context.CancelFunc

	state  byte // '?' = calls wait for the verdict, '+' = they run, '-' = they fail, ' ' = the node does not check
	states string
	reason error
}

func (n *node) RaiseBeacon(_ context.Context, name string, least int64) (int64, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.db == nil {
		return 0, errors.New("unreachable")
	}
	for db := n.db; db != nil; db = db.replica {
		db.writes = append(db.writes, write{name, least, time.Now()})
	}
	return least, nil
}

func (n *node) Beacons(_ context.Context, names []string) (map[string]int64, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.db == nil {
		return nil, errors.New("unreachable")
	}
	values := make(map[string]int64)
	for _, w := range n.db.writes {
		if slices.Contains(names, w.node) && time.Since(w.at) >= n.db.lag {
			values[w.node] = w.value
		}
	}
	return values, nil
}

func (n *node) AwaitVerdict(time.Duration) {}
func (n *node) Location() string           { return "db" }

func (n *node) Suspend(reason error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.state, n.reason = '+', reason
	if reason != nil {
		n.state = '-'
	}
	if !strings.HasSuffix(n.states, string(n.state)) {
		n.states += string(n.state)
	}
}

func (n *node) ask(ctx context.Context, name string, req *linkpb.Request) (*linkpb.Response, error) {
	n.mu.Lock()
	old, check := n.nodes[name].old, n.nodes[name].check
	n.mu.Unlock()
	switch {
	case old:
		return &linkpb.Response{Code: wirepb.Code_UNKNOWN_METHOD}, nil
	case check == nil:
		return nil, errors.New("no link")
	}
	replies := make(chan *linkpb.Response, 1)
	service.Typed(check.Handle)(n.name, req, func(r *linkpb.Response) { replies <- r })
	select {
	case r := <-replies:
		return r, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (c *cluster) stop(names string) {
	for _, name := range strings.Split(names, "") {
		if n := c.nodes[name]; n.check != nil {
			n.stop()
			n.check, n.state = nil, ' '
		}
	}
}

// start restarts nodes on a database. Their names are single letters.
func (c *cluster) start(names string, db *database) {
	c.stop(names)
	c.wait(time.Millisecond)
	for _, name := range strings.Split(names, "") {
		n := c.nodes[name]
		n.db, n.state, n.states = db, '?', ""
		n.check = New(Config{
			Node: name, Store: n, Ask: n.ask, Logger: slog.New(slog.DiscardHandler),
			Members: func() []string { return slices.Sorted(maps.Keys(c.nodes)) },
			Behind: func() bool {
				c.mu.Lock()
				defer c.mu.Unlock()
				return n.behind
			},
		})
		ctx, stop := context.WithCancel(c.t.Context())
		n.stop = stop
		go n.check.Run(ctx)
	}
}

func (c *cluster) wait(d time.Duration) {
	c.mu.Unlock()
	defer c.mu.Lock()
	time.Sleep(d)
	synctest.Wait()
}

// want checks the nodes' states after a time.
func (c *cluster) want(after time.Duration, states string) {
	c.t.Helper()
	c.wait(after)
	var got []byte
	for _, name := range slices.Sorted(maps.Keys(c.nodes)) {
		got = append(got, c.nodes[name].state)
	}
	if string(got) != states {
		c.t.Errorf("after %v the states are %q, want %q", after, got, states)
	}
}

// wantHistory checks all states that nodes have had since their start.
func (c *cluster) wantHistory(names, states string) {
	c.t.Helper()
	for _, name := range strings.Split(names, "") {
		if got := c.nodes[name].states; got != states {
			c.t.Errorf("%s has had the states %q, want %q", name, got, states)
		}
	}
}

func TestCheck(t *testing.T) {
	const atOnce, soon, long = time.Millisecond, 7 * time.Second, time.Minute
	for name, s := range map[string]struct {
		members string
		play    func(*cluster)
	}{
		"one node moves freely": {"a", func(c *cluster) {
			c.start("a", c.original.copy())
			c.want(atOnce, "+")
		}},
		"a node starts on a fresh copy and goes back": {"abc", func(c *cluster) {
			c.start("b", c.original.copy())
			c.want(atOnce, "+-+")
			c.want(long, "+-+")
			c.wantHistory("b", "-")
			if reason := fmt.Sprint(c.nodes["b"].reason); !strings.HasSuffix(reason, "database of a, c") {
				c.t.Error(reason)
			}
			c.start("b", c.original)
			c.want(atOnce, "+++")
			c.wantHistory("ac", "+")
		}},
		"the address of a running node leads to a copy": {"abc", func(c *cluster) {
			c.nodes["b"].db = c.original.copy()
			c.want(soon, "+-+")
			c.nodes["b"].db = c.original
			c.want(soon, "+++")
			c.wantHistory("ac", "+")
		}},
		"in a tie the running node continues": {"ab", func(c *cluster) {
			c.start("a", c.original.copy())
			c.want(long, "-+")
			c.stop("b")
			c.want(long, "- ")
			c.start("b", c.original)
			c.want(long, "--")
			c.start("a", c.original)
			c.want(soon, "++")
		}},
		"in a tie of running nodes the one that has lost writes stops": {"ab", func(c *cluster) {
			c.nodes["b"].db, c.nodes["b"].behind = c.original.copy(), true
			c.want(long, "+-")
		}},
		"in a tie of running nodes not both continue": {"ab", func(c *cluster) {
			c.nodes["b"].db = c.original.copy()
			c.wait(long)
			if c.nodes["a"].state == '+' && c.nodes["b"].state == '+' {
				c.t.Error("both continue")
			}
		}},
		"a majority on a complete copy takes over": {"abc", func(c *cluster) {
			c.start("bc", c.original.copy())
			c.want(steadyFor-atOnce, "---")
			c.want(long, "-++")
		}},
		"a majority on an outdated copy waits for the operator": {"abc", func(c *cluster) {
			outdated := c.original.copy()
			c.start("b", outdated)
			c.stop("c")
			c.want(long, "+- ")
			c.nodes["c"].behind = true
			c.start("c", outdated)
			c.want(long, "---")
			c.wantHistory("bc", "-")
			c.nodes["c"].behind = false
			c.want(soon, "-++")
		}},
		"a node does not join a suspended one before it has heard the others": {"abc", func(c *cluster) {
			c.start("b", c.original.copy())
			c.want(soon, "+-+")
			c.stop("a")
			c.start("c", c.nodes["b"].db)
			c.want(time.Second, " --")
			c.want(soon, " ++")
		}},
		"a writable replica": {"abc", func(c *cluster) {
			c.original.replica = c.original.copy()
			c.start("b", c.original.replica)
			c.want(atOnce, "+-+")
			c.start("c", c.original.replica)
			c.want(long, "-++")
		}},
		"a failover that loses the latest writes": {"abc", func(c *cluster) {
			promoted := c.original.copy()
			c.wait(soon)
			for _, n := range c.nodes {
				n.db = nil
			}
			for _, n := range c.nodes {
				c.want(soon, "+++")
				n.db, n.behind = promoted, true
			}
			c.wait(long)
			c.wantHistory("abc", "+")
		}},
		"reads that always lag": {"abc", func(c *cluster) {
			c.original.lag = 1500 * time.Millisecond
			c.wait(long)
			c.wantHistory("abc", "+")
			c.original.lag = 20 * time.Second
			c.start("b", c.original)
			c.want(long, "+++")
		}},
		"a majority starts without the third node": {"abc", func(c *cluster) {
			c.stop("abc")
			c.start("a", c.original)
			c.want(long, "?  ")
			c.start("b", c.original)
			c.want(time.Second, "++ ")
		}},
		"nodes of an earlier release have no vote": {"abc", func(c *cluster) {
			c.stop("bc")
			c.nodes["b"].old, c.nodes["c"].old = true, true
			c.start("a", c.original)
			c.want(atOnce, "+  ")
			c.nodes["b"].old = false
			c.start("b", c.original.copy())
			c.want(long, "+- ")
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := &cluster{t: t, original: new(database), nodes: make(map[string]*node)}
				for _, name := range strings.Split(s.members, "") {
					c.nodes[name] = &node{cluster: c, name: name}
				}
				c.mu.Lock()
				defer c.mu.Unlock()
				c.start(s.members, c.original)
				c.want(10*time.Second+atOnce, strings.Repeat("+", len(s.members)))
				s.play(c)
			})
		})
	}
}
