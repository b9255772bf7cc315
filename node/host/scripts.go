package host

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"log/slog"
	"runtime"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/shard/scriptpool"
	"teahouse/node/shard/scripttest"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
)

const (
	defaultScriptTimeout = 2 * time.Second
	defaultScriptMiB     = 512
)

// Scripts configures the games whose rules run in worker processes. Zero values select the defaults.
type Scripts struct {
	// Commands start one game's worker each, in the node's working directory. They are split into words as by a shell.
	Commands  []string
	Workers   int           // processes per game; default: the number of cores, but from 2 to 4
	Timeout   time.Duration // limit for one request; default 2 s. A longer limit also applies to the hands of Go games
	MemoryMiB int           // limit on one worker's resident memory; default 512

	// Watch reloads a script when its file changes, and uses it for new tables. It is for development.
	Watch bool
	// Notice, if set, receives reloads and the scripts' failures, as text that is safe for a terminal.
	Notice func(text string) `json:"-"`
}

// AddFlags adds --game and its limits.
func (s *Scripts) AddFlags(f *pflag.FlagSet) {
	f.StringArrayVar(&s.Commands, "game", nil, "`COMMAND` that runs a game written in JavaScript or Python, such as \"node quiz.js\"; repeatable")
	f.IntVar(&s.Workers, "game-workers", 0, "`NUMBER` of worker processes for each --game, at most 64")
	setting.DescribeDefault(f, "game-workers", "the number of cores, but from 2 to 4")
	f.DurationVar(&s.Timeout, "game-timeout", defaultScriptTimeout, "`TIME` that a --game worker may take for one request before it is replaced, from 10ms to 30s; a value above 2s also applies to a Go game's moves")
	f.IntVar(&s.MemoryMiB, "game-memory", defaultScriptMiB, "`MIB` of resident memory that a --game worker may use before it is replaced")
	setting.Machine(f, "game", "game-workers", "game-memory")
	setting.Cluster(f, setting.Plain, "game-timeout")
	setting.ZeroMeans(f, "game-timeout", defaultScriptTimeout.String())
}

// Check validates the settings.
func (s Scripts) Check() error {
	switch {
	case s.Workers < 0 || s.Workers > 64:
		return fmt.Errorf("--game-workers %d: must be between 1 and 64", s.Workers)
	case s.Timeout != 0 && (s.Timeout < 10*time.Millisecond || s.Timeout > 30*time.Second):
		return fmt.Errorf("--game-timeout %v: must be between 10ms and 30s", s.Timeout)
	case s.MemoryMiB < 0 || s.MemoryMiB > 1<<20:
		return fmt.Errorf("--game-memory %d: must be between 1 and %d MiB", s.MemoryMiB, 1<<20)
	}
	for _, text := range s.Commands {
		if _, err := scriptpool.ParseCommand(text); err != nil {
			return fmt.Errorf("--game: %w", err)
		}
	}
	return nil
}

// each calls f with the pool settings of each game, until the first error.
func (s Scripts) each(log *slog.Logger, f func(scriptpool.Config) error) error {
	for _, text := range s.Commands {
		command, err := scriptpool.ParseCommand(text)
		if err == nil {
			err = f(scriptpool.Config{
				Command: command, Workers: cmp.Or(s.Workers, min(max(runtime.GOMAXPROCS(0), 2), 4)),
				Timeout: cmp.Or(s.Timeout, defaultScriptTimeout), Memory: int64(cmp.Or(s.MemoryMiB, defaultScriptMiB)) << 20,
				Watch: s.Watch, Notice: s.Notice, Logger: log,
			})
		}
		if err != nil {
			return fmt.Errorf("--game %q: %w", command, err)
		}
	}
	return nil
}

// ScriptTest configures Scripts.Test.
type ScriptTest = scripttest.Config

// Test plays hands of each game without a cluster, and writes a report to out. It stops at the first game that fails.
func (s Scripts) Test(ctx context.Context, cfg ScriptTest, out io.Writer) error {
	return s.each(nil, func(pool scriptpool.Config) error { return scripttest.Run(ctx, pool, cfg, out) })
}

// CheckQueues reads a queues.json as a node with these games does at its start.
func (s Scripts) CheckQueues(ctx context.Context, path string) error {
	n := &node{cfg: Config{Scripts: s, Queues: path}, log: slog.New(slog.DiscardHandler)}
	defer n.scripts.Close()
	var err error
	if n.games, err = gamesWith(nil, s.Timeout); err != nil {
		return err
	}
	err = s.each(n.log, func(cfg scriptpool.Config) error {
		cfg.Workers = 1
		pool, err := scriptpool.Start(ctx, cfg)
		if err != nil {
			return err
		}
		n.scripts = append(n.scripts, pool)
		return n.addScript(pool)
	})
	if err != nil {
		return err
	}
	return n.readOffer()
}

// Open starts each game's script outside a node, for the playground, and passes it to opened, which must close it.
func (s Scripts) Open(ctx context.Context, log *slog.Logger, opened func(*WatchedScript)) error {
	return s.each(log, func(pool scriptpool.Config) error {
		w, err := scripttest.Watch(ctx, pool)
		if err == nil {
			opened(w)
		}
		return err
	})
}

// WatchedScript is a script that Scripts.Open has started.
type WatchedScript = scripttest.Watched

// ScriptStatus describes the workers of one scripted game on this node.
type ScriptStatus struct {
	Game         string            `json:"game" metric:"label=game"`
	Workers      int               `json:"workers" help:"Worker processes of a scripted game that are ready or answering."`
	Queued       int               `json:"queued" help:"Requests waiting for a worker of a scripted game."`
	Requests     uint64            `json:"requests" help:"Requests for a scripted game's workers: setups, moves, timeouts, resignations and bot moves."`
	Failures     uint64            `json:"failures" help:"Requests that failed through a script's exception, crash or exceeded limit."`
	Unavailable  uint64            `json:"unavailable" help:"Requests that got no worker in time, or needed a newer version of the script."`
	FailedStarts uint64            `json:"failed_starts" help:"Attempts to start a worker that failed."`
	DroppedLines uint64            `json:"dropped_lines" help:"Lines of worker output left out of the log by its rate limit."`
	Restarts     map[string]uint64 `json:"restarts" metric:"label=reason" help:"Workers that ended and were replaced, by reason: exit, signal, timeout, memory or protocol."`
	Took         latency.Snapshot  `json:"took" help:"Time from sending a request to a worker until its reply, in seconds."`
}

// scripts are a node's worker pools.
type scripts []*scriptpool.Pool

func (all *scripts) Close() error {
	for _, pool := range *all {
		pool.Close()
	}
	return nil
}

func (all scripts) status() (list []ScriptStatus) {
	for _, pool := range all {
		list = append(list, ScriptStatus(pool.Stats()))
	}
	return list
}

// down returns the games whose workers do not start.
func (all scripts) down() (games []string) {
	for _, pool := range all {
		if pool.Down() {
			games = append(games, pool.Describe().Name)
		}
	}
	return games
}

// startScripts starts a pool for each command, and adds its game to the node's. Even after an error, n.scripts must be closed.
func (n *node) startScripts(ctx context.Context) error {
	if err := n.cfg.Scripts.each(n.log, func(pool scriptpool.Config) error { return n.startScript(ctx, pool) }); err != nil {
		return cmp.Or(ctx.Err(), err)
	}
	if w := n.cfg.Machine.Worker; w != nil {
		return n.addScript(watchedWorker{w, n})
	}
	return nil
}

func (n *node) startScript(ctx context.Context, cfg scriptpool.Config) error {
	pool, err := scriptpool.Start(ctx, cfg)
	if err != nil {
		return err
	}
	n.scripts = append(n.scripts, pool)
	return n.addScript(watchedPool{pool, n})
}

func (n *node) addScript(w script.Worker) error {
	g, err := script.New(w)
	if err != nil {
		return err
	}
	if n.games[g.Name()] != nil {
		return fmt.Errorf("the node already has a game named %q; change the script's name setting", g.Name())
	}
	n.games[g.Name()] = g
	if !g.Checks() {
		n.log.Info("correspondence matches of this game are unchecked after a deploy; update its worker library", "game", g.Name())
	}
	return nil
}

// ownGames returns the games that are not built in.
func (n *node) ownGames() []game.Game {
	own := append([]game.Game(nil), n.cfg.Games...)
	for _, pool := range n.scripts {
		own = append(own, n.games[pool.Describe().Name])
	}
	return own
}
