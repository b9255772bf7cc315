package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/pkg/link/linkpb"
)

func drainCommand(state *string) *cobra.Command {
	var change linkpb.Nodes
	var wait, asJSON bool
	cmd := &cobra.Command{
		Use: "drain NODE", Short: "Empty a node while people play, end its process and delete its data", Args: cobra.ExactArgs(1),
		Long: `Has the other nodes take over what a node keeps. Once it is empty it leaves the cluster, its process ends and its data are
deleted. It is refused if too few nodes would stay to keep three copies of every table, unless --shrink says that fewer will do. For
nodes that run elsewhere there is "local admin drain".`,
		RunE: func(cmd *cobra.Command, args []string) error {
			client, err := cluster.Open(*state)
			if err != nil {
				return err
			}
			change.Drain = args[0]
			if _, err := client.Drain(cmd.Context(), &change); err != nil {
				return err
			}
			what := "begun to hand over what it keeps; its process ends by itself"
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
	flags.BoolVar(&change.DryRun, "dry-run", false, "check whether the change is allowed, without making it")
	flags.BoolVar(&wait, "wait", false, "return once the node has left; what is waited for goes to standard error")
	jsonFlag(cmd, &asJSON)
	return cmd
}
