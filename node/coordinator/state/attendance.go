package state

import (
	"cmp"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// presentFor is how long a session counts as connected after its gateway has reported it. Gateways report every two seconds.
	presentFor = 3 * time.Second
	// lookEvery is the pause between two checks of the sessions, and lookSoon the one after a session has come or gone.
	lookEvery, lookSoon = time.Second, 250 * time.Millisecond
	// maxHolders limits the sessions in one Presence command. The rest follow in the next.
	maxHolders = 4096
	// maxReminders limits the rooms that are pushed again after one check.
	maxReminders = 256
	// stayAway is how long a member of a room may be disconnected. It is longer than for a ticket, because no other player waits
	// for a room, and its members have arranged to meet.
	stayAway = 2 * time.Minute
)

// Attendance is what this leader knows about the connections of players that wait or are in a room. It counts the log time of its
// own term, so every absence starts again with a new leader. Its conclusions go into the log as coordpb.Presence.
type Attendance struct {
	RoomAbsence time.Duration // overrides stayAway, unless it is 0

	now    time.Duration    // log time of this term
	visits map[uint64]visit // latest reports by session epoch; each check drops the sessions that have neither ticket nor room
	looked time.Duration
	news   bool
}

// visit is the latest report about a session.
type visit struct {
	until time.Duration // the session counts as connected until this time
	gone  bool          // its gateway has reported that it is gone
}

// Begin begins a leadership term.
func (a *Attendance) Begin() {
	*a = Attendance{RoomAbsence: a.RoomAbsence, visits: make(map[uint64]visit)}
}

// Tick advances the log time by d.
func (a *Attendance) Tick(d time.Duration) { a.now += d }

// Here records that a session is connected.
func (a *Attendance) Here(epoch uint64) {
	if a.visits == nil {
		return // this replica has not been the leader yet
	}
	if before, known := a.visits[epoch]; known && a.isAway(before) {
		a.news = true
	}
	a.visits[epoch] = visit{until: a.now + presentFor}
}

func (a *Attendance) isAway(v visit) bool { return v.gone || a.now > v.until }

// Heard records a gateway's report.
func (a *Attendance) Heard(m *linkpb.Present) {
	if a.visits == nil {
		return
	}
	for _, h := range m.GetHere() {
		a.Here(h.GetEpoch())
	}
	for _, h := range m.GetGone() {
		a.visits[h.GetEpoch()] = visit{until: a.now, gone: true}
		a.news = true
	}
}

// Look compares the gateways' reports with the rooms and tickets, if a check is due. It returns the command to propose, or nil.
// absence is how long a player may be disconnected before the player's ticket ends.
//
// It also returns pushes that resend each room whose ticket waits for a disconnected member. A player that a backend has placed
// learns of the room only by a push, and until then the gateway does not report that session.
func (a *Attendance) Look(s *State, absence time.Duration) (*coordpb.Presence, []Push) {
	pause := lookEvery
	if a.news {
		pause = lookSoon
	}
	if a.now-a.looked < pause {
		return nil, nil
	}
	c := check{Attendance: a, known: a.visits, m: &coordpb.Presence{}}
	a.looked, a.news, a.visits = a.now, false, make(map[uint64]visit, s.live.Waiting())
	var remind []*rooms.Room
	for _, r := range s.rooms.Sorted() {
		t, seating := s.live.Get(r.Ticket()), s.seating(r)
		if t != nil && t.Away && len(remind) < maxReminders {
			remind = append(remind, r)
		}
		for _, member := range r.Members() {
			p := s.players.Get(member.Player)
			epoch := p.Epoch()
			away, gone := c.session(epoch, member.Away)
			if away && s.inRound(p) { // the absence counts from the end of the round
				c.visits[epoch], gone = visit{until: c.now, gone: true}, 0
			}
			switch {
			case away && gone >= cmp.Or(a.RoomAbsence, stayAway) && !seating:
				c.report(&c.m.Left, member.Player, 0, epoch)
			case away && gone >= absence && t.Waits():
				c.report(&c.m.Ended, 0, t.ID, epoch)
			case away && !member.Away:
				c.report(&c.m.Away, member.Player, 0, epoch)
			case !away && member.Away:
				c.report(&c.m.Back, member.Player, 0, epoch)
			}
		}
	}
	for _, t := range s.live.ByQueue() {
		if t.Room != nil {
			continue
		}
		epoch := s.players.Get(t.Players[0]).Epoch()
		away, gone := c.session(epoch, t.Away)
		switch {
		case away && gone >= absence:
			c.report(&c.m.Ended, 0, t.ID, epoch)
		case away && !t.Away:
			c.report(&c.m.Away, 0, t.ID, epoch)
		case !away && t.Away:
			c.report(&c.m.Back, 0, t.ID, epoch)
		}
	}
	if c.reported == 0 {
		c.m = nil
	}
	return c.m, s.Pushes(&Effects{rooms: remind})
}

// check is one run of Look.
type check struct {
	*Attendance
	known    map[uint64]visit // the visits from before this check
	m        *coordpb.Presence
	reported int
}

// session carries a session's visit over to the next check, and returns whether and for how long the session has been
// disconnected. wasAway is its status in the replicated state.
func (c *check) session(epoch uint64, wasAway bool) (away bool, gone time.Duration) {
	v, ok := c.known[epoch]
	if !ok { // the ticket, the member or the term is new
		v = visit{until: c.now + presentFor, gone: wasAway}
	}
	c.visits[epoch] = v
	return c.isAway(v), c.now - v.until
}

// report adds a session to a list of the command. If the command is full, the next check comes soon.
func (c *check) report(list *[]*coordpb.Holder, player game.PlayerID, ticket, epoch uint64) {
	if c.reported == maxHolders {
		c.news = true
		return
	}
	c.reported++
	*list = append(*list, &coordpb.Holder{Player: uint64(player), Ticket: ticket, Epoch: epoch})
}
