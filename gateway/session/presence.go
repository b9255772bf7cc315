package session

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxPresenceReport limits the sessions in each list of one presence report.
const maxPresenceReport = 1000

// holder is a session whose client holds a ticket, or is in a room.
type holder struct {
	session *session
	ticket  uint64
	room    membership
}

func (h holder) anything() bool { return h.ticket != 0 || h.room.code != 0 }

func (h holder) message() *linkpb.Holder {
	return &linkpb.Holder{Ticket: h.ticket, Epoch: h.session.epoch.Load(), Room: h.room.code, Revision: h.room.revision}
}

func (s *session) holdsLocked() holder { return holder{s, s.binding.ticket, s.room} }

// goneLocked records, for the next sweep to report, that a client with a ticket or in a room has disconnected. It records
// nothing while the gateway shuts down or drains, because those clients reconnect elsewhere. The caller holds mu.
func (h *Hub) goneLocked(held holder) {
	if held.anything() && !h.ending() {
		h.gone = append(h.gone, held.message())
	}
}

// tellPresent reports to the coordinator which clients with a ticket or in a room are connected, and which have disconnected.
// A client that goes unreported for a while loses its ticket. The answer lists the tickets that have changed.
func (h *Hub) tellPresent(here []holder) {
	h.mu.Lock()
	gone := h.gone
	h.gone = nil
	h.mu.Unlock()
	for len(here)+len(gone) > 0 {
		m := &linkpb.Present{Gone: gone[:min(len(gone), maxPresenceReport)]}
		gone = gone[len(m.Gone):]
		told := here[:min(len(here), maxPresenceReport)]
		here = here[len(told):]
		for _, t := range told {
			m.Here = append(m.Here, t.message())
		}
		payload, err := proto.Marshal(m)
		if err != nil {
			h.cfg.Logger.Error("presence cannot be encoded", "err", err)
			continue
		}
		h.stats.presences.Add(1)
		h.up.Call(&linkpb.Request{Method: link.MethodPresent, Payload: payload}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) {
			h.presenceReported(told, r)
		})
	}
}

func (h *Hub) presenceReported(told []holder, r *linkpb.Response) {
	reply := &linkpb.PresentReply{}
	failed := r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, reply) != nil
	for _, t := range told {
		if slices.Contains(reply.Rooms, t.session.epoch.Load()) {
			t.session.readRoom()
		}
		if t.ticket != 0 && !failed && slices.Contains(reply.Changed, t.ticket) {
			t.session.readBinding(t.ticket)
			continue
		}
		t.session.mu.Lock()
		t.session.binding.asking = false
		if failed {
			t.session.binding.soon()
		}
		t.session.unlock()
	}
}
