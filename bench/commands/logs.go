package commands

import (
	"errors"
	"fmt"
	"io"
	"os"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"teahouse/bench/audit"
	"teahouse/bench/audit/logs"
	"teahouse/bench/report"
	"teahouse/pkg/game"
)

func logsCommand() *cobra.Command {
	var cfg logs.Config
	var moves, file string
	cmd := &cobra.Command{
		Use: "logs", Short: "Compare the replicas' logs of a stopped cluster, entry by entry", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if moves != "" {
				in, err := os.Open(moves)
				if err != nil {
					return err
				}
				defer in.Close()
				if cfg.Moves, err = logs.ReadMoves(in); err != nil {
					return fmt.Errorf("%s: %w", moves, err)
				}
				if len(cfg.Moves) == 0 {
					return fmt.Errorf("%s contains no moves; write one with bench swarm --moves FILE", moves)
				}
			}
			r, err := logs.Check(cmd.Context(), cfg)
			if err != nil {
				return err
			}
			if err := errors.Join(printLogs(cmd.OutOrStdout(), r), report.WriteJSON(file, r)); err != nil {
				return err
			}
			if !r.Clean() {
				return errBroken
			}
			return r.Unchecked()
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&cfg.Data, "data", "", "data directory of a stopped cluster")
	cmd.MarkFlagRequired("data")
	flags.StringVar(&moves, "moves", "", "acknowledged moves to look for, as written by swarm or failover --moves")
	flags.StringVar(&file, "json", "", "write the report to this file as JSON")
	return cmd
}

func printLogs(out io.Writer, r logs.Report) error {
	w := tabwriter.NewWriter(out, 2, 8, 2, ' ', 0)
	fmt.Fprintln(w, "group\treplicas\tentries\tcompared\ton all\tconflicts\tterm regressions\tmalformed\tdivergent tail")
	for _, g := range r.Groups {
		fmt.Fprintf(w, "%d\t%d\t%d\t%d\t%d to %d\t%d\t%d\t%d\t%d\n",
			g.Group, g.Replicas, g.Entries, g.Compared, g.First, g.Last, g.Conflicts, g.TermsDown, g.Malformed, g.Apart)
	}
	m := r.Moves
	fmt.Fprintf(w, "\nmoves: %d acknowledged, %d found, %d missing, %d compacted (not checked)\n", m.Acknowledged, m.Found, m.Missing, m.Unseen)
	for _, note := range r.Notes {
		fmt.Fprintln(w, note)
	}
	return w.Flush()
}

// ledger returns functions that write acknowledged moves to file and close it. With an empty file name, acknowledged is nil.
func ledger(file string) (acknowledged func(game.TableID, game.PlayerID, audit.Move), done func(started bool) error, err error) {
	out, err := record(file, 0o600)
	if out == nil {
		return nil, out.finish, err
	}
	l := logs.NewLedger(out)
	return l.Acknowledged, func(started bool) error { return errors.Join(l.Flush(), out.finish(started)) }, nil
}
