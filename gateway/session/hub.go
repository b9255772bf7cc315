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

	"teahouse/gateway/engine"
	"teahouse/gateway/internal/witness"
	"teahouse/gateway/limit"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/token"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Upstream brings calls to the nodes; gateway/upstream implements it.
type Upstream interface {
	// Call calls done with the answer exactly once, from any goroutine, perhaps before it returns.
	// Callers of both methods must not hold a lock that the done of any call takes.
	Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response))
	// SessionClosed tells the leader of the table that the client is gone.
	SessionClosed(*linkpb.SessionClosed)
}

// gated is an Upstream that makes some calls wait for admission.
type gated interface {
	// Withdraw rejects the session's waiting call, if it has one. The caller must not hold the session's lock.
	Withdraw(session uint64)
}

func (h *Hub) withdraw(s *session) {
	if up, ok := h.up.(gated); ok && s.id != 0 {
		up.Withdraw(s.id)
	}
}

// Config is how the sessions of a gateway behave. A zero field means its default.
type Config struct {
	// Gateway is the name that Welcome carries.
	Gateway string
	// Verifier checks session tokens; *token.Verifier is one. Required.
	Verifier Verifier
	// VerifyWorkers is the number of goroutines of Run that verify tokens. Default: none, the goroutine that reads a login verifies it.
	VerifyWorkers int
	// Keys are the ids of the keys that it accepts, which nodes are told; see token.Signer.Once. Default: they are told of none.
	Keys func() []string
	// Limits of one client.
	Limits wire.Limits
	// MaxOutbound bounds the bytes pending for a client, apart from large views; beyond it the
	// client gets Bye TOO_SLOW. Default 256 KiB.
	MaxOutbound int
	// Attaches bounds those of one client, and how often it watches a table: each may cost a whole hand of events. Beyond it
	// they are refused with TOO_OFTEN. Default 2 a second, 16 at once.
	Attaches limit.Rate
	// Hints bounds the questions of one client for hints, each of which costs a node the thinking of a bot. Beyond it they are refused
	// with TOO_OFTEN. Default 2 a second, 8 at once.
	Hints limit.Rate
	// Calls bounds the calls of one client, all of which cost a node something; any more get TOO_OFTEN.
	// Default 20 a second, 100 at once.
	Calls limit.Rate
	// Frames bounds everything that one client sends; any more end in Bye TOO_OFTEN. Default 50 a
	// second, 200 at once.
	Frames limit.Rate
	// RenewAfter is the age of a client's token at which it gets a new one. Default half of token.Lifetime.
	RenewAfter time.Duration
	// SweepEvery is how often deadlines, heartbeats and tickets are checked. Default 250 ms.
	SweepEvery time.Duration
	// Loops drive the connections that have a descriptor of their own. Default: each has a goroutine, as all others have.
	Loops *engine.Loops
	// Framer makes the Framer of a session that another process has served so far, from the state that its own gave (MarshalBinary).
	// Default: only those with length-prefixed frames can be taken over.
	Framer func(state []byte) (wire.Framer, error)
	// Nodes are told who is here, and tell these what concerns them beside tables and queues. Default: nobody is told anything.
	Nodes Nodes
	// Drained reports whether the gateway is out of service, so that it refuses new clients. May be nil.
	Drained func() bool
	// Now is the clock. Default: time.Now.
	Now func() time.Time
	// Rand makes the session ids of this process unique. Default: crypto/rand.
	Rand io.Reader
	// Logger gets what an operator should know. Default: no logging.
	Logger *slog.Logger
}

// Verifier tells whose session a token continues, or, late, who may log in again by one that has expired.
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
	if c.RenewAfter == 0 {
		c.RenewAfter = token.Lifetime / 2
	}
	if c.SweepEvery == 0 {
		c.SweepEvery = 250 * time.Millisecond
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

// Visitor is where a client comes from, and what it shares with others there; *front.Visit is one.
type Visitor interface {
	// Trusted reports whether the client has no limits of its own: neither Config.Calls nor Frames.
	Trusted() bool
	// Login and Resume report whether one may log in from there now, the latter before anybody has
	// looked at the token. Resumed tells what the token was.
	Login() bool
	Resume() bool
	Resumed(good bool)
	// Hold takes memory for so many bytes more of an unfinished frame, or gives them back. False =
	// there is none.
	Hold(bytes int) bool
	// Leave means that the connection is closed. It is called once, and nothing else after it.
	Leave()
}

// Via is how a client speaks. The zero value stands for length-prefixed frames and a client that keeps its own token.
type Via struct {
	// Framer is the connection's own.
	Framer wire.Framer
	// Token is what the cookie of an HTTP upgrade proved. It stands for the empty token of auth.resume and auth.return,
	// no other login is possible on this connection, and the client is told no token: neither this one nor a later one.
	Token string
	// Input is what has been read of the connection already. The session keeps it.
	Input []byte
	// Client is the client's address, where the connection comes from a proxy. Default: the connection's remote address.
	Client net.Addr
}

// anybody comes from where nobody counts.
type anybody struct{}

func (anybody) Trusted() bool { return false }
func (anybody) Login() bool   { return true }
func (anybody) Resume() bool  { return true }
func (anybody) Resumed(bool)  {}
func (anybody) Hold(int) bool { return true }
func (anybody) Leave()        {}

// rates are what may change while the Hub runs: Config.Calls and Config.Frames.
type rates struct{ calls, frames limit.Rate }

// SetRates changes Config.Calls and Config.Frames for all clients; a zero Rate means the default.
func (h *Hub) SetRates(calls, frames limit.Rate) error {
	c := Config{Calls: calls, Frames: frames, Verifier: h.cfg.Verifier}
	c, err := c.withDefaults()
	if err == nil {
		h.rates.Store(&rates{c.Calls, c.Frames})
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
	inbounds sync.Pool // of *inbound without a buffer
	input    sync.Pool // of their buffers
	output   sync.Pool

	unverified chan verification // nil = there are no workers

	stats counters
	rates atomic.Pointer[rates]

	revoked     revoked
	maintenance atomic.Int64 // see maintain
	schedule    schedule
	topics      topics
	sent        atomic.Int64            // how many Drain or Divert may have sent away
	diverting   atomic.Bool             // see Divert
	leavers     atomic.Pointer[Leavers] // nil = nobody is to leave
	stands      stands
	started     witness.Journal

	nonces sync.Mutex
	nonce  *mathrand.ChaCha8 // guarded by nonces

	mu       sync.RWMutex // taken after a session's lock, never before it
	last     uint32       // counter of the session ids
	sessions map[uint64]*session
	players  map[game.PlayerID]*session // the newest session of each player, by epoch
	lobby    map[*session]bool          // the sessions that follow the lobby's chat
	open     [len(schemes)]int          // sessions by transport
	stepped  bool                       // in a simulation: everything happens in the order of the ids
	leaving  time.Time                  // when everybody will be sent away; zero = that is not planned
	draining bool
	moving   map[*session]time.Time // the deadlines of Shed, which owns the entries; nil = no drain
	gone     []*linkpb.Holder       // clients with a ticket, or in a room, that have left since the last sweep
	empty    chan struct{}          // closed when draining and no session is left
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
		h.unverified = make(chan verification, maxUnverified)
	}
	h.rates.Store(&rates{cfg.Calls, cfg.Frames})
	h.topics = newTopics(func() uint64 { return h.unguessable() })
	h.stands = newStands()
	h.inbounds.New = func() any { return &inbound{buffers: &h.input} }
	h.input.New = func() any { b := make([]byte, readBuffer); return &b }
	h.output.New = func() any { b := make([]byte, 0, readBuffer); return &b }
	return h, nil
}

// Run watches heartbeats, deadlines and tickets until ctx ends. Call Drain then.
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

// Serve handles one client connection and closes it; then it calls from.Leave. It may return before, if Config.Loops drive
// the connection. If from is nil, nobody counts what comes from there.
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
	s.from.Leave()
}

// admit lets the session in or sends it a Bye.
func (h *Hub) admit(s *session) {
	if refusal := h.enter(s); refusal != wirepb.Code_OK {
		s.bye(refusal, "try again later")
	}
	s.mu.Lock()
	s.unlock() // schedules the deadline for Hello
}

// enter gives the session its id.
func (h *Hub) enter(s *session) (refusal wirepb.Code) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.draining {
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

// ending reports whether this gateway is sending its clients to others; mu is held.
func (h *Hub) ending() bool { return h.draining || !h.leaving.IsZero() || h.moving != nil }

// claim records that the player's session s has the epoch, and returns the same player's session
// with a lower one, which is superseded.
func (h *Hub) claim(s *session, player game.PlayerID, epoch uint64) (superseded *session) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.sessions[s.id] != s {
		return nil // it ended while its login was in flight
	}
	old := h.players[player]
	if old != nil && old.epoch.Load() > epoch {
		return s
	}
	h.players[player] = s
	return old
}

// Push takes a node's message to one session. One without a session is a linkpb.StartedMatch.
func (h *Hub) Push(p *linkpb.Push) {
	if p.Session == 0 && p.Kind == 0 && len(p.Payload) > 0 {
		h.started.Add(p.Payload)
		return
	}
	h.mu.RLock()
	s := h.sessions[p.Session]
	h.mu.RUnlock()
	if s == nil {
		h.stats.pushesDropped.Add(1)
		return
	}
	s.push(p)
}

// Led restores the streams of the group's tables. A new leader of the coordinator must be told which sessions are present.
func (h *Hub) Led(group game.GroupID) {
	if group == game.Coordinator {
		h.started.Suspect()
		h.Members()
		return
	}
	h.reattachAll(group)
}

// Waiting tells the clients at the group's tables that nobody runs them at the moment. Each is told that
// it is over once its table is heard again.
func (h *Hub) Waiting(group game.GroupID) {
	for _, s := range h.all() {
		s.wait(group)
	}
}

// movingAtOnce is how many clients get the Moving notice in a write of its own. A write to each client of a large shard would take
// longer than the transfer.
const movingAtOnce = 128

// Moving tells the clients at the group's tables that these pass to another node. Clients beyond movingAtOnce get the notice with
// their next message.
func (h *Hub) Moving(group game.GroupID) {
	now, told := h.cfg.Now(), 0
	for _, s := range h.all() {
		if s.moves(group, told >= movingAtOnce, now) {
			told++
		}
	}
}

// Members makes the next sweep ask about all tickets: a hint may have been lost with a node.
func (h *Hub) Members() {
	for _, s := range h.all() {
		s.readBindingSoon()
	}
}

// unguessable is a nonce that only who reads it can answer. It is never one of those that measure the lag,
// which count up.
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

// returnsOver is the time over which those come back whom a gateway has sent away when it ended: 5000 a second at most, because each takes an entry of the coordinator's log.
func returnsOver(clients int64) time.Duration {
	return max(500*time.Millisecond, time.Duration(clients)*200*time.Microsecond)
}

// smear picks a random delay, so that returning clients do not all arrive at once.
func smear(base, spread time.Duration) uint32 {
	return uint32((base + mathrand.N(spread)) / time.Millisecond)
}
