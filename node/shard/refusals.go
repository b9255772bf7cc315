package shard

import (
	"errors"
	"maps"
	"slices"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

// A move on which a third-party game fails is refused, and its sender's clock runs on. The leader then remembers the table, to keep the
// sender from holding up others, and to end the table if its game is broken (see examine.go).

const (
	// maxHangs is how many moves of a player may hang a Go game before the leader tries none of that player's at the table. Each hang
	// uses a core until the node restarts.
	maxHangs = 4
	// examineEvery is the pause between two examinations of a table. A Go game's position is not examined again after a hang.
	examineEvery = time.Second
	// confirmAfter is the pause before a script that seems broken is examined again, in case its failure passes.
	confirmAfter = 500 * time.Millisecond
	// confirmCostlyAfter replaces it if workers hang or end. The node may be at fault, and then gives up its leadership meanwhile.
	confirmCostlyAfter = 10 * time.Second
	// brokenReason is what the players of a broken game are told.
	brokenReason = "The game has failed, and no player could move."
)

// trouble is what the leader remembers of a table at which the game has failed on a player's move.
type trouble struct {
	costly map[uint64][]costlyMove // by player; at most maxHangs each
	failed map[uint64][]byte       // each player's latest move that has failed without being costly

	wanted uint64 // the position of a failure that has yet to be examined; 0 = none
	busy   bool   // a goroutine takes care of wanted

	// The last examination:
	base     uint64
	began    time.Time
	running  bool
	hung     bool
	found    finding
	stuck    *tablepb.Move    // the prompt that it has found the game to fail on
	sanction *tablepb.Command // voids or pauses the table, unless found is playable
}

// costlyMove is a move that has hung the game or ended its worker.
type costlyMove struct {
	base uint64
	move string
}

var errHangs = &table.Failure{What: "the player's moves hang the game"}

// troubleLocked returns a table's trouble, and starts it if it is new.
func (sc *scripts) troubleLocked(id game.TableID) *trouble {
	if tr := sc.troubles[id]; tr != nil {
		return tr
	}
	if len(sc.troubles) >= 2*sc.lasting {
		maps.DeleteFunc(sc.troubles, func(id game.TableID, _ *trouble) bool {
			name, _ := sc.s.gameAt(id)
			return name == ""
		})
		sc.lasting = len(sc.troubles)
	}
	if sc.troubles == nil {
		sc.troubles = make(map[game.TableID]*trouble)
	}
	sc.troubles[id] = &trouble{costly: make(map[uint64][]costlyMove), failed: make(map[uint64][]byte)}
	return sc.troubles[id]
}

// costlyLocked returns the costly moves of a move's sender.
func (sc *scripts) costlyLocked(c *tablepb.Command) []costlyMove {
	if tr := sc.troubles[game.TableID(c.GetTable())]; tr != nil && c.GetMove() != nil {
		return tr.costly[c.GetMove().GetPlayer()]
	}
	return nil
}

// screen tries the move of a player who has sent a costly one before, and only then queues it. So the other seats do not wait for it,
// no deadline does, and all such moves together occupy one worker.
func (sc *scripts) screen(m scriptedMove, earlier []costlyMove) {
	id := game.TableID(m.command.GetTable())
	w := sc.prepare(m)
	var err error
	switch again := (costlyMove{w.base, string(m.command.GetMove().GetMove())}); {
	case w.trial == nil:
	case !w.trial.Scripted && (len(earlier) >= maxHangs || slices.Contains(earlier, again)):
		err = errHangs
	default:
		_, err = w.trial.Move(caller{sc.ctx, w.worker}, m.command, w.nowMS)
		sc.noteFailure(m, w, err)
	}
	if errors.Is(err, script.ErrUnavailable) {
		m.refuse(unavailable)
		return
	}
	if errors.Is(err, script.ErrFailed) {
		m.command.Outcome = table.Refusal(w.base, err)
	}
	sc.mu.Lock()
	l := sc.laneLocked(id)
	if l != nil {
		l.queue = append(l.queue, m)
	}
	sc.mu.Unlock()
	if l == nil {
		refuse(m.item)
	}
}

// noteFailure reports a move on which the game has failed, if err says so. After a player's move it starts an examination.
func (sc *scripts) noteFailure(m scriptedMove, w work, err error) {
	if !errors.Is(err, script.ErrFailed) {
		return
	}
	id, move := game.TableID(m.command.GetTable()), m.command.GetMove()
	if failure, is := errors.AsType[*table.Failure](err); is {
		sc.s.reportForgiven(w.game, id, failure.What)
	}
	if move == nil {
		return
	}
	sc.mu.Lock()
	defer sc.mu.Unlock()
	tr := sc.troubleLocked(id)
	if script.Costly(err) && len(tr.costly[move.GetPlayer()]) < maxHangs {
		tr.costly[move.GetPlayer()] = append(tr.costly[move.GetPlayer()], costlyMove{w.base, string(move.GetMove())})
	}
	if !script.Costly(err) {
		tr.failed[move.GetPlayer()] = move.GetMove()
	}
	examined := tr.base == w.base && w.task == nil && (tr.hung || script.Costly(err))
	if examined || w.paused || sc.lanes == nil {
		return
	}
	tr.wanted = w.base
	if !tr.busy {
		tr.busy = true
		sc.s.workers.Go(func() {
			for sc.nextInquiry(tr) {
				sc.inquire(id, tr)
				retry.Sleep(sc.ctx, examineEvery)
			}
		})
	}
}

// nextInquiry begins the examination that a trouble waits for, and reports whether there is one.
func (sc *scripts) nextInquiry(tr *trouble) bool {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	tr.busy = tr.wanted != 0 && sc.lanes != nil
	if tr.busy {
		tr.base, tr.began, tr.running, tr.found = tr.wanted, sc.s.cfg.Now(), true, playable
	}
	tr.wanted = 0
	return tr.busy
}

// inquire examines a table, and voids or pauses it if its game is broken. The table may have moved on since the failure, because another
// seat's moves must not hide that a player is stuck.
func (sc *scripts) inquire(id game.TableID, tr *trouble) {
	e, found := sc.examine(id)
	if e.stops(found) && e.trial.Scripted {
		pause := confirmAfter
		if script.Costly(e.cause) {
			pause = confirmCostlyAfter
		}
		retry.Sleep(sc.ctx, pause)
		e, found = sc.examine(id)
	}
	var sanction *tablepb.Command
	if found != playable {
		sanction = sc.sanction(id, e, found)
	}
	finish := func() {
		sc.mu.Lock()
		defer sc.mu.Unlock()
		tr.running, tr.found, tr.sanction = false, found, sanction
		if e != nil {
			tr.base, tr.hung, tr.stuck = e.trial.Base, e.costly, e.stuck
		}
	}
	if !e.stops(found) || sc.position(id) != e.trial.Base || sc.ctx.Err() != nil {
		finish()
		return
	}
	sc.propose(scriptedMove{command: sanction, item: item{answer: func(*table.Reply) { finish() }}})
}

// examine examines a table's position. The examination is nil if no hand is open.
func (sc *scripts) examine(id game.TableID) (*examination, finding) {
	w := sc.prepare(scriptedMove{command: &tablepb.Command{Table: uint64(id)}})
	if w.trial == nil {
		return nil, playable
	}
	_, proven := sc.proven.Load(w.game)
	sc.mu.Lock()
	failed := maps.Clone(sc.troubleLocked(id).failed)
	sc.mu.Unlock()
	e := &examination{trial: w.trial, caller: caller{sc.ctx, w.worker}, nowMS: w.nowMS, proven: proven, failed: failed}
	return e, e.run()
}

func (sc *scripts) position(id game.TableID) uint64 {
	sc.s.mu.Lock()
	defer sc.s.mu.Unlock()
	if t := sc.s.state.Table(id); t != nil {
		return t.Position()
	}
	return 0
}

// sanction returns the command that stops a table whose game is broken. A match in which nothing is played yet has nothing to keep.
func (sc *scripts) sanction(id game.TableID, e *examination, found finding) *tablepb.Command {
	if e.trial.Match && found != unproven {
		return pausing(id, &tablepb.Pause{Failed: &tablepb.Move{Player: e.stuck.GetPlayer(), Prompt: e.stuck.GetPrompt(), Move: e.stuck.GetMove()}})
	}
	end := &tablepb.End{Reason: brokenReason}
	if limit := table.Exceeded(e.cause); limit != "" {
		end.Reason = "the game exceeded a limit: " + limit
	}
	if sc.s.cfg.allows(versions.Trials) {
		end.Fault = []byte("no player can move: " + e.cause.Error())
	}
	return &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_End{End: end}}
}

// insteadOf returns the command for a table's due deadline. It stops the table instead if a player is still stuck, or if its game is
// still unproven.
func (sc *scripts) insteadOf(deadline *tablepb.Command, t *table.Table) *tablepb.Command {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	tr := sc.troubles[t.ID()]
	if tr != nil && tr.found == stuck && t.Awaits(tr.stuck) {
		return tr.sanction
	}
	if tr == nil || tr.found != unproven || tr.base != t.Position() {
		return deadline
	}
	if _, proven := sc.proven.Load(t.Game().Name()); proven {
		return deadline
	}
	return tr.sanction
}

// stillBroken repeats the examination of a paused match. A Go game is examined once: it cannot change while this process runs.
func (sc *scripts) stillBroken(id game.TableID, scripted bool) bool {
	position := sc.position(id)
	sc.mu.Lock()
	tr := sc.troubleLocked(id)
	known := !scripted && tr.found == broken && tr.base == position
	sc.mu.Unlock()
	if known {
		return true
	}
	e, found := sc.examine(id)
	if e != nil && e.unavailable {
		return true
	}
	sc.mu.Lock()
	defer sc.mu.Unlock()
	tr.found, tr.base = playable, 0
	if e.stops(found) {
		tr.found, tr.base = broken, e.trial.Base
	}
	return e.stops(found)
}

// GameFailure is a failure of a game at a table.
type GameFailure struct {
	At    time.Time
	Game  string
	Table game.TableID
	What  string // without hidden state; the stack follows the first line
}

// LastGameFailure returns the newest failure of a Go game that its table has survived, or nil.
func (s *Shard) LastGameFailure() *GameFailure { return s.forgiven.Load() }

// LastVoided returns the newest failure that has voided a table while this replica led, or nil.
func (s *Shard) LastVoided() *GameFailure { return s.broken.Load() }

// reportForgiven logs a failure, at most once a second because a player can repeat it.
func (s *Shard) reportForgiven(name string, id game.TableID, what string) {
	now := s.cfg.Now()
	before := s.forgiven.Swap(&GameFailure{now, name, id, what})
	if before == nil || before.At.Before(now.Truncate(time.Second)) {
		s.cfg.Logger.Error("game failed; the table plays on", "game", name, "table", id.String(), "why", what)
	}
}
