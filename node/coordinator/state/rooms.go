package state

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// roomAct applies a player's command about rooms.
func (s *State) roomAct(a *coordpb.RoomAct, e *Effects) players.Answer {
	if !s.env.Allows(versions.Rooms) {
		return players.Answer{Code: wirepb.Code_UNAVAILABLE}
	}
	return s.players.Decide(a, fingerprint(a), func(p *players.Player) players.Answer {
		p.OpenTables = p.OpenTables || a.GetOpenTables()
		var code game.Code
		switch a.GetWhat().(type) {
		case *coordpb.RoomAct_Create, *coordpb.RoomAct_Enter, *coordpb.RoomAct_Rematch:
			code = s.enterRoom(p, a, e)
		default:
			code = s.inRoom(p, a, e)
		}
		if code == wirepb.Code_OK && s.openTableOf(p) != nil {
			return players.Answer{Ticket: p.Ticket} // the leader passes this ticket to Reminder
		}
		return players.Answer{Code: code}
	})
}

// fingerprint hashes the client's request, without the fields that the leader adds. It identifies a repeated command.
func fingerprint(a *coordpb.RoomAct) [32]byte {
	play := a.GetCreate()
	if play == nil {
		play = a.GetChange()
	}
	var seats []byte // empty below LevelWide
	if play.GetMinSeats() != 0 {
		seats = fmt.Appendf(nil, "%d-%d ", play.GetMinSeats(), play.GetSeats())
	}
	if t := play.GetTimers(); t != nil || play.GetUntimed() || len(play.GetData()) > 0 || a.GetSeat() != nil { // from LevelPolicy on
		seats = fmt.Appendf(seats, "%d %d %d %v %q %v %d ",
			t.GetTurnMs(), t.GetReserveMs(), t.GetIncrementMs(), play.GetUntimed(), play.GetData(), a.GetSeat() != nil, a.GetSeat().GetSeat())
	}
	if a.GetCorrespondence() || play.GetTimers().GetCorrespondence() { // also from LevelPolicy on
		seats = append(seats, "correspondence "...)
	}
	if a.GetSit() || play.GetOpen() { // from level 12 on
		seats = append(seats, "open "...)
	}
	if _, publishes := a.GetWhat().(*coordpb.RoomAct_Publish); publishes || a.GetListed() { // from level 14 on
		seats = fmt.Appendf(seats, "listed %v %v ", a.GetPublish(), a.GetListed())
	}
	return sha256.Sum256(fmt.Appendf(seats, "room %v %d %v %d %v %d %v %d %q %q %d %v %q %q %d",
		a.GetCreate() != nil, a.GetEnter(), a.GetLeave(), a.GetReady(), a.GetChange() != nil, a.GetKick(), a.GetStart(), a.GetRematch(),
		play.GetGame(), play.GetRules(), play.GetHands(), play.GetBots(), play.GetQueue(), play.GetMode(), play.GetStake()))
}

// roomChanged gives a room its next revision, which is pushed to its members.
func (s *State) roomChanged(r *rooms.Room, e *Effects) {
	s.rooms.Revise(r)
	if !slices.Contains(e.rooms, r) {
		e.rooms = append(e.rooms, r)
	}
}

// enterRoom takes a player into a new or existing room. The player also gets a seat if the room's open table has one. A refusal
// changes nothing, so a player that switches keeps the old room or ticket.
func (s *State) enterRoom(p *players.Player, a *coordpb.RoomAct, e *Effects) game.Code {
	rematch := game.TableID(a.GetRematch())
	r := s.privateRoomOf(p, rematch)
	if r != p.Room && hasAvoided(r, a) {
		r = nil
	}
	play, code := s.config.Complete(a.GetCreate())
	switches := s.env.Allows(versions.RoomSwitches) && a.GetEnter() != 0 && a.GetEnter() != p.Room.Code()
	switch {
	case r != nil && r == p.Room:
		s.offerRematch(p, a, e)
		return wirepb.Code_OK
	case p.Room != nil && !switches:
		return wirepb.Code_IN_ROOM
	case !a.GetListed() && s.rooms.Crossed(p.Room, p.ID, a.GetEnter()):
		return wirepb.Code_OK
	case p.Ticket != 0 && !(switches && s.live.Get(p.Ticket).Waits()):
		return wirepb.Code_ALREADY_QUEUED
	case s.players.OriginFull(p):
		return wirepb.Code_QUEUE_FULL
	case code != wirepb.Code_OK:
		return code
	}
	switch a.GetWhat().(type) {
	case *coordpb.RoomAct_Enter:
		r = s.rooms.Find(a.GetEnter())
		if code := s.refuseEntry(p, r, a); code != wirepb.Code_OK {
			return code
		}
	case *coordpb.RoomAct_Rematch:
		if r != nil {
			break
		}
		play = s.rematchPlay(p, rematch)
		if play == nil {
			return wirepb.Code_NOT_FOUND
		}
		r = s.rooms.Rematch(rematch)
		if excluded := hasAvoided(r, a) || r != nil && r.RefusesRematch(p.ID); excluded { // the others keep the rematch room; this player gets an ordinary one
			r, rematch = nil, 0
		}
	}
	if r != nil {
		play = r.Play()
	}
	switch {
	case play.GetOpen() && !p.OpenTables:
		return wirepb.Code_VERSION_UNSUPPORTED
	case r == nil && s.rooms.Full(), r == nil && s.players.Crowds(p, s.rooms.Occupied(), s.config.Settings().GetMaxRooms()):
		return wirepb.Code_QUEUE_FULL
	case r == nil:
		r = s.rooms.Draft(play, a.GetRandom())
		s.rooms.Add(r, rematch)
		if last := p.Played.Lineup; a.GetRematch() != 0 && last != nil {
			r.Rotate()
			s.planNextRound(r, last)
		}
	case r.Ticket() != 0 && play.GetOpen() && play.GetQueue() == "": // the room's open table is being created
		return wirepb.Code_BUSY
	case !r.HasSeatFor(p.ID) || r.Ticket() != 0:
		return wirepb.Code_ROOM_FULL
	}
	s.rooms.Enter(r, p.ID, p.Room) // first, because leaving may close an empty room
	if p.Room != nil {
		s.leaveRoom(p, wirepb.Code_OK, e)
	}
	if t := s.live.Get(p.Ticket); t != nil {
		s.endTicket(t, p.ID, wirepb.Code_OK, e)
	}
	p.Room, p.Removal = r, nil
	if a.GetRematch() != 0 {
		r.KeepTeam(p.ID, p.Played.Seat)
	}
	if rematch != 0 {
		s.offerRematch(p, a, e)
	}
	s.sit(p, e) // a member without a seat can try room.sit later
	s.roomChanged(r, e)
	return wirepb.Code_OK
}

// inRoom applies a member's command to the member's room.
func (s *State) inRoom(p *players.Player, a *coordpb.RoomAct, e *Effects) (code game.Code) {
	r, plays := p.Room, a.GetStart() || a.GetReady() != 0
	switch {
	case r == nil:
		return wirepb.Code_NO_ROOM
	case s.seating(r):
		return wirepb.Code_AT_TABLE
	case plays && r.Play().GetOpen() && !p.OpenTables:
		return wirepb.Code_VERSION_UNSUPPORTED
	case plays && !r.Correspondence() && s.leavesHiddenTable(p):
		return wirepb.Code_BUSY
	case needsHost(a) && r.Host() != p.ID:
		return wirepb.Code_NOT_HOST
	}
	switch what := a.GetWhat().(type) {
	case *coordpb.RoomAct_Leave:
		s.leaveRoom(p, wirepb.Code_OK, e)
		return wirepb.Code_OK
	case *coordpb.RoomAct_Kick:
		return s.kick(r, s.players.Get(game.PlayerID(what.Kick)), e)
	case *coordpb.RoomAct_Start:
		if len(r.Members()) < int(a.GetMinMembers()) {
			return wirepb.Code_ROOM_UNREADY
		}
		if r.Correspondence() {
			return s.startRoomMatch(r, a, e)
		}
		code = s.startRoom(r, a.GetPurses())
	case *coordpb.RoomAct_Sit:
		code = s.sit(p, e)
	case *coordpb.RoomAct_Change:
		code = s.changeRoom(p, what.Change)
	case *coordpb.RoomAct_Publish:
		code = s.publish(p, what.Publish, a.GetRandom())
	case *coordpb.RoomAct_Seat:
		code = r.ChooseSeat(p.ID, what.Seat.GetSeat())
	case *coordpb.RoomAct_Ready:
		ready := what.Ready != 0
		if ready && what.Ready != r.PlayRevision() {
			return wirepb.Code_ROOM_CHANGED
		}
		if ready && r.Correspondence() && !a.GetCorrespondence() {
			return wirepb.Code_BAD_REQUEST
		}
		r.SetReady(p.ID, ready)
	}
	if code == wirepb.Code_OK {
		s.roomChanged(r, e)
	}
	return code
}

func needsHost(a *coordpb.RoomAct) bool {
	switch a.GetWhat().(type) {
	case *coordpb.RoomAct_Change, *coordpb.RoomAct_Kick, *coordpb.RoomAct_Start, *coordpb.RoomAct_Publish:
		return true
	}
	return false
}

// changeRoom gives the host's room other settings.
func (s *State) changeRoom(host *players.Player, wanted *coordpb.RoomPlay) game.Code {
	r := host.Room
	play, code := s.config.Complete(wanted)
	switch {
	case r.AbsentHost() != 0 && s.env.Allows(versions.Liveness): // the room keeps its settings for that host
		return wirepb.Code_NOT_HOST
	case r.Ticket() != 0:
		return wirepb.Code_ALREADY_QUEUED
	case code != wirepb.Code_OK:
		return code
	case play.GetQueue() != "" && r.Listed():
		return wirepb.Code_RULES_INVALID
	case play.GetOpen() && !host.OpenTables:
		return wirepb.Code_VERSION_UNSUPPORTED
	case len(seatHolders(r)) > int(play.GetSeats()):
		return wirepb.Code_ROOM_FULL
	}
	if s.env.Allows(versions.Policies) {
		play = r.Inherit(play)
	}
	r.SetPlay(play)
	return wirepb.Code_OK
}

// kick removes a player, which may be nil, from a room and from its open table.
func (s *State) kick(r *rooms.Room, p *players.Player, e *Effects) game.Code {
	table := s.openTableOfRoom(r)
	seated := table != nil && s.openTableOf(p) == table
	switch {
	case p == nil, p.ID == r.Host(), p.Room != r && !seated:
		return wirepb.Code_NOT_FOUND
	}
	r.Kick(p.ID)
	if seated {
		s.dismiss(p)
	}
	if p.Room == r {
		s.leaveRoom(p, wirepb.Code_KICKED, e)
	}
	return wirepb.Code_OK
}

// startRoom gives all members of a room one live ticket. purses are the points and ratings that the leader has found.
func (s *State) startRoom(r *rooms.Room, purses []*coordpb.Purse) game.Code {
	if r.Ticket() != 0 {
		return wirepb.Code_ALREADY_QUEUED
	}
	play, code := s.config.Complete(r.Play())
	if code != wirepb.Code_OK {
		return code
	}
	t := &tickets.Ticket{Players: r.Players(), Key: queueconfig.KeyOf(play), Room: r}
	if play.GetQueue() == "" {
		t.Play = play
	}
	for _, m := range r.Members() {
		p, agrees := s.players.Get(m.Player), m.Ready || m.Player == r.Host()
		switch {
		case play.GetOpen() && !p.OpenTables:
			return wirepb.Code_VERSION_UNSUPPORTED
		case m.Away || p.Table != 0 || p.Ticket != 0 || !agrees:
			return wirepb.Code_ROOM_UNREADY
		case !s.admits(p.ID):
			return wirepb.Code_MAINTENANCE
		case t.Play == nil:
			if code := s.refusePartyMember(p, t.Key, purses); code != wirepb.Code_OK {
				return code
			}
		}
	}
	switch {
	case len(t.Players) > int(play.GetSeats()):
		return wirepb.Code_ROOM_FULL
	case t.Play != nil && t.Bots() > 0 && !play.GetBots() && !play.GetOpen():
		return wirepb.Code_ROOM_UNREADY
	case !s.topology.Playable(play.GetGame()) || s.queuesFull(t) || s.crowdsLive(s.players.Get(r.Host())):
		return wirepb.Code_QUEUE_FULL
	}
	t.Rating = tickets.PartyRating(t.Players, purses, s.config.DefaultRating())
	s.showRatings(t.Players, purses)
	s.issue(t)
	s.live.Add(t)
	r.Start(t.ID)
	return wirepb.Code_OK
}

// refusePartyMember returns the code with which a queue refuses a member of a room, or OK.
func (s *State) refusePartyMember(p *players.Player, key queueconfig.Key, purses []*coordpb.Purse) game.Code {
	var points *int64
	if purse := tickets.Purse(purses, p.ID); purse != nil {
		points = &purse.Points
	}
	switch {
	case s.now < p.BarredUntil():
		return wirepb.Code_BARRED
	case s.config.ExcludesBot(key.Queue, p.Name):
		return wirepb.Code_QUEUE_UNKNOWN
	case points == nil && len(purses) > 0 && s.config.LowestFloor(key.ModeKey) > 0: // the player entered the room during the points lookup
		return wirepb.Code_UNAVAILABLE
	}
	_, code := s.config.CheckPoints(key, points)
	return code
}

// seating reports whether the room's ticket is paired. Until the shard has answered, the members stay the same.
func (s *State) seating(r *rooms.Room) bool {
	t := s.live.Get(r.Ticket())
	return t != nil && !t.Waits()
}

// leaveRoom takes a player out of a room and ends the room's ticket, which must not be paired (see seating). code is OK if the
// player has asked to leave. The caller calls Evict.
func (s *State) leaveRoom(p *players.Player, code game.Code, e *Effects) {
	r := p.Room
	if t := s.live.Get(r.Ticket()); t != nil {
		s.endTicket(t, p.ID, code, e)
	}
	if t := s.chairTicket(p); t != nil {
		s.endTicket(t, p.ID, code, e)
	}
	unnoticed := code == wirepb.Code_WAS_AWAY || code == wirepb.Code_KICKED && r.Away(p.ID)
	n := noticeTo(p)
	n.code, n.revision = code, s.rooms.Leave(r, p.ID)
	if unnoticed && s.env.Allows(versions.OpenRooms) {
		p.Removal = &coordpb.RoomRemoval{Room: r.ID(), Kicked: code == wirepb.Code_KICKED, Revision: n.revision}
	}
	e.out = append(e.out, n)
	if len(r.Members()) > 0 {
		s.roomChanged(r, e)
	}
	p.Room = nil
	s.players.Touch(p)
}

// setAway records whether a member of a room is disconnected. The room's ticket is not paired while any member is.
func (s *State) setAway(p *players.Player, away bool, e *Effects) {
	if p.Room.SetAway(p.ID, away) {
		s.roomChanged(p.Room, e)
	}
	if t := s.live.Get(p.Room.Ticket()); t != nil {
		t.Away = p.Room.Has(func(m rooms.Member) bool { return m.Away })
	}
}
