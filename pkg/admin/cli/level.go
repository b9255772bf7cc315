package cli

import (
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
)

// levelCommand shows the cluster version (level), or raises it by one.
func levelCommand(t *target) *cobra.Command {
	var without []string
	var dryRun, asJSON bool
	cmd := &cobra.Command{
		Use: "level [raise]", Short: "Show the cluster version (level), or raise it by one",
		Long: `Shows the level of the data formats that the cluster writes, and the levels that each node and gateway supports. "level raise"
raises the level by one once all of them support it. The level cannot be lowered.`,
		Args: cobra.MatchAll(cobra.MaximumNArgs(1), cobra.OnlyValidArgs), ValidArgs: []string{"raise"},
		RunE: func(cmd *cobra.Command, args []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			now, err := asked.Level(cmd.Context(), 0, nil, false)
			if err == nil && len(args) == 1 {
				now, err = asked.Level(cmd.Context(), now.Level+1, without, dryRun)
			}
			if err != nil {
				return err
			}
			if asJSON {
				return writeJSON(cmd.OutOrStdout(), now)
			}
			return printLevel(cmd.OutOrStdout(), now)
		},
	}
	cmd.Flags().StringSliceVar(&without, "without", nil, "`NAMES` of nodes and gateways that need not support the new level; such a node halts if it returns with the same binary")
	dryRunFlag(cmd, &dryRun)
	jsonFlag(cmd, &asJSON)
	return cmd
}

func printLevel(w io.Writer, l operator.Level) error {
	if _, err := fmt.Fprintf(w, "level %d\n", l.Level); err != nil {
		return err
	}
	for _, n := range l.Nodes {
		line := fmt.Sprintf("%-12s has not reported its levels", n.Name)
		if n.Max != 0 {
			line = fmt.Sprintf("%-12s supports levels %d to %d", n.Name, n.Min, n.Max)
		}
		if n.Silent {
			line += ", unreachable"
		}
		if _, err := fmt.Fprintln(w, line); err != nil {
			return err
		}
	}
	if len(l.Gateways) == 0 {
		_, err := fmt.Fprintln(w, "no gateway is linked to the coordinator's leader")
		return err
	}
	for _, name := range slices.Sorted(maps.Keys(l.Gateways)) {
		supports := "has not reported its levels"
		if level := l.Gateways[name]; level != 0 {
			supports = fmt.Sprint("supports levels up to ", level)
		}
		if _, err := fmt.Fprintf(w, "%-12s %s\n", name, supports); err != nil {
			return err
		}
	}
	return nil
}
