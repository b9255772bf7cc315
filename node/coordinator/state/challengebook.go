package state

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
)

const (
	challengeLastsMs = ticketLastsMs
	// closedLastsMs is how long a challenge is kept with its outcome, to answer retries and to count toward maxUnanswered.
	closedLastsMs = 24 * 3600 * 1000
	// ratedPeriodMs is the period of Queue.RatedChallenges.
	ratedPeriodMs = 7 * 24 * 3600 * 1000

	maxClosedWeight    = 50_000  // beyond it, the oldest outcomes are forgotten early
	maxRatedPairs      = 200_000 // beyond it, rated challenges are refused
	maxChallengeEvents = 100_000 // beyond it, a database outage loses the oldest webhooks
)

// challengeBook holds the challenges. A record is replaced, never modified, because snapshots share it.
type challengeBook struct {
	open, closed []*coordpb.Challenge // by dueOrder
	rated        []*coordpb.RatedChallenge
	events       []*coordpb.ChallengeEvent // their numbers are consecutive
	lastEvent    uint64

	// The rest is derived. No entry of a map is 0 or empty.
	byID         map[uint64]*coordpb.Challenge
	byLink       map[string]uint64
	byRematch    map[uint64]uint64          // by match: its rematch that waits or has started
	invited      map[game.PlayerID][]uint64 // sorted ids of the challenges that name a player, who may be forgotten
	originWeight map[uint64]int             // of the waiting challenges, by the challenger's origin
	weight       int                        // of all waiting challenges
	closedWeight int
	ratedPairs   map[ratedPair]int
}

// ratedPair is two players in a queue.
type ratedPair struct {
	queue     string
	low, high uint64
}

func newChallengeBook() challengeBook {
	return challengeBook{
		byID: make(map[uint64]*coordpb.Challenge), byLink: make(map[string]uint64), byRematch: make(map[uint64]uint64),
		invited: make(map[game.PlayerID][]uint64), originWeight: make(map[uint64]int), ratedPairs: make(map[ratedPair]int),
	}
}

func waiting(c *coordpb.Challenge) bool { return c.GetStage() == coordpb.Challenge_WAITING }

// accepted reports whether all seats of a challenge have accepted, and its match has not failed to start.
func accepted(c *coordpb.Challenge) bool {
	return c.GetStage() == coordpb.Challenge_STARTING || c.GetStage() == coordpb.Challenge_STARTED
}

// challengeSeat returns a player's seat, or nil. For player 0 it returns a free one.
func challengeSeat(c *coordpb.Challenge, id game.PlayerID) *coordpb.ChallengeSeat {
	for _, seat := range c.GetSeats() {
		if seat.Player == uint64(id) {
			return seat
		}
	}
	return nil
}

// challengePlayers lists the players of the seats that are not free.
func challengePlayers(c *coordpb.Challenge) (players []uint64) {
	for _, seat := range c.GetSeats() {
		if seat.Player != 0 {
			players = append(players, seat.Player)
		}
	}
	return players
}

// weight is what a challenge counts toward the limits of an address and of the cluster, so that those bound memory too.
func weight(c *coordpb.Challenge) int {
	return 1 + (len(c.GetPlay().GetRules())+len(c.GetPlay().GetData()))/1024
}

// dueAt returns the Unix time at which a challenge expires, or its outcome is forgotten.
func dueAt(c *coordpb.Challenge) uint64 {
	switch c.GetStage() {
	case coordpb.Challenge_WAITING:
		return c.ExpiresUnixMs
	case coordpb.Challenge_STARTING: // it ends with its ticket
		return math.MaxUint64
	}
	return c.ChangedUnixMs + closedLastsMs
}

func dueOrder(a, b *coordpb.Challenge) int {
	return cmp.Or(cmp.Compare(dueAt(a), dueAt(b)), cmp.Compare(a.Id, b.Id))
}

func (b *challengeBook) listOf(c *coordpb.Challenge) *[]*coordpb.Challenge {
	if c.Stage <= coordpb.Challenge_STARTING {
		return &b.open
	}
	return &b.closed
}

// addChallenge records a challenge. While it waits, it pins the players that have accepted, which the caller then touches.
func (s *State) addChallenge(c *coordpb.Challenge) {
	b := &s.challenges
	list := b.listOf(c)
	i, _ := slices.BinarySearchFunc(*list, c, dueOrder)
	*list = slices.Insert(*list, i, c)
	b.byID[c.Id] = c
	if c.Link != "" {
		b.byLink[c.Link] = c.Id
	}
	if live := waiting(c) || accepted(c); live && c.Rematch != 0 {
		b.byRematch[c.Rematch] = c.Id
	}
	s.countChallenge(c, 1, with)
}

// removeChallenge is the inverse of addChallenge.
func (s *State) removeChallenge(c *coordpb.Challenge) {
	b := &s.challenges
	list := b.listOf(c)
	if i, _ := slices.BinarySearchFunc(*list, c, dueOrder); i > 0 {
		*list = slices.Delete(*list, i, i+1)
	} else { // in constant time, because many may expire at once
		(*list)[0], *list = nil, (*list)[1:]
	}
	delete(b.byID, c.Id)
	delete(b.byLink, c.Link)
	if b.byRematch[c.Rematch] == c.Id {
		delete(b.byRematch, c.Rematch)
	}
	s.countChallenge(c, -1, without)
}

// countChallenge adds a challenge to the counts and to the players' lists, or removes it.
func (s *State) countChallenge(c *coordpb.Challenge, n int, edit func([]uint64, uint64) []uint64) {
	b := &s.challenges
	if waiting(c) {
		b.weight += n * weight(c)
		count(b.originWeight, c.Seats[0].Origin, n*weight(c))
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
		if seat.Accepted && waiting(c) {
			p := s.players.get(id)
			p.challenges = edit(p.challenges, c.Id)
			count(s.originMatches, seat.Origin, n)
		}
	}
}

// replaceChallenge replaces a record, and touches the players that either version pins. The caller calls forget.
func (s *State) replaceChallenge(old, next *coordpb.Challenge) {
	s.removeChallenge(old)
	s.addChallenge(next)
	for i, seat := range old.Seats {
		if pinned := seat.Accepted || next.Seats[i].Accepted; pinned && waiting(old) {
			s.touchAll([]game.PlayerID{game.PlayerID(cmp.Or(seat.Player, next.Seats[i].Player))})
		}
	}
	for s.challenges.closedWeight > maxClosedWeight {
		s.removeChallenge(s.challenges.closed[0])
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

func (b *challengeBook) addRated(r *coordpb.RatedChallenge) {
	b.rated = append(b.rated, r)
	b.countRated(r, 1)
}

func (b *challengeBook) countRated(r *coordpb.RatedChallenge, n int) {
	for _, pair := range pairsOf(r.GetQueue(), r.GetPlayers()) {
		count(b.ratedPairs, pair, n)
	}
}

// addEvent queues the webhook of a challenge that has been created or closed.
func (b *challengeBook) addEvent(c *coordpb.Challenge, by game.PlayerID) {
	play := c.Play
	summary := &coordpb.Challenge{
		Id: c.Id, Stage: c.Stage, Queue: c.Queue, Rated: c.Rated, ExpiresUnixMs: c.ExpiresUnixMs, Rematch: c.Rematch, Match: c.Match,
		Play: &coordpb.RoomPlay{Game: play.GetGame(), Hands: play.GetHands(), Timers: play.GetTimers()},
	}
	for _, seat := range c.Seats {
		if !seat.Hidden {
			summary.Seats = append(summary.Seats, &coordpb.ChallengeSeat{Player: seat.Player})
		}
	}
	b.lastEvent++
	b.events = append(b.events, &coordpb.ChallengeEvent{Number: b.lastEvent, Challenge: summary, By: uint64(by)})
	if len(b.events) > maxChallengeEvents {
		b.events = b.events[1:]
	}
}

// eventsAfter returns the queued events with numbers above the given one.
func (b *challengeBook) eventsAfter(number uint64) []*coordpb.ChallengeEvent {
	newer := min(b.lastEvent-min(number, b.lastEvent), uint64(len(b.events)))
	if newer == 0 {
		return nil
	}
	return b.events[len(b.events)-int(newer):]
}

// ChallengeEvents returns up to limit of the webhooks that the database may lack, after the one with the given number.
func (s *State) ChallengeEvents(after uint64, limit int) []*coordpb.ChallengeEvent {
	events := s.challenges.eventsAfter(after)
	return slices.Clone(events[:min(limit, len(events))])
}

// nextDue returns the Unix time at which something in the book expires; 0 = never.
func (b *challengeBook) nextDue() uint64 {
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

// message returns the book for a snapshot; nil = no challenge has ever been sent.
func (b *challengeBook) message() *coordpb.Challenges {
	if b.lastEvent == 0 {
		return nil
	}
	return &coordpb.Challenges{Challenges: slices.Concat(b.open, b.closed), Rated: slices.Clip(b.rated), Events: slices.Clip(b.events), LastEvent: b.lastEvent}
}

// restoreChallenges reads a snapshot's challenges. It comes after the players, and before the idle lists.
func (s *State) restoreChallenges(in *coordpb.Challenges) error {
	b := &s.challenges
	for _, c := range in.GetChallenges() {
		var pinned []game.PlayerID
		for _, seat := range c.GetSeats() {
			if seat.GetAccepted() && waiting(c) {
				pinned = append(pinned, game.PlayerID(seat.Player))
			}
		}
		if len(c.GetSeats()) == 0 || c.GetPlay() == nil || b.byID[c.Id] != nil || !s.knowsEach(pinned) {
			return fmt.Errorf("challenge %d is incomplete or listed twice, or its players do not match", c.GetId())
		}
		s.addChallenge(c)
	}
	for _, r := range in.GetRated() {
		b.addRated(r)
	}
	b.events, b.lastEvent = in.GetEvents(), in.GetLastEvent()
	return nil
}
