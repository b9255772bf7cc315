package shard

import (
	"sync"
	"sync/atomic"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/wire/wirepb"
)

// item is one command to propose, or (if command is nil) a function to call once all items before it
// have been applied.
type item struct {
	command []byte
	source  uint64             // the table of a command that may wait for the commit tick; 0 = urgent
	answer  func(*table.Reply) // nil = no caller waits; called at most once
	after   func(*leadership)  // called on the loop
	barrier bool               // for an item without a command: later commands wait until the func after has run
	span    *tracing.Span      // the current tracing step; nil = not traced
}

// applied returns the function that answers the item once its entry is applied. It also ends the item's span.
func (it item) applied(index, term uint64) func(*table.Reply) {
	if it.span == nil || it.answer == nil {
		return it.answer
	}
	return func(r *table.Reply) {
		it.span.Number("raft.index", index).Number("raft.term", term).End(r.Code.String())
		it.answer(r)
	}
}

// moveKey identifies a seat, which has at most one unanswered move.
type moveKey struct {
	table  uint64
	player uint64
}

// openMove is a move without an answer yet. A resend of the same move waits for the same answer.
type openMove struct {
	epoch   uint64
	number  uint64
	payload string
	replies []func(*linkpb.Response)
	span    *tracing.Span // the tracing span of the first request; nil = not traced

	scripted *tablepb.Command // set for a move that goes through its table's lane; putMove's command is then nil
	resent   bool             // a resend from another session epoch has been queued too
}

// The steps of a traced command.
const (
	waitStep  = "wait for an entry"
	entryStep = "raft entry"
)

// maxJoined bounds the resends that wait for one answer.
const maxJoined = 16

// put queues an item, and returns OK, NOT_LEADER or BUSY. Only commands are refused at Config.Mailbox.
func (s *Shard) put(it item) game.Code {
	if it.command == nil {
		return s.runtime.Note(it)
	}
	if it.source != 0 {
		return s.runtime.PutLazy(it)
	}
	return s.runtime.Put(it)
}

// refuse answers an item that was never proposed.
func refuse(it item) {
	it.span.End(wirepb.Code_NOT_LEADER.String())
	if it.answer != nil {
		it.answer(&table.Reply{Code: wirepb.Code_NOT_LEADER, Detail: "leadership lost before the proposal"})
	}
}

// moves tracks the moves that have no reply yet.
type moves struct {
	mu   sync.Mutex // lock it before the runtime's mutex
	open map[moveKey]*openMove
	busy atomic.Uint64 // moves and resends refused with BUSY
}

// putMove queues a move. While another move of the seat has no answer it returns MOVE_IN_FLIGHT; a
// resend of the same move is not queued again but waits for the same answer.
func (s *Shard) putMove(key moveKey, m *openMove, command []byte) game.Code {
	s.moves.mu.Lock()
	defer s.moves.mu.Unlock()
	open, put := s.moves.open[key], s.put
	if m.scripted != nil {
		put = func(it item) game.Code { return s.scripts.Load().add(m.scripted, it) }
	}
	switch {
	case open == nil:
		code := put(item{command: command, source: key.table, span: m.span, answer: func(r *table.Reply) { s.moves.finish(key, m, r) }})
		if code == wirepb.Code_OK {
			s.moves.open[key] = m
		}
		return code
	case s.runtime.Term() == 0:
		return wirepb.Code_NOT_LEADER
	case open.number != m.number || open.payload != m.payload:
		return wirepb.Code_MOVE_IN_FLIGHT
	case open.epoch != m.epoch && open.resent && m.scripted != nil: // the game runs each one, so they could fill the lane with hangs
		s.moves.busy.Add(1)
		return wirepb.Code_BUSY
	case open.epoch != m.epoch:
		// A resend from another session epoch needs its own answer, because the older epoch's may be SUPERSEDED.
		open.resent = true
		return put(item{command: command, span: m.span, answer: func(r *table.Reply) { s.moves.finish(moveKey{}, m, r) }})
	case len(open.replies) >= maxJoined:
		s.moves.busy.Add(1)
		return wirepb.Code_BUSY
	}
	open.replies = append(open.replies, m.replies...)
	return wirepb.Code_OK
}

func (ms *moves) finish(key moveKey, m *openMove, r *table.Reply) {
	ms.mu.Lock()
	if ms.open[key] == m {
		delete(ms.open, key)
	}
	replies := m.replies
	ms.mu.Unlock()
	for _, reply := range replies {
		reply(response(r))
	}
}

// fitting returns how many of the first commands fit into a batch of n commands and size bytes. The first one always fits.
func fitting(commands []item, n, size int) int {
	for i, it := range commands {
		if size -= len(it.command); i == n || size < 0 && i > 0 {
			return i
		}
	}
	return len(commands)
}

// takeBatch makes a batch of the leader's own commands and of waiting items: at most n commands,
// and at most size bytes of items, though one item always fits into an empty batch. due are
// functions to call now, because no command before them is waiting or in flight. Other functions wait for the next batch;
// only a barrier makes the commands behind it wait too. left takes the place of waiting.
func takeBatch(waiting, own []item, n, size int) (batch []item, due []func(*leadership), left []item) {
	batch = own
	taken, kept := 0, 0
	for _, it := range waiting {
		if it.command == nil && len(batch) == len(own) {
			due = append(due, it.after)
		} else if it.command == nil && !it.barrier {
			waiting[kept] = it
			kept++
		} else if it.command == nil || len(batch) >= n || size < len(it.command) && len(batch) > 0 {
			break
		} else {
			size -= len(it.command)
			it.span = it.span.Next(entryStep)
			batch = append(batch, it)
		}
		taken++
	}
	rest := kept + copy(waiting[kept:], waiting[taken:])
	clear(waiting[rest:])
	return batch, due, waiting[:rest]
}

// proposed are the batches whose requests wait for their answers.
type proposed struct {
	mu      sync.Mutex
	last    uint64
	batches map[uint64][]item // by number
}

// add stores a batch, and returns its number.
func (p *proposed) add(batch []item) uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.last++; len(batch) > 0 {
		p.batches[p.last] = batch
	}
	return p.last
}

// claim removes a batch and returns its items, which the caller must answer.
func (p *proposed) claim(number uint64) []item {
	p.mu.Lock()
	defer p.mu.Unlock()
	batch := p.batches[number]
	delete(p.batches, number)
	return batch
}

func (p *proposed) items() (n int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, batch := range p.batches {
		n += len(batch)
	}
	return n
}
