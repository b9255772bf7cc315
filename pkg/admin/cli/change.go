package cli

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

func drainCommand(t *target) *cobra.Command {
	var shrink, dead, force bool
	cmd := changeCommand(t, &cobra.Command{
		Use: "drain NODE", Short: "Drain a node and remove it from the cluster, with no downtime", Args: cobra.ExactArgs(1),
		Long: `Moves a node's replicas to the other nodes. Once empty, the node leaves the cluster and its process exits. The drain is rejected if
too few nodes would remain for three replicas of every shard, unless --shrink is set, or to carry the seated players, unless --force is set.
The last node of a zone also needs --force, if fewer than three zones would remain.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		return &linkpb.Nodes{Drain: args[0], Shrink: shrink, Dead: dead, Force: force}, nil
	})
	cmd.Flags().BoolVar(&shrink, "shrink", false, "allow fewer than three nodes to remain, which leaves shards with fewer replicas")
	cmd.Flags().BoolVar(&dead, "dead", false, "allow draining an unreachable node; data that exists only on its disk is lost")
	cmd.Flags().BoolVar(&force, "force", false, "proceed even if the other nodes cannot carry the seated players, or the node is the last of its zone")
	return cmd
}

func undrainCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "undrain NODE", Short: "Cancel the drain of a node", Args: cobra.ExactArgs(1),
	}, func(args []string) (*linkpb.Nodes, error) { return &linkpb.Nodes{Undrain: args[0]}, nil })
}

func replaceCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "replace OLD NEW", Short: "Replace a node with a new one", Args: cobra.ExactArgs(2),
		Long: `Decommissions a machine, whether it is running or not. First start the new node under a new name; it joins automatically. It takes
the old node's weight, and the old node is drained and removed. Repeating the command has no further effect.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		return &linkpb.Nodes{Drain: args[0], Successor: args[1]}, nil
	})
}

func weighCommand(t *target) *cobra.Command {
	const want = "want a whole number from 1 to 100"
	cmd := changeCommand(t, &cobra.Command{
		Use: "weigh NODE WEIGHT", Short: "Set a node's weight, from 1 to 100", Args: cobra.ExactArgs(2),
		Long: `Sets a node's share of replicas, leaderships and new tables, from 1 (the default) to 100. A busy node gets less.
Shards move whole, within seconds; --wait waits for that. Each of three nodes hosts every shard, whatever its weight.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		weight, err := strconv.ParseUint(args[1], 10, 32)
		if err != nil || weight < 1 {
			return nil, fmt.Errorf("weight %q: %s", args[1], want)
		}
		return &linkpb.Nodes{Weigh: args[0], Weight: uint32(weight)}, nil
	})
	cmd.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok && strings.ContainsAny(unknown.GetSpecifiedShortnames(), "0123456789") {
			err = errors.New("negative weight: " + want)
		}
		return cmd.Parent().FlagErrorFunc()(cmd, err)
	})
	return cmd
}

func transferCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "transfer SHARD NODE", Short: "Transfer a shard's leadership to another of its replicas", Args: cobra.ExactArgs(2),
		Long: `The target node takes over once it is ready to serve, in about two seconds, with no downtime. To keep leadership balanced,
another shard may be transferred in the opposite direction.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		shard, err := shardID(args[0])
		return &linkpb.Nodes{Transfer: shard, Leader: args[1]}, err
	})
}

func lostCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "lost SHARD", Short: "Abandon a shard that has permanently lost quorum, and release its players", Args: cobra.ExactArgs(1),
		Long: `Use this when a majority of a shard's replicas will not come back. Its live tables are voided: hands already in the database count, everything else
is lost, and the players can join other tables. Its correspondence matches are restored on other shards from their checkpoints. This cannot be
undone, even if the disks are recovered. The command is rejected until the shard has had no leader for the nodes' --give-up-after (default
10 minutes). --dry-run counts both kinds of tables.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		shard, err := shardID(args[0])
		return &linkpb.Nodes{Lost: shard}, err
	})
}

func shardID(text string) (uint32, error) {
	shard, err := strconv.ParseUint(text, 10, 32)
	if err != nil || shard == 0 {
		return 0, fmt.Errorf("%q is not a shard number; admin shards lists them", text)
	}
	return uint32(shard), nil
}

func holdCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "hold on|off", Short: "Pause or resume rebalancing", ValidArgs: []string{"on", "off"},
		Args: cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs),
	}, func(args []string) (*linkpb.Nodes, error) { return &linkpb.Nodes{Hold: new(args[0] == "on")}, nil })
}

// changeCommand completes cmd as a command that changes the nodes and prints the resulting state.
func changeCommand(t *target, cmd *cobra.Command, read func(args []string) (*linkpb.Nodes, error)) *cobra.Command {
	var dryRun, wait, asJSON bool
	dryRunFlag(cmd, &dryRun)
	cmd.Flags().BoolVar(&wait, "wait", false, "wait until the change is complete; progress goes to standard error")
	jsonFlag(cmd, &asJSON)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		change, err := read(args)
		if err != nil {
			return err
		}
		change.DryRun = dryRun
		asked, err := t.open(cmd.Context())
		if err != nil {
			return err
		}
		nodes, err := asked.Nodes(cmd.Context(), change)
		if err == nil && wait && !dryRun && !change.GetHold() { // a paused cluster would never converge
			nodes, err = await(cmd, asked, func(n operator.Nodes) (string, error) { return n.Undone(change) })
		}
		if err != nil {
			return err
		}
		if asJSON {
			return writeJSON(cmd.OutOrStdout(), nodes)
		}
		if l := nodes.Loss; l != nil {
			fmt.Fprintf(cmd.OutOrStdout(), "tables that would be voided: %d\ncorrespondence matches that would be restored: %d\n", l.Voided, l.Restored)
		}
		if dryRun {
			_, err := fmt.Fprintln(cmd.OutOrStdout(), "dry run: the change is allowed; nothing was changed")
			return err
		}
		return columns(cmd, func(w io.Writer) { printMembers(w, nodes, new(linkpb.ListGamesReply)) })
	}
	return cmd
}
