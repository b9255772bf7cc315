package engine

import (
	"testing"

	"teahouse/pkg/wire/wirepb"
)

func TestEnteringARoomEndsTheTicket(t *testing.T) {
	r := newRig(t)
	r.Join(&wirepb.JoinRequest{}, func(uint64, error) {})
	r.answer(r.sent("queue.join")[0], wirepb.Code_OK, &wirepb.JoinReply{Ticket: 4})
	enter := func(code wirepb.Code, room *wirepb.Room, want uint64) {
		t.Helper()
		r.RoomAsk(&wirepb.RoomEnterRequest{Code: 42}, func(error) {})
		r.answer(r.sent("room.enter")[0], code, &wirepb.RoomReply{Room: room})
		if r.queue.ticket != want || r.queue.lost {
			t.Errorf("after %v the ticket is %d (lost: %v), want %d", code, r.queue.ticket, r.queue.lost, want)
		}
	}
	enter(wirepb.Code_ROOM_FULL, &wirepb.Room{Revision: 1}, 4)
	enter(wirepb.Code_OK, &wirepb.Room{Code: 42, Revision: 2}, 0)
}
