package upstream

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/gateway/upstream/route"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/wire/wirepb"
	"teahouse/registry"
)

// Config configures an Upstream. A zero field means its default.
type Config struct {
	// Link configures this gateway's end of the links. Required; New sets its Contacts and Level.
	Link link.Config
	// Registry lists the nodes to connect to. Required.
	Registry registry.Registry
	// MaxParked limits the calls that wait for a node. Beyond it a call gets NOT_SENT, or OUTCOME_UNKNOWN if an earlier
	// attempt may have had an effect. Calls to groups that no node has ever announced may use a tenth of it. Once half is
	// used, a client may have only two calls parked. All payloads together may use 1 KiB times MaxParked, but at least
	// 1 MiB. Default 10,000.
	MaxParked int
	// Timeout is how long a call may stay open. After that it is answered with NOT_SENT if it has
	// had no effect, else with OUTCOME_UNKNOWN. Default 10 s.
	Timeout time.Duration
	// Filled and Drained are called before and after the frames of one read from a link. Set both or neither.
	Filled, Drained func()
	// Request answers the requests of nodes, as in link.Handler. Default: UNKNOWN_METHOD.
	Request func(*link.Conn, *linkpb.Request)
	// Signals gets the signals for this gateway's sessions. Default: they are dropped.
	Signals Signals
	// Tracer begins the traces of calls; nil = none.
	Tracer *tracing.Tracer
	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
}

// sweepEvery is how often deadlines are checked.
const sweepEvery = 100 * time.Millisecond

func (c Config) withDefaults() (Config, error) {
	if c.MaxParked == 0 {
		c.MaxParked = 10_000
	}
	if c.Timeout == 0 {
		c.Timeout = 10 * time.Second
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	if c.Filled == nil {
		c.Filled, c.Drained = func() {}, func() {}
	}
	if c.Link.Logger == nil {
		c.Link.Logger = c.Logger
	}
	if c.Registry == nil {
		return c, errors.New("upstream: Registry is missing")
	}
	if c.MaxParked < 0 || c.Timeout < 0 {
		return c, errors.New("upstream: MaxParked and Timeout must be positive")
	}
	return c, nil
}

// Sink gets unsolicited messages from the nodes. Its methods are called on the goroutines that read
// the links, must not block, and may call Upstream.
type Sink interface {
	// Push is for one session. Pushes that followed an answer on a link are delivered after it.
	Push(*linkpb.Push)
	// Led means that the group has a newly announced leader. It is also called for a shard that has been closed or removed, so that its
	// clients reattach and learn that their tables are gone.
	Led(group game.GroupID)
	// Waiting means that the group has been without a known leader for a while. Led will follow.
	Waiting(group game.GroupID)
	// Moving means that the group's leader is about to transfer leadership to another node.
	Moving(group game.GroupID)
	// Members means that a new member list is in force.
	Members()
	// RolledBack means that the cluster runs on an older copy of its data, so what it has said before may no longer hold.
	RolledBack()
}

// Upstream holds all links of a gateway. Its methods may be called from any goroutine.
type Upstream struct {
	// immutable
	cfg      Config
	sink     Sink
	took     latency.Histogram
	pool     *link.Pool
	contacts *link.Contacts
	journal  journal
	begun    chan struct{} // closed when the first link is up
	begin    func()        // closes begun, once

	routes  atomic.Pointer[route.Snapshot] // the dispatcher's, as of the last unlock
	inbox   inbox
	answers sync.Map // maps a *link.Conn to its *[]heldAnswer; see answersOf

	news sync.Mutex // taken before mu; keeps the Sink's notifications about leaders in order

	mu         sync.Mutex
	dispatcher *Dispatcher               // guarded by mu
	steadiness steadiness                // guarded by mu
	rollback   *rollback                 // guarded by mu
	shown      map[string]string         // guarded by mu; link addresses by node, as the registry shows them
	unlisted   map[string]string         // guarded by mu; the last addresses of nodes that the registry no longer lists
	known      map[string]string         // guarded by mu; addresses to keep links to: the registry's nodes, plus the members that it lacks
	changes    uint64                    // guarded by mu; counts changes of members and links
	lost       uint64                    // guarded by mu; links that have ended
	attempts   map[attempt]*tracing.Span // guarded by mu; the spans of traced calls, until they are answered or abandoned
	sending    heldLinks                 // guarded by mu; flushed by unlock
}

// Stats counts what happened to calls.
type Stats struct {
	Calls       uint64 // calls started
	Shared      uint64 // queue.list and room.list calls handled by the shared cache; not in Calls
	Sent        uint64 // attempts, including repeated ones
	Resent      uint64 // attempts beyond a call's first
	Open        int    // calls that are open now
	Parked      int    // calls that are waiting for a node now
	EverParked  uint64
	ParkRefused uint64 // calls that failed because too many were parked
	Expired     uint64 // calls that were open for too long
	NotLeader   uint64 // attempts answered with NOT_LEADER or MOVED
	Broken      uint64 // attempts whose link broke
	LinkFull    uint64 // calls that had to wait for room on a link
	Leaders     uint64 // times that a group got a leader
	Links       int    // links that are up now
	LinksLost   uint64 `help:"Links to nodes that have ended, for any reason."`
	// Took is how long calls were open, waiting included.
	Took latency.Snapshot
}

// New makes an Upstream without links; Run opens them.
func New(cfg Config, sink Sink) (*Upstream, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	u := &Upstream{cfg: cfg, sink: sink, contacts: new(link.Contacts), known: make(map[string]string), attempts: make(map[attempt]*tracing.Span), begun: make(chan struct{})}
	u.steadiness.nodes = make(map[string]*linkHistory)
	u.rollback = newRollback()
	u.begin = sync.OnceFunc(func() { close(u.begun) })
	cfg.Link.Contacts, cfg.Link.Level = u.contacts, versions.Levels().Max
	u.dispatcher = NewDispatcher(links{u}, cfg.MaxParked, cfg.Timeout)
	u.routes.Store(u.dispatcher.snapshot)
	u.pool, err = link.NewPool(link.PoolConfig{Link: cfg.Link, Handler: link.Handler{
		Up:           u.linkUp,
		Down:         u.linkDown,
		Push:         func(conn *link.Conn, p *linkpb.Push) { u.deliver(conn); sink.Push(p) },
		Signal:       u.signalled,
		SignalNotice: u.signalNoticed,
		Announce:     u.announced,
		Request:      cfg.Request,
		Members:      u.memberList,
		Filled:       cfg.Filled,
		Drained:      func(conn *link.Conn) { u.deliver(conn); cfg.Drained() },
	}})
	if err != nil {
		return nil, fmt.Errorf("upstream: %w", err)
	}
	return u, nil
}

// Run keeps the links until ctx ends; then it closes them and answers all open calls.
func (u *Upstream) Run(ctx context.Context) error {
	defer u.end()
	snapshots, err := u.cfg.Registry.Watch(ctx, registry.RoleNode)
	if err != nil {
		return fmt.Errorf("upstream: %w", err)
	}
	ticker := time.NewTicker(sweepEvery)
	defer ticker.Stop()
	for {
		select {
		case s, ok := <-snapshots:
			if !ok {
				return nil
			}
			u.targets(s)
		case now := <-ticker.C:
			u.expire(now)
		}
	}
}

// targets applies a snapshot of the registry.
func (u *Upstream) targets(s registry.Snapshot) {
	u.lock()
	defer u.unlock()
	u.shown = linkAddresses(s.Instances)
	u.unlisted = linkAddresses(s.Unlisted)
	u.linkLocked()
}

func linkAddresses(nodes []registry.Instance) map[string]string {
	addresses := make(map[string]string)
	for _, i := range nodes {
		if i.LinkAddr != "" {
			addresses[i.Name] = i.LinkAddr
		}
	}
	return addresses
}

// linkLocked keeps links to the nodes that the registry lists, and to members that it listed before. A missing node may be healthy:
// its heartbeat may be late, its Consul agent down, or the registry restarted. The caller holds mu.
func (u *Upstream) linkLocked() {
	maps.Copy(u.known, u.unlisted)
	maps.Copy(u.known, u.shown)
	maps.DeleteFunc(u.known, func(name, _ string) bool {
		_, shown := u.shown[name]
		return !shown && !u.dispatcher.MayBeMember(name)
	})
	u.pool.SetTargets(u.known)
}

func (u *Upstream) Stats() Stats {
	u.mu.Lock()
	defer u.mu.Unlock()
	s := u.dispatcher.Stats()
	s.Links, s.LinksLost, s.Took = len(u.pool.Conns()), u.lost, u.took.Snapshot()
	return s
}

// Contacts returns the contact records of the nodes that the gateway keeps links to.
func (u *Upstream) Contacts() []link.Contact {
	u.mu.Lock()
	names := slices.Collect(maps.Keys(u.known))
	u.mu.Unlock()
	return u.contacts.List(names)
}

// Addresses returns the link addresses of the nodes that links are kept to, by name.
func (u *Upstream) Addresses() map[string]string {
	u.mu.Lock()
	defer u.mu.Unlock()
	return maps.Clone(u.known)
}

// Begun is closed when the first link to a node is up. Nodes accept links only once their cluster has started.
func (u *Upstream) Begun() <-chan struct{} { return u.begun }

// Missing lists the reasons why some calls cannot be executed right now. It is empty if all can.
func (u *Upstream) Missing() []string {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.dispatcher.Missing()
}

// Routes returns the current routing snapshot.
func (u *Upstream) Routes() *route.Snapshot {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.dispatcher.snapshot
}

// Unreached returns, in order, the groups whose leader this gateway does not know. That includes leaders behind a link that is broken
// or keeps breaking. While players' homes stay behind such a link, the coordinator is listed too, for the clients in the lobby.
func (u *Upstream) Unreached() []game.GroupID {
	u.mu.Lock()
	defer u.mu.Unlock()
	v := u.steadiness.verdict
	unreached := append([]string{""}, v.recurring...)
	groups := u.dispatcher.ledBy(unreached...)
	if v.keepsBreakingLink() && !slices.Contains(groups, game.Coordinator) {
		groups = slices.Insert(groups, 0, game.Coordinator)
	}
	return groups
}

// Call sends req to the node that executes it. done is called exactly once, from any goroutine and perhaps before Call
// returns; it must not block. The codes NOT_SENT and OUTCOME_UNKNOWN mean that no answer came; NOT_LEADER and MOVED are
// never passed on. The Upstream takes ownership of req.
func (u *Upstream) Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response)) {
	if u.cfg.Tracer != nil {
		done = u.traced(req, done)
	}
	if !u.inbox.add(heldCall{req, scope, done}) {
		u.dispatch()
	}
}

// SessionClosed tells the leader of the session's table that the client is gone. If no leader is known, nothing is sent: the
// next leader waits for the seats to attach anyway.
func (u *Upstream) SessionClosed(m *linkpb.SessionClosed) {
	u.dispatch() // send the session's held calls first
	u.mu.Lock()
	node := u.dispatcher.Leader(game.TableID(m.Table))
	u.mu.Unlock()
	if conn := u.pool.Conn(node); conn != nil {
		if err := conn.SendSessionClosed(m); err != nil {
			u.cfg.Logger.Debug("cannot report a closed session", "node", node, "err", err)
		}
	}
}

// Ask sends a request to one node, without retries. done is called on the goroutine that reads the link, so it must not block.
func (u *Upstream) Ask(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error {
	conn := u.pool.Conn(node)
	if conn == nil {
		return link.ErrClosed
	}
	_, err := conn.Go(req, func(r *linkpb.Response, err error) {
		if err == nil {
			u.deliver(conn)
		}
		done(r, err)
	})
	return err
}

func (u *Upstream) linkUp(conn *link.Conn) {
	u.answers.Store(conn, new([]heldAnswer))
	u.begin()
	u.lock()
	defer u.unlock()
	u.changes++
	u.journal.linkUp(time.Now(), conn.Peer(), u.dispatcher.Stats())
	u.steadiness.linkUp(conn.Peer().Name, conn.Peer().Run)
	u.dispatcher.LinkUp()
}

func (u *Upstream) linkDown(conn *link.Conn, _ error) {
	u.deliver(conn)
	u.answers.Delete(conn)
	u.lock()
	defer u.unlock()
	u.changes++
	u.lost++
	u.journal.linkDown(time.Now(), conn.Peer().Name, conn.Stopping(), u.dispatcher.snapshot, u.dispatcher.Stats())
	u.steadiness.linkDown(time.Now(), conn.Peer().Name)
	u.rollback.linkDown(conn.Peer().Name)
	u.dispatcher.LinkDown(conn.Peer().Name)
}

func (u *Upstream) announced(conn *link.Conn, a *linkpb.Announce) {
	u.deliver(conn)
	u.news.Lock()
	defer u.news.Unlock()
	u.lock()
	notify := u.announcedLocked(conn.Peer().Name, a)
	u.unlock()
	notify()
}

// announcedLocked applies an announcement, and returns the notification for the Sink. The caller holds mu.
func (u *Upstream) announcedLocked(node string, a *linkpb.Announce) (notify func()) {
	group := game.GroupID(a.Group)
	if a.Moving {
		u.journal.moving(time.Now(), a)
		if u.dispatcher.Moving(node, a) {
			return func() { u.sink.Moving(group) }
		}
		return func() {}
	}
	before := u.dispatcher.snapshot.Leader(group)
	u.rollback.announced(time.Now(), node, a, before.Term)
	led := u.dispatcher.Announced(node, a)
	switch now := u.dispatcher.snapshot.Leader(group); {
	case led:
		u.journal.led(time.Now(), group, now, u.dispatcher.Stats())
		return func() { u.sink.Led(group) }
	case before.Node != "" && now.Node == "":
		u.journal.gone(time.Now(), group)
	}
	return func() {}
}

func (u *Upstream) memberList(conn *link.Conn, list *linkpb.Members) {
	u.deliver(conn)
	u.lock()
	notify := u.memberListLocked(conn.Peer().Name, list)
	u.unlock()
	notify()
}

// memberListLocked applies a member list, and returns the notification for the Sink. The caller holds mu.
func (u *Upstream) memberListLocked(node string, list *linkpb.Members) (notify func()) {
	changed, ended, err := u.dispatcher.Members(list)
	if err != nil {
		delete(u.rollback.lists, node)
		return func() { u.cfg.Logger.Error("member list refused", "node", node, "err", err) }
	}
	u.rollback.listed(time.Now(), node, list, changed)
	if !changed {
		return func() {}
	}
	u.changes++
	u.journal.listed(time.Now(), list.Members, u.dispatcher.Stats())
	u.linkLocked()
	if cache, ok := u.cfg.Registry.(interface{ SetMembers(names []string) }); ok {
		cache.SetMembers(u.dispatcher.snapshot.Names())
	}
	return func() {
		u.cfg.Link.Transport.Revoke(link.Revoked(list))
		u.sink.Members()
		for _, group := range ended { // a lost shard may have had tables; their clients reattach and learn that the tables are gone
			u.sink.Led(group)
		}
	}
}

// end closes the links, which parks the calls in flight, and answers everything.
func (u *Upstream) end() {
	u.pool.Close()
	u.lock()
	defer u.unlock()
	u.dispatcher.End()
}

func (u *Upstream) expire(now time.Time) {
	u.news.Lock()
	defer u.news.Unlock()
	u.lock()
	u.dispatcher.Expire(now)
	u.checkLinksLocked(time.Now()) // after a pause, now is when the tick was due
	recovered := u.recoverLocked(now)
	waiting := u.dispatcher.Waiting(now)
	u.unlock()
	for _, notify := range recovered {
		notify()
	}
	for _, group := range waiting {
		u.sink.Waiting(group)
	}
}

// lock takes mu, and reads the clock once for all that happens until unlock.
func (u *Upstream) lock() {
	u.mu.Lock()
	u.dispatcher.now = time.Now()
}

// unlock releases mu, writes the new requests, and then runs the callbacks of the finished calls, so that they may call the Upstream.
func (u *Upstream) unlock() {
	u.dispatcher.Observe(&u.took, func() time.Time { return u.dispatcher.now })
	answer := u.dispatcher.Answer()
	sending := u.sending
	u.sending = heldLinks{}
	u.routes.Store(u.dispatcher.snapshot)
	u.mu.Unlock()
	sending.flush()
	answer()
}

// links adapts the pool to the interface Links. Its answers arrive on other goroutines.
type links struct{ u *Upstream }

func (l links) Conn(node string) Conn {
	if conn := l.u.pool.Conn(node); conn != nil {
		return locked{conn, l.u}
	}
	return nil
}

// locked is a link that passes answers to the Dispatcher under the Upstream's lock.
type locked struct {
	*link.Conn
	u *Upstream
}

func (c locked) Go(req *linkpb.Request, done func(*linkpb.Response, error)) (id uint64, err error) {
	if req.Trace != "" {
		return c.trace(req, done)
	}
	return c.send(req, done)
}

func (c locked) send(req *linkpb.Request, done func(*linkpb.Response, error)) (id uint64, err error) {
	c.u.sending.hold(c.Conn)
	return c.Conn.Go(req, func(r *linkpb.Response, err error) {
		if err == nil {
			held := c.u.answersOf(c.Conn)
			*held = append(*held, heldAnswer{r, done})
			return
		}
		c.u.lock()
		defer c.u.unlock()
		done(r, err)
	})
}
