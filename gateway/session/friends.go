package session

import (
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// friendList tracks a client's copy of its list of friends, which notices keep current. Where they cannot, the client gets Missed
// and reads the list again.
type friendList struct {
	read      bool  // the client has asked for the list
	overtaken bool  // a notice about a friend was sent before the reply, which may be older
	open      int32 // calls without a reply
}

func (s *session) friendsAsked() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.friends.read = true
	s.friends.open++
}

// noticed records a notice that is sent to the client.
func (l *friendList) noticed(notice []byte) {
	if l.open == 0 {
		return
	}
	var n wirepb.Notice
	if proto.Unmarshal(notice, &n) == nil && n.GetFriend() != nil {
		l.overtaken = true
	}
}

func (s *session) friendsListedLocked(now time.Time) {
	s.friends.open--
	if s.friends.overtaken {
		s.friends.overtaken = false
		s.noteLocked(&wirepb.Notice{Body: &wirepb.Notice_Missed{Missed: &wirepb.Missed{}}}, now)
	}
}

// doubtFriendLists queues Missed for the clients that have read their lists. A node that has stopped may have been the only one
// to know that a friend has left.
func (h *Hub) doubtFriendLists() {
	all := h.all()
	h.topics.mu.Lock()
	defer h.topics.mu.Unlock()
	for _, s := range all {
		s.mu.Lock()
		if s.caller != nil && s.friends.read {
			h.topics.missed[s.player] = true
		}
		s.mu.Unlock()
	}
}
