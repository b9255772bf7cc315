package engine

import (
	"fmt"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Room returns the newest known state of the player's room, or nil if the player is in none. The message is never modified.
func (e *Engine) Room() *wirepb.Room {
	if e.room.GetCode() == 0 {
		return nil
	}
	return e.room
}

// Missed returns the last login's reports of the room that the player is no longer in, and of a round that ended while the player
// was disconnected or on auto-play. Either may be nil.
func (e *Engine) Missed() (*wirepb.RoomLeft, *wirepb.RoundResult) {
	return e.login.GetLeftRoom(), e.login.GetMissedResult()
}

// RoomAsk sends a request of the Rooms service, and fills in its command number. done gets nil on success. By then, Room
// reflects the reply.
func (e *Engine) RoomAsk(request proto.Message, done func(error)) *Request {
	request = proto.Clone(request)
	method, repeated := roomMethod(request)
	reply := &wirepb.RoomReply{}
	if method == "" {
		e.later(func() { done(fmt.Errorf("engine: %T is not a room request", request)) })
		return &Request{e: e, ended: true}
	}
	number := request.ProtoReflect().Descriptor().Fields().ByName("number")
	build := func(n uint64) proto.Message {
		request.ProtoReflect().Set(number, protoreflect.ValueOfUint64(n))
		return request
	}
	dissolves := method == "room.start" && e.Room().GetPlay().GetCorrespondence()
	matched := e.queue.matched
	return e.queueCommand(method, build, reply, func(doubt bool, err error) {
		if method == "room.sit" && err == nil && e.queue.matched == matched {
			e.queue.table = 0 // forget the table of the earlier stay; a Matched notice follows
		}
		if method == "room.enter" && err == nil && reply.GetRoom().GetTicket() != e.queue.ticket {
			e.queue.ticket = 0 // the entry has ended it
			e.changed()
		}
		if reply.Room != nil {
			e.takeRoom(reply.Room)
		}
		// The refusal shows that an attempt under an earlier login succeeded, and that its reply was lost.
		if doubt && repeated(game.CodeOf(err, wirepb.Code_OK), reply.GetRoom()) {
			err = nil
		}
		if doubt && dissolves && game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_NO_ROOM {
			err = game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the room has closed: match.list shows whether its match has started")
		}
		e.later(func() { done(err) })
	})
}

// roomMethod returns the method of a request, or "" if it is not a room command. repeated reports whether a refusal shows that
// an earlier attempt, whose reply was lost, has succeeded.
func roomMethod(request proto.Message) (method string, repeated func(wirepb.Code, *wirepb.Room) bool) {
	by := func(codes ...wirepb.Code) func(wirepb.Code, *wirepb.Room) bool {
		return func(got wirepb.Code, _ *wirepb.Room) bool {
			for _, c := range codes {
				if got == c {
					return true
				}
			}
			return false
		}
	}
	switch m := request.(type) {
	case *wirepb.RoomCreateRequest:
		return "room.create", by(wirepb.Code_IN_ROOM)
	case *wirepb.RoomEnterRequest:
		return "room.enter", func(got wirepb.Code, r *wirepb.Room) bool { return got == wirepb.Code_IN_ROOM && r.GetCode() == m.Code }
	case *wirepb.RoomRematchRequest:
		return "room.rematch", by(wirepb.Code_IN_ROOM)
	case *wirepb.RoomLeaveRequest:
		return "room.leave", by(wirepb.Code_NO_ROOM)
	case *wirepb.RoomReadyRequest:
		return "room.ready", by()
	case *wirepb.RoomSeatRequest:
		return "room.seat", by()
	case *wirepb.RoomChangeRequest:
		return "room.change", by()
	case *wirepb.RoomPublishRequest:
		return "room.publish", by()
	case *wirepb.RoomKickRequest:
		return "room.kick", by(wirepb.Code_NOT_FOUND)
	case *wirepb.RoomStartRequest:
		return "room.start", by(wirepb.Code_ALREADY_QUEUED, wirepb.Code_AT_TABLE)
	case *wirepb.RoomSitRequest:
		return "room.sit", by(wirepb.Code_ALREADY_QUEUED, wirepb.Code_AT_TABLE)
	}
	return "", nil
}

// takeRoom stores a room's state, unless a newer revision is known. It also adopts the room's ticket or table, whose own notice
// may have been lost.
func (e *Engine) takeRoom(m *wirepb.Room) {
	if m.GetRevision() < e.room.GetRevision() {
		return
	}
	e.room = m
	if m.GetTicket() != 0 && e.queue.ticket == 0 && e.queue.table == 0 && !m.GetPlay().GetCorrespondence() {
		e.queue.ticket, e.queue.lost = m.GetTicket(), false
	}
	if table := game.TableID(m.GetTable()); table != 0 && table != e.queue.newest {
		for _, one := range m.GetMembers() {
			if one.GetPlayer() == e.login.GetPlayer() && one.GetPlaying() {
				e.queue.early = table
				e.bound(table)
				return
			}
		}
	}
	e.changed()
}
