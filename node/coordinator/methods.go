package coordinator

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// method says how the coordinator executes one method: through the log (read and encode), or by a function of its own (handle).
type method struct {
	// read checks what does not depend on the state, and returns the command. encode builds the reply from its result; nil = only a code.
	read   reader
	encode encoder
	// handle either returns an error, which becomes the refusal, or ensures that the call is answered exactly once.
	handle func(call) error

	signs   bool // the reply has a session token
	player  bool // a call without a player is refused
	present bool // a call shows that its player is connected; gateways before link version 5 report that in no other way
}

type reader func(call) (*coordpb.Command, error)

// methods is the coordinator's dispatch table. A node checks it against the declared methods when it starts.
var methods = map[string]method{
	wirepb.MethodAuthGuest:  {read: decoded(call.readGuest), encode: (*Coordinator).loginReply, signs: true},
	wirepb.MethodAuthResume: {read: decoded(call.readResume), encode: (*Coordinator).loginReply, signs: true},
	wirepb.MethodAuthReturn: {read: decoded(call.readResume), encode: (*Coordinator).loginReply, signs: true},
	wirepb.MethodAuthLogout: {read: call.readLogout, player: true},
	link.MethodEnter:        {read: ofAccount(call.readEnter), encode: (*Coordinator).loginReply, signs: true},
	link.MethodLeave:        {read: ofAccount(call.readLeave)},
	link.MethodRename:       {read: ofAccount(call.readRename)},

	wirepb.MethodQueueList:    {handle: hint(call.list)},
	wirepb.MethodQueueJoin:    {read: decoded(call.readJoin), encode: (*Coordinator).joinReply, player: true, present: true},
	wirepb.MethodQueueCancel:  {read: decoded(call.readCancel), encode: (*Coordinator).cancelReply, player: true},
	wirepb.MethodQueueBinding: {read: call.readBinding, encode: (*Coordinator).bindingReply, player: true, present: true},
	wirepb.MethodMatchJoin:    {read: ofMatches(call.readMatchJoin), encode: (*Coordinator).matchJoinReply, player: true},
	wirepb.MethodMatchCancel:  {read: ofMatches(call.readMatchCancel), player: true},

	wirepb.MethodRoomCreate:  roomAct(call.createRoom),
	wirepb.MethodRoomEnter:   roomAct(call.enterRoom),
	wirepb.MethodRoomLeave:   roomAct(call.leaveRoom),
	wirepb.MethodRoomReady:   roomAct(call.readyInRoom),
	wirepb.MethodRoomChange:  roomAct(call.changeRoom),
	wirepb.MethodRoomSeat:    roomAct(call.chooseSeat),
	wirepb.MethodRoomSit:     roomAct(call.sitDown),
	wirepb.MethodRoomKick:    roomAct(call.kickFromRoom),
	wirepb.MethodRoomStart:   roomAct(call.startRoom),
	wirepb.MethodRoomRematch: roomAct(call.rematchInRoom),
	wirepb.MethodRoomDecline: {handle: atLeader(call.declineRematch), player: true},
	wirepb.MethodRoomShow:    inRoom(call.readBinding),
	wirepb.MethodRoomTalk:    {handle: atLeader(call.talk), present: true},
	wirepb.MethodRoomScreen:  {handle: query(call.screen), present: true},

	wirepb.MethodRoomPublish:    roomAct(call.publishRoom),
	wirepb.MethodRoomList:       {handle: hint(call.listRooms)},
	wirepb.MethodRoomInvitation: {handle: query(call.invitation)},

	wirepb.MethodChallengeSend:     {handle: challenge((*challengeCall).send)},
	wirepb.MethodChallengeShow:     {handle: challenge((*challengeCall).show)},
	wirepb.MethodChallengeAccept:   {handle: challenge((*challengeCall).accept)},
	wirepb.MethodChallengeDecline:  {handle: challenge(answerWith(coordpb.ChallengeAct_DECLINE))},
	wirepb.MethodChallengeWithdraw: {handle: challenge(answerWith(coordpb.ChallengeAct_WITHDRAW))},
	wirepb.MethodChallengeDismiss:  {handle: challenge((*challengeCall).dismiss)},
	wirepb.MethodMatchRematch:      {handle: challenge((*challengeCall).rematch)},

	link.MethodBlock:              {read: decoded(call.readBlock), player: true},
	link.MethodChallenges:         {handle: query(call.listChallenges)},
	link.MethodWithdrawChallenges: {read: decoded(call.readWithdrawChallenges), encode: (*Coordinator).withdrawChallengesReply},

	link.MethodJoin:          {read: decoded(call.readNodeJoin)},
	link.MethodEnded:         {read: decoded(call.readEnded)},
	link.MethodPresent:       {handle: hint(call.present)},
	link.MethodRelay:         {handle: hint(call.present)},
	link.MethodEngaged:       {handle: query(call.engaged)},
	link.MethodPlaying:       {handle: typed(call.playing)},
	link.MethodSpending:      {read: decoded(call.readSpending)},
	link.MethodRevoked:       {handle: hint(call.revocations)},
	link.MethodWho:           {handle: query(call.who)},
	link.MethodWhy:           {handle: query(call.why)},
	link.MethodPlayerMatches: {handle: query(call.playerMatches)},
	link.MethodBan:           {handle: typed(call.ban)},
	link.MethodMaintain:      {handle: call.maintenance},
	link.MethodPlace:         {handle: call.place},
}

// Methods names the methods that Coordinator.Handle executes.
func Methods() []string { return slices.Sorted(maps.Keys(methods)) }

// call is a request that the coordinator is executing.
type call struct {
	*Coordinator
	from  string // name of the process that sent the request
	req   *linkpb.Request
	reply func(*linkpb.Response)
}

// Handle executes one of Methods. from is the link's peer: the gateway that pushes go to, or a node. The caller must check that the peer
// may call the method. Handle does not block; reply is called exactly once, from any goroutine.
func (c *Coordinator) Handle(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	m, known := methods[req.GetMethod()]
	if m.present {
		c.attend(func(a *state.Attendance) { a.Here(req.GetEpoch()) })
	}
	if req.GetEpoch() != 0 {
		reply = c.explainingBan(req.GetPlayer(), reply)
	}
	var err error
	switch {
	case !known:
		err = game.Errorf(wirepb.Code_UNKNOWN_METHOD, "unknown coordinator method %.64q", req.GetMethod())
	case m.signs && !c.signs():
		err = errKeyRejected
	case m.handle == nil && req.GetFamily().GetLapsed() != 0:
		c.Readmit(req, reply, func(req *linkpb.Request) { c.Handle(from, req, reply) })
	case m.player && req.GetPlayer() == 0:
		err = game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
	case m.handle != nil:
		err = m.handle(call{c, from, req, reply})
	default:
		err = call{c, from, req, reply}.submit(m)
	}
	if err != nil {
		reply(refusal(err))
	}
}

// submit reads a call's command, adds the data that only the leader can look up, and queues the command for the log.
func (c call) submit(m method) error {
	command, err := m.read(c)
	if err != nil {
		return err
	}
	r := c.request(command, m.encode)
	r.family, r.checkedTo = c.req.GetFamily(), c.checkedTo(c.req, command)
	r.young = c.req.GetYoungToken()
	if revoke := command.GetRevoke(); revoke != nil {
		revoke.LastsMs = tokenLifetimeMs(c.req.GetFamily(), c.cfg.Now())
		r.reply = c.saving(revoke, c.req.GetMethod() == link.MethodLeave, c.reply)
	}
	switch room := command.GetRoom(); {
	case room.GetRematch() != 0:
		c.putRematch(r)
	case room.GetEnter() != 0:
		c.putEnter(r, enterLookups)
	case room != nil:
		c.putValidated(r)
	default:
		c.putWithPoints(r)
	}
	return nil
}

// request returns the request whose result answers the call.
func (c call) request(command *coordpb.Command, encode encoder) request {
	trace := c.req.GetTrace()
	return request{command: command, encode: encode, reply: c.reply, trace: trace, span: c.cfg.Tracer.Join(trace, waitStep)}
}

// message is a pointer to the generated type M.
type message[M any] interface {
	*M
	proto.Message
}

// decoded makes a reader from a function that takes the decoded payload.
func decoded[M any, P message[M]](read func(call, P) (*coordpb.Command, error)) reader {
	return func(c call) (*coordpb.Command, error) {
		m := P(new(M))
		if err := decode(c.req, m); err != nil {
			return nil, err
		}
		return read(c, m)
	}
}

// typed decodes the payload, and then calls handle.
func typed[M any, P message[M]](handle func(call, P) error) func(call) error {
	return func(c call) error {
		m := P(new(M))
		if err := decode(c.req, m); err != nil {
			return err
		}
		return handle(c, m)
	}
}

// atLeader is like typed, for methods that read the leader's memory instead of going through the log. It calls handle only when that
// memory is current.
func atLeader[M any, P message[M]](handle func(call, P) error) func(call) error {
	return typed(func(c call, m P) error {
		c.whenCurrent(func() {
			if err := handle(c, m); err != nil {
				c.reply(refusal(err))
			}
		}, c.reply)
		return nil
	})
}

// query is atLeader for a function that returns its answer. To reject old sessions, answer must call state.State.CheckSession itself.
func query[M any, P message[M]](answer func(call, P) *linkpb.Response) func(call) error {
	return atLeader(func(c call, m P) error {
		c.reply(answer(c, m))
		return nil
	})
}

// hint is like query, but a leader that has just been replaced may give an outdated answer. It is for what callers poll, where such an
// answer only delays news until the next poll.
func hint[M any, P message[M]](answer func(call, P) *linkpb.Response) func(call) error {
	return typed(func(c call, m P) error {
		if !c.leads() {
			return &game.Error{Code: wirepb.Code_NOT_LEADER}
		}
		c.reply(answer(c, m))
		return nil
	})
}

func decode(req *linkpb.Request, m proto.Message) error {
	if err := proto.Unmarshal(req.GetPayload(), m); err != nil {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "%s: %v", req.GetMethod(), err)
	}
	return nil
}

// refusal is the response for an error.
func refusal(err error) *linkpb.Response {
	return refusalOr(wirepb.Code_INTERNAL, err)
}

// refusalOr is like refusal, but uses fallback for an error without a code. Clients print the code, so the detail does not
// repeat it.
func refusalOr(fallback game.Code, err error) *linkpb.Response {
	coded, ok := errors.AsType[*game.Error](err)
	if !ok {
		return &linkpb.Response{Code: fallback, Detail: err.Error()}
	}
	return &linkpb.Response{Code: coded.Code, Detail: strings.Replace(err.Error(), coded.Error(), coded.Detail, 1)}
}

// encoded is the response for a success.
func encoded(m proto.Message) *linkpb.Response {
	payload, err := proto.Marshal(m)
	if err != nil {
		return refusal(err)
	}
	return &linkpb.Response{Payload: payload}
}
