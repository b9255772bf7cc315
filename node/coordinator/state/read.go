package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// What the leader and other parts of a node read of the state. Nothing that they get changes with later entries.

// Now is the log time, in milliseconds.
func (s *State) Now() uint64 { return s.now }

// Agenda is what a leader has to do without being asked.
type Agenda struct {
	Waiting     bool                 // tickets wait
	Timed       bool                 // log time has to pass: for tickets, for rooms, or for somebody who is barred
	Maintenance *coordpb.Maintenance // that is planned and has not begun; nil = none

	MatchTickets int      // waiting correspondence tickets, which need no log time
	Revision     Revision // changes whenever TicketsDue may have
	Forfeits     uint64   // changes whenever Forfeits may have more

	Challenges struct {
		DueUnixMs             uint64 // when a ChallengeUpkeep would expire something; 0 = never
		FirstEvent, LastEvent uint64 // the numbers of the ChallengeEvents; 0 = there are none
	}
}

// Revision is comparable.
type Revision struct {
	changes     uint64
	members     *linkpb.Members
	settings    *coordpb.Settings
	maintenance *coordpb.Maintenance
}

// Agenda returns the present one.
func (s *State) Agenda() Agenda {
	a := Agenda{Waiting: s.waiting > 0, Timed: s.waiting > 0 || len(s.rooms) > 0 || s.barred > s.now}
	a.MatchTickets, a.Revision, a.Forfeits = len(s.matchTickets), Revision{s.matchChanges, s.members, s.settings, s.maintenance}, s.forfeitChanges
	a.Forfeits += s.members.GetNumber() // a shard may have begun to retire
	a.Challenges.DueUnixMs = s.challenges.nextDue()
	if events := s.challenges.events; len(events) > 0 {
		a.Challenges.FirstEvent, a.Challenges.LastEvent = events[0].GetNumber(), s.challenges.lastEvent
	}
	if !s.maintenance.GetBegun() {
		a.Maintenance = s.maintenance
	}
	return a
}

// Outboxes lists the shards that have not confirmed all of their tables.
func (s *State) Outboxes() (ids []game.GroupID) {
	for _, sh := range s.shards {
		if len(sh.outbox) > 0 {
			ids = append(ids, sh.id)
		}
	}
	return ids
}

// Outbox lists the tables that a shard has not confirmed, by number.
func (s *State) Outbox(id game.GroupID) (tables []*linkpb.CreateTable) {
	if sh := s.shard(id); sh != nil {
		for _, item := range sh.outbox {
			tables = append(tables, item.create)
		}
	}
	return tables
}

// Tables lists the live tables that a shard has or is to get, by id.
func (s *State) Tables(group game.GroupID) []game.TableID {
	var ids []game.TableID
	for id := range s.tables.keys() {
		if id.Shard() == group {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	for _, t := range s.Outbox(group) {
		if s.matchAt(game.TableID(t.GetTable())) == nil && t.GetReserves() == nil && t.GetArrival() == nil {
			ids = append(ids, game.TableID(t.GetTable()))
		}
	}
	return ids
}

// Ending returns the command that frees the players of a table, whether its shard has confirmed it or not.
func (s *State) Ending(id game.TableID) *coordpb.Command {
	t := s.tables.get(id)
	if m := s.matchAt(id); m != nil && s.pendingAt(id) == nil {
		t = &roomTable{players: m.players()}
	}
	if t == nil {
		return &coordpb.Command{Body: &coordpb.Command_Created{Created: &coordpb.Created{Table: uint64(id), Refused: true}}}
	}
	ended := &coordpb.Ended{Table: uint64(id)}
	for _, p := range t.players {
		ended.Players = append(ended.Players, uint64(p))
	}
	return &coordpb.Command{Body: &coordpb.Command_Ended{Ended: ended}}
}

// Who is what others may know of a player.
type Who struct {
	Name   string       // "" = he is not remembered
	Table  game.TableID // 0 = he sits nowhere
	Origin uint64       // of his newest login; 0 = not counted

	Unwatched bool // Table admits no spectators
}

// Who looks a player up.
func (s *State) Who(id game.PlayerID) Who {
	if p := s.players.get(id); p != nil {
		return Who{p.name, p.table, p.origin, s.unwatched(p)}
	}
	return Who{}
}

// Engaged reports whether a player has something to lose by staying disconnected: a live table, a ticket or a room.
func (s *State) Engaged(id game.PlayerID) bool {
	p := s.players.get(id)
	if p == nil {
		return false
	}
	return p.table != 0 || p.ticket != 0 || p.room != nil
}

// unwatched reports whether a player sits at a practice table, or at one that forbids spectators.
func (s *State) unwatched(p *player) bool {
	t := s.tables.get(p.table)
	if t == nil || t.unwatched {
		return t != nil
	}
	if r := p.room; r != nil && r.table == t.id && t.name == ownTables {
		return r.play.GetUnwatched()
	}
	return len(t.players) == 1 && s.queueSettings(t.name).GetUntimed()
}

// Ended reports whether a login has ended before its time.
func (s *State) Ended(player, family uint64) bool { return s.revoked.End(player, family) }

// revocationsAtOnce bounds the revocations of one answer.
const revocationsAtOnce = 1000

// Revocations lists the next logins that have ended, behind a number.
func (s *State) Revocations(after uint64) *linkpb.RevokedReply {
	out := &linkpb.RevokedReply{MaintenanceUnixMs: s.maintenance.GetFromUnixMs(), Forgotten: s.revoked.Forgotten()}
	for _, r := range s.revoked.After(after, revocationsAtOnce) {
		out.Revocations = append(out.Revocations, &linkpb.Revocation{
			Number: r.Number, Player: r.Player, Family: r.Family, All: r.All, LastsMs: r.Until - min(r.Until, s.now),
			BanEndsUnixMs: r.Ban.EndsUnixMs, Restorable: r.Ban.Restorable, Lift: r.Ban.Lift,
		})
	}
	out.More = len(out.Revocations) == revocationsAtOnce
	return out
}

// Maintenance says what is planned, and who is still there.
func (s *State) Maintenance() *linkpb.MaintainReply {
	m := s.maintenance
	out := &linkpb.MaintainReply{FromUnixMs: m.GetFromUnixMs(), Begun: m.GetBegun(), Testers: m.GetTesters(), Waiting: uint32(s.waiting)}
	for _, n := range s.seated {
		out.Playing += uint32(n)
	}
	return out
}

// Least is the points that the lowest stake of what a join asks for takes; 0 = none, or it is not offered.
func (s *State) Least(j *coordpb.Join) uint64 {
	return s.Start(&coordpb.Command{Body: &coordpb.Command_Join{Join: j}}).Least
}

// Party returns who is in a player's room if that is to wait in a queue, and Least of it.
func (s *State) Party(id game.PlayerID) (players []game.PlayerID, least uint64) {
	if st := s.Start(&coordpb.Command{Body: &coordpb.Command_Room{Room: &coordpb.RoomAct{Player: uint64(id)}}}); st.Matched {
		return st.Players, st.Least
	}
	return nil, 0
}

// Start describes the table that a command asks for.
type Start struct {
	Players []game.PlayerID
	Game    string
	Rules   []byte
	Least   uint64 // points that each player needs
	Matched bool   // the players' ratings decide their opponents
	// Of a private table:
	Seats int
	Data  []byte
	Open  bool
}

// Start returns what a join, a placement or a host's start of a room would play. It is zero if that is not offered.
func (s *State) Start(c *coordpb.Command) (st Start) {
	join, correspondence := c.GetJoin(), c.GetMatchJoin() != nil
	if j := c.GetMatchJoin(); correspondence {
		join = liveJoin(j)
	}
	play := &coordpb.RoomPlay{Queue: join.GetQueue(), Mode: join.GetMode(), Stake: join.GetStake(), Hands: join.GetHands()}
	switch {
	case join != nil:
		st.Players = []game.PlayerID{game.PlayerID(join.GetPlayer())}
	case c.GetPlace() != nil:
		play = c.GetPlace().GetPlay()
		for _, id := range c.GetPlace().GetPlayers() {
			st.Players = append(st.Players, game.PlayerID(id))
		}
	default:
		p := s.players.get(game.PlayerID(c.GetRoom().GetPlayer()))
		if p == nil || p.room == nil {
			return Start{}
		}
		for _, m := range p.room.members {
			st.Players = append(st.Players, m.player)
		}
		if play = p.room.play; play.GetQueue() == "" {
			if st.Players[0] != p.id {
				return Start{}
			}
			st.Game, st.Rules, st.Seats, st.Data = play.GetGame(), play.GetRules(), p.room.tableSize(), play.GetData()
			st.Open = play.GetOpen()
			return st
		}
	}
	key, code := s.keyOfKind(&coordpb.Join{Queue: play.GetQueue(), Mode: play.GetMode(), Stake: play.GetStake(), Hands: play.GetHands()}, correspondence)
	if code != wirepb.Code_OK {
		return Start{}
	}
	q := s.queueSettings(key.name)
	st.Game, st.Rules, st.Least, st.Matched = mode(q, key.mode).GetGame(), mode(q, key.mode).GetRules(), s.floor(key), !q.GetAlone()
	return st
}

// Room is a player's room as he is told it, also if he is in none.
func (s *State) Room(id game.PlayerID) *wirepb.Room {
	if p := s.players.get(id); p != nil && p.room != nil {
		return s.roomFor(s.roomMessage(p.room), p)
	}
	return &wirepb.Room{Revision: s.lastRevision}
}

// HasRoom reports whether a room has this code.
func (s *State) HasRoom(code uint32) bool { return s.rooms[code] != nil }

// Circle is a player's room as far as talking in it goes.
type Circle struct {
	Code    uint32
	Room    any // equal for the same room only: another one may get its code later
	Players []game.PlayerID

	others []notice
}

// Circle returns that of a session. The error is for who is in no room, or no longer here.
func (s *State) Circle(id game.PlayerID, epoch uint64) (Circle, error) {
	p := s.players.get(id)
	switch {
	case p == nil || p.room == nil:
		return Circle{}, game.Errorf(wirepb.Code_NO_ROOM, "the player is in no room")
	case epoch < p.epoch:
		return Circle{}, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the player is at %d", epoch, p.epoch)
	}
	c := Circle{Code: p.room.code, Room: p.room}
	for _, m := range p.room.members {
		c.Players = append(c.Players, m.player)
		if other := s.players.get(m.player); other != p {
			c.others = append(c.others, notice{gateway: other.gateway, session: other.session, epoch: other.epoch})
		}
	}
	return c, nil
}

// Tell returns what tells the others in the room.
func (c Circle) Tell(m *wirepb.Notice) []Push { return pushes(m, c.others...) }

// News answers a gateway that says whom it serves: of whom it does not know the ticket or the room as they are.
func (s *State) News(m *linkpb.Present) *linkpb.PresentReply {
	reply := &linkpb.PresentReply{}
	for _, h := range m.GetHere() {
		if h.GetTicket() != 0 && !s.holds(h) {
			reply.Changed = append(reply.Changed, h.GetTicket())
		}
		if h.GetRoom() != 0 && !s.knows(h) {
			reply.Rooms = append(reply.Rooms, h.GetEpoch())
		}
	}
	return reply
}

// Whereabouts returns what is known of a player; nil = nothing.
func (s *State) Whereabouts(id game.PlayerID) *linkpb.WhyReply {
	p := s.players.get(id)
	if p == nil {
		return nil
	}
	out := &linkpb.WhyReply{
		Name: p.name, Gateway: p.gateway, Ticket: p.ticket, Table: uint64(p.table), Confirmed: p.table != 0, Unqueued: p.lost.Message(),
	}
	if t := s.tickets[p.ticket]; t != nil {
		out.Queue, out.Mode, out.Stake, out.Hands, out.Away = t.key.name, t.key.mode, t.key.stake, t.key.hands, t.away
		out.Table = uint64(s.destination(t))
	}
	return out
}
