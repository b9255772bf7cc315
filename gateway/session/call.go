package session

import (
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/engine"
	"teahouse/gateway/limit"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// The methods that the gateway adds to, or whose answers it learns from.
const (
	methodResume   = "auth.resume"
	methodReturn   = "auth.return"
	methodLogout   = "auth.logout"
	methodRegister = "auth.register"
	methodOidc     = "auth.oidc"
	methodJoin     = "queue.join"
	methodCancel   = "queue.cancel"
	methodBinding  = "queue.binding"
	methodAttach   = "table.attach"
	methodMove     = "table.move"
	methodHints    = "table.hints"
	methodLeave    = "table.leave"
)

// superseded is the detail of Bye SUPERSEDED.
const superseded = "a newer login or resume exists"

// forgotten is the detail of Bye SESSION_FORGOTTEN.
const forgotten = "the cluster no longer has this session: resume"

// challengeRate limits a session's calls about challenges, most of which cost database queries and an entry in the coordinator's log.
var challengeRate = limit.Rate{PerSecond: 1, Burst: game.MaxMatches}

func isChallenge(method string) bool {
	return strings.HasPrefix(method, "challenge.") || method == "match.rematch"
}

// unsettled reports whether a call that was answered with code may be tried again.
func unsettled(code wirepb.Code) bool { return !wire.Definite(code) }

// call hands the client's call on, or answers it.
func (s *session) call(c *wirepb.Call, now time.Time) {
	req := &linkpb.Request{Method: c.Method, Session: s.id, Payload: c.Payload}
	method, known := s.hub.methods.Lookup(c.Method)
	name := game.TableID(c.Table)
	var from uint64
	var refusal *linkpb.Response // nil = the call goes on
	switch {
	case !known:
		refusal = refuse(wirepb.Code_UNKNOWN_METHOD, "no such method")
	case len(c.Payload) > usualPayload:
		refusal = refuse(wirepb.Code_BAD_REQUEST, "the payload exceeds 64 KiB")
	case method.Scope == wirepb.Scope_TABLE && game.TableID(c.Table).Shard() == game.Coordinator:
		refusal = refuse(wirepb.Code_BAD_REQUEST, "the method needs a table")
	case c.Method == methodWatch: // spectators have no alias
		req.Table = c.Table
	case method.Scope == wirepb.Scope_TABLE:
		c.Table = uint64(s.tableOf(name))
		req.Table = c.Table
	}
	if refusal == nil && method.Login && s.token != "" && !byToken(c.Method) {
		refusal = refuse(wirepb.Code_BAD_REQUEST, byCookie)
	}
	if refusal == nil && c.Method == methodAttach {
		from, refusal = attachFrom(c.Payload)
	}
	if refusal == nil {
		refusal = s.admit(method, req, now)
	}
	if refusal == nil && (byToken(c.Method) || c.Method == methodRegister || c.Method == methodOidc) {
		// Only after admit: verifying a signature is costly, and a login in flight gets no second one.
		s.hub.verifySoon(verification{s, c, method.Scope, req}, now)
		return
	}
	if refusal != nil {
		s.hub.stats.refused.Add(1)
		s.reply(c.Id, refusal, now)
		return
	}
	s.hub.stats.calls.Add(1)
	if c.Method == methodWatch || c.Method == methodUnwatch {
		s.hub.watch(s, c)
		return
	}
	if c.Method == methodDetach {
		s.detach(c)
		return
	}
	s.hub.up.Call(req, method.Scope, func(r *linkpb.Response) {
		if followsMatch(c.Method, r.Code) {
			s.matchAnswered(c, req, name, from, r, 0)
			return
		}
		s.answered(c, from, r)
	})
}

// admit checks the call against the session's state and counts it.
func (s *session) admit(m wire.Method, req *linkpb.Request, now time.Time) (refusal *linkpb.Response) {
	method, login := m.Name, m.Login
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.caller == nil {
		s.caller = &caller{}
	}
	switch {
	case login && s.state != greeted:
		return refuse(wirepb.Code_ALREADY_LOGGED_IN, "this connection is already logged in")
	case !login && s.state != open:
		return refuse(wirepb.Code_NOT_LOGGED_IN, "log in first")
	case s.calls >= s.hub.cfg.Limits.MaxCalls:
		return refuse(wirepb.Code_BUSY, "too many calls in flight")
	case byToken(method) && !s.from.Resume() || login && !byToken(method) && !s.from.Login():
		return refuse(wirepb.Code_TOO_OFTEN, "too many logins from this address: wait a moment")
	case login || s.from.Trusted():
	case s.reading.behind():
		s.hub.stats.unread.Add(1)
		return refuse(wirepb.Code_BUSY, "too many unread replies: read them before sending more calls")
	case !s.often.Take(s.hub.rates.Load().calls, now):
		s.hub.stats.callsTooOften.Add(1)
		return refuse(wirepb.Code_TOO_OFTEN, "too many calls: wait a moment")
	}
	if (method == methodAttach || method == methodWatch) && !s.attach.Take(s.hub.cfg.Attaches, now) {
		s.hub.stats.attachesRefused.Add(1)
		return refuse(wirepb.Code_TOO_OFTEN, "too many attach or watch calls: wait a moment")
	}
	if method == methodHints && !s.hints.Take(s.hub.cfg.Hints, now) {
		s.hub.stats.hintsRefused.Add(1)
		return refuse(wirepb.Code_TOO_OFTEN, "too many hint requests: wait a moment")
	}
	if isChallenge(method) && !s.challenges.Take(challengeRate, now) {
		s.hub.stats.callsTooOften.Add(1)
		return refuse(wirepb.Code_TOO_OFTEN, "too many calls about challenges: wait a moment")
	}
	s.calls++
	switch {
	case login:
		s.state, s.asked, s.family = loggingIn, s.hub.moment(now), family{}
		req.Origin, req.OriginLimited = s.origin, LoginsChosen(s.from)
	case method == methodAttach:
		s.stream.begin(game.TableID(req.Table))
	}
	req.Player, req.Epoch = uint64(s.player), s.epoch.Load()
	if method == methodLogout || m.Scope == wirepb.Scope_SESSION && !login { // an account tells its log-ins apart
		req.Family = s.family.known
	}
	if login || method == methodJoin || strings.HasPrefix(method, "room.") { // a login below cluster level 12 has not recorded it
		req.OpenTables = s.openTables
	}
	if method == methodAttach || method == methodMove {
		req.LagMs = s.lag.ms()
	}
	return nil
}

func attachFrom(payload []byte) (last uint64, refusal *linkpb.Response) {
	m := &wirepb.AttachRequest{}
	if err := proto.Unmarshal(payload, m); err != nil {
		return 0, refuse(wirepb.Code_BAD_REQUEST, "not an AttachRequest")
	}
	return m.LastEvent, nil
}

// refuse is the gateway's own answer to a call.
func refuse(code wirepb.Code, detail string) *linkpb.Response {
	return &linkpb.Response{Code: code, Detail: detail}
}

func (s *session) reply(id uint64, r *linkpb.Response, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.replyLocked(id, r, now)
}

func (s *session) replyLocked(id uint64, r *linkpb.Response, now time.Time) {
	if n := len(r.Payload) + len(r.Detail); !s.fits(n) {
		s.hub.cfg.Logger.Error("an answer is too long for a frame", "session", s.id, "player", s.player, "call", id, "code", r.Code.String(), "bytes", n)
		r = refuse(wirepb.Code_INTERNAL, "the answer is too long")
	}
	s.out.admit(len(r.Payload))
	s.sayLocked(now, func(buf []byte) ([]byte, error) {
		return s.framer.AppendReply(buf, wire.Reply{ID: id, Code: r.Code, Detail: r.Detail, Payload: r.Payload})
	})
}

// answered learns from the answer to the client's call and forwards it.
func (s *session) answered(c *wirepb.Call, from uint64, r *linkpb.Response) {
	now := s.hub.cfg.Now()
	login := s.hub.isLogin(c.Method)
	var older *session
	switch {
	case r.Code == wirepb.Code_OK && login:
		older, r = s.loggedIn(r, now)
	case login:
		s.mu.Lock()
		s.strangerLocked(now)
		s.mu.Unlock()
	}
	s.mu.Lock()
	s.calls--
	gone, before := s.out.closing, s.stream.table
	if s.stream.waiting { // its table's next leader ends the attachment, unless this session confirms it
		before = 0
	}
	s.learnLocked(c, from, r, now)
	var abandoned game.TableID
	if c.Method == methodAttach && attaches(r.Code) {
		abandoned = s.stream.abandoned(before, game.TableID(c.Table))
	}
	switch {
	case r.Code == wirepb.Code_SESSION_FORGOTTEN:
		// No reply: the client resumes and resends whatever is unanswered.
		s.byeLocked(r.Code, forgotten, now)
	case r.Code == wirepb.Code_SERVER_FULL && login:
		// No reply: only a Bye can tell the client when to return.
		s.byeLocked(r.Code, r.Detail, now)
	case r.Code == wirepb.Code_LOGGED_OUT && !login:
		s.byeLocked(r.Code, loggedOut, now)
	case r.Code == wirepb.Code_SUPERSEDED:
		s.replyLocked(c.Id, r, now)
		s.byeLocked(r.Code, superseded, now)
	default:
		s.replyLocked(c.Id, r, now)
		if c.Method == methodLogout && r.Code == wirepb.Code_OK {
			s.byeLocked(wirepb.Code_LOGGED_OUT, loggedOut, now)
		}
		if from := s.hub.maintenance.Load(); login && from != 0 && r.Code == wirepb.Code_OK {
			s.maintenanceLocked(from, now)
		}
		s.askReaderLocked(now)
	}
	if s.leaves && !s.busyLocked() {
		s.line.(engine.Conn).Turn()
	}
	s.unlock()

	if older != nil {
		older.bye(wirepb.Code_SUPERSEDED, superseded)
	}
	if gone && c.Method == methodAttach && attaches(r.Code) {
		s.tellGone(game.TableID(c.Table)) // the table learned of this session too late
	}
	s.tellDetached(abandoned)
	s.reattach()
}

// askReaderLocked asks for a proof that the client reads its answers, now and then.
func (s *session) askReaderLocked(now time.Time) {
	if !s.reading.answered() {
		return
	}
	nonce := s.hub.unguessable()
	s.reading.ask(nonce)
	s.sendLocked(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: nonce}}}, now)
}

// learnLocked updates the session from an answer.
func (s *session) learnLocked(c *wirepb.Call, from uint64, r *linkpb.Response, now time.Time) {
	if c.Method == "room.talk" || c.Method == "room.screen" { // what they say is not how the room stands
		return
	}
	if strings.HasPrefix(c.Method, "room.") {
		if m := (&wirepb.RoomReply{}); proto.Unmarshal(r.Payload, m) == nil && m.Room != nil {
			s.roomLocked(m.Room, now)
		}
		return
	}
	switch c.Method {
	case methodAttach:
		again := s.stream.table == game.TableID(c.Table)
		if _, heard := s.stream.attached(game.TableID(c.Table), from, false, r.Code); heard {
			s.waitingLocked(game.TableID(c.Table), true, now)
		}
		if attaches(r.Code) && s.stream.table == game.TableID(c.Table) {
			m := &wirepb.AttachReply{}
			s.stream.correspondence = proto.Unmarshal(r.Payload, m) == nil && m.Match != 0
			// A client that reconnects on the result screen resumes a table that its login did not name, and no
			// further push will say that it is released.
			s.stream.released = from > 0 && s.binding.told != s.stream.table || s.stream.released && again
		}
	case methodEnter:
		if r.Code == wirepb.Code_OK {
			s.hub.followLobby(s, true)
		}
	case methodQuit:
		s.hub.followLobby(s, false)
	case methodLeave:
		if r.Code == wirepb.Code_OK || r.Code == wirepb.Code_TABLE_GONE {
			s.stream.end(game.TableID(c.Table))
		}
	case methodJoin:
		m := &wirepb.JoinReply{}
		if proto.Unmarshal(r.Payload, m) != nil {
			return
		}
		switch r.Code {
		case wirepb.Code_OK, wirepb.Code_ALREADY_QUEUED:
			s.binding.holds(m.Ticket, 0, now)
		case wirepb.Code_AT_TABLE:
			s.binding.holds(0, game.TableID(m.Table), now)
		}
	case methodCancel:
		m := &wirepb.CancelReply{}
		if proto.Unmarshal(r.Payload, m) != nil {
			return
		}
		switch r.Code {
		case wirepb.Code_OK:
			s.binding.holds(0, 0, now)
		case wirepb.Code_AT_TABLE:
			// The shard may still refuse that table; then the ticket goes back into the queue for
			// another one.
			s.binding.holds(s.binding.ticket, game.TableID(m.Table), now)
		}
	}
}

// wait tells the client that nobody runs its table, if that is one of the group's.
func (s *session) wait(group game.GroupID) {
	now := s.hub.cfg.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.caller != nil && s.stream.wait(group) {
		s.waitingLocked(s.stream.table, false, now)
	}
}

func (s *session) waitingLocked(table game.TableID, over bool, now time.Time) {
	if !over {
		s.hub.stats.waits.Add(1)
	}
	s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Waiting{Waiting: &wirepb.Waiting{Table: uint64(table), Over: over}}}, now)
}

// moves tells the client that its table passes to another node, and reports whether the table is one of the group's. With later, the
// notice waits for the next write.
func (s *session) moves(group game.GroupID, later bool, now time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.caller == nil || !s.stream.of(group) {
		return false
	}
	s.out.lazy = later
	s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Moving{Moving: &wirepb.Moving{Table: uint64(s.stream.table)}}}, now)
	s.out.lazy = false
	return true
}

// reattach asks for the stream after the last forwarded event, if needed. For a congested client, a later sweep does.
func (s *session) reattach() {
	s.mu.Lock()
	if s.state != open || s.out.closing || s.congestedLocked() {
		s.mu.Unlock()
		return
	}
	table, last, ok := s.stream.take()
	player, lag := s.player, s.lag.ms()
	s.mu.Unlock()
	if !ok {
		return
	}
	payload, err := proto.Marshal(&wirepb.AttachRequest{LastEvent: last})
	if err != nil {
		s.bye(wirepb.Code_INTERNAL, "cannot attach")
		return
	}
	s.hub.stats.reattaches.Add(1)
	s.hub.up.Call(&linkpb.Request{
		Method: methodAttach, Table: uint64(table), Player: uint64(player),
		Epoch: s.epoch.Load(), Session: s.id, Payload: payload, LagMs: lag,
	}, wirepb.Scope_TABLE, func(r *linkpb.Response) { s.reattachAnswered(table, last, r) })
}

func (s *session) reattached(table game.TableID, last uint64, r *linkpb.Response) {
	now := s.hub.cfg.Now()
	s.mu.Lock()
	ended, heard := s.stream.attached(table, last, true, r.Code)
	switch {
	case heard:
		s.waitingLocked(table, true, now)
	case r.Code == wirepb.Code_SUPERSEDED:
		s.byeLocked(wirepb.Code_SUPERSEDED, superseded, now)
	case ended:
		s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Detached{
			Detached: &wirepb.Detached{Table: uint64(table), Code: r.Code},
		}}, now)
	}
	gone, elsewhere := s.out.closing && !s.left, s.stream.table != table
	s.unlock()
	if gone && attaches(r.Code) {
		s.tellGone(table)
	} else if elsewhere && attaches(r.Code) {
		s.tellDetached(table)
	}
	// The sweep retries what failed temporarily; what became necessary in the meantime starts at
	// once.
	if !unsettled(r.Code) {
		s.reattach()
	}
}

// readBinding asks the coordinator about the ticket.
func (s *session) readBinding(ticket uint64) {
	s.mu.Lock()
	player := s.player
	s.mu.Unlock()
	s.hub.stats.bindingsRead.Add(1)
	s.hub.up.Call(&linkpb.Request{
		Method: methodBinding, Player: uint64(player), Epoch: s.epoch.Load(), Session: s.id,
	}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) { s.bindingRead(ticket, r) })
}

func (s *session) bindingRead(asked uint64, r *linkpb.Response) {
	now := s.hub.cfg.Now()
	s.mu.Lock()
	defer s.unlock()
	s.binding.asking = false
	m := &wirepb.BindingReply{}
	switch {
	case r.Code == wirepb.Code_SUPERSEDED:
		s.byeLocked(r.Code, superseded, now)
		return
	case r.Code == wirepb.Code_SESSION_FORGOTTEN:
		s.byeLocked(r.Code, forgotten, now)
		return
	case r.Code == wirepb.Code_LOGGED_OUT:
		s.byeLocked(r.Code, loggedOut, now)
		return
	case r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, m) != nil:
		return
	case !s.binding.read(asked, m.Ticket, game.TableID(m.Table)):
		if s.binding.news && s.binding.waits(m.Progress.GetTicket()) {
			s.binding.news = false
			s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Progress{Progress: m.Progress}}, now)
		}
		return
	}
	if m.Table == 0 {
		why := &wirepb.Unqueued{Ticket: asked}
		if m.Unqueued.GetTicket() == asked {
			why = m.Unqueued
		}
		s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Unqueued{Unqueued: why}}, now)
		return
	}
	s.hub.stats.matchesTold.Add(1)
	s.measureLocked(now)
	s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Matched{
		Matched: &wirepb.Matched{Ticket: asked, Table: m.Table},
	}}, now)
}

// noteLocked sends a hint of the gateway's own.
func (s *session) noteLocked(n *wirepb.Notice, now time.Time) {
	payload, err := proto.Marshal(n)
	if err != nil {
		s.byeLocked(wirepb.Code_INTERNAL, "cannot encode a notice", now)
		return
	}
	s.pushLocked(wire.Push{Kind: wirepb.Push_NOTICE, Payload: payload, TimeMs: ago(now, 0)}, now)
}

// readBindingSoon makes the next sweep read the binding, if there is a ticket.
func (s *session) readBindingSoon() {
	s.mu.Lock()
	defer s.unlock()
	if s.caller != nil {
		s.binding.soon()
	}
}
