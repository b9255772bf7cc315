package coordinator

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// inRoom declares a method whose reply shows the player's room.
func inRoom(read reader) method {
	return method{read: read, encode: (*Coordinator).roomReply, player: true, present: true}
}

// roomAct declares a room method whose request has a command number. fill copies the requested action into the command.
func roomAct[M any, P interface {
	message[M]
	GetNumber() uint64
}](fill func(call, P, *coordpb.RoomAct) error) method {
	return inRoom(decoded(func(c call, m P) (*coordpb.Command, error) {
		a := &coordpb.RoomAct{Player: c.req.GetPlayer(), Epoch: c.req.GetEpoch(), Number: m.GetNumber(), OpenTables: c.req.GetOpenTables()}
		if err := fill(c, m, a); err != nil {
			return nil, err
		}
		if a.Number == 0 {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "number must not be 0")
		}
		return &coordpb.Command{Body: &coordpb.Command_Room{Room: a}}, nil
	}))
}

func (c call) createRoom(m *wirepb.RoomCreateRequest, a *coordpb.RoomAct) error {
	play, err := c.readPlay(m.GetPlay())
	if err != nil {
		return err
	}
	a.What = &coordpb.RoomAct_Create{Create: play}
	a.Random, err = c.random()
	return err
}

func (c call) enterRoom(m *wirepb.RoomEnterRequest, a *coordpb.RoomAct) error {
	if m.GetListed() {
		if err := c.refuseRoomList(); err != nil {
			return err
		}
	}
	fromList := m.GetListed() && c.isListed(m.GetCode()) // a public code is not a guess
	if !fromList && !c.mayTry(a.Player) {
		return errRoomTries
	}
	a.What, a.Listed = &coordpb.RoomAct_Enter{Enter: m.GetCode()}, m.GetListed()
	return nil
}

// isListed reports whether the caller would enter the room with this code as a stranger from the public list.
func (c call) isListed(code uint32) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.state.Strangers(game.PlayerID(c.req.GetPlayer()), code)) > 0
}

func (c call) publishRoom(m *wirepb.RoomPublishRequest, a *coordpb.RoomAct) (err error) {
	a.What = &coordpb.RoomAct_Publish{Publish: m.GetListed()}
	if m.GetListed() { // a host can still unlist a room once the list is disabled
		return c.refuseRoomList()
	}
	a.Random, err = c.random()
	return err
}

// invitation answers room.invitation. A caller without a login can try codes with it, so wrong ones count against the address.
func (c call) invitation(m *wirepb.RoomInvitationRequest) *linkpb.Response {
	c.mu.Lock()
	found := c.state.Invitation(m.GetCode())
	c.mu.Unlock()
	switch {
	case !c.mayAsk(c.req.GetOrigin(), found != nil):
		return refusal(errRoomTries)
	case found == nil:
		return &linkpb.Response{Code: wirepb.Code_ROOM_UNKNOWN, Detail: "no room has this code"}
	}
	return encoded(found)
}

func (c call) leaveRoom(_ *wirepb.RoomLeaveRequest, a *coordpb.RoomAct) error {
	a.What = &coordpb.RoomAct_Leave{Leave: true}
	return nil
}

func (c call) readyInRoom(m *wirepb.RoomReadyRequest, a *coordpb.RoomAct) error {
	if m.GetNot() {
		m.PlayRevision = 0
	}
	a.What = &coordpb.RoomAct_Ready{Ready: m.GetPlayRevision()}
	a.Correspondence = m.GetCorrespondence()
	return nil
}

func (c call) changeRoom(m *wirepb.RoomChangeRequest, a *coordpb.RoomAct) error {
	play, err := c.readPlay(m.GetPlay())
	a.What = &coordpb.RoomAct_Change{Change: play}
	return err
}

func (c call) chooseSeat(m *wirepb.RoomSeatRequest, a *coordpb.RoomAct) error {
	choice := &coordpb.SeatChoice{}
	if m.Seat != nil {
		choice.Seat = min(*m.Seat, game.MaxSeats) + 1
	}
	a.What = &coordpb.RoomAct_Seat{Seat: choice}
	return nil
}

func (c call) sitDown(_ *wirepb.RoomSitRequest, a *coordpb.RoomAct) error {
	a.What = &coordpb.RoomAct_Sit{Sit: true}
	return nil
}

func (c call) kickFromRoom(m *wirepb.RoomKickRequest, a *coordpb.RoomAct) error {
	a.What = &coordpb.RoomAct_Kick{Kick: m.GetPlayer()}
	return nil
}

func (c call) startRoom(m *wirepb.RoomStartRequest, a *coordpb.RoomAct) error {
	a.What = &coordpb.RoomAct_Start{Start: true}
	a.MinMembers = m.GetMinMembers()
	if m.GetCorrespondence() {
		a.Correspondence, a.UnixMs = true, c.unixMs()
	}
	return nil
}

func (c call) rematchInRoom(m *wirepb.RoomRematchRequest, a *coordpb.RoomAct) (err error) {
	a.What = &coordpb.RoomAct_Rematch{Rematch: m.GetTable()}
	if m.GetTable() != 0 {
		a.Random, err = c.random()
	}
	return err
}

// random returns the number from which the state makes a room's code.
func (c *Coordinator) random() (uint64, error) {
	var random [8]byte
	if _, err := io.ReadFull(c.cfg.Rand, random[:]); err != nil {
		return 0, game.Errorf(wirepb.Code_UNAVAILABLE, "cannot read random bytes")
	}
	return binary.BigEndian.Uint64(random[:]), nil
}

// putValidated queues a room command through putWithPoints. The game first validates new settings that have setup data, and
// the settings of a round that is about to start.
func (c *Coordinator) putValidated(r request) {
	act := r.command.GetRoom()
	var start state.Start
	if play := cmp.Or(act.GetCreate(), act.GetChange()); len(play.GetData()) > 0 {
		start = state.Start{Game: play.Game, Rules: play.Rules, Seats: int(play.Seats), Data: play.Data, Open: play.Open}
	} else if act.GetStart() { // the number of seats and the setup data are final only at the start
		start = c.start(r.command)
	}
	if start.Seats == 0 || !c.leads() {
		c.putWithPoints(r)
		return
	}
	c.validate(start.Game, game.Setup{Rules: start.Rules, Seats: start.Seats, Data: start.Data, OpenSeats: start.Open}, fromRoom, func(err error) {
		if err != nil {
			r.answer(refusal(err))
			return
		}
		c.putWithPoints(r)
	})
}

// roomDetail explains the refusals that concern the list, chosen seats, correspondence matches and open tables.
func roomDetail(a *coordpb.RoomAct, code game.Code, r *wirepb.Room) string {
	switch {
	case code == wirepb.Code_ROOM_GONE:
		return "the room is no longer open: read the list again"
	case code == wirepb.Code_KICKED:
		return "the host has removed the player from this room"
	case code == wirepb.Code_RULES_INVALID: // the leader has validated the rules, so this is the only remaining cause
		return "a listed room plays at a private table, not in a queue"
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
