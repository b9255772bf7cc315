package shard

import (
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// SessionClosed handles a gateway's report that a session's client has disconnected. If the player does not attach again
// in time, the seat is detached.
func (s *Shard) SessionClosed(c *linkpb.SessionClosed) {
	id := game.TableID(c.GetTable())
	// The function runs once the waiting requests are applied: the session's attach may be among them. A replica that does not lead
	// drops it, because the next leader watches all attachments.
	_ = s.put(item{after: func(l *leadership) {
		l.awaitReturn([]game.TableID{id}, closed, func(a table.Attachment) bool {
			return uint64(a.Player) == c.GetPlayer() && a.Epoch == c.GetEpoch() && a.Session == c.GetSession()
		})
	}})
}

// GatewayDown handles the loss of the link to a gateway, as SessionClosed for all of its sessions.
func (s *Shard) GatewayDown(gateway string) {
	// A barrier, so that attaches that arrive later, on the gateway's next link, are not scheduled for detaching.
	_ = s.put(item{barrier: true, after: func(l *leadership) {
		l.seats.breaks++
		l.awaitReturn(append(l.tableIDs(), l.awakeMatches()...), l.seats.breaks, func(a table.Attachment) bool { return a.Gateway == gateway })
	}})
}

// handleReattach confirms the attachments of the sessions that a gateway still has. It needs no log entry: attachments are replicated,
// and only the leader's timers would remove them. A replaced leader may answer too, because the gateway asks its successor again.
func (s *Shard) handleReattach(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m linkpb.Reattach
	if err := decode(req, &m); err != nil {
		return err
	}
	return refused(s.put(item{
		answer: func(r *table.Reply) { reply(response(r)) },
		after: func(l *leadership) {
			payload, err := proto.Marshal(&linkpb.ReattachReply{NextEvents: l.keep(gateway, m.GetSessions())})
			if err != nil {
				replyIfError(game.Errorf(wirepb.Code_INTERNAL, "%v", err), reply)
				return
			}
			reply(&linkpb.Response{Payload: payload})
		},
	}))
}

// seatNotes are what the leader knows about attachments beyond the replicated state.
type seatNotes struct {
	breaks    uint64 // number of gateway links lost in this leadership term
	tables    map[game.TableID][]seatNote
	inherited []watched // attachments from before this term that wait for their timer; nil = no timer is set
}

type seatNote struct {
	kept     uint64 // 1 + seatNotes.breaks at the time that a gateway last confirmed the attachment; 0 = never
	detached uint64 // the attachment for which a Detach has been queued
}

// closed is a value for awaitReturn's parameter breaks. With it, an attachment is detached even if a gateway confirms it.
const closed = math.MaxUint64

// of returns a seat's note, which is valid until the next call.
func (n *seatNotes) of(id game.TableID, seat int) *seatNote {
	notes := n.tables[id]
	if seat >= len(notes) {
		if n.tables == nil {
			n.tables = make(map[game.TableID][]seatNote)
		}
		notes = append(notes, make([]seatNote, seat+1-len(notes))...)
		n.tables[id] = notes
	}
	return &notes[seat]
}

// keep confirms the sessions' attachments. For each session it returns the number of the next event that will be pushed, or 0 if the
// session must attach again.
func (l *leadership) keep(gateway string, sessions []*linkpb.Reattach_Session) []uint64 {
	next := make([]uint64, len(sessions))
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	for i, m := range sessions {
		t := l.s.state.Decoded(game.TableID(m.GetTable()))
		if t == nil {
			continue
		}
		a, last, ok := t.Streaming(game.PlayerID(m.GetPlayer()))
		if !ok || a.Gateway != gateway || a.Session != m.GetSession() || a.Epoch != m.GetEpoch() || m.GetLastEvent() > last {
			continue
		}
		if note := l.seats.of(t.ID(), a.Seat); note.detached != a.Number {
			note.kept, next[i] = l.seats.breaks+1, last+1
		}
	}
	return next
}

// watched is an attachment that is to be detached unless it is replaced or confirmed in time.
type watched struct {
	table  game.TableID
	seat   int
	number uint64
}

// tableIDs lists the shard's live tables in order.
func (l *leadership) tableIDs() []game.TableID {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	return l.s.state.Live()
}

// awakeMatches lists the correspondence matches that may have an attachment or work for the leader.
func (l *leadership) awakeMatches() []game.TableID {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	return l.s.state.Awake()
}

// awaitReturn detaches the matching attachments of some tables after DetachAfter, or later for a crowd. It spares those that have been
// replaced by then, and those that a gateway has confirmed since the count of lost gateway links (seatNotes.breaks) reached breaks.
func (l *leadership) awaitReturn(ids []game.TableID, breaks uint64, match func(table.Attachment) bool) {
	var list []watched
	l.s.mu.Lock()
	for _, id := range ids {
		if t := l.s.state.Decoded(id); t != nil {
			for _, a := range t.Attachments() {
				if match(a) {
					list = append(list, watched{id, a.Seat, a.Number})
				}
			}
		}
	}
	l.s.mu.Unlock()
	if len(list) == 0 {
		return
	}
	if breaks == 0 {
		l.awaitInherited(list)
		return
	}
	l.timers.Add(l.nextDetach(), func() { l.detach(list, breaks, crowdExtensions) })
}

// awaitInherited watches attachments from before this leadership term. A takeover finds them in batches, which share one timer, so
// that they count as one crowd.
func (l *leadership) awaitInherited(batch []watched) {
	if l.seats.inherited == nil {
		l.timers.Add(l.nextDetach(), func() {
			l.detach(l.seats.inherited, 0, crowdExtensions)
			l.seats.inherited = nil
		})
	}
	l.seats.inherited = append(l.seats.inherited, batch...)
}

// nextDetach returns the log time at which to detach a seat that is lost now.
func (l *leadership) nextDetach() uint64 {
	// Players who leave within a tenth of DetachAfter of each other share an entry, as do the clients of a draining gateway.
	after := uint64(l.s.cfg.DetachAfter.Milliseconds())
	if due := l.now() + after; due > l.detachAt+after/10 {
		l.detachAt = due
	} else if due > l.detachAt {
		l.detachAt += after / 10
	}
	return l.detachAt
}

// When crowdSeats or more are still absent after the same failure, their players are probably queueing to return. They get DetachAfter
// again, up to crowdExtensions times. Auto-play would take their turns, and its quick moves would add to the load that delays them.
const crowdSeats, crowdExtensions = 64, 2

// detach ends the attachments whose players are still absent, unless they are a crowd that has extensions left.
func (l *leadership) detach(list []watched, breaks uint64, extensions int) {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	absent := slices.DeleteFunc(list, func(w watched) bool { return !l.absentLocked(w, breaks) })
	if len(absent) >= crowdSeats && extensions > 0 {
		l.timers.Add(l.now()+uint64(l.s.cfg.DetachAfter.Milliseconds()), func() { l.detach(absent, breaks, extensions-1) })
		return
	}
	for _, w := range absent {
		l.seats.of(w.table, w.seat).detached = w.number
		l.command(&tablepb.Command{Table: uint64(w.table), Body: &tablepb.Command_Detach{
			Detach: &tablepb.Detach{Seat: uint32(w.seat), Attachment: w.number},
		}}, nil)
	}
}

// absentLocked reports whether an attachment still exists and has not been confirmed. The caller holds Shard.mu.
func (l *leadership) absentLocked(w watched, breaks uint64) bool {
	t := l.s.state.Decoded(w.table)
	current := func(a table.Attachment) bool { return a.Seat == w.seat && a.Number == w.number }
	return t != nil && l.seats.of(w.table, w.seat).kept <= breaks && slices.ContainsFunc(t.Attachments(), current)
}
