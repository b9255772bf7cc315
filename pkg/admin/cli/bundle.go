package cli

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"
)

// bundleCommand collects what a report of a bug needs.
func bundleCommand(t *target) *cobra.Command {
	return &cobra.Command{
		Use: "bundle FILE", Short: "Collect a support bundle (tar.gz)", Args: cobra.ExactArgs(1),
		Long: `Creates a file with the version, settings, status and recent log of every reachable process, and the cluster's record of its
nodes, queues and operators. Keys, tokens and passwords are removed; host names, addresses and player names are not.`,
		Example: "  admin bundle report.tar.gz",
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			file, err := os.OpenFile(args[0], os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
			if err != nil {
				return err
			}
			if err := errors.Join(asked.Bundle(cmd.Context(), file), file.Close()); err != nil {
				return errors.Join(err, os.Remove(args[0]))
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s contains no keys, but does contain names and addresses: review it before sharing\n", args[0])
			return err
		},
	}
}
