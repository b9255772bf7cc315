package shard

import (
	"maps"
	"slices"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// handler executes a request from the named peer. It either returns an error, or ensures that reply is called once.
type handler func(s *Shard, from string, req *linkpb.Request, reply func(*linkpb.Response)) error

// method says how a shard executes one method.
type method struct {
	handle handler
	// seated methods are for a player of the request's table. The leader checks that before it calls handle.
	seated bool
	// duringTransfer methods do not wait while a transfer has frozen the request's table.
	duringTransfer bool
}

// methods is the shard's dispatch table. A node checks it against the declared methods when it starts.
var methods = map[string]method{
	wirepb.MethodTableAttach: {handle: (*Shard).handleAttach, seated: true},
	wirepb.MethodTableDetach: {handle: anyPeer((*Shard).handleDetach), seated: true},
	wirepb.MethodTableMove:   {handle: anyPeer((*Shard).handleMove), seated: true},
	wirepb.MethodTableHints:  {handle: anyPeer((*Shard).handleHints), seated: true},
	wirepb.MethodTableTalk:   {handle: anyPeer((*Shard).handleTalk), seated: true},
	wirepb.MethodTableReport: {handle: anyPeer((*Shard).handleReport), seated: true},
	wirepb.MethodTableLeave:  {handle: anyPeer((*Shard).handleLeave), seated: true},
	wirepb.MethodTableCheer:  {handle: anyPeer((*Shard).handleSpectatorChat)},

	link.MethodAbort:       {handle: anyPeer((*Shard).handleAbort)},
	link.MethodForfeit:     {handle: anyPeer((*Shard).handleForfeit)},
	link.MethodAdoptClocks: {handle: anyPeer((*Shard).handleAdoptClocks)},
	link.MethodPeek:        {handle: anyPeer((*Shard).handlePeek)},
	link.MethodSeat:        {handle: anyPeer((*Shard).handleSeat)},
	link.MethodWatch: {handle: func(s *Shard, _ string, req *linkpb.Request, reply func(*linkpb.Response)) error {
		return s.handleWatch(req, reply, false)
	}},

	link.MethodCreate:      {handle: anyPeer((*Shard).handleCreate), duringTransfer: true},
	link.MethodConfirm:     {handle: anyPeer((*Shard).handleConfirm), duringTransfer: true},
	link.MethodTransfer:    {handle: anyPeer((*Shard).handleTransfer), duringTransfer: true},
	link.MethodReadMatches: {handle: anyPeer((*Shard).handleReadMatches), duringTransfer: true},
	link.MethodCensus:      {handle: anyPeer((*Shard).handleCensus), duringTransfer: true},
	link.MethodSignals:     {handle: (*Shard).handleSignals, duringTransfer: true},
	link.MethodReattach:    {handle: (*Shard).handleReattach, duringTransfer: true},
}

// anyPeer makes a handler of a function that need not know the peer.
func anyPeer(f func(*Shard, *linkpb.Request, func(*linkpb.Response)) error) handler {
	return func(s *Shard, _ string, req *linkpb.Request, reply func(*linkpb.Response)) error {
		return f(s, req, reply)
	}
}

// Methods names the methods that Shard.Handle executes.
func Methods() []string { return slices.Sorted(maps.Keys(methods)) }

// Handle executes a request of a gateway or a node. It does not block; reply is called exactly once, from any goroutine, and must not
// block. Apart from requests that cannot be proposed (NOT_LEADER, a limit), Handle itself refuses only what no state of the table would
// accept; everything else is decided when the command is applied.
func (s *Shard) Handle(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	switch m, known := methods[req.GetMethod()]; {
	case !known:
		replyIfError(game.Errorf(wirepb.Code_UNKNOWN_METHOD, "%q is not a method of a table", req.GetMethod()), reply)
	case !m.duringTransfer && s.mayMove(req):
		s.handleMovable(m, from, req, reply, s.cfg.Now().Add(frozenWait))
	default:
		replyIfError(s.handle(m, from, req, reply), reply)
	}
}

func (s *Shard) handle(m method, from string, req *linkpb.Request, reply func(*linkpb.Response)) error {
	if m.seated {
		return s.handleSeated(m.handle, from, req, reply, false)
	}
	return m.handle(s, from, req, reply)
}

// handleSeated passes on the request of a player who sits at its table. looked means that the state was brought up to date for it.
func (s *Shard) handleSeated(next handler, from string, req *linkpb.Request, reply func(*linkpb.Response), looked bool) error {
	id := game.TableID(req.GetTable())
	switch {
	case id.Shard() != s.cfg.Group:
		return game.Errorf(wirepb.Code_BAD_REQUEST, "table %v does not belong to shard %d", id, s.cfg.Group)
	case req.GetPlayer() == 0:
		return game.Errorf(wirepb.Code_NOT_LOGGED_IN, "no player")
	case s.runtime.Term() == 0:
		return refused(wirepb.Code_NOT_LEADER)
	}
	switch there, err := s.known.refuse(id, req.GetPlayer(), looked); {
	case err != nil:
		return err
	case !there && looked:
		return game.Errorf(wirepb.Code_TABLE_UNAVAILABLE, "the table is not here yet")
	case !there:
		return s.look(
			func() { replyIfError(s.handleSeated(next, from, req, reply, true), reply) },
			func(r *table.Reply) { reply(response(r)) },
		)
	case s.known.isStalled(id):
		return s.handleStalled(from, req, reply)
	}
	return next(s, from, req, reply)
}
