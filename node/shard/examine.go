package shard

import (
	"errors"
	"math/rand/v2"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/wire/wirepb"
)

// After a refused move, the leader examines whether the game is broken. It judges only by moves that it chooses itself, so that what a
// player sends cannot fake a broken game.

// finding is the result of an examination. The values are in the order of how sure it is that the game is broken.
type finding int

const (
	// playable means that a seat can move, or that the leader cannot tell.
	playable finding = iota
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
var guesses = []string{`0`, `1`, `"a"`, `true`, `{}`, `[]`}

// examination is one look at a table's position.
type examination struct {
	trial  *table.Trial
	caller caller
	nowMS  uint64
	proven bool // the leader has seen the game accept a move

	cause       error         // a failure on one of the leader's moves
	stuck       *tablepb.Move // names a prompt that the table waits for
	unavailable bool          // a move could not be tried
}

// results counts what has become of the moves tried for one seat.
type results struct {
	failed, rejected, costly int
	open                     bool // a move was accepted, or could not be tried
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
	return found
}

// judge examines one seat. full means that the position has nearly reached a size limit.
func (e *examination) judge(seat table.Awaited, full bool) finding {
	var r results
	for _, i := range rand.Perm(len(seat.Listed)) {
		e.try(&r, seat, seat.Listed[i])
	}
	samples := 1 // a Go bot always makes the same move
	if e.trial.Scripted {
		samples = botSamples
	}
	for i := 0; len(seat.Listed) == 0 && i < samples && !r.open; i++ {
		if move := e.trial.Suggest(e.caller, seat); move != nil {
			e.try(&r, seat, move)
		}
	}
	ownMovesFail := r.failed > 0
	for _, move := range seat.Known {
		e.try(&r, seat, move)
	}
	for _, move := range guesses {
		e.try(&r, seat, []byte(move))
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
		}
	case !rejected:
		r.open, e.unavailable = true, err != nil
	case rejection.Code != wirepb.Code_MOVE_MALFORMED:
		r.rejected++
		_, err := e.trial.Move(e.caller, c, e.nowMS+uint64(muchLater.Milliseconds()))
		r.open = err == nil
	}
}
