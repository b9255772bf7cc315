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
	// rematchWithinMs is how long, in log time, a rematch room waits for the other players of its table.
	rematchWithinMs = 2 * 60_000
	// crossingMs is the log time within which two opposite switches between rooms count as simultaneous.
	crossingMs = 10_000
)

// List holds all rooms.
type List struct {
	env          *env.Env
	byID         map[uint32]*Room
	byRenewed    map[uint32]*Room       // rooms by their replacement code, which is never also a room's id
	rematches    map[game.TableID]*Room // rematch rooms by the table whose players they wait for; each is also in byID
	lastRevision uint64                 // the highest revision given out so far

	listings
	claims
}

// NewList returns a list without rooms.
func NewList(e *env.Env) *List {
	return &List{
		env: e, byID: make(map[uint32]*Room), byRenewed: make(map[uint32]*Room), rematches: make(map[game.TableID]*Room),
		listings: newListings(), claims: newClaims(),
	}
}

// Get returns the room with an id, or nil.
func (l *List) Get(id uint32) *Room { return l.byID[id] }

// Find returns the room that players enter with a code, or nil.
func (l *List) Find(code uint32) *Room {
	if r := cmp.Or(l.byRenewed[code], l.byID[code]); r.Code() == code {
		return r
	}
	return nil
}

func (l *List) Len() int             { return len(l.byID) }
func (l *List) LastRevision() uint64 { return l.lastRevision }

// Occupied counts the rooms that have a member.
func (l *List) Occupied() int { return l.Len() - l.emptyRooms }

// Full reports whether no room can be added. Empty rooms make way for new ones.
func (l *List) Full() bool { return l.Occupied() >= l.limit() }

func (l *List) limit() int { return int(l.env.Settings().GetMaxRooms()) }

// Sorted lists the rooms by id.
func (l *List) Sorted() []*Room {
	return slices.SortedFunc(maps.Values(l.byID), func(a, b *Room) int { return cmp.Compare(a.id, b.id) })
}

// Draft returns a new room with an unused code and no members. It is not in the list until Add is called.
func (l *List) Draft(play *coordpb.RoomPlay, random uint64) *Room {
	return &Room{id: l.freeCode(random), play: play}
}

func (l *List) freeCode(random uint64) uint32 {
	for {
		code := uint32(random%Codes) + 1
		if l.byID[code] == nil && l.byRenewed[code] == nil {
			return code
		}
		random = random*6364136223846793005 + 1442695040888963407 // the code is taken: try the next pseudo-random number
		random ^= random >> 33
	}
}

// Add adds a drafted room, and closes empty rooms to stay within the limit. If rematch is not 0, the room waits for the players
// of that table.
func (l *List) Add(r *Room, rematch game.TableID) {
	for l.Len() >= l.limit() && l.emptyRooms > 0 {
		l.Unclaim(l.evictable())
	}
	l.byID[r.id] = r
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

// PeekRematch is Rematch for readers: it changes nothing, and may return a room whose time is over.
func (l *List) PeekRematch(table game.TableID) *Room { return l.rematches[table] }

// Revise gives a room that has changed its next revision.
func (l *List) Revise(r *Room) {
	r.revision = l.nextRevision()
	r.playRevision = cmp.Or(r.playRevision, r.revision)
}

func (l *List) nextRevision() uint64 {
	l.lastRevision = l.env.NextID(l.lastRevision)
	return l.lastRevision
}

// Enter adds a member, who is about to leave room from unless that is nil. A returning absent host becomes the first member, and so
// the host, again.
func (l *List) Enter(r *Room, id game.PlayerID, from *Room) {
	m := Member{Player: id}
	if from != nil {
		m.CameFrom, m.CameMs = from.Code(), l.env.Now()
	}
	if r.claim != nil && len(r.members) == 0 {
		l.removeEmpty(r)
	}
	r.absent = slices.DeleteFunc(slices.Clone(r.absent), func(other game.PlayerID) bool { return other == id })
	if id != r.AbsentHost() {
		r.Enter(m)
		return
	}
	r.members = slices.Concat([]Member{m}, r.members)
	l.Unclaim(r)
}

// Crossed reports whether another member of a player's room r has come from the room with this code, either just now or so that it
// has closed. Two friends that accept each other's invitations would otherwise trade places, or the second would find no room.
func (l *List) Crossed(r *Room, id game.PlayerID, code uint32) bool {
	if r == nil || code == 0 {
		return false
	}
	closed := l.Find(code) == nil
	return r.Has(func(m Member) bool {
		return m.Player != id && m.CameFrom == code && (closed || l.env.Now() < m.CameMs+crossingMs)
	})
}

// Leave removes a member, and returns the revision of the removal. The room closes when its last member leaves, unless it is
// kept for an absent host (claimed).
func (l *List) Leave(r *Room, id game.PlayerID) (revision uint64) {
	i := r.find(id)
	r.members = slices.Concat(r.members[:i], r.members[i+1:])
	switch {
	case len(r.members) > 0:
	case r.claim == nil:
		l.close(r)
	default:
		l.addEmpty(r)
		l.trimEmpty(r.claim.Origin)
	}
	return l.nextRevision()
}

// close removes a room that has neither members nor a claim.
func (l *List) close(r *Room) {
	delete(l.byID, r.id)
	delete(l.byRenewed, r.renewed)
	if l.rematches[r.rematch] == r {
		delete(l.rematches, r.rematch)
	}
	l.removeListing(r)
}

// Freeze copies the rooms. The function that it returns encodes them by id, on any goroutine.
func (l *List) Freeze() func() []*coordpb.Room {
	copies := make([]Room, 0, len(l.byID))
	for _, r := range l.byID {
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
		Code: r.id, Revision: r.revision, Play: r.play, PlayRevision: r.playRevision, Ticket: r.ticket, Table: uint64(r.table),
		Rematch: uint64(r.rematch), RematchUntilMs: r.rematchUntil, Next: r.next, Rotates: r.rotates,
		RenewedCode: r.renewed, Listing: r.listing, Claim: r.claim,
	}
	for _, one := range r.members {
		m.Members = append(m.Members, &coordpb.RoomMember{
			Player: uint64(one.Player), Ready: one.Ready, Away: one.Away, Seat: one.Seat, CameFrom: one.CameFrom, CameMs: one.CameMs,
		})
	}
	for _, id := range r.kicked {
		m.Kicked = append(m.Kicked, uint64(id))
	}
	for _, id := range r.absent {
		m.Absent = append(m.Absent, uint64(id))
	}
	return m
}

// Load reads the rooms of a snapshot.
func (l *List) Load(in *coordpb.Snapshot) error {
	l.lastRevision = in.LastRevision
	for _, m := range in.Rooms {
		r := &Room{
			id: m.Code, revision: m.Revision, play: m.Play, playRevision: m.PlayRevision, ticket: m.Ticket, table: game.TableID(m.Table),
			rematch: game.TableID(m.Rematch), rematchUntil: m.RematchUntilMs, next: m.Next, rotates: m.Rotates,
			renewed: m.RenewedCode, listing: m.Listing, claim: m.Claim,
		}
		abandoned := len(m.Members) == 0 && r.claim == nil
		taken := cmp.Or(l.byID[r.id], l.byRenewed[r.id], l.byID[r.renewed], l.byRenewed[r.renewed]) != nil
		if r.play == nil || r.id == 0 || abandoned || taken {
			return fmt.Errorf("room %d is empty, or is listed twice", r.id)
		}
		for _, one := range m.Members {
			r.members = append(r.members, Member{game.PlayerID(one.Player), one.Ready, one.Away, one.Seat, one.CameFrom, one.CameMs})
		}
		for _, id := range m.Kicked {
			r.kicked = append(r.kicked, game.PlayerID(id))
		}
		for _, id := range m.Absent {
			r.absent = append(r.absent, game.PlayerID(id))
		}
		l.byID[r.id] = r
		if r.renewed != 0 {
			l.byRenewed[r.renewed] = r
		}
		if r.Listed() {
			l.addListing(r)
		}
		other := l.rematches[r.rematch]
		if newest := other == nil || other.rematchUntil < r.rematchUntil; r.rematch != 0 && newest {
			l.rematches[r.rematch] = r
		}
	}
	return l.loadClaims()
}
