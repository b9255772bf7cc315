package shard

import (
	"errors"
	"maps"
	"slices"
	"sync/atomic"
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
	// examineEvery is the pause between two examinations of a table.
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
	// failed has each player's latest failed move that has yet to be examined. It is nil unless a goroutine takes care of them.
	failed map[uint64][]byte
	began  time.Time     // when the running examination began; zero = there is none
	hung   atomic.Uint64 // the position at which an examination has hung a Go game, and which is not examined again
}

// costlyMove is a move that has hung the game or ended its worker.
type costlyMove struct {
	base uint64
	move string
}

var errHangs = &table.Failure{What: "the player's moves hang the game", Like: script.ErrException}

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
	sc.troubles[id] = &trouble{costly: make(map[uint64][]costlyMove)}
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
	case w.tries && (len(earlier) >= maxHangs || slices.Contains(earlier, again)):
		err = errHangs
	default:
		_, err = w.trial.Move(sc.trying(w.worker), m.command, w.nowMS)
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
	player, failed := move.GetPlayer(), move.GetMove()
	if script.Costly(err) {
		if len(tr.costly[player]) < maxHangs {
			tr.costly[player] = append(tr.costly[player], costlyMove{w.base, string(failed)})
		}
		failed = nil // the examination must not repeat it
	}
	if w.paused || sc.lanes == nil {
		return
	}
	if tr.failed == nil {
		tr.failed = make(map[uint64][]byte)
		sc.s.workers.Go(func() { sc.inquireAll(id, tr) })
	}
	tr.failed[player] = failed
}

// inquireAll examines a table for each player whose move has failed, until there is none left.
func (sc *scripts) inquireAll(id game.TableID, tr *trouble) {
	sc.mu.Lock()
	defer sc.mu.Unlock()
	for len(tr.failed) > 0 && sc.lanes != nil {
		failed := tr.failed
		tr.failed, tr.began = make(map[uint64][]byte), sc.s.cfg.Now()
		sc.mu.Unlock()
		for player, move := range failed {
			sc.inquire(id, player, move)
		}
		sc.mu.Lock()
		tr.began = time.Time{}
		sc.mu.Unlock()
		retry.Sleep(sc.ctx, examineEvery)
		sc.mu.Lock()
	}
	tr.failed = nil
}

// inquire examines a player's seat, and logs what follows from the finding. The table may have moved on since the failure, because another
// seat's moves must not hide that a player is stuck.
func (sc *scripts) inquire(id game.TableID, player uint64, move []byte) {
	e := sc.examine(id, player, move)
	if e.found != playable && e.worker != nil {
		pause := confirmAfter
		if e.costly > 0 {
			pause = confirmCostlyAfter
		}
		retry.Sleep(sc.ctx, pause)
		e = sc.examine(id, player, move)
	}
	if c := sc.sanction(id, e); c != nil {
		applied := make(chan struct{})
		sc.propose(scriptedMove{command: c, item: item{answer: func(*table.Reply) { close(applied) }}})
		select {
		case <-applied:
		case <-sc.ctx.Done():
		}
	}
}

// look returns the work for a trial at a table's current position.
func (sc *scripts) look(id game.TableID) work {
	return sc.prepare(scriptedMove{command: &tablepb.Command{Table: uint64(id)}})
}

// examine examines a player's seat at a table's current position. move may be nil.
func (sc *scripts) examine(id game.TableID, player uint64, move []byte) *examination {
	sc.mu.Lock()
	hung := &sc.troubleLocked(id).hung
	sc.mu.Unlock()
	e := &examination{work: sc.look(id), sc: sc, move: move}
	if e.unavailable = hung.Load() == e.base; e.unavailable || e.trial == nil {
		return e
	}
	if e.seat = e.trial.Awaited(player); e.seat != nil {
		e.found = e.run()
	}
	if e.costly > 0 && e.tries {
		hung.Store(e.base)
	}
	return e
}

// sanction returns the command that follows from an examination, or nil.
func (sc *scripts) sanction(id game.TableID, e *examination) *tablepb.Command {
	switch {
	case e.found == playable:
	case e.match:
		e.seat.Move.Move = e.move
		return pausing(id, &tablepb.Pause{Failed: e.seat.Move})
	case e.found == broken && sc.look(id).base == e.base:
		return sc.s.voiding(id, e.cause)
	case sc.s.cfg.allows(versions.TrueResults):
		return &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_Stuck{Stuck: &tablepb.Stuck{Player: e.seat.Move.GetPlayer(), Prompt: e.seat.Move.GetPrompt()}}}
	}
	return nil
}

// voiding returns the command that voids a table whose game is broken.
func (s *Shard) voiding(id game.TableID, cause error) *tablepb.Command {
	end := &tablepb.End{Reason: brokenReason}
	if limit := table.Exceeded(cause); limit != "" {
		end.Reason = "the game exceeded a limit: " + limit
	}
	if s.cfg.allows(versions.Trials) {
		end.Fault = []byte("no player can move: " + cause.Error())
	}
	return &tablepb.Command{Table: uint64(id), Body: &tablepb.Command_End{End: end}}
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
