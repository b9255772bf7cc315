package simulate

import (
	"fmt"
	"time"

	"teahouse/pkg/wire/wirepb"
)

// property names a check of TestPeople.
type property string

const (
	getsHand         property = "present players get a hand"
	keepsTotal       property = "a move that the queue makes loses nothing"
	idleChair        property = "a chair is not kept without playing"
	controlsSeat     property = "a player who returns controls the seat"
	keepsAutoPlay    property = "chosen auto-play stays on"
	seesOutcome      property = "a challenge's outcome is there on return"
	seesOffer        property = "a draw offer is there on return"
	seesRemoval      property = "a removed player gets a reason"
	invitationLasts  property = "a room waits for its host"
	staysInRound     property = "a room removes nobody during its round"
	seesRoomNews     property = "a returning player gets the result and a way back"
	findsRoom        property = "a stranger finds a listed room"
	blockHolds       property = "a block holds"
	blockIsSecret    property = "the blocked player cannot tell"
	abortInRoom      property = "an abort gains nothing in a room"
	abortInQueue     property = "an abort gains nothing in a queue"
	abortInMatch     property = "an abort gains nothing in a match"
	abortIsFree      property = "an abort uses no rated challenge"
	cancels          property = "whatever waits can be cancelled"
	offerLapses      property = "an offer lasts only for its position"
	networkIsLimited property = "one network cannot use up a shared limit"
	guarantees       property = "the cluster's other guarantees"
)

// situation is a case that a property is about. A long run must reach each, or it has checked nothing.
type situation string

var situations []situation

func newSituation(what string) situation {
	situations = append(situations, situation(what))
	return situation(what)
}

var (
	nodeKilled        = newSituation("a node is killed")
	tabClosed         = newSituation("a tab closes at a table")
	lonePlayers       = newSituation("two players wait alone at different tables")
	movedByQueue      = newSituation("a queue moves a lone player")
	moveTaken         = newSituation("a player takes an offer to move")
	partySeated       = newSituation("a party is dealt in")
	roomSeated        = newSituation("a room is dealt in")
	backendSeated     = newSituation("a backend's table deals")
	fidgeterRemoved   = newSituation("a player who sits in and out loses the chair")
	returnedToAuto    = newSituation("a player returns to auto-play that absence began")
	returnedToChosen  = newSituation("a player returns to chosen auto-play")
	returnedRemoved   = newSituation("a player returns after a removal")
	returnedToResult  = newSituation("a player returns after the round has ended")
	returnedOutside   = newSituation("a player returns after a removal from a room")
	joinedListed      = newSituation("a player joins from the list")
	joinedTooLate     = newSituation("a join from the list is refused")
	outcomeListed     = newSituation("a challenge has ended in its sender's absence")
	challengeExpired  = newSituation("a challenge expires")
	offerListed       = newSituation("a player returns to a draw offer")
	blockedChallenger = newSituation("a player blocks the sender of a waiting challenge")
	blockedRematch    = newSituation("a blocked player asks for a live rematch")
	afterRoomAbort    = newSituation("a room's round follows an abort")
	afterQueueAbort   = newSituation("a queue's round follows an abort")
	afterMatchAbort   = newSituation("a match follows an abort")
	ratedAfterAbort   = newSituation("a rated challenge needs the allowance of an aborted one")
	cancelledAtGate   = newSituation("a join is cancelled before its answer")
	offerIgnored      = newSituation("a turn passes without an answer to a draw offer")
	floodRefused      = newSituation("a network reaches its limit")
)

func (t *town) note(s situation) { t.reach(string(s), true) }

const (
	// handWithin is how long two present players may wait for a hand, and reactWithin how long anything else may lag.
	handWithin, reactWithin = 15 * time.Second, 3 * time.Second
	// killCosts is added to handWithin and reactWithin for each process that is killed during the wait.
	killCosts = 4 * time.Second
	// idleLimit is how long an open table keeps a player who is not dealt in.
	idleLimit = 5 * time.Minute
)

// properties has the first violation of each property. A run continues after one, so that it cannot hide the others.
type properties struct {
	violations map[property]string
	kills      int
	conditions map[condition]onset // conditions that held at the last check, and since when
}

// condition is a state of one or two people that violates a property if it lasts too long.
type condition struct {
	of   property
	a, b *person
}

type onset struct {
	at    time.Duration
	kills int
}

func newProperties() properties {
	return properties{violations: map[property]string{}, conditions: map[condition]onset{}}
}

func (t *town) violate(p property, format string, args ...any) {
	if t.violations[p] == "" {
		t.violations[p] = fmt.Sprintf("at %.3f s: ", t.now.Seconds()) + fmt.Sprintf(format, args...)
		t.tracef("VIOLATION: %s: %s", p, t.violations[p])
	}
}

// outlasts reports whether a condition has held at every check for longer than limit, plus killCosts for each kill meanwhile.
func (t *town) outlasts(c condition, holds bool, limit time.Duration) bool {
	if !holds {
		delete(t.conditions, c)
		return false
	}
	since, known := t.conditions[c]
	if !known {
		t.conditions[c] = onset{t.now, t.kills}
		return false
	}
	return t.now-since.at > limit+time.Duration(t.kills-since.kills)*killCosts
}

// watch checks the properties that are about time, four times a second.
func (t *town) watch() {
	people := t.people[:population]
	for i, p := range people {
		t.watchSeat(p)
		for _, other := range people[:i] {
			t.watchPair(p, other)
		}
	}
	t.after(t.poll(250*time.Millisecond), t.watch)
}

func (t *town) watchPair(a, b *person) {
	c, pool := condition{getsHand, a, b}, a.waitsIn()
	waiting := pool != "" && pool == b.waitsIn()
	if _, known := t.conditions[c]; waiting && !known && a.stay != nil && b.stay != nil && a.stay.table.ID() != b.stay.table.ID() {
		t.note(lonePlayers)
	}
	if t.outlasts(c, waiting, handWithin) {
		t.violate(getsHand, "players %d and %d both wait in %s", a.id, b.id, pool)
	}
}

func (t *town) watchSeat(p *person) {
	s := p.stay
	if !p.online() || s == nil || s.ended {
		s = &stay{lastHand: t.now}
	}
	if t.outlasts(condition{controlsSeat, p, nil}, s.absenceAuto, reactWithin/3) {
		t.violate(controlsSeat, "player %d is back at table %v, and auto-play continues", p.id, s.table.ID())
	}
	chosen := s.opened != nil && p.choseAuto == s.table.ID()
	if t.outlasts(condition{keepsAutoPlay, p, nil}, chosen && !s.auto, reactWithin/3) {
		t.violate(keepsAutoPlay, "player %d has chosen auto-play at table %v, and it is off", p.id, s.table.ID())
	}
	if t.outlasts(condition{idleChair, p, nil}, t.fidgeting && t.now-s.lastHand > idleLimit, 30*time.Second) {
		t.violate(idleChair, "player %d has a chair at table %v, %v after the last hand", p.id, s.table.ID(), t.now-s.lastHand)
	}
}

// abort is a round that a player has aborted instead of moving second.
type abort struct {
	table    uint64
	opponent uint64
	queued   bool   // the round was started by a queue
	room     uint32 // the room that plays the rematch; 0 = none
}

// checkFirstMove compares the first move of a live round with the round that the player has aborted just before.
func (t *town) checkFirstMove(p *person, s *stay) {
	last := p.aborted
	p.aborted = abort{}
	switch {
	case last.queued && s.from.queue == "rated" && s.from.room == 0:
		t.note(afterQueueAbort)
		if s.movesFirst() {
			t.violate(abortInQueue, "player %d has aborted table %d, and moves first at %v", p.id, last.table, s.table.ID())
		}
	case last.room != 0 && s.from.room == last.room && s.opponent() == last.opponent:
		t.note(afterRoomAbort)
		if s.movesFirst() {
			t.violate(abortInRoom, "player %d has aborted table %d, and moves first in its rematch %v", p.id, last.table, s.table.ID())
		}
	}
}

// checkNotice checks that a notice does not come from a blocked player, and does not reveal a block.
func (t *town) checkNotice(p *person, n *wirepb.Notice) {
	for _, by := range []*wirepb.Person{n.GetChallengeChanged().GetBy(), n.GetRematchOffered().GetBy()} {
		if t.hasBlocked(uint64(p.id), by.GetPlayer(), t.now-reactWithin/3) {
			t.violate(blockHolds, "player %d has blocked player %d, and gets %v", p.id, by.GetPlayer(), n)
		}
	}
	changed := n.GetChallengeChanged()
	if l := t.letters[changed.GetId()]; l != nil && l.from == p && !l.answered && changed.GetKind() == wirepb.ChallengeChanged_DECLINED {
		t.violate(blockIsSecret, "no player has declined challenge %d, and its sender gets %v", l.id, n)
	}
}
