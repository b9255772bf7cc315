package ingress

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/wire"
)

// Handler executes a request from the peer from. It must not block; reply may be called from any
// goroutine, once, and fills in the response's id itself.
type Handler func(from string, req *linkpb.Request, reply func(*linkpb.Response))

// Group is a Raft group on this node, leading or not.
type Group interface {
	// Request handles a request to the group, under the rules of Handler.
	Request(from string, req *linkpb.Request, reply func(*linkpb.Response))
	// SessionClosed reports that a client of gateway from, seated at a table of this group, is
	// gone. It must not block.
	SessionClosed(from string, m *linkpb.SessionClosed)
}

// Config is what an Ingress needs. Link and Methods are required.
type Config struct {
	Link    link.Config
	Methods *wire.Methods
	// Services execute the methods of scope SESSION, by method name.
	Services map[string]Handler
	// GoesOn checks a login for calls outside a session. It returns OK if the login is valid, LOGGED_OUT if it is revoked, and
	// UNAVAILABLE if that is not known. nil = all logins are valid.
	GoesOn func(player, family uint64) game.Code
	// Guard wraps the handler of each gateway request that no open session vouches for, such as a login or a call over HTTP, and of
	// token renewals. May be nil.
	Guard func(Handler) Handler
	// OnPeer is called when a link comes up, after announcements and members were sent on it, and when it goes down. The calls
	// strictly alternate for each name: during a hot restart a gateway has two links, which count as one. It must not block.
	// May be nil.
	OnPeer func(name, role string, up bool)
	// OnLost is called when a gateway's last link has ended, with the time since the gateway was last heard. It must not block. May be nil.
	OnLost func(gateway string, silence time.Duration)
	// OnEnd is called for each closed link. process identifies the peer's process, and equals the sender name that the handler of
	// link.MethodFollow gets. It must not block. May be nil.
	OnEnd func(process string)
	// Tracer continues the traces of incoming requests; nil = no tracing.
	Tracer *tracing.Tracer
}

// Ingress accepts links and dispatches requests. It is safe for concurrent use.
type Ingress struct {
	// Immutable.
	cfg  Config
	self peer.Identity
	log  *slog.Logger

	groups  atomic.Pointer[map[game.GroupID]Group]         // replaced under mu
	peers   atomic.Pointer[map[peer.Identity][]*link.Conn] // replaced under mu; two links during a hot restart
	homes   atomic.Pointer[homes]                          // replaced under mu
	atHomes map[string]Handler                             // Config.Services, each wrapped by atHome; immutable
	counts  counts

	// mu orders what is sent to all links: a new link gets the current state and joins peers in one
	// step.
	mu      sync.Mutex
	leading map[uint32]*linkpb.Announce // current announcements by group
	members *linkpb.Members             // newest, nil before the first
	early   []*early
}

// New makes an Ingress without groups and without links.
func New(cfg Config) (*Ingress, error) {
	if cfg.Methods == nil {
		return nil, errors.New("ingress: Methods is missing")
	}
	var err error
	if cfg.Link, err = cfg.Link.WithDefaults(); err != nil {
		return nil, err
	}
	in := &Ingress{cfg: cfg, self: cfg.Link.Transport.Self(), log: cfg.Link.Logger, leading: make(map[uint32]*linkpb.Announce)}
	in.homes.Store(&homes{})
	in.atHomes = make(map[string]Handler, len(cfg.Services))
	for method, service := range cfg.Services {
		in.atHomes[method] = in.atHome(service)
	}
	in.groups.Store(&map[game.GroupID]Group{})
	in.peers.Store(&map[peer.Identity][]*link.Conn{})
	return in, nil
}

// Serve accepts links on the port until ctx ends, then closes them. The error is nil if ctx ended it.
func (in *Ingress) Serve(ctx context.Context, port *peer.Port) error {
	return link.Serve(ctx, port, in.cfg.Link, link.Handler{
		Up:            in.up,
		Request:       in.request,
		SessionClosed: in.sessionClosed,
		Signal:        in.signal,
		SignalNotice:  in.signalsMissed,
		Down:          in.down,
	})
}

// SetGroup sets the handler of a group's calls; nil removes the group.
func (in *Ingress) SetGroup(id game.GroupID, g Group) {
	in.mu.Lock()
	defer in.mu.Unlock()
	groups := maps.Clone(*in.groups.Load())
	if g != nil {
		groups[id] = g
	} else {
		delete(groups, id)
	}
	in.groups.Store(&groups)
}

// Gateways lists the currently linked gateways by name, sorted. It omits those whose links are all overdue.
func (in *Ingress) Gateways() []string {
	var names []string
	for who, links := range *in.peers.Load() {
		if who.Role == peer.RoleGateway && slices.ContainsFunc(links, punctual) {
			names = append(names, who.Name)
		}
	}
	slices.Sort(names)
	return names
}

// Silent returns the linked gateways that Gateways omits, with the time since each was last heard.
func (in *Ingress) Silent() map[string]time.Duration {
	var silent map[string]time.Duration
	for who, links := range *in.peers.Load() {
		if who.Role != peer.RoleGateway || slices.ContainsFunc(links, punctual) {
			continue
		}
		if silent == nil {
			silent = make(map[string]time.Duration)
		}
		silent[who.Name] = time.Since(links[len(links)-1].Heard())
	}
	return silent
}

func punctual(c *link.Conn) bool { return !c.Overdue() }

// Push sends m to a gateway. It returns false if the gateway has no link, or a full one, which is then closed: the client will
// ask for what it missed. During a hot restart both processes of the gateway get m, and the one that has the session forwards it.
func (in *Ingress) Push(gateway string, m *linkpb.Push) bool {
	links := in.linksOf(gateway)
	if len(links) == 0 {
		in.counts.pushesUnlinked.Add(1)
		return false
	}
	all := true
	for _, c := range links {
		all = in.sent(c, c.SendPush(m)) && all
	}
	if all {
		in.counts.pushes.Add(1)
	}
	return all
}

func (in *Ingress) linksOf(gateway string) []*link.Conn {
	return (*in.peers.Load())[peer.Identity{Cluster: in.self.Cluster, Role: peer.RoleGateway, Name: gateway}]
}

// Broadcast is Push to every linked gateway.
func (in *Ingress) Broadcast(m *linkpb.Push) {
	for c := range in.links() {
		if c.Peer().Role == peer.RoleGateway {
			in.sent(c, c.SendPush(m))
		}
	}
}

// Announce informs all peers, now and on each new link, that this node leads a group in a term, or no longer does. An announcement
// with a lower term than the current one is stale and is dropped. One with Moving set goes only to the linked gateways, and only
// while this node is the announced leader for that term. The message must not be changed afterwards.
func (in *Ingress) Announce(a *linkpb.Announce) {
	in.mu.Lock()
	defer in.mu.Unlock()
	old := in.leading[a.Group]
	if old != nil && a.Term < old.Term {
		return
	}
	if a.Moving {
		if old != nil && a.Term == old.Term {
			in.tellGatewaysLocked(a)
		}
		return
	}
	if a.Withdrawn {
		delete(in.leading, a.Group)
	} else {
		in.leading[a.Group] = a
	}
	for c := range in.links() {
		in.sent(c, c.SendAnnounce(a))
	}
}

// tellGatewaysLocked sends a hint to the linked gateways; in.mu is held.
func (in *Ingress) tellGatewaysLocked(a *linkpb.Announce) {
	for c := range in.links() {
		if c.Peer().Role == peer.RoleGateway {
			in.sent(c, c.SendAnnounce(a))
		}
	}
}

// AnnounceShutdown tells the peers that this node will close its links on purpose.
func (in *Ingress) AnnounceShutdown() {
	for c := range in.links() {
		_ = c.SendStopping() // a peer that misses it reports a lost link
	}
}

// SetMembers sends the member list to all peers, now and on each new link. A list whose number is
// not above the current one's is dropped. The message must not be changed afterwards.
func (in *Ingress) SetMembers(m *linkpb.Members) {
	in.setMembers(m)
	for _, call := range in.takeEarly(func(e *early) bool { return e.members <= m.Number }) {
		call.again()
	}
}

func (in *Ingress) setMembers(m *linkpb.Members) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.members != nil && m.Number <= in.members.Number {
		return
	}
	in.members = m
	for c := range in.links() {
		in.sent(c, c.SendMembers(m))
	}
	if ring, err := link.Homes(m); err == nil { // on an error, gateways ignore the list too
		in.homes.Store(&homes{m.Number, ring})
	}
}

// links yields all current links.
func (in *Ingress) links() iter.Seq[*link.Conn] {
	return func(yield func(*link.Conn) bool) {
		for _, twins := range *in.peers.Load() {
			for _, c := range twins {
				if !yield(c) {
					return
				}
			}
		}
	}
}

// process returns a name that distinguishes a peer's process from others with the same peer name.
func process(p peer.Peer) string { return fmt.Sprintf("%s/%x", p.Name, p.Run) }

// sent reports whether a send succeeded. It closes a link whose queue is full, so that the peer never misses a message unnoticed.
func (in *Ingress) sent(c *link.Conn, err error) bool {
	if err == nil {
		return true
	}
	in.counts.unsent.Add(1)
	if !errors.Is(err, link.ErrClosed) {
		in.log.Warn("ingress: closing the link of a gateway that is not reading", "peer", c.Peer().Name, "error", err)
		c.Abort(err)
	}
	return false
}

// up runs before anything else happens on the link.
func (in *Ingress) up(c *link.Conn) {
	from := c.Peer()
	in.mu.Lock()
	for _, a := range in.leading {
		in.sent(c, c.SendAnnounce(a))
	}
	if in.members != nil {
		in.sent(c, c.SendMembers(in.members))
	}
	first := in.setPeerLocked(c, true) == 1
	in.mu.Unlock()
	in.log.Info("ingress: link up", "peer", from.Name, "role", from.Role, "addr", from.Addr)
	if in.cfg.OnPeer != nil && first {
		in.cfg.OnPeer(from.Name, from.Role, true)
	}
}

func (in *Ingress) down(c *link.Conn, err error) {
	from := c.Peer()
	in.mu.Lock()
	last := in.setPeerLocked(c, false) == 0
	in.mu.Unlock()
	in.log.Info("ingress: link down", "peer", from.Name, "error", err)
	if in.cfg.OnEnd != nil {
		in.cfg.OnEnd(process(from))
	}
	if in.cfg.OnPeer != nil && last {
		in.cfg.OnPeer(from.Name, from.Role, false)
	}
	if in.cfg.OnLost != nil && last && from.Role == peer.RoleGateway {
		in.cfg.OnLost(from.Name, time.Since(c.Heard()))
	}
}

// setPeerLocked adds or removes a link, and returns how many its peer has now. The caller holds mu.
func (in *Ingress) setPeerLocked(c *link.Conn, up bool) int {
	who := c.Peer().Identity
	peers := maps.Clone(*in.peers.Load())
	links := slices.DeleteFunc(slices.Clone(peers[who]), func(other *link.Conn) bool { return other == c })
	if up {
		links = append(links, c)
	}
	if peers[who] = links; len(links) == 0 {
		delete(peers, who)
	}
	in.peers.Store(&peers)
	return len(links)
}
