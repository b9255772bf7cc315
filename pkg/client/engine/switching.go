package engine

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A connection has one stream, so only the current table attaches: the one that was used last. The others stay in use until its attach
// has succeeded, because the gateway keeps the previous stream after a refusal.

// ErrDetached is the error of a table after Detach, or after another table has been attached.
var ErrDetached = game.Errorf(wirepb.Code_BAD_REQUEST, "client: detached from the table")

// current returns the table that was used last, or nil.
func (e *Engine) current() (last *Table) {
	for _, t := range e.sorted() {
		last = t
	}
	return last
}

// detachOthers closes the other tables once the current one is attached. The gateway has already notified their leaders.
func (t *Table) detachOthers() {
	for _, other := range t.e.sorted() {
		if other != t {
			other.close(ErrDetached)
		}
	}
}

// Detach ends the stream and forgets the table. The player keeps the seat, and a move that has been sent is still resent until its
// answer is definite.
func (t *Table) Detach() {
	e := t.e
	if e.tables[t.id] != t {
		return
	}
	t.close(ErrDetached)
	gen := e.gen
	r := e.request("table.detach", t.id, nil, nil, nil, false)
	r.ready = func() (bool, error) {
		if !e.up || e.gen != gen || len(e.tables) > 0 { // the stream has ended anyway, or another replaces it
			return false, ErrDetached
		}
		return true, nil
	}
	r.done = func(error) {}
	e.start(r)
}

// moves is the state of a seat's moves. It outlives a detached Table while a move is open, and the next Table of that id continues it.
type moves struct {
	lane
	next uint64 // number of the next move
	open bool   // the table is an open table, where players come and go
	over bool   // the player has left and returned to the table, so this state is obsolete

	spent uint64 // the last prompt that a reply has shown to be closed; 0 = none
	asked uint64 // the prompt of the newest move that has one
}

// outdated reports whether a move for this prompt would only hold up the next one for a round trip.
func (m *moves) outdated(prompt uint64) bool {
	return prompt != 0 && (prompt == m.spent || prompt < m.asked)
}

// movesAt returns the move state for a new Table: that of a request still open at the same table, or else a fresh one.
func (e *Engine) movesAt(id game.TableID) *moves {
	for _, r := range e.open {
		if r.moves != nil && r.table == id && !r.moves.over {
			return r.moves
		}
	}
	return &moves{}
}
