package state

import (
	"slices"
	"strings"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// This file has the queries for the leader and other parts of a node. Later log entries do not modify their results.

// Now is the log time, in milliseconds.
func (s *State) Now() uint64 { return s.now }

// Holds counts the contents of a State.
type Holds struct {
	NowMs   uint64 // log time
	Players int    // players that the coordinator remembers
	Idle    int    // players without a ticket, table, room, match or challenge
	Waiting int    // tickets in a queue
	Queues  int    // combinations of queue, mode, stake and hands that have a waiting ticket
	Pending int    // live tables, and tombstones of withdrawn tables, that their shard has not answered yet
	Tables  int    // live tables that are confirmed and have not ended
	Rooms   int
	Revoked int // revoked logins

	EmptyRooms, ListedRooms int // both are included in Rooms

	MaxTables int // limit on Pending + Tables that the leader has replicated; 0 = none

	// Correspondence matches and their tickets count in none of the above.
	Matches, MatchTickets int
	MaxMatches            int // limit on Matches, like MaxTables
}

// Counts returns what the state holds now.
func (s *State) Counts() Holds {
	limits := s.config.Settings()
	return Holds{
		NowMs: s.now, Players: s.players.Len(), Idle: s.players.Idle(), Waiting: s.live.Waiting(), Queues: s.live.Queues(),
		Pending: s.outboxes.Live(), Tables: s.tables.Len(), Rooms: s.rooms.Len(), Revoked: s.players.Revocations().Len(),
		EmptyRooms: s.rooms.Len() - s.rooms.Occupied(), ListedRooms: s.rooms.Listed(),
		MaxTables: int(limits.GetMaxTables()), Matches: s.matches.Len(), MatchTickets: s.matchTickets.Len(), MaxMatches: int(limits.GetMaxMatches()),
	}
}

// Agenda is the background work that the leader has to do.
type Agenda struct {
	Waiting     bool                 // live tickets are waiting
	Timed       bool                 // log time has to pass: for tickets, for rooms, or for a barred player
	Maintenance *coordpb.Maintenance // planned maintenance that has not begun; nil = none

	MatchTickets int      // waiting correspondence tickets; they wait by the wall clock, so they do not set Timed
	Revision     Revision // changes whenever the result of TicketsDue may have changed
	Forfeits     uint64   // changes whenever State.Forfeits may list more
	Stranded     bool     // an open table has too few players, so the result of State.Forfeits may change at any time

	Challenges struct {
		DueUnixMs             uint64 // when a ChallengeUpkeep would expire something; 0 = never
		FirstEvent, LastEvent uint64 // the numbers of the ChallengeEvents; 0 = there are none
	}
}

// Revision changes whenever TicketsDue may answer differently. It is comparable.
type Revision struct {
	changes     uint64
	members     *linkpb.Members
	settings    *coordpb.Settings
	maintenance *coordpb.Maintenance
}

// Agenda returns the leader's pending work.
func (s *State) Agenda() Agenda {
	waiting, members := s.live.Waiting() > 0, s.topology.Members()
	a := Agenda{
		Waiting: waiting, Timed: waiting || s.rooms.Len() > 0 || s.players.AnyBarred(), MatchTickets: s.matchTickets.Len(),
		Revision: Revision{s.matchTickets.Changes() + s.matches.Changes() + s.holdChanges, members, s.config.Settings(), s.maintenance},
		Forfeits: s.forfeitChanges + s.tables.Changes() + members.GetNumber(), // with a new member list, a shard may have begun to retire
	}
	a.Stranded = s.tables.AnyStranded()
	a.Challenges.DueUnixMs = s.challenges.NextDue()
	if events := s.challenges.EventsAfter(0); len(events) > 0 {
		a.Challenges.FirstEvent, a.Challenges.LastEvent = events[0].GetNumber(), events[len(events)-1].GetNumber()
	}
	if !s.maintenance.GetBegun() {
		a.Maintenance = s.maintenance
	}
	return a
}

// Roll is a snapshot of the players that the coordinator remembers. Any goroutine may read it without a lock.
type Roll struct {
	players records.Frozen[players.Player]
}

// Roll returns the remembered players, in a time that does not depend on their number.
func (s *State) Roll() Roll { return Roll{s.players.Roll()} }

// All yields the players and their names in no particular order.
func (r Roll) All(yield func(game.PlayerID, string) bool) {
	r.players.All(func(p *players.Player) bool { return yield(p.ID, p.Name) })
}

// Named lists the players with a name, ignoring case, in order of ID.
func (r Roll) Named(name string) (ids []game.PlayerID) {
	for id, called := range r.All {
		if strings.EqualFold(called, name) {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

// Named is Roll.Named for the players that are remembered now.
func (s *State) Named(name string) []game.PlayerID { return s.Roll().Named(name) }

// Who is the information about a player that other services may use.
type Who struct {
	Name   string       // "" = the player is not remembered
	Table  game.TableID // 0 = the player is at no live table
	Origin uint64       // hash of the newest login's address; 0 = no limit per address applies

	Unwatched bool // Table is for practice, or admits no spectators

	Room   uint32          // the code of the player's room; 0 = none
	Kicked []game.PlayerID // the players that may not enter Room again; read-only
}

// Who looks a player up.
func (s *State) Who(id game.PlayerID) Who {
	p := s.players.Get(id)
	if p == nil {
		return Who{}
	}
	who := Who{Name: p.Name, Table: p.Table, Origin: p.Origin(), Room: p.Room.Code(), Kicked: p.Room.AllKicked()}
	switch t := s.tables.Get(p.Table); {
	case t == nil:
	case t.Unwatched:
		who.Unwatched = true
	case p.Room != nil && p.Room.Table() == t.ID && t.Mode.Queue == queueconfig.Private:
		who.Unwatched = p.Room.Play().GetUnwatched() || p.Room.Play().GetWatchS() == 0
	default:
		who.Unwatched = len(t.Players()) == 1 && s.config.Queue(t.Mode.Queue).GetUntimed()
	}
	return who
}

// Unwatched reports whether these settings, or their game, forbid spectators.
func (s *State) Unwatched(play *coordpb.RoomPlay) bool { return s.config.Unwatched(play) }

// Engaged reports whether a player has something to lose by staying disconnected: a live table, a ticket or a room.
func (s *State) Engaged(id game.PlayerID) bool {
	p := s.players.Get(id)
	return p != nil && p.Busy()
}

// Whereabouts returns a player's gateway, ticket and table, or nil if the player is unknown.
func (s *State) Whereabouts(id game.PlayerID) *linkpb.WhyReply {
	p := s.players.Get(id)
	if p == nil {
		return nil
	}
	out := &linkpb.WhyReply{
		Name: p.Name, Gateway: p.Gateway(), Ticket: p.Ticket, Table: uint64(p.Table), Confirmed: p.Table != 0, Unqueued: lostBy(p).Message(),
		Room: p.Room.Code(),
	}
	if t := s.live.Get(p.Ticket); t != nil {
		out.Queue, out.Mode, out.Stake, out.Hands, out.Away = t.Key.Queue, t.Key.Mode, t.Key.Stake, t.Key.Hands, t.Away
		out.Table = uint64(s.outboxes.Destination(t))
	}
	return out
}

// News answers a gateway's report of its sessions. The reply lists the reported tickets and rooms that are out of date.
func (s *State) News(m *linkpb.Present) *linkpb.PresentReply {
	reply := &linkpb.PresentReply{}
	for _, h := range m.GetHere() {
		if t, _ := s.ticketOfSession(h.GetTicket(), h.GetEpoch()); t == nil && h.GetTicket() != 0 {
			reply.Changed = append(reply.Changed, h.GetTicket())
		}
		r := s.rooms.Find(h.GetRoom())
		current := r != nil && r.Revision() == h.GetRevision() &&
			r.Has(func(m rooms.Member) bool { return s.players.Get(m.Player).Epoch() == h.GetEpoch() })
		if h.GetRoom() != 0 && !current {
			reply.Rooms = append(reply.Rooms, h.GetEpoch())
		}
	}
	return reply
}
