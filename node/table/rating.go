package table

import (
	"slices"

	"teahouse/pkg/store"
)

// The values of wirepb.RoundEnded.unrated_reason.
const (
	unratedQueue = "queue"
	unratedBots  = "bots"
	unratedIdle  = "idle"

	unratedLoadTest = "load_test"
)

// unratedReason returns why the table, and not its game, keeps the round out of the ratings, or "". Rooms, open tables and untimed
// tables give no reason.
func (t *Table) unratedReason() string {
	switch {
	case !t.policy.FairResults, t.policy.Untimed, t.roster != nil:
		return ""
	case t.policy.Unrated && t.queue == privateQueue:
		return ""
	case t.policy.Unrated:
		return unratedQueue
	case t.policy.UnratedBots && t.HasBots():
		return unratedBots
	case t.Over() && !t.voided && t.uncontested():
		return unratedIdle
	}
	return ""
}

// shownUnratedReason is the reason that the players are told. The settlement recognizes a load test by itself.
func (t *Table) shownUnratedReason() string {
	r := store.HandResult{Queue: t.queue}
	for _, s := range t.seats {
		r.Players, r.Names = append(r.Players, s.player), append(r.Names, s.name)
	}
	if t.policy.OwnPlay && !r.Counts() {
		return unratedLoadTest
	}
	return t.unratedReason()
}

// showsUnrated reports whether the players are told that the round is unrated, by the game's decision or the table's.
func (t *Table) showsUnrated() bool { return t.unrated || t.shownUnratedReason() != "" }

// uncontested reports whether no player has moved and all seats share one place. A round with a quitter is contested, whatever the
// rules say, because quitting after a look at the deal would otherwise be free. Without policy.OwnPlay, all may quit together.
func (t *Table) uncontested() bool {
	apart := func(s *seat) bool {
		return s.Resigned != t.seats[0].Resigned || s.forfeited() != t.seats[0].forfeited()
	}
	return !t.answered && slices.Max(t.allPlaces()) == 1 && !slices.ContainsFunc(t.seats, apart) && !t.staysRated()
}

// staysRated reports whether the round has a quitter, which must not escape through an unrated round.
func (t *Table) staysRated() bool {
	return t.policy.OwnPlay && slices.ContainsFunc(t.seats, (*seat).quitter)
}

// addQuitters adds the quitters and the defeated sides to the result of a round's last hand, and the places by which the other seats
// are rated.
func (t *Table) addQuitters(r *store.HandResult) {
	if !t.policy.FairResults || !slices.ContainsFunc(t.seats, (*seat).quitter) {
		return
	}
	r.SidePlaces = t.placesByTotals()
	if t.fixedPlaces != nil {
		r.SidePlaces = t.sidePlaces(convert[int](t.fixedPlaces))
	}
	for i, s := range t.seats {
		if s.Resigned != 0 {
			r.Resigned = append(r.Resigned, i)
		}
		if s.quitsOnTime() {
			r.Forfeited = append(r.Forfeited, i)
		}
		defeated := s.part.defeated
		if t.policy.OwnPlay {
			defeated, r.SidePlaces[i] = t.sideHas(i, (*seat).quitter), int(s.part.place)
		} else if defeated {
			r.SidePlaces[i] = len(t.seats) + 1
		}
		if defeated {
			r.Defeated = append(r.Defeated, i)
		}
	}
}
