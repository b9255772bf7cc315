package rooms

import (
	"cmp"
	"container/list"
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
)

const (
	// keptMs is the log time for which a room is kept for its absent host.
	keptMs = 30 * 60_000
	// maxEmpty limits the empty rooms of one address.
	maxEmpty = 4
)

// claims indexes the rooms that are kept for an absent host. A player has at most one claim.
type claims struct {
	expiring list.List                       // claimed rooms in order of expiry, since all claims last equally long
	byHost   map[game.PlayerID]*list.Element // the elements of expiring, by absent host

	empty      map[uint64][]*Room // claimed rooms without members, by their host's widest network; unordered
	emptyRooms int
}

func newClaims() claims {
	return claims{byHost: make(map[game.PlayerID]*list.Element), empty: make(map[uint64][]*Room)}
}

// widest returns the key of an IPv6 origin's /32, and any other origin itself.
func widest(from uint64) uint64 {
	if networks := origin.Networks(from); networks != nil {
		return networks[len(networks)-1].Key
	}
	return from
}

func byClaim(a, b *Room) int { return cmp.Compare(a.claim.Order, b.claim.Order) }

// ClaimedBy returns the room that is kept for a player, or nil.
func (c *claims) ClaimedBy(id game.PlayerID) *Room {
	if at := c.byHost[id]; at != nil {
		return at.Value.(*Room)
	}
	return nil
}

// Expired returns the room that has been kept longest for an absent host, if its time is up, or else nil.
func (l *List) Expired() *Room {
	if at := l.expiring.Front(); at != nil && at.Value.(*Room).claim.UntilMs <= l.env.Now() {
		return at.Value.(*Room)
	}
	return nil
}

// Await records that a member is about to be removed for absence. If that will empty a room that is kept for an absent host, the time
// for which it is kept starts again.
func (l *List) Await(r *Room, id game.PlayerID) {
	r.absent = remember(r.absent, id)
	if old := r.claim; old != nil && len(r.members) == 1 {
		l.Unclaim(r)
		l.Claim(r, game.PlayerID(old.Player), old.Origin)
	}
}

// Claim keeps a room for a host that is about to be removed. Neither the room nor the player may have a claim.
func (l *List) Claim(r *Room, host game.PlayerID, from uint64) {
	r.claim = &coordpb.RoomClaim{Player: uint64(host), Origin: from, UntilMs: l.env.Now() + keptMs, Order: l.nextRevision()}
	l.byHost[host] = l.expiring.PushBack(r)
}

// Unclaim stops keeping a room for its absent host, and closes the room if it is empty.
func (l *List) Unclaim(r *Room) {
	l.expiring.Remove(l.byHost[r.AbsentHost()])
	delete(l.byHost, r.AbsentHost())
	if len(r.members) == 0 {
		l.removeEmpty(r)
		l.close(r)
	}
	r.claim = nil
}

func (c *claims) addEmpty(r *Room) {
	key := widest(r.claim.Origin)
	c.empty[key] = append(c.empty[key], r)
	c.emptyRooms++
}

func (c *claims) removeEmpty(r *Room) {
	key := widest(r.claim.Origin)
	c.empty[key] = slices.DeleteFunc(c.empty[key], func(other *Room) bool { return other == r })
	if len(c.empty[key]) == 0 {
		delete(c.empty, key)
	}
	c.emptyRooms--
}

// trimEmpty closes the oldest empty room of an address that exceeds its limit.
func (l *List) trimEmpty(from uint64) {
	if from == 0 {
		return
	}
	own := slices.DeleteFunc(slices.Clone(l.empty[widest(from)]), func(r *Room) bool { return r.claim.Origin != from })
	if len(own) > maxEmpty {
		l.Unclaim(slices.MinFunc(own, byClaim))
	}
}

// evictable returns the oldest empty room of the network that holds the most: of the /32 with the most, and in it of the /48 with the most.
func (c *claims) evictable() *Room {
	sites := make(map[uint64][]*Room)
	for _, r := range largest(c.empty) {
		site := origin.Site(r.claim.Origin)
		sites[site] = append(sites[site], r)
	}
	return slices.MinFunc(largest(sites), byClaim)
}

// largest returns the largest group, and among equals the one with the oldest claim.
func largest(groups map[uint64][]*Room) (most []*Room) {
	var oldest *Room
	for _, group := range groups {
		if len(group) < len(most) {
			continue
		}
		if first := slices.MinFunc(group, byClaim); len(group) > len(most) || byClaim(first, oldest) < 0 {
			most, oldest = group, first
		}
	}
	return most
}

// loadClaims indexes the claims of the rooms that a snapshot has brought.
func (l *List) loadClaims() error {
	claimed := slices.DeleteFunc(l.Sorted(), func(r *Room) bool { return r.claim == nil })
	slices.SortStableFunc(claimed, byClaim)
	for _, r := range claimed {
		host := r.AbsentHost()
		if host == 0 || l.byHost[host] != nil || r.find(host) >= 0 {
			return fmt.Errorf("room %d cannot be kept for player %d", r.id, host)
		}
		l.byHost[host] = l.expiring.PushBack(r)
		if len(r.members) == 0 {
			l.addEmpty(r)
		}
	}
	return nil
}
