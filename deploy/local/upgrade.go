package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/pkg/base/invocation"
)

func upgradeCommand(state *string) *cobra.Command {
	var binary string
	cmd := &cobra.Command{
		Use: "upgrade", Short: "Restart or upgrade all nodes and gateways, with no downtime", Args: cobra.NoArgs,
		Long: `Restarts the nodes one at a time, each once it is safe to stop, then hot-restarts the gateways, which keep their clients. With --binary, they
run that build from then on, including after later restarts. With fewer than three nodes, play pauses while a node restarts.
It restarts nothing if a script does not start.
It stops with an error at the first node that does not become healthy, and fails if the release pauses a correspondence match.
To roll back, run it with the previous binary or script; a binary must support the cluster level.
If the release lacks the game version of a live table, it waits up to an hour for that table. With one node, it refuses instead.
With --autoscale, the number of nodes stays the same meanwhile, and nodes that have left or been replaced stay down.
The registry, Redis and the database are not restarted.`,
		Example: "  " + invocation.Local() + " upgrade --binary /path/to/new/teahouse-local",
		RunE: func(cmd *cobra.Command, _ []string) error {
			client, err := cluster.Open(*state)
			if err != nil {
				return err
			}
			if err := client.Upgrade(cmd.Context(), binary, progress(cmd)); err != nil {
				return err
			}
			now, err := client.State(cmd.Context())
			if err != nil {
				return err
			}
			text := "all nodes and gateways have restarted\n"
			for _, line := range now.Warnings(cmd.Context()) {
				text += "warning: " + line + "\n"
			}
			_, err = fmt.Fprint(cmd.OutOrStdout(), text)
			return err
		},
	}
	cmd.Flags().StringVar(&binary, "binary", "", "binary `FILE` to run (default: the current binary, as it is on disk now)")
	return cmd
}
