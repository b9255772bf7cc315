package session

import (
	"cmp"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"teahouse/gateway/conn/engine"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// superseded is the detail of Bye SUPERSEDED.
const superseded = "a newer login or resume exists"

// forgotten is the detail of Bye SESSION_FORGOTTEN.
const forgotten = "the cluster no longer has this session: resume"

// unsettled reports whether a call that was answered with code may be retried.
func unsettled(code wirepb.Code) bool { return !wire.Definite(code) }

// call forwards or answers a client's call. The method's declaration (wirepb.Handling) says how it is admitted and which session
// fields are added. This package has special cases only for methods that involve the session's own state.
func (s *session) call(c *wirepb.Call, now time.Time) {
	req := &linkpb.Request{Method: c.Method, Session: s.id, Payload: c.Payload}
	method, known := s.hub.methods.Lookup(c.Method)
	clientTable := game.TableID(c.Table)
	var lastEvent uint64
	var refusal *linkpb.Response // nil = not refused
	switch {
	case !known:
		refusal = refuse(wirepb.Code_UNKNOWN_METHOD, "no such method")
	case len(c.Payload) > usualPayload:
		refusal = refuse(wirepb.Code_BAD_REQUEST, "the payload exceeds 64 KiB")
	case method.Scope == wirepb.Scope_TABLE && clientTable.Shard() == game.Coordinator:
		refusal = refuse(wirepb.Code_BAD_REQUEST, "the method needs a table")
	case method.Login && s.token != "" && !byToken(c.Method):
		refusal = refuse(wirepb.Code_BAD_REQUEST, byCookie)
	case c.Method == wirepb.MethodTableAttach:
		lastEvent, refusal = parseLastEvent(c.Payload)
	}
	if refusal == nil {
		if method.Scope == wirepb.Scope_TABLE && !method.Handling.Local { // a spectator's call is handled locally and keeps the client's table id
			c.Table = uint64(s.tableOf(clientTable))
			req.Table = c.Table
		}
		refusal = s.admit(&method, req, now)
	}
	if refusal != nil {
		s.hub.stats.refused.Add(1)
		s.reply(c.Id, refusal, now)
		return
	}
	if byToken(c.Method) || c.Method == wirepb.MethodAuthRegister || c.Method == wirepb.MethodAuthOidc {
		// Verify only after admit, because a signature check is costly and admit allows one login in flight.
		s.hub.verifySoon(verification{s, c, method.Scope, req}, now)
		return
	}
	s.hub.stats.calls.Add(1)
	switch c.Method {
	case wirepb.MethodTableWatch, wirepb.MethodTableUnwatch:
		s.hub.watch(s, c)
	case wirepb.MethodTableDetach:
		s.detach(c)
	case wirepb.MethodQueueWithdraw:
		s.hub.withdraw(s)
		s.finishCall(c, 0, &linkpb.Response{})
	case wirepb.MethodFriendList:
		s.friendsAsked()
		s.callNode(c, &method, req, clientTable, lastEvent)
	default:
		s.callNode(c, &method, req, clientTable, lastEvent)
	}
}

// callNode sends an admitted call to a node. The answer returns through retryIfMoved if the table may have moved, and then
// finishNodeCall. clientTable is the table id that the client used. For an attach, lastEvent is the last event that the client has.
func (s *session) callNode(c *wirepb.Call, method *wire.Method, req *linkpb.Request, clientTable game.TableID, lastEvent uint64) {
	handling := method.Handling
	s.hub.up.Call(req, method.Scope, func(r *linkpb.Response) {
		if slices.Contains(handling.LocateAfter, r.Code) {
			s.retryIfMoved(c, req, clientTable, lastEvent, r, 0)
			return
		}
		s.finishNodeCall(c, clientTable, lastEvent, r)
	})
}

func parseLastEvent(payload []byte) (last uint64, refusal *linkpb.Response) {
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
	s.enqueueLocked(now, func(buf []byte) ([]byte, error) {
		return s.framer.AppendReply(buf, wire.Reply{ID: id, Code: r.Code, Detail: r.Detail, Payload: r.Payload})
	})
}

// finishCall applies the answer to a client's call to the session, and replies to the client. Every admitted call ends here, whether
// a node or the gateway itself has answered it.
func (s *session) finishCall(c *wirepb.Call, lastEvent uint64, r *linkpb.Response) {
	now := s.hub.cfg.Now()
	method, _ := s.hub.methods.Lookup(c.Method)
	login := method.Login
	var older *session
	var offers []*wirepb.RematchOffered
	switch {
	case r.Code == wirepb.Code_OK && login:
		older, offers, r = s.loggedIn(r, now)
		s.hub.reportLogin(s)
	case login:
		s.mu.Lock()
		s.loginRefusedLocked(r.Code, now)
		s.mu.Unlock()
	}
	s.mu.Lock()
	s.calls--
	gone, before := s.out.closing, s.stream.table
	if s.stream.waiting { // the old table has no leader; its next one drops unconfirmed attachments, so skip the detach
		before = 0
	}
	s.applyReplyLocked(c, method.Response, lastEvent, r, now)
	var abandoned game.TableID
	if c.Method == wirepb.MethodTableAttach && attaches(r.Code) {
		abandoned = s.stream.abandoned(before, game.TableID(c.Table))
	}
	switch {
	case r.Code == wirepb.Code_SESSION_FORGOTTEN:
		// No reply: the client resumes and resends whatever is unanswered.
		s.byeLocked(r.Code, forgotten, now)
	case r.Code == wirepb.Code_SERVER_FULL && login:
		// Send no reply: only a Bye can tell the client when to reconnect.
		s.byeLocked(r.Code, r.Detail, now)
	case r.Code == wirepb.Code_LOGGED_OUT && !login:
		s.byeLocked(r.Code, cmp.Or(r.Detail, loggedOut), now)
	case r.Code == wirepb.Code_SUPERSEDED:
		s.replyLocked(c.Id, r, now)
		s.byeLocked(r.Code, superseded, now)
	default:
		s.replyLocked(c.Id, r, now)
		if c.Method == wirepb.MethodAuthLogout && r.Code == wirepb.Code_OK {
			s.byeLocked(wirepb.Code_LOGGED_OUT, loggedOut, now)
		}
		if startsAt := s.hub.maintenance.Load(); login && startsAt != 0 && r.Code == wirepb.Code_OK {
			s.maintenanceLocked(startsAt, now)
		}
		for _, offer := range offers {
			s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_RematchOffered{RematchOffered: offer}}, now)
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
	if gone && c.Method == wirepb.MethodTableAttach && attaches(r.Code) {
		s.tellGone(game.TableID(c.Table)) // the session closed while the attach was in flight
	}
	s.tellDetached(abandoned)
	s.reattach()
}

// askReaderLocked counts a reply, and periodically sends a Ping to check that the client reads its replies (see reading).
func (s *session) askReaderLocked(now time.Time) {
	if !s.reading.answered() {
		return
	}
	nonce := s.hub.unguessable()
	s.reading.ask(nonce)
	s.pingLocked(nonce, now)
}

// roomReply is the reply type of every method that returns the state of the player's room.
var roomReply = (&wirepb.RoomReply{}).ProtoReflect().Descriptor()

// applyReplyLocked updates the session from an answer, whose payload has the type reply.
func (s *session) applyReplyLocked(c *wirepb.Call, reply protoreflect.MessageDescriptor, lastEvent uint64, r *linkpb.Response, now time.Time) {
	if reply == roomReply {
		if m := (&wirepb.RoomReply{}); proto.Unmarshal(r.Payload, m) == nil && m.Room != nil {
			s.roomLocked(m.Room, now)
		}
		return
	}
	switch c.Method {
	case wirepb.MethodTableAttach:
		again := s.stream.table == game.TableID(c.Table)
		if _, heard := s.stream.attached(game.TableID(c.Table), lastEvent, false, r.Code); heard {
			s.waitingLocked(game.TableID(c.Table), true, now)
		}
		if attaches(r.Code) && s.stream.table == game.TableID(c.Table) {
			if s.signals != nil {
				s.signals.Attached()
			}
			m := &wirepb.AttachReply{}
			s.stream.correspondence = proto.Unmarshal(r.Payload, m) == nil && m.Match != 0
			// A client that reconnects while it shows the result resumes a table that its login reply did not name. That table has
			// already released the player, and no further push will say so.
			resumesReleased := lastEvent > 0 && s.binding.told != s.stream.table
			stillReleased := s.stream.released && again
			s.stream.released = resumesReleased || stillReleased
		}
	case wirepb.MethodFriendList:
		s.friendsListedLocked(now)
	case wirepb.MethodChatEnter:
		if r.Code == wirepb.Code_OK {
			s.hub.followLobby(s, true)
		}
	case wirepb.MethodChatLeave:
		s.hub.followLobby(s, false)
	case wirepb.MethodTableLeave:
		if r.Code == wirepb.Code_OK || r.Code == wirepb.Code_TABLE_GONE {
			s.stream.end(game.TableID(c.Table))
		}
	case wirepb.MethodQueueJoin:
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
	case wirepb.MethodQueueCancel:
		m := &wirepb.CancelReply{}
		if proto.Unmarshal(r.Payload, m) != nil {
			return
		}
		switch r.Code {
		case wirepb.Code_OK:
			s.binding.holds(0, 0, now)
		case wirepb.Code_AT_TABLE:
			// Keep the ticket: the shard may still refuse to create the table, and then the ticket returns to the queue.
			s.binding.holds(s.binding.ticket, game.TableID(m.Table), now)
		}
	}
}

// wait notifies the client that its table has no leader, if the table belongs to the group.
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

// moves notifies the client that its table is moving to another node, and reports whether the table belongs to the group.
// With later, the notice waits for the next write.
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

// reattach requests the events after the last forwarded one, if needed. A congested client is left to a later sweep.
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
		Method: wirepb.MethodTableAttach, Table: uint64(table), Player: uint64(player),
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
		s.sendDeferredLocked(now)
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
	// After a temporary failure the sweep retries. Otherwise start any reattach that became necessary in the meantime.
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
		Method: wirepb.MethodQueueBinding, Player: uint64(player), Epoch: s.epoch.Load(), Session: s.id,
	}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) { s.bindingRead(ticket, r) })
}

// endIfDisownedLocked closes the session if the coordinator's answer to one of the gateway's own calls says that the session is
// superseded, forgotten or logged out.
func (s *session) endIfDisownedLocked(r *linkpb.Response, now time.Time) {
	switch r.Code {
	case wirepb.Code_SUPERSEDED:
		s.byeLocked(r.Code, superseded, now)
	case wirepb.Code_SESSION_FORGOTTEN:
		s.byeLocked(r.Code, forgotten, now)
	case wirepb.Code_LOGGED_OUT:
		s.byeLocked(r.Code, cmp.Or(r.Detail, loggedOut), now)
	}
}

func (s *session) bindingRead(asked uint64, r *linkpb.Response) {
	now := s.hub.cfg.Now()
	s.mu.Lock()
	defer s.unlock()
	s.binding.asking = false
	m := &wirepb.BindingReply{}
	switch {
	case r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, m) != nil:
		s.endIfDisownedLocked(r, now)
		return
	case !s.binding.read(asked, m.Ticket, game.TableID(m.Table)):
		if s.binding.news && s.binding.waits(m.Progress.GetTicket()) {
			s.binding.news = false
			s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Progress{Progress: m.Progress}}, now)
		}
		return
	}
	if m.Table == 0 {
		s.sendDeferredLocked(now) // the deferred Released gives the client the ticket, so it must precede Unqueued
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

// noteLocked sends a notice that originates in the gateway.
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
