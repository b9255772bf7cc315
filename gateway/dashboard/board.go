package dashboard

import (
	"cmp"
	"context"
	"crypto/rand"
	"maps"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/upstream"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	every = time.Second
	// history is how many samples are kept: 15 minutes.
	history = 900
	// idle is the polling interval while no operator is watching.
	idle = 10 * time.Second
	// overdue is how long a request may be unanswered before the node's previous reply is out of date.
	overdue = 2 * every
	// remembered is how long a gateway is still shown after its last link to a node.
	remembered = 10 * time.Minute
	// watched is how long after a request the dashboard counts as being watched.
	watched = 15 * time.Second
	// load limits the nodes polled per second. In a larger cluster, they are polled in rotation.
	load = 20
	// mostTables is the most tables that a node reports per shard.
	mostTables = 25
)

// Nodes is the gateway's access to the nodes. upstream.Upstream implements it.
type Nodes interface {
	Contacts() []link.Contact
	Leads() []upstream.Lead
	Turns(after uint64) []upstream.Turn
	Ask(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error
	Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response))
}

// Own holds the gateway's own counters.
type Own struct {
	Clients, Most int              // current client connections, and the limit
	Calls         uint64           // client calls since the gateway started; the next fields are cumulative too
	Resent        uint64           // calls retried because their node was lost
	Unknown       uint64           // calls that timed out
	Took          latency.Snapshot // latency of the answered calls
}

// Demo lets the dashboard kill, start, add and drain the processes of a demo cluster. It is not for production.
type Demo interface {
	Kill(ctx context.Context, name string) (at time.Time, err error) // sends SIGKILL, and returns the time of the signal
	Start(ctx context.Context, name string) error
	Add(ctx context.Context) (name string, err error)
	Drain(ctx context.Context, name string) error
	Autoscales() bool // the cluster sets its own size, so Add would fail
}

// Config is what a Board needs.
type Config struct {
	Gateway string     // this gateway's name
	Own     func() Own // may be called at any time
	Nodes   Nodes
	Audit   func(ctx context.Context, before uint64, limit int) ([]operator.Deed, error)
	// Note adds an entry to the audit log. Only a Demo needs it.
	Note func(ctx context.Context, done string)
	// Settings returns the effective settings as JSON, without secrets.
	Settings func() []byte
	// Play is the URL of the web client; optional.
	Play string
	Demo Demo // nil = not a demo cluster
}

// Board collects the dashboard's data. Create it with New and call Run once.
type Board struct {
	cfg Config
	run string // random id that distinguishes this process's sample numbers from another's

	mu      sync.Mutex
	number  uint64 // number of the newest sample
	samples []Sample
	last    Own // the counters at the newest sample
	at      time.Time
	seen    time.Time // time of the last dashboard request
	nodes   map[string]*nodeState
	others  map[string]time.Time // gateways, and when a node last had a link to each
	placed  *linkpb.NodesReply   // the latest placement from the coordinator's leader
	waiting int
	queues  []Queue
	listing bool // a queue list request is in flight
	story   story
	streams map[chan struct{}]struct{}
	ended   bool

	placedAt time.Time // when the latest placement arrived
}

// nodeState holds a node's latest replies.
type nodeState struct {
	name        string // never changed
	asking      bool
	asked, at   time.Time // times of the last request and the last reply
	said, older *linkpb.LiveReply
	between     time.Duration // time between the last two replies, which are in the fields older and said
	lastError   string        // why the last request failed; "" = it succeeded
}

// Sample is the cluster at one moment. Rates cover the preceding second.
type Sample struct {
	Number    uint64 `json:"number"`
	AtMS      int64  `json:"at_ms"` // Unix time
	Clients   int    `json:"clients"`
	Calls     uint64 `json:"calls"`  // this and the next four fields cover only this gateway's clients
	P50US     int64  `json:"p50_us"` // median latency of the answered calls; 0 = there were none
	P99US     int64  `json:"p99_us"`
	Resent    uint64 `json:"resent"`  // calls retried because their node was lost
	Unknown   uint64 `json:"unknown"` // calls that timed out
	Tables    int    `json:"tables"`
	Waiting   int    `json:"waiting"`   // matchmaking tickets that wait in queues
	Unsettled int    `json:"unsettled"` // finished hands whose results are not in the database yet
	Matches   int    `json:"matches"`   // correspondence matches, which Tables does not count

	// Stale means that a group's leader has no current report, so Tables, Waiting, Unsettled and Matches may be out of date.
	Stale bool `json:"stale"`
}

// New returns an empty Board.
func New(cfg Config) *Board {
	return &Board{cfg: cfg, run: rand.Text()[:8], nodes: make(map[string]*nodeState), others: make(map[string]time.Time), streams: make(map[chan struct{}]struct{})}
}

// Run collects until ctx ends; then all streams end.
func (b *Board) Run(ctx context.Context) error {
	defer b.end()
	b.mu.Lock()
	b.last, b.at = b.cfg.Own(), time.Now()
	b.mu.Unlock()
	tick := time.NewTicker(every)
	defer tick.Stop()
	b.ask()
	for {
		select {
		case <-tick.C:
			b.tick()
		case <-ctx.Done():
			return nil
		}
	}
}

func (b *Board) tick() {
	if !b.unpolled() {
		b.sample()
	}
	b.ask()
}

// unpolled reports whether the first links have come up since the last poll. A sample would then show an empty cluster.
func (b *Board) unpolled() bool {
	linked := slices.ContainsFunc(b.cfg.Nodes.Contacts(), func(c link.Contact) bool { return c.Linked })
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, h := range b.nodes {
		if !h.asked.IsZero() {
			return false
		}
	}
	return linked
}

func (b *Board) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ended = true
	b.wakeLocked()
}

// sample appends a new sample and wakes the streams.
func (b *Board) sample() {
	own, contacts, leads, now := b.cfg.Own(), b.cfg.Nodes.Contacts(), b.cfg.Nodes.Leads(), time.Now()
	b.mu.Lock()
	defer b.mu.Unlock()
	b.story.follow(b.cfg.Nodes.Turns(b.story.read))
	b.story.closed(leads)
	was, lasted := b.last, max(now.Sub(b.at), time.Millisecond)
	b.last, b.at = own, now
	b.number++
	took := own.Took.Since(was.Took)
	if own.Calls == was.Calls { // without client calls, the latency would show only the dashboard's own requests
		took = latency.Snapshot{}
	}
	s := Sample{
		Number: b.number, AtMS: now.UnixMilli(), Calls: uint64(float64(own.Calls-was.Calls)/lasted.Seconds() + 0.5),
		P50US: took.Quantile(0.5).Microseconds(), P99US: took.Quantile(0.99).Microseconds(),
		Resent: own.Resent - was.Resent, Unknown: own.Unknown - was.Unknown, Waiting: b.waiting,
	}
	for _, g := range b.gatewaysLocked(contacts) {
		s.Clients += max(g.Clients, 0)
	}
	leaders := b.leadersLocked()
	s.Stale = slices.ContainsFunc(leads, func(l upstream.Lead) bool {
		node := leaders[uint32(l.Group)].node
		linked := slices.ContainsFunc(contacts, func(c link.Contact) bool { return c.Name == node && c.Linked })
		return !linked || !b.nodes[node].current()
	})
	for _, l := range leaders {
		s.Tables, s.Unsettled = s.Tables+int(l.group.Tables), s.Unsettled+int(l.group.Unsettled)
		s.Matches += int(l.group.Matches)
	}
	if len(b.samples) == history {
		b.samples = slices.Delete(b.samples, 0, 1)
	}
	b.samples = append(b.samples, s)
	b.wakeLocked()
}

func (b *Board) wakeLocked() {
	for wake := range b.streams {
		select {
		case wake <- struct{}{}:
		default: // a wake-up is already pending
		}
	}
}

// ask polls the nodes that are due, and the queue list if an operator is watching.
func (b *Board) ask() {
	due, clients, list := b.due(b.cfg.Nodes.Contacts())
	payload, _ := proto.Marshal(&linkpb.Live{Tables: mostTables, Clients: clients}) // a message of numbers always encodes
	for _, h := range due {
		err := b.cfg.Nodes.Ask(h.name, &linkpb.Request{Method: link.MethodLive, Payload: payload}, func(r *linkpb.Response, err error) { b.answered(h, r, err) })
		if err != nil {
			b.answered(h, nil, err)
		}
	}
	if list {
		b.cfg.Nodes.Call(&linkpb.Request{Method: wirepb.MethodQueueList}, wirepb.Scope_CLUSTER, b.listed)
	}
}

// due returns the nodes to poll now, least recently polled first, and whether to request the queue list.
func (b *Board) due(contacts []link.Contact) (due []*nodeState, clients uint32, list bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	looked := len(b.streams) > 0 || !b.seen.IsZero() && now.Sub(b.seen) < watched
	pause := every / 2 // less than a full interval, so that a slightly early tick still polls
	if !looked {
		pause = idle - every/2
	}
	maps.DeleteFunc(b.nodes, func(name string, _ *nodeState) bool {
		return !slices.ContainsFunc(contacts, func(c link.Contact) bool { return c.Name == name })
	})
	for _, c := range contacts {
		h := b.nodes[c.Name]
		if h == nil {
			h = &nodeState{name: c.Name}
			b.nodes[c.Name] = h
		}
		if c.Linked && !h.asking && now.Sub(h.asked) > pause {
			due = append(due, h)
		}
	}
	slices.SortFunc(due, func(a, c *nodeState) int { return cmp.Or(a.asked.Compare(c.asked), cmp.Compare(a.name, c.name)) })
	due = due[:min(len(due), load)]
	for _, h := range due {
		h.asking, h.asked = true, now
	}
	list = looked && !b.listing && len(due) > 0
	b.listing = b.listing || list
	return due, uint32(b.last.Clients), list
}

// answered records a node's reply or the failure of the request.
func (b *Board) answered(h *nodeState, r *linkpb.Response, err error) {
	said := new(linkpb.LiveReply)
	fails := ""
	switch {
	case err != nil:
		fails = err.Error()
	case r.Code != wirepb.Code_OK:
		fails = r.Code.String()
	default:
		if proto.Unmarshal(r.Payload, said) != nil {
			fails = "its response cannot be parsed"
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	h.asking = false
	if h.lastError = fails; fails != "" {
		return
	}
	now := time.Now()
	h.older, h.between = h.said, now.Sub(h.at)
	h.said, h.at = said, now
	for _, g := range said.Gateways {
		b.others[g.Name] = now
	}
	maps.DeleteFunc(b.others, func(_ string, at time.Time) bool { return now.Sub(at) > remembered })
	if said.Nodes != nil {
		b.placed, b.placedAt, b.waiting = said.Nodes, now, int(said.Waiting)
	}
}

func (b *Board) listed(r *linkpb.Response) {
	list := new(wirepb.ListReply)
	bad := r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, list) != nil
	b.mu.Lock()
	defer b.mu.Unlock()
	b.listing = false
	if !bad {
		b.queues = queues(list)
	}
}
