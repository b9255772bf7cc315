package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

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
func (t *Table) countsPrompt(s *seat) bool {
	return t.policy.JudgesQuitters && !s.Bot && !s.Prompt.Secret
}

// countAutoMove counts a prompt that the table has answered for a player, unless that is a forfeit. A script has yet to react, so
// the policy must tell.
func (t *Table) countAutoMove(s *seat) {
	if !t.countsPrompt(s) {
		return
	}
	result, _ := t.play.Result()
	outOfTime := t.policy.Late == tablepb.Clock_LATE_FORFEIT && !s.Auto
	forfeits := result.TimedOut || outOfTime || t.policy.AutoPlayWaits || s.Prompt.Forfeits
	if !forfeits {
		s.part.moves.Auto++
	}
}

// noteRatings keeps the ratings that the settlement of the last hand has computed.
func (t *Table) noteRatings(ratings []*wirepb.RatingChange) {
	if !t.policy.JudgesQuitters || len(ratings) != len(t.seats) {
		return
	}
	for i, s := range t.seats {
		if !s.Bot {
			s.part.rating = ratings[i]
		}
	}
}

// seatResults returns the seats' part of the round's result.
func (t *Table) seatResults() (all []*wirepb.SeatResult) {
	if !t.policy.JudgesQuitters {
		return nil
	}
	for _, s := range t.seats {
		r := s.part.result()
		r.Resigned, r.Forfeited = s.Resigned != 0, s.quitsOnTime() && !t.voided
		all = append(all, r)
	}
	return all
}

// moveCounts returns the moves by seat, or nil if the table does not count them.
func (t *Table) moveCounts() (all []store.MoveCount) {
	if !t.policy.JudgesQuitters {
		return nil
	}
	for _, s := range t.seats {
		all = append(all, s.part.moves)
	}
	return all
}
