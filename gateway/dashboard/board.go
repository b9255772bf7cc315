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
	"teahouse/pkg/latency"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/operator"
	"teahouse/pkg/wire/wirepb"
)

const (
	every = time.Second
	// history is how many samples are kept: 15 minutes.
	history = 900
	// idle is how often nodes are asked while nobody looks.
	idle = 10 * time.Second
	// remembered is for how long a gateway without any link is shown.
	remembered = 10 * time.Minute
	// watched is for how long after a request somebody still looks.
	watched = 15 * time.Second
	// load bounds how many nodes are asked in a second: of more than these, each has its turn later.
	load = 20
	// mostTables is how many tables a node tells of each shard.
	mostTables = 25
)

// Nodes is what a gateway knows of the nodes; an upstream.Upstream.
type Nodes interface {
	Contacts() []link.Contact
	Leads() []upstream.Lead
	Turns(after uint64) []upstream.Turn
	Ask(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error
	Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response))
}

// Own is what a gateway counts of itself.
type Own struct {
	Clients, Most int              // now, and at most
	Calls         uint64           // of clients, since it began, as the others
	Resent        uint64           // calls that were sent again, because their node had gone
	Unknown       uint64           // calls that nobody has answered in time
	Took          latency.Snapshot // by calls that were answered
}

// Demo does with the processes of a cluster what an operator does not do to one that people need.
type Demo interface {
	Kill(ctx context.Context, name string) (at time.Time, err error) // kill -9, and when it was sent
	Start(ctx context.Context, name string) error
	Add(ctx context.Context) (name string, err error)
	Drain(ctx context.Context, name string) error
}

// Config is what a Board needs.
type Config struct {
	Gateway string     // its name
	Own     func() Own // may be called at any time
	Nodes   Nodes
	Audit   func(ctx context.Context, before uint64, limit int) ([]operator.Deed, error)
	// Note adds to what Audit lists. Only a Demo needs it.
	Note func(ctx context.Context, done string)
	// Settings are those in force, as JSON without secrets.
	Settings func() []byte
	// Play is the URL where people play; "" = the dashboard need not know.
	Play string
	Demo Demo // nil = the cluster is none to play with
}

// Board collects what its pages show. Make it with New; Run it once.
type Board struct {
	cfg Config
	run string // tells the numbers of this process from those of others

	mu      sync.Mutex
	number  uint64 // of the newest sample
	samples []Sample
	last    Own // at the newest sample
	at      time.Time
	seen    time.Time // when somebody has looked last
	nodes   map[string]*heard
	others  map[string]time.Time // gateways, and when a node last had a link to each
	placed  *linkpb.NodesReply   // as the coordinator's leader has said last
	waiting int
	queues  []Queue
	listing bool // the queues are asked for
	story   story
	streams map[chan struct{}]struct{}
	ended   bool

	placedAt time.Time // when placed arrived
}

// heard is what a node has said.
type heard struct {
	name        string // never changed
	asking      bool
	asked, at   time.Time // of the last question, and answer
	said, older *linkpb.LiveReply
	between     time.Duration // these two
	fails       string        // why it says nothing; "" = it does
}

// Sample is the cluster at one moment. Rates are of the second before.
type Sample struct {
	Number    uint64 `json:"number"`
	AtMS      int64  `json:"at_ms"` // Unix time
	Clients   int    `json:"clients"`
	Calls     uint64 `json:"calls"`  // of this gateway's clients, as the next four
	P50US     int64  `json:"p50_us"` // by the calls that were answered; 0 = there were none
	P99US     int64  `json:"p99_us"`
	Resent    uint64 `json:"resent"`  // calls that were sent again, because their node had gone
	Unknown   uint64 `json:"unknown"` // calls that nobody answered in time
	Tables    int    `json:"tables"`
	Waiting   int    `json:"waiting"`   // tickets
	Unsettled int    `json:"unsettled"` // hands that are not in the database yet
	Matches   int    `json:"matches"`   // correspondence matches, which Tables does not count
}

// New makes a board that has seen nothing.
func New(cfg Config) *Board {
	return &Board{cfg: cfg, run: rand.Text()[:8], nodes: make(map[string]*heard), others: make(map[string]time.Time), streams: make(map[chan struct{}]struct{})}
}

// Run collects until ctx ends; then all streams end.
func (b *Board) Run(ctx context.Context) error {
	defer b.end()
	b.mu.Lock()
	b.last, b.at = b.cfg.Own(), time.Now()
	b.mu.Unlock()
	tick := time.NewTicker(every)
	defer tick.Stop()
	for {
		b.ask()
		select {
		case <-tick.C:
			b.sample()
		case <-ctx.Done():
			return nil
		}
	}
}

func (b *Board) end() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.ended = true
	b.wakeLocked()
}

// sample adds the newest one and tells the streams.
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
	if own.Calls == was.Calls { // else what the board itself asks for would be all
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
	for _, l := range b.leadersLocked() {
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
		default: // it has not read the last one yet, and will find this too
		}
	}
}

// ask asks the nodes whose turn it is, and for the queues if somebody looks.
func (b *Board) ask() {
	due, clients, list := b.due(b.cfg.Nodes.Contacts())
	payload, _ := proto.Marshal(&linkpb.Live{Tables: mostTables, Clients: clients}) // numbers cannot fail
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

// due returns whom to ask now, who has waited longest first, and whether to ask for the queues.
func (b *Board) due(contacts []link.Contact) (due []*heard, clients uint32, list bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	now := time.Now()
	looked := len(b.streams) > 0 || !b.seen.IsZero() && now.Sub(b.seen) < watched
	pause := every / 2 // so that a tick that comes a little early counts
	if !looked {
		pause = idle - every/2
	}
	maps.DeleteFunc(b.nodes, func(name string, _ *heard) bool {
		return !slices.ContainsFunc(contacts, func(c link.Contact) bool { return c.Name == name })
	})
	for _, c := range contacts {
		h := b.nodes[c.Name]
		if h == nil {
			h = &heard{name: c.Name}
			b.nodes[c.Name] = h
		}
		if c.Linked && !h.asking && now.Sub(h.asked) > pause {
			due = append(due, h)
		}
	}
	slices.SortFunc(due, func(a, c *heard) int { return cmp.Or(a.asked.Compare(c.asked), cmp.Compare(a.name, c.name)) })
	due = due[:min(len(due), load)]
	for _, h := range due {
		h.asking, h.asked = true, now
	}
	list = looked && !b.listing && len(due) > 0
	b.listing = b.listing || list
	return due, uint32(b.last.Clients), list
}

// answered takes in what a node has said, whatever that is.
func (b *Board) answered(h *heard, r *linkpb.Response, err error) {
	said := new(linkpb.LiveReply)
	fails := ""
	switch {
	case err != nil:
		fails = err.Error()
	case r.Code == wirepb.Code_UNKNOWN_METHOD:
		fails = "its build is older than this gateway's and does not report this"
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
	if h.fails = fails; fails != "" {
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
