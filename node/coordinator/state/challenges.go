package state

import (
	"cmp"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/records"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

var errChallengeGone = game.Errorf(wirepb.Code_CHALLENGE_GONE, "the challenge has ended, or has no seat for you")

// challengeAct applies a player's command about a challenge. Result.Challenge returns the challenge's id.
func (s *State) challengeAct(a *coordpb.ChallengeAct, e *Effects) Result {
	if !s.env.Allows(versions.Challenges) {
		return Result{Code: wirepb.Code_LEVEL_LOW}
	}
	defer s.players.Evict()
	s.expireChallenges(a.GetUnixMs(), e)
	for _, party := range a.GetParties() {
		if party.GetGone() { // a ban may have reached the database although revoking the player's logins has failed
			s.leaveChallenges(game.PlayerID(party.Player), e)
		}
	}
	p, code := s.players.Sender(a)
	if code != wirepb.Code_OK {
		return Result{Code: code}
	}
	if a.GetAnswer() == coordpb.ChallengeAct_DISMISS {
		s.challenges.Dismiss(p.ID, a.GetId())
		return Result{}
	}
	act := s.answerChallenge
	if a.GetSend() != nil {
		act = s.sendChallenge
	}
	id, err := act(p, a, e)
	if refusal, ok := errors.AsType[*game.Error](err); ok {
		return Result{Code: refusal.Code, Detail: refusal.Detail}
	}
	return Result{Ticket: id}
}

// challengeUpkeep drops the webhook events that the leader has saved, and expires old challenges.
func (s *State) challengeUpkeep(u *coordpb.ChallengeUpkeep, e *Effects) {
	s.challenges.EventsSaved(u.GetSaved())
	s.expireChallenges(u.GetUnixMs(), e)
	s.players.Evict()
}

func (s *State) expireChallenges(unixMs uint64, e *Effects) {
	s.challenges.Expire(unixMs, func(c *coordpb.Challenge) {
		s.closeChallenge(c, challenges.Outcome{Stage: coordpb.Challenge_EXPIRED, UnixMs: unixMs}, e)
	})
}

// partyOf returns what the leader has looked up about a player, or nil.
func partyOf(a *coordpb.ChallengeAct, player uint64) *coordpb.ChallengeParty {
	return records.Find(a.GetParties(), func(party *coordpb.ChallengeParty) bool { return party.GetPlayer() == player })
}

// sendChallenge creates a challenge, at most once per key. A rematch that another player has already asked for is accepted instead.
func (s *State) sendChallenge(p *players.Player, a *coordpb.ChallengeAct, e *Effects) (id uint64, err error) {
	for _, k := range p.Keys() {
		if k.GetKey() == a.GetKey() && k.GetChallenge() != 0 {
			return k.GetChallenge(), nil
		}
	}
	if first := s.challenges.RematchOf(a.GetSend().GetRematch()); first != nil {
		id, err = first.Id, s.acceptChallenge(p, first, a, e)
	} else {
		id, err = s.createChallenge(p, a, e)
	}
	if err == nil {
		p.AddKey(&coordpb.MatchKey{Key: a.GetKey(), Challenge: id})
	}
	return id, err
}

func (s *State) createChallenge(p *players.Player, a *coordpb.ChallengeAct, e *Effects) (id uint64, err error) {
	c := proto.CloneOf(a.GetSend())
	if len(c.Seats) == 0 || c.Seats[0].Player != uint64(p.ID) || len(c.Seats) > int(c.GetPlay().GetSeats()) || s.challenges.HasLink(c.Link) {
		return 0, game.Errorf(wirepb.Code_BAD_REQUEST, "invalid challenge")
	}
	c.Stage, c.ChangedUnixMs, c.ExpiresUnixMs = coordpb.Challenge_WAITING, a.GetUnixMs(), a.GetUnixMs()+challenges.LastsMs
	for i, seat := range c.Seats {
		c.Seats[i] = &coordpb.ChallengeSeat{Player: seat.Player, Chosen: seat.Chosen}
	}
	takeSeat(c.Seats[0], p, a)
	for _, seat := range c.Seats[1:] {
		if seat.Player == 0 {
			continue
		}
		if err := s.invite(c, seat, partyOf(a, seat.Player)); err != nil {
			return 0, err
		}
	}
	if c.Rematch != 0 && s.refuseRated(c, a) != nil {
		c.Rated = false
	}
	if err := cmp.Or(s.refuseAcceptance(c, p, a), s.challenges.CheckWaiting(p.Origin(), s.networks(p.Origin()), s.config.Settings())); err != nil {
		return 0, err
	}
	c.Id = s.nextID()
	s.challenges.Create(c)
	s.repin(nil, c)
	s.players.Touch(p)
	s.notifyChallenge(c, wirepb.ChallengeChanged_RECEIVED, p.ID, e)
	if len(c.Seats) == 1 { // a rematch against bots
		s.startChallenge(c)
	}
	return c.Id, nil
}

func takeSeat(seat *coordpb.ChallengeSeat, p *players.Player, a *coordpb.ChallengeAct) {
	seat.Player, seat.Name, seat.Origin, seat.Rating = uint64(p.ID), p.Name, p.Origin(), partyOf(a, uint64(p.ID)).GetRating()
	seat.Accepted, seat.Hidden = true, false
}

// invite completes the seat of a named player in a new challenge, or says why the player cannot be challenged.
func (s *State) invite(c *coordpb.Challenge, seat *coordpb.ChallengeSeat, party *coordpb.ChallengeParty) error {
	id := game.PlayerID(seat.Player)
	known := s.players.Get(id)
	loggedOutGuest := known != nil && known.Revoked() && !party.GetAccount()
	switch {
	case challenges.Seat(c, id) != seat:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "player %d would have two seats", seat.Player)
	case party.GetName() == "", party.GetGone(), loggedOutGuest, s.players.Banned(id):
		return game.Errorf(wirepb.Code_NOT_FOUND, "player %d is unknown, or can no longer play", seat.Player)
	case party.GetBlocked():
		return game.Errorf(wirepb.Code_BAD_REQUEST, "you have blocked player %d", seat.Player)
	}
	seat.Name, seat.Rating = party.Name, party.Rating
	seat.Named, seat.Known, seat.Hidden = true, party.Friend || c.Rematch != 0, party.Blocks
	return s.challenges.CheckInvitation(c, seat, s.networks(c.Seats[0].Origin))
}

// answerChallenge accepts, declines or withdraws a challenge.
func (s *State) answerChallenge(p *players.Player, a *coordpb.ChallengeAct, e *Effects) (id uint64, err error) {
	c := s.challenges.Find(p.ID, a.GetId(), a.GetLink())
	switch {
	case c == nil:
		return 0, errChallengeGone
	case a.GetAnswer() == coordpb.ChallengeAct_ACCEPT:
		return c.Id, s.acceptChallenge(p, c, a, e)
	case a.GetAnswer() == coordpb.ChallengeAct_WITHDRAW && c.Seats[0].Player != uint64(p.ID):
		return 0, game.Errorf(wirepb.Code_BAD_REQUEST, "only the challenger can withdraw a challenge; decline it instead")
	case challenges.Waiting(c):
		s.leaveChallenge(c, p.ID, a.GetUnixMs(), e)
	}
	return c.Id, nil
}

// acceptChallenge gives a player the seat that names that player, or a free one. A repeated acceptance has no effect.
func (s *State) acceptChallenge(p *players.Player, c *coordpb.Challenge, a *coordpb.ChallengeAct, e *Effects) error {
	own := challenges.Seat(c, p.ID)
	switch {
	case !challenges.Waiting(c) && !challenges.Accepted(c):
		return errChallengeGone
	case own.GetAccepted():
		return nil
	case own == nil && challenges.Seat(c, 0) == nil:
		return errChallengeGone
	}
	if err := s.checkBlocks(p, c, a, e); err != nil {
		return err
	}
	next := proto.CloneOf(c)
	next.ChangedUnixMs = a.GetUnixMs()
	takeSeat(cmp.Or(challenges.Seat(next, p.ID), challenges.Seat(next, 0)), p, a)
	for _, seat := range next.Seats {
		seat.Rating = cmp.Or(partyOf(a, seat.Player).GetRating(), seat.Rating)
	}
	if err := s.refuseAcceptance(next, p, a); err != nil {
		return err
	}
	s.challenges.Replace(c, next)
	s.repin(c, next)
	s.notifyChallenge(next, wirepb.ChallengeChanged_ACCEPTED, p.ID, e)
	if !slices.ContainsFunc(next.Seats, func(seat *coordpb.ChallengeSeat) bool { return !seat.Accepted }) {
		s.startChallenge(next)
	}
	return nil
}

// checkBlocks refuses a player that has blocked another player of a challenge, or was blocked by one. If the challenge names the
// player, it can never start, and ends. One that is hidden from the player stays, because its end would reveal the block.
func (s *State) checkBlocks(p *players.Player, c *coordpb.Challenge, a *coordpb.ChallengeAct, e *Effects) error {
	for _, id := range challenges.Players(c) {
		party := partyOf(a, id)
		if party == nil {
			return game.Errorf(wirepb.Code_BUSY, "another player has just taken a seat; retry")
		}
		if !party.Blocks && !party.Blocked {
			continue
		}
		end, err := challenges.Outcome{Stage: coordpb.Challenge_WITHDRAWN, UnixMs: a.GetUnixMs()}, errChallengeGone
		if party.Blocked {
			end.Stage, end.By = coordpb.Challenge_DECLINED, p.ID
			err = game.Errorf(wirepb.Code_CHALLENGE_GONE, "you have blocked a player of this challenge")
		}
		own := challenges.Seat(c, p.ID)
		hidden := own.GetHidden() && s.env.Allows(versions.Returns)
		if own != nil && !hidden {
			s.closeChallenge(c, end, e)
		}
		return err
	}
	return nil
}

// block applies a new block to the challenges of both players. To the blocked one, it looks as if the other had not answered yet,
// or had withdrawn or declined.
func (s *State) block(b *coordpb.Block, e *Effects) {
	id, other := game.PlayerID(b.GetPlayer()), game.PlayerID(b.GetOther())
	for _, c := range s.challengesOf(id) {
		switch {
		case challenges.Seat(c, other) == nil:
		case challenges.Seat(c, id).Accepted:
			s.leaveChallenge(c, id, b.GetUnixMs(), e)
		default:
			s.challenges.Hide(id, c)
		}
	}
	for _, ended := range slices.Clone(s.challenges.Unseen(id)) {
		if challenges.Seat(s.challenges.Get(ended), other) != nil {
			s.challenges.Dismiss(id, ended)
		}
	}
	s.players.Evict()
}

// refuseAcceptance says why a player cannot take a seat. c is the challenge as it would be afterwards.
func (s *State) refuseAcceptance(c *coordpb.Challenge, p *players.Player, a *coordpb.ChallengeAct) error {
	if partyOf(a, uint64(p.ID)).GetGone() {
		return game.Errorf(wirepb.Code_LOGGED_OUT, "this player is banned or deleted")
	}
	if !s.topology.Playable(c.Play.GetGame()) {
		return game.Errorf(wirepb.Code_RULES_INVALID, "not every node has the game %s", c.Play.GetGame())
	}
	if err := s.refuseRated(c, a); err != nil {
		return err
	}
	switch code := s.checkMatchLimits([]*coordpb.MatchSeat{{Player: uint64(p.ID), Origin: p.Origin()}}); code {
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
	most := int(s.config.Queue(c.Queue).GetRatedChallenges())
	offered, code := s.MatchPlay(c.Queue, c.Mode, c.Play.GetHands())
	seats := uint32(len(c.Seats))
	switch {
	case most == 0:
		return game.Errorf(wirepb.Code_RULES_INVALID, "a rated challenge must name a queue that allows rated challenges")
	case code != wirepb.Code_OK || !challenges.SameTerms(offered, c.Play):
		return game.Errorf(wirepb.Code_RULES_INVALID, "queue %q no longer has the settings of this rated challenge", c.Queue)
	case seats != c.Play.GetSeats() || seats < cmp.Or(offered.MinSeats, offered.Seats) || seats > offered.Seats:
		return game.Errorf(wirepb.Code_RULES_INVALID, "a rated challenge needs a player for every seat of its queue")
	}
	for _, id := range challenges.Players(c) {
		party := partyOf(a, id)
		if !party.GetAccount() {
			return game.Errorf(wirepb.Code_NO_ACCOUNT, "a rated challenge needs accounts, and player %d is a guest", id)
		}
		if s.config.ExcludesBot(c.Queue, party.Name) {
			return game.Errorf(wirepb.Code_RULES_INVALID, "queue %q is not open to bots", c.Queue)
		}
	}
	return s.challenges.CheckRated(c, most)
}

// startChallenge turns a challenge that all seats have accepted into a ticket.
func (s *State) startChallenge(c *coordpb.Challenge) {
	s.addMatchTicket(challengeTicket(c)) // add the ticket first, so that the players never count as idle and cannot be evicted
	s.repin(c, s.challenges.Start(c))
}

func challengeTicket(c *coordpb.Challenge) *tickets.Ticket {
	t := tickets.Private(c.Play)
	t.ID, t.JoinedMs = c.Id, c.ChangedUnixMs
	for _, seat := range c.Seats {
		t.AddSeat(&coordpb.MatchSeat{Player: seat.Player, Origin: seat.Origin, Rating: seat.Rating, Chosen: seat.Chosen})
	}
	return t
}

// leaveChallenge takes a player out of a waiting challenge. That ends the challenge, unless the player joined through its invitation
// link, in which case the seat becomes free again.
func (s *State) leaveChallenge(c *coordpb.Challenge, id game.PlayerID, unixMs uint64, e *Effects) {
	switch seat := challenges.Seat(c, id); {
	case seat == nil:
	case seat == c.Seats[0]:
		s.closeChallenge(c, challenges.Outcome{Stage: coordpb.Challenge_WITHDRAWN, By: id, UnixMs: unixMs}, e)
	case seat.Named:
		s.closeChallenge(c, challenges.Outcome{Stage: coordpb.Challenge_DECLINED, By: id, UnixMs: unixMs}, e)
	default:
		s.notifyChallenge(c, wirepb.ChallengeChanged_DECLINED, id, e)
		next := proto.CloneOf(c)
		challenges.Seat(next, id).Reset()
		s.challenges.Replace(c, next)
		s.repin(c, next)
	}
}

// leaveChallenges takes a player that cannot return out of all waiting challenges. It may forget the player.
func (s *State) leaveChallenges(id game.PlayerID, e *Effects) {
	all := s.challengesOf(id)
	for _, c := range all {
		s.leaveChallenge(c, id, 0, e)
	}
	if len(all) > 0 {
		s.players.Evict()
	}
}

var outcomeNotices = map[coordpb.Challenge_Stage]wirepb.ChallengeChanged_Kind{
	coordpb.Challenge_DECLINED:  wirepb.ChallengeChanged_DECLINED,
	coordpb.Challenge_WITHDRAWN: wirepb.ChallengeChanged_WITHDRAWN,
	coordpb.Challenge_EXPIRED:   wirepb.ChallengeChanged_EXPIRED,
}

// closeChallenge ends a waiting challenge without a match, and notifies its players.
func (s *State) closeChallenge(c *coordpb.Challenge, end challenges.Outcome, e *Effects) {
	end.Listed = s.env.Allows(versions.Returns)
	s.notifyChallenge(c, outcomeNotices[end.Stage], end.By, e)
	s.repin(c, s.challenges.Close(c, end))
}

// repin updates the players' lists of challenges after a waiting one has been replaced, and touches the players that have accepted
// either version. old is nil for a new record, whose players it does not touch. The caller calls Evict.
func (s *State) repin(old, next *coordpb.Challenge) {
	for _, id := range challenges.Pinned(old) {
		p := s.players.Get(id)
		p.Challenges = records.Without(p.Challenges, old.Id)
	}
	for _, id := range challenges.Pinned(next) {
		p := s.players.Get(id)
		p.Challenges = records.With(p.Challenges, next.Id)
	}
	for i, seat := range old.GetSeats() {
		if seat.Accepted || next.Seats[i].Accepted {
			s.players.TouchAll(game.PlayerID(cmp.Or(seat.Player, next.Seats[i].Player)))
		}
	}
}
