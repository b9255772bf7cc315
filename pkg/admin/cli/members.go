package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process"
)

func membersCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{
		Use: "members", Short: "List the nodes, their load and the next rebalancing step",
		Long: `Lists the nodes known to the coordinator: how many shards each leads and hosts, and the tables on the shards it leads.
A second table shows how busy each node's busiest resource has been in the last seconds.
A third table shows the gateways' calls to each node in the last 15 to 30 seconds: their latency, errors and number in flight.
"nodes wanted" is the number to scale to, with its reason; with --json, the entry of the coordinator's leader has it.
The last line shows the next rebalancing step, or what it is waiting for. During a restore of correspondence matches, its
progress and failures come before that.`,
	}
	return showCommand(t, cmd, membersJSON, func(w io.Writer, n operator.Nodes) {
		printMembers(w, n, openGames(cmd.Context(), t))
	})
}

// membersJSON lists the members. The coordinator's leader also has the number of nodes that it wants.
func membersJSON(n operator.Nodes) any {
	type member struct {
		operator.Node
		Wanted *operator.Wanted `json:"nodes_wanted,omitempty"`
	}
	members := make([]member, len(n.Nodes))
	for i, m := range n.Nodes {
		members[i].Node = m
		if m.LeadsCoordinator {
			members[i].Wanted = n.Wanted
		}
	}
	return members
}

// gamesWait bounds how long a shard without a leader delays the list of members.
const gamesWait = 2 * time.Second

// openGames returns what admin games shows, or nothing if the cluster does not answer in time.
func openGames(ctx context.Context, t *target) *linkpb.ListGamesReply {
	ctx, cancel := context.WithTimeout(ctx, gamesWait)
	defer cancel()
	games := new(linkpb.ListGamesReply)
	if cluster, err := t.open(ctx); err == nil {
		_ = cluster.Ask(ctx, link.MethodGames, &linkpb.ListGames{}, games) // ignore errors: the member list must print even when shards are down
	}
	return games
}

func shardsCommand(t *target) *cobra.Command {
	return showCommand(t, &cobra.Command{
		Use: "shards", Short: "List the shards with their leaders and replicas",
		Long: `Lists each shard with its table count, current leader and replicas. The preferred leader is the first replica listed.`,
	}, func(n operator.Nodes) any { return n.Shards }, printShards)
}

func movesCommand(t *target) *cobra.Command {
	return showCommand(t, &cobra.Command{
		Use: "moves", Short: "Show replica moves in progress",
	}, func(n operator.Nodes) any { return n.Moves() }, func(w io.Writer, n operator.Nodes) {
		for _, s := range n.Moves() {
			text := "is moving to " + strings.Join(s.Replicas, ", ")
			if len(s.Filling) > 0 {
				text = "is being copied to " + strings.Join(s.Filling, ", ")
			}
			fmt.Fprintf(w, "%s %s\n", groupName("shard ", s.Group), text)
		}
		if len(n.Moves()) == 0 {
			fmt.Fprintln(w, "no moves in progress")
		}
	})
}

func planCommand(t *target) *cobra.Command {
	return showCommand(t, &cobra.Command{
		Use: "plan", Short: "Show the next rebalancing step, or what it is waiting for",
	}, func(n operator.Nodes) any { return n.Plan }, printPlan)
}

// showCommand completes cmd as a command that prints one part of the nodes' state.
func showCommand(t *target, cmd *cobra.Command, part func(operator.Nodes) any, print func(io.Writer, operator.Nodes)) *cobra.Command {
	var wait, asJSON bool
	waitFlag(cmd, &wait)
	jsonFlag(cmd, &asJSON)
	cmd.Args = process.NoArgs
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		asked, err := t.open(cmd.Context())
		if err != nil {
			return err
		}
		nodes, err := asked.Nodes(cmd.Context(), nil)
		if err == nil && wait {
			nodes, err = await(cmd, asked, atRest)
		}
		if err != nil {
			return err
		}
		if asJSON {
			return writeJSON(cmd.OutOrStdout(), part(nodes))
		}
		return columns(cmd, func(w io.Writer) { print(w, nodes) })
	}
	return cmd
}

func waitFlag(cmd *cobra.Command, wait *bool) {
	cmd.Flags().BoolVar(wait, "wait", false, "wait until the cluster is balanced; progress goes to standard error")
}

// columns prints text whose cells are separated by tabs.
func columns(cmd *cobra.Command, print func(io.Writer)) error {
	w := tabwriter.NewWriter(cmd.OutOrStdout(), 0, 8, 2, ' ', 0)
	print(w)
	return w.Flush()
}

func printMembers(w io.Writer, n operator.Nodes, games *linkpb.ListGamesReply) {
	fmt.Fprintln(w, "node\tzone\tweight\tleads\treplicas\ttables\tstate")
	for _, m := range n.Nodes {
		fmt.Fprintf(w, "%s\t%s\t%d\t%d\t%d\t%d\t%s\n", m.Name, cmp.Or(m.Zone, "-"), m.Weight, m.Leads, m.Keeps, m.Tables,
			marks("up", mark{m.Draining, "draining"}, mark{m.Stopping && !m.Stopped, "stopping"}, mark{m.Stopped, "stopped"},
				mark{m.Silent && !m.Stopped, "silent"}, mark{m.Halted, "halted"},
				mark{m.Behind && !m.Silent, "catching up"}, mark{m.Unheard && !m.Behind && !m.Stopped, "not seen yet"},
				mark{m.Slow, "slow"}, mark{m.Calls.Outlier, "high latency"}, mark{m.Probation != "", "on probation"}, mark{m.Impairment != "", "impaired"}))
	}
	printLoad(w, n)
	printCalls(w, n)
	for _, m := range n.Nodes {
		if m.LeadsCoordinator {
			fmt.Fprintf(w, "the coordinator's leader is %s\n", m.Name)
		}
	}
	for _, g := range n.Gateways {
		if trouble := gatewayTrouble(g); trouble != "" {
			fmt.Fprintf(w, "the gateway %s: %s\n", g.Name, trouble)
		}
	}
	for _, store := range [][2]string{{"the database", n.DatabaseProblem}, {"Redis", n.RedisProblem}} {
		if store[1] != "" {
			fmt.Fprintf(w, "%s is degraded on the coordinator's leader: %s\n", store[0], store[1])
		}
	}
	for _, m := range n.Nodes {
		if m.DatabaseBehind != "" {
			fmt.Fprintf(w, "the database is behind %s: %s\n", m.Name, inert(m.DatabaseBehind))
		}
	}
	for _, shortage := range n.Full {
		fmt.Fprintln(w, inert(shortage))
	}
	if n.Wanted != nil {
		fmt.Fprintf(w, "nodes wanted: %d (%s)\n", n.Wanted.Count, inert(n.Wanted.Why))
	}
	printPaused(w, games)
	printRestoring(w, n.Restoring)
	printPlan(w, n)
}

func printRestoring(w io.Writer, r *operator.Restoring) {
	if r == nil {
		return
	}
	fmt.Fprintln(w, inert(r.String()))
	for _, f := range r.Failures {
		fmt.Fprintf(w, "match %d cannot be restored: %s\n", uint64(f.Match), inert(f.Why))
	}
}

func printShards(w io.Writer, n operator.Nodes) {
	fmt.Fprintln(w, "shard\ttables\tleader\treplicas\tstate")
	for _, s := range n.Shards {
		fmt.Fprintf(w, "%s\t%d\t%s\t%s\t%s\n", groupName("", s.Group), s.Tables, cmp.Or(s.Leader, "nobody"), strings.Join(s.Replicas, ", "),
			marks("", mark{s.Moving, "moving"}, mark{s.Retiring, "retiring"}))
	}
}

func groupName(shard string, id uint32) string {
	if id == 0 {
		return "coordinator"
	}
	return shard + strconv.FormatUint(uint64(id), 10)
}

func printPlan(w io.Writer, n operator.Nodes) {
	switch {
	case n.Hold:
		fmt.Fprintln(w, "on hold: rebalancing is paused until admin hold off")
	case n.AtRest() && degraded(n) != "":
		fmt.Fprintf(w, "degraded: %s\n", inert(degraded(n)))
	case n.AtRest():
		fmt.Fprintln(w, "balanced: no moves are needed")
	default:
		fmt.Fprintf(w, "next: %s\n", cmp.Or(n.Next, "replicas are being moved"))
	}
}

// mark is a status label, printed if its condition holds.
type mark struct {
	holds bool
	word  string
}

func marks(none string, all ...mark) string {
	all = slices.DeleteFunc(all, func(m mark) bool { return !m.holds })
	if len(all) == 0 {
		return none
	}
	var words []string
	for _, m := range all {
		words = append(words, m.word)
	}
	return strings.Join(words, ", ")
}
