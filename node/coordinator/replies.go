package coordinator

import (
	"cmp"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// encoder builds the response to a request from its command's result. It runs after the entry is applied, outside the leader's loop.
type encoder func(c *Coordinator, to request, r state.Result) *linkpb.Response

// result returns a response with a command's code, and with m unless that is nil.
func (c *Coordinator) result(code game.Code, m proto.Message) *linkpb.Response {
	payload, err := proto.Marshal(m)
	if err != nil {
		return c.unencodable(err)
	}
	return &linkpb.Response{Code: code, Detail: openDetail(code), Payload: payload}
}

func (c *Coordinator) unencodable(err error) *linkpb.Response {
	c.cfg.Logger.Error("cannot encode a reply", "error", err)
	return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE}
}

// loginReply builds the reply to a login, with a newly signed token unless the client's own is young and up to date.
func (c *Coordinator) loginReply(to request, r state.Result) *linkpb.Response {
	if resume := to.command.GetResume(); resume != nil && r.Code == wirepb.Code_LOGGED_OUT {
		return &linkpb.Response{Code: r.Code, Detail: c.RevocationReason(resume.GetPlayer(), resume.GetFamily())}
	}
	if r.Code != wirepb.Code_OK {
		return c.result(r.Code, nil)
	}
	family := &linkpb.Family{Number: state.FamilyOf(to.family.GetNumber(), r.Epoch), EndsUnix: to.family.GetEndsUnix(), Name: r.Name, Checked: to.checkedTo}
	if family.EndsUnix != 0 {
		family.Turn, family.Token = to.family.GetTurn(), to.family.GetToken()
		if to.family.GetNumber() == 0 {
			family.Turn = 1
		}
	}
	m := &wirepb.LoginReply{
		Player: uint64(r.Player), Name: r.Name, Epoch: r.Epoch,
		Ticket: r.Ticket, Table: uint64(r.Table), Unqueued: r.Lost.Message(), EndsUnix: family.EndsUnix, Room: r.Room, Unseated: r.Lost.Unseated(),
	}
	if !sameClaims(to.young, family) {
		var err error
		if m.Token, err = c.sign(r.Player, family, c.cfg.Now()); err != nil {
			return c.unencodable(err)
		}
	}
	m.LeftRoom, m.MissedResult = c.missed(r.Player, family.Number)
	m.RematchOffers = c.openOffers(r.Player)
	return c.result(r.Code, m)
}

// sameClaims reports whether a token, which may be nil, says what a new one would. It ignores Checked, which rises with every logout of
// any player.
func sameClaims(old, next *linkpb.Family) bool {
	if old == nil {
		return false
	}
	return old.Number == next.Number && old.Name == next.Name && old.EndsUnix == next.EndsUnix && old.Turn == next.Turn && old.Token == next.Token
}

func (c *Coordinator) joinReply(_ request, r state.Result) *linkpb.Response {
	m := &wirepb.JoinReply{Ticket: r.Ticket, Table: uint64(r.Table), Points: r.Points}
	if r.Code == wirepb.Code_BARRED {
		m.WaitMs = uint32(r.WaitMs())
	} else {
		m.Floor = r.Floor
	}
	return c.result(r.Code, m)
}

func (c *Coordinator) cancelReply(_ request, r state.Result) *linkpb.Response {
	return c.result(r.Code, &wirepb.CancelReply{Table: uint64(r.Table)})
}

func (c *Coordinator) bindingReply(_ request, r state.Result) *linkpb.Response {
	progress := c.progress(r.Ticket, c.cfg.Now())
	return c.result(r.Code, &wirepb.BindingReply{Ticket: r.Ticket, Table: uint64(r.Table), Progress: progress, Unqueued: r.Lost.Message()})
}

func (c *Coordinator) matchJoinReply(_ request, r state.Result) *linkpb.Response {
	return c.result(r.Code, &wirepb.MatchJoinReply{Ticket: r.Ticket})
}

func (c *Coordinator) placeReply(_ request, r state.Result) *linkpb.Response {
	return c.result(r.Code, &linkpb.PlaceReply{Ticket: r.Ticket, Room: r.Room})
}

func (c *Coordinator) unseatReply(_ request, r state.Result) *linkpb.Response {
	return c.result(r.Code, &coordpb.Stay{Id: r.Stay()})
}

func (c *Coordinator) challengeReply(to request, r state.Result) *linkpb.Response {
	if r.Code != wirepb.Code_OK {
		return &linkpb.Response{Code: r.Code, Detail: r.Detail}
	}
	c.mu.Lock()
	shown := c.state.ShowChallenge(r.Challenge(), game.PlayerID(to.command.GetChallenge().GetPlayer()))
	c.mu.Unlock()
	return encoded(&wirepb.ChallengeReply{Challenge: shown})
}

// roomReply returns the player's current room. Most refusals include it too.
func (c *Coordinator) roomReply(to request, r state.Result) *linkpb.Response {
	act := to.command.GetRoom() // nil in room.show
	c.mu.Lock()
	room := c.state.Room(game.PlayerID(cmp.Or(act.GetPlayer(), to.command.GetBinding().GetPlayer())))
	c.mu.Unlock()
	c.remind(game.PlayerID(act.GetPlayer()), r.Ticket)
	if r.Code == wirepb.Code_SUPERSEDED || r.Code == wirepb.Code_SESSION_FORGOTTEN || r.Code == wirepb.Code_LOGGED_OUT {
		return c.result(r.Code, nil) // an ended session must not see the room of the player's newer session
	}
	out := c.result(r.Code, &wirepb.RoomReply{Room: room})
	out.Detail = roomDetail(act, r.Code, room)
	return out
}
