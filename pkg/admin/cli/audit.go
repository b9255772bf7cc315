package cli

import (
	"cmp"
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/process"
)

func auditCommand(t *target) *cobra.Command {
	var number int
	var before uint64
	var asJSON bool
	cmd := &cobra.Command{
		Use: "audit", Short: "Show the audit log of operator actions", Args: process.NoArgs,
		Long: `Shows each change with its operator, time, source address and outcome, newest first. The nodes' --keep deeds sets for how long the database keeps them.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if number < 1 || number > 1000 {
				return fmt.Errorf("--number %d: want 1 to 1000", number)
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			deeds, err := asked.Audit(cmd.Context(), before, number)
			if err != nil {
				return err
			}
			if asJSON {
				return writeJSON(cmd.OutOrStdout(), deeds)
			}
			w := tabwriter.NewWriter(cmd.OutOrStdout(), 0, 8, 2, ' ', 0)
			fmt.Fprintln(w, "entry\ttime\toperator\tfrom\taction\toutcome")
			for _, d := range deeds {
				outcome := strings.TrimSuffix(d.Outcome+": "+d.Detail, ": ")
				fmt.Fprintf(w, "%d\t%s\t%s\t%s\t%s\t%s\n", d.ID, d.At.Format(time.DateTime), inert(d.Who), inert(cmp.Or(d.From, "-")), inert(d.What), inert(outcome))
			}
			return w.Flush()
		},
	}
	cmd.Flags().IntVar(&number, "number", 20, "`NUMBER` of entries, at most 1000")
	cmd.Flags().Uint64Var(&before, "before", 0, "only entries before `ENTRY`")
	jsonFlag(cmd, &asJSON)
	return cmd
}
