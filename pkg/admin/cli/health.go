package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/process"
)

// healthWithin leaves a gateway a second beyond its own waits for the nodes.
const healthWithin = 5 * time.Second

func healthCommand(t *target) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use: "health", Short: "Say what is wrong with the cluster", Args: process.NoArgs,
		Long: `Prints "healthy", or one line for each problem, the worst first: where it is, what is wrong, since when, and its runbook.
"page" needs action now, and "ticket" can wait for working hours. What could not be checked is listed as "unchecked".
Exits with status 1 if there is a problem. It needs no leader, works through any gateway that reaches one node, and takes at most 5 s.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			ctx, cancel := context.WithTimeout(cmd.Context(), healthWithin)
			defer cancel()
			result, err := asked.Health(ctx)
			if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, syscall.ECONNREFUSED) {
				return fmt.Errorf("this gateway does not answer; ask another gateway: %w", err)
			}
			if err != nil {
				return err
			}
			if asJSON {
				err = writeJSON(cmd.OutOrStdout(), result)
			} else {
				printHealth(cmd.OutOrStdout(), result, time.Now())
			}
			if err == nil && len(result.Problems) > 0 {
				err = errors.New(`the cluster needs attention; the runbooks are in the manual, operating/alerts.md. ` +
					`"page" needs action now, and "ticket" can wait for working hours`)
			}
			return err
		},
	}
	jsonFlag(cmd, &asJSON)
	return cmd
}

func printHealth(w io.Writer, r health.Result, now time.Time) {
	if r.Healthy {
		fmt.Fprintln(w, "healthy")
	}
	for _, p := range r.Problems {
		lasted := max(0, now.Sub(p.Since)).Truncate(time.Second)
		line := fmt.Sprintf("%-9s  %s: %s (since %s, %v ago; runbook %s)", p.Severity, strings.Join(p.Where, ", "), p.What, p.Since.UTC().Format(time.DateTime+" UTC"), lasted, p.Runbook)
		fmt.Fprintln(w, inert(line))
	}
	for _, u := range r.Unchecked {
		fmt.Fprintln(w, inert(fmt.Sprintf("unchecked  %s: %s", u.Where, u.Why)))
	}
}
