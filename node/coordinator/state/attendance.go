package state

import (
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
)

const (
	// presentFor is how long a player counts as there after his gateway has said so: it does every two seconds.
	presentFor = 3 * time.Second
	// lookEvery and lookSoon are the pauses between two looks at who has come and gone; soon if there is news.
	lookEvery, lookSoon = time.Second, 250 * time.Millisecond
	// maxHolders bounds what one entry says of players who wait. The rest comes with the next.
	maxHolders = 4096
	// maxReminders bounds the rooms that are told again after one look.
	maxReminders = 256
	// stayAway is for how long somebody may be away from his room: longer than from a queue, because nobody else waits
	// for a room, and its people have arranged to meet.
	stayAway = 2 * time.Minute
)

// Attendance is what this leader has heard of players who wait, in log time of its own reign: a new leader begins
// anew, and so does everybody's time. What becomes of it goes into the log (coordpb.Presence).
type Attendance struct {
	now    time.Duration    // log time of this reign
	visits map[uint64]visit // by epoch; only of those who wait or are in a room, once they were looked at
	looked time.Duration
	news   bool
}

// visit is when a session was there last.
type visit struct {
	until time.Duration // it may have been there until then
	gone  bool          // its gateway has said that it is gone
}

// Begin begins a reign.
func (a *Attendance) Begin() {
	a.now, a.looked, a.news, a.visits = 0, 0, false, make(map[uint64]visit)
}

// Tick lets log time pass.
func (a *Attendance) Tick(d time.Duration) {
	a.now += d
}

// Here records that a session is there.
func (a *Attendance) Here(epoch uint64) {
	if a.visits == nil {
		return // no leader yet
	}
	before, known := a.visits[epoch]
	a.news = a.news || known && (before.gone || a.now > before.until)
	a.visits[epoch] = visit{until: a.now + presentFor}
}

// Heard takes in what a gateway says.
func (a *Attendance) Heard(m *linkpb.Present) {
	for _, h := range m.GetHere() {
		a.Here(h.GetEpoch())
	}
	if a.visits == nil {
		return
	}
	for _, h := range m.GetGone() {
		a.visits[h.GetEpoch()] = visit{until: a.now, gone: true}
		a.news = true
	}
}

// Look compares what was heard with the tickets, if it is time to. It returns what to put into the log, nil if that is
// nothing. absence is how long a player may be away. Rooms whose tickets wait for somebody are told once more: whom a backend has placed learns of it
// by a push alone, and until then his gateway does not say that he is there.
func (a *Attendance) Look(s *State, absence time.Duration) (*coordpb.Presence, []Push) {
	if since := a.now - a.looked; since < lookSoon || since < lookEvery && !a.news {
		return nil, nil
	}
	a.looked, a.news = a.now, false
	m := &coordpb.Presence{}
	known := a.visits
	a.visits = make(map[uint64]visit, s.waiting)
	said, silent := a.lookRooms(s, absence, known, m)
	for _, key := range s.sortedQueues() {
		for _, t := range s.queues[key].tickets {
			if t.room != nil {
				continue
			}
			epoch := s.players.get(t.players[0]).epoch
			v, ok := known[epoch]
			if !ok { // of a new ticket, or of a new reign
				v = visit{until: a.now + presentFor, gone: t.away}
			}
			a.visits[epoch] = v
			away := v.gone || a.now > v.until
			if said == maxHolders {
				a.news = true
				continue
			}
			h := &coordpb.Holder{Ticket: t.id, Epoch: epoch}
			said++
			switch {
			case away && a.now-v.until >= absence:
				m.Ended = append(m.Ended, h)
			case away && !t.away:
				m.Away = append(m.Away, h)
			case !away && t.away:
				m.Back = append(m.Back, h)
			default:
				said--
			}
		}
	}
	if said == 0 {
		m = nil
	}
	return m, s.roomNews(&Effects{rooms: silent})
}

// holds reports whether a session's player still has the ticket that he knows.
func (s *State) holds(h *linkpb.Holder) bool {
	t := s.tickets[h.GetTicket()]
	return t != nil && slices.ContainsFunc(t.players, func(id game.PlayerID) bool { return s.players.get(id).epoch == h.GetEpoch() })
}

// knows reports whether a session's player is in his room as he knows it.
func (s *State) knows(h *linkpb.Holder) bool {
	r := s.rooms[h.GetRoom()]
	return r != nil && r.revision == h.GetRevision() &&
		slices.ContainsFunc(r.members, func(m roomMember) bool { return s.players.get(m.player).epoch == h.GetEpoch() })
}

// lookRooms is look for those in rooms. It returns how much it has said, and the rooms with a ticket of which somebody is away.
func (a *Attendance) lookRooms(s *State, absence time.Duration, known map[uint64]visit, m *coordpb.Presence) (said int, silent []*room) {
	for _, r := range s.sortedRooms() {
		t, seating := s.tickets[r.ticket], s.seating(r)
		if t != nil && t.away && len(silent) < maxReminders {
			silent = append(silent, r)
		}
		for _, one := range r.members {
			epoch := s.players.get(one.player).epoch
			v, ok := known[epoch]
			if !ok { // he has just come, or it is a new reign
				v = visit{until: a.now + presentFor, gone: one.away}
			}
			a.visits[epoch] = v
			away := v.gone || a.now > v.until
			if said == maxHolders {
				a.news = true
				continue
			}
			said++
			h := &coordpb.Holder{Player: uint64(one.player), Epoch: epoch}
			switch gone := a.now - v.until; {
			case away && gone >= stayAway && !seating:
				m.Left = append(m.Left, h)
			case away && gone >= absence && t != nil && !seating:
				m.Ended = append(m.Ended, &coordpb.Holder{Ticket: t.id, Epoch: epoch})
			case away != one.away && away:
				m.Away = append(m.Away, h)
			case away != one.away:
				m.Back = append(m.Back, h)
			default:
				said--
			}
		}
	}
	return said, silent
}
