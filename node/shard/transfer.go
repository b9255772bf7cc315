package shard

import (
	"slices"
	"time"

	"github.com/cespare/xxhash/v2"
	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/state"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The leader's steps in a transfer of correspondence matches, which the coordinator directs. See state/transfer.go.

const (
	// cargoBytes is the size of one part of a transfer's cargo. The cargo ends with the match that fills the first part.
	cargoBytes = 512 << 10
	// probeEvery limits how often the leader asks gateways to renew their attachments, while those keep matches from being transferred.
	probeEvery = time.Minute
)

// departures is the leader's choice of matches to transfer to another shard.
type departures struct {
	rest    []game.TableID // tables not yet examined in this pass, oldest first
	offered []game.TableID
	freeze  *freezeRequest // waits for the next entry
	probed  time.Time
}

type freezeRequest struct {
	number uint64
	most   int
	answer func(*table.Reply)
}

// cargo is the encoded matches of a transfer, at its source.
type cargo struct {
	number uint64
	tables []uint64
	data   []byte // a tablepb.Cargo
	sum    uint64
}

// handleTransfer takes one step of a transfer for the coordinator.
func (s *Shard) handleTransfer(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m linkpb.Transfer
	if err := decode(req, &m); err != nil {
		return err
	}
	if what := versions.Unknown(&m); what != "" { // in the log it would halt the replicas
		return game.Errorf(wirepb.Code_UNAVAILABLE, "%s", what)
	}
	answer := func(r *table.Reply) { reply(response(r)) }
	switch step := m.GetStep().(type) {
	case *linkpb.Transfer_Offer:
		return refused(s.put(item{answer: answer, after: func(l *leadership) {
			offered := l.offer(int(step.Offer))
			if len(offered) == 0 {
				l.probeAttachments()
			}
			reply(transferReply(offered, nil))
		}}))
	case *linkpb.Transfer_Freeze:
		return refused(s.put(item{answer: answer, after: func(l *leadership) { l.requestFreeze(&freezeRequest{m.GetNumber(), int(step.Freeze), answer}) }}))
	case *linkpb.Transfer_Read:
		if s.cfg.Pool.Go(func() {
			replyIfError(panics.Try(func() error { return s.readCargo(m.GetNumber(), step.Read, reply) }), reply)
		}) != nil {
			return refused(wirepb.Code_BUSY)
		}
		return nil
	case *linkpb.Transfer_Load:
		c := &tablepb.Transfer{Number: m.GetNumber(), Step: &tablepb.Transfer_Load{Load: step.Load}}
		return s.proposeTransfer(c, reply, func(l *leadership) { reply(transferReply(l.arrivals(m.GetNumber()), nil)) })
	case *linkpb.Transfer_Finish:
		c := &tablepb.Transfer{Number: m.GetNumber(), Step: &tablepb.Transfer_Finish{Finish: &tablepb.Transfer_Tables{Tables: step.Finish.GetTables()}}}
		frozen := s.transfersNow().GetOpen().GetFrozen()
		return s.proposeTransfer(c, reply, func(l *leadership) {
			l.afterTransfer(frozen)
			reply(transferReply(nil, nil))
		})
	}
	return game.Errorf(wirepb.Code_BAD_REQUEST, "a transfer without a step")
}

// reserve proposes, at the target shard of a transfer, the Create command that reserves table numbers for the arriving matches.
func (s *Shard) reserve(spec *linkpb.CreateTable, req *linkpb.Request, reply func(*linkpb.Response)) error {
	create := &tablepb.Create{Spec: spec, Refuse: s.refusal(true)}
	return s.propose(&tablepb.Command{Table: spec.GetTable(), Body: &tablepb.Command_Create{Create: create}}, req, reply)
}

func transferCommand(c *tablepb.Transfer) *tablepb.Command {
	return &tablepb.Command{Body: &tablepb.Command_Transfer{Transfer: c}}
}

func transferReply(tables []uint64, part *linkpb.Cargo) *linkpb.Response {
	payload, _ := proto.Marshal(&linkpb.TransferReply{Tables: tables, Cargo: part}) // cannot fail: it has no strings
	return &linkpb.Response{Payload: payload}
}

// proposeTransfer logs a step. If it succeeds, applied runs on the loop and must reply.
func (s *Shard) proposeTransfer(c *tablepb.Transfer, reply func(*linkpb.Response), applied func(*leadership)) error {
	return s.propose(transferCommand(c), nil, func(r *linkpb.Response) {
		if r.GetCode() != wirepb.Code_OK {
			reply(r)
			return
		}
		replyIfError(refused(s.put(item{answer: func(r *table.Reply) { reply(response(r)) }, after: applied})), reply)
	})
}

// transfersNow returns the state of the transfers after the last entry, without the lock.
func (s *Shard) transfersNow() state.Transfers { return state.Transfers{Transfers: s.transfers.Load()} }

// learnTransfers updates the lock-free copy of the transfers after an entry. The caller holds mu.
func (s *Shard) learnTransfers() {
	now := s.state.Transfers()
	s.transfers.Store(now.Transfers)
	if c := s.cargo.Load(); c != nil && c.number != now.GetOpen().GetNumber() {
		s.cargo.Store(nil)
	}
}

// movable reports whether a table is a sleeping match that the database has. The caller holds Shard.mu.
func (l *leadership) movable(id game.TableID) bool {
	if t := l.s.state.Decoded(id); t != nil {
		return t.Asleep() && !t.Unsaved()
	}
	return l.s.state.Has(id)
}

// offer chooses up to n matches for the next transfer. It takes the newest first, which will live longest. It passes through all
// tables in turn, so that a match that no target accepts does not hold up the others.
func (l *leadership) offer(n int) (ids []uint64) {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	d := &l.departures
	d.offered = nil
	for pass := 0; pass < 2 && len(ids) == 0; pass++ {
		if pass > 0 {
			d.rest = l.s.state.IDs()
		}
		for len(d.rest) > 0 && len(ids) < n {
			id := d.rest[len(d.rest)-1]
			d.rest = d.rest[:len(d.rest)-1]
			if l.movable(id) {
				d.offered, ids = append(d.offered, id), append(ids, uint64(id))
			}
		}
	}
	return ids
}

// probeAttachments ends the attachments to matches that no gateway renews. One that took effect after its session had ended would
// otherwise keep its match awake until the next leader.
func (l *leadership) probeAttachments() {
	if l.Now().Sub(l.departures.probed) < probeEvery {
		return
	}
	l.departures.probed = l.Now()
	for _, id := range l.awakeMatches() {
		l.challenge(id, anyAttachment)
	}
}

// requestFreeze has the next entry freeze the offered matches.
func (l *leadership) requestFreeze(r *freezeRequest) {
	if l.departures.freeze != nil {
		r.answer(&table.Reply{Code: wirepb.Code_BUSY, Detail: "another freeze is waiting"})
		return
	}
	l.departures.freeze = r
	l.after(0, func() {}) // makes the loop run another turn
}

// queueFreeze puts a requested freeze first in the next entry, so that no command can wake a match after it was found asleep.
func (l *leadership) queueFreeze() {
	d := &l.departures
	if d.freeze == nil {
		return
	}
	frozen := new(tablepb.Transfer_Tables)
	l.s.mu.Lock()
	for _, id := range d.offered {
		if len(frozen.Tables) < d.freeze.most && l.movable(id) {
			frozen.Tables = append(frozen.Tables, uint64(id))
		}
	}
	l.s.mu.Unlock()
	raw, _ := proto.Marshal(transferCommand(&tablepb.Transfer{Number: d.freeze.number, Step: &tablepb.Transfer_Freeze{Freeze: frozen}})) // cannot fail: it has no strings
	l.commands = slices.Insert(l.commands, 0, item{command: raw, answer: d.freeze.answer})
	d.freeze, d.offered = nil, nil
}

// endDepartures answers a freeze that was never proposed.
func (l *leadership) endDepartures() {
	if r := l.departures.freeze; r != nil {
		refuse(item{answer: r.answer})
	}
}

// readCargo replies with a part of the frozen matches, in the pool.
func (s *Shard) readCargo(number, offset uint64, reply func(*linkpb.Response)) error {
	c := s.cargo.Load()
	if c == nil || c.number != number {
		var err error
		if c, err = s.encodeCargo(number); err != nil {
			return err
		}
		s.cargo.Store(c)
	}
	if offset > uint64(len(c.data)) {
		return game.Errorf(wirepb.Code_BAD_REQUEST, "offset %d is beyond the cargo", offset)
	}
	rest := c.data[offset:]
	data := rest[:min(len(rest), cargoBytes)]
	reply(transferReply(c.tables, &linkpb.Cargo{Offset: offset, Data: data, Last: len(data) == len(rest), Sum: c.sum}))
	return nil
}

// encodeCargo encodes frozen matches. It holds the lock for one match at a time.
func (s *Shard) encodeCargo(number uint64) (c *cargo, err error) {
	s.mu.Lock()
	open := s.state.Transfers().GetOpen()
	s.mu.Unlock()
	if open.GetNumber() != number {
		return nil, game.Errorf(wirepb.Code_NOT_FOUND, "the transfer is not open")
	}
	c = &cargo{number: number}
	for _, id := range open.GetFrozen() {
		m := s.export(game.TableID(id))
		if m == nil {
			continue
		}
		c.tables = append(c.tables, id)
		c.data, err = proto.MarshalOptions{Deterministic: true}.MarshalAppend(c.data, &tablepb.Cargo{Tables: []*tablepb.Table{m}})
		if err != nil || len(c.data) >= cargoBytes {
			break
		}
	}
	c.sum = xxhash.Sum64(c.data)
	return c, err
}

func (s *Shard) export(id game.TableID) *tablepb.Table {
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.reportFaultsLocked()
	return s.state.Export(id)
}

// arrivals returns the new table of each match of the cargo, or 0 for one that this leader cannot play.
func (l *leadership) arrivals(number uint64) (ids []uint64) {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	open := l.s.state.Transfers().GetOpen()
	if open.GetNumber() != number || !open.GetLoaded() {
		return nil
	}
	ids = make([]uint64, open.GetCount())
	for _, id := range open.GetFrozen() {
		if f, _, _ := l.s.state.Describe(game.TableID(id)); !f.Quarantined && !lacks(l.s.cfg.Games, f) {
			ids[id-open.GetFirstTable()] = id
		}
	}
	return ids
}

// afterTransfer resumes the leader's work for the frozen matches that have stayed. The spectators of the others get TABLE_GONE.
func (l *leadership) afterTransfer(frozen []uint64) {
	for _, n := range frozen {
		id := game.TableID(n)
		if stays, _ := l.s.known.has(id); !stays && l.shows[id] != nil {
			l.endShow(id, l.shows[id], game.Errorf(wirepb.Code_TABLE_GONE, "the match has moved"))
		}
		l.s.mu.Lock()
		l.s.touched = append(l.s.touched, id)
		l.s.mu.Unlock()
	}
	l.after(0, func() {}) // makes the loop run another turn
}
