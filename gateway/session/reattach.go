package session

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxReattached limits the sessions in one call, and so how long handling it delays the leader's next log entry.
const maxReattached = 512

// listed pairs a session with its entry in a bulk reattach.
type listed struct {
	session *session
	*linkpb.Reattach_Session
}

// reattachAll restores the streams of a shard that has a new leader, or the same one on a new link. Attachments are replicated, so the
// leader already pushes to these sessions. The gateway only confirms them in bulk, and a session attaches again only if it has missed
// an event or lost its attachment.
func (h *Hub) reattachAll(group game.GroupID) {
	for _, r := range h.closes.of(group, h.cfg.Now()) {
		h.up.SessionClosed(r.SessionClosed)
	}
	var steady []listed
	for _, s := range h.all() {
		if m := s.led(group); m != nil {
			steady = append(steady, listed{s, m})
		}
		s.signalsLed(group)
	}
	for part := range slices.Chunk(steady, maxReattached) {
		m := &linkpb.Reattach{Sessions: make([]*linkpb.Reattach_Session, len(part))}
		for i, l := range part {
			m.Sessions[i] = l.Reattach_Session
		}
		payload, _ := proto.Marshal(m) // cannot fail: the message holds only numbers
		req := &linkpb.Request{Method: link.MethodReattach, Table: part[0].Table, Payload: payload}
		h.up.Call(req, wirepb.Scope_TABLE, func(r *linkpb.Response) { h.reattachedAll(part, r) })
	}
}

// reattachedAll handles the leader's answer. After any failure, each session attaches by itself.
func (h *Hub) reattachedAll(part []listed, r *linkpb.Response) {
	var reply linkpb.ReattachReply
	if r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, &reply) != nil || len(reply.NextEvents) != len(part) {
		reply.NextEvents = make([]uint64, len(part))
	}
	now := h.cfg.Now()
	for i, l := range part {
		l.session.confirmed(game.TableID(l.Table), reply.NextEvents[i], now)
	}
}

// led handles a group's new leader, and returns the session's entry for the bulk reattach, or nil. A stream that has an attach
// in flight or due attaches by itself instead.
func (s *session) led(group game.GroupID) *linkpb.Reattach_Session {
	s.mu.Lock()
	if s.caller == nil || s.out.closing {
		s.mu.Unlock()
		return nil
	}
	if s.stream.of(group) && s.stream.steady() {
		defer s.mu.Unlock()
		return &linkpb.Reattach_Session{
			Table: uint64(s.stream.table), Player: uint64(s.player), Epoch: s.epoch.Load(), Session: s.id, LastEvent: s.stream.last,
		}
	}
	s.stream.led(group)
	s.unlock()
	s.reattach()
	return nil
}

// confirmed applies the session's part of the answer to a bulk reattach. next is the next event that the leader will push;
// 0 = the session must attach again. The link has already delivered the leader's earlier pushes.
func (s *session) confirmed(table game.TableID, next uint64, now time.Time) {
	s.mu.Lock()
	switch {
	case s.stream.table != table:
	case next == 0 || s.stream.last+1 < next:
		s.stream.wanted = true
	case s.stream.hear():
		s.waitingLocked(table, true, now)
	}
	gone, elsewhere := s.out.closing && !s.left, s.stream.table != table
	s.unlock()
	if gone { // the leader may have kept the attachment without learning that the session closed
		s.tellGone(table)
	} else if elsewhere && next != 0 {
		s.tellDetached(table)
	}
	s.reattach()
}
