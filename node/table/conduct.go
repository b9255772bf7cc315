package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// With policy.OwnPlay, a quitter is a player who resigns, forfeits a hand, or leaves the round for good. A quitter is rated as last, even
// with the best score. A missed move costs only what the rules make of it, and a server's failure makes no player a quitter.
//
// The other players are rated by the standings, with two exceptions that keep a quitter from helping its own side. A team is last if a
// member's quitting has ended the round, which could otherwise secure a lead (see quitters.go). And a quitter's fall to the last place
// lifts no other seat, which may be its hidden partner (see placeForRatings).

// conduct is how a player has behaved besides moving. It mirrors tablepb.Conduct, which describes the fields.
type conduct struct {
	movedIn                   uint32
	silent, overdue, stranded bool
	lapsed, unplaced          bool
	place                     uint32
	stuck                     uint64
	misses
}

func loadConduct(m *tablepb.Conduct) conduct {
	return conduct{
		movedIn: m.GetMovedIn(), silent: m.GetSilent(), overdue: m.GetOverdue(), stranded: m.GetStranded(), lapsed: m.GetLapsed(),
		unplaced: m.GetUnplaced(), place: m.GetPlace(), stuck: m.GetStuck(), misses: misses{m.GetSurplus(), m.GetMissed()},
	}
}

func (c conduct) message() *tablepb.Conduct {
	if c == (conduct{}) {
		return nil
	}
	return &tablepb.Conduct{
		MovedIn: c.movedIn, Silent: c.silent, Overdue: c.overdue, Stranded: c.stranded, Lapsed: c.lapsed,
		Unplaced: c.unplaced, Place: c.place, Stuck: c.stuck, Surplus: c.surplus, Missed: c.missed,
	}
}

// quitter reports whether the seat is rated as the worst last place.
func (s *seat) quitter() bool { return s.Resigned != 0 || s.quitsOnTime() }

// quitsOnTime reports whether the player has quit without resigning.
func (s *seat) quitsOnTime() bool { return s.part.forfeited || s.part.lapsed }

// cutOff reports whether a server's failure keeps the player from the table.
func (rs *results) cutOff(s *seat) bool {
	return rs.policy.TrueResults && (s.Displaced() || s.part.stranded)
}

// noteOwnMove is called for each move that a player makes in person, before the clock learns of it. phase is the serial of the game's phase.
func (rs *results) noteOwnMove(s *seat, phase uint32) {
	rs.answered = rs.policy.FairResults
	if rs.policy.WatchesQuitters {
		rs.playedPast = uint32(rs.seats.resignations())
	}
	if rs.countsPrompt(s) {
		s.part.moves.Own++
	}
	if rs.policy.TrueResults {
		s.part.silent, s.part.movedIn = false, phase
	}
	rs.countOwnMove(s, phase)
}

// judgeConduct finds the quitters of a hand that has just ended with result. Call it before the hand is added to the totals.
func (rs *results) judgeConduct(o *ending.Outcome, result game.Result) {
	if !rs.policy.OwnPlay {
		return
	}
	last := rs.hand >= rs.finalHand()
	var resigners []int // those whose resignation has ended the hand or the round
	if last {
		resigners = rs.enders(o, nil)
	} else if o.Reason == game.ByResignation {
		resigners = o.Seats
	}
	if rs.countsMisses() {
		rs.judgeMisses(o, result, resigners)
		return
	}
	unnamed := result.TimedOut && len(result.Out)+len(result.Forfeited) == 0 // noteLate has marked the seats
	for i, s := range rs.seats {
		c := &s.part.conduct
		late := slices.Contains(result.Out, i) || slices.Contains(result.Forfeited, i) || unnamed && s.lostOnTime
		forfeits := late && !s.Bot && !rs.cutOff(s)
		absent := !s.Attached && !rs.policy.Sleeps && !rs.cutOff(s)
		hasLeft := last && absent && c.silent && s.Finished == 0
		if decides := forfeits || slices.Contains(resigners, i); decides && s.team == 0 { // a declared team has no hidden partners
			c.unplaced = c.unplaced || !rs.trails(i)
		}
		if s.Resigned == 0 && (forfeits || hasLeft) {
			c.lapsed = true
		}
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

// placeForRatings sets the places by which the other seats are rated if one quits. Call it after judgeQuitters. A quitter's penalty must
// lift no other seat, which may be its hidden partner or its owner's other account.
func (rs *results) placeForRatings(o *ending.Outcome, result game.Result) {
	if !rs.policy.OwnPlay || !slices.ContainsFunc(rs.seats, (*seat).quitter) {
		return
	}
	places := rs.placesByTotals()
	if o.Ranked {
		places = rs.ranking(o)
	}
	var stayers []int
	best, worst := len(places), 0
	for i, place := range places {
		if !rs.seats.sideHas(i, (*seat).quitter) {
			stayers = append(stayers, i)
			best, worst = min(best, place), max(worst, place)
		}
	}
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
