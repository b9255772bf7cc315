// Package players holds the players that the coordinator remembers: their logins, their last answers, their penalties, the revoked
// logins, and the rules for forgetting idle players. No other part of the state imports it, so only package state can change a player.
package players

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Player is a remembered player. A pointer to one is valid until the next snapshot. The lists are replaced and never modified,
// because snapshots share them.
type Player struct {
	ID game.PlayerID

	// Package state writes the following fields, in the same step in which it changes the ticket, table, room or match that they refer
	// to. If the result of Busy or Held changes, it must call Registry.Touch. A login also sets Name and OpenTables.
	Name         string
	Rating       int64                   // rating shown to other players, as looked up for the last live ticket; 0 = unknown
	OpenTables   bool                    // the newest session's client supports open tables
	Ticket       uint64                  // live ticket, waiting or paired; a player never has both a ticket and a table
	Table        game.TableID            // confirmed live table; 0 = none
	Room         *rooms.Room             // the player's room; nil = none
	Lost         Lost                    // a ticket that ended without the player's request; kept until the next ticket
	Unseated     Unseated                // a removal from an open table; kept until the player asks for the next ticket
	Removal      *coordpb.RoomRemoval    // a removal from a room during an absence; kept until the next room or ticket
	MissedResult *wirepb.RoundResult     // result of a missed round, shared by the table's players; kept until the next ticket
	Aborted      []*coordpb.AbortedRound // positions in aborted rounds, which the player gets again; oldest first
	Played       Played                  // the last live table, for a rematch
	Matches      []game.TableID          // ids of the player's correspondence matches, sorted
	MatchTickets []uint64                // ids of the waiting correspondence tickets, sorted
	Challenges   []uint64                // ids of the waiting challenges that the player has sent or accepted, sorted

	// The newest login or resume. The epoch is 0 if the player is remembered only for a table or match.
	epoch, session uint64
	gateway        string   // the gateway that gets the player's pushes
	origin         uint64   // hash of the client's address; 0 = no limit per address applies
	family         uint64   // token family; 0 = unknown
	revoked        bool     // the token family has been revoked
	device         uint64   // the device that resumed last; 0 = unknown
	attempt        uint64   // number of that device's latest resume attempt
	displaced      []uint64 // devices whose sessions were superseded, newest first

	last *decision           // the last queue or room command decided in this epoch; nil = none
	keys []*coordpb.MatchKey // idempotency keys of the latest correspondence joins and challenges, oldest first

	abandoned   uint32 // number of rounds abandoned in a row
	barredUntil uint64 // log time before which the player may not queue

	seen     uint64 // log time of the last login; 0 below level 3
	newcomer bool   // the player has finished no round, except for practice or at a private table
	listing  listing
}

// Lost is a ticket that has ended although its player did not ask for it.
type Lost struct {
	Ticket uint64
	Code   game.Code
}

// Unseated names an open table that has removed the player. Reason is a store.StayEvent reason.
type Unseated struct {
	Table  game.TableID
	Reason string
}

// Played is the newest live table of a player. coordpb.Played describes the fields.
type Played struct {
	Table       game.TableID
	Mode        queueconfig.ModeKey
	Hands, Seat uint32
	Lineup      *coordpb.Lineup
	Offered     bool
}

// Clone copies the player for records.Map.
func (p *Player) Clone() *Player { return new(*p) }

func (p *Player) Epoch() uint64       { return p.epoch }
func (p *Player) Session() uint64     { return p.session }
func (p *Player) Gateway() string     { return p.gateway }
func (p *Player) Origin() uint64      { return p.origin }
func (p *Player) Family() uint64      { return p.family }
func (p *Player) Revoked() bool       { return p.revoked }
func (p *Player) BarredUntil() uint64 { return p.barredUntil }

// TakeTicket gives the player a live ticket, and clears the stored notices about earlier tickets, tables and rooms.
func (p *Player) TakeTicket(id uint64) {
	p.Ticket, p.Lost, p.Unseated, p.Removal, p.MissedResult = id, Lost{}, Unseated{}, nil, nil
}

// Busy reports whether the player has a live ticket, a live table or a room.
func (p *Player) Busy() bool { return p.Ticket != 0 || p.Table != 0 || p.Room != nil }

// Held counts the player's correspondence matches, tickets and accepted challenges.
func (p *Player) Held() int { return len(p.Matches) + len(p.MatchTickets) + len(p.Challenges) }

// Keys lists the idempotency keys of the player's latest correspondence joins and challenges.
func (p *Player) Keys() []*coordpb.MatchKey { return p.keys }

// AddKey adds an idempotency key, and forgets the oldest at the limit.
func (p *Player) AddKey(key *coordpb.MatchKey) {
	kept := p.keys[max(0, len(p.keys)+1-game.MaxMatches):]
	p.keys = append(slices.Clone(kept), key)
}
