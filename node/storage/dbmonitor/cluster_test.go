package dbmonitor

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/runtime/service"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

var errDown = errors.New("down")

type database struct {
	location string
	birth    store.Birth
	accepted int64
	stamps   map[string]int64
	beacons  map[string]int64
	replica  *database // gets this one's writes

	down, readOnly, hangs bool
}

// copy returns a copy at another location.
func (d *database) copy() *database {
	c := d.dump()
	c.location += "-copy"
	return c
}

// dump returns a copy that a node finds at the original's location.
func (d *database) dump() *database {
	return &database{location: d.location, birth: d.birth, accepted: d.accepted, stamps: maps.Clone(d.stamps), beacons: maps.Clone(d.beacons)}
}

func (d *database) acceptLoss() { d.accepted = time.Now().UnixMilli() }

func (d *database) evidence() gormstore.Evidence {
	e := gormstore.Evidence{
		CreatedMs: d.birth.Created.UnixMilli(), Log: d.birth.Log, AcceptedMs: d.accepted, Stamps: maps.Clone(d.stamps), Beacons: maps.Clone(d.beacons),
	}
	for disk, ms := range d.stamps {
		if ms > e.Newest.Ms {
			e.Newest = gormstore.Stamp{Disk: disk, Ms: ms}
		}
	}
	return e
}

// cluster's lock guards its nodes and databases. Nobody holds it while calling a Monitor.
type cluster struct {
	t        *testing.T
	mu       sync.Mutex
	original *database
	nodes    map[string]*node // the members; their names are single letters
}

// node is the Store of its Monitor.
type node struct {
	*cluster
	name, disk, data string
	db               *database
	monitor          *Monitor
	stop             func()
	proofs           atomic.Int64 // how often it has begun to use its database since its start
}

// Write takes the node's log.
func (n *node) Write(line []byte) (int, error) {
	n.proofs.Add(int64(strings.Count(string(line), "this node uses its database")))
	return len(line), nil
}

// withCluster calls f once all members use the original database.
func withCluster(t *testing.T, members string, f func(*cluster)) {
	synctest.Test(t, func(t *testing.T) {
		original := &database{location: "mysql://db", birth: store.Birth{Created: time.Now()}, stamps: map[string]int64{}, beacons: map[string]int64{}}
		c := &cluster{t: t, original: original, nodes: make(map[string]*node)}
		for name := range strings.SplitSeq(members, "") {
			c.nodes[name] = &node{cluster: c, name: name, disk: name, data: t.TempDir()}
		}
		defer c.stop(members)
		c.start(members, original)
		c.want(10*time.Second+atOnce, strings.Repeat("+", len(members)))
		f(c)
	})
}

// change alters nodes or databases.
func (c *cluster) change(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
}

// point makes the address of running nodes lead to a database.
func (c *cluster) point(names string, db *database) {
	for name := range strings.SplitSeq(names, "") {
		c.change(func() { c.nodes[name].db = db })
	}
}

func (n *node) reach(ctx context.Context) (*database, error) {
	n.mu.Lock()
	db, down, hangs := n.db, n.db.down, n.db.hangs
	n.mu.Unlock()
	if hangs {
		retry.Sleep(ctx, time.Minute)
	}
	if down || hangs {
		return nil, errDown
	}
	return db, nil
}

func (n *node) Inspect(ctx context.Context, _ gormstore.Inquiry) (e gormstore.Evidence, err error) {
	db, err := n.reach(ctx)
	if err == nil {
		n.change(func() { e = db.evidence() })
	}
	return e, err
}

func (n *node) InspectPrimary(ctx context.Context, q gormstore.Inquiry) (gormstore.Evidence, error) {
	e, err := n.Inspect(ctx, q)
	n.change(func() {
		if n.db.readOnly {
			err = errDown
		}
	})
	return e, err
}

func (n *node) Attest(ctx context.Context, q gormstore.Inquiry, decide func(gormstore.Evidence) gormstore.Attestation) error {
	e, err := n.InspectPrimary(ctx, q)
	if err != nil {
		return err
	}
	a := decide(e)
	n.change(func() {
		for db := n.db; db != nil && a.Beacon != 0; db = db.replica {
			db.beacons[a.Node] = a.Beacon
			if a.Stamp.Ms != 0 {
				db.stamps[a.Stamp.Disk] = a.Stamp.Ms
			}
		}
	})
	return nil
}

func (n *node) Location() (location string) {
	n.change(func() { location = n.db.location })
	return location
}

func (n *node) Shared() bool                             { return strings.HasPrefix(n.Location(), "mysql") }
func (n *node) Probe(context.Context) (time.Time, error) { return time.Now(), nil }
func (n *node) Diagnose(error) (string, error)           { return "", nil }
func (n *node) Unwritable() (time.Time, error)           { return time.Time{}, nil }
func (n *node) SetGuard(gormstore.Guard)                 {}
func (n *node) Redial()                                  {}

func (n *node) ask(ctx context.Context, name string, req *linkpb.Request) (*linkpb.Response, error) {
	n.mu.Lock()
	peer := n.nodes[name].monitor
	n.mu.Unlock()
	if peer == nil {
		return nil, errors.New("no link")
	}
	replies := make(chan *linkpb.Response, 1)
	service.Typed(peer.Handle)(n.name, req, func(r *linkpb.Response) { replies <- r })
	select {
	case r := <-replies:
		return r, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (c *cluster) stop(names string) {
	for name := range strings.SplitSeq(names, "") {
		if n := c.nodes[name]; n.monitor != nil {
			c.change(func() { n.monitor = nil })
			n.stop()
		}
	}
	time.Sleep(atOnce)
}

func (n *node) config(store Store) Config {
	return Config{
		Node: n.name, Disk: n.disk, Birth: n.db.birth, Store: store, Ask: n.ask, Logger: slog.New(slog.NewTextHandler(n, nil)),
		Members:     func() []string { return slices.Sorted(maps.Keys(n.nodes)) },
		Settlements: func() (time.Time, error) { return time.Time{}, nil }, Paused: func(time.Duration) time.Duration { return 0 },
	}
}

// open restarts a node on a database, up to Open.
func (c *cluster) open(name string, db *database) (*Monitor, error) {
	c.stop(name)
	c.point(name, db)
	n := c.nodes[name]
	n.proofs.Store(0)
	record, err := Load(n.data)
	if err != nil {
		return nil, err
	}
	return Open(c.t.Context(), record, n.config(n))
}

// start restarts nodes on a database.
func (c *cluster) start(names string, db *database) {
	c.t.Helper()
	c.stop(names)
	for name := range strings.SplitSeq(names, "") {
		m, err := c.open(name, db)
		if err != nil {
			c.t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(c.t.Context())
		var running sync.WaitGroup
		c.change(func() { c.nodes[name].monitor, c.nodes[name].stop = m, func() { cancel(); running.Wait() } })
		running.Go(func() { m.Run(ctx) })
	}
}

// write has a node write, and gives the others time to see its stamp.
func (c *cluster) write(name string) {
	c.nodes[name].monitor.Wrote()
	time.Sleep(2 * roundEvery)
}

// states has a letter for each node: + = it uses its database, a space = it does not run, else the first of its problem.
func (c *cluster) states() (states string) {
	synctest.Wait()
	for _, name := range slices.Sorted(maps.Keys(c.nodes)) {
		m := c.nodes[name].monitor
		if m == nil {
			states += " "
			continue
		}
		m.mu.Lock()
		states += (m.verdict.problem + "+")[:1]
		m.mu.Unlock()
	}
	return states
}

// want checks the states after a time.
func (c *cluster) want(after time.Duration, states string) {
	c.t.Helper()
	time.Sleep(after)
	if got := c.states(); got != states {
		c.t.Errorf("after %v the states are %q, want %q", after, got, states)
	}
}

// wantProofs checks how often nodes have begun to use their database since their start.
func (c *cluster) wantProofs(names string, want int64) {
	c.t.Helper()
	for name := range strings.SplitSeq(names, "") {
		if got := c.nodes[name].proofs.Load(); got != want {
			c.t.Errorf("%s has begun to use its database %d times, want %d", name, got, want)
		}
	}
}
