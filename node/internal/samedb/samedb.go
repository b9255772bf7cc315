// Package samedb checks that the nodes use one database, and not copies of it, as after a move to another server node by node.
//
//	check := samedb.New(cfg) // from here on, the store's calls wait for the first verdict
//	go check.Run(ctx)
//	// serve cluster.beacon with check.Handle
//
// In each round a node raises its beacon, a number in the database, and asks the other members whether they can read it. Two nodes
// share a database if each reads the other's beacon. A node whose side loses the vote suspends its store, and resumes it when that
// changes; see verdict.go. A node that cannot use its database, or runs release 0.8.0 or earlier, has no vote. Nothing is stored on
// the node, so no verdict outlasts its cause.
//
// Package watermark notices a database that all nodes share but that has lost writes. Only node/host imports this package.
package samedb

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/internal/service"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/phase"
	"teahouse/pkg/wire/wirepb"
)

const (
	// The pause between rounds: normally, without a confirmed database, and while calls wait for the first verdict.
	roundEvery, doubtEvery, startEvery = 2 * time.Second, 500 * time.Millisecond, 100 * time.Millisecond
	// startWithin limits how long calls wait for the first verdict. A node that reaches too few members then uses its database.
	startWithin = 4 * time.Second
	// writeWithin limits a beacon's write whatever --db-timeout allows, so that one that hangs is soon reported.
	writeWithin = 5 * time.Second
	askWithin   = 3 * time.Second
	// sightingLasts is how long a peer's last beacon counts. A peer that cannot write sends none.
	sightingLasts = 2*roundEvery + askWithin
	// maxQueries limits the peers' queries that wait for a read.
	maxQueries = 256
)

// Store is the database; see gormstore.Store.
type Store interface {
	RaiseBeacon(ctx context.Context, node string, least int64) (int64, error)
	Beacons(ctx context.Context, nodes []string) (map[string]int64, error)
	AwaitVerdict(period time.Duration)
	Suspend(reason error)
	Location() string
}

// Config connects a Check to its node. All fields are required.
type Config struct {
	Node    string
	Store   Store
	Members func() []string // all members, with this node once it has joined
	Ask     func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error)
	Behind  func() bool // whether the database has lost writes of this node
	Logger  *slog.Logger
}

// Check is one node's part in the comparison. Handle may be called during Run.
type Check struct {
	cfg     Config
	queries chan service.Call[linkpb.Beacon]

	// owned by Run
	started     time.Time
	first, last int64 // this process's beacons

	mu        sync.Mutex
	judge     judge
	sightings map[string]sighting // by peer
}

// New makes the store's calls wait for the first verdict of Run.
func New(cfg Config) *Check {
	cfg.Store.AwaitVerdict(startWithin)
	return &Check{cfg: cfg, queries: make(chan service.Call[linkpb.Beacon], maxQueries), sightings: make(map[string]sighting)}
}

// Run works until ctx ends, and returns nil.
func (c *Check) Run(ctx context.Context) error {
	c.started = time.Now()
	c.cfg.Store.AwaitVerdict(startWithin) // again, because the node may have taken long to open its log
	var answering sync.WaitGroup
	defer answering.Wait()
	answering.Go(func() { c.answer(ctx) })
	for {
		c.round(ctx)
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(c.pause()):
		}
	}
}

func (c *Check) pause() time.Duration {
	switch standing := c.own().standing; {
	case standing == confirmed:
		return roundEvery
	case standing == undecided && time.Since(c.started) < startWithin:
		return startEvery
	}
	return doubtEvery
}

func (c *Check) own() vote {
	behind := c.cfg.Behind()
	c.mu.Lock()
	defer c.mu.Unlock()
	return vote{c.cfg.Node, c.judge.standing, behind}
}

// round ignores a database error, which the store itself reports.
func (c *Check) round(ctx context.Context) {
	writing, cancel := context.WithTimeout(ctx, writeWithin)
	defer cancel()
	value, err := c.cfg.Store.RaiseBeacon(writing, c.cfg.Node, max(c.last+1, time.Now().UnixMilli()))
	if err != nil {
		return
	}
	c.first, c.last = cmp.Or(c.first, value), value
	members := c.cfg.Members()
	if !slices.Contains(members, c.cfg.Node) {
		return
	}
	peers := slices.DeleteFunc(members, func(name string) bool { return name == c.cfg.Node })
	responses := c.ask(ctx, peers)
	if ctx.Err() == nil {
		c.conclude(c.count(peers, responses))
	}
}

// ask returns each peer's response, or nil.
func (c *Check) ask(ctx context.Context, peers []string) []*linkpb.Response {
	ctx, cancel := context.WithTimeout(ctx, askWithin)
	defer cancel()
	payload, _ := proto.Marshal(&linkpb.Beacon{Value: c.last, First: c.first}) // cannot fail: it holds only numbers
	responses := make([]*linkpb.Response, len(peers))
	var asking sync.WaitGroup
	for i, peer := range peers {
		asking.Go(func() {
			if r, err := c.cfg.Ask(ctx, peer, &linkpb.Request{Method: link.MethodBeacon, Payload: payload}); err == nil {
				responses[i] = r
			}
		})
	}
	asking.Wait()
	return responses
}

func (c *Check) count(peers []string, responses []*linkpb.Response) poll {
	p := poll{same: side{c.own()}}
	for i, r := range responses {
		reply := new(linkpb.BeaconReply)
		switch {
		case r.GetCode() == wirepb.Code_UNKNOWN_METHOD:
		case r == nil, r.Code != wirepb.Code_OK, proto.Unmarshal(r.Payload, reply) != nil:
			p.silent++
		case reply.Seen && !c.misses(peers[i]):
			p.same = append(p.same, voteOf(peers[i], reply))
		default:
			p.other = append(p.other, voteOf(peers[i], reply))
		}
	}
	return p
}

func voteOf(node string, r *linkpb.BeaconReply) vote {
	v := vote{node: node, behind: r.Behind}
	switch {
	case r.Confirmed:
		v.standing = confirmed
	case r.Suspended:
		v.standing = suspended
	}
	return v
}

// misses reports whether this node's database lacks a peer's writes. The peer may still see this node's, on a writable replica.
func (c *Check) misses(peer string) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.sightings[peer]
	return !s.seen && time.Since(s.at) < sightingLasts
}

func (c *Check) conclude(p poll) {
	c.mu.Lock()
	before := c.judge.standing
	c.judge.decide(p, time.Now())
	now := c.judge.standing
	c.mu.Unlock()
	switch now {
	case confirmed:
		c.cfg.Store.Suspend(nil)
		if before == suspended {
			c.cfg.Logger.Info("this node uses its database again")
		}
	case suspended:
		reason := c.describe(p)
		c.cfg.Store.Suspend(reason)
		if before != suspended {
			c.cfg.Logger.Error("the nodes use different databases; this node has stopped using its own", "problem", reason)
		}
	}
}

func (c *Check) describe(p poll) error {
	others := strings.Join(p.other.names(), ", ")
	if others == "" {
		others = "nodes that do not answer now"
	}
	return fmt.Errorf("%s is not the database of %s", c.cfg.Store.Location(), others)
}

// Handle answers cluster.beacon. It does not block.
func (c *Check) Handle(query service.Call[linkpb.Beacon]) {
	select {
	case c.queries <- query:
	default:
		query.Reply(service.Refuse(wirepb.Code_BUSY, "too many beacons are waiting"))
	}
}

// answer reads the beacons of all waiting queries at once. The peers' rounds are aligned, so a node needs few reads for many peers.
func (c *Check) answer(ctx context.Context) {
	for {
		var batch []service.Call[linkpb.Beacon]
		select {
		case <-ctx.Done():
			return
		case query := <-c.queries:
			batch = append(batch, query)
		}
		for range len(c.queries) {
			batch = append(batch, <-c.queries)
		}
		var peers []string
		for _, query := range batch {
			peers = append(peers, query.From)
		}
		held, err := c.cfg.Store.Beacons(ctx, peers)
		for _, query := range batch {
			if err != nil {
				query.Reply(service.Refuse(wirepb.Code_UNAVAILABLE, "this node cannot read its database"))
				continue
			}
			query.Reply(service.OK(c.sight(query.From, query.Body, held[query.From])))
		}
	}
}

func (c *Check) sight(peer string, sent *linkpb.Beacon, held int64) *linkpb.BeaconReply {
	own := c.own()
	c.mu.Lock()
	defer c.mu.Unlock()
	s := c.sightings[peer].next(sent, held, time.Now())
	c.sightings[peer] = s
	return &linkpb.BeaconReply{Seen: s.seen, Confirmed: own.standing == confirmed, Suspended: own.standing == suspended, Behind: own.behind}
}
