package commands

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"teahouse/bench/report"
)

func reportCommand() *cobra.Command {
	var out outputs
	cmd := &cobra.Command{
		Use: "report FILE...", Short: "Show a saved result, or merge those of several swarms", Args: cobra.MinimumNArgs(1),
		Long: `Reads a result that bench swarm, failover or chaos saved with --json and prints it. It can also write the HTML report
and the CSV file, and check new thresholds.

Several results of bench swarm on one cluster are merged into one, with quantiles from their combined histograms. The report
gives their overlap and the peak of connected players. It warns below 90 % overlap, and refuses runs that do not overlap or are given twice.`,
		Example: "  bench swarm --json run.json\n  bench report run.json --html run.html --threshold 'p99<50ms'\n  bench report east.json west.json --json all.json",
		RunE: func(cmd *cobra.Command, args []string) error {
			r, print, err := readResults(args)
			if err != nil {
				return err
			}
			if err := print(cmd); err != nil {
				return err
			}
			if r.unmet != nil {
				fmt.Fprintf(cmd.OutOrStdout(), "warning: this run failed its thresholds: %q\n", r.unmet)
			}
			return out.write(r)
		},
	}
	out.jsonFlag(cmd)
	outputFlags(cmd, &out)
	return cmd
}

func compareCommand() *cobra.Command {
	var texts []string
	cmd := &cobra.Command{
		Use: "compare FILE FILE...", Short: "Compare saved results of bench swarm, failover or chaos", Args: cobra.MinimumNArgs(2),
		Long: `Reads results saved with --json and compares each with the first. Differences below 10 % are not marked, because they are
mostly noise; larger ones can be noise too.
A run that failed its audit is named, and meets no threshold unless it is the first.

Figures for --threshold, which applies to the ratio to the first file:
` + report.FigureNames(),
		Example: "  bench compare before.json after.json --threshold 'p99<1.2' \\\n    --threshold 'moves_per_second>0.95'",
		RunE: func(cmd *cobra.Command, args []string) error {
			thresholds, err := report.ParseThresholds(texts, true)
			if err != nil {
				return err
			}
			var all []report.Measured
			for _, file := range args {
				r, _, err := readResult(file)
				if err != nil {
					return err
				}
				name := strings.TrimSuffix(filepath.Base(file), ".json")
				all = append(all, report.Measured{
					Name: name, Figures: r.figures, Failure: r.page.Failure(), Warnings: r.page.Warnings, Doubts: r.doubts, NotAudited: r.notAudited, Load: r.load,
				})
			}
			return report.Compare(cmd.OutOrStdout(), all, thresholds)
		},
	}
	cmd.Flags().StringArrayVar(&texts, "threshold", nil, "exit with status 1 unless `CONDITION` holds, such as 'p99<1.2'; repeatable")
	return cmd
}
