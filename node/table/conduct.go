package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// With policy.OwnPlay, a player that does not play its round to the end is a quitter, whatever the scores say: they cannot show what
// the missing moves would have cost. A missed move is forgiven if the player moves again. After a bot's move, which the player could
// have made itself, it has the whole round for that. The rules may answer with what no move allows, so it then has only that hand.

// conduct is what a seat's rating depends on besides the scores. It mirrors tablepb.Conduct, which describes the fields.
type conduct struct {
	surplus          int32
	missed           tablepb.Conduct_Missed
	movedIn          uint32
	lapsed, unplaced bool
	place            uint32
}

func loadConduct(m *tablepb.Conduct) conduct {
	return conduct{m.GetSurplus(), m.GetMissed(), m.GetMovedIn(), m.GetLapsed(), m.GetUnplaced(), m.GetPlace()}
}

func (c conduct) message() *tablepb.Conduct {
	if c == (conduct{}) {
		return nil
	}
	return &tablepb.Conduct{Surplus: c.surplus, Missed: c.missed, MovedIn: c.movedIn, Lapsed: c.lapsed, Unplaced: c.unplaced, Place: c.place}
}

// quitter reports whether the seat is rated as the worst last place.
func (s *seat) quitter() bool { return s.Resigned != 0 || s.quitsOnTime() }

// quitsOnTime reports whether missed moves have made the player a quitter.
func (s *seat) quitsOnTime() bool { return s.part.forfeited || s.part.lapsed }

// noteOwnMove is called for each move that a player makes in person, before the clock learns of it.
func (t *Table) noteOwnMove(s *seat) {
	if t.policy.OwnPlay {
		s.part.surplus++
		s.part.missed, s.part.movedIn = tablepb.Conduct_NOTHING, t.clock.Phase.Serial
	}
}

// noteTimeout is called after a timeout or auto-play has answered a seat's prompt.
func (t *Table) noteTimeout(s *seat) {
	if !t.policy.OwnPlay {
		return
	}
	result, over := t.play.Result()
	opaque := !t.policy.WholeViews && !s.Auto // the Timeout of a game with its own payload format may be anything
	switch {
	case opaque && s.Prompt.Secret && !result.TimedOut: // the player has let a chance pass, such as a claim
	case t.policy.TimeoutDecides, result.TimedOut, opaque && over && !t.policy.LegalTimeouts:
		s.miss(tablepb.Conduct_BY_RULES)
	default:
		s.miss(tablepb.Conduct_BY_BOT)
	}
}

// noteExpiry is called for each seat whose required prompt a phase ends. A seat that has moved in the phase has missed nothing,
// because the rules may keep it active until the end.
func (t *Table) noteExpiry(s *seat) {
	if t.policy.OwnPlay && s.part.movedIn != t.clock.Phase.Serial {
		s.miss(tablepb.Conduct_BY_RULES)
	}
}

func (s *seat) miss(answer tablepb.Conduct_Missed) {
	if !s.Bot {
		s.part.surplus--
		s.part.missed = max(s.part.missed, answer)
	}
}

// judgeConduct finds the quitters of a hand that has just ended. Call it before the hand is added to the totals.
func (t *Table) judgeConduct(o *ending.Outcome) {
	if !t.policy.OwnPlay {
		return
	}
	result, _ := t.ownHand().Result()
	last := t.hand >= t.finalHand()
	interrupted := o.Reason == game.ByResignation || o.Reason == game.ByDraw
	var resigners []int // those whose resignation has ended the hand or the round
	if last {
		resigners = t.enders(o, nil)
	} else if o.Reason == game.ByResignation {
		resigners = o.Seats
	}
	for i, s := range t.seats {
		c := &s.part.conduct
		excused := interrupted && !s.Auto && !s.Gone() // the player had no chance to move again
		if excused && c.missed != tablepb.Conduct_NOTHING {
			c.missed, c.surplus = tablepb.Conduct_NOTHING, c.surplus+1
		}
		unfinished := c.missed == tablepb.Conduct_BY_RULES || slices.Contains(result.Out, i) && !s.Bot
		absent := last && (c.missed != tablepb.Conduct_NOTHING || c.surplus < 0)
		if unfinished || slices.Contains(resigners, i) {
			c.unplaced = c.unplaced || !t.trails(i)
		}
		c.lapsed = c.lapsed || s.Resigned == 0 && (unfinished || absent)
		c.movedIn = 0
	}
}

// placesByTotals returns the places that the totals give if no resignation counts.
func (t *Table) placesByTotals() []int {
	round := t.standing()
	for i := range round.Seats {
		round.Seats[i].Resigned = 0
	}
	return round.Places()
}

// trails reports whether a seat's side is behind all others.
func (t *Table) trails(i int) bool {
	places := t.placesByTotals()
	if t.fixedPlaces != nil {
		places = t.sidePlaces(convert[int](t.fixedPlaces))
	}
	for j, place := range places {
		if place >= places[i] && !t.sameSide(i, j) {
			return false
		}
	}
	return true
}

// sidePlaces gives each seat the best place of its side.
func (t *Table) sidePlaces(places []int) []int {
	best := slices.Clone(places)
	for i := range best {
		for j, place := range places {
			if t.sameSide(i, j) {
				best[i] = min(best[i], place)
			}
		}
	}
	return best
}

// sideHas reports whether is holds for a seat or one of its teammates.
func (t *Table) sideHas(i int, is func(*seat) bool) bool {
	for j, s := range t.seats {
		if t.sameSide(i, j) && is(s) {
			return true
		}
	}
	return false
}

// placeForRatings sets the places by which the sides without a quitter are rated. Call it after judgeQuitters. A quitter's penalty must
// lift no other seat, which may be its hidden partner or its owner's other account.
func (t *Table) placeForRatings(o *ending.Outcome) {
	if !t.policy.OwnPlay || !slices.ContainsFunc(t.seats, (*seat).quitter) {
		return
	}
	places := t.placesByTotals()
	if o.Ranked {
		places = t.sidePlaces(o.Places)
	}
	var stayers []int
	best, worst := len(places), 0
	for i, place := range places {
		if !t.sideHas(i, (*seat).quitter) {
			stayers = append(stayers, i)
			best, worst = min(best, place), max(worst, place)
		}
	}
	result, _ := t.ownHand().Result()
	unscored := len(result.Unscored) > 0 || o.Cut && o.Reason != game.ByDraw
	wonTogether := best == worst && !unscored // if they are ahead of a quitter, the rules have made them its opponents
	wins := t.countSides(stayers) == 1 && t.outlasts(stayers, len(t.enders(o, result.Unscored)) > 0)
	for i, s := range t.seats {
		switch {
		case slices.Contains(stayers, i):
		case wins:
			places[i] = worst + 1
		case !wonTogether && t.sideHas(i, func(s *seat) bool { return s.part.unplaced }):
			places[i] = min(places[i], max(worst, 1))
		}
		s.part.place = uint32(places[i])
	}
}

// outlasts reports whether the seats of one side have no opponent left. ended says whether quitting has ended the round.
func (t *Table) outlasts(side []int, ended bool) bool {
	var others []int
	gone, absent := ended, true
	for i, s := range t.seats {
		if !slices.Contains(side, i) {
			others = append(others, i)
			gone, absent = gone && (s.quit() || s.part.defeated), absent && s.quitter()
		}
	}
	return gone || absent && t.countSides(others) == 1
}
