package commands

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/load/live"
	"teahouse/bench/load/queue"
	"teahouse/bench/report"
	"teahouse/pkg/process"
)

func queueCommand(p *process.Process) *cobra.Command {
	var cfg queue.Config
	var out outputs
	cmd := &cobra.Command{
		Use: "queue", Short: "Load-test the queues and audit every ticket", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			unmeasured := "overlap recovery seated_p99 hand_wait_p99 turns_lost generator_lag elections cpu_gateways cpu_nodes"
			if cfg.Rate == 0 {
				unmeasured += " due_p99"
			}
			if err := report.CheckMeasurable(out.thresholds, unmeasured); err != nil {
				return err
			}
			run := report.Begin()
			view := live.New(fmt.Sprintf("%d players in %d queues", cfg.Players, cfg.Queues))
			view.Call(live.Words{Rate: "asked/s", Done: "tables matched", Over: "checking tickets"})
			cfg.Progress, cfg.Logger = watched(view, p, nil)
			b, err := queue.New(cfg)
			if err != nil {
				return err
			}
			ctx, release := interrupts(cmd.Context(), b.Stop)
			defer release()
			var sum queue.Summary
			if err := view.Run(b.Stop, func() (err error) { sum, err = b.Run(ctx); return err }); err != nil {
				return err
			}
			sum.Run, sum.StoppedEarly = run, interrupted(cmd)
			if err := errors.Join(sum.Print(cmd.OutOrStdout()), out.write(queueResult(sum))); err != nil {
				return err
			}
			if !sum.Held() {
				return errBroken
			}
			return sum.Incomplete()
		},
	}
	flags := cmd.Flags()
	targetFlags(cmd, &cfg.State, &cfg.Addr, &cfg.Status, &cfg.StatusToken)
	flags.Float64Var(&cfg.Rate, "rate", 0, "joins per second (open loop; latency counts from the scheduled time)")
	flags.IntVar(&cfg.Players, "players", 1000, "players")
	flags.Float64Var(&cfg.Cancel, "cancel", 0.5, "fraction of tickets cancelled, at random times")
	flags.Float64Var(&cfg.Absent, "absent", 0, "fraction of queued players that disconnect for up to 13 s; a ticket expires after 10 s offline")
	flags.DurationVar(&cfg.Duration, "duration", 5*time.Second, "how long players keep joining; 0 = all at once")
	flags.IntVar(&cfg.Queues, "queues", 8, "number of queues (table types) to spread the players over")
	flags.Float64Var(&cfg.SpawnRate, "spawn-rate", 0, "logins per second; 0 = all at once")
	flags.BoolVar(&cfg.Kill, "kill", false, "kill the coordinator's leader halfway through, then restart it")
	flags.BoolVar(&cfg.Faults, "faults", false, "delay, duplicate and reorder queue commands, and drop connections")
	flags.Uint64Var(&cfg.Seed, "seed", 1, "random seed for players and faults")
	out.jsonFlag(cmd)
	outputFlags(cmd, &out)
	cmd.Long += "\nEach command (join, cancel or status query) counts as a move, and each table as a hand."
	return cmd
}
