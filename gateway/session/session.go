package session

import (
	"math"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/internal/access"
	"teahouse/gateway/limit"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

type state uint8

const (
	fresh     state = iota // nothing said yet
	greeted                // Hello and Welcome exchanged
	loggingIn              // a login is in flight
	open                   // logged in
)

// session is one client connection. Who reads calls handle and pause, and who writes nextLocked and wroteLocked: goroutines
// (blocking), loops (looped) or a simulation (Steps).
type session struct {
	// immutable
	hub        *Hub
	line       line
	framer     wire.Framer
	from       Visitor
	record     *access.Conn  // of from; nil = it keeps none
	origin     uint64        // of the client; 0 = it does not count
	token      string        // proved by a cookie, and told to nobody; empty = the client has its own
	id         uint64        // 0 = never let in
	epoch      atomic.Uint64 // set once, by the login; atomic because Hub.claim reads it
	lobby      atomic.Bool   // the client follows the lobby's words
	deltas     bool          // Hello.view_deltas; guarded by mu
	secure     bool          // over TLS
	openTables bool          // Hello.open_tables; guarded by mu
	tableMoves bool          // Hello.table_moves, or the client has asked for a move; guarded by mu
	bucket     atomic.Int64  // of the schedule; 0 = in none

	watches atomic.Uint64 // the table at which the client watches; 0 = none. Changed under Hub.stands.mu

	in     *inbound     // owned by who reads; nil = nothing is there
	frames limit.Bucket // the same

	mu     sync.Mutex // never held while calling the Upstream
	out    outbound
	state  state
	warned bool   // GoingAway was said
	leaves bool   // another process is to take it over, see Leavers
	left   bool   // it has left for that
	kept   int32  // bytes of the frame of which the rest is missing
	heard  moment // when the last whole frame arrived, or the connection
	came   moment // when the connection arrived, and later by the time that log-ins were in flight
	begun  moment // when that frame began; 0 = there is none
	pinged moment // when the first Ping after the last Pong was sent; 0 = none was
	player game.PlayerID
	*caller
}

// caller is what there is of a client once it has made a call; before that it is nil, and most strangers stay so.
type caller struct {
	asked      moment // when the log-in in flight began
	calls      int    // the client's own unanswered calls
	stream     stream
	deferred   *deferral // nil = none
	alias      alias
	base       []byte // of view deltas; nil = none
	binding    binding
	room       membership
	often      limit.Bucket // calls
	attach     limit.Bucket
	hints      limit.Bucket
	challenges limit.Bucket
	reading    reading
	lag        lag
	family     family
	told       linkpb.Doing // what nodes have been told that the client does
}

// moment is a time since the hub was made, and takes a third of the room of a time.Time. 0 = never.
type moment time.Duration

func (h *Hub) moment(now time.Time) moment { return 1 + moment(now.Sub(h.made)) }

// later moves a moment by a pause, though not beyond now.
func (m *moment) later(paused time.Duration, now moment) { *m += min(moment(paused), now-*m) }

// since is how long ago it was.
func (m moment) since(now moment) time.Duration { return time.Duration(now - m) }

func newSession(h *Hub, from Visitor, via Via, addr net.Addr) *session {
	if from == nil {
		from = anybody{}
	}
	if via.Framer == nil {
		via.Framer = wire.Binary{}
	}
	now := h.moment(h.cfg.Now())
	s := &session{hub: h, from: from, record: access.Of(from), framer: via.Framer, token: via.Token, heard: now, came: now}
	if !from.Trusted() {
		s.origin = Origin(addr)
	}
	if v, ok := from.(interface{ Secure() bool }); ok {
		s.secure = v.Secure()
	}
	s.out.said = now
	if len(via.Input) > 0 {
		s.input().buf, s.in.w = via.Input, len(via.Input)
	}
	return s
}

// frame takes one frame. Each counts, whatever is in it.
func (s *session) frame(f wire.Frame) {
	s.hub.stats.framesIn.Add(1)
	s.hub.stats.bytesIn.Add(uint64(f.Len))
	now := s.hub.cfg.Now()
	if !s.from.Trusted() && !s.frames.Take(s.hub.rates.Load().frames, now) {
		s.bye(wirepb.Code_TOO_OFTEN, "too many messages")
		return
	}
	if f.Kind == wire.Message {
		s.message(f.Body, now)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state != fresh {
		s.heard = s.hub.moment(now) // a stranger has to say Hello
	}
	if f.Body != nil {
		s.sayLocked(now, func(buf []byte) ([]byte, error) { return append(buf, f.Body...), nil })
	}
	if f.Kind == wire.Last {
		s.recordEndLocked(access.Cause{Reason: access.Closed, ByPeer: true, Detail: "WebSocket close frame"}, now)
		s.endLocked(nil, false, now)
	}
}

// message takes one message. This is where untrusted bytes become an Envelope.
func (s *session) message(body []byte, now time.Time) {
	e, err := s.framer.Parse(body)
	if err != nil {
		s.bye(wirepb.Code_BAD_FRAME, "not an Envelope")
		return
	}
	s.mu.Lock()
	s.heard = s.hub.moment(now)
	greeted := s.state != fresh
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
	if drained := s.hub.cfg.Drained; drained != nil && drained() {
		s.bye(wirepb.Code_SHUTTING_DOWN, drainedDetail)
		return
	}
	if s.hub.diverting.Load() {
		s.bye(wirepb.Code_UNAVAILABLE, tryAnother)
		return
	}
	limits := s.hub.cfg.Limits
	s.mu.Lock()
	defer s.unlock()
	s.state, s.deltas, s.openTables = greeted, h.GetViewDeltas(), h.GetOpenTables()
	s.tableMoves = h.GetTableMoves()
	s.sendLocked(&wirepb.Envelope{Body: &wirepb.Envelope_Welcome{Welcome: &wirepb.Welcome{
		Version:     min(h.Version, wire.Version),
		Gateway:     s.hub.cfg.Gateway,
		HeartbeatMs: uint32(limits.Heartbeat.Milliseconds()),
		IdleMs:      uint32(limits.Idle.Milliseconds()),
		MaxFrame:    uint32(limits.MaxFrame),
	}}}, now)
	s.goAwayLocked(now)
}

// goAway tells the client that it will be sent away, if that is planned.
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

// keep takes in how many bytes of an unfinished frame are kept from now on. False = there is no room.
func (s *session) keep(bytes int) bool {
	s.mu.Lock()
	defer s.unlock()
	switch {
	case bytes == 0:
		s.begun = 0
	case s.begun == 0:
		s.begun = s.hub.moment(s.hub.cfg.Now())
	}
	if !s.from.Hold(bytes - int(s.kept)) {
		return false
	}
	s.kept = int32(bytes)
	return true
}

// pong takes the answer to a Ping; one to a heartbeat is only a sign of life.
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

// measureLocked sends a Ping if it is time to measure the lag, before something that is sent anyway
// to a client that sits at a table or is told of one.
func (s *session) measureLocked(now time.Time) {
	if nonce, ok := s.lag.ask(now); ok {
		s.pingLocked(nonce, now)
	}
}

// frameRoom is more than any message to a client needs besides its payload and texts.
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
	s.sayLocked(now, func(buf []byte) ([]byte, error) { return s.framer.Append(buf, e) })
}

func (s *session) pushLocked(p wire.Push, now time.Time) {
	if s.caller != nil && s.alias != (alias{}) {
		p = s.alias.rename(p)
	}
	s.out.admit(len(p.Payload))
	s.sayLocked(now, func(buf []byte) ([]byte, error) { return s.framer.AppendPush(buf, p) })
}

// ago is the wall clock's time so many milliseconds before now, as clients are told it.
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
		bye.Reconnect, bye.AfterMs = true, smear(0, returnsOver(s.hub.sent.Load()))
	case wirepb.Code_SERVER_FULL, wirepb.Code_TOO_OFTEN:
		bye.Reconnect, bye.AfterMs = true, smear(time.Second, 4*time.Second)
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

// isOver reports whether nothing of the client's is handled any more, or not for now.
func (s *session) isOver() (closing, waits bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.out.closing, s.leaves && s.busyLocked()
}

// closed runs once the connection is gone; it tells the table.
func (s *session) closed() (player game.PlayerID, held holder) {
	s.mu.Lock()
	if !s.out.closing { // the caller closes the connection
		s.recordEndLocked(access.Cause{Reason: access.Internal, Detail: "cannot poll the connection"}, s.hub.cfg.Now()) // unless a read has failed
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

func (s *session) tellGone(table game.TableID) {
	if table == 0 {
		return
	}
	s.mu.Lock()
	player := s.player
	s.mu.Unlock()
	s.hub.up.SessionClosed(&linkpb.SessionClosed{
		Session: s.id, Player: uint64(player), Epoch: s.epoch.Load(), Table: uint64(table),
	})
}

// sweep checks this session's deadlines, which dueLocked must know. Time for which this process was paused does not count as the
// client's silence. It returns what the client holds if it is time to tell that it is here.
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
	read := held.ticket != 0 && s.binding.news // how far it has come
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
	return held
}

// quiet is how long this session is silent before it sends a Ping: up to a quarter less than a heartbeat, so that many who came at
// the same moment, as after a gateway's end, do not get theirs in one moment for ever.
func (s *session) quiet() time.Duration {
	heartbeat := s.hub.cfg.Limits.Heartbeat
	share := s.id * 0x9e3779b97f4a7c15 >> 56 // of 256
	return heartbeat - heartbeat/4*time.Duration(share)/256
}

// push takes a node's message to this session.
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
			s.base = nil
		}
	} else {
		stats.pushesDropped.Add(1)
	}
	s.unlock()
	s.reattach()
}

// noticeLocked reports whether a hint is news to the client.
func (s *session) noticeLocked(p *linkpb.Push, now time.Time) bool {
	n := &wirepb.Notice{}
	if err := proto.Unmarshal(p.Payload, n); err != nil {
		return false
	}
	if m := n.GetDetached(); m != nil && p.Table != 0 { // see tellDetached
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
		s.sendDeferredLocked(now) // it names the ticket
	}
	if m := n.GetRoom(); m != nil {
		return s.roomLocked(m, now)
	}
	return true
}
