package commands

import (
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/bench/chaos/reconnect"
	"teahouse/bench/report"
)

func reconnectCommand() *cobra.Command {
	var cfg reconnect.Config
	var file string
	cmd := &cobra.Command{
		Use: "reconnect", Short: "Cut one player's connection repeatedly and check for leaks", Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			r, err := reconnect.Run(cmd.Context(), cfg)
			if err != nil {
				return err
			}
			out := cmd.OutOrStdout()
			fmt.Fprintf(out, "%d cuts, %d resumed, %d through another gateway, %d events wrong, %.1f ms each\n",
				r.Times, r.Resumes, r.Switches, r.Wrong, r.TookMS)
			fmt.Fprintf(out, "longest wait %.1f ms\n", r.LongestOutageMS)
			for _, what := range r.NotAudited {
				fmt.Fprintf(out, "not audited: %s\n", what)
			}
			for _, p := range r.Processes {
				fmt.Fprintf(out, "%-10s before: %v   after: %v\n", p.Name, p.Before, p.After)
			}
			if err := report.WriteJSON(file, r); err != nil {
				return err
			}
			if !r.Held() {
				return errBroken
			}
			return nil
		},
	}
	flags := cmd.Flags()
	targetFlags(cmd, &cfg.State, &cfg.Addr, &cfg.Status, &cfg.StatusToken)
	fromFlag(cmd, &cfg.From)
	flags.IntVar(&cfg.Times, "times", 100, "cuts")
	flags.IntVar(&cfg.Warmup, "warmup", 20, "connection cuts before the baseline is taken")
	flags.StringVar(&file, "json", "", "write the result to this file as JSON")
	return cmd
}
