// Package players owns the remembered players: their logins, their last answers, their conduct, the revoked logins, and the rules by
// which idle players are forgotten. No other part imports it, so only package state can change a player.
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

	// Package state writes the following fields, in the same step as the part that they refer to. After a change of Busy or Held,
	// it must call Registry.Touch. A login also sets Name and OpenTables.
	Name         string
	Rating       int64                   // Other players see it. It is from the last join, and 0 if unknown.
	OpenTables   bool                    // The newest session's client understands open tables.
	Ticket       uint64                  // This live ticket waits or is paired. A player never has both a ticket and a table.
	Table        game.TableID            // This live table is confirmed.
	Room         *rooms.Room             // The player is a member of this room, unless it is nil.
	Lost         Lost                    // It is kept until the player's next ticket.
	Unseated     Unseated                // It is kept until the player asks for the next ticket.
	Removal      *coordpb.RoomRemoval    // It is kept until the player's next room or ticket.
	MissedResult *wirepb.RoundResult     // It is kept until the player's next ticket. The players of a table share it.
	Aborted      []*coordpb.AbortedRound // The player gets these positions again, oldest first.
	Played       Played                  // It allows a rematch.
	Matches      []game.TableID          // These are the sorted ids of the player's correspondence matches.
	MatchTickets []uint64                // These sorted correspondence tickets wait.
	Challenges   []uint64                // The player has sent or accepted these sorted challenges, and they wait.

	// The newest login or resume. The epoch is 0 if the player is remembered only for a table or match.
	epoch, session uint64
	gateway        string   // Pushes go there.
	origin         uint64   // This hash of the client's address is 0 if no limit applies to it.
	family         uint64   // This token family is 0 if unknown.
	revoked        bool     // The family has been revoked.
	device         uint64   // This client has resumed last. It is 0 if unknown.
	attempt        uint64   // This is that client's latest attempt.
	displaced      []uint64 // The sessions of these devices were superseded, newest first.

	last *decision           // It is nil until a queue or room command is decided in this epoch.
	keys []*coordpb.MatchKey // These are of the latest correspondence joins and challenges, oldest first.

	abandoned   uint32 // The player has abandoned so many rounds in a row.
	barredUntil uint64 // The player may not queue before this log time.

	seen     uint64 // This is the log time of the last login, or 0 below level 3.
	newcomer bool   // The player has finished no round, except for practice.
	listing  listing
}

// Lost is a ticket that has ended although its player did not ask for it.
type Lost struct {
	Ticket uint64
	Code   game.Code
}

// Unseated is an open table at which the player has lost the chair without leaving, with the reason of game.StayEvent.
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

// TakeTicket gives the player a live ticket, which outdates the news of earlier tickets, tables and rooms.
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
