package coordinator

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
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
	next := func(err error) {
		if err != nil {
			reply(&linkpb.Response{Code: game.CodeOf(err, wirepb.Code_INTERNAL), Detail: strings.TrimPrefix(err.Error(), "game: ")})
			return
		}
		c.putWithPoints(request{command: command, room: true, reply: reply, trace: req.GetTrace(), span: c.cfg.Tracer.Join(req.GetTrace(), waitStep)})
	}
	var start state.Start
	if play := cmp.Or(command.GetRoom().GetCreate(), command.GetRoom().GetChange()); len(play.GetData()) > 0 {
		start = state.Start{Game: play.Game, Rules: play.Rules, Seats: int(play.Seats), Data: play.Data, Open: play.Open}
	} else if command.GetRoom().GetStart() { // only now is it clear how many seats there are, and that no data will follow
		start = c.start(command)
	}
	if start.Seats == 0 || !c.leads() {
		next(err)
		return
	}
	c.validate(start.Game, game.Setup{Rules: start.Rules, Seats: start.Seats, Data: start.Data, OpenSeats: start.Open}, fromRoom, next)
}

// levelLow refuses for good, because a client that asked again would wait for an operator. Only the leader does: others may be behind.
func (c *Coordinator) levelLow(what string, f versions.Feature) error {
	if !c.leads() {
		return game.Errorf(wirepb.Code_NOT_LEADER, "")
	}
	return game.Errorf(wirepb.Code_LEVEL_LOW, "%s needs level %d of the cluster", what, f)
}

func (c *Coordinator) readRoom(req *linkpb.Request) (*coordpb.Command, error) {
	switch {
	case req.GetPlayer() == 0:
		return nil, game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
	case !c.allows(versions.Rooms):
		return nil, c.levelLow("a room", versions.Rooms)
	case req.GetMethod() == "room.show":
		return &coordpb.Command{Body: &coordpb.Command_Binding{Binding: &coordpb.Binding{Player: req.GetPlayer(), Epoch: req.GetEpoch()}}}, nil
	}
	a := &coordpb.RoomAct{Player: req.GetPlayer(), Epoch: req.GetEpoch()}
	a.OpenTables = req.GetOpenTables() && c.allows(versions.OpenTables)
	policy := c.allows(versions.Policies)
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
		a.Correspondence = m.GetCorrespondence() && policy
	case "room.change":
		m := &wirepb.RoomChangeRequest{}
		if err = decode(req, m); err == nil {
			var play *coordpb.RoomPlay
			play, err = c.readPlay(m.GetPlay())
			a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Change{Change: play}
		}
	case "room.seat":
		m, choice := &wirepb.RoomSeatRequest{}, &coordpb.SeatChoice{}
		if err = decode(req, m); m.Seat != nil {
			choice.Seat = min(*m.Seat, game.MaxSeats) + 1
		}
		if !policy {
			err = c.levelLow("choosing a seat", versions.Policies)
		}
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Seat{Seat: choice}
	case "room.sit":
		m := &wirepb.RoomSitRequest{}
		err = decode(req, m)
		if !c.allows(versions.OpenTables) {
			err = c.levelLow("an open table", versions.OpenTables)
		}
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Sit{Sit: true}
	case "room.kick":
		m := &wirepb.RoomKickRequest{}
		err = decode(req, m)
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Kick{Kick: m.GetPlayer()}
	case "room.start":
		m := &wirepb.RoomStartRequest{}
		err = decode(req, m)
		a.Number, a.What = m.GetNumber(), &coordpb.RoomAct_Start{Start: true}
		if m.GetCorrespondence() && policy {
			a.Correspondence, a.UnixMs = true, c.unixMs()
		}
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

// roomDetail explains the refusals that concern chosen seats, correspondence matches and open tables.
func roomDetail(a *coordpb.RoomAct, code game.Code, r *wirepb.Room) string {
	switch {
	case a.GetSeat() != nil && code == wirepb.Code_ROOM_FULL:
		return "another member has chosen this seat"
	case a.GetSeat() != nil && code == wirepb.Code_BAD_REQUEST:
		return fmt.Sprintf("only a private table has seats to choose, from 0 to %d", r.GetPlay().GetSeats()-1)
	case (a.GetStart() || a.GetReady() != 0) && code == wirepb.Code_BAD_REQUEST:
		return "this room starts a correspondence match, which the client has not accepted; it may need an update"
	case code == wirepb.Code_MATCHES_FULL:
		return fmt.Sprintf("a member already has %d correspondence matches and tickets", game.MaxMatches)
	case a.GetStart() && code == wirepb.Code_ROOM_UNREADY && !r.GetPlay().GetBots() && !r.GetPlay().GetOpenSeats():
		for _, m := range r.GetMembers() {
			if int(m.GetSeat()) >= len(r.GetMembers()) {
				return "a seat before a chosen one would stay empty"
			}
		}
	}
	return openDetail(code)
}
