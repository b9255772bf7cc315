package coordinator

import (
	"cmp"
	"encoding/binary"
	"io"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	maxRoomRules     = 4096 // bytes
	maxWatch         = 3600 // seconds that people outside may be behind
	maxRoomHands     = 16
	defaultRoomHands = 4
)

// room puts what a player wants about rooms into the log.
func (c *Coordinator) room(req *linkpb.Request, reply func(*linkpb.Response)) {
	c.attend(func(a *state.Attendance) { a.Here(req.GetEpoch()) })
	switch req.GetMethod() {
	case "room.talk":
		if c.reportLine(req, reply) {
			return
		}
		converse(reply, func() (proto.Message, error) { return c.talked(req) })
		return
	case "room.screen":
		converse(reply, func() (proto.Message, error) { return c.screened(req) })
		return
	}
	command, err := c.readRoom(req)
	if err != nil {
		reply(&linkpb.Response{Code: game.CodeOf(err, wirepb.Code_INTERNAL), Detail: strings.TrimPrefix(err.Error(), "game: ")})
		return
	}
	r := request{command: command, room: true, reply: reply, trace: req.GetTrace(), span: c.cfg.Tracer.Join(req.GetTrace(), waitStep)}
	c.putWithPoints(r)
}

// levelLow refuses for good, because a client that asked again would wait for an operator. Only the leader does: others may be behind.
func (c *Coordinator) levelLow(what string, level uint32) error {
	if !c.leads() {
		return game.Errorf(wirepb.Code_NOT_LEADER, "")
	}
	return game.Errorf(wirepb.Code_LEVEL_LOW, "%s needs level %d of the cluster", what, level)
}

func (c *Coordinator) readRoom(req *linkpb.Request) (*coordpb.Command, error) {
	switch {
	case req.GetPlayer() == 0:
		return nil, game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
	case state.Level(c.View().Members) < state.LevelRooms:
		return nil, c.levelLow("a room", state.LevelRooms)
	case req.GetMethod() == "room.show":
		return &coordpb.Command{Body: &coordpb.Command_Binding{Binding: &coordpb.Binding{Player: req.GetPlayer(), Epoch: req.GetEpoch()}}}, nil
	}
	a := &coordpb.RoomAct{Player: req.GetPlayer(), Epoch: req.GetEpoch()}
	var err error
	switch req.GetMethod() {
	case "room.create":
		m := &wirepb.RoomCreateRequest{}
		if err = decode(req, m); err == nil {
			var play *coordpb.RoomPlay
			play, err = c.readPlay(m.GetPlay())
			a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Create{Create: play}
		}
	case "room.enter":
		m := &wirepb.RoomEnterRequest{}
		if err = decode(req, m); err == nil && !c.mayTry(req.GetPlayer()) {
			err = game.Errorf(wirepb.Code_ROOM_TRIES, "too many room codes tried; retry later")
		}
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Enter{Enter: m.GetCode()}
	case "room.leave":
		m := &wirepb.RoomLeaveRequest{}
		err = decode(req, m)
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Leave{Leave: true}
	case "room.ready":
		m := &wirepb.RoomReadyRequest{}
		err = decode(req, m)
		if m.GetNot() {
			m.PlayRevision = 0
		}
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Ready{Ready: m.GetPlayRevision()}
	case "room.change":
		m := &wirepb.RoomChangeRequest{}
		if err = decode(req, m); err == nil {
			var play *coordpb.RoomPlay
			play, err = c.readPlay(m.GetPlay())
			a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Change{Change: play}
		}
	case "room.kick":
		m := &wirepb.RoomKickRequest{}
		err = decode(req, m)
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Kick{Kick: m.GetPlayer()}
	case "room.start":
		m := &wirepb.RoomStartRequest{}
		err = decode(req, m)
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Start{Start: true}
	case "room.rematch":
		m := &wirepb.RoomRematchRequest{}
		err = decode(req, m)
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Rematch{Rematch: m.GetTable()}
	default:
		return nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "unknown coordinator method %.64q", req.GetMethod())
	}
	switch {
	case err != nil:
		return nil, err
	case a.Number == 0:
		return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "number must not be 0")
	case a.GetCreate() != nil || a.GetRematch() != 0:
		var random [8]byte
		if _, err := io.ReadFull(c.cfg.Rand, random[:]); err != nil {
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "cannot read random bytes")
		}
		a.Random = binary.BigEndian.Uint64(random[:])
	}
	return &coordpb.Command{Body: &coordpb.Command_Room{Room: a}}, nil
}

// readPlay checks what a room is to play. The log has all of its rules, so that no replica needs to know them.
func (c *Coordinator) readPlay(m *wirepb.RoomPlay) (*coordpb.RoomPlay, error) {
	if m.GetQueue() != "" {
		if len(m.GetQueue()) > state.MaxQueueName || len(m.GetMode()) > state.MaxQueueName {
			return nil, game.Errorf(wirepb.Code_QUEUE_UNKNOWN, "a name is too long")
		}
		return &coordpb.RoomPlay{Queue: m.GetQueue(), Mode: m.GetMode(), Stake: m.GetStake(), Hands: m.GetHands()}, nil
	}
	play := &coordpb.RoomPlay{Game: m.GetGame(), Hands: m.GetHands(), Bots: m.GetBots()}
	if play.Hands == 0 {
		play.Hands = defaultRoomHands
	}
	if m.GetWatchS() != 0 || m.GetUnwatched() {
		if state.Level(c.View().Members) < state.LevelWatchers {
			return nil, c.levelLow("restricting spectators", state.LevelWatchers)
		}
		play.WatchS, play.Unwatched = min(m.GetWatchS(), maxWatch), m.GetUnwatched()
	}
	switch {
	case play.Hands > maxRoomHands:
		return nil, game.Errorf(wirepb.Code_HANDS_UNKNOWN, "%d hands, at most %d", play.Hands, maxRoomHands)
	case len(m.GetRules()) > maxRoomRules:
		return nil, game.Errorf(wirepb.Code_RULES_INVALID, "rules of %d bytes, at most %d", len(m.GetRules()), maxRoomRules)
	case c.cfg.Play == nil:
		return nil, game.Errorf(wirepb.Code_RULES_INVALID, "no games")
	}
	rules, seats, err := c.cfg.Play(play.Game, m.GetRules())
	if err != nil {
		return nil, game.Errorf(wirepb.Code_RULES_INVALID, "%v", err)
	}
	play.Rules, play.Seats = rules, uint32(seats)
	if c.cfg.Traits == nil {
		return play, nil
	}
	return play, c.readSeats(play, m, c.cfg.Traits(play.Game))
}

// readSeats applies a game's traits, and the part of its seat range that a room asks for.
func (c *Coordinator) readSeats(play *coordpb.RoomPlay, m *wirepb.RoomPlay, t game.Traits) error {
	least, most := uint32(t.MinSeats), play.Seats
	switch {
	case (least != most || most > state.MaxSeats || t.Scoring != game.ZeroSum) && state.Level(c.View().Members) < state.LevelWide:
		return c.levelLow("this game", state.LevelWide)
	case t.NoBots && play.Bots:
		return game.Errorf(wirepb.Code_RULES_INVALID, "%s has no bots", play.Game)
	case least == most:
		return nil
	}
	play.MinSeats, play.Seats = cmp.Or(m.GetMinSeats(), least), cmp.Or(m.GetSeats(), most)
	if play.MinSeats < least || play.MinSeats > play.Seats || play.Seats > most {
		return game.Errorf(wirepb.Code_RULES_INVALID, "%d to %d seats, and %s has %d to %d", play.MinSeats, play.Seats, play.Game, least, most)
	}
	return nil
}

// roomOf is the room of the player of a command, for its answer.
func (c *Coordinator) roomOf(command *coordpb.Command) *wirepb.Room {
	id := command.GetRoom().GetPlayer()
	if b := command.GetBinding(); b != nil {
		id = b.GetPlayer()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.state.Room(game.PlayerID(id))
}
