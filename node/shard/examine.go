package shard

import (
	"bytes"
	"cmp"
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

// After a refused move, the leader examines the sender's seat. It looks for a move that works, so that a player cannot fake a broken game
// by sending one that fails. It never blames an earlier move: if a game fails on a text and a number together, nothing shows which of
// the two is junk.

// finding is the result of an examination.
type finding int

const (
	// playable means that the seat can move, or that the leader cannot tell.
	playable finding = iota
	// stuck means that the game fails on a well-formed move, and accepts none that the leader can think of. The player keeps the time to
	// find one, but does not lose when it is up.
	stuck
	// broken means that the game also fails on the moves that it offers, or without any input.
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

// examination is one look at a seat.
type examination struct {
	work
	sc   *scripts
	seat *table.Awaited
	move []byte // the player's move on which the game has failed; nil = it is too costly to repeat

	// What has become of the moves tried so far.
	failed, rejected, malformed, costly int
	open                                bool  // a move was accepted, or could not be tried
	unavailable                         bool  // a move could not be tried
	cause                               error // the first failure

	found finding
}

func (e *examination) run() finding {
	e.tryOffered()
	offeredFail := e.failed > 0
	similar := variants(e.move)
	e.try(similar...)
	variantsFail := e.failed > 0
	accepted, failsAnyway := e.tryOwnMove()
	harmless := accepted && !failsAnyway
	others := slices.Concat(e.seat.Latest, guesses)
	if harmless && len(similar) > 0 { // the game expects numbers there, so a move of another form may work only as more junk
		others = slices.DeleteFunc(others, func(other []byte) bool { return !bytes.Equal(withNumbers(other, 0, 0), withNumbers(e.move, 0, 0)) })
	}
	e.try(others...)
	switch {
	case e.open || e.failed == 0:
		return playable
	case offeredFail || e.seat.Full:
		return broken
	case e.rejected > 0 && (harmless || accepted && variantsFail):
		return stuck
	case e.rejected > 0: // the game checks moves, so the leader may just have missed the legal ones
		return playable
	}
	replaced, err := e.trial.Inherited, error(nil)
	if e.seat.Bot != nil {
		replaced, err = e.seat.Bot.Recompute(e.sc.ctx, e.worker)
	}
	fitsShape := len(e.move) > 0 && e.malformed > 0 // the game declares a shape if it has refused a guess as malformed
	wellFormed := fitsShape || accepted || !failsAnyway
	_, proven := e.sc.proven.Load(e.game)
	unproven := !proven && (e.trial.Unplayed || replaced && e.match)
	switch {
	case errors.Is(err, script.ErrFailed):
		return broken
	case err == nil && (wellFormed || unproven):
		return stuck
	}
	return playable // a game may fail on all of these moves only because it does not check its input
}

// tryOffered tries the moves that the game lists for the seat, or else its bot's.
func (e *examination) tryOffered() {
	for _, i := range rand.Perm(len(e.seat.Offered)) {
		e.try(e.seat.Offered[i])
	}
	for i := 0; e.seat.Bot != nil && len(e.seat.Offered) == 0 && i < botSamples && !e.open; i++ {
		if move, _ := e.seat.Bot.Suggest(e.sc.ctx, e.worker); move != nil {
			e.try(move)
		}
	}
}

// tryOwnMove repeats the player's move. If it still fails, one seat makes it in a new hand, where no junk is stored, and the others follow
// with other numbers in it. The results are those of that hand.
func (e *examination) tryOwnMove() (accepted, failed bool) {
	if len(e.move) == 0 {
		return false, true
	}
	if e.try(e.move); e.open {
		return false, true
	}
	accepted, err := e.trial.Repeat(e.sc.trying(e.worker), e.move, withNumbers(e.move, 1, 1), e.nowMS)
	if script.Costly(err) {
		e.costly++
	}
	return accepted, errors.Is(err, script.ErrFailed)
}

// try makes moves on copies of the table, until one works.
func (e *examination) try(moves ...[]byte) {
	for _, move := range moves {
		if e.open || e.costly >= maxCostly {
			return
		}
		e.seat.Move.Move = move
		run, c := e.sc.trying(e.worker), &tablepb.Command{Body: &tablepb.Command_Move{Move: e.seat.Move}}
		_, err := e.trial.Move(run, c, e.nowMS)
		rejection, rejected := errors.AsType[*game.Error](err)
		switch {
		case errors.Is(err, script.ErrFailed):
			e.failed++
			e.cause = cmp.Or(e.cause, err)
			if script.Costly(err) {
				e.costly++
			}
		case !rejected:
			e.open, e.unavailable = true, err != nil
		case rejection.Code == wirepb.Code_MOVE_MALFORMED:
			e.malformed++
		default:
			e.rejected++
			_, err := e.trial.Move(run, c, e.nowMS+uint64(muchLater.Milliseconds()))
			e.open = err == nil
		}
	}
}
