package state

import (
	"bytes"
	"cmp"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/policy"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An invitation counts against no limit of its recipient, and does not pin that player. Only a seat that a player has accepted does.
const (
	// Limits of the invitations to one player from one source: a player, or the strangers at one address.
	maxInvitations = 3  // that wait
	maxUnanswered  = 10 // that wait, or have ended without a match within closedLastsMs

	// Limits of the invitations that wait for one player. They are separate, so strangers cannot crowd out friends.
	maxFromStrangers = 16
	maxFromKnown     = 32

	// Waiting challenges may have these fractions of the limits on matches.
	originShare, clusterShare = 10, 5

	maxRatedChallenges = 1000 // of Queue.RatedChallenges
)

func challengesFull(format string, args ...any) error {
	return game.Errorf(wirepb.Code_CHALLENGES_FULL, format, args...)
}

// refuseInvitation applies the limits of a recipient. They are the same for a hidden seat, so a refusal does not reveal a block.
func (s *State) refuseInvitation(from, to *coordpb.ChallengeSeat) error {
	var invitations, unanswered, listed int
	for _, id := range s.challenges.invited[game.PlayerID(to.Player)] {
		c := s.challenges.byID[id]
		sender, seat := c.Seats[0], challengeSeat(c, game.PlayerID(to.Player))
		pending := waiting(c) && !seat.Accepted
		if pending && !seat.Hidden && seat.Known == to.Known {
			listed++
		}
		strangersAtOneAddress := !to.Known && !seat.Known && from.Origin != 0 && sender.Origin == from.Origin
		if sender.Player != from.Player && !strangersAtOneAddress {
			continue
		}
		if pending {
			invitations++
		}
		if !accepted(c) {
			unanswered++
		}
	}
	most := maxFromStrangers
	if to.Known {
		most = maxFromKnown
	}
	switch {
	case invitations >= maxInvitations:
		return challengesFull("%d challenges from you or your address already wait for player %d", maxInvitations, to.Player)
	case unanswered >= maxUnanswered:
		return challengesFull("player %d has had %d challenges from you or your address without a match; retry tomorrow", to.Player, maxUnanswered)
	case listed >= most:
		return challengesFull("too many challenges wait for player %d", to.Player)
	}
	return nil
}

// refuseWaiting applies the limits of the challenger's address and of the cluster.
func (s *State) refuseWaiting(challenger *player) error {
	reached := func(used int, matches uint32, share int) bool {
		return matches != 0 && used >= max(1, int(matches)/share)
	}
	switch b := &s.challenges; {
	case challenger.origin != 0 && reached(b.originWeight[challenger.origin], s.settings.GetMaxOriginMatches(), originShare):
		return challengesFull("too many challenges from your address wait")
	case reached(b.weight, s.settings.GetMaxMatches(), clusterShare):
		return challengesFull("too many challenges wait on this server")
	}
	return nil
}

// refuseAcceptance says why a player cannot take a seat. c is the challenge as it would be afterwards.
func (s *State) refuseAcceptance(c *coordpb.Challenge, p *player, a *coordpb.ChallengeAct) error {
	if partyOf(a, uint64(p.id)).GetGone() {
		return game.Errorf(wirepb.Code_LOGGED_OUT, "this player is banned or deleted")
	}
	if !s.playable(c.Play.GetGame()) {
		return game.Errorf(wirepb.Code_RULES_INVALID, "not every node has the game %s", c.Play.GetGame())
	}
	if err := s.refuseRated(c, a); err != nil {
		return err
	}
	switch code := s.refuseSeats([]*coordpb.MatchSeat{{Player: uint64(p.id), Origin: p.origin}}); code {
	case wirepb.Code_OK:
		return nil
	case wirepb.Code_MATCHES_FULL:
		return game.Errorf(code, "you already have %d correspondence matches, tickets and challenges", game.MaxMatches)
	default:
		return &game.Error{Code: code}
	}
}

// refuseRated says why a rated challenge is not allowed now.
func (s *State) refuseRated(c *coordpb.Challenge, a *coordpb.ChallengeAct) error {
	if !c.Rated {
		return nil
	}
	most := int(s.queueSettings(c.Queue).GetRatedChallenges())
	offered, code := s.MatchPlay(c.Queue, c.Mode, c.Play.GetHands())
	seats := uint32(len(c.Seats))
	switch {
	case most == 0:
		return game.Errorf(wirepb.Code_RULES_INVALID, "a rated challenge must name a queue that allows rated challenges")
	case code != wirepb.Code_OK || !sameTerms(offered, c.Play):
		return game.Errorf(wirepb.Code_RULES_INVALID, "queue %q no longer has the settings of this rated challenge", c.Queue)
	case seats != c.Play.GetSeats() || seats < cmp.Or(offered.MinSeats, offered.Seats) || seats > offered.Seats:
		return game.Errorf(wirepb.Code_RULES_INVALID, "a rated challenge needs a player for every seat of its queue")
	}
	players := challengePlayers(c)
	for _, id := range players {
		party := partyOf(a, id)
		if !party.GetAccount() {
			return game.Errorf(wirepb.Code_NO_ACCOUNT, "a rated challenge needs accounts, and player %d is a guest", id)
		}
		if s.keepsOut(c.Queue, &player{name: party.Name}) {
			return game.Errorf(wirepb.Code_RULES_INVALID, "queue %q is not open to bots", c.Queue)
		}
	}
	for _, pair := range pairsOf(c.Queue, players) {
		if s.challenges.ratedPairs[pair] >= most {
			return challengesFull("players %d and %d have reached the limit of %d rated challenges in 7 days", pair.low, pair.high, most)
		}
	}
	if len(s.challenges.ratedPairs) >= maxRatedPairs {
		return challengesFull("this server has reached its limit of rated challenges")
	}
	return nil
}

// sameTerms reports whether two matches have the same game, rules and times.
func sameTerms(a, b *coordpb.RoomPlay) bool {
	times := func(play *coordpb.RoomPlay) [3]uint32 {
		t := play.GetTimers()
		return [3]uint32{policy.MatchTurn(t), t.GetReserveMs(), t.GetIncrementMs()}
	}
	return a.GetGame() == b.GetGame() && bytes.Equal(a.GetRules(), b.GetRules()) && times(a) == times(b)
}

// MatchPlay returns what a correspondence queue plays, with its name and the defaults of mode and hands filled in.
func (s *State) MatchPlay(queue, mode string, hands uint32) (*coordpb.RoomPlay, game.Code) {
	key, code := s.keyOfKind(&coordpb.Join{Queue: queue, Mode: mode, Hands: hands}, true)
	if code != wirepb.Code_OK {
		return nil, code
	}
	play := s.queuePlay(key.modeKey)
	play.Queue, play.Mode, play.Hands = key.name, key.mode, key.hands
	return play, wirepb.Code_OK
}
