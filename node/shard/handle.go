package shard

import (
	"bytes"
	"encoding/json"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/creation"
	"teahouse/node/table/movecodec"
	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// replyIfError replies with err, unless that is nil.
func replyIfError(err error, reply func(*linkpb.Response)) {
	if err != nil {
		reply(response(&table.Reply{Code: game.CodeOf(err, wirepb.Code_INTERNAL), Detail: err.Error()}))
	}
}

func (s *Shard) handleAttach(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m wirepb.AttachRequest
	if err := decode(req, &m); err != nil {
		return err
	}
	attach := &tablepb.Attach{
		Player: req.GetPlayer(), Epoch: req.GetEpoch(), Gateway: gateway, Session: req.GetSession(), LastEvent: m.GetLastEvent(), LagMs: s.cfg.lag(req),
	}
	return s.propose(&tablepb.Command{Table: req.GetTable(), Body: &tablepb.Command_Attach{Attach: attach}}, req, reply)
}

func (s *Shard) handleMove(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m wirepb.MoveRequest
	if !movecodec.DecodeRequest(req.GetPayload(), &m) {
		if err := decode(req, &m); err != nil {
			return err
		}
	}
	if len(m.Move) > budget.Move && json.Valid(m.Move) { // the limit counts UTF-8, not the escapes of the client's encoder
		m.Move = utf8json.Unescape(m.Move)
	}
	m.Move = s.withPlainIntegers(game.TableID(req.GetTable()), m.Move)
	if len(m.GetMove()) > budget.Move {
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "a move of %d bytes, at most %d", len(m.GetMove()), budget.Move)
	}
	if len(m.GetNonce()) > fair.MaxNonce {
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "a nonce of %d bytes, at most %d", len(m.GetNonce()), fair.MaxNonce)
	}
	if _, known := wirepb.AutoPlay_name[int32(m.GetAutoPlay())]; !known { // in the log it would halt the replicas
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "auto-play %d is not known", m.GetAutoPlay())
	}
	if _, known := wirepb.TableAction_name[int32(m.GetAction())]; !known { // an unknown action would halt the replicas too
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "action %d is not known", m.GetAction())
	}
	c := &tablepb.Command{Table: req.GetTable()}
	c.Body = &tablepb.Command_Move{Move: &tablepb.Move{
		Player: req.GetPlayer(), Epoch: req.GetEpoch(), Number: m.GetNumber(), Prompt: m.GetPrompt(),
		Move: m.GetMove(), AutoPlay: m.GetAutoPlay(), Nonce: m.GetNonce(), Hand: m.GetHand(),
		Ready: m.GetReady(), Resign: m.GetResign(), Action: m.GetAction(), LagMs: s.cfg.lag(req),
	}}
	key := moveKey{table: req.GetTable(), player: req.GetPlayer()}
	open := &openMove{
		epoch: req.GetEpoch(), number: m.GetNumber(), payload: string(req.GetPayload()),
		replies: []func(*linkpb.Response){reply}, span: s.cfg.Tracer.Join(req.GetTrace(), waitStep),
	}
	if m.GetPrompt() != 0 && s.triesMoves(game.TableID(req.GetTable())) {
		open.scripted = c
		return refused(s.putMove(key, open, nil))
	}
	return refused(s.putMove(key, open, movecodec.Encode(c.GetTable(), c.GetMove())))
}

// withPlainIntegers rewrites 2.0 as 2 in a JSON move for rules in Go, whose integer types refuse the former. It runs before the move is
// logged, so that replicas of every release agree. A script gets the move as it was sent.
func (s *Shard) withPlainIntegers(id game.TableID, move []byte) []byte {
	plain := jsonint.Normalize(move)
	if bytes.Equal(plain, move) {
		return move
	}
	s.known.mu.RLock()
	name := s.known.facts(id).Game
	s.known.mu.RUnlock()
	if g := describeGame(s.cfg.game(name)); !g.JSON || g.Scripted {
		return move
	}
	return plain
}

func (s *Shard) handleCreate(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var spec linkpb.CreateTable
	if err := decode(req, &spec); err != nil {
		return err
	}
	id := game.TableID(spec.GetTable())
	if id.Shard() != s.cfg.Group || id.Seq() == 0 {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "table %v does not belong to shard %d", id, s.cfg.Group)
	}
	if what := versions.Unknown(&spec); what != "" {
		// The coordinator's binary is newer. In the log, the command would halt the replicas that
		// do not know it. The coordinator retries, perhaps with a leader that does.
		return game.Errorf(wirepb.Code_UNAVAILABLE, "%s", what)
	}
	switch creation.KindOf(&spec) {
	case creation.Arrival, creation.ArrivalTombstone:
		return s.inOrder(false, func() error { return s.arrive(&spec, req, reply) }, reply)
	case creation.Tombstone:
		return s.inOrder(false, func() error { return s.withdraw(&spec, req, reply) }, reply)
	case creation.Reservation:
		return s.inOrder(false, func() error { return s.reserve(&spec, req, reply) }, reply)
	case creation.Restore:
		arrived := s.cfg.Now()
		return s.inOrder(true, func() error { return s.restore(&spec, arrived, req, reply) }, reply)
	}
	return s.inOrder(false, func() error { return s.create(&spec, req, reply) }, reply)
}

// create proposes a new table.
func (s *Shard) create(spec *linkpb.CreateTable, req *linkpb.Request, reply func(*linkpb.Response)) error {
	g := s.cfg.game(spec.GetGame())
	create := &tablepb.Create{Spec: spec, Timing: s.cfg.timing(spec)}
	if scripted, is := g.(*script.Game); is {
		create.Script = scripted.Encoded()
	}
	live := !spec.GetTimers().GetCorrespondence()
	if s.cfg.table(spec).Conceal && !spec.GetUntimed() && live {
		s.mu.Lock()
		create.Timing.Cover = s.habits.cover(spec.GetQueue(), usual())
		s.mu.Unlock()
	}
	// Creations are pipelined, so the limit also counts those that are not applied yet. The coordinator limits the matches.
	if pending := s.creating.Load(); live && int(pending+s.tables.Load()) >= s.cfg.MaxTables {
		create.Refuse = "too many tables"
	} else if what := s.cfg.prepare(g, create); what != "" {
		create.Refuse = "not known here: " + what
		// The refusal is permanent if this leader has the game's version: another leader would reject the same rules too.
		create.Permanent = g != nil && spec.GetGameVersion() <= g.Version()
	} else {
		create.Refuse = s.refusal(!live)
	}
	if !live {
		return s.propose(&tablepb.Command{Table: spec.GetTable(), Body: &tablepb.Command_Create{Create: create}}, req, reply)
	}
	s.creating.Add(1)
	answer := func(r *linkpb.Response) {
		s.creating.Add(-1)
		reply(r)
	}
	replyIfError(s.propose(&tablepb.Command{Table: spec.GetTable(), Body: &tablepb.Command_Create{Create: create}}, req, answer), answer)
	return nil
}

// arrive proposes an arrival at an open table, or its withdrawal.
func (s *Shard) arrive(spec *linkpb.CreateTable, req *linkpb.Request, reply func(*linkpb.Response)) error {
	create := &tablepb.Create{Spec: spec}
	fromBackend := spec.GetArrival().GetFresh()
	if !fromBackend && s.outdated(game.TableID(spec.GetArrival().GetTable())) {
		create.Refuse, create.Permanent = "the script has been reloaded", true
	}
	return s.propose(&tablepb.Command{Table: spec.GetTable(), Body: &tablepb.Command_Create{Create: create}}, req, reply)
}

// refusal returns a reason to accept no new live table or match now, or "".
func (s *Shard) refusal(match bool) string {
	switch {
	case match && s.matchBytes.Load() >= s.cfg.MaxMatchBytes:
		return policy.ShardFull
	case s.cfg.Refuse != nil:
		return s.cfg.Refuse()
	}
	return ""
}

func (s *Shard) propose(c *tablepb.Command, req *linkpb.Request, reply func(*linkpb.Response)) error {
	return s.submit(c, req, func(r *table.Reply) { reply(response(r)) })
}

// submit is propose for a caller that needs the table's own reply.
func (s *Shard) submit(c *tablepb.Command, req *linkpb.Request, answer func(*table.Reply)) error {
	raw, err := proto.Marshal(c)
	if err != nil {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "%v", err)
	}
	return refused(s.put(item{command: raw, span: s.cfg.Tracer.Join(req.GetTrace(), waitStep), answer: answer}))
}

// refused returns the error for a code from put or putMove; nil for OK.
func refused(code game.Code) error {
	switch code {
	case wirepb.Code_OK:
		return nil
	case wirepb.Code_NOT_LEADER:
		return game.Errorf(code, "this node does not lead the shard")
	case wirepb.Code_MOVE_IN_FLIGHT:
		return game.Errorf(code, "another move of this seat is still pending")
	}
	return game.Errorf(code, "too many requests are waiting")
}

func decode(req *linkpb.Request, m proto.Message) error {
	if err := proto.Unmarshal(req.GetPayload(), m); err != nil {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "%s: %v", req.GetMethod(), err)
	}
	return nil
}

func response(r *table.Reply) *linkpb.Response {
	return &linkpb.Response{Code: r.Code, Detail: r.Detail, Payload: r.Payload}
}

func internalError(detail string) *table.Reply {
	return &table.Reply{Code: wirepb.Code_INTERNAL, Detail: detail}
}
