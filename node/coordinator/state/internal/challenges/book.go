// Package challenges owns the challenges, their limits, and the webhook events that the database may still lack. It knows players
// only by id.
//
// A challenge waits until all its seats have accepted. The last acceptance turns it into a private correspondence ticket with the
// same id, which survives refusals and leader changes like any other. The challenge gets its outcome when that ticket ends.
package challenges

import (
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/pkg/game"
)

const (
	// LastsMs is how long a challenge waits.
	LastsMs = 14 * 24 * 3600 * 1000
	// closedLastsMs is how long an ended challenge is kept, to answer retries and to count toward maxUnanswered. One whose outcome a
	// player has yet to dismiss is kept longer; see dueAt.
	closedLastsMs = 24 * 3600 * 1000
	// ratedPeriodMs is the period of Queue.RatedChallenges.
	ratedPeriodMs = 7 * 24 * 3600 * 1000

	maxClosedWeight    = 50_000  // limit on the total weight of ended challenges; above it, the next to expire are forgotten early
	maxRatedPairs      = 200_000 // limit on tracked player pairs; at the limit, rated challenges are refused
	maxChallengeEvents = 100_000 // limit on unsaved webhook events; above it, the oldest are lost
)

// Book holds the challenges. A record is replaced and never modified, because snapshots share it.
type Book struct {
	open, closed []*coordpb.Challenge      // both sorted by dueOrder; open holds the WAITING and STARTING challenges
	rated        []*coordpb.RatedChallenge // rated challenges accepted within ratedPeriodMs, oldest first
	events       []*coordpb.ChallengeEvent // unsaved webhook events, numbered consecutively up to lastEvent
	lastEvent    uint64

	// The rest is derived. No entry of a map is 0 or empty.
	byID         map[uint64]*coordpb.Challenge
	byLink       map[string]uint64
	byRematch    map[uint64]uint64          // id of the waiting or started rematch, by match id; a match has at most one
	invited      map[game.PlayerID][]uint64 // sorted ids of the challenges that name a player, even a forgotten one
	unseen       map[game.PlayerID][]uint64 // sorted ids of the outcomes that a player has yet to dismiss
	originSeats  map[uint64]int             // accepted seats of waiting challenges, by origin
	originWeight map[uint64]int             // total weight of waiting challenges, by the challenger's origin
	weight       int                        // total weight of all waiting challenges
	closedWeight int
	ratedPairs   map[ratedPair]int
}

// NewBook returns an empty book.
func NewBook() *Book {
	return &Book{
		byID: make(map[uint64]*coordpb.Challenge), byLink: make(map[string]uint64), byRematch: make(map[uint64]uint64),
		unseen:  make(map[game.PlayerID][]uint64),
		invited: make(map[game.PlayerID][]uint64), originSeats: make(map[uint64]int), originWeight: make(map[uint64]int), ratedPairs: make(map[ratedPair]int),
	}
}

// Get returns a challenge, or nil.
func (b *Book) Get(id uint64) *coordpb.Challenge { return b.byID[id] }

// RematchOf returns the waiting or started challenge that asks for a rematch of a match, or nil.
func (b *Book) RematchOf(match uint64) *coordpb.Challenge { return b.byID[b.byRematch[match]] }
func (b *Book) HasLink(link string) bool                  { return b.byLink[link] != 0 }
func (b *Book) SeatsFrom(origin uint64) int               { return b.originSeats[origin] }

// Find returns the challenge that a player may see by its id or its link, or nil.
func (b *Book) Find(player game.PlayerID, id uint64, link string) *coordpb.Challenge {
	if link != "" {
		id = b.byLink[link]
	}
	c := b.byID[id]
	if c == nil {
		return nil
	}
	seat := Seat(c, player)
	member, byLink := seat != nil && !seat.Hidden, link != "" && Waiting(c)
	if member || byLink {
		return c
	}
	return nil
}

// WaitingFor returns the waiting challenges that invite the player by name or whose ids are in accepted, oldest first.
func (b *Book) WaitingFor(id game.PlayerID, accepted []uint64) (all []*coordpb.Challenge) {
	ids := slices.Concat(b.invited[id], accepted)
	slices.Sort(ids)
	for _, n := range slices.Compact(ids) {
		if c := b.byID[n]; Waiting(c) {
			all = append(all, c)
		}
	}
	return all
}

// AllWaiting returns the challenges that wait, oldest first.
func (b *Book) AllWaiting() []*coordpb.Challenge {
	return slices.DeleteFunc(slices.Clone(b.open), func(c *coordpb.Challenge) bool { return !Waiting(c) })
}

// Unseen returns the ids of the outcomes that a player has yet to dismiss, oldest first. The caller must not change them.
func (b *Book) Unseen(id game.PlayerID) []uint64 { return b.unseen[id] }

// Dismiss takes an outcome off a player's list, if it is there.
func (b *Book) Dismiss(id game.PlayerID, challenge uint64) {
	if c := b.byID[challenge]; Seat(c, id).GetUnseen() {
		next := proto.CloneOf(c)
		Seat(next, id).Unseen = false
		b.Replace(c, next)
	}
}

// Hide conceals a waiting challenge from one of its players.
func (b *Book) Hide(id game.PlayerID, c *coordpb.Challenge) {
	next := proto.CloneOf(c)
	Seat(next, id).Hidden = true
	b.Replace(c, next)
}

// ratedPair is the key under which the rated challenges between two players in one queue are counted.
type ratedPair struct {
	queue     string
	low, high uint64
}

func (b *Book) listOf(c *coordpb.Challenge) *[]*coordpb.Challenge {
	if Open(c) {
		return &b.open
	}
	return &b.closed
}

// Create records a new challenge.
func (b *Book) Create(c *coordpb.Challenge) {
	b.add(c)
	b.addEvent(c, 0)
}

// Recall records a challenge from before a restore, whose webhooks are in the database.
func (b *Book) Recall(c *coordpb.Challenge) { b.add(c) }

// RecallRated counts rated challenges from before a restore, which come oldest first and before any new one.
func (b *Book) RecallRated(r *coordpb.RatedChallenge) { b.addRated(r) }

// Replace replaces a record by its next version.
func (b *Book) Replace(old, next *coordpb.Challenge) {
	b.remove(old)
	b.add(next)
	for b.closedWeight > maxClosedWeight {
		b.remove(b.closed[0])
	}
}

// Start records that a challenge has become a ticket, and returns the new record.
func (b *Book) Start(c *coordpb.Challenge) *coordpb.Challenge {
	next := proto.CloneOf(c)
	next.Stage = coordpb.Challenge_STARTING
	b.Replace(c, next)
	if c.Rated {
		b.addRated(&coordpb.RatedChallenge{Queue: c.Queue, Players: Players(c), UnixMs: c.ChangedUnixMs})
	}
	return next
}

// Outcome is how a challenge ends.
type Outcome struct {
	Stage  coordpb.Challenge_Stage
	By     game.PlayerID // the player that ended the challenge; 0 = none
	Match  game.TableID
	UnixMs uint64 // 0 = the command carries no time
	Listed bool   // the affected players see the outcome in their lists until they dismiss it
}

// concerns reports whether a seat's player should see the outcome: the player missed the invitation, or had accepted and did not
// cause the end.
func (end Outcome) concerns(seat *coordpb.ChallengeSeat) bool {
	missed := seat.Named && !seat.Hidden && end.Stage == coordpb.Challenge_EXPIRED
	return missed || seat.Accepted && seat.Player != uint64(end.By)
}

// Close records an outcome, and returns the remaining record, which has no names and no setup data.
func (b *Book) Close(c *coordpb.Challenge, end Outcome) *coordpb.Challenge {
	next := proto.CloneOf(c)
	next.Stage, next.Match, next.ChangedUnixMs = end.Stage, uint64(end.Match), max(c.ChangedUnixMs, end.UnixMs)
	next.Play.Data = nil
	if end.Listed {
		next.EndedBy = uint64(end.By)
	}
	for _, seat := range next.Seats {
		seat.Name, seat.Unseen = "", end.Listed && end.concerns(seat)
	}
	b.Replace(c, next)
	b.addEvent(next, end.By)
	return next
}

// Settle closes the challenge of a ticket that has become a match, if it has one.
func (b *Book) Settle(ticket uint64, match game.TableID) {
	b.closeStarting(ticket, Outcome{Stage: coordpb.Challenge_STARTED, Match: match})
}

// Fail closes the challenge of a ticket that has ended without a match, if it has one. If listed is set, the affected players see the
// outcome in their lists until they dismiss it.
func (b *Book) Fail(ticket uint64, listed bool) {
	b.closeStarting(ticket, Outcome{Stage: coordpb.Challenge_FAILED, Listed: listed})
}

func (b *Book) closeStarting(ticket uint64, end Outcome) {
	if c := b.byID[ticket]; c.GetStage() == coordpb.Challenge_STARTING {
		b.Close(c, end)
	}
}

// Expire passes each waiting challenge whose time is over to expire, which must close it. It then forgets old outcomes and pairs.
func (b *Book) Expire(unixMs uint64, expire func(*coordpb.Challenge)) {
	for len(b.open) > 0 && Waiting(b.open[0]) && dueAt(b.open[0]) <= unixMs {
		expire(b.open[0])
	}
	for len(b.closed) > 0 && dueAt(b.closed[0]) <= unixMs {
		b.remove(b.closed[0])
	}
	for len(b.rated) > 0 && b.rated[0].GetUnixMs()+ratedPeriodMs <= unixMs {
		b.countRated(b.rated[0], -1)
		b.rated = b.rated[1:]
	}
}

func (b *Book) add(c *coordpb.Challenge) {
	list := b.listOf(c)
	i, _ := slices.BinarySearchFunc(*list, c, dueOrder)
	*list = slices.Insert(*list, i, c)
	b.byID[c.Id] = c
	if c.Link != "" {
		b.byLink[c.Link] = c.Id
	}
	if live := Waiting(c) || Accepted(c); live && c.Rematch != 0 {
		b.byRematch[c.Rematch] = c.Id
	}
	b.count(c, 1, records.With)
}

func (b *Book) remove(c *coordpb.Challenge) {
	list := b.listOf(c)
	if i, _ := slices.BinarySearchFunc(*list, c, dueOrder); i > 0 {
		*list = slices.Delete(*list, i, i+1)
	} else { // remove the first in constant time, because many may expire at once
		(*list)[0], *list = nil, (*list)[1:]
	}
	delete(b.byID, c.Id)
	delete(b.byLink, c.Link)
	if b.byRematch[c.Rematch] == c.Id {
		delete(b.byRematch, c.Rematch)
	}
	b.count(c, -1, records.Without)
}

// count adds a challenge to the derived counts and indexes (n = 1), or removes it (n = -1). edit does the same to a list of ids.
func (b *Book) count(c *coordpb.Challenge, n int, edit func([]uint64, uint64) []uint64) {
	if Waiting(c) {
		b.weight += n * weight(c)
		records.CountOrigin(b.originWeight, c.Seats[0].Origin, n*weight(c))
	} else if c.Stage != coordpb.Challenge_STARTING {
		b.closedWeight += n * weight(c)
	}
	for _, seat := range c.Seats {
		id := game.PlayerID(seat.Player)
		if seat.Named {
			b.invited[id] = edit(b.invited[id], c.Id)
		}
		if len(b.invited[id]) == 0 {
			delete(b.invited, id)
		}
		if seat.Unseen {
			b.unseen[id] = edit(b.unseen[id], c.Id)
		}
		if len(b.unseen[id]) == 0 {
			delete(b.unseen, id)
		}
		if seat.Accepted && Waiting(c) {
			records.CountOrigin(b.originSeats, seat.Origin, n)
		}
	}
}

func pairsOf(queue string, players []uint64) (pairs []ratedPair) {
	for i, a := range players {
		for _, b := range players[:i] {
			pairs = append(pairs, ratedPair{queue, min(a, b), max(a, b)})
		}
	}
	return pairs
}

func (b *Book) addRated(r *coordpb.RatedChallenge) {
	b.rated = append(b.rated, r)
	b.countRated(r, 1)
}

func (b *Book) countRated(r *coordpb.RatedChallenge, n int) {
	for _, pair := range pairsOf(r.GetQueue(), r.GetPlayers()) {
		records.Count(b.ratedPairs, pair, n)
	}
}

// NextDue returns the Unix time at which something in the book expires; 0 = never.
func (b *Book) NextDue() uint64 {
	due := uint64(math.MaxUint64)
	for _, list := range [][]*coordpb.Challenge{b.open, b.closed} {
		if len(list) > 0 {
			due = min(due, dueAt(list[0]))
		}
	}
	if len(b.rated) > 0 {
		due = min(due, b.rated[0].GetUnixMs()+ratedPeriodMs)
	}
	if due == math.MaxUint64 {
		return 0
	}
	return due
}

// Message returns the book for a snapshot; nil = no challenge has ever been sent.
func (b *Book) Message() *coordpb.Challenges {
	if b.lastEvent == 0 && len(b.byID) == 0 && len(b.rated) == 0 {
		return nil
	}
	return &coordpb.Challenges{Challenges: slices.Concat(b.open, b.closed), Rated: slices.Clip(b.rated), Events: slices.Clip(b.events), LastEvent: b.lastEvent}
}

// Load is the inverse of Message.
func (b *Book) Load(in *coordpb.Challenges) error {
	for _, c := range in.GetChallenges() {
		if len(c.GetSeats()) == 0 || c.GetPlay() == nil || b.byID[c.Id] != nil {
			return fmt.Errorf("challenge %d is incomplete or listed twice", c.GetId())
		}
		b.add(c)
	}
	for _, r := range in.GetRated() {
		b.addRated(r)
	}
	b.events, b.lastEvent = in.GetEvents(), in.GetLastEvent()
	return nil
}
