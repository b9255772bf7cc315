package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/pkg/cluster/link/linkpb"
)

const forceUsage = "proceed even if the other nodes cannot carry the seated players, or a node is the last of its zone"

func drainCommand(state *string) *cobra.Command {
	var change linkpb.Nodes
	var wait, asJSON bool
	cmd := &cobra.Command{
		Use: "drain NODE", Short: "Drain a node, stop its process and delete its data, with no downtime", Args: cobra.ExactArgs(1),
		Long: `Moves a node's replicas to the other nodes. Once empty, the node leaves the cluster, its process exits and its data is deleted.
The drain is rejected if too few nodes would remain for three replicas of every shard, unless --shrink is set, or to carry the seated
players, unless --force is set. With --autoscale, a new node replaces it if the cluster wants as many.
For nodes on other machines, use "local admin drain".`,
		RunE: func(cmd *cobra.Command, args []string) error {
			client, err := cluster.Open(*state)
			if err != nil {
				return err
			}
			change.Drain = args[0]
			if _, err := client.Drain(cmd.Context(), &change); err != nil {
				return err
			}
			what := "started draining; the process exits when it is empty"
			switch {
			case change.DryRun:
				_, err := fmt.Fprintf(cmd.OutOrStdout(), "%s can be drained; nothing was changed\n", change.Drain)
				return err
			case wait:
				if err := client.AwaitGone(cmd.Context(), change.Drain, progress(cmd)); err != nil {
					return err
				}
				what = "left the cluster"
			}
			if asJSON {
				return writeJSON(cmd.OutOrStdout(), changed{Leaving: []string{change.Drain}})
			}
			return say(cmd, []string{change.Drain}, what)
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&change.Shrink, "shrink", false, "allow fewer than three nodes to remain, which leaves shards with fewer replicas")
	flags.BoolVar(&change.Dead, "dead", false, "allow draining an unreachable node; data that exists only on its disk is lost")
	flags.BoolVar(&change.Force, "force", false, forceUsage)
	flags.BoolVar(&change.DryRun, "dry-run", false, "check whether the change is allowed, without making it")
	flags.BoolVar(&wait, "wait", false, "wait until the node has left; progress goes to standard error")
	jsonFlag(cmd, &asJSON)
	return cmd
}
