package state

import (
	"cmp"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/origin"
)

// Limits on the lengths of the lists in a linkpb.ChallengesReply.
const maxListedChallenges, maxListedNetworks = 100, 10

// selectChallenges returns the waiting challenges that meet an operator's filter, oldest first.
func (s *State) selectChallenges(f *linkpb.ChallengeFilter) []*coordpb.Challenge {
	differs := func(wanted, actual uint64) bool { return wanted != 0 && wanted != actual }
	return slices.DeleteFunc(s.challenges.AllWaiting(), func(c *coordpb.Challenge) bool {
		from := c.Seats[0]
		return differs(f.GetId(), c.Id) || differs(f.GetChallenger(), from.Player) || differs(f.GetNetwork(), origin.Site(from.Origin))
	})
}

// ListChallenges describes waiting challenges for an operator.
func (s *State) ListChallenges(f *linkpb.ChallengeFilter) *linkpb.ChallengesReply {
	selected := s.selectChallenges(f)
	out := &linkpb.ChallengesReply{Total: uint32(len(selected))}
	networks := make(map[uint64]*linkpb.ChallengesReply_Network)
	for _, c := range slices.Backward(selected) {
		site := origin.Site(c.Seats[0].Origin)
		if networks[site] == nil {
			networks[site] = &linkpb.ChallengesReply_Network{Network: site}
			out.Networks = append(out.Networks, networks[site])
		}
		networks[site].Challenges++
		if len(out.Challenges) < maxListedChallenges {
			shown := s.ShowChallenge(c.Id, 0)
			shown.Play.Rules = nil
			out.Challenges = append(out.Challenges, shown)
		}
	}
	slices.SortStableFunc(out.Networks, func(a, b *linkpb.ChallengesReply_Network) int { return cmp.Compare(b.Challenges, a.Challenges) })
	out.Networks = out.Networks[:min(len(out.Networks), maxListedNetworks)]
	return out
}

// withdrawChallenges applies an operator's order, and returns the number of challenges that it has ended.
func (s *State) withdrawChallenges(m *coordpb.WithdrawChallenges, e *Effects) int {
	selected := s.selectChallenges(m.GetFilter())
	for _, c := range selected {
		s.closeChallenge(c, challenges.Outcome{Stage: coordpb.Challenge_WITHDRAWN, UnixMs: m.GetUnixMs()}, e)
	}
	s.players.Evict()
	return len(selected)
}

// Withdrawn returns the number of challenges that a WithdrawChallenges has ended.
func (r Result) Withdrawn() uint32 { return uint32(r.Ticket) }
