package cli

import (
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/process"
)

func retentionCommand(t *target) *cobra.Command {
	var due, asJSON bool
	cmd := &cobra.Command{
		Use: "retention", Short: "Show retention periods and how much data has been deleted", Args: process.NoArgs,
		Long: `Shows what the cluster deletes from its database and after how many days; other data is kept forever. The longest --keep of any node
applies, and a shorter one once all nodes state it. The coordinator's leader deletes expired data
once a day, in small batches; "deleted" counts since that node started. With --dry-run, counts what would be deleted now, which can
take minutes in a large database.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			kept, err := asked.Retention(cmd.Context(), due)
			for err == nil && kept.Counting {
				printCounting(cmd.ErrOrStderr(), kept)
				kept, err = asked.Retention(cmd.Context(), due)
			}
			if err != nil {
				return err
			}
			if asJSON {
				return writeJSON(cmd.OutOrStdout(), kept)
			}
			w := tabwriter.NewWriter(cmd.OutOrStdout(), 0, 8, 2, ' ', 0)
			fmt.Fprint(w, "data\tretention\tdeleted")
			if due {
				fmt.Fprint(w, "\twould delete")
			}
			for _, k := range kept.Kinds {
				days := "until it expires"
				if k.Days > 0 {
					days = fmt.Sprint(k.Days, " days")
				}
				fmt.Fprintf(w, "\n%s\t%s\t%d", k.What, days, k.Gone)
				if due {
					fmt.Fprintf(w, "\t%d", k.Due)
				}
			}
			last := "not yet"
			if !kept.Last.IsZero() {
				last = kept.Last.Format(time.DateTime)
			}
			fmt.Fprintf(w, "\nlast run: %s\n", last)
			return w.Flush()
		},
	}
	cmd.Flags().BoolVar(&due, "dry-run", false, "count what would be deleted now")
	jsonFlag(cmd, &asJSON)
	return cmd
}

// printCounting reports the kind of data that a dry run has reached.
func printCounting(w io.Writer, kept operator.Retention) {
	for _, k := range kept.Kinds {
		if k.More {
			fmt.Fprintf(w, "counting %s: %d so far\n", k.What, k.Due)
			return
		}
	}
}
