package rooms

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/env"
	"teahouse/pkg/game"
)

const (
	// Codes is the number of room codes, which count from 1.
	Codes = 999_999
	// rematchWithinMs is the log time in which the players of a table find the same room for a rematch.
	rematchWithinMs = 2 * 60_000
)

// List holds all rooms.
type List struct {
	env          *env.Env
	byCode       map[uint32]*Room
	rematches    map[game.TableID]*Room // Each of these rooms is listed, and awaits the players of that table.
	lastRevision uint64                 // No room has a higher one.
}

// NewList returns a list without rooms.
func NewList(e *env.Env) *List {
	return &List{env: e, byCode: make(map[uint32]*Room), rematches: make(map[game.TableID]*Room)}
}

// Get returns the room with a code, or nil.
func (l *List) Get(code uint32) *Room { return l.byCode[code] }
func (l *List) Len() int              { return len(l.byCode) }
func (l *List) Full() bool            { return l.Len() >= int(l.env.Settings().GetMaxRooms()) }
func (l *List) LastRevision() uint64  { return l.lastRevision }

// Sorted lists the rooms by code.
func (l *List) Sorted() []*Room {
	return slices.SortedFunc(maps.Values(l.byCode), func(a, b *Room) int { return cmp.Compare(a.code, b.code) })
}

// Draft returns an empty room with a free code, which Add can list.
func (l *List) Draft(play *coordpb.RoomPlay, random uint64) *Room {
	for {
		code := uint32(random%Codes) + 1
		if l.byCode[code] == nil {
			return &Room{code: code, play: play}
		}
		random = random*6364136223846793005 + 1442695040888963407 // the next of a sequence that visits all numbers
		random ^= random >> 33
	}
}

// Add lists a drafted room. It awaits the players of the table rematch, unless that is 0.
func (l *List) Add(r *Room, rematch game.TableID) {
	l.byCode[r.code] = r
	if rematch != 0 {
		r.rematch, r.rematchUntil = rematch, l.env.Now()+rematchWithinMs
		l.rematches[rematch] = r
	}
}

// Rematch returns the room that awaits the players of a table, or nil. A room whose time is over stops waiting for them.
func (l *List) Rematch(table game.TableID) *Room {
	r := l.rematches[table]
	if r == nil || l.env.Now() < r.rematchUntil {
		return r
	}
	delete(l.rematches, table)
	r.rematch = 0
	return nil
}

// Revise gives a room that has changed its next revision.
func (l *List) Revise(r *Room) {
	l.lastRevision = l.env.NextID(l.lastRevision)
	r.revision = l.lastRevision
	r.playRevision = cmp.Or(r.playRevision, r.revision)
}

// Leave removes a member, and the room with its last one. It returns the revision since which the player is in no room.
func (l *List) Leave(r *Room, id game.PlayerID) (revision uint64) {
	i := r.find(id)
	r.members = slices.Concat(r.members[:i], r.members[i+1:])
	if len(r.members) == 0 {
		delete(l.byCode, r.code)
		if l.rematches[r.rematch] == r {
			delete(l.rematches, r.rematch)
		}
	}
	l.lastRevision = l.env.NextID(l.lastRevision)
	return l.lastRevision
}

// Freeze copies the rooms. The function that it returns encodes them by code, on any goroutine.
func (l *List) Freeze() func() []*coordpb.Room {
	copies := make([]Room, 0, len(l.byCode))
	for _, r := range l.byCode {
		copies = append(copies, *r)
	}
	return func() (all []*coordpb.Room) {
		for i := range copies {
			all = append(all, copies[i].message())
		}
		slices.SortFunc(all, func(a, b *coordpb.Room) int { return cmp.Compare(a.Code, b.Code) })
		return all
	}
}

func (r *Room) message() *coordpb.Room {
	m := &coordpb.Room{
		Code: r.code, Revision: r.revision, Play: r.play, PlayRevision: r.playRevision, Ticket: r.ticket, Table: uint64(r.table),
		Rematch: uint64(r.rematch), RematchUntilMs: r.rematchUntil, Next: r.next, Rotates: r.rotates,
	}
	for _, one := range r.members {
		m.Members = append(m.Members, &coordpb.RoomMember{Player: uint64(one.Player), Ready: one.Ready, Away: one.Away, Seat: one.Seat})
	}
	for _, id := range r.kicked {
		m.Kicked = append(m.Kicked, uint64(id))
	}
	return m
}

// Load reads the rooms of a snapshot.
func (l *List) Load(in *coordpb.Snapshot) error {
	l.lastRevision = in.LastRevision
	for _, m := range in.Rooms {
		r := &Room{
			code: m.Code, revision: m.Revision, play: m.Play, playRevision: m.PlayRevision, ticket: m.Ticket, table: game.TableID(m.Table),
			rematch: game.TableID(m.Rematch), rematchUntil: m.RematchUntilMs, next: m.Next, rotates: m.Rotates,
		}
		if r.play == nil || len(m.Members) == 0 || r.code == 0 || l.byCode[r.code] != nil {
			return fmt.Errorf("room %d is empty, or is listed twice", r.code)
		}
		for _, one := range m.Members {
			r.members = append(r.members, Member{game.PlayerID(one.Player), one.Ready, one.Away, one.Seat})
		}
		for _, id := range m.Kicked {
			r.kicked = append(r.kicked, game.PlayerID(id))
		}
		l.byCode[r.code] = r
		other := l.rematches[r.rematch]
		if newest := other == nil || other.rematchUntil < r.rematchUntil; r.rematch != 0 && newest {
			l.rematches[r.rematch] = r
		}
	}
	return nil
}
