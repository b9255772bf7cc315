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

// noteOwnMove is called for each move that a player makes in person, before the clock learns of it. phase is the serial of the game's phase.
func (rs *results) noteOwnMove(s *seat, phase uint32) {
	rs.answered = rs.policy.FairResults
	if rs.policy.WatchesQuitters {
		rs.playedPast = uint32(rs.seats.resignations())
	}
	if rs.countsPrompt(s) {
		s.part.moves.Own++
	}
	if rs.policy.OwnPlay {
		s.part.surplus++
		s.part.missed, s.part.movedIn = tablepb.Conduct_NOTHING, phase
	}
}

// noteTimeout is called after a timeout or auto-play has answered a seat's prompt.
func (rs *results) noteTimeout(s *seat, h game.Hand) {
	if !rs.policy.OwnPlay {
		return
	}
	result, over := h.Result()
	opaque := !rs.policy.WholeViews && !s.Auto // the Timeout of a game with its own payload format may be anything
	switch {
	case opaque && s.Prompt.Secret && !result.TimedOut: // the player has let a chance pass, such as a claim
	case rs.policy.TimeoutDecides, result.TimedOut, opaque && over && !rs.policy.LegalTimeouts:
		s.miss(tablepb.Conduct_BY_RULES)
	default:
		s.miss(tablepb.Conduct_BY_BOT)
	}
}

// noteExpiry is called for each seat whose required prompt a phase ends. A seat that has moved in the phase has missed nothing,
// because the rules may keep it active until the end.
func (rs *results) noteExpiry(s *seat, phase uint32) {
	if rs.policy.OwnPlay && s.part.movedIn != phase {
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
func (rs *results) judgeConduct(o *ending.Outcome, h game.Hand) {
	if !rs.policy.OwnPlay {
		return
	}
	result, _ := h.Result()
	last := rs.hand >= rs.finalHand()
	interrupted := o.Reason == game.ByResignation || o.Reason == game.ByDraw
	var resigners []int // those whose resignation has ended the hand or the round
	if last {
		resigners = rs.enders(o, nil)
	} else if o.Reason == game.ByResignation {
		resigners = o.Seats
	}
	for i, s := range rs.seats {
		c := &s.part.conduct
		excused := interrupted && !s.Auto && !s.Gone() // the player had no chance to move again
		if excused && c.missed != tablepb.Conduct_NOTHING {
			c.missed, c.surplus = tablepb.Conduct_NOTHING, c.surplus+1
		}
		unfinished := c.missed == tablepb.Conduct_BY_RULES || slices.Contains(result.Out, i) && !s.Bot
		absent := last && (c.missed != tablepb.Conduct_NOTHING || c.surplus < 0)
		if unfinished || slices.Contains(resigners, i) {
			c.unplaced = c.unplaced || !rs.trails(i)
		}
		c.lapsed = c.lapsed || s.Resigned == 0 && (unfinished || absent)
		c.movedIn = 0
	}
}

// placesByTotals returns the places that the totals give if no resignation counts.
func (rs *results) placesByTotals() []int {
	round := rs.standing()
	for i := range round.Seats {
		round.Seats[i].Resigned = 0
	}
	return round.Places()
}

// placesBySide returns the fixed place of each seat's side, or else placesByTotals.
func (rs *results) placesBySide() []int {
	if rs.fixedPlaces != nil {
		return rs.seats.sidePlaces(convert[int](rs.fixedPlaces))
	}
	return rs.placesByTotals()
}

// trails reports whether a seat's side is behind all others.
func (rs *results) trails(i int) bool {
	places := rs.placesBySide()
	for j, place := range places {
		if place >= places[i] && !rs.seats.sameSide(i, j) {
			return false
		}
	}
	return true
}

// sidePlaces gives each seat the best place of its side.
func (l seatList) sidePlaces(places []int) []int {
	best := slices.Clone(places)
	for i := range best {
		for j, place := range places {
			if l.sameSide(i, j) {
				best[i] = min(best[i], place)
			}
		}
	}
	return best
}

// sideHas reports whether is holds for a seat or one of its teammates.
func (l seatList) sideHas(i int, is func(*seat) bool) bool {
	for j, s := range l {
		if l.sameSide(i, j) && is(s) {
			return true
		}
	}
	return false
}

// placeForRatings sets the places by which the sides without a quitter are rated. Call it after judgeQuitters. A quitter's penalty must
// lift no other seat, which may be its hidden partner or its owner's other account.
func (rs *results) placeForRatings(o *ending.Outcome, h game.Hand) {
	if !rs.policy.OwnPlay || !slices.ContainsFunc(rs.seats, (*seat).quitter) {
		return
	}
	places := rs.placesByTotals()
	if o.Ranked {
		places = rs.seats.sidePlaces(o.Places)
	}
	var stayers []int
	best, worst := len(places), 0
	for i, place := range places {
		if !rs.seats.sideHas(i, (*seat).quitter) {
			stayers = append(stayers, i)
			best, worst = min(best, place), max(worst, place)
		}
	}
	result, _ := h.Result()
	unscored := len(result.Unscored) > 0 || o.Cut && o.Reason != game.ByDraw
	wonTogether := best == worst && !unscored // if they are ahead of a quitter, the rules have made them its opponents
	wins := rs.seats.countSides(stayers) == 1 && rs.seats.outlasts(stayers, len(rs.enders(o, result.Unscored)) > 0)
	for i, s := range rs.seats {
		switch {
		case slices.Contains(stayers, i):
		case wins:
			places[i] = worst + 1
		case !wonTogether && rs.seats.sideHas(i, func(s *seat) bool { return s.part.unplaced }):
			places[i] = min(places[i], max(worst, 1))
		}
		s.part.place = uint32(places[i])
	}
}

// outlasts reports whether the seats of one side have no opponent left. ended says whether quitting has ended the round.
func (l seatList) outlasts(side []int, ended bool) bool {
	var others []int
	gone, absent := ended, true
	for i, s := range l {
		if !slices.Contains(side, i) {
			others = append(others, i)
			gone, absent = gone && (s.quit() || s.part.defeated), absent && s.quitter()
		}
	}
	return gone || absent && l.countSides(others) == 1
}
