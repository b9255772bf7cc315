package session

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A client gets its room's revisions in order. A lost push is recovered, because presence reports carry the client's revision.
func TestRoomIsTold(t *testing.T) {
	d := newTestHub(t, nil).listen()
	c := d.client().login(9, 4)
	id := d.hub.all()[0].id
	room := func(revision, ticket uint64) *wirepb.Room {
		return &wirepb.Room{Code: 123456, Revision: revision, Ticket: ticket}
	}
	push := func(m *wirepb.Room) { d.hub.Push(notice(t, id, &wirepb.Notice{Body: &wirepb.Notice_Room{Room: m}})) }
	heard := func() *wirepb.Room {
		t.Helper()
		for {
			e, n := c.any(), &wirepb.Notice{}
			if e.GetPing() != nil { // skip heartbeats, which the test's sweeps cause
				continue
			}
			if err := proto.Unmarshal(e.GetPush().GetPayload(), n); err != nil || n.GetRoom() == nil {
				t.Fatalf("told %v, %v", e, err)
			}
			return n.GetRoom()
		}
	}
	told := func(revision uint64) {
		t.Helper()
		if got := heard().Revision; got != revision {
			t.Fatalf("told revision %d, want %d", got, revision)
		}
	}
	c.call("room.enter", 0, &wirepb.RoomEnterRequest{Number: 1, Code: 123456})
	receive(t, d.up.calls).answer(wirepb.Code_OK, &wirepb.RoomReply{Room: room(10, 0)})
	c.reply(wirepb.Code_OK)
	push(room(9, 0)) // older than the revision in the reply, so it is dropped
	push(room(12, 0))
	told(12)

	// The test runs the sweeps itself, with its own clock.
	now := time.Now()
	present := func(revision, ticket uint64, news ...uint64) {
		t.Helper()
		times := 0
		d.up.present = func(m *linkpb.Present) *linkpb.Response {
			times++
			if h := m.Here[0]; len(m.Here) != 1 || h.Room != 123456 || h.Revision != revision || h.Ticket != ticket || h.Epoch != 4 {
				t.Errorf("who is here: %v", m)
			}
			payload, _ := proto.Marshal(&linkpb.PresentReply{Rooms: news})
			return &linkpb.Response{Payload: payload}
		}
		now = now.Add(2 * readBindingEvery)
		d.hub.sweep(now, now)
		if times != 1 {
			t.Errorf("the coordinator hears of the client %d times", times)
		}
	}
	present(12, 0)
	present(12, 0, 4)
	read := receive(t, d.up.calls)
	if read.Method != "room.show" || read.Player != 9 || read.Epoch != 4 {
		t.Fatalf("asked %v", read.Request)
	}
	read.answer(wirepb.Code_OK, &wirepb.RoomReply{Room: room(15, 77)})
	told(15)
	present(15, 77) // the host has started the game, so all members hold the room's ticket

	push(&wirepb.Room{Revision: 20, Left: wirepb.Code_KICKED})
	if m := heard(); m.GetCode() != 0 || m.GetLeft() != wirepb.Code_KICKED {
		t.Errorf("told %v", m)
	}

	push(room(21, 0))
	told(21)
	d.hub.all()[0].readRoom()
	receive(t, d.up.calls).answer(wirepb.Code_SESSION_FORGOTTEN, nil)
	e := c.any()
	for e.GetPing() != nil {
		e = c.any()
	}
	if bye := e.GetBye(); bye.GetCode() != wirepb.Code_SESSION_FORGOTTEN || !bye.GetReconnect() {
		t.Errorf("a client whose room a restore has lost gets %v", e)
	}
}
