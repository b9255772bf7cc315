package challenges

import (
	"bytes"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An invitation neither counts against its recipient's match limit nor protects that player from eviction. Only an accepted seat does.
const (
	// Limits of the invitations to one player from one source: a player, or the strangers at one address.
	maxInvitations = 3  // invitations that are waiting
	maxUnanswered  = 10 // invitations that are waiting, or have ended without a match within closedLastsMs

	// Limits of the invitations that wait for one player. They are separate, so strangers cannot crowd out friends.
	maxFromStrangers = 16
	maxFromKnown     = 32

	// Waiting challenges are limited to 1/originShare of an address's match limit, and to 1/clusterShare of the cluster's.
	originShare, clusterShare = 10, 5
)

func full(format string, args ...any) error {
	return game.Errorf(wirepb.Code_CHALLENGES_FULL, format, args...)
}

// CheckInvitation applies a recipient's invitation limits to a new challenge from the given networks. They also apply to an invitation
// that is hidden from its recipient, so a refusal does not reveal that the recipient has blocked the sender.
func (b *Book) CheckInvitation(draft *coordpb.Challenge, to *coordpb.ChallengeSeat, networks []origin.Network) error {
	from, byNetwork := draft.Seats[0], make(map[uint64]int)
	var invitations, unanswered, listed int
	for _, id := range b.invited[game.PlayerID(to.Player)] {
		c := b.byID[id]
		sender, seat := c.Seats[0], Seat(c, game.PlayerID(to.Player))
		pending := Waiting(c) && !seat.Accepted
		if pending && !seat.Hidden && seat.Known == to.Known {
			listed++
		}
		if pending && !seat.Known && !to.Known {
			records.CountOrigin(byNetwork, sender.Origin, 1)
		}
		strangersAtOneAddress := !to.Known && !seat.Known && from.Origin != 0 && sender.Origin == from.Origin
		if sender.Player != from.Player && !strangersAtOneAddress {
			continue
		}
		if pending {
			invitations++
		}
		onlyListed := anyUnseen(c) && c.ChangedUnixMs+closedLastsMs <= draft.ChangedUnixMs
		if !Accepted(c) && !onlyListed {
			unanswered++
		}
	}
	most := maxFromStrangers
	if to.Known {
		most = maxFromKnown
	}
	switch {
	case invitations >= maxInvitations:
		return full("%d challenges from you or your address already wait for player %d", maxInvitations, to.Player)
	case unanswered >= maxUnanswered:
		return full("player %d has had %d challenges from you or your address without a match; retry tomorrow", to.Player, maxUnanswered)
	case slices.ContainsFunc(networks, func(n origin.Network) bool { return byNetwork[n.Key] >= n.Share(maxFromStrangers) }):
		return full("too many challenges from your network wait for player %d", to.Player)
	case listed >= most:
		return full("too many challenges wait for player %d", to.Player)
	}
	return nil
}

// CheckWaiting applies the limits of the challenger's address, of its networks and of the cluster.
func (b *Book) CheckWaiting(from uint64, networks []origin.Network, limits *coordpb.Settings) error {
	perAddress, total := fraction(limits.GetMaxOriginMatches(), originShare), fraction(limits.GetMaxMatches(), clusterShare)
	hasShare := func(n origin.Network) bool {
		held := b.originWeight[n.Key]
		return n.Exceeds(held+1, perAddress) || n.Crowds(held, b.weight, total-b.weight)
	}
	switch {
	case from != 0 && perAddress > 0 && b.originWeight[from] >= perAddress:
		return full("too many challenges from your address wait")
	case slices.ContainsFunc(networks, hasShare):
		return full("too many challenges from your network wait")
	case total > 0 && b.weight >= total:
		return full("too many challenges wait on this server")
	}
	return nil
}

// fraction returns the share of challenges in a limit on matches; 0 = there is no limit.
func fraction(matches uint32, share int) int {
	if matches == 0 {
		return 0
	}
	return max(1, int(matches)/share)
}

// CheckRated applies the limit of rated challenges that each pair of a challenge's players may accept, and that of the cluster.
func (b *Book) CheckRated(c *coordpb.Challenge, most int) error {
	for _, pair := range pairsOf(c.Queue, Players(c)) {
		if b.ratedPairs[pair] >= most {
			return full("players %d and %d have reached the limit of %d rated challenges in 7 days", pair.low, pair.high, most)
		}
	}
	if len(b.ratedPairs) >= maxRatedPairs {
		return full("this server has reached its limit of rated challenges")
	}
	return nil
}

// SameTerms reports whether two matches have the same game, rules and times.
func SameTerms(a, b *coordpb.RoomPlay) bool {
	times := func(play *coordpb.RoomPlay) [3]uint32 {
		t := play.GetTimers()
		return [3]uint32{policy.MatchTurn(t), t.GetReserveMs(), t.GetIncrementMs()}
	}
	return a.GetGame() == b.GetGame() && bytes.Equal(a.GetRules(), b.GetRules()) && times(a) == times(b)
}
