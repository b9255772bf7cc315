package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// challengeNotice is a ChallengeChanged for a player's newest session. Its epoch is 0 if the player is forgotten.
type challengeNotice struct {
	to   notice
	news *wirepb.Notice
}

// tellChallenge notifies the players of a challenge, except the one that has caused the change.
func (s *State) tellChallenge(c *coordpb.Challenge, kind wirepb.ChallengeChanged_Kind, by game.PlayerID, e *Effects) {
	changed := &wirepb.ChallengeChanged{Kind: kind, Id: c.Id, Title: declaration(s.settings, c.Play.GetGame()).GetTitle()}
	if by != 0 {
		changed.By = &wirepb.Person{Player: uint64(by), Name: s.seatName(challengeSeat(c, by))}
	}
	news := &wirepb.Notice{Body: &wirepb.Notice_ChallengeChanged{ChallengeChanged: changed}}
	for _, seat := range c.Seats {
		to := notice{player: game.PlayerID(seat.Player)}
		if to.player == 0 || to.player == by || seat.Hidden {
			continue
		}
		if p := s.players.get(to.player); p != nil {
			to.gateway, to.session, to.epoch = p.gateway, p.session, p.epoch
		}
		e.challengeNews = append(e.challengeNews, challengeNotice{to, news})
	}
}

// seatName returns the current name of a seat's player, or else the one from the time of the challenge.
func (s *State) seatName(seat *coordpb.ChallengeSeat) string {
	if p := s.players.get(game.PlayerID(seat.GetPlayer())); p != nil {
		return p.name
	}
	return seat.GetName()
}

// showChallenge returns a challenge as a player sees it. Only the challenger gets the link, and no player gets the setup data.
func (s *State) showChallenge(c *coordpb.Challenge, viewer game.PlayerID) *wirepb.Challenge {
	out := &wirepb.Challenge{
		Id: c.Id, State: wirepb.Challenge_ENDED, Rated: c.Rated, ExpiresUnixMs: int64(c.ExpiresUnixMs), Rematch: c.Rematch, Match: c.Match,
		Play: s.roomMessage(&room{play: c.Play}).Play,
	}
	out.Play.Queue, out.Play.Mode = c.Queue, c.Mode
	if waiting(c) {
		out.State = wirepb.Challenge_WAITING
	} else if accepted(c) {
		out.State = wirepb.Challenge_STARTED
	}
	if c.Seats[0].Player == uint64(viewer) {
		out.Link = c.Link
	}
	for _, seat := range c.Seats {
		out.Seats = append(out.Seats, &wirepb.ChallengeSeat{Player: seat.Player, Name: s.seatName(seat), Accepted: seat.Accepted, Rating: seat.Rating})
	}
	return out
}

// ShowChallenge returns a challenge, which the caller has found that a player may see. One that is no longer kept has only its id.
func (s *State) ShowChallenge(id uint64, viewer game.PlayerID) *wirepb.Challenge {
	if c := s.challenges.byID[id]; c != nil {
		return s.showChallenge(c, viewer)
	}
	return &wirepb.Challenge{Id: id, State: wirepb.Challenge_ENDED}
}

// CheckSession returns OK if epoch is that of a player's newest login, and otherwise the code that a command would get.
func (s *State) CheckSession(player game.PlayerID, epoch uint64) game.Code {
	_, code := s.session(uint64(player), epoch)
	return code
}

// listChallenges lists the waiting challenges that a player may see, newest first.
func (s *State) listChallenges(id game.PlayerID) (all []*wirepb.Challenge) {
	for _, c := range slices.Backward(s.waitingFor(id)) {
		if !challengeSeat(c, id).Hidden {
			all = append(all, s.showChallenge(c, id))
		}
	}
	return all
}
