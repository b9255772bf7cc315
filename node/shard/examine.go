package shard

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// After a refused move, the leader examines whether the game is broken. It looks for a move that works, so that a player
// cannot fake a broken game by sending one that fails.

// finding is the result of an examination. The values are in the order of how sure it is that the game is broken.
type finding int

const (
	// playable means that a seat can move, or that the leader cannot tell.
	playable finding = iota
	// stuck means that the game fails on a player's well-formed move, and accepts none that the leader can think of for that seat. The
	// player keeps the time to find one, but does not lose when it is up.
	stuck
	// unproven means that the game fails on every move that the leader can think of, and has yet to accept one: in this round, and at any
	// table of this leader. The players keep their time to find one, but do not lose when it is up.
	unproven
	// broken means that no player whom the table waits for can move.
	broken
)

const (
	// botSamples is how many moves of a script's bot an examination tries.
	botSamples = 4
	// maxCostly is how many of a seat's moves may hang or end a worker before an examination tries no more.
	maxCostly = 6
	// muchLater is the thinking time with which a rejected move is tried again, in case it came too early.
	muchLater = 24 * time.Hour
)

// guesses are tried where a game takes moves that it does not list.
var guesses = bytes.Fields([]byte(`0 1 "a" true {} []`))

// examination is one look at a table's position.
type examination struct {
	trial  *table.Trial
	caller caller
	nowMS  uint64
	proven bool              // the leader has seen the game accept a move
	failed map[uint64][]byte // each player's latest move on which the game has failed

	cause       error         // a failure on one of the leader's moves
	stuck       *tablepb.Move // names a prompt that the table waits for
	unavailable bool          // a move could not be tried
	costly      bool          // a move has hung the game or ended its worker
}

// results counts what has become of the moves tried for one seat.
type results struct {
	failed, rejected, malformed, costly int
	open                                bool // a move was accepted, or could not be tried
}

func (e *examination) run() finding {
	awaited, full := e.trial.Awaited()
	if len(awaited) == 0 {
		return playable
	}
	e.stuck = awaited[0].Command(nil).GetMove()
	found := broken
	for _, seat := range awaited {
		found = min(found, e.judge(seat, full))
		if found == playable {
			break
		}
	}
	if found != playable {
		return found
	}
	for _, seat := range awaited {
		m := seat.Command(seat.Failed).GetMove()
		if latest := e.failed[m.GetPlayer()]; latest != nil {
			m.Move = latest
		}
		if len(m.Move) > 0 && !e.costly && e.isStuck(seat, m.Move) {
			e.stuck = m
			return stuck
		}
	}
	return playable
}

// stops reports whether a finding stops the table at once. A match cannot wait for a stuck player's deadline, which another leader may see.
func (e *examination) stops(found finding) bool {
	return found == broken || found == stuck && e.trial.Match
}

// isStuck examines a seat whose player has sent a move on which the game has failed. Another seat's junk may be the cause, so
// it tries that move in a new hand too.
func (e *examination) isStuck(seat table.Awaited, move []byte) bool {
	var r results
	e.tryOffered(&r, seat)
	if r.open || r.failed > 0 {
		return !r.open
	}
	for _, variant := range variants(move) {
		e.try(&r, seat, variant)
	}
	variantsFail := r.failed > 0
	e.try(&r, seat, move)
	if r.open || r.failed == 0 {
		return false
	}
	accepted, err := e.trial.Repeat(e.caller, move, e.nowMS)
	harmless := !errors.Is(err, script.ErrFailed)
	e.costly = e.costly || script.Costly(err)
	for _, other := range slices.Concat(seat.Known, guesses) {
		if junk := accepted && harmless && losesNumber(move, other); !junk {
			e.try(&r, seat, other)
		}
	}
	switch {
	case r.open:
		return false
	case r.rejected > 0: // the game checks moves, so the leader may just have missed the legal ones
		return accepted && (harmless || variantsFail)
	}
	return accepted || harmless || r.malformed > 0 // the last means that the move fits a shape that the game declares
}

// tryOffered tries the moves that the game offers to a seat: those that it lists, or else its bot's.
func (e *examination) tryOffered(r *results, seat table.Awaited) {
	for _, i := range rand.Perm(len(seat.Listed)) {
		e.try(r, seat, seat.Listed[i])
	}
	samples := 1 // a Go bot always makes the same move
	if e.trial.Scripted {
		samples = botSamples
	}
	for i := 0; len(seat.Listed) == 0 && i < samples && !r.open; i++ {
		if move := e.trial.Suggest(e.caller, seat); move != nil {
			e.try(r, seat, move)
		}
	}
}

// judge examines one seat. full means that the position has nearly reached a size limit.
func (e *examination) judge(seat table.Awaited, full bool) finding {
	var r results
	e.tryOffered(&r, seat)
	ownMovesFail := r.failed > 0
	for _, move := range slices.Concat(seat.Known, guesses) {
		e.try(&r, seat, move)
	}
	switch {
	case r.open || r.failed == 0:
		return playable
	case ownMovesFail || full:
		return broken
	case r.rejected > 0:
		return playable
	}
	// A game may fail on all of these only because it does not check its input.
	replaced, err := e.trial.Recompute(e.caller)
	switch {
	case errors.Is(err, script.ErrFailed):
		return broken
	case err != nil || e.proven:
		return playable
	case replaced && e.trial.Match:
		return broken
	case e.trial.Unplayed:
		return unproven
	}
	return playable
}

// try adds a move to the results, unless they are final.
func (e *examination) try(r *results, seat table.Awaited, move []byte) {
	if r.open || r.costly >= maxCostly {
		return
	}
	c := seat.Command(move)
	_, err := e.trial.Move(e.caller, c, e.nowMS)
	rejection, rejected := errors.AsType[*game.Error](err)
	switch {
	case errors.Is(err, script.ErrFailed):
		r.failed++
		e.cause = err
		if script.Costly(err) {
			r.costly++
			e.costly = true
		}
	case !rejected:
		r.open, e.unavailable = true, err != nil
	case rejection.Code == wirepb.Code_MOVE_MALFORMED:
		r.malformed++
	default:
		r.rejected++
		_, err := e.trial.Move(e.caller, c, e.nowMS+uint64(muchLater.Milliseconds()))
		r.open = err == nil
	}
}
