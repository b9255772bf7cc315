package coordinator

import (
	"cmp"
	"encoding/base32"
	"errors"
	"io"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

const (
	methodRematch = "match.rematch"

	linkBytes      = 16  // of randomness in a challenge's link
	maxLinkLen     = 64  // bytes in a request
	maxAccountName = 256 // the same
)

// challengeCall is a call about a challenge on its way to the log. The leader first does what replicas cannot: it asks the game and
// the database. Each of these steps calls the next one from any goroutine, or answers the call.
type challengeCall struct {
	c     *Coordinator
	req   *linkpb.Request
	reply func(*linkpb.Response)
	act   *coordpb.ChallengeAct
}

// challenge executes challenge.* and match.rematch.
func (c *Coordinator) challenge(req *linkpb.Request, reply func(*linkpb.Response)) {
	call := &challengeCall{c, req, reply, &coordpb.ChallengeAct{Player: req.GetPlayer(), Epoch: req.GetEpoch()}}
	var err error
	switch method := req.GetMethod(); {
	case req.GetPlayer() == 0:
		err = game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
	case !c.serves():
		err = game.Errorf(wirepb.Code_NOT_LEADER, "")
	case !c.allows(versions.Challenges):
		err = c.levelLow("a challenge", versions.Challenges)
	case c.cfg.Challenges == nil:
		err = game.Errorf(wirepb.Code_UNKNOWN_METHOD, "challenges are not enabled")
	case method == "challenge.send":
		err = call.send()
	case method == methodRematch:
		err = call.rematch()
	default:
		err = call.answer()
	}
	if err != nil {
		call.refuse(err)
	}
}

func (call *challengeCall) player() game.PlayerID { return game.PlayerID(call.act.Player) }

// refuse answers the call. An error without a code is the database's.
func (call *challengeCall) refuse(err error) {
	refusal, coded := errors.AsType[*game.Error](err)
	if !coded {
		call.c.cfg.Logger.Debug("cannot look up a challenge's players or match", "error", err)
		refusal = &game.Error{Code: wirepb.Code_UNAVAILABLE, Detail: "the database is needed to check this challenge and does not answer; retry later"}
	}
	call.reply(&linkpb.Response{Code: refusal.Code, Detail: refusal.Detail})
}

// send reads challenge.send.
func (call *challengeCall) send() error {
	m := &wirepb.ChallengeSendRequest{}
	if err := decode(call.req, m); err != nil {
		return err
	}
	opponents := uint64(len(m.Players)+len(m.Names)) + uint64(m.LinkSeats)
	switch {
	case m.Key == 0:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "key must not be 0")
	case opponents == 0 || opponents >= game.MaxSeats:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "players, names and link_seats must add up to between 1 and %d opponents", game.MaxSeats-1)
	case slices.Contains(m.Players, 0), slices.ContainsFunc(m.Names, func(name string) bool { return len(name) > maxAccountName }):
		return game.Errorf(wirepb.Code_NOT_FOUND, "no such player")
	}
	draft, err := call.c.readChallenge(cmp.Or(m.Play, &wirepb.RoomPlay{}), 1+int(opponents))
	if err != nil {
		return err
	}
	if m.LinkSeats > 0 {
		secret := make([]byte, linkBytes)
		if _, err := io.ReadFull(call.c.cfg.Rand, secret); err != nil {
			return game.Errorf(wirepb.Code_UNAVAILABLE, "cannot read random bytes")
		}
		draft.Link = base32.StdEncoding.WithPadding(base32.NoPadding).EncodeToString(secret)
	}
	draft.Rated = m.Rated
	draft.Seats[0].Player = call.act.Player
	for i, id := range m.Players {
		draft.Seats[1+i].Player = id
	}
	call.act.Key, call.act.Send = m.Key, draft
	call.check(draft, m.Names)
	return nil
}

// readChallenge checks the settings of a challenge, and returns a draft with free seats for so many players.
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
	c.mu.Lock()
	play, code := c.state.MatchPlay(m.Queue, m.Mode, m.Hands)
	c.mu.Unlock()
	switch {
	case code != wirepb.Code_OK:
		return nil, game.Errorf(code, "no correspondence queue %.64q offers this mode and number of hands", m.Queue)
	case m.Game != "" && m.Game != play.Game:
		return nil, invalid("mode %q of this queue plays %s", play.Mode, play.Game)
	}
	play.Bots = play.Bots && m.Bots
	return play, nil
}

// answer reads the calls that name a challenge.
func (call *challengeCall) answer() error {
	m := &wirepb.ChallengeRequest{}
	if err := decode(call.req, m); err != nil {
		return err
	}
	c, act := call.c, call.act
	act.Id, act.Link = m.Id, m.Link
	if len(m.Link) > maxLinkLen {
		return errChallengeGone
	}
	c.mu.Lock()
	found := c.state.FindChallenge(call.player(), m.Id, m.Link)
	c.mu.Unlock()
	switch call.req.GetMethod() {
	case "challenge.show":
		return call.show(found)
	case "challenge.accept":
		seated := slices.ContainsFunc(found.GetSeats(), func(s *coordpb.ChallengeSeat) bool { return s.Player == act.Player && s.Accepted })
		if found != nil && found.Stage == coordpb.Challenge_WAITING && !seated {
			call.check(found, nil)
			return nil
		}
	case "challenge.decline":
		act.Answer = coordpb.ChallengeAct_DECLINE
	case "challenge.withdraw":
		act.Answer = coordpb.ChallengeAct_WITHDRAW
	default:
		return game.Errorf(wirepb.Code_UNKNOWN_METHOD, "unknown coordinator method %.64q", call.req.GetMethod())
	}
	call.propose()
	return nil
}

var errChallengeGone = game.Errorf(wirepb.Code_CHALLENGE_GONE, "the challenge has ended, or has no seat for you")

// show answers challenge.show without the log. found may be nil.
func (call *challengeCall) show(found *coordpb.Challenge) error {
	c := call.c
	c.mu.Lock()
	code, shown := c.state.CheckSession(call.player(), call.act.Epoch), c.state.ShowChallenge(found.GetId(), call.player())
	c.mu.Unlock()
	switch {
	case code != wirepb.Code_OK:
		return &game.Error{Code: code}
	case shown.State == wirepb.Challenge_ENDED:
		return errChallengeGone
	}
	call.reply(encoded(&wirepb.ChallengeReply{Challenge: shown}))
	return nil
}

// check asks the game about a challenge that is to be sent or accepted, and then goes on with lookUp. A queue's settings are the
// operator's, and are not validated.
func (call *challengeCall) check(challenge *coordpb.Challenge, names []string) {
	play := challenge.Play
	next := func(err error) {
		if err != nil {
			call.refuse(err)
			return
		}
		call.lookUp(challenge, names)
	}
	if challenge.Queue != "" {
		next(nil)
		return
	}
	if _, _, err := call.c.cfg.Play(play.Game, play.Rules); err != nil { // a deploy may have changed the game
		next(invalid("%v", err))
		return
	}
	call.c.validate(play.Game, game.Setup{Rules: play.Rules, Seats: int(play.Seats), Data: play.Data}, fromRoom, next)
}

// lookUp finds the accounts, bans, blocks and friendships of a challenge's players, and goes on with rate. The accounts with the given
// names get the first free seats of the draft.
func (call *challengeCall) lookUp(challenge *coordpb.Challenge, names []string) {
	var others []game.PlayerID
	for _, seat := range challenge.Seats {
		if seat.Player != 0 && seat.Player != call.act.Player {
			others = append(others, game.PlayerID(seat.Player))
		}
	}
	if len(others)+len(names) == 0 && !challenge.Rated { // a link works during a database outage
		call.act.Parties = []*coordpb.ChallengeParty{{Player: call.act.Player}}
		call.rate(challenge.Play)
		return
	}
	call.c.cfg.Challenges.Parties(call.player(), others, names, func(parties []*coordpb.ChallengeParty, err error) {
		if err != nil {
			call.refuse(err)
			return
		}
		for _, party := range parties[len(parties)-len(names):] {
			free := slices.IndexFunc(challenge.Seats, func(s *coordpb.ChallengeSeat) bool { return s.Player == 0 })
			challenge.Seats[free].Player = party.Player
		}
		call.act.Parties = parties
		call.rate(challenge.Play)
	})
}

// rate adds the ratings that are known, and proposes the command.
func (call *challengeCall) rate(play *coordpb.RoomPlay) {
	start := state.Start{Game: play.Game, Rules: play.Rules}
	for _, party := range call.act.Parties {
		start.Players = append(start.Players, game.PlayerID(party.Player))
	}
	call.c.purses(start, func(known []*coordpb.Purse, _ bool) {
		for _, has := range known {
			call.act.Parties[slices.Index(start.Players, game.PlayerID(has.Player))].Rating = has.Rating
		}
		call.propose()
	})
}

func (call *challengeCall) propose() {
	c, trace := call.c, call.req.GetTrace()
	call.act.UnixMs = c.unixMs()
	command := &coordpb.Command{Body: &coordpb.Command_Challenge{Challenge: call.act}}
	c.put(request{command: command, reply: call.reply, trace: trace, span: c.cfg.Tracer.Join(trace, waitStep)})
}

// challengeResponse encodes the result of a ChallengeAct.
func (c *Coordinator) challengeResponse(a *coordpb.ChallengeAct, r state.Result) *linkpb.Response {
	if r.Code != wirepb.Code_OK {
		return &linkpb.Response{Code: r.Code, Detail: r.Detail}
	}
	c.mu.Lock()
	shown := c.state.ShowChallenge(r.Ticket, game.PlayerID(a.GetPlayer()))
	c.mu.Unlock()
	return encoded(&wirepb.ChallengeReply{Challenge: shown})
}
