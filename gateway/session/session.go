package session

import (
	"math"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/limit"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

type state uint8

const (
	fresh     state = iota // no Hello yet
	greeted                // Hello and Welcome exchanged
	loggingIn              // a login is in flight
	open                   // logged in
)

// session is one client connection. Its driver calls handle and pause to read, and nextLocked and wroteLocked to write.
// The drivers are goroutines (blocking.go), event loops (looped.go) and simulations (Steps).
type session struct {
	// immutable
	hub          *Hub
	line         driver
	framer       wire.Framer
	visitor      Visitor
	record       *access.Conn  // the connection's access log record; nil = the Visitor has none
	origin       uint64        // the client's network (see Origin); 0 = trusted or unknown
	token        string        // from a cookie, never sent to the client; empty = the client has its own
	id           uint64        // session id; 0 = the Hub never admitted the session
	epoch        atomic.Uint64 // set once, by the login; atomic because Hub.claim reads it
	lobby        atomic.Bool   // the client follows the lobby's chat
	deltas       bool          // Hello.view_deltas; guarded by mu
	secure       bool          // over TLS
	openTables   bool          // Hello.open_tables; guarded by mu
	tableMoves   bool          // Hello.table_moves, or the client has asked to change tables; guarded by mu
	takesSignals bool          // Hello.signals, if the gateway has Config.Leaders; guarded by mu
	bucket       atomic.Int64  // its bucket in the schedule; 0 = none

	watches atomic.Uint64 // the table that the client watches as a spectator; 0 = none. Changed under Hub.spectators.mu

	in     *inbound     // owned by the reader; nil = no buffered input
	frames limit.Bucket // owned by the reader

	mu       sync.Mutex // never held while calling the Upstream
	out      outbound
	state    state
	warned   bool   // GoingAway has been sent
	sentAway bool   // it has ended because this gateway asked its client to move
	leaves   bool   // asked to leave for another process; see Leavers
	left     bool   // released for a handover
	kept     int32  // bytes reserved for an incomplete frame
	heard    moment // when the last complete frame arrived, at first when the client connected; progressed advances it
	came     moment // start of the time limit for login: when the client connected, plus the time spent on refused logins
	begun    moment // when the incomplete frame began, advanced by progressed; 0 = there is none
	pinged   moment // when the first Ping after the last Pong was sent; 0 = none was
	player   game.PlayerID
	*caller
}

// caller is the state of a client that has made a call. It is allocated on the first call, which most unauthenticated
// connections never make.
type caller struct {
	asked      moment // when the login in flight began
	calls      int    // the client's own unanswered calls
	stream     stream
	deferred   *deferral // a Released push that is being held back; nil = none
	alias      alias
	views      delta.Stream
	binding    binding
	room       membership
	often      limit.Bucket // rate limit on all calls
	attach     limit.Bucket
	hints      limit.Bucket
	challenges limit.Bucket
	reading    reading
	lag        lag
	family     family
	friends    friendList
	signals    *signals    // nil = the client has had none
	told       activity    // as last reported to the nodes
	refusal    wirepb.Code // of the last login; OK = none was refused, or a later one has succeeded
}

// moment is a time relative to the hub's creation, a third of the size of a time.Time. 0 = never.
type moment time.Duration

func (h *Hub) moment(now time.Time) moment { return 1 + moment(now.Sub(h.made)) }

// later advances m by the length of a pause, but not beyond now.
func (m *moment) later(paused time.Duration, now moment) { *m += min(moment(paused), now-*m) }

// since returns the time from m to now.
func (m moment) since(now moment) time.Duration { return time.Duration(now - m) }

func newSession(h *Hub, from Visitor, via Via, addr net.Addr) *session {
	if from == nil {
		from = anybody{}
	}
	if via.Framer == nil {
		via.Framer = wire.Binary{}
	}
	now := h.moment(h.cfg.Now())
	s := &session{hub: h, visitor: from, record: access.Of(from), framer: via.Framer, token: via.Token, secure: from.Secure(), heard: now, came: now}
	if !from.Trusted() {
		s.origin = Origin(addr)
	}
	s.out.said = now
	if len(via.Input) > 0 {
		s.input().buf, s.in.w = via.Input, len(via.Input)
	}
	return s
}

// frame handles one frame. Every kind of frame counts toward the rate limit, except a signal, which has its own.
func (s *session) frame(f wire.Frame) {
	s.hub.stats.framesIn.Add(1)
	s.hub.stats.bytesIn.Add(uint64(f.Len))
	now := s.hub.cfg.Now()
	var e *wirepb.Envelope
	if f.Kind == wire.Message {
		var err error
		if e, err = s.framer.Parse(f.Body); err != nil { // this is where untrusted bytes become an Envelope
			s.bye(wirepb.Code_BAD_FRAME, "not an Envelope")
			return
		}
	}
	if m := e.GetSignal(); m != nil && s.signal(m, now) {
		return
	}
	if !s.visitor.Trusted() && !s.frames.Take(s.hub.rates.Load().frames, now) {
		s.bye(wirepb.Code_TOO_OFTEN, "too many messages")
		return
	}
	if f.Kind == wire.Message {
		s.message(e, now)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state != fresh {
		s.heard = s.hub.moment(now) // before Hello, control frames must not extend the deadline
	}
	if f.Body != nil {
		s.enqueueLocked(now, func(buf []byte) ([]byte, error) { return append(buf, f.Body...), nil })
	}
	if f.Kind == wire.Last {
		s.recordEndLocked(access.Cause{Reason: access.Closed, ByPeer: true, Detail: "WebSocket close frame"}, now)
		s.endLocked(nil, false, now)
	}
}

// message handles one message.
func (s *session) message(e *wirepb.Envelope, now time.Time) {
	s.mu.Lock()
	s.heard = s.hub.moment(now)
	greeted, takesSignals := s.state != fresh, s.takesSignals
	s.mu.Unlock()
	hello := e.GetHello()
	switch b := e.Body.(type) {
	case *wirepb.Envelope_Hello:
		if greeted {
			s.bye(wirepb.Code_BAD_FRAME, "a second Hello")
			return
		}
		s.hello(hello, now)
		return
	case *wirepb.Envelope_Ping:
		if greeted {
			s.hub.stats.pings.Add(1)
			pong := &wirepb.Pong{Nonce: b.Ping.Nonce, TimeMs: ago(now, 0)}
			s.send(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: pong}}, now)
			return
		}
	case *wirepb.Envelope_Pong:
		if greeted {
			s.pong(b.Pong, now)
			return
		}
	case *wirepb.Envelope_Signal:
		if takesSignals { // the client is not logged in
			return
		}
	case *wirepb.Envelope_Call:
		if greeted {
			s.record.Called()
			s.call(b.Call, now)
			return
		}
	}
	s.bye(wirepb.Code_BAD_FRAME, "unexpected message")
}

func (s *session) hello(h *wirepb.Hello, now time.Time) {
	if h.Version < wire.MinVersion {
		s.bye(wirepb.Code_VERSION_UNSUPPORTED, "please update")
		return
	}
	if code, detail := s.hub.refusal(); code != wirepb.Code_OK {
		s.hub.cfg.Availability.Refused.Add(1)
		s.bye(code, detail)
		return
	}
	limits := s.hub.cfg.Limits
	s.mu.Lock()
	defer s.unlock()
	s.state, s.deltas, s.openTables = greeted, h.GetViewDeltas(), h.GetOpenTables()
	s.tableMoves, s.takesSignals = h.GetTableMoves(), h.GetSignals() && s.hub.cfg.Leaders != nil
	var maxSignal *uint32
	if s.takesSignals {
		maxSignal = new(uint32(s.hub.cfg.Signals.Bytes))
	}
	s.sendLocked(&wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{
		Version:     min(h.Version, wire.Version),
		Gateway:     s.hub.cfg.Gateway,
		HeartbeatMs: uint32(limits.Heartbeat.Milliseconds()),
		IdleMs:      uint32(limits.Idle.Milliseconds()),
		MaxFrame:    uint32(limits.MaxFrame),
		MaxSignal:   maxSignal,
	}}}, now)
	s.goAwayLocked(now)
}

// goAway sends GoingAway if the gateway is shutting down.
func (s *session) goAway() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.goAwayLocked(s.hub.cfg.Now())
}

// goAwayLocked warns the client if the gateway is shutting down.
func (s *session) goAwayLocked(now time.Time) { s.warnLocked(s.hub.leavesAt(), now) }

// warnLocked sends GoingAway with the deadline at, once and only after Welcome.
func (s *session) warnLocked(at, now time.Time) {
	if s.warned || s.state == fresh || at.IsZero() {
		return
	}
	s.warned = true
	in := uint32(min(max(0, at.Sub(now).Milliseconds()), math.MaxUint32))
	s.sendLocked(&wirepb.Envelope{Body: &wirepb.Envelope_GoingAway{GoingAway: &wirepb.GoingAway{InMs: in}}}, now)
}

// keep sets the number of bytes reserved for an incomplete frame. It returns false if the memory is not available.
func (s *session) keep(bytes int) bool {
	s.mu.Lock()
	defer s.unlock()
	switch {
	case bytes == 0:
		s.begun = 0
	case s.begun == 0:
		s.begun = s.hub.moment(s.hub.cfg.Now())
	}
	if !s.visitor.Hold(bytes - int(s.kept)) {
		return false
	}
	s.kept = int32(bytes)
	return true
}

// pong handles a Pong. The answer to a heartbeat only shows that the client is alive.
func (s *session) pong(p *wirepb.Pong, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pinged = 0
	if s.caller == nil {
		return
	}
	s.reading.pong(p.Nonce)
	if s.lag.answered(p.Nonce, now) {
		s.hub.stats.roundTrips.Add(1)
		s.hub.stats.lag.Observe(s.lag.last())
	}
}

// measureLocked sends a Ping if a lag measurement is due. It is called just before other output to a client that sits at
// a table or is being notified of one, so that both share a write.
func (s *session) measureLocked(now time.Time) {
	if nonce, ok := s.lag.ask(now); ok {
		s.pingLocked(nonce, now)
	}
}

// frameRoom is an upper limit on the bytes that a message to a client needs besides its payload and strings.
const frameRoom = 64

// fits reports whether a message with n bytes of payload and text stays within the limit that
// Welcome announced.
func (s *session) fits(n int) bool { return n+frameRoom <= s.hub.cfg.Limits.MaxFrame }

func (s *session) send(e *wirepb.Envelope, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.sendLocked(e, now)
}

func (s *session) sendLocked(e *wirepb.Envelope, now time.Time) {
	s.enqueueLocked(now, func(buf []byte) ([]byte, error) { return s.framer.Append(buf, e) })
}

func (s *session) pushLocked(p wire.Push, now time.Time) {
	if s.caller != nil && s.alias != (alias{}) {
		p = s.alias.rename(p)
	}
	s.out.admit(len(p.Payload))
	s.enqueueLocked(now, func(buf []byte) ([]byte, error) { return s.framer.AppendPush(buf, p) })
}

// ago returns the Unix time in ms that lies age ms before now.
func ago(now time.Time, age uint64) uint64 {
	ms := uint64(max(0, now.UnixMilli()))
	return ms - min(age, ms)
}

// bye ends the session with a reason.
func (s *session) bye(code wirepb.Code, detail string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.byeLocked(code, detail, s.hub.cfg.Now())
}

func (s *session) byeLocked(code wirepb.Code, detail string, now time.Time) {
	if s.out.closing {
		return
	}
	s.hub.stats.byes[code].Add(1)
	bye := &wirepb.Bye{Code: code, Detail: detail}
	switch code {
	case wirepb.Code_HANDSHAKE_TIMEOUT, wirepb.Code_IDLE_TIMEOUT, wirepb.Code_TOO_SLOW, wirepb.Code_SESSION_FORGOTTEN:
		bye.Reconnect = true
	case wirepb.Code_SHUTTING_DOWN, wirepb.Code_UNAVAILABLE:
		bye.Reconnect, bye.AfterMs = true, jitter(0, returnsOver(s.hub.sent.Load()))
	case wirepb.Code_SERVER_FULL, wirepb.Code_TOO_OFTEN:
		bye.Reconnect, bye.AfterMs = true, jitter(time.Second, 4*time.Second)
	case wirepb.Code_BAD_FRAME, wirepb.Code_FRAME_TOO_LONG, wirepb.Code_INTERNAL:
		// A proxy or the link may have damaged the frame. Only a login that is too long will be so again.
		if code != wirepb.Code_FRAME_TOO_LONG || s.state != greeted {
			bye.Reconnect, bye.AfterMs = true, jitter(500*time.Millisecond, time.Second)
		}
	}
	s.recordEndLocked(access.OfBye(bye), now)
	s.endLocked(bye, code == wirepb.Code_TOO_SLOW, now)
	s.hub.cfg.Logger.Debug("session ended", "session", s.id, "player", uint64(s.player), "code", code.String())
}

func (s *session) isClosing() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.out.closing
}

// isOver reports whether input must be dropped (closing), or held back while a handover waits for a call (waits).
func (s *session) isOver() (closing, waits bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.out.closing, s.leaves && s.busyLocked()
}

// closed runs once the connection is gone, and notifies the table.
func (s *session) closed() (player game.PlayerID, held holder) {
	s.mu.Lock()
	if !s.out.closing { // no Bye is sent, because the caller is about to close the connection
		s.recordEndLocked(access.Cause{Reason: access.Internal, Detail: "cannot poll the connection"}, s.hub.cfg.Now()) // ignored if a failed read has set the cause
		s.dropLocked()
		s.out.closing = true
	}
	var table game.TableID
	if s.caller != nil {
		player, held, table = s.player, s.holdsLocked(), s.stream.table
	}
	s.mu.Unlock()
	s.tellGone(table)
	return player, held
}

// sweep checks this session's deadlines; dueLocked must list the same ones. Time for which this process was paused does not
// count toward the client's timeouts. It returns the client's ticket and room if a presence report is due.
func (s *session) sweep(now time.Time, paused time.Duration) (held holder) {
	limits := s.hub.cfg.Limits
	s.mu.Lock()
	if s.out.closing {
		s.mu.Unlock()
		return held
	}
	at := s.hub.moment(now)
	s.heard.later(paused, at)
	s.came.later(paused, at)
	if s.begun != 0 {
		s.begun.later(paused, at)
	}
	switch {
	case s.state == fresh && s.heard.since(at) >= limits.Handshake:
		s.byeLocked(wirepb.Code_HANDSHAKE_TIMEOUT, "no Hello", now)
	case s.state == greeted && s.came.since(at) >= limits.Login:
		s.byeLocked(wirepb.Code_HANDSHAKE_TIMEOUT, "no log-in", now)
	case s.begun != 0 && s.begun.since(at) >= limits.Frame:
		s.byeLocked(wirepb.Code_IDLE_TIMEOUT, "a message was not finished", now)
	case s.heard.since(at) >= limits.Idle:
		s.byeLocked(wirepb.Code_IDLE_TIMEOUT, "no heartbeat received", now)
	case s.state != fresh && s.out.said.since(at) >= s.quiet():
		s.hub.stats.heartbeats.Add(1)
		s.pingLocked(0, now)
	}
	s.sweepDeferralLocked(now)
	if s.state == open && s.binding.due(now, s.room.code != 0) {
		held = s.holdsLocked()
	}
	read := held.ticket != 0 && s.binding.news // the client still needs the ticket's Progress
	renew := s.state == open && s.family.due(now)
	s.unlock()
	if renew {
		s.renew()
	}
	if read {
		s.readBinding(held.ticket)
		held.ticket = 0
	}
	s.reattach()
	s.tendSignals()
	return held
}

// quiet returns how long this session may send nothing before it sends a Ping: the heartbeat interval minus a per-session
// jitter of up to a quarter. Otherwise clients that connected together, as after a gateway failure, would stay synchronized.
func (s *session) quiet() time.Duration {
	heartbeat := s.hub.cfg.Limits.Heartbeat
	share := s.id * 0x9e3779b97f4a7c15 >> 56 // a hash of the id, from 0 to 255
	return heartbeat - heartbeat/4*time.Duration(share)/256
}

// push handles a node's message to this session.
func (s *session) push(p *linkpb.Push) {
	now := s.hub.cfg.Now()
	s.mu.Lock()
	stats := &s.hub.stats
	send := false
	switch {
	case s.out.closing || s.state != open || p.Epoch != s.epoch.Load():
	case p.SupersededBy > p.Epoch:
		s.byeLocked(wirepb.Code_SUPERSEDED, superseded, now)
	case p.Kind == wirepb.Push_NOTICE:
		send = s.noticeLocked(p, now)
	case game.TableID(p.Table) == s.stream.table && s.skipsLocked(p.Payload, now):
		s.stream.wanted = true
	default:
		switch s.stream.push(p.Kind, game.TableID(p.Table), p.Number) {
		case forward:
			send = true
			s.stream.released = releases(p.Payload)
			if s.stream.released {
				s.binding.moved(releaseIn(p.Kind, p.Payload).GetTicket(), now)
			}
			if s.stream.hear() {
				s.waitingLocked(s.stream.table, true, now)
			}
		case repeat:
			stats.repeats.Add(1)
		case gap:
			stats.gaps.Add(1)
		}
	}
	if send && !s.fits(len(p.Payload)) {
		// The client could not read it, and would fail on it again after each reconnect.
		s.hub.cfg.Logger.Error("a push is too long for a frame", "session", s.id, "player", s.player, "table", game.TableID(p.Table).String(), "bytes", len(p.Payload))
		s.byeLocked(wirepb.Code_INTERNAL, "a push is too long", now)
		send = false
	}
	if send {
		stats.pushes.Add(1)
		if p.Kind != wirepb.Push_NOTICE {
			s.measureLocked(now)
		}
		s.forwardOrDeferLocked(wire.Push{
			Kind: p.Kind, Table: p.Table, Number: p.Number, Payload: p.Payload, TimeMs: ago(now, p.AgeMs),
		}, now)
		if s.stream.released {
			*s.viewsLocked() = delta.Stream{}
		}
	} else {
		stats.pushesDropped.Add(1)
	}
	s.unlock()
	s.reattach()
}

// noticeLocked applies a node's notice to the session, and reports whether to forward it to the client.
func (s *session) noticeLocked(p *linkpb.Push, now time.Time) bool {
	n := &wirepb.Notice{}
	if err := proto.Unmarshal(p.Payload, n); err != nil {
		return false
	}
	if m := n.GetDetached(); m != nil && p.Table != 0 { // the leader is ending an attachment; attach again if it is still needed (see tellDetached)
		s.stream.wanted = s.stream.wanted || game.TableID(p.Table) == s.stream.table
		return false
	}
	if m := n.GetProgress(); m != nil && !s.binding.waits(m.Ticket) {
		return false
	}
	if m := n.GetMatched(); m != nil {
		if m.Open {
			s.binding.sees(m.Ticket)
		}
		if !s.binding.matched(m.Ticket, game.TableID(m.Table)) {
			return false
		}
		s.measureLocked(now)
	}
	if n.GetUnqueued() != nil {
		s.sendDeferredLocked(now) // the deferred Released gives the client the ticket, so it must precede Unqueued
	}
	if m := n.GetRoom(); m != nil {
		return s.roomLocked(m, now)
	}
	return true
}
