package shard

import (
	"math"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// SessionClosed handles a gateway's report that a session's client has disconnected. If the player does not attach again
// in time, the seat is detached. It gets a time credit only if the gateway has sent the client away.
func (s *Shard) SessionClosed(c *linkpb.SessionClosed) {
	id := game.TableID(c.GetTable())
	// The function runs once the waiting requests are applied: the session's attach may be among them. A replica that does not lead
	// drops it, because the next leader watches all attachments.
	_ = s.put(item{after: func(l *leadership) {
		list := l.awaitReturn([]game.TableID{id}, closed, func(a table.Attachment) bool {
			return uint64(a.Player) == c.GetPlayer() && a.Epoch == c.GetEpoch() && a.Session == c.GetSession()
		})
		if c.GetSentAway() {
			l.suspect(list, loss{since: l.now(), breaks: closed, certain: true})
		} else {
			l.noteLeft(list)
		}
	}})
}

// noteLeft marks attachments that their clients have ended, so that no later failure earns them a time credit.
func (l *leadership) noteLeft(list []watched) {
	for _, w := range list {
		l.seats.of(w.table, w.seat).left = w.number
	}
}

// GatewayDown is GatewayLost for a gateway that was heard until now.
func (s *Shard) GatewayDown(gateway string) { s.GatewayLost(gateway, 0) }

// GatewayLost handles the end of the link to a gateway that has been silent for some time, as if it had sent all its clients away then.
func (s *Shard) GatewayLost(gateway string, silence time.Duration) {
	heard := s.cfg.Now().Add(-silence)
	// A barrier, so that attaches that arrive later, on the gateway's next link, are not scheduled for detaching.
	_ = s.put(item{barrier: true, after: func(l *leadership) {
		l.seats.breaks++
		list := l.awaitReturn(append(l.tableIDs(), l.awakeMatches()...), l.seats.breaks, func(a table.Attachment) bool { return a.Gateway == gateway })
		l.suspect(list, loss{since: l.logTimeAgo(s.cfg.Now().Sub(heard)), breaks: l.seats.breaks, certain: true})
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

	suspicions int // failures whose Displace commands are not all applied yet
}

type seatNote struct {
	kept     uint64 // 1 + seatNotes.breaks at the time that a gateway last confirmed the attachment; 0 = never
	detached uint64 // the attachment for which a Detach has been queued
	left     uint64 // the attachment that its client has ended
	loss     loss   // the latest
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

// in returns the attachment if a table, which may be nil, still has it.
func (w watched) in(t *table.Table) (table.Attachment, bool) {
	if t == nil {
		return table.Attachment{}, false
	}
	for _, a := range t.Attachments() {
		if a.Seat == w.seat && a.Number == w.number {
			return a, true
		}
	}
	return table.Attachment{}, false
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
// It returns the matching attachments.
func (l *leadership) awaitReturn(ids []game.TableID, breaks uint64, match func(table.Attachment) bool) []watched {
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
	switch {
	case len(list) == 0:
	case breaks == 0:
		l.awaitInherited(list)
	default:
		l.timers.Add(l.nextDetach(), func() { l.detach(slices.Clone(list), breaks, crowdExtensions) })
	}
	return list
}

// awaitInherited watches attachments from before this leadership term. A takeover finds them in batches, which share one timer, so
// that they count as one crowd. Their gateway may have failed together with the last leader.
func (l *leadership) awaitInherited(batch []watched) {
	l.suspect(batch, loss{since: l.takeover.at})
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

// detach ends the attachments whose players are still absent, unless they are a crowd that has extensions left. It waits for the
// end of a seat's time credit.
func (l *leadership) detach(list []watched, breaks uint64, extensions int) {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	// At a held table, a player may be unable to attach, and bots would take over when it continues.
	absent := slices.DeleteFunc(list, func(w watched) bool { return !l.absentLocked(w, breaks) || l.s.holds(w.table) })
	if len(absent) >= crowdSeats && extensions > 0 {
		l.timers.Add(l.now()+uint64(l.s.cfg.DetachAfter.Milliseconds()), func() { l.detach(absent, breaks, extensions-1) })
		return
	}
	for _, w := range absent {
		if a, _ := w.in(l.s.state.Decoded(w.table)); a.CreditEndMS > l.now() {
			l.timers.Add(a.CreditEndMS, func() { l.detach([]watched{w}, breaks, 0) })
			continue
		}
		note := l.seats.of(w.table, w.seat)
		note.detached = w.number
		_, lost := note.lost(w.number)
		failure := lost && note.left != w.number && l.s.cfg.allows(versions.TrueResults)
		l.command(&tablepb.Command{Table: uint64(w.table), Body: &tablepb.Command_Detach{
			Detach: &tablepb.Detach{Seat: uint32(w.seat), Attachment: w.number, ServerFailure: failure},
		}}, nil)
	}
}

// absentLocked reports whether an attachment still exists and has not been confirmed. The caller holds Shard.mu.
func (l *leadership) absentLocked(w watched, breaks uint64) bool {
	_, current := w.in(l.s.state.Decoded(w.table))
	return current && l.seats.of(w.table, w.seat).kept <= breaks
}
