package swarm

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"time"

	"teahouse/bench/load/playerpool"
	"teahouse/deploy/cluster"
	"teahouse/node/shard/scriptpool"
	scripted "teahouse/pkg/game/player"
	"teahouse/pkg/game/script"
)

const (
	// scriptLimit is the time after which a script counts as hanging.
	scriptLimit = 10 * time.Second
	// maxGather is the longest that a call waits for others to share its batch. A short think time shortens it.
	maxGather = 5 * time.Millisecond
)

// ScriptError is the failure of a player script or of a game's bot. It ends the run.
type ScriptError struct{ Cause error }

func (e *ScriptError) Error() string { return e.Cause.Error() }

// playerScript is the part of a *playerpool.Pool that players and meters use.
type playerScript interface {
	Submit(scripted.Call, func(playerpool.Action))
	Busy() time.Duration
	Stack(since time.Time) string
}

// startScript starts the workers of Config.Player, if that is a player script. They run until stop is called.
func (s *Swarm) startScript(ctx context.Context) (stop func(), err error) {
	stop = func() {}
	if s.cfg.Player == "" {
		return stop, nil
	}
	command, _ := scriptpool.ParseCommand(s.cfg.Player) // New has checked it
	pool, err := playerpool.Start(ctx, playerpool.Config{
		Command: command, Workers: scriptWorkers(), Players: len(s.players), Gather: min(maxGather, s.cfg.Pace/20), Limit: scriptLimit,
		Failed: s.scriptFailed, Logger: s.cfg.Logger,
	})
	if errors.Is(err, playerpool.ErrGame) { // startBots takes its bot
		return stop, nil
	}
	if err != nil {
		return stop, fmt.Errorf("--player %q: %w", command, err)
	}
	s.script, s.cpu.workers = pool, pool.CPU
	return pool.Close, nil
}

func scriptWorkers() int { return max(1, runtime.GOMAXPROCS(0)/2) }

func (s *Swarm) scriptFailed(err error) { s.fail(fmt.Errorf("the player script failed: %w", err)) }

// fail ends the run because of a script. The players resign, and their rounds are not audited, so the cluster gets no blame.
func (s *Swarm) fail(err error) {
	if s.failure.CompareAndSwap(nil, &ScriptError{err}) {
		s.Stop()
		s.wakeAll()
	}
}

// scripted reports whether the player script plays for a lane. The built-in games have no JSON views, and keep their own players.
func (s *Swarm) scripted(l *lane) bool { return s.script != nil && l.mode.GetJson() }

// startBots starts the scripts of the lanes' games, for their bots. They run until stop is called.
func (s *Swarm) startBots(ctx context.Context) (stop func(), err error) {
	stop = func() {
		for _, l := range s.lanes {
			if l.bot != nil {
				l.bot.Close()
			}
		}
	}
	if s.script != nil && !slices.ContainsFunc(s.lanes, s.scripted) {
		return stop, fmt.Errorf("--player needs a game with JSON views, and %s has none; choose your game with --mode or --queue", s.lanes[0].name())
	}
	lacks := func(l *lane) bool {
		return l.mode.GetJson() && !l.mode.GetNoBots() && !s.scripted(l) && s.own[l.mode.GetGame()] == nil && l.bot == nil
	}
	for _, command := range s.gameCommands() {
		if !slices.ContainsFunc(s.lanes, lacks) {
			break
		}
		pool, err := scriptpool.Start(ctx, scriptpool.Config{Command: command, Workers: scriptWorkers(), Timeout: scriptLimit, Memory: 1 << 30, Logger: s.cfg.Logger})
		if err != nil {
			s.cfg.Logger.Warn("cannot start a game's script for its bot", "command", command, "err", err)
			continue
		}
		used, d := false, pool.Describe()
		free := !d.Moves || d.PartialMoves // else an empty list allows no move
		for _, l := range s.lanes {
			if lacks(l) && d.Bot && free && d.Name == l.mode.GetGame() {
				l.bot, used = pool, true
			}
		}
		if !used {
			pool.Close()
		}
	}
	if s.cfg.Player != "" && s.script == nil && !slices.ContainsFunc(s.lanes, func(l *lane) bool { return l.bot != nil }) {
		return stop, fmt.Errorf("--player starts a game, but none whose bot can make the free input of %s; name a player script instead", s.lanes[0].name())
	}
	return stop, nil
}

// gameCommands returns Config.Player, or else the commands of a local cluster's games.
func (s *Swarm) gameCommands() (all []scriptpool.Command) {
	state := cluster.State{Games: []string{s.cfg.Player}}
	if s.cfg.Player == "" && s.cfg.State != "" {
		state, _ = cluster.ReadState(s.cfg.State) // without it, the seats are left to auto-play
	}
	for _, text := range state.Games {
		if command, err := scriptpool.ParseCommand(text); err == nil {
			command.Dir = state.Dir
			all = append(all, command)
		}
	}
	return all
}

// askBot returns the move of the game's own bot, or nil if that has failed.
func (s *sitting) askBot(ctx context.Context) []byte {
	d, asked := s.lane.bot.Describe(), time.Now()
	reply, err := s.lane.bot.Call(ctx, &script.Request{
		Op: script.Bot, Table: s.table.ID().String(), Seats: int(s.lane.mode.GetSeats()), Version: max(1, d.Version), Seat: s.table.Seat(),
		Seed: fmt.Sprintf("%016x", s.rand.Uint64()), View: s.view, Moves: json.RawMessage("[]"),
	})
	if err == nil {
		return reply.Move
	}
	if failures := s.lane.bot.FailuresSince(asked); len(failures) > 0 {
		s.s.fail(fmt.Errorf("the bot of the game %q failed:%s", d.Name, scriptpool.Indented(failures[0].What)))
	}
	return nil
}
