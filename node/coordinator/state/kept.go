package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

const MaxTesters = 1000

// maintain plans a maintenance, begins it or ends it. Once it has begun, only testers get tables. Rounds are played to their end, and
// open tables close after their current hand.
func (s *State) maintain(m *coordpb.Maintenance, e *Effects) Result {
	if !s.allows(versions.Rooms) || len(m.GetTesters()) > MaxTesters {
		return Result{Code: wirepb.Code_UNAVAILABLE}
	}
	s.maintenance = m
	s.forfeitChanges++
	if m.GetFromUnixMs() == 0 {
		s.maintenance = nil
	}
	for _, key := range s.sortedQueues() {
		for _, t := range slices.Clone(s.queues[key].tickets) {
			if !s.admitsAll(t) {
				s.lose(t, 0, wirepb.Code_MAINTENANCE, e)
			}
		}
	}
	s.forget()
	return Result{}
}

// admits reports whether a player may queue as far as maintenance is concerned.
func (s *State) admits(id game.PlayerID) bool {
	return !s.maintenance.GetBegun() || slices.Contains(s.maintenance.GetTesters(), uint64(id))
}

func (s *State) admitsAll(t *ticket) bool {
	return !slices.ContainsFunc(t.players, func(id game.PlayerID) bool { return !s.admits(id) })
}

// keptOut refuses whoever may not queue now, whatever he asks for.
func (s *State) keptOut(p *player) (Result, bool) {
	switch {
	case !s.admits(p.id):
		return Result{Code: wirepb.Code_MAINTENANCE}, true
	case s.now < p.barredUntil:
		return Result{Code: wirepb.Code_BARRED, Floor: p.barredUntil - s.now}, true
	}
	return Result{}, false
}

// judge counts the rounds in a row that a player has aborted or left to auto-play, and bars the player for a while if there are too
// many. A single abort bars no player, and a round that another player has aborted does not interrupt the series.
func (s *State) judge(p *player, t *roomTable, c *coordpb.Ended) {
	q := s.queueSettings(t.name)
	limit, abandoned := q.GetAbandonAfter(), slices.Contains(c.GetAbandoned(), uint64(p.id))
	if c.GetAbortedBy() == uint64(p.id) {
		limit, abandoned = max(limit, 2), true
	}
	switch {
	case q.GetAbandonAfter() == 0, !abandoned && c.GetAbortedBy() != 0:
	case !abandoned:
		p.abandoned = 0
	default:
		p.abandoned++
		if p.abandoned >= limit {
			p.barredUntil = s.now + uint64(q.GetAbandonWaitMs())
			s.barred = max(s.barred, p.barredUntil)
		}
	}
}

// placeTogether gives players a ticket by the way of a room that they are put into.
func (s *State) placeTogether(m *coordpb.PlaceTogether, e *Effects) Result {
	play, code := s.offer(m.GetPlay())
	switch {
	case !s.allows(versions.Rooms):
		return Result{Code: wirepb.Code_UNAVAILABLE}
	case code != wirepb.Code_OK:
		return Result{Code: code}
	case len(m.GetPlayers()) == 0 || len(m.GetPlayers()) > int(play.GetSeats()) || len(s.rooms) >= int(s.settings.GetMaxRooms()):
		return Result{Code: wirepb.Code_ROOM_FULL}
	}
	for i, name := range m.GetNames()[:min(len(m.GetNames()), len(m.GetPlayers()))] {
		if id := game.PlayerID(m.GetPlayers()[i]); name != "" && s.players.get(id) == nil {
			s.recall(id, name)
			s.touch(s.players.get(id)) // idle, in case the placement fails
		}
	}
	r := &room{code: s.freeCode(m.GetRandom()), play: play}
	for i, id := range m.GetPlayers() {
		p := s.players.get(game.PlayerID(id))
		switch {
		case p == nil || slices.Contains(m.GetPlayers()[:i], id):
			return Result{Code: wirepb.Code_NOT_FOUND}
		case p.room != nil && !s.vacates(p.room, m.GetPlayers()):
			return Result{Code: wirepb.Code_IN_ROOM}
		}
		r.members = append(r.members, roomMember{player: p.id, ready: true})
	}
	if code := s.start(r, m.GetPurses()); code != wirepb.Code_OK {
		return Result{Code: code}
	}
	s.rooms[r.code] = r
	for _, one := range r.members {
		p := s.players.get(one.player)
		if p.room != nil {
			s.exit(p, wirepb.Code_OK, e)
		}
		p.room = r
		s.touch(p)
	}
	s.changed(r, e)
	r.seen = r.revision
	return Result{Ticket: r.ticket, Room: r.code}
}
