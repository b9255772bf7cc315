// Package commands declares the commands of the bench tool: their flags, help texts and outputs.
package commands

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/bench/games/hand"
	"teahouse/bench/report/number"
	"teahouse/pkg/admin/cli"
	"teahouse/pkg/base/invocation"
	"teahouse/pkg/process"
)

// Root returns the bench tool's command, with all others below it.
func Root(p *process.Process) *cobra.Command {
	p.Log.Level = slog.LevelWarn
	root := &cobra.Command{
		Use: "bench", Short: "Load-test, fault-test and play on a Teahouse cluster",
		Long: `Load-tests a Teahouse cluster, injects faults, runs benchmarks, and checks the rules engine against recorded hands.
The exit status is 0 only if the command ran to its end and every check passed. The first Ctrl-C or SIGTERM
stops the run and prints its result; a second one exits immediately.`,
		Example: fmt.Sprintf("  %[1]s swarm --players 200 --duration 30s\n  %[1]s failover\n  %[1]s play", invocation.Bench()),
	}
	root.SetOut(process.Output{})
	cli.Group(root, "Load tests", swarmCommand(p), loginCommand(p), queueCommand(p), scaleCommand(p))
	cli.Group(root, "Results and capacity planning", reportCommand(), compareCommand(), planCommand())
	cli.Group(root, "Fault injection", failoverCommand(p), chaosCommand(p), restartCommand(), reconnectCommand(),
		attackCommand(p), simulateCommand(), logsCommand())
	cli.Group(root, "Component benchmarks", echoCommand(), openEnded(echoServerCommand()), openEnded(relayCommand()),
		edgeCommand(), idleCommand(), objectsCommand())
	cli.Group(root, "Games and rules", openEnded(playCommand()), botsCommand(), filter(fairCommand()), explainCommand(), rulesCommand(),
		filter(&cobra.Command{
			Use: "hand", Short: "Evaluate hands from standard input, one JSON line each", Args: cobra.NoArgs,
			RunE: func(cmd *cobra.Command, _ []string) error {
				return hand.Hands(cmd.Context(), cmd.InOrStdin(), cmd.OutOrStdout())
			},
		}),
		filter(&cobra.Command{
			Use: "verify", Short: "Replay and verify recorded games from standard input", Args: cobra.NoArgs,
			RunE: func(cmd *cobra.Command, _ []string) error {
				return hand.Verify(cmd.Context(), cmd.InOrStdin(), cmd.OutOrStdout())
			},
		}),
	)
	for _, measurement := range root.Commands() {
		measurement.PreRunE = func(cmd *cobra.Command, args []string) error {
			return errors.Join(aboveZero(cmd), checkOutputs(cmd, args))
		}
		failIfInterrupted(p, measurement)
		count := 0
		measurement.Flags().VisitAll(func(f *pflag.Flag) {
			count++
			noticeRepeats(measurement, f)
			if f.Value.Type() == "float64" && strings.HasSuffix(f.Name, "rate") {
				f.Value = rate{f.Value}
			}
		})
		if count > 8 {
			process.GroupFlags(measurement, flagGroups...)
		}
	}
	return root
}

// rate is the value of a flag such as --rate, which is often in the thousands.
type rate struct{ pflag.Value }

func (r rate) Set(text string) error {
	if err := number.Unambiguous(text); err != nil {
		return err
	}
	return r.Value.Set(text)
}

// flagGroups are the help sections of commands with long flag lists.
var flagGroups = []process.FlagGroup{
	{Title: "Common", Flags: "addr players duration pace"},
	{Title: "Cluster", Flags: "state status* db redis nodes gateways gateway-* front sync dir binary from plain"},
	{Title: "Load", Flags: "clients connections load payload rate arrival-rate spawn-rate queue* mode player game hands cancel absent objects cores use"},
	{Title: "Fault", Flags: "fault* role tries kill plan minutes for"},
	{Title: "Run", Flags: "warmup grace calm pairs seed only workers measure*"},
	{Title: "Output", Flags: "json html csv threshold gate moves proofs profile"},
}

// aboveZero rejects a zero or negative number for a flag with a nonzero default, unless its help gives zero a meaning.
// The measurements would otherwise silently use their default.
func aboveZero(cmd *cobra.Command) (err error) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		numeric := f.Value.Type() == "int" || f.Value.Type() == "int64" || f.Value.Type() == "duration"
		value := strings.TrimRight(f.Value.String(), "hmsuµn.")
		if numeric && f.DefValue != "0" && f.DefValue != "0s" && !strings.Contains(f.Usage, "0 = ") && (value == "0" || strings.HasPrefix(value, "-")) {
			err = fmt.Errorf("--%s %s: must be greater than zero", f.Name, f.Value)
		}
	})
	return err
}

// filter lets the first Ctrl-C end a command that may be waiting for its input.
func filter(cmd *cobra.Command) *cobra.Command {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		defer context.AfterFunc(cmd.Context(), func() { os.Exit(process.Interrupted) })()
		return run(cmd, args)
	}
	return cmd
}
