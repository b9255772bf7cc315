package cli

import (
	"fmt"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/process"
)

func webhooksCommand(t *target) *cobra.Command {
	var state string
	var number int
	var before uint64
	var asJSON bool
	cmd := &cobra.Command{
		Use: "webhooks", Short: "Show the webhook backlog and its events", Args: process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if number < 1 || number > 1000 {
				return fmt.Errorf("--number %d: want 1 to 1000", number)
			}
			cluster, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			out, err := cluster.Webhooks(cmd.Context(), state, before, number)
			if err != nil {
				return err
			}
			if asJSON {
				return writeJSON(cmd.OutOrStdout(), out)
			}
			w := tabwriter.NewWriter(cmd.OutOrStdout(), 0, 8, 2, ' ', 0)
			if !out.Enabled {
				fmt.Fprintln(w, "Webhooks are off: the coordinator's leader has no --webhook-url.")
			}
			fmt.Fprintf(w, "%d pending (limit %d), %d dropped\n", out.Pending, out.Limit, out.Dropped)
			if out.Dropped > 0 {
				fmt.Fprintln(w, "Dropped events wait in the database, and are sent once the receiver catches up.")
			}
			if len(out.Events) > 0 {
				fmt.Fprintln(w, "entry\tevent\ttype\tcreated\tattempts\tdue or finished\tlast error")
			}
			for _, e := range out.Events {
				fmt.Fprintf(w, "%d\t%s\t%s\t%s\t%d\t%s\t%q\n", e.Number, e.ID, e.Type, e.Created.Format(time.DateTime), e.Attempts, e.Due.Format(time.DateTime), e.Error)
			}
			return w.Flush()
		},
	}
	cmd.Flags().StringVar(&state, "state", "pending", "`STATE` of the events to list: pending, delivered or dropped")
	cmd.Flags().IntVar(&number, "number", 20, "`NUMBER` of events, at most 1000")
	cmd.Flags().Uint64Var(&before, "before", 0, "only events before `ENTRY`")
	jsonFlag(cmd, &asJSON)
	cmd.AddCommand(redeliverCommand(t))
	return cmd
}

func redeliverCommand(t *target) *cobra.Command {
	var which operator.Redelivery
	var last time.Duration
	cmd := &cobra.Command{
		Use: "redeliver", Short: "Send stored webhook events again, now", Args: process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if last > 0 {
				which.Since = time.Now().Add(-last)
			}
			cluster, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			for queued := uint64(0); ; {
				done, err := cluster.Redeliver(cmd.Context(), which)
				if err != nil {
					return err
				}
				if queued, which.After = queued+done.Events, done.Next; done.Next == 0 {
					_, err := fmt.Fprintln(cmd.OutOrStdout(), "Events queued:", queued)
					return err
				}
			}
		},
	}
	cmd.Flags().StringVar(&which.ID, "event", "", "the event with this `ID`")
	cmd.Flags().Uint64Var((*uint64)(&which.Table), "table", 0, "all events of the table with this `ID`")
	cmd.Flags().DurationVar(&last, "last", 0, "all events created within this `TIME`")
	cmd.Flags().StringVar(&which.State, "state", "", "all events in this `STATE`: pending or dropped")
	return cmd
}
