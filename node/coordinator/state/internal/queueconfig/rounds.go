package queueconfig

import (
	"fmt"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// A queue's mode may have open tables, or rounds that the rules end. Both can have more than MaxHands hands. Like a mode's seats,
// this follows from its game when the queues are set.

// declared is the part of a game.Policy that decides about a mode's rounds.
type declared struct {
	needsRounds, openSeats, endsRound, teams, audiences bool
	// defaultHands means that Mode.Hands comes from the game, and not from the operator.
	defaultHands bool
}

func declaredBy(p *game.Policy) declared {
	if p == nil {
		return declared{defaultHands: true}
	}
	return declared{policy.NeedsRounds(p), p.OpenSeats, p.EndsRound, len(p.Teams) > 0, p.Audiences, true}
}

// closedBy names a setting of the queue that is incompatible with open tables, or returns "".
func (q Queue) closedBy() (setting string) {
	switch {
	case q.Timers.Correspondence:
		return "correspondence"
	case q.Alone:
		return "alone"
	case slices.ContainsFunc(q.Stakes, func(stake uint32) bool { return stake != 1 }):
		return "stakes other than [1]"
	}
	return ""
}

// asksOpen reports whether the queue itself sets open_seats.
func (q Queue) asksOpen() bool { return q.Timers.OpenSeats != nil && *q.Timers.OpenSeats }

// opens reports whether a mode's tables are open. The queue's settings override the game's declaration.
func (q Queue) opens(m Mode) bool {
	if q.Timers.OpenSeats != nil {
		return *q.Timers.OpenSeats
	}
	return m.declared.openSeats && q.closedBy() == ""
}

func (q Queue) mostHands(m Mode) uint32 {
	return policy.MostHands(&game.Policy{EndsRound: m.declared.endsRound}, q.opens(m))
}

// longestRound returns the most hands that any mode can play.
func (q Queue) longestRound() uint32 {
	most := uint32(MaxHands)
	for _, m := range q.Modes {
		most = max(most, q.mostHands(m))
	}
	return most
}

// withOpenHands returns the modes, with the default length of a round for those that are open.
func (q Queue) withOpenHands() []Mode {
	modes := slices.Clone(q.Modes)
	for i, m := range modes {
		unset := m.Hands == 0 && len(q.Hands) == 0
		if isDefault := m.declared.defaultHands || unset; isDefault && q.opens(m) {
			modes[i].Hands = policy.DefaultHands(nil, true)
		}
	}
	return modes
}

// roundsProblem validates the settings for open tables and round lengths, for Queue.problem.
func (q Queue) roundsProblem() (field, text string) {
	if setting := q.closedBy(); setting != "" && q.asksOpen() {
		return ".open_seats", "not allowed with " + setting
	}
	if q.Timers.CloseAfter != 0 && !slices.ContainsFunc(q.Modes, q.opens) {
		return ".close_after", "only open tables close; set open_seats"
	}
	for i, m := range q.Modes {
		at, most := fmt.Sprintf(".modes[%d]", i), q.mostHands(m)
		switch {
		case m.declared.teams && q.opens(m):
			return at + ".game", fmt.Sprintf("%q has teams, so its queue cannot have open_seats", m.Game)
		case m.Hands > most:
			return at + ".hands", fmt.Sprintf("%d: %q plays at most %d hands", m.Hands, m.Game, most)
		case m.Hands == 0 && first(q.Hands) > most:
			return at + ".hands", fmt.Sprintf("required, because %q plays at most %d hands and the queue's default is %d", m.Game, most, q.Hands[0])
		}
	}
	return "", ""
}

// handsAt returns the queue's numbers of hands that a cluster level can play.
func (q Queue) handsAt(level uint32) []uint32 {
	if versions.Rounds.At(level) {
		return q.Hands
	}
	return slices.DeleteFunc(slices.Clone(q.Hands), func(hands uint32) bool { return hands > MaxHands })
}

// OffersHands reports whether a mode of a queue, from level 2 on, plays rounds of this length. A mode's default above MaxHands need not
// be among the queue's choices, because the queue's other modes share those.
func OffersHands(q *coordpb.Queue, m *coordpb.Mode, hands uint32) bool {
	switch {
	case hands <= MaxHands:
	case OpenEnded(m):
		return hands == m.GetHands() || slices.Contains(q.GetHands(), hands)
	case slices.ContainsFunc(q.GetModes(), OpenEnded):
		return false
	}
	return slices.Contains(q.GetHands(), hands)
}

// OpenEnded reports whether a mode's rounds can have more than MaxHands hands.
func OpenEnded(m *coordpb.Mode) bool { return m.GetOpen() || m.GetEndsRound() }
