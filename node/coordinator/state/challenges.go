package state

import (
	"cmp"
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// A challenge waits until all its seats have accepted. The last acceptance turns it into a private correspondence ticket with the
// same id, which survives refusals and leader changes like any other. The challenge gets its outcome when that ticket ends.

var errChallengeGone = game.Errorf(wirepb.Code_CHALLENGE_GONE, "the challenge has ended, or has no seat for you")

// challengeAct applies a player's call. Result.Ticket is the challenge's id.
func (s *State) challengeAct(a *coordpb.ChallengeAct, e *Effects) Result {
	if !s.allows(versions.Challenges) {
		return Result{Code: wirepb.Code_LEVEL_LOW}
	}
	defer s.forget()
	s.expireChallenges(a.GetUnixMs(), e)
	for _, party := range a.GetParties() {
		if party.GetGone() { // the database may have a ban whose revocation has failed
			s.leaveChallenges(game.PlayerID(party.Player), e)
		}
	}
	p, code := s.session(a.GetPlayer(), a.GetEpoch())
	if code != wirepb.Code_OK {
		return Result{Code: code}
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

// challengeUpkeep applies the leader's own command.
func (s *State) challengeUpkeep(u *coordpb.ChallengeUpkeep, e *Effects) Result {
	s.challenges.events = s.challenges.eventsAfter(u.GetSaved())
	s.expireChallenges(u.GetUnixMs(), e)
	s.forget()
	return Result{}
}

func (s *State) expireChallenges(unixMs uint64, e *Effects) {
	b := &s.challenges
	for len(b.open) > 0 && waiting(b.open[0]) && dueAt(b.open[0]) <= unixMs {
		s.closeChallenge(b.open[0], outcome{stage: coordpb.Challenge_EXPIRED, unixMs: unixMs}, e)
	}
	for len(b.closed) > 0 && dueAt(b.closed[0]) <= unixMs {
		s.removeChallenge(b.closed[0])
	}
	for len(b.rated) > 0 && b.rated[0].GetUnixMs()+ratedPeriodMs <= unixMs {
		b.countRated(b.rated[0], -1)
		b.rated = b.rated[1:]
	}
}

// partyOf returns what the leader has looked up about a player, or nil.
func partyOf(a *coordpb.ChallengeAct, player uint64) *coordpb.ChallengeParty {
	for _, party := range a.GetParties() {
		if party.GetPlayer() == player {
			return party
		}
	}
	return nil
}

// sendChallenge creates a challenge, at most once per key. A rematch that another player has already asked for is accepted instead.
func (s *State) sendChallenge(p *player, a *coordpb.ChallengeAct, e *Effects) (id uint64, err error) {
	for _, k := range p.matchKeys {
		if k.GetKey() == a.GetKey() && k.GetChallenge() != 0 {
			return k.GetChallenge(), nil
		}
	}
	if first := s.challenges.byID[s.challenges.byRematch[a.GetSend().GetRematch()]]; first != nil {
		id, err = first.Id, s.acceptChallenge(p, first, a, e)
	} else {
		id, err = s.createChallenge(p, a, e)
	}
	if err == nil {
		p.remember(&coordpb.MatchKey{Key: a.GetKey(), Challenge: id})
	}
	return id, err
}

func (s *State) createChallenge(p *player, a *coordpb.ChallengeAct, e *Effects) (id uint64, err error) {
	c := proto.CloneOf(a.GetSend())
	if len(c.Seats) == 0 || c.Seats[0].Player != uint64(p.id) || len(c.Seats) > int(c.GetPlay().GetSeats()) || s.challenges.byLink[c.Link] != 0 {
		return 0, game.Errorf(wirepb.Code_BAD_REQUEST, "invalid challenge")
	}
	c.Stage, c.ChangedUnixMs, c.ExpiresUnixMs = coordpb.Challenge_WAITING, a.GetUnixMs(), a.GetUnixMs()+challengeLastsMs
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
	if err := cmp.Or(s.refuseAcceptance(c, p, a), s.refuseWaiting(p)); err != nil {
		return 0, err
	}
	s.lastTicket = s.fresh(s.lastTicket)
	c.Id = s.lastTicket
	s.addChallenge(c)
	s.touch(p)
	s.challenges.addEvent(c, 0)
	s.tellChallenge(c, wirepb.ChallengeChanged_RECEIVED, p.id, e)
	if len(c.Seats) == 1 { // a rematch against bots
		s.startChallenge(c)
	}
	return c.Id, nil
}

func takeSeat(seat *coordpb.ChallengeSeat, p *player, a *coordpb.ChallengeAct) {
	seat.Player, seat.Name, seat.Origin, seat.Rating = uint64(p.id), p.name, p.origin, partyOf(a, uint64(p.id)).GetRating()
	seat.Accepted, seat.Hidden = true, false
}

// invite completes the seat of a named player in a new challenge, or says why the player cannot be challenged.
func (s *State) invite(c *coordpb.Challenge, seat *coordpb.ChallengeSeat, party *coordpb.ChallengeParty) error {
	id := game.PlayerID(seat.Player)
	known := s.players.get(id)
	loggedOutGuest := known != nil && known.revoked && !party.GetAccount()
	switch {
	case challengeSeat(c, id) != seat:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "player %d would have two seats", seat.Player)
	case party.GetName() == "", party.GetGone(), loggedOutGuest, s.revoked.BanEnd(seat.Player) != 0:
		return game.Errorf(wirepb.Code_NOT_FOUND, "player %d is unknown, or can no longer play", seat.Player)
	case party.GetBlocked():
		return game.Errorf(wirepb.Code_BAD_REQUEST, "you have blocked player %d", seat.Player)
	}
	seat.Name, seat.Rating = party.Name, party.Rating
	seat.Named, seat.Known, seat.Hidden = true, party.Friend || c.Rematch != 0, party.Blocks
	return s.refuseInvitation(c.Seats[0], seat)
}

// FindChallenge returns the challenge that a player may see by its id or its link, or nil. The caller must not change it.
func (s *State) FindChallenge(player game.PlayerID, id uint64, link string) *coordpb.Challenge {
	if link != "" {
		id = s.challenges.byLink[link]
	}
	c := s.challenges.byID[id]
	if c == nil {
		return nil
	}
	seat := challengeSeat(c, player)
	member, byLink := seat != nil && !seat.Hidden, link != "" && waiting(c)
	if member || byLink {
		return c
	}
	return nil
}

// answerChallenge accepts, declines or withdraws a challenge.
func (s *State) answerChallenge(p *player, a *coordpb.ChallengeAct, e *Effects) (id uint64, err error) {
	c := s.FindChallenge(p.id, a.GetId(), a.GetLink())
	switch {
	case c == nil:
		return 0, errChallengeGone
	case a.GetAnswer() == coordpb.ChallengeAct_ACCEPT:
		return c.Id, s.acceptChallenge(p, c, a, e)
	case a.GetAnswer() == coordpb.ChallengeAct_WITHDRAW && c.Seats[0].Player != uint64(p.id):
		return 0, game.Errorf(wirepb.Code_BAD_REQUEST, "only the challenger can withdraw a challenge; decline it instead")
	case waiting(c):
		s.leaveChallenge(c, p.id, a.GetUnixMs(), e)
	}
	return c.Id, nil
}

// acceptChallenge gives a player the own seat or a free one. After the player's acceptance it has no effect.
func (s *State) acceptChallenge(p *player, c *coordpb.Challenge, a *coordpb.ChallengeAct, e *Effects) error {
	own := challengeSeat(c, p.id)
	switch {
	case !waiting(c) && !accepted(c):
		return errChallengeGone
	case own.GetAccepted():
		return nil
	case own == nil && challengeSeat(c, 0) == nil:
		return errChallengeGone
	}
	if err := s.checkBlocks(p, c, a, e); err != nil {
		return err
	}
	next := proto.CloneOf(c)
	next.ChangedUnixMs = a.GetUnixMs()
	takeSeat(cmp.Or(challengeSeat(next, p.id), challengeSeat(next, 0)), p, a)
	for _, seat := range next.Seats {
		seat.Rating = cmp.Or(partyOf(a, seat.Player).GetRating(), seat.Rating)
	}
	if err := s.refuseAcceptance(next, p, a); err != nil {
		return err
	}
	s.replaceChallenge(c, next)
	s.tellChallenge(next, wirepb.ChallengeChanged_ACCEPTED, p.id, e)
	if !slices.ContainsFunc(next.Seats, func(seat *coordpb.ChallengeSeat) bool { return !seat.Accepted }) {
		s.startChallenge(next)
	}
	return nil
}

// checkBlocks refuses a player that has blocked another player of a challenge, or was blocked by one. If the challenge names the
// player, it can never start, and ends.
func (s *State) checkBlocks(p *player, c *coordpb.Challenge, a *coordpb.ChallengeAct, e *Effects) error {
	for _, id := range challengePlayers(c) {
		party := partyOf(a, id)
		if party == nil {
			return game.Errorf(wirepb.Code_BUSY, "another player has just taken a seat; retry")
		}
		if !party.Blocks && !party.Blocked {
			continue
		}
		end, err := outcome{stage: coordpb.Challenge_WITHDRAWN, unixMs: a.GetUnixMs()}, errChallengeGone
		if party.Blocked {
			end.stage, end.by = coordpb.Challenge_DECLINED, p.id
			err = game.Errorf(wirepb.Code_CHALLENGE_GONE, "you have blocked a player of this challenge")
		}
		if challengeSeat(c, p.id) != nil {
			s.closeChallenge(c, end, e)
		}
		return err
	}
	return nil
}

// startChallenge turns a challenge that all seats have accepted into a ticket.
func (s *State) startChallenge(c *coordpb.Challenge) {
	t := privateTicket(c.Play)
	t.id, t.joinedMs = c.Id, c.ChangedUnixMs
	for _, seat := range c.Seats {
		t.add(&coordpb.MatchSeat{Player: seat.Player, Origin: seat.Origin, Rating: seat.Rating, Chosen: seat.Chosen})
	}
	s.addTicket(t) // first, so that the players stay pinned
	next := proto.CloneOf(c)
	next.Stage = coordpb.Challenge_STARTING
	s.replaceChallenge(c, next)
	if c.Rated {
		s.challenges.addRated(&coordpb.RatedChallenge{Queue: c.Queue, Players: challengePlayers(c), UnixMs: c.ChangedUnixMs})
	}
}

// applyChallenge gives the table of a ticket the terms of its challenge, if it has one. It returns the mode in which the match counts.
func (s *State) applyChallenge(t *ticket, create *linkpb.CreateTable) modeKey {
	c := s.challenges.byID[t.id]
	if c.GetRematch() != 0 {
		create.Dealer = c.Dealer
	}
	if !c.GetRated() {
		return t.key.modeKey
	}
	create.Queue, create.Unrated = c.Queue, false
	return modeKey{c.Queue, c.Mode}
}

// settleChallenges closes the challenges of tickets that have ended, with the match that has started; 0 = none has.
func (s *State) settleChallenges(tickets []*ticket, match game.TableID) {
	end := outcome{stage: coordpb.Challenge_STARTED, match: match}
	if match == 0 {
		end.stage = coordpb.Challenge_FAILED
	}
	for _, t := range tickets {
		if c := s.challenges.byID[t.id]; c.GetStage() == coordpb.Challenge_STARTING {
			s.closeChallenge(c, end, nil) // MatchChanged reports either outcome
		}
	}
}

// leaveChallenge takes a player out of a waiting challenge. That ends it, unless the player has taken the seat with the link.
func (s *State) leaveChallenge(c *coordpb.Challenge, id game.PlayerID, unixMs uint64, e *Effects) {
	switch seat := challengeSeat(c, id); {
	case seat == nil:
	case seat == c.Seats[0]:
		s.closeChallenge(c, outcome{stage: coordpb.Challenge_WITHDRAWN, by: id, unixMs: unixMs}, e)
	case seat.Named:
		s.closeChallenge(c, outcome{stage: coordpb.Challenge_DECLINED, by: id, unixMs: unixMs}, e)
	default:
		s.tellChallenge(c, wirepb.ChallengeChanged_DECLINED, id, e)
		next := proto.CloneOf(c)
		challengeSeat(next, id).Reset()
		s.replaceChallenge(c, next)
	}
}

// waitingFor returns the waiting challenges in which a player has a seat, oldest first.
func (s *State) waitingFor(id game.PlayerID) (all []*coordpb.Challenge) {
	ids := slices.Clone(s.challenges.invited[id])
	if p := s.players.get(id); p != nil {
		ids = append(ids, p.challenges...)
	}
	slices.Sort(ids)
	for _, n := range slices.Compact(ids) {
		if c := s.challenges.byID[n]; waiting(c) {
			all = append(all, c)
		}
	}
	return all
}

// leaveChallenges takes a player that cannot return out of all waiting challenges. It may forget the player.
func (s *State) leaveChallenges(id game.PlayerID, e *Effects) {
	all := s.waitingFor(id)
	for _, c := range all {
		s.leaveChallenge(c, id, 0, e)
	}
	if len(all) > 0 {
		s.forget()
	}
}

// outcome is how a challenge ends.
type outcome struct {
	stage  coordpb.Challenge_Stage
	by     game.PlayerID // 0 = no player has caused it
	match  game.TableID
	unixMs uint64 // 0 = the command carries no time
}

var outcomeNotices = map[coordpb.Challenge_Stage]wirepb.ChallengeChanged_Kind{
	coordpb.Challenge_DECLINED:  wirepb.ChallengeChanged_DECLINED,
	coordpb.Challenge_WITHDRAWN: wirepb.ChallengeChanged_WITHDRAWN,
	coordpb.Challenge_EXPIRED:   wirepb.ChallengeChanged_EXPIRED,
}

// closeChallenge records and announces an outcome. The record that remains has no names and no setup data.
func (s *State) closeChallenge(c *coordpb.Challenge, end outcome, e *Effects) {
	if kind, told := outcomeNotices[end.stage]; told {
		s.tellChallenge(c, kind, end.by, e)
	}
	next := proto.CloneOf(c)
	next.Stage, next.Match, next.ChangedUnixMs = end.stage, uint64(end.match), max(c.ChangedUnixMs, end.unixMs)
	next.Play.Data = nil
	for _, seat := range next.Seats {
		seat.Name = ""
	}
	s.replaceChallenge(c, next)
	s.challenges.addEvent(next, end.by)
}
