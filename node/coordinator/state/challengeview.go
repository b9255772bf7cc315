package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// FindChallenge returns the challenge that a player may see by its id or its link, or nil. The caller must not change it.
func (s *State) FindChallenge(player game.PlayerID, id uint64, link string) *coordpb.Challenge {
	return s.challenges.Find(player, id, link)
}

// ChallengeEvents returns up to limit of the webhooks that the database may lack, after the one with the given number.
func (s *State) ChallengeEvents(after uint64, limit int) []*coordpb.ChallengeEvent {
	events := s.challenges.EventsAfter(after)
	return slices.Clone(events[:min(limit, len(events))])
}

// challengesOf returns the waiting challenges in which a player has a seat, oldest first.
func (s *State) challengesOf(id game.PlayerID) []*coordpb.Challenge {
	var accepted []uint64
	if p := s.players.Get(id); p != nil {
		accepted = p.Challenges
	}
	return s.challenges.WaitingFor(id, accepted)
}

// endedChallenges lists the newest outcomes that a player has yet to dismiss.
func (s *State) endedChallenges(id game.PlayerID) (all []*wirepb.Challenge) {
	unseen := s.challenges.Unseen(id)
	for _, ended := range slices.Backward(unseen[max(0, len(unseen)-game.MaxMatches):]) {
		all = append(all, s.ShowChallenge(ended, id))
	}
	return all
}

// notifyChallenge notifies the players of a challenge, except the one that has caused the change.
func (s *State) notifyChallenge(c *coordpb.Challenge, kind wirepb.ChallengeChanged_Kind, by game.PlayerID, e *Effects) {
	changed := &wirepb.ChallengeChanged{Kind: kind, Id: c.Id, Title: s.config.Declaration(c.Play.GetGame()).GetTitle()}
	if by != 0 {
		changed.By = &wirepb.Person{Player: uint64(by), Name: s.seatName(challenges.Seat(c, by))}
	}
	m := &wirepb.Notice{Body: &wirepb.Notice_ChallengeChanged{ChallengeChanged: changed}}
	for _, seat := range c.Seats {
		to := notice{player: game.PlayerID(seat.Player)}
		if to.player == 0 || to.player == by || seat.Hidden {
			continue
		}
		if p := s.players.Get(to.player); p != nil {
			to = noticeTo(p)
		}
		e.challengeNews = append(e.challengeNews, news{to, m})
	}
}

// seatName returns the current name of a seat's player, or else the one from the time of the challenge.
func (s *State) seatName(seat *coordpb.ChallengeSeat) string {
	if p := s.players.Get(game.PlayerID(seat.GetPlayer())); p != nil {
		return p.Name
	}
	return seat.GetName()
}

// ShowChallenge describes a challenge; the caller must have checked that viewer may see it. A forgotten one is shown as ended.
// Only the challenger gets the link, and no player gets the setup data.
func (s *State) ShowChallenge(id uint64, viewer game.PlayerID) *wirepb.Challenge {
	c := s.challenges.Get(id)
	if c == nil {
		return &wirepb.Challenge{Id: id, State: wirepb.Challenge_ENDED}
	}
	out := &wirepb.Challenge{
		Id: id, State: wirepb.Challenge_ENDED, Rated: c.Rated, ExpiresUnixMs: int64(c.ExpiresUnixMs), Rematch: c.Rematch, Match: c.Match, Play: s.config.Show(c.Play),
	}
	out.Play.Queue, out.Play.Mode = c.Queue, c.Mode
	if challenges.Waiting(c) {
		out.State = wirepb.Challenge_WAITING
	} else if challenges.Accepted(c) {
		out.State = wirepb.Challenge_STARTED
	}
	out.Outcome, out.EndedBy = outcomeNotices[c.Stage], c.EndedBy
	if c.Seats[0].Player == uint64(viewer) {
		out.Link = c.Link
	}
	for _, seat := range c.Seats {
		out.Seats = append(out.Seats, &wirepb.ChallengeSeat{Player: seat.Player, Name: s.seatName(seat), Accepted: seat.Accepted, Rating: seat.Rating})
	}
	return out
}
