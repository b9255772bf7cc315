package coordinator

import (
	"cmp"
	"encoding/base32"
	"errors"
	"io"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	linkBytes      = 16  // random bytes in a challenge's link
	maxLinkLen     = 64  // limit on the bytes of a link in a request
	maxAccountName = 256 // limit on the bytes of an account name in a request
)

// challengeCall is a call about a challenge on its way to the log. The leader first does what replicas cannot: it asks the game and
// the database. Each of these steps calls the next one from any goroutine, or answers the call.
type challengeCall struct {
	call
	act  *coordpb.ChallengeAct
	mark int // number of blocks that had arrived before the database lookups (recentBlocks.mark)
}

// challenge returns the handler of a challenge method. first is the first step of the call.
func challenge[M any, P message[M]](first func(*challengeCall, P) error) func(call) error {
	return atLeader(func(c call, m P) (err error) {
		steps := &challengeCall{c, &coordpb.ChallengeAct{Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch()}, c.blocks.mark()}
		switch {
		case c.req.GetPlayer() == 0:
			err = game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
		case c.Searching():
			err = game.Errorf(wirepb.Code_UNAVAILABLE, stillSearching)
		case c.cfg.Challenges == nil:
			err = game.Errorf(wirepb.Code_UNKNOWN_METHOD, "challenges are not enabled")
		default:
			err = first(steps, m)
		}
		if err != nil {
			steps.refuse(err)
		}
		return nil
	})
}

func (c *challengeCall) player() game.PlayerID { return game.PlayerID(c.act.Player) }

// refuse answers the call with an error. An error without a code is treated as a database failure.
func (c *challengeCall) refuse(err error) {
	refusal, coded := errors.AsType[*game.Error](err)
	if !coded {
		c.cfg.Logger.Debug("cannot look up a challenge's players or match", "error", err)
		refusal = &game.Error{Code: wirepb.Code_UNAVAILABLE, Detail: "the database is needed to check this challenge and does not answer; retry later"}
	}
	c.reply(&linkpb.Response{Code: refusal.Code, Detail: refusal.Detail})
}

// send reads challenge.send.
func (c *challengeCall) send(m *wirepb.ChallengeSendRequest) error {
	opponents := uint64(len(m.Players)+len(m.Names)) + uint64(m.LinkSeats)
	switch {
	case m.Key == 0:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "key must not be 0")
	case opponents == 0 || opponents >= game.MaxSeats:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "players, names and link_seats must add up to between 1 and %d opponents", game.MaxSeats-1)
	case slices.Contains(m.Players, 0), slices.ContainsFunc(m.Names, func(name string) bool { return len(name) > maxAccountName }):
		return game.Errorf(wirepb.Code_NOT_FOUND, "no such player")
	}
	draft, err := c.readChallenge(cmp.Or(m.Play, &wirepb.RoomPlay{}), 1+int(opponents))
	if err != nil {
		return err
	}
	if m.LinkSeats > 0 {
		secret := make([]byte, linkBytes)
		if _, err := io.ReadFull(c.cfg.Rand, secret); err != nil {
			return game.Errorf(wirepb.Code_UNAVAILABLE, "cannot read random bytes")
		}
		draft.Link = base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(secret)
	}
	draft.Rated = m.Rated
	draft.Seats[0].Player = c.act.Player
	for i, id := range m.Players {
		draft.Seats[1+i].Player = id
	}
	c.act.Key, c.act.Send = m.Key, draft
	c.check(draft, m.Names)
	return nil
}

// readChallenge checks the settings of a challenge, and returns a draft with a free seat for each player.
func (c *Coordinator) readChallenge(m *wirepb.RoomPlay, players int) (*coordpb.Challenge, error) {
	read := c.readQueuePlay
	if m.Queue == "" {
		m.Correspondence = true
		read = c.readPlay
	}
	play, err := read(m)
	if err != nil {
		return nil, err
	}
	least := int(cmp.Or(play.MinSeats, play.Seats))
	switch {
	case players > int(play.Seats):
		return nil, invalid("%d players, but at most %d seats", players, play.Seats)
	case players < least && !play.Bots:
		return nil, invalid("%d players, but at least %d seats; add opponents, or bots if the game has them", players, least)
	}
	draft := &coordpb.Challenge{Play: play, Queue: play.Queue, Mode: play.Mode}
	play.Queue, play.Mode = "", ""
	play.Seats, play.MinSeats, play.Bots = uint32(max(players, least)), 0, players < least
	for range players {
		draft.Seats = append(draft.Seats, &coordpb.ChallengeSeat{})
	}
	return draft, nil
}

// readQueuePlay returns the settings of a challenge that names a correspondence queue.
func (c *Coordinator) readQueuePlay(m *wirepb.RoomPlay) (*coordpb.RoomPlay, error) {
	times := m.TurnMs != nil || m.ReserveMs != nil || m.IncrementMs != nil || m.GetUntimed()
	if times || len(m.Rules)+len(m.Data) > 0 {
		return nil, invalid("a challenge that names a queue has that queue's rules and times, and no data")
	}
	if m.WatchS > maxWatch {
		return nil, invalid("a spectator delay (watch_s) of %d seconds, at most %d", m.WatchS, maxWatch)
	}
	c.mu.Lock()
	play, code := c.state.MatchPlay(m.Queue, m.Mode, m.Hands)
	forbidden := c.state.Unwatched(play)
	c.mu.Unlock()
	switch {
	case code != wirepb.Code_OK:
		return nil, game.Errorf(code, "no correspondence queue %.64q offers this mode and number of hands", m.Queue)
	case m.Game != "" && m.Game != play.Game:
		return nil, invalid("mode %q of this queue plays %s", play.Mode, play.Game)
	case m.WatchS != 0 && forbidden:
		return nil, invalid("this queue admits no spectators")
	}
	play.Bots = play.Bots && m.Bots
	play.WatchS, play.Unwatched = m.WatchS, m.Unwatched || m.WatchS == 0
	return play, nil
}

// find returns the challenge that a request names, or nil.
func (c *challengeCall) find(m *wirepb.ChallengeRequest) (*coordpb.Challenge, error) {
	c.act.Id, c.act.Link = m.Id, m.Link
	if len(m.Link) > maxLinkLen {
		return nil, errChallengeGone
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.FindChallenge(c.player(), m.Id, m.Link), nil
}

// accept reads challenge.accept. Only a player's first acceptance needs the game's validation and the database lookups.
func (c *challengeCall) accept(m *wirepb.ChallengeRequest) error {
	found, err := c.find(m)
	if err != nil {
		return err
	}
	seated := slices.ContainsFunc(found.GetSeats(), func(s *coordpb.ChallengeSeat) bool { return s.Player == c.act.Player && s.Accepted })
	if found != nil && found.Stage == coordpb.Challenge_WAITING && !seated {
		c.check(found, nil)
	} else {
		c.propose()
	}
	return nil
}

// answerWith returns the only step of challenge.decline or challenge.withdraw.
func answerWith(answer coordpb.ChallengeAct_Answer) func(*challengeCall, *wirepb.ChallengeRequest) error {
	return func(c *challengeCall, m *wirepb.ChallengeRequest) error {
		if _, err := c.find(m); err != nil {
			return err
		}
		c.act.Answer = answer
		c.propose()
		return nil
	}
}

// dismiss reads challenge.dismiss.
func (c *challengeCall) dismiss(m *wirepb.ChallengeRequest) error {
	c.act.Id, c.act.Answer = m.Id, coordpb.ChallengeAct_DISMISS
	c.propose()
	return nil
}

var errChallengeGone = game.Errorf(wirepb.Code_CHALLENGE_GONE, "the challenge has ended, or has no seat for you")

// show answers challenge.show without the log.
func (c *challengeCall) show(m *wirepb.ChallengeRequest) error {
	found, err := c.find(m)
	if err != nil {
		return err
	}
	c.mu.Lock()
	code, shown := c.state.CheckSession(c.player(), c.act.Epoch), c.state.ShowChallenge(found.GetId(), c.player())
	c.mu.Unlock()
	switch {
	case code != wirepb.Code_OK:
		return &game.Error{Code: code}
	case shown.State == wirepb.Challenge_ENDED:
		return errChallengeGone
	}
	c.showUnlessBlocked(shown)
	return nil
}

// check has the game validate a challenge that is to be sent or accepted, and then calls lookUp. Settings that come from a queue
// are the operator's, and are not validated.
func (c *challengeCall) check(challenge *coordpb.Challenge, names []string) {
	play := challenge.Play
	next := func(err error) {
		if err != nil {
			c.refuse(err)
			return
		}
		c.lookUp(challenge, names)
	}
	if challenge.Queue != "" {
		next(nil)
		return
	}
	if _, _, err := c.cfg.Play(play.Game, play.Rules); err != nil { // a deploy may have changed the game
		next(invalid("%v", err))
		return
	}
	c.validate(play.Game, game.Setup{Rules: play.Rules, Seats: int(play.Seats), Data: play.Data}, fromRoom, next)
}

// lookUp finds the accounts, bans, blocks and friendships of a challenge's players, and then calls c.rate. The accounts with the given
// names get the challenge's first free seats.
func (c *challengeCall) lookUp(challenge *coordpb.Challenge, names []string) {
	var others []game.PlayerID
	for _, seat := range challenge.Seats {
		if seat.Player != 0 && seat.Player != c.act.Player {
			others = append(others, game.PlayerID(seat.Player))
		}
	}
	if len(others)+len(names) == 0 && !challenge.Rated { // no lookup is needed, so a challenge by link works during a database outage
		c.act.Parties = []*coordpb.ChallengeParty{{Player: c.act.Player}}
		c.rate(challenge)
		return
	}
	c.cfg.Challenges.Parties(c.player(), others, names, func(parties []*coordpb.ChallengeParty, err error) {
		if err != nil {
			c.refuse(err)
			return
		}
		for _, party := range parties[len(parties)-len(names):] {
			free := slices.IndexFunc(challenge.Seats, func(s *coordpb.ChallengeSeat) bool { return s.Player == 0 })
			challenge.Seats[free].Player = party.Player
		}
		c.act.Parties = parties
		c.rate(challenge)
	})
}

// rate adds the players' ratings to the command, as far as they are known, and proposes it.
func (c *challengeCall) rate(challenge *coordpb.Challenge) {
	c.mu.Lock()
	start := state.Start{Game: challenge.Play.Game, Rules: challenge.Play.Rules, RatingPool: c.state.RatingPool(challenge.Queue, challenge.Mode)}
	c.mu.Unlock()
	for _, party := range c.act.Parties {
		start.Players = append(start.Players, game.PlayerID(party.Player))
	}
	c.purses(start, func(known []*coordpb.Purse, _ bool) {
		for _, has := range known {
			c.act.Parties[slices.Index(start.Players, game.PlayerID(has.Player))].Rating = has.Rating
		}
		c.propose()
	})
}

func (c *challengeCall) propose() {
	c.act.UnixMs = c.unixMs()
	r := c.request(&coordpb.Command{Body: &coordpb.Command_Challenge{Challenge: c.act}}, (*Coordinator).challengeReply)
	c.putAfterLookup(c.mark, c.act.Parties, func() request { return r })
}
