package commands

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/harness/origin"
	"teahouse/bench/load/live"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/pkg/process"
	"teahouse/pkg/process/status"
)

// errBroken means that a guarantee was violated. The report has the details.
var errBroken = errors.New("the audit is not clean; see the summary above")

func swarmCommand(p *process.Process) *cobra.Command {
	var cfg swarm.Config
	var out outputs
	var profile, moves, proofs, stages, mix string
	var finds bool
	cmd := &cobra.Command{
		Use: "swarm", Short: "Run a load test with simulated players and audit the result", Args: cobra.NoArgs,
		Example: "  bench swarm --find --pace 10s --json capacity.json\n  bench swarm --players 200 --duration 30s --player \"node player.js\"\n  bench swarm --stages 1m:500,5m:500,30s:3000,2m:0 --drop 0.3\n" +
			"  bench swarm --addr https://play.example.org --pace 10s --duration 12h",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			process.SetGatewayMemory() // like a gateway's, a swarm's heap is mostly connections
			unmeasured := "overlap recovery" + needingScript(cfg.Player)
			if cfg.Rate == 0 {
				unmeasured += " due_p99"
			}
			if cfg.State == "" && len(cfg.Status) == 0 {
				unmeasured += " elections cpu_gateways cpu_nodes memory_gateways memory_nodes"
			}
			if err := report.CheckMeasurable(out.thresholds, unmeasured); err != nil {
				return err
			}
			if err := shapeLoad(cmd, &cfg, stages, mix); err != nil {
				return err
			}
			if cfg.Duration == 0 && cfg.Stages == nil && !finds {
				cfg.Duration = swarm.Endless
				openEnded(cmd)
			}
			run := report.Begin()
			if !cmd.Flags().Changed("grace") {
				cfg.Grace = 0 // selects the default limit of the wind-down, which unlike an explicit one can be extended
			}
			view := live.New(cfg.Title())
			cfg.Progress, cfg.Logger = watched(view, p, progress(os.Stderr))
			started := false
			acknowledged, done, err := ledger(moves)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, done(started)) }()
			cfg.Acknowledged = acknowledged
			collected, closed, err := prover(proofs)
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, closed(started)) }()
			cfg.Proof = collected
			if profile != "" {
				out, failed := record(profile, 0o666)
				if failed != nil {
					return failed
				}
				defer func() { err = errors.Join(err, out.finish(started)) }()
				cfg.Profile = out
			}
			if finds {
				cfg.Progress, cfg.Logger = nil, p.Logger() // it prints a line for each step instead
				started, err = findCapacity(cmd, cfg, out)
				return err
			}
			s, err := swarm.New(cfg)
			if err != nil {
				return err
			}
			ctx, release := interrupts(cmd.Context(), s.Stop)
			defer release()
			var sum report.Summary
			err = view.Run(s.Stop, func() (err error) { sum, err = s.Run(ctx); return err })
			started = sum.DurationS > 0
			if !started {
				out.keepExisting(cmd.ErrOrStderr())
			}
			sum.Run = run
			sum.StoppedEarly = err == nil && cfg.Duration != swarm.Endless && sum.DurationS < cfg.Length().Seconds()
			sum.Warning = strings.Join(sum.Warnings(), "; ")
			if err := errors.Join(err, sum.Print(cmd.OutOrStdout()), out.write(swarmResult(sum))); err != nil {
				return err
			}
			switch {
			case !sum.Audit.Clean():
				return errBroken
			case sum.Incomplete() != nil && !interrupted(cmd): // an interruption has its own exit status
				return sum.Incomplete()
			case sum.HandsFinished == 0:
				return errors.New("no hand was finished; check the summary above, or increase --players or --duration")
			}
			return nil
		},
	}
	flags := cmd.Flags()
	targetFlags(cmd, &cfg.State, &cfg.Addr, &cfg.Status, &cfg.StatusToken)
	flags.StringVar(&cfg.DB, "db", "", "database DSN (default: from the state file); without one, the audit skips the database checks")
	fromFlag(cmd, &cfg.From)
	flags.IntVar(&cfg.Players, "players", 200, "players")
	flags.DurationVar(&cfg.Duration, "duration", 30*time.Second, "how long to keep starting rounds, counted from when all players have logged in; 0 = until Ctrl-C or SIGTERM, which fail any other run")
	flags.StringVar(&stages, "stages", "", "`LIST` of DURATION:PLAYERS, such as 1m:500,5m:500,2m:0, instead of --players and --duration; each stage ramps linearly to its players")
	flags.BoolVar(&cfg.Ranked, "ranked", false, "let the simulated clients appear on the leaderboards, in a --queue other than bench; for test clusters")
	playFlags(cmd, &cfg.Queue, &cfg.Mode, &cfg.Binary, runningBinary)
	playerFlag(cmd, &cfg.Player)
	flags.StringVar(&mix, "mix", "", "`LIST` of QUEUE[/MODE]:WEIGHT, such as bench/xuezhan:3,bench/gomoku:1, instead of --queue and --mode; the weights divide the players")
	flags.Uint32Var(&cfg.Hands, "hands", 1, "hands per round; an open-ended mode has its own default")
	flags.Float64Var(&cfg.Stay, "stay", 5, "mean number of hands after which a player leaves an open table and queues again")
	flags.Float64Var(&cfg.Vanish, "vanish", 0.1, "share of those departures in which the player disconnects for up to 30s and keeps the chair")
	flags.Float64Var(&cfg.Drop, "drop", 0, "share of the players, from 0 to 1, who lose their connection without a goodbye and resume, as phones do")
	flags.DurationVar(&cfg.DropEvery, "drop-every", 30*time.Second, "mean time between two drops of such a player")
	flags.DurationVar(&cfg.Pace, "pace", 200*time.Millisecond, "mean think time, exponentially distributed; 0 = no delay")
	flags.Float64Var(&cfg.Rate, "rate", 0, "total moves per second, instead of --pace (open loop; latency counts from the scheduled time)")
	flags.Float64Var(&cfg.SpawnRate, "spawn-rate", 0, "logins per second, after which all players start to play at once; 0 = unlimited")
	flags.Float64Var(&cfg.ArrivalRate, "arrival-rate", 0, "players per second who log in and start to play on arrival, instead of --spawn-rate")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "random seed for think times")
	flags.DurationVar(&cfg.Grace, "grace", time.Minute, "time allowed to finish the open rounds, at the same move rate; unless it is set, time in which players think or a timed phase runs is added, up to 30m")
	flags.BoolVar(&cfg.Hurry, "hurry", false, "finish the open rounds as fast as the cluster allows, and fail the audit if one remains; for tests of faults rather than load")
	flags.StringVar(&moves, "moves", "", "write acknowledged moves to this file, for bench logs")
	flags.StringVar(&proofs, "proofs", "", "write each seat's fairness proofs to this file, for bench fair")
	out.jsonFlag(cmd)
	flags.StringVar(&profile, "profile", "", "write a CPU profile of the load generator to this file")
	findFlag(cmd, &finds)
	outputFlags(cmd, &out)
	return cmd
}

// shapeLoad parses --stages and --mix into cfg. They replace the defaults of other flags, but not values that the user has given.
func shapeLoad(cmd *cobra.Command, cfg *swarm.Config, stages, mix string) (err error) {
	given := cmd.Flags().Changed
	if given("stages") {
		if cfg.Stages, err = swarm.ParseStages(stages); err != nil {
			return fmt.Errorf("--stages: %w", err)
		}
		if !given("players") && !given("duration") {
			cfg.Players, cfg.Duration = 0, 0
		}
	}
	if given("mix") {
		if cfg.Mix, err = swarm.ParseMix(mix); err != nil {
			return fmt.Errorf("--mix: %w", err)
		}
		if !given("queue") {
			cfg.Queue = ""
		}
	}
	if given("drop-every") && (cfg.Drop == 0 || cfg.DropEvery == 0) {
		return errors.New("--drop-every needs a duration above 0, and --drop with the share of the players who drop")
	}
	return nil
}

// fromFlag adds --from, which chooses the clients' source addresses.
func fromFlag(cmd *cobra.Command, from **origin.Addresses) {
	*from = new(origin.Addresses)
	cmd.Flags().Var(*from, "from", "local `NETWORK` from which each client takes a source address, such as 127.1.0.0/24 (default: chosen by the system)")
}

func stateFlag(cmd *cobra.Command, file *string) {
	name, _ := cluster.StateFile() // on an error, the command that needs the file reports it
	cmd.Flags().StringVar(file, "state", name, "state file of the cluster")
}

// targetFlags adds the flags that select a cluster. With --addr and without --state, no state file is read, so the
// cluster may be remote.
func targetFlags(cmd *cobra.Command, state, addr *string, pages *[]string, token *string) {
	stateFlag(cmd, state)
	cmd.Flags().StringVar(addr, "addr", "", "comma-separated gateway addresses: host:port, or URLs such as tls://play.example or https://play.example; the state "+
		"file is then read only if --state is set")
	cmd.Flags().StringSliceVar(pages, "status", nil, "status endpoints of nodes and gateways, for server-side figures when there is no state file")
	tokenFile := cmd.Flags().String("status-token-file", "", "`FILE` with the token for the --status endpoints")
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("addr") && !cmd.Flags().Changed("state") {
			*state = ""
		}
		if *tokenFile != "" {
			var err error
			if *token, err = status.LoadToken(*tokenFile); err != nil {
				return err
			}
		}
		return run(cmd, args)
	}
}

// interrupts makes the first Ctrl-C, which cancels ctx, only call stop. The returned context is not canceled by it.
// The second Ctrl-C ends the process.
func interrupts(ctx context.Context, stop func()) (_ context.Context, release func()) {
	undo := context.AfterFunc(ctx, stop)
	return context.WithoutCancel(ctx), func() { undo() }
}

// watched returns the progress callback and the logger. Without a live view, they are lines and the program's logger. With one,
// progress goes to the view, and so does the log unless it is written to a file.
func watched(view *live.View, p *process.Process, lines func(swarm.Progress)) (func(swarm.Progress), *slog.Logger) {
	if view == nil {
		return lines, p.Logger()
	}
	if p.Log.File != "" {
		return view.Progress, p.Logger()
	}
	return view.Progress, slog.New(slog.NewTextHandler(view.Lines(os.Stderr), &slog.HandlerOptions{Level: p.Log.Level}))
}

// progress returns a function that prints a status line. On a terminal, each line overwrites the previous one.
func progress(out *os.File) func(swarm.Progress) {
	before, after := "", "\n"
	if info, err := out.Stat(); err == nil && info.Mode()&os.ModeCharDevice != 0 {
		before, after = "\r\x1b[K", ""
	}
	return func(p swarm.Progress) {
		phase := fmt.Sprintf("%.0fs left", p.Left.Seconds())
		if p.Over {
			phase = "wind-down"
		} else if !p.Playing {
			phase = "ramp-up"
		} else if p.Left > swarm.Endless/2 {
			phase = "playing"
		}
		players := fmt.Sprint(p.Players)
		if p.Out > 0 {
			players = fmt.Sprintf("%d of %d", max(0, p.Players-p.Out), p.Players)
		}
		fmt.Fprintf(out, "%s%10s  %s players  %d tables  %5.0f moves/s  %d hands  longest gap %.0f ms  longest wait %.0f ms  %d out  %d disconnects%s",
			before, phase, players, p.Tables, p.MovesPerS, p.Hands, p.GapMS, p.OutageMS, p.Out, p.Disconnects, after)
	}
}
