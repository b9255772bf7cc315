package cli

import (
	"cmp"
	"fmt"
	"io"
	"strconv"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

func moveCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "move SHARD FROM TO", Short: "Move a shard replica from one node to another", Args: cobra.ExactArgs(3),
		Long: `Copies a shard to node TO, then removes it from node FROM, with no downtime. To keep the nodes balanced, another shard may move in the
opposite direction. With "coordinator" as SHARD, moves a vote in the coordinator group. A move that rebalancing would immediately undo is
rejected: weights and zones determine placement.`,
		Example: "  admin move 3 node-1 node-5 --wait\n  admin move coordinator node-1 node-5",
	}, func(args []string) (*linkpb.Nodes, error) {
		m := &linkpb.Nodes_Move{From: args[1], To: args[2]}
		if args[0] == groupName("", 0) {
			return &linkpb.Nodes{Move: m}, nil
		}
		var err error
		m.Shard, err = shardID(args[0])
		return &linkpb.Nodes{Move: m}, err
	})
}

func retireCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "retire SHARD", Short: "Retire a shard after its last table and replace it with a new one", Args: cobra.ExactArgs(1),
		Long: `The shard gets no new tables and is removed once its last table has finished and settled. A new, empty shard replaces it. No game is
interrupted. This cannot be undone. For a shard whose nodes are gone, use "lost".`,
	}, func(args []string) (*linkpb.Nodes, error) {
		shard, err := shardID(args[0])
		return &linkpb.Nodes{Retire: shard}, err
	})
}

func zoneCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "zone NODE ZONE", Short: "Set a node's zone, to spread replicas across failure domains", Args: cobra.ExactArgs(2),
		Long: `A zone is a failure domain: a machine, a rack or a site. This command overrides a node's --zone until the node starts with another one.
Shards then move so that their replicas are in different zones. Use "none" as ZONE to clear it.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		if args[1] == "none" {
			args[1] = ""
		}
		return &linkpb.Nodes{Zone: &linkpb.Nodes_Zone{Node: args[0], Name: args[1]}}, nil
	})
}

func votersCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "voters 3|5|auto", Short: "Set the number of coordinator voters", Args: cobra.ExactArgs(1),
		Long: `The coordinator holds queues and logins, and needs a quorum of its voters. Three voters survive the loss of one; five survive the loss of two,
with slightly slower writes. "auto", the default, uses three, or five with seven or more nodes. "shards" lists the voters.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		if args[0] == "auto" {
			return &linkpb.Nodes{Voters: new(uint32)}, nil
		}
		n, err := strconv.ParseUint(args[0], 10, 32)
		if err != nil || n != 3 && n != 5 {
			return nil, fmt.Errorf("%q voters: want 3, 5 or auto", args[0])
		}
		return &linkpb.Nodes{Voters: new(uint32(n))}, nil
	})
}

func admissionCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "admission open|manual", Short: "Set whether new nodes join automatically", ValidArgs: []string{"open", "manual"},
		Args: cobra.MatchAll(cobra.ExactArgs(1), cobra.OnlyValidArgs),
		Long: `With "open", the default, any node with a cluster certificate and a new name joins when it starts. With "manual", it waits for
"admit". A returning member needs no approval, even with a new disk, unless it joins with a token again.`,
	}, func(args []string) (*linkpb.Nodes, error) {
		return &linkpb.Nodes{Manual: new(args[0] == "manual")}, nil
	})
}

func admitCommand(t *target) *cobra.Command {
	return changeCommand(t, &cobra.Command{
		Use: "admit NODE", Short: "Approve a node that is waiting to join", Args: cobra.ExactArgs(1),
		Long: `For clusters with manual admission. "joins" lists the waiting nodes.`,
	}, func(args []string) (*linkpb.Nodes, error) { return &linkpb.Nodes{Admit: args[0]}, nil })
}

func joinsCommand(t *target) *cobra.Command {
	return showCommand(t, &cobra.Command{
		Use: "joins", Short: "List the nodes waiting for admission",
	}, func(n operator.Nodes) any { return n.Admission }, func(w io.Writer, n operator.Nodes) {
		switch {
		case !n.Manual:
			fmt.Fprintln(w, "new nodes join automatically")
		case len(n.Joins) == 0:
			fmt.Fprintln(w, "no node is waiting; new nodes need approval with admin admit")
		default:
			fmt.Fprintln(w, "node\tzone\tdisk")
		}
		for _, j := range n.Joins {
			fmt.Fprintf(w, "%s\t%s\t%s\n", j.Name, cmp.Or(j.Zone, "-"), cmp.Or(j.Server, "none yet; it has shown a token"))
		}
	})
}
