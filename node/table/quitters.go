package table

import (
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// A player falls behind in the standings if it resigns, or forfeits the last hand on time while the rules neither score nor place that
// hand. A side is a team, or a seat in a game without teams. With policy.OwnPlay, conduct.go decides the ratings.

// sequel records how far play has continued after the resignations. It stays empty without policy.WatchesQuitters.
type sequel struct {
	playedPast uint32 // the number of resignations that a player's move has followed
	playedHand uint32 // the last hand in which a prompt was answered after a resignation, also by a bot or a timeout
}

// notePlayerMove is called for each move that a player makes in person.
func (t *Table) notePlayerMove() {
	if t.policy.WatchesQuitters {
		t.sequel.playedPast = uint32(t.resignations())
	}
}

// notePlay is called for each answer to a prompt.
func (t *Table) notePlay() {
	if t.policy.WatchesQuitters && t.resignations() > 0 {
		t.sequel.playedHand = t.hand
	}
}

// unanswered returns the resigned seats after which play has not continued. The rules learn of each resignation again at every deal,
// so a last hand that ends without any answer, as after a pause, has also followed from it.
func (t *Table) unanswered(o *ending.Outcome) (seats []int) {
	if !t.policy.WatchesQuitters {
		return nil
	}
	conceded := o.Reason == game.ByResult && t.sequel.playedHand != t.hand
	for _, i := range o.Resigned {
		if conceded || t.seats[i].Resigned > t.sequel.playedPast {
			seats = append(seats, i)
		}
	}
	return seats
}

// judgeQuitters is called after the round's last hand. It marks the players that have quit by a forfeit, and the sides that have
// lost through a member's quitting. Both fall behind in the places, unless the rules have given those.
func (t *Table) judgeQuitters(o *ending.Outcome) {
	if !t.policy.JudgesQuitters || t.roster != nil {
		return
	}
	result, _ := t.ownHand().Result()
	round, places := t.standing(), o.Places
	for _, i := range result.Unscored {
		if s := t.seats[i]; !o.Ranked && !s.Bot && !s.Gone() {
			s.part.forfeited = true
			round.Seats[i].Resigned = t.resignations() + 1
		}
	}
	if slices.ContainsFunc(t.seats, (*seat).forfeited) {
		places = round.Places()
	}
	enders := t.enders(o, result.Unscored)
	for _, i := range enders {
		t.defeatSide(i)
	}
	keepsPlaces := len(enders) == 0 && !slices.ContainsFunc(t.seats, (*seat).forfeited)
	if o.Ranked || keepsPlaces {
		return
	}
	t.fixedPlaces = t.defeatedLast(places)
	for i, s := range t.seats {
		if s.part.forfeited && t.fixedPlaces[i] > 1 {
			s.lostOnTime = true
		}
	}
}

func (s *seat) forfeited() bool { return s.part.forfeited }

func (s *seat) quit() bool { return s.Resigned != 0 || s.part.forfeited }

// enders returns the quitters that have ended the round. late is game.Result.Unscored of the last hand.
func (t *Table) enders(o *ending.Outcome, late []int) []int {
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
	enders = slices.Concat(enders, t.unanswered(o))
	enders = slices.DeleteFunc(enders, func(i int) bool { return !t.seats[i].quit() })
	var playing []int
	for i, s := range t.standing().Seats {
		if !t.seats[i].quit() && !s.Retired {
			playing = append(playing, i)
		}
	}
	if t.countSides(enders) > 1 && t.countSides(playing) == 1 { // that side has outlasted the others, although one of its members has quit
		return slices.DeleteFunc(enders, func(i int) bool { return t.sameSide(i, playing[0]) })
	}
	return enders
}

func (t *Table) sameSide(i, j int) bool {
	teammates := t.seats[i].team != 0 && t.seats[i].team == t.seats[j].team
	return i == j || teammates
}

// countSides returns the number of sides to which some seats belong.
func (t *Table) countSides(seats []int) (n int) {
	for at, i := range seats {
		if !slices.ContainsFunc(seats[:at], func(j int) bool { return t.sameSide(i, j) }) {
			n++
		}
	}
	return n
}

// defeatSide marks the side of a seat as defeated. Among three or more seats without teams it marks none, because the quitter may
// have hidden partners, which must not gain by beating it.
func (t *Table) defeatSide(i int) {
	if t.seats[i].team == 0 && len(t.seats) > 2 {
		return
	}
	for j, s := range t.seats {
		if t.sameSide(i, j) {
			s.part.defeated = true
		}
	}
}

// defeatedLast returns places in which the defeated seats follow all others. Both groups keep their order.
func (t *Table) defeatedLast(places []int) []uint32 {
	keys := slices.Clone(places)
	for i, s := range t.seats {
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
