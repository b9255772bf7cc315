// Package rooms holds the rooms in which players meet: their members, settings and revisions, the seating of their next round,
// their public listings, and the claims that keep a room for an absent host. It knows players, tickets and tables only by id.
package rooms

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxRemembered is how many kicked players a room remembers, and how many absent ones.
const maxRemembered = 16

// Room is one room. Its lists and messages are replaced and never modified, because snapshots share them.
type Room struct {
	id       uint32   // the room's first code, by which tickets, tables and lineups refer to it
	renewed  uint32   // the code that has replaced the first one; 0 = none
	revision uint64   // numbered across all rooms, so that it never falls for a player that changes rooms
	members  []Member // in order of arrival, the host first; empty only in a room kept for an absent host
	kicked   []game.PlayerID
	absent   []game.PlayerID // players removed for absence, who get the room's code when they return

	listing *coordpb.RoomListing // nil = the room is not listed
	claim   *coordpb.RoomClaim   // nil unless the room is kept for an absent host

	play         *coordpb.RoomPlay
	playRevision uint64 // revision of the last change of play; a member must send it to become ready

	ticket uint64       // the members' shared ticket, until its table is confirmed; 0 = none
	table  game.TableID // the last ticket's table; kept while a member sits there, or it is the room's open table

	rematch      game.TableID // the table whose players may join for a rematch until the log time rematchUntil
	rematchUntil uint64
	next         *coordpb.Lineup // seating of the next round; its Table field names the previous round's table
	rotates      bool            // the members' seats follow next instead of their own choice
}

// Member is a player in a room.
type Member struct {
	Player      game.PlayerID
	Ready, Away bool
	Seat        uint32 // the chosen seat, from 1; 0 = any
	CameFrom    uint32 // the code of the room that the member left by entering this one; 0 = none
	CameMs      uint64 // the log time of that switch
}

// ID returns the number that names the room inside the state, or 0 for nil. It never changes.
func (r *Room) ID() uint32 {
	if r == nil {
		return 0
	}
	return r.id
}

// Code returns the code with which players enter, or 0 for nil.
func (r *Room) Code() uint32 {
	if r == nil {
		return 0
	}
	return cmp.Or(r.renewed, r.id)
}

func (r *Room) Revision() uint64             { return r.revision }
func (r *Room) Members() []Member            { return r.members }
func (r *Room) Host() game.PlayerID          { return r.members[0].Player }
func (r *Room) Kicked(id game.PlayerID) bool { return slices.Contains(r.kicked, id) }
func (r *Room) Play() *coordpb.RoomPlay      { return r.play }
func (r *Room) PlayRevision() uint64         { return r.playRevision }
func (r *Room) Correspondence() bool         { return r.play.GetTimers().GetCorrespondence() }
func (r *Room) Ticket() uint64               { return r.ticket }
func (r *Room) Table() game.TableID          { return r.table }
func (r *Room) RematchOf() game.TableID      { return r.rematch }
func (r *Room) Next() *coordpb.Lineup        { return r.next }
func (r *Room) Listed() bool                 { return r.listing != nil }

// AllKicked returns the players that may not enter again, or none for nil.
func (r *Room) AllKicked() []game.PlayerID {
	if r == nil {
		return nil
	}
	return r.kicked
}

// AbsentHost returns the player that the room is kept for, or 0.
func (r *Room) AbsentHost() game.PlayerID { return game.PlayerID(r.claim.GetPlayer()) }

// Awaits reports whether a player was removed for absence, and may learn the room's code.
func (r *Room) Awaits(id game.PlayerID) bool {
	return id == r.AbsentHost() || slices.Contains(r.absent, id)
}

// RefusesRematch reports whether a player may not enter through room.rematch, which needs no code. Once the code has been renewed,
// only the players that may learn the new one are admitted.
func (r *Room) RefusesRematch(id game.PlayerID) bool {
	mayKnowCode := r.renewed == 0 || r.find(id) >= 0 || r.Awaits(id)
	return r.Kicked(id) || !mayKnowCode
}

// HasSeatFor reports whether a seat is free for a player. One is reserved for an absent host.
func (r *Room) HasSeatFor(id game.PlayerID) bool {
	taken := len(r.members)
	if r.claim != nil && id != r.AbsentHost() {
		taken++
	}
	return taken < int(r.play.GetSeats())
}

// Away reports whether a member is disconnected.
func (r *Room) Away(id game.PlayerID) bool { return r.members[r.find(id)].Away }

// Has reports whether any member meets a condition.
func (r *Room) Has(meets func(Member) bool) bool { return slices.ContainsFunc(r.members, meets) }

// Players returns a new list of the members' ids.
func (r *Room) Players() (ids []game.PlayerID) {
	for _, m := range r.members {
		ids = append(ids, m.Player)
	}
	return ids
}

func (r *Room) find(id game.PlayerID) int {
	return slices.IndexFunc(r.members, func(m Member) bool { return m.Player == id })
}

// edit returns a member that the caller may change, in a new list.
func (r *Room) edit(id game.PlayerID) *Member {
	r.members = slices.Clone(r.members)
	return &r.members[r.find(id)]
}

// Enter adds a member to a room that is not in a List yet. For a room in a List, use List.Enter.
func (r *Room) Enter(m Member) { r.members = append(slices.Clip(r.members), m) }

// Kick keeps a player from entering again.
func (r *Room) Kick(id game.PlayerID) { r.kicked = remember(r.kicked, id) }

// remember returns a new list with one more player, and without the oldest at the limit.
func remember(ids []game.PlayerID, id game.PlayerID) []game.PlayerID {
	return append(slices.Clip(ids[max(0, len(ids)+1-maxRemembered):]), id)
}

// SetReady records whether a member agrees to start.
func (r *Room) SetReady(id game.PlayerID, ready bool) { r.edit(id).Ready = ready }

// SetAway records whether a member is disconnected, and reports whether that has changed.
func (r *Room) SetAway(id game.PlayerID, away bool) (changed bool) {
	if r.Away(id) == away {
		return false
	}
	r.edit(id).Away = away
	return true
}

func (r *Room) clearReady() {
	r.members = slices.Clone(r.members)
	for i := range r.members {
		r.members[i].Ready = false
	}
}

// SetPlay changes the settings. Every member must get ready again, and loses a chosen seat that no longer applies.
func (r *Room) SetPlay(play *coordpb.RoomPlay) {
	otherGame := play.GetGame() != r.play.GetGame()
	r.clearReady()
	for i, m := range r.members {
		if otherGame || play.GetQueue() != "" || m.Seat > play.GetSeats() {
			r.members[i].Seat = 0
		}
	}
	if otherGame {
		r.next, r.rotates = nil, false
	}
	r.play, r.playRevision = play, 0 // List.Revise assigns the new playRevision
}

// Inherit returns next, completed with the current settings that a host cannot set, such as those that a rematch room has from
// its queue. Nothing is inherited if next has a queue or another game.
func (r *Room) Inherit(next *coordpb.RoomPlay) *coordpb.RoomPlay {
	old := r.play
	if next.GetQueue() != "" || next.GetGame() != old.GetGame() {
		return next
	}
	next = proto.CloneOf(next)
	next.Conceal, next.DesertedMs = old.Conceal, old.DesertedMs
	if t := old.GetTimers(); t != nil {
		next.Timers = cmp.Or(next.Timers, &linkpb.Timers{})
		if !next.Timers.Correspondence { // correspondence matches have no auto-play and no time credit
			next.Timers.NoAuto, next.Timers.Auto, next.Timers.AutoAfter, next.Timers.AutoMs = t.NoAuto, t.Auto, t.AutoAfter, t.AutoMs
			next.Timers.NoTimeCredit = t.NoTimeCredit
		}
		if next.Open {
			next.Timers.CloseAfterMs = t.CloseAfterMs
		}
		if old.WatchS == 0 && next.WatchS == 0 { // a spectator delay (WatchS) means that the host decides about spectators
			next.Timers.Spectators = t.Spectators
		}
	}
	return next
}

// Start records the room's new ticket. The members must get ready again for the round after it.
func (r *Room) Start(ticket uint64) {
	r.ticket, r.table = ticket, 0
	r.clearReady()
}

// EndTicket clears the room's ticket. table is the confirmed table that it has led to, or 0.
func (r *Room) EndTicket(table game.TableID) { r.ticket, r.table = 0, table }

// ForgetTable records that the room is no longer at its table.
func (r *Room) ForgetTable() { r.table = 0 }

// SeatOf returns the seat that a member has chosen, from 1; 0 = none.
func (r *Room) SeatOf(id game.PlayerID) int {
	if i := r.find(id); i >= 0 {
		return int(r.members[i].Seat)
	}
	return 0
}

// ChooseSeat gives a member a seat, from 1, or with 0 takes the choice back. Seats then no longer rotate between rounds.
func (r *Room) ChooseSeat(id game.PlayerID, seat uint32) game.Code {
	code := r.takeSeat(id, seat)
	if code == wirepb.Code_OK {
		r.rotates = false
	}
	return code
}

func (r *Room) takeSeat(id game.PlayerID, seat uint32) game.Code {
	switch {
	case r.ticket != 0:
		return wirepb.Code_ALREADY_QUEUED
	case seat > r.play.GetSeats(), seat != 0 && r.play.GetQueue() != "":
		return wirepb.Code_BAD_REQUEST
	case seat != 0 && r.Has(func(m Member) bool { return m.Seat == seat && m.Player != id }):
		return wirepb.Code_ROOM_FULL
	}
	r.edit(id).Seat = seat
	return wirepb.Code_OK
}

// KeepTeam gives a member the seat that keeps the team of the last round, unless it is taken. lastSeat counts from 1, and is 0 if
// the game has no teams.
func (r *Room) KeepTeam(id game.PlayerID, lastSeat uint32) {
	seat := lastSeat
	if lastSeat != 0 && r.next != nil {
		seat = uint32(SeatIn(r.next, id))
	}
	r.takeSeat(id, seat)
}

// TableSize returns the number of seats at the room's private table: enough for the game, the members and every chosen seat.
func (r *Room) TableSize() int {
	size := max(int(cmp.Or(r.play.GetMinSeats(), r.play.GetSeats())), len(r.members))
	for _, m := range r.members {
		size = max(size, int(m.Seat))
	}
	return size
}

// SeatIn returns a player's seat in a lineup, from 1; 0 = none.
func SeatIn(l *coordpb.Lineup, id game.PlayerID) int {
	return slices.Index(l.GetPlayers(), uint64(id)) + 1
}

// Rotate makes the members' seats follow the lineups that PlanNext plans.
func (r *Room) Rotate() { r.rotates = true }

// PlanNext plans the seating of the round after last. The first move passes to the next player, unless last was aborted.
func (r *Room) PlanNext(last *coordpb.Lineup, teams []uint32) {
	chosen := !r.rotates && r.Has(func(m Member) bool { return m.Seat != 0 })
	r.next = &coordpb.Lineup{Table: last.Table}
	r.next.Players, r.next.Dealer = policy.NextRound(last.Players, teams, last.Dealer, chosen)
	if last.Aborted {
		r.next.Players, r.next.Dealer = last.Players, last.Dealer
	}
	for _, m := range r.members {
		if r.rotates && m.Seat != 0 {
			r.edit(m.Player).Seat = uint32(SeatIn(r.next, m.Player))
		}
	}
}
