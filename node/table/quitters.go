package table

import (
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// A player falls behind in the standings if it resigns, or forfeits the last hand on time while the rules neither score nor place that
// hand. A side is a team, or a seat in a game without teams. With policy.OwnPlay, conduct.go decides the ratings.

// notePlay is called for each answer to a prompt.
func (rs *results) notePlay() {
	if rs.policy.WatchesQuitters && rs.seats.resignations() > 0 {
		rs.playedHand = rs.hand
	}
}

// unanswered returns the resigned seats after which play has not continued. The rules learn of each resignation again at every deal,
// so a last hand that ends without any answer, as after a pause, has also followed from it.
func (rs *results) unanswered(o *ending.Outcome) (seats []int) {
	if !rs.policy.WatchesQuitters {
		return nil
	}
	conceded := o.Reason == game.ByResult && rs.playedHand != rs.hand
	for _, i := range o.Resigned {
		if conceded || rs.seats[i].Resigned > rs.playedPast {
			seats = append(seats, i)
		}
	}
	return seats
}

// judgeQuitters is called after the round's last hand. It marks the players that have quit by a forfeit, and the sides that have
// lost through a member's quitting. Both fall behind in the places, unless the rules have given those.
func (rs *results) judgeQuitters(o *ending.Outcome, result game.Result) {
	if !rs.policy.JudgesQuitters || rs.roster != nil {
		return
	}
	round, places := rs.standing(), o.Places
	for _, i := range result.Unscored {
		if s := rs.seats[i]; !o.Ranked && !s.Bot && !s.Gone() && !rs.cutOff(s) {
			s.part.forfeited = true
			round.Seats[i].Resigned = rs.seats.resignations() + 1
		}
	}
	if slices.ContainsFunc(rs.seats, (*seat).forfeited) {
		places = round.Places()
	}
	enders := rs.enders(o, result.Unscored)
	for _, i := range enders {
		rs.seats.defeatSide(i)
	}
	keepsPlaces := len(enders) == 0 && !slices.ContainsFunc(rs.seats, (*seat).forfeited)
	if o.Ranked || keepsPlaces {
		return
	}
	rs.fixedPlaces = rs.seats.defeatedLast(places)
	for i, s := range rs.seats {
		if s.part.forfeited && rs.fixedPlaces[i] > 1 {
			s.lostOnTime = true
		}
	}
}

func (s *seat) forfeited() bool { return s.part.forfeited }

func (s *seat) quit() bool { return s.Resigned != 0 || s.part.forfeited }

// enders returns the quitters that have ended the round. late is game.Result.Unscored of the last hand.
func (rs *results) enders(o *ending.Outcome, late []int) []int {
	var enders []int
	switch {
	case o.Reason == game.ByDraw:
		return nil
	case o.Reason == game.ByResignation:
		enders = slices.Concat(o.Seats, late)
	case o.Conceded:
		enders = slices.Concat(o.Resigned, late)
	default:
		enders = slices.Clone(late)
	}
	enders = slices.Concat(enders, rs.unanswered(o))
	enders = slices.DeleteFunc(enders, func(i int) bool { return !rs.seats[i].quit() })
	var playing []int
	for i, s := range rs.standing().Seats {
		if !rs.seats[i].quit() && !s.Retired {
			playing = append(playing, i)
		}
	}
	if rs.seats.countSides(enders) > 1 && rs.seats.countSides(playing) == 1 { // that side has outlasted the others, although one of its members has quit
		return slices.DeleteFunc(enders, func(i int) bool { return rs.seats.sameSide(i, playing[0]) })
	}
	return enders
}

func (l seatList) sameSide(i, j int) bool {
	teammates := l[i].team != 0 && l[i].team == l[j].team
	return i == j || teammates
}

// countSides returns the number of sides to which some seats belong.
func (l seatList) countSides(seats []int) (n int) {
	for at, i := range seats {
		if !slices.ContainsFunc(seats[:at], func(j int) bool { return l.sameSide(i, j) }) {
			n++
		}
	}
	return n
}

// defeatSide marks the side of a seat as defeated. Among three or more seats without teams it marks none, because the quitter may
// have hidden partners, which must not gain by beating it.
func (l seatList) defeatSide(i int) {
	if l[i].team == 0 && len(l) > 2 {
		return
	}
	for j, s := range l {
		if l.sameSide(i, j) {
			s.part.defeated = true
		}
	}
}

// defeatedLast returns places in which the defeated seats follow all others. Both groups keep their order.
func (l seatList) defeatedLast(places []int) []uint32 {
	keys := slices.Clone(places)
	for i, s := range l {
		if s.part.defeated {
			keys[i] += len(keys)
		}
	}
	sorted := slices.Sorted(slices.Values(keys))
	moved := make([]uint32, len(keys))
	for i, key := range keys {
		moved[i] = uint32(slices.Index(sorted, key) + 1)
	}
	return moved
}

// A seat loses on time if a missed deadline resigns it (see resignSeats), or if its timeout ends the last hand and loses it both that
// hand and the round.

// noteLate is called after the rules have handled the timeout of some seats. If that has ended the hand, it provisionally marks
// them as lost on time; judgeLate decides.
func (rs *results) noteLate(h game.Hand, seats ...int) {
	if !rs.policy.FairResults || rs.roster != nil {
		return
	}
	_, over := h.Result()
	for _, i := range seats {
		if s := rs.seats[i]; over && !s.Gone() {
			s.lostOnTime = true
		}
	}
}

// judgeLate clears the marks of noteLate, except for the seats that have lost both the hand and the round by their timeout.
func (rs *results) judgeLate(o *ending.Outcome) {
	byRule := o.Result.TimedOut || rs.policy.TimeoutDecides
	decisive := byRule && rs.hand >= rs.finalHand()
	for i, s := range rs.seats {
		lost := decisive && o.Earned[i] < slices.Max(o.Earned) && o.Places[i] > 1
		if s.Resigned == 0 && !lost {
			s.lostOnTime = false
		}
	}
}

// lostOnTime returns the seats that have lost the round by running out of time. It is nil until the round is over, and if it was voided.
func (rs *results) lostOnTime() (seats []uint32) {
	if !rs.Over() || rs.voided {
		return nil
	}
	for i, s := range rs.seats {
		if s.lostOnTime {
			seats = append(seats, uint32(i))
		}
	}
	return seats
}
