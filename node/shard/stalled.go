package shard

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/movecodec"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A leader that cannot play a correspondence match transfers the leadership. If no replica takes it within versionGrace, the leader
// pauses the match. It then answers the players of a Go game's match without log entries, because the replicas would have to keep
// every logged command.

var (
	// errStalled is retried by clients, because another leader may play the match.
	errStalled = game.Errorf(wirepb.Code_TABLE_UNAVAILABLE, "this node cannot play the match's game")
	// errSuspended answers requests once the match is paused. Clients do not retry it.
	errSuspended = game.Errorf(wirepb.Code_INTERNAL, "the game is failing or missing; the match and its clocks are paused until it is repaired")
)

// pauseUnplayable returns the next commands that pause the matches which this leader cannot play. The caller holds Shard.mu.
func (l *leadership) pauseUnplayable() (commands []*tablepb.Command) {
	since := &l.supervision.unplayableSince
	switch {
	case len(l.s.known.unpaused) == 0:
		*since = time.Time{}
		return nil
	case since.IsZero():
		*since = l.Now()
	}
	if l.Now().Sub(*since) < versionGrace {
		return nil
	}
	for _, id := range l.some(l.s.known.unpaused, func(t *table.Table) bool { return t.Stalled() || t.Pausable() }) {
		commands = append(commands, pausing(id, &tablepb.Pause{}))
		if t := l.s.state.Table(id); t.Stalled() && len(t.Attachments()) > 0 { // make the players' gateways attach again, so that they get the paused view
			l.after(tendPause, func() { l.challenge(id, anyAttachment) })
		}
	}
	return commands
}

// warnStranded logs each game whose paused matches this leader cannot play, once per leadership.
func (l *leadership) warnStranded() {
	k, warned := &l.s.known, &l.supervision.warned
	k.mu.RLock()
	defer k.mu.RUnlock()
	for name := range k.stranded {
		if l.tookOver && !slices.Contains(*warned, name) {
			*warned = append(*warned, name)
			l.s.cfg.Logger.Warn("matches are paused because this build cannot play them; see admin games", "game", name)
		}
	}
}

// handleStalled handles a player's request for a stalled match.
func (s *Shard) handleStalled(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) error {
	var attach wirepb.AttachRequest
	var move wirepb.MoveRequest
	var err error
	switch req.GetMethod() {
	case wirepb.MethodTableAttach:
		err = decode(req, &attach)
	case wirepb.MethodTableMove:
		err = decode(req, &move)
	case wirepb.MethodTableDetach:
		return s.handleDetach(req, reply)
	}
	if err != nil {
		return err
	}
	show := func(r *linkpb.Response, v *wirepb.TableView) {
		reply(r)
		// The push has event number 0, so that the client's next attach starts over, whichever events this replica has missed.
		payload, _ := proto.Marshal(v) // cannot fail: the table has encoded the same strings before
		s.cfg.Push(gateway, &linkpb.Push{Session: req.GetSession(), Epoch: req.GetEpoch(), Kind: wirepb.Push_SNAPSHOT, Table: req.GetTable(), Payload: payload})
	}
	return refused(s.put(item{answer: func(r *table.Reply) { reply(response(r)) }, after: func(*leadership) {
		switch v, err := s.suspendedView(req); {
		case err != nil:
			replyIfError(err, reply)
		case req.GetMethod() == wirepb.MethodTableAttach:
			show(attachedStalled(v, attach.GetLastEvent()), v)
		case move.GetResign():
			replyIfError(s.resignStalled(req, &move, v, show, reply), reply)
		default:
			replyIfError(errSuspended, reply)
		}
	}}))
}

// suspendedView returns the view of the request's player, if the match is stalled and paused.
func (s *Shard) suspendedView(req *linkpb.Request) (*wirepb.TableView, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t := s.state.Decoded(game.TableID(req.GetTable()))
	if t == nil || !t.Suspended() {
		return nil, errStalled
	}
	return t.StalledView(game.PlayerID(req.GetPlayer()), req.GetEpoch())
}

// attachedStalled builds the reply to an attach at a stalled match whose view is v. An attempt to resume gets RESUME_INVALID.
func attachedStalled(v *wirepb.TableView, lastEvent uint64) *linkpb.Response {
	r := new(linkpb.Response)
	r.Payload, _ = proto.Marshal(&wirepb.AttachReply{Seat: v.GetSeat(), NextNumber: v.GetNextNumber(), Match: v.GetOpened().GetMatch()}) // cannot fail: it has no strings
	if lastEvent > 0 {
		r.Code = wirepb.Code_RESUME_INVALID
	}
	return r
}

// resignStalled logs a resignation, which takes effect once a build can play the match, and shows the player that it is recorded.
func (s *Shard) resignStalled(
	req *linkpb.Request, m *wirepb.MoveRequest, v *wirepb.TableView, show func(*linkpb.Response, *wirepb.TableView), reply func(*linkpb.Response),
) error {
	accepted := &linkpb.Response{Payload: movecodec.EncodeReply(m.GetNumber() + 1)}
	if len(v.Resigned) == 0 {
		v.Resigned = make([]bool, len(v.Totals))
	}
	if v.Resigned[v.Seat] { // the seat has already resigned
		reply(accepted)
		return nil
	}
	v.Resigned[v.Seat], v.NextNumber = true, m.GetNumber()+1
	c := &tablepb.Command{Table: req.GetTable(), Body: &tablepb.Command_Resign{Resign: &tablepb.Resign{Player: req.GetPlayer()}}}
	return s.propose(c, req, func(r *linkpb.Response) {
		if r.GetCode() == wirepb.Code_OK {
			show(accepted, v)
		} else {
			reply(r)
		}
	})
}
