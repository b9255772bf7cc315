package table

import (
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// results judges a round: its places, its quitters (quitters.go, conduct.go) and whether it is rated. It also keeps each
// seat's participation.
type results struct {
	facts
	ending      wirepb.Ending // how the last finished hand ended
	finalView   []byte
	unrated     bool     // the game has marked a hand as unrated
	answered    bool     // a player has answered a prompt; false below cluster level 14
	fixedPlaces []uint32 // the seats' places after the latest hand; nil = derived from totals and resignations

	// How far play has continued after the resignations. Both stay 0 without policy.WatchesQuitters.
	playedPast uint32 // the number of resignations that a player's move has followed
	playedHand uint32 // the last hand in which a prompt was answered after a resignation, also by a bot or a timeout
}

// standing describes the round to package ending. It calls no code of the game.
func (rs *results) standing() ending.Round {
	r := ending.Round{
		Scoring: game.Scoring(rs.scoring), Seats: make([]ending.Seat, len(rs.seats)), Dealer: rs.dealer, Carried: rs.carryover.carried,
		Resumes: rs.carryover.resignedIn == rs.hand, Legacy: !rs.policy.Endings, Ranking: convert[int](rs.fixedPlaces),
	}
	for i, s := range rs.seats {
		inOpenHand := s.Finished == rs.hand && rs.phase == tablepb.Phase_PLAYING
		r.Seats[i] = ending.Seat{
			Team: int(s.team), Total: s.total / int64(max(rs.stake, 1)),
			Resigned: int(s.Resigned), Finished: int(s.finishedOrder), Retired: s.Finished != 0 && !inOpenHand, Fined: s.fined,
		}
	}
	return r
}

// decided reports whether at most one seat or team is left in the round.
func (rs *results) decided() bool { return rs.standing().Decided() }

// fixPlaces keeps the places of an outcome if the totals alone may not give them. An open table changes its seats, so it keeps only
// those that the rules give after its last hand.
func (rs *results) fixPlaces(o *ending.Outcome) {
	ignoresScores := o.Conceded && rs.policy.Endings
	fixed := o.Ranked || ignoresScores
	if rs.roster != nil {
		fixed = o.Ranked && rs.hand >= rs.finalHand()
	}
	rs.fixedPlaces = nil
	if fixed {
		rs.fixedPlaces = convert[uint32](o.Places)
	}
}

// staked converts what the seats have earned into points.
func (rs *results) staked(earned []int64) []int64 {
	points := make([]int64, len(earned))
	for i, e := range earned {
		points[i] = e * int64(rs.stake)
	}
	return points
}

// ranks returns the ranks in a valid result; nil unless the game is scored by ranks.
func (rs *results) ranks(r game.Result) []uint32 {
	if game.Scoring(rs.scoring) != game.Ranks {
		return nil
	}
	return convert[uint32](r.Scores)
}

// places returns the places in the round by seat, from 1. Unless the rules have given them, it is nil for a zero-sum round without
// teams or resignations, whose events must stay those of earlier cluster levels, and at an open table, whose players have not played
// the same hands.
func (rs *results) places() []uint32 {
	if rs.fixedPlaces != nil || rs.roster != nil {
		return rs.fixedPlaces
	}
	if rs.scoring == "" && rs.seats.resignations() == 0 && rs.seats[0].team == 0 {
		return nil
	}
	return rs.allPlaces()
}

// allPlaces is like places, but never returns nil for a round with seats.
func (rs *results) allPlaces() []uint32 {
	if rs.fixedPlaces != nil {
		return rs.fixedPlaces
	}
	return convert[uint32](rs.standing().Places())
}

// convert converts a slice to another integer type. The values must fit.
func convert[To, From int | int64 | uint32](from []From) (to []To) {
	for _, n := range from {
		to = append(to, To(n))
	}
	return to
}

// participation is how a player has taken part in the round, for its result. It stays empty without policy.JudgesQuitters.
type participation struct {
	moves     store.MoveCount
	forfeited bool                 // the player has quit by forfeiting the last hand; see quitters.go
	defeated  bool                 // the round has ended because a player of the seat's side has quit
	rating    *wirepb.RatingChange // set once the last hand of a rated round is settled; never modified
	conduct
}

func loadParticipation(m *tablepb.Seat) participation {
	r := m.GetResult()
	moves := store.MoveCount{Own: r.GetMoves(), Auto: r.GetAutoMoves()}
	return participation{moves, r.GetForfeited(), m.GetDefeated(), r.GetRating(), loadConduct(m.GetConduct())}
}

// save is the inverse of loadParticipation.
func (p participation) save(m *tablepb.Seat) {
	if p != (participation{}) {
		m.Result, m.Defeated, m.Conduct = p.result(), p.defeated, p.message()
	}
}

func (p participation) result() *wirepb.SeatResult {
	return &wirepb.SeatResult{Forfeited: p.forfeited, Moves: p.moves.Own, AutoMoves: p.moves.Auto, Rating: p.rating}
}

// countsPrompt reports whether the answer to a seat's open prompt is counted. The number of secret prompts would reveal hidden state.
func (rs *results) countsPrompt(s *seat) bool {
	return rs.policy.JudgesQuitters && !s.Bot && !s.Prompt.Secret
}

// countAutoMove counts a prompt that the table has answered for a player, unless that is a forfeit. A script has yet to react, so
// the policy must tell.
func (rs *results) countAutoMove(s *seat, h game.Hand) {
	if !rs.countsPrompt(s) {
		return
	}
	result, _ := h.Result()
	outOfTime := rs.policy.Late == tablepb.Clock_LATE_FORFEIT && !s.Auto
	forfeits := result.TimedOut || outOfTime || rs.policy.AutoPlayWaits || s.Prompt.Forfeits
	if !forfeits {
		s.part.moves.Auto++
	}
}

// noteRatings keeps the ratings that the settlement of the last hand has computed.
func (rs *results) noteRatings(ratings []*wirepb.RatingChange) {
	if !rs.policy.JudgesQuitters || len(ratings) != len(rs.seats) {
		return
	}
	for i, s := range rs.seats {
		if !s.Bot {
			s.part.rating = ratings[i]
		}
	}
}

// seatResults returns the seats' part of the round's result.
func (rs *results) seatResults() (all []*wirepb.SeatResult) {
	if !rs.policy.JudgesQuitters {
		return nil
	}
	for _, s := range rs.seats {
		r := s.part.result()
		r.Resigned, r.Forfeited = s.Resigned != 0, s.quitsOnTime() && !rs.voided
		all = append(all, r)
	}
	return all
}

// moveCounts returns the moves by seat, or nil if the table does not count them.
func (rs *results) moveCounts() (all []store.MoveCount) {
	if !rs.policy.JudgesQuitters {
		return nil
	}
	for _, s := range rs.seats {
		all = append(all, s.part.moves)
	}
	return all
}

// The values of wirepb.RoundEnded.unrated_reason.
const (
	unratedQueue = "queue"
	unratedBots  = "bots"
	unratedIdle  = "idle"

	unratedLoadTest = "load_test"
)

// unratedReason returns why the table, and not its game, keeps the round out of the ratings, or "". Rooms, open tables and untimed
// tables give no reason.
func (rs *results) unratedReason() string {
	switch {
	case !rs.policy.FairResults, rs.policy.Untimed, rs.roster != nil:
		return ""
	case rs.policy.Unrated && rs.queue == privateQueue:
		return ""
	case rs.policy.Unrated:
		return unratedQueue
	case rs.policy.UnratedBots && rs.HasBots():
		return unratedBots
	case rs.Over() && !rs.voided && rs.uncontested():
		return unratedIdle
	}
	return ""
}

// shownUnratedReason is the reason that the players are told. The settlement recognizes a load test by itself.
func (rs *results) shownUnratedReason() string {
	r := store.HandResult{Queue: rs.queue}
	for _, s := range rs.seats {
		r.Players, r.Names = append(r.Players, s.player), append(r.Names, s.name)
	}
	if rs.policy.OwnPlay && !r.Counts() {
		return unratedLoadTest
	}
	return rs.unratedReason()
}

// showsUnrated reports whether the players are told that the round is unrated, by the game's decision or the table's.
func (rs *results) showsUnrated() bool { return rs.unrated || rs.shownUnratedReason() != "" }

// uncontested reports whether no player has moved and all seats share one place. A round with a quitter is contested, whatever the
// rules say, because quitting after a look at the deal would otherwise be free. Without policy.OwnPlay, all may quit together.
func (rs *results) uncontested() bool {
	apart := func(s *seat) bool {
		return s.Resigned != rs.seats[0].Resigned || s.forfeited() != rs.seats[0].forfeited()
	}
	return !rs.answered && slices.Max(rs.allPlaces()) == 1 && !slices.ContainsFunc(rs.seats, apart) && !rs.staysRated()
}

// staysRated reports whether the round has a quitter, which must not escape through an unrated round.
func (rs *results) staysRated() bool {
	return rs.policy.OwnPlay && slices.ContainsFunc(rs.seats, (*seat).quitter)
}

// addQuitters adds the quitters and the defeated sides to the result of a round's last hand, and the places by which the other seats
// are rated.
func (rs *results) addQuitters(r *store.HandResult) {
	if !rs.policy.FairResults || !slices.ContainsFunc(rs.seats, (*seat).quitter) {
		return
	}
	r.SidePlaces = rs.placesBySide()
	for i, s := range rs.seats {
		if s.Resigned != 0 {
			r.Resigned = append(r.Resigned, i)
		}
		if s.quitsOnTime() {
			r.Forfeited = append(r.Forfeited, i)
		}
		defeated := s.part.defeated || rs.losesWithQuitter(i)
		if rs.policy.OwnPlay {
			r.SidePlaces[i] = int(s.part.place)
		} else if defeated {
			r.SidePlaces[i] = len(rs.seats) + 1
		}
		if defeated {
			r.Defeated = append(r.Defeated, i)
		}
	}
}
