package session

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	mathrand "math/rand/v2"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/conn/engine"
	"teahouse/gateway/conn/limit"
	"teahouse/gateway/relay"
	"teahouse/gateway/session/witness"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Upstream sends calls to the nodes; gateway/edge builds it from gateway/upstream and the admission gate.
// Callers must not hold a lock that any call's done function takes.
type Upstream interface {
	// Call calls done with the answer exactly once, from any goroutine, perhaps before it returns.
	Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response))
	// Locate asks the coordinator for the current table of a correspondence match. It calls done as Call does.
	Locate(table game.TableID, done func(*linkpb.Response))
	// Withdraw rejects the session's call that waits for admission, if it has one.
	Withdraw(session uint64)
	// SessionClosed tells the leader of the table that the client is gone.
	SessionClosed(*linkpb.SessionClosed)
}

func (h *Hub) withdraw(s *session) {
	if s.id != 0 {
		h.up.Withdraw(s.id)
	}
}

// Config configures the sessions of a gateway. A zero field means its default.
type Config struct {
	// Gateway is the name that Welcome carries.
	Gateway string
	// Verifier checks session tokens; *token.Verifier is one. Required.
	Verifier Verifier
	// VerifyWorkers is the number of goroutines of Run that verify tokens. Default: none, the goroutine that reads a login verifies it.
	VerifyWorkers int
	// Keys returns the ids of the signing keys that Verifier accepts. They are reported to the nodes, which switch to a new key only
	// once all gateways accept it. Default: none are reported.
	Keys func() []string
	// Limits of one client.
	Limits wire.Limits
	// MaxOutbound limits the bytes pending for a client, apart from large views. Beyond it the client gets Bye TOO_SLOW.
	// Default 256 KiB.
	MaxOutbound int
	// Attaches limits the rate of a client's attach and watch calls, each of which may cost a whole hand of events. Excess
	// calls get TOO_OFTEN. Default 2 per second, burst 16.
	Attaches limit.Rate
	// Hints limits the rate of a client's hint requests, each of which runs a bot on a node. Excess calls get TOO_OFTEN.
	// Default 2 per second, burst 8.
	Hints limit.Rate
	// Calls limits the rate of all calls of a client. Excess calls get TOO_OFTEN. Default 20 per second, burst 100.
	Calls limit.Rate
	// Frames limits the rate of all frames from a client but signals. Exceeding it causes Bye TOO_OFTEN. Default 50 per second, burst 200.
	Frames limit.Rate
	// Signals limits the signals of a client. Those beyond the limits are dropped.
	Signals relay.Limits
	// Leaders gets the signals of the clients. Default: clients have no signals.
	Leaders Leaders
	// RenewAfter is the age of a client's token at which it gets a new one. Default half of token.Lifetime.
	RenewAfter time.Duration
	// SweepEvery is how often deadlines, heartbeats and tickets are checked. Default 250 ms.
	SweepEvery time.Duration
	// Loops drive the connections that have their own file descriptor. Default: every connection gets a goroutine.
	Loops *engine.Loops
	// Framer rebuilds the Framer of a session that is adopted in a hot restart, from the state that its MarshalBinary returned.
	// Default: only sessions with length-prefixed frames can be adopted.
	Framer func(state []byte) (wire.Framer, error)
	// Nodes receive reports of the connected players, and return the notices that concern neither tables nor queues.
	// Default: no reports and no such notices.
	Nodes Nodes
	// Drained reports whether the gateway is out of service, so that it refuses new clients. May be nil.
	Drained func() bool
	// Availability holds the gateway's other conditions, to which the Hub adds its own. Default: only the Hub's own.
	Availability *availability.Tracker
	// Now is the clock. Default: time.Now.
	Now func() time.Time
	// Rand makes the session ids of this process unique. Default: crypto/rand.
	Rand io.Reader
	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
}

// Verifier checks a session token and returns its claims. VerifyLate also accepts an expired token whose family is still valid.
type Verifier interface {
	Verify(text string, now time.Time) (token.Claims, error)
	VerifyLate(text string, now time.Time) (token.Claims, error)
}

func (c Config) withDefaults() (Config, error) {
	var err error
	if c.Limits, err = c.Limits.WithDefaults(); err != nil {
		return c, err
	}
	if c.MaxOutbound == 0 {
		c.MaxOutbound = 256 << 10
	}
	c.Attaches = c.Attaches.Or(limit.Rate{PerSecond: 2, Burst: 16})
	c.Hints = c.Hints.Or(limit.Rate{PerSecond: 2, Burst: 8})
	c.Calls = c.Calls.Or(limit.Rate{PerSecond: 20, Burst: 100})
	c.Frames = c.Frames.Or(limit.Rate{PerSecond: 50, Burst: 200})
	if c.Signals, err = c.Signals.WithDefaults(); err != nil {
		return c, fmt.Errorf("session: %w", err)
	}
	if c.RenewAfter == 0 {
		c.RenewAfter = token.Lifetime / 2
	}
	if c.SweepEvery == 0 {
		c.SweepEvery = 250 * time.Millisecond
	}
	if c.Availability == nil {
		c.Availability = new(availability.Tracker)
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Rand == nil {
		c.Rand = rand.Reader
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	switch {
	case c.Verifier == nil:
		return c, errors.New("session: Verifier is missing")
	case c.SweepEvery < 0 || c.RenewAfter < 0:
		return c, errors.New("session: SweepEvery and RenewAfter must be positive")
	case c.MaxOutbound < min(c.Limits.MaxFrame, usualPayload):
		return c, fmt.Errorf("session: MaxOutbound is below %d", min(c.Limits.MaxFrame, usualPayload))
	}
	for _, r := range []limit.Rate{c.Attaches, c.Hints, c.Calls, c.Frames} {
		if err := r.Check(); err != nil {
			return c, fmt.Errorf("session: %w", err)
		}
	}
	return c, nil
}

// Visitor holds the limits that a client shares with others from the same address; *front.Visit implements it.
type Visitor interface {
	// Trusted reports whether the client is exempt from Config.Calls and Config.Frames.
	Trusted() bool
	// Secure reports whether the client uses TLS.
	Secure() bool
	// LoginsChosen reports whether the operator has set the address's login rate. The nodes then skip their own limit per address.
	LoginsChosen() bool
	// Login and Resume report whether the address may log in or resume now. Resume is called before the token is verified,
	// and Resumed reports whether the token was valid.
	Login() bool
	Resume() bool
	Resumed(good bool)
	// Hold reserves more memory for an incomplete frame, or releases some if bytes is negative. It returns false if no memory
	// is available.
	Hold(bytes int) bool
	// Leave means that the connection is closed. It is called once, and nothing else after it.
	Leave()
}

// Via describes a client's transport. The zero value means length-prefixed frames and a client that keeps its own token.
type Via struct {
	// Framer must not be shared with another connection.
	Framer wire.Framer
	// Token is the token from the cookie of an HTTP upgrade. It replaces the empty token of auth.resume and auth.return.
	// No other login is possible on this connection, and the client is never sent a token, not even a renewed one.
	Token string
	// Input holds bytes that were already read from the connection. The session takes ownership of it.
	Input []byte
	// Client is the client's address, where the connection comes from a proxy. Default: the connection's remote address.
	Client net.Addr
}

// anybody is a Visitor without per-address limits.
type anybody struct{}

func (anybody) Trusted() bool      { return false }
func (anybody) Secure() bool       { return false }
func (anybody) LoginsChosen() bool { return false }
func (anybody) Login() bool        { return true }
func (anybody) Resume() bool       { return true }
func (anybody) Resumed(bool)       {}
func (anybody) Hold(int) bool      { return true }
func (anybody) Leave()             {}

// rates holds Config.Calls, Config.Frames and Config.Signals, whose rates may change while the Hub runs.
type rates struct {
	calls, frames limit.Rate
	signals       relay.Limits
}

// SetRates changes Config.Calls, Config.Frames and the rate of Config.Signals for all clients; a zero Rate means the default.
func (h *Hub) SetRates(calls, frames, signals limit.Rate) error {
	c := Config{Calls: calls, Frames: frames, Signals: relay.Limits{Rate: signals, Bytes: h.cfg.Signals.Bytes}, Verifier: h.cfg.Verifier}
	c, err := c.withDefaults()
	if err == nil {
		h.rates.Store(&rates{c.Calls, c.Frames, c.Signals})
	}
	return err
}

// Hub holds all sessions of a gateway. Its methods may be called from any goroutine.
type Hub struct {
	// immutable
	cfg      Config
	up       Upstream
	methods  *wire.Methods
	made     time.Time
	instance uint64    // random upper half of this process's session ids
	inbounds sync.Pool // pool of *inbound without a buffer
	input    sync.Pool // pool of input buffers, as *[]byte
	output   sync.Pool

	unverified loginQueue

	stats counters
	rates atomic.Pointer[rates]

	revoked     revoked
	maintenance atomic.Int64 // start of maintenance in Unix ms; 0 = none is planned
	schedule    schedule
	topics      topics
	sent        atomic.Int64            // how many clients Drain or Divert may have disconnected; sets the spread of their reconnect delays
	leavers     atomic.Pointer[Leavers] // nil = no handover is in progress
	spectators  spectators
	closes      closes
	started     witness.Journal

	nonces sync.Mutex
	nonce  *mathrand.ChaCha8 // guarded by nonces

	mu       sync.RWMutex // taken after a session's lock, never before it
	last     uint32       // counter of the session ids
	sessions map[uint64]*session
	players  map[game.PlayerID]*session // the newest session of each player, by epoch
	lobby    map[*session]bool          // the sessions that follow the lobby's chat
	open     [len(schemes)]int          // sessions by transport
	stepped  bool                       // in a simulation: sessions are visited in the order of their ids
	leaving  time.Time                  // the disconnect time that Warn has announced, or zero
	moving   map[*session]time.Time     // sessions that Shed has asked to move, with their deadlines; Shed owns the entries; nil = no drain
	gone     []*linkpb.Holder           // clients with a ticket, or in a room, that have left since the last sweep
	empty    chan struct{}              // closed when Drain has begun and no session is left
}

// NewHub makes a Hub without sessions.
func NewHub(cfg Config, up Upstream) (*Hub, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	var random [4]byte
	var seed [32]byte
	if _, err := io.ReadFull(cfg.Rand, random[:]); err != nil {
		return nil, fmt.Errorf("session: no randomness: %w", err)
	}
	if _, err := io.ReadFull(cfg.Rand, seed[:]); err != nil {
		return nil, fmt.Errorf("session: no randomness: %w", err)
	}
	h := &Hub{
		cfg: cfg, up: up, made: cfg.Now(),
		methods:  wire.NewMethods(),
		nonce:    mathrand.NewChaCha8(seed),
		instance: uint64(binary.BigEndian.Uint32(random[:])) << 32,
		sessions: map[uint64]*session{},
		players:  map[game.PlayerID]*session{},
		lobby:    map[*session]bool{},
		empty:    make(chan struct{}),
	}
	if cfg.VerifyWorkers > 0 {
		h.unverified.ready = make(chan struct{}, maxUnverified)
	}
	h.rates.Store(&rates{cfg.Calls, cfg.Frames, cfg.Signals})
	h.topics = newTopics(func() uint64 { return h.unguessable() })
	h.spectators = newSpectators()
	h.inbounds.New = func() any { return &inbound{buffers: &h.input} }
	h.input.New = func() any { b := make([]byte, readBuffer); return &b }
	h.output.New = func() any { b := make([]byte, 0, readBuffer); return &b }
	return h, nil
}

// Run checks heartbeats, deadlines and tickets until ctx ends. Call Drain afterwards.
func (h *Hub) Run(ctx context.Context) {
	var hearing sync.WaitGroup
	defer hearing.Wait()
	hearing.Go(func() { h.hear(ctx) })
	hearing.Go(func() { h.show(ctx) })
	for range h.cfg.VerifyWorkers {
		hearing.Go(func() { h.verify(ctx) })
	}
	ticker := time.NewTicker(h.cfg.SweepEvery)
	defer ticker.Stop()
	last := h.cfg.Now()
	for {
		select {
		case <-ticker.C:
			now := h.cfg.Now()
			h.sweep(last, now)
			last = now
		case <-ctx.Done():
			return
		}
	}
}

// sweep visits the sessions that are due; last is the time of the previous sweep. A late sweep means that this process was paused. What
// the clients sent meanwhile is still unread, so it extends the deadlines of all sessions.
func (h *Hub) sweep(last, now time.Time) {
	h.askRevoked(now)
	h.started.Report(now, h.up.Call)
	paused := max(0, now.Sub(last)-2*h.cfg.SweepEvery)
	var here []holder
	due := h.schedule.take(h.moment(now))
	if paused > 0 {
		due = h.all()
	}
	for _, s := range due {
		if held := s.sweep(now, paused); held.anything() {
			here = append(here, held)
		}
	}
	h.tellPresent(here)
	h.tellNodes(due)
	h.askTables()
}

// Serve handles one client connection, closes it, and then calls from.Leave. It may return earlier if Config.Loops drive
// the connection. If from is nil, no per-address limits apply.
func (h *Hub) Serve(conn net.Conn, from Visitor, via Via) {
	boundSocket(conn)
	if via.Client == nil {
		via.Client = conn.RemoteAddr()
	}
	s := newSession(h, from, via, via.Client)
	if h.cfg.Loops != nil && s.loop(h.cfg.Loops, conn) {
		return
	}
	s.serve(conn)
	s.visitor.Leave()
}

// admit registers the session, or refuses it with a Bye.
func (h *Hub) admit(s *session) {
	if refusal := h.enter(s); refusal != wirepb.Code_OK {
		s.bye(refusal, "try again later")
	}
	s.mu.Lock()
	s.unlock() // unlike mu.Unlock, this schedules the deadline for Hello
}

// enter gives the session its id.
func (h *Hub) enter(s *session) (refusal wirepb.Code) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.stopping() {
		return wirepb.Code_SHUTTING_DOWN
	}
	h.stats.accepted.Add(1)
	s.id = h.numberLocked()
	h.addLocked(s)
	return wirepb.Code_OK
}

func (h *Hub) addLocked(s *session) {
	h.sessions[s.id] = s
	h.open[s.transport()]++
	if s.lobby.Load() {
		h.lobby[s] = true
	}
}

// removeLocked forgets a session, which may never have been added.
func (h *Hub) removeLocked(s *session, player game.PlayerID) {
	if h.sessions[s.id] == s {
		delete(h.sessions, s.id)
		delete(h.lobby, s)
		h.open[s.transport()]--
	}
	if h.players[player] == s {
		delete(h.players, player)
	}
	h.signalEmptyLocked()
}

func (h *Hub) numberLocked() uint64 {
	for {
		h.last++
		id := h.instance | uint64(h.last)
		if _, taken := h.sessions[id]; !taken && id != 0 {
			return id
		}
	}
}

func (h *Hub) leave(s *session) {
	player, held := s.closed()
	h.withdraw(s)
	if l := h.leavers.Load(); l != nil {
		l.forget(s)
	}
	h.noFollower(player, s.epoch.Load())
	h.noWatcher(s)
	h.mu.Lock()
	defer h.mu.Unlock()
	h.goneLocked(held)
	h.removeLocked(s, player)
}

// ending reports whether this gateway is sending its clients to other gateways. The caller holds mu.
func (h *Hub) ending() bool { return h.stopping() || !h.leaving.IsZero() || h.moving != nil }

// claim registers s as the player's session with this epoch. If the player has another session here, it returns the one
// with the lower epoch, which is superseded and may be s itself.
func (h *Hub) claim(s *session, player game.PlayerID, epoch uint64) (superseded *session) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.sessions[s.id] != s {
		return nil // the session closed while its login was in flight
	}
	old := h.players[player]
	if old != nil && old.epoch.Load() > epoch {
		return s
	}
	h.players[player] = s
	return old
}

// Push delivers a node's message to one session. A push without a session carries a linkpb.StartedMatch.
func (h *Hub) Push(p *linkpb.Push) {
	if p.Session == 0 && p.Kind == 0 && len(p.Payload) > 0 {
		h.started.Add(p.Payload)
		return
	}
	s := h.session(p.Session)
	if s == nil {
		h.stats.pushesDropped.Add(1)
		return
	}
	s.push(p)
}

// Led handles a group's new leader. For a shard it restores the streams of its tables. A new leader of the coordinator must be
// told which sessions are present.
func (h *Hub) Led(group game.GroupID) {
	if group == game.Coordinator {
		h.started.Suspect()
		h.Members()
		return
	}
	h.reattachAll(group)
}

// Waiting notifies the clients at the group's tables that the group has no leader. Each gets a second notice when its
// table responds again.
func (h *Hub) Waiting(group game.GroupID) {
	for _, s := range h.all() {
		s.wait(group)
	}
}

// movingAtOnce is how many clients get the Moving notice in a write of its own. A write to each client of a large shard would take
// longer than the transfer.
const movingAtOnce = 128

// Moving notifies the clients at the group's tables that the tables are moving to another node. Clients beyond movingAtOnce
// get the notice with their next message.
func (h *Hub) Moving(group game.GroupID) {
	now, told := h.cfg.Now(), 0
	for _, s := range h.all() {
		if s.moves(group, told >= movingAtOnce, now) {
			told++
		}
	}
}

// Members handles a new member list. The next sweep checks all tickets, because a push may have been lost with a node.
func (h *Hub) Members() {
	for _, s := range h.all() {
		s.readBindingSoon()
	}
}

// unguessable returns a random nonce, which a client can only echo if it has read it. The top bit keeps it distinct from
// the nonces of lag measurements, which count up.
func (h *Hub) unguessable() uint64 {
	h.nonces.Lock()
	defer h.nonces.Unlock()
	return h.nonce.Uint64() | 1<<63
}

func (h *Hub) Len() int {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return len(h.sessions)
}

func (h *Hub) all() []*session {
	h.mu.RLock()
	defer h.mu.RUnlock()
	all := make([]*session, 0, len(h.sessions))
	for _, s := range h.sessions {
		all = append(all, s)
	}
	if h.stepped {
		slices.SortFunc(all, func(a, b *session) int { return cmp.Compare(a.id, b.id) })
	}
	return all
}

// returnsOver returns the period over which to spread the reconnects of this many disconnected clients. The rate is at most
// 5000 per second, because each reconnect is written to the coordinator's log.
func returnsOver(clients int64) time.Duration {
	return max(500*time.Millisecond, time.Duration(clients)*200*time.Microsecond)
}

// jitter picks a random delay, so that returning clients do not all arrive at once.
func jitter(base, spread time.Duration) uint32 {
	return uint32((base + mathrand.N(spread)) / time.Millisecond)
}
