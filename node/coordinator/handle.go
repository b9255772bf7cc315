package coordinator

import (
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/game"
	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// Bounds of a request's content. They do not depend on the state, so a request that exceeds them is
// refused without the log.
const (
	maxName       = 32 // runes of a guest's name
	maxEndPlayers = 16
	maxEndStays   = 1024 // an open table also lists players that have left and are not released yet
)

const (
	methodLogout      = "auth.logout"
	methodMatchJoin   = "match.join"
	methodMatchCancel = "match.cancel"
)

// Handle executes auth.*, queue.*, room.*, challenge.*, match.join, match.cancel, match.rematch and the methods of pkg/link that are for the coordinator's leader. from is the link's peer: the gateway
// that pushes go to, or a node; the caller must check that it may call the method. It does not block; reply is called
// exactly once, from any goroutine.
func (c *Coordinator) Handle(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	switch req.GetMethod() {
	case "queue.list":
		reply(c.list(req))
		return
	case link.MethodRevoked:
		reply(c.revocations(req))
		return
	case link.MethodWho:
		reply(c.who(req))
		return
	case link.MethodEngaged:
		reply(c.engaged(req))
		return
	case link.MethodPlayerMatches:
		reply(c.playerMatches(req))
		return
	case link.MethodWhy:
		reply(c.why(req))
		return
	case link.MethodBan:
		c.Ban(req, reply)
		return
	case link.MethodPresent, link.MethodRelay:
		reply(c.present(req))
		return
	case link.MethodMaintain:
		c.maintenance(req, reply)
		return
	case link.MethodPlace:
		c.place(req, reply)
		return
	case "queue.join", "queue.binding": // gateways before link version 5 say nothing else
		c.attend(func(a *state.Attendance) { a.Here(req.GetEpoch()) })
	}
	if strings.HasPrefix(req.GetMethod(), "room.") {
		c.room(req, reply)
		return
	}
	if strings.HasPrefix(req.GetMethod(), "challenge.") || req.GetMethod() == methodRematch {
		c.challenge(req, reply)
		return
	}
	if req.GetFamily().GetLapsed() != 0 {
		c.Readmit(req, reply, func(req *linkpb.Request) { c.Handle(from, req, reply) })
		return
	}
	var command *coordpb.Command
	var err error
	if method := req.GetMethod(); method == methodMatchJoin || method == methodMatchCancel {
		command, err = c.readMatchCall(req)
	} else {
		command, err = read(from, req, state.Level(c.View().Members))
	}
	if err != nil {
		reply(&linkpb.Response{Code: game.CodeOf(err, wirepb.Code_INTERNAL), Detail: err.Error()})
		return
	}
	if b := command.GetRevoke(); b != nil {
		b.LastsMs = lasts(req.GetFamily(), c.cfg.Now())
		reply = c.saving(b, req.GetMethod() == link.MethodLeave, reply)
	}
	r := request{command: command, family: req.GetFamily(), checkedTo: c.checkedTo(req, command), reply: reply, trace: req.GetTrace(), span: c.cfg.Tracer.Join(req.GetTrace(), waitStep)}
	c.putWithPoints(r)
}

// read returns the command for a request, in the format of a level.
func read(from string, req *linkpb.Request, level uint32) (*coordpb.Command, error) {
	place := &coordpb.Place{Gateway: from, Session: req.GetSession()}
	if versions.Presence.At(level) {
		place.Origin = req.GetOrigin()
	}
	place.OpenTables = req.GetOpenTables() && versions.OpenTables.At(level)
	player, epoch := req.GetPlayer(), req.GetEpoch()
	if player == 0 && strings.HasPrefix(req.GetMethod(), "queue.") {
		return nil, game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
	}
	switch req.GetMethod() {
	case "auth.guest":
		m := &wirepb.GuestRequest{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		name, err := cleanName(m.GetName())
		if err != nil {
			return nil, err
		}
		return &coordpb.Command{Body: &coordpb.Command_Guest{Guest: &coordpb.Guest{Name: name, Place: place}}}, nil
	case "auth.resume", "auth.return": // the gateway has verified the token and removed it
		if player == 0 {
			return nil, game.Errorf(wirepb.Code_TOKEN_INVALID, "no player")
		}
		m := &wirepb.ResumeRequest{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		resume := &coordpb.Resume{Player: player, Place: place, Device: m.GetDevice(), Attempt: m.GetAttempt()}
		if versions.Revocations.At(level) {
			resume.Family = req.GetFamily().GetNumber()
		}
		if versions.Accounts.At(level) {
			resume.Name = req.GetFamily().GetName()
		}
		if versions.Policies.At(level) {
			resume.Epoch = m.GetEpoch()
		}
		return &coordpb.Command{Body: &coordpb.Command_Resume{Resume: resume}}, nil
	case link.MethodEnter, link.MethodLeave, link.MethodRename:
		return account(req, place, level)
	case methodLogout:
		switch {
		case player == 0:
			return nil, game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
		case !versions.Revocations.At(level):
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, noFamilies)
		case epoch == 0 && req.GetFamily().GetNumber() == 0: // that would end all that the player has begun
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "neither a session's epoch nor a login")
		}
		return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: &coordpb.Revoke{
			Player: player, Epoch: epoch, Family: req.GetFamily().GetNumber(),
			Guest: versions.Policies.At(level) && req.GetFamily() != nil && req.GetFamily().GetEndsUnix() == 0,
		}}}, nil
	case "queue.join":
		m := &wirepb.JoinRequest{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		if m.GetNumber() == 0 || len(m.GetQueue()) > state.MaxQueueName || len(m.GetMode()) > state.MaxQueueName {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "number must not be 0, and queue and mode names are limited to 64 bytes")
		}
		return &coordpb.Command{Body: &coordpb.Command_Join{Join: &coordpb.Join{
			Player: player, Epoch: epoch, Number: m.GetNumber(),
			Queue: m.GetQueue(), Mode: m.GetMode(), Stake: m.GetStake(), Hands: m.GetHands(), OpenTables: place.OpenTables,
		}}}, nil
	case "queue.cancel":
		m := &wirepb.CancelRequest{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		if m.GetNumber() == 0 {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "number must not be 0")
		}
		return &coordpb.Command{Body: &coordpb.Command_Cancel{Cancel: &coordpb.Cancel{
			Player: player, Epoch: epoch, Number: m.GetNumber(), Ticket: m.GetTicket(),
		}}}, nil
	case "queue.binding":
		return &coordpb.Command{Body: &coordpb.Command_Binding{Binding: &coordpb.Binding{Player: player, Epoch: epoch}}}, nil
	case link.MethodJoin:
		m := &linkpb.Join{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		if len(m.GetName()) > state.MaxServer || len(m.GetServer()) > state.MaxServer || len(m.GetZone()) > state.MaxServer {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "a name is too long")
		}
		if err := checkVersions(m.GetVersions()); err != nil {
			return nil, err
		}
		replace := &coordpb.Replace{Name: m.GetName(), Server: m.GetServer(), Versions: m.GetVersions()}
		if versions.Scaling.At(level) {
			replace.Fresh, replace.Zone = m.GetFresh(), m.GetZone()
		}
		return &coordpb.Command{Body: &coordpb.Command_Replace{Replace: replace}}, nil
	case "cluster.ended":
		m := &linkpb.TableEnded{}
		if err := decode(req, m); err != nil {
			return nil, err
		}
		if len(m.GetPlayers()) > max(maxEndPlayers, min(len(m.GetTickets()), maxEndStays)) {
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "%d players", len(m.GetPlayers()))
		}
		ended := &coordpb.Ended{Table: m.GetTable(), Players: m.GetPlayers()}
		if versions.Rooms.At(level) && len(m.GetAbandoned()) <= maxEndPlayers {
			ended.Abandoned = m.GetAbandoned()
		}
		if versions.OpenTables.At(level) {
			ended.Tickets, ended.Continues, ended.AbortedBy = m.Tickets[:min(len(m.Tickets), len(m.Players))], m.Continues, m.AbortedBy
		} else if m.Continues || m.AbortedBy != 0 { // this replica is behind the shard
			return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "this node has not reached level %d", versions.OpenTables)
		}
		return &coordpb.Command{Body: &coordpb.Command_Ended{Ended: ended}}, nil
	}
	return nil, game.Errorf(wirepb.Code_UNKNOWN_METHOD, "unknown coordinator method %.64q", req.GetMethod())
}

func decode(req *linkpb.Request, m proto.Message) error {
	if err := proto.Unmarshal(req.GetPayload(), m); err != nil {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "%s: %v", req.GetMethod(), err)
	}
	return nil
}

// cleanName trims a name and refuses one with characters that could disturb other players' screens.
func cleanName(name string) (string, error) {
	name = strings.TrimSpace(name)
	if utf8.RuneCountInString(name) > maxName {
		return "", game.Errorf(wirepb.Code_BAD_REQUEST, "name of more than %d characters", maxName)
	}
	for _, r := range name {
		if !unicode.IsPrint(r) && !unicode.Is(unicode.Join_Control, r) { // node/login decides where a joiner may stand
			return "", game.Errorf(wirepb.Code_BAD_REQUEST, "name with an unprintable character %U", r)
		}
	}
	return name, nil
}

// response encodes the result of an applied command as the answer to its request.
func (c *Coordinator) response(to request, r state.Result, now time.Time) (*linkpb.Response, error) {
	if resume := to.command.GetResume(); resume != nil && r.Code == wirepb.Code_LOGGED_OUT {
		return &linkpb.Response{Code: r.Code, Detail: c.RevocationReason(resume.GetPlayer(), resume.GetFamily())}, nil
	}
	var m proto.Message
	if to.room {
		room := c.roomOf(to.command)
		c.remind(game.PlayerID(to.command.GetRoom().GetPlayer()), r.Ticket)
		m = &wirepb.RoomReply{Room: room}
		if r.Code == wirepb.Code_SUPERSEDED || r.Code == wirepb.Code_SESSION_FORGOTTEN || r.Code == wirepb.Code_LOGGED_OUT {
			m = nil // the player's other sessions are none of this one's business
		}
		out, err := answerWith(r.Code, m)
		out.Detail = roomDetail(to.command.GetRoom(), r.Code, room)
		return out, err
	}
	switch to.command.GetBody().(type) {
	case *coordpb.Command_Guest, *coordpb.Command_Resume:
		if r.Code != wirepb.Code_OK {
			break
		}
		family := &linkpb.Family{Number: state.FamilyOf(to.family.GetNumber(), r.Epoch), EndsUnix: to.family.GetEndsUnix(), Name: r.Name, Checked: to.checkedTo}
		if family.EndsUnix != 0 {
			family.Turn, family.Token = to.family.GetTurn(), to.family.GetToken()
			if to.family.GetNumber() == 0 {
				family.Turn = 1
			}
		}
		text, err := c.sign(r.Player, family, now)
		if err != nil {
			return nil, err
		}
		m = &wirepb.LoginReply{
			Player: uint64(r.Player), Name: r.Name, Token: text, Epoch: r.Epoch,
			Ticket: r.Ticket, Table: uint64(r.Table), Unqueued: r.Lost.Message(), EndsUnix: family.EndsUnix, Room: r.Room,
		}
	case *coordpb.Command_Join:
		join := &wirepb.JoinReply{Ticket: r.Ticket, Table: uint64(r.Table), Points: r.Points}
		if m = join; r.Code == wirepb.Code_BARRED {
			join.WaitMs = uint32(r.Floor)
		} else {
			join.Floor = r.Floor
		}
	case *coordpb.Command_MatchJoin:
		m = &wirepb.MatchJoinReply{Ticket: r.Ticket}
	case *coordpb.Command_Unseat:
		m = &coordpb.Stay{Id: r.Ticket}
	case *coordpb.Command_Challenge:
		return c.challengeResponse(to.command.GetChallenge(), r), nil
	case *coordpb.Command_Place:
		m = &linkpb.PlaceReply{Ticket: r.Ticket, Room: r.Room}
	case *coordpb.Command_Cancel:
		m = &wirepb.CancelReply{Table: uint64(r.Table)}
	case *coordpb.Command_Binding:
		m = &wirepb.BindingReply{Ticket: r.Ticket, Table: uint64(r.Table), Progress: c.progress(r.Ticket, now), Unqueued: r.Lost.Message()}
	}
	out, err := answerWith(r.Code, m)
	out.Detail = openDetail(r.Code)
	return out, err
}

func answerWith(code game.Code, m proto.Message) (*linkpb.Response, error) {
	out := &linkpb.Response{Code: code}
	if m == nil {
		return out, nil
	}
	var err error
	out.Payload, err = proto.Marshal(m)
	return out, err
}
