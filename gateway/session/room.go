package session

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// membership is the client's knowledge of its player's room. The coordinator's pushes may be lost, so the gateway reports the
// revision to the coordinator, which answers if there is a newer one.
type membership struct {
	code     uint32 // the room's code; 0 = the player is in no room
	revision uint64 // 0 = nothing received yet
}

// roomLocked records a room that is about to be sent to the client. It reports false if the client already has a newer revision.
func (s *session) roomLocked(m *wirepb.Room, now time.Time) bool {
	if m.GetRevision() < s.room.revision {
		return false
	}
	s.room = membership{m.GetCode(), m.GetRevision()}
	if m.GetTicket() > s.binding.newest && !m.GetPlay().GetCorrespondence() { // the host has started the game, and all members share its ticket
		s.binding.holds(m.GetTicket(), 0, now)
	}
	return true
}

// readRoom fetches the player's room from the coordinator and sends it to the client. If the coordinator no longer knows the
// session, as after a restore from backup, the client is disconnected and has to resume.
func (s *session) readRoom() {
	s.mu.Lock()
	player := s.player
	s.mu.Unlock()
	s.hub.up.Call(&linkpb.Request{
		Method: wirepb.MethodRoomShow, Player: uint64(player), Epoch: s.epoch.Load(), Session: s.id,
	}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) {
		now := s.hub.cfg.Now()
		s.mu.Lock()
		defer s.unlock()
		m := &wirepb.RoomReply{}
		if r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, m) != nil || m.Room == nil {
			s.endIfDisownedLocked(r, now) // after any other error, the next presence report triggers another read
			return
		}
		if s.roomLocked(m.Room, now) {
			s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Room{Room: m.Room}}, now)
		}
	})
}
