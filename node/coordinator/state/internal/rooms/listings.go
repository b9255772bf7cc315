package rooms

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxListed limits the listed rooms of one address.
const maxListed = 4

// listings indexes the rooms that their hosts have listed.
type listings struct {
	listed     map[uint32]*Room // listed rooms by id
	listedFrom map[uint64]int   // number of listed rooms, by address and by network
}

func newListings() listings {
	return listings{listed: make(map[uint32]*Room), listedFrom: make(map[uint64]int)}
}

// Listed counts the listed rooms.
func (l *listings) Listed() int { return len(l.listed) }

// Publish lists a private room, unless the origin of its host has reached a limit.
func (l *List) Publish(r *Room, from uint64) game.Code {
	exceeds := func(n origin.Network) bool { return n.Exceeds(l.listedFrom[n.Key]+1, maxListed) }
	full := l.listedFrom[from] >= maxListed || slices.ContainsFunc(origin.Networks(from), exceeds)
	if from != 0 && full {
		return wirepb.Code_ROOM_LIST_FULL
	}
	r.listing = &coordpb.RoomListing{Origin: from, Order: l.nextRevision()}
	l.addListing(r)
	return wirepb.Code_OK
}

// Unlist makes a listed room private. Strangers know its code, so it gets a new one, which former members are not told.
func (l *List) Unlist(r *Room, random uint64) {
	l.removeListing(r)
	code := l.freeCode(random)
	delete(l.byRenewed, r.renewed)
	r.renewed, r.absent = code, nil
	l.byRenewed[code] = r
}

func (l *listings) addListing(r *Room) {
	l.listed[r.id] = r
	records.CountOrigin(l.listedFrom, r.listing.Origin, 1)
}

func (l *listings) removeListing(r *Room) {
	if r.Listed() {
		delete(l.listed, r.id)
		records.CountOrigin(l.listedFrom, r.listing.Origin, -1)
		r.listing = nil
	}
}

// Open returns the listed rooms that meet a condition: each network's oldest listing, then each one's second, and so on. So no network
// pushes another's rooms off the first page.
func (l *listings) Open(meets func(*Room) bool) (open []*Room) {
	for _, r := range l.listed {
		if meets(r) {
			open = append(open, r)
		}
	}
	slices.SortFunc(open, func(a, b *Room) int { return cmp.Compare(a.listing.Order, b.listing.Order) })
	rank, seen := make(map[*Room]int, len(open)), make(map[uint64]int)
	for _, r := range open {
		network := widest(r.listing.Origin)
		rank[r] = seen[network]
		seen[network]++
	}
	slices.SortStableFunc(open, func(a, b *Room) int { return cmp.Compare(rank[a], rank[b]) })
	return open
}
