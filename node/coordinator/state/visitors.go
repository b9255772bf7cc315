package state

import (
	"container/list"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// visitors are the remembered players by what they cost. Who has neither ticket nor table nor room may be forgotten: at the
// bounds least recently used first, newcomers and those who have played apart, so that cheap guests make the cluster
// forget nobody who has played. An origin forgets its own players first.
type visitors struct {
	regulars, newcomers *list.List // of game.PlayerID; those who are idle, least recently used first
	origins             map[uint64]*origin
	entered             uint64 // the latest standing.order
}

// origin is from where players come; bounds hold for each. Players of origin 0 (trusted, or logged in below level 3)
// are not counted by it.
type origin struct {
	regulars, newcomers *list.List // as in visitors
	busy                int        // players with a ticket, a table or a room
}

func newVisitors() visitors {
	return visitors{regulars: list.New(), newcomers: list.New(), origins: make(map[uint64]*origin)}
}

func (v *visitors) idle() int { return v.regulars.Len() + v.newcomers.Len() }

// busy is how many players of an origin have a ticket, a table or a room.
func (v *visitors) busy(id uint64) int {
	if o := v.origins[id]; o != nil {
		return o.busy
	}
	return 0
}

// standing is where a player is counted.
type standing struct {
	idle, own *list.Element // in the lists of visitors and of the origin
	order     uint64        // rises along those lists, so a snapshot need not walk them; 0 = not idle
	busy      bool
}

// busy reports whether the player has a live ticket, a live table or a room.
func (p *player) busy() bool { return p.ticket != 0 || p.table != 0 || p.room != nil }

// enter counts the player, as the most recently used one.
func (v *visitors) enter(p *player) {
	if !p.busy() && p.held() > 0 { // neither forgotten nor counted against live play
		return
	}
	o := v.origins[p.origin]
	if o == nil && p.origin != 0 {
		o = &origin{regulars: list.New(), newcomers: list.New()}
		v.origins[p.origin] = o
	}
	all, own := v.lists(o, p)
	switch {
	case !p.busy():
		v.entered++
		p.standing.idle, p.standing.order = all.PushBack(p.id), v.entered
		if o != nil {
			p.standing.own = own.PushBack(p.standing.idle.Value)
		}
	case o != nil:
		p.standing.busy = true
		o.busy++
	}
}

// leave takes back what enter did. Call it before the player's origin changes, or whether he is a newcomer.
func (v *visitors) leave(p *player) {
	o := v.origins[p.origin]
	all, own := v.lists(o, p)
	if p.standing.idle != nil {
		all.Remove(p.standing.idle)
	}
	if p.standing.own != nil {
		own.Remove(p.standing.own)
	}
	if p.standing.busy {
		o.busy--
	}
	p.standing = standing{}
	if o != nil && o.busy+o.regulars.Len()+o.newcomers.Len() == 0 {
		delete(v.origins, p.origin)
	}
}

// lists are those that the player is in while he is idle; own is nil without an origin.
func (v *visitors) lists(o *origin, p *player) (all, own *list.List) {
	switch {
	case o == nil && p.newcomer:
		return v.newcomers, nil
	case o == nil:
		return v.regulars, nil
	case p.newcomer:
		return v.newcomers, o.newcomers
	}
	return v.regulars, o.regulars
}

// touch makes the player the most recently used one, and counts him where he belongs now.
func (s *State) touch(p *player) {
	s.visitors.leave(p)
	s.visitors.enter(p)
	if most := int(s.settings.GetMaxOriginIdle()); most > 0 && p.standing.own != nil {
		_, own := s.visitors.lists(s.visitors.origins[p.origin], p)
		for own.Len() > most {
			s.drop(own.Front())
		}
	}
}

// forget drops idle players who are beyond the bounds or have not come for too long. Their next queue command is
// answered with SESSION_FORGOTTEN, and they resume.
func (s *State) forget() {
	absence := uint64(s.settings.GetMaxAbsenceS()) * 1000
	for _, l := range []*list.List{s.visitors.regulars, s.visitors.newcomers} {
		for l.Len() > int(s.settings.GetMaxIdle()) {
			s.drop(l.Front())
		}
		for absence > 0 && l.Len() > 0 && s.now-min(s.now, s.listed(l.Front()).seen) >= absence {
			s.drop(l.Front())
		}
	}
}

func (s *State) drop(e *list.Element) {
	p := s.listed(e)
	s.visitors.leave(p)
	s.players.delete(p.id)
}

// listed returns the player of an element of an idle list.
func (s *State) listed(e *list.Element) *player { return s.players.get(e.Value.(game.PlayerID)) }

// settleIn records that a player's table has ended: he is no newcomer any more, unless it was for practice.
func (s *State) settleIn(p *player, table *roomTable) {
	q := s.queueSettings(table.name)
	if p.newcomer && !q.GetAlone() && !q.GetUntimed() && table.name != ownTables {
		s.visitors.leave(p)
		p.newcomer = false
	}
}

// lose ends a waiting ticket. If that is because of one of several players, he is told the code, and nothing with OK,
// which is his own will; to the others their party has ended. The caller calls forget.
func (s *State) lose(t *ticket, by game.PlayerID, code game.Code, e *Effects) {
	s.dequeue(t)
	delete(s.tickets, t.id)
	for _, id := range t.players {
		p, why := s.players.get(id), code
		if by != 0 && by != id {
			why = wirepb.Code_PARTY_ENDED
		}
		p.ticket = 0
		if why != wirepb.Code_OK {
			p.lost = lost{t.id, why}
			e.lost = append(e.lost, notice{gateway: p.gateway, session: p.session, epoch: p.epoch, ticket: t.id, code: why})
		}
		s.touch(p)
	}
	if t.room != nil {
		t.room.ticket = 0
		s.changed(t.room, e)
	}
}
