package cli

import (
	"fmt"
	"io"

	"github.com/spf13/cobra"
)

func bundleCommand(t *target) *cobra.Command {
	return &cobra.Command{
		Use: "bundle FILE", Short: "Collect a support bundle (tar.gz)", Args: cobra.ExactArgs(1),
		Long: `Creates a file with the version, settings, status and recent log of every reachable process, and the cluster's record of its
nodes, queues and operators. Keys, tokens and passwords are removed; host names, addresses and player names are not.
FILE may be - for standard output.`,
		Example: "  admin bundle report.tar.gz\n  admin bundle - > report.tar.gz",
		RunE: func(cmd *cobra.Command, args []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			messages, err := writeArchive(cmd, args[0], func(w io.Writer) error { return asked.Bundle(cmd.Context(), w) })
			if err != nil {
				return err
			}
			_, err = fmt.Fprintln(messages, "the bundle contains no keys, but does contain names and addresses: review it before sharing")
			return err
		},
	}
}
