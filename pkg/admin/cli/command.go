// Package cli implements the operator's admin command:
//
//	root.AddCommand(cli.New(nil)) // teahouse-node admin members --server HOST:PORT
//
// It calls a gateway's admin listener. A program that runs its own cluster can supply a connection to it, which is used
// unless --server is set. Main packages and node/program import it.
package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/process"
)

// tokenFileVariable also sets a gateway's --admin-token-file, so one variable serves both in a container.
const tokenFileVariable = "TEAHOUSE_ADMIN_TOKEN_FILE"

// New returns the admin command. own opens the cluster to use without --server, and may be nil.
func New(own func(context.Context) (admin.Cluster, error)) *cobra.Command {
	t := &target{own: own}
	cmd := &cobra.Command{
		Use: "admin", Short: "Manage a running cluster: nodes, shards, queues and players", Args: process.NoArgs,
		Long: `Inspects or changes a running cluster, with no downtime. It connects to the admin listener of any gateway
(gateway --admin HOST:PORT --admin-cert DIR), or without --server, to the cluster whose keys are on this machine. Every change is recorded; "admin audit" shows the log.`,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	flags := cmd.PersistentFlags()
	flags.StringVar(&t.server, "server", "", "`HOST:PORT` of a gateway's admin listener (gateway --admin)")
	flags.StringVar(&t.tokenFile, "token-file", "", "`FILE` with the admin token for --server, mode 0600; of several, the first without a scope (default: $"+tokenFileVariable+")")
	Group(cmd, "Inspect the cluster", healthCommand(t), membersCommand(t), shardsCommand(t), movesCommand(t), planCommand(t), checkCommand(t))
	Group(cmd, "Nodes", drainCommand(t), undrainCommand(t), replaceCommand(t), weighCommand(t), zoneCommand(t),
		tokensCommand(t), joinsCommand(t), admissionCommand(t), admitCommand(t))
	Group(cmd, "Shards and the coordinator", transferCommand(t), moveCommand(t), retireCommand(t), lostCommand(t), holdCommand(t), votersCommand(t))
	Group(cmd, "Players and queues", append(playerCommands(t), whyCommand(t), muteCommand(t), announceCommand(t), placeCommand(t), queuesCommand(t))...)
	Group(cmd, "Games and tables", gamesCommand(t), matchesCommand(t), endTableCommand(t))
	Group(cmd, "Stored data", boardsCommand(t), retentionCommand(t), webhooksCommand(t), objectsCommand(t))
	Group(cmd, "Moderation", moderationCommands(t)...)
	Group(cmd, "Maintenance and diagnostics", settingsCommand(t), maintenanceCommand(t), levelCommand(t), gatewayCommand(t), revokeCommand(t),
		logLevelCommand(t), auditCommand(t), bundleCommand(t), rpcCommand(t))
	escapeOutput(cmd)
	return cmd
}

// Group adds commands to parent, whose help lists them under the title.
func Group(parent *cobra.Command, title string, commands ...*cobra.Command) {
	parent.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, cmd := range commands {
		cmd.GroupID = title
		parent.AddCommand(cmd)
	}
}

// target is the cluster that a command acts on.
type target struct {
	own               func(context.Context) (admin.Cluster, error)
	server, tokenFile string
}

// open returns a client for --server, or else the program's own cluster.
func (t *target) open(ctx context.Context) (admin.Cluster, error) {
	switch {
	case t.server != "":
	case t.own != nil:
		return t.own(ctx)
	default:
		return nil, fmt.Errorf("no cluster specified: set --server HOST:PORT to a gateway's admin listener (gateway --admin)")
	}
	c := admin.Client{Addr: t.server}
	file := cmp.Or(t.tokenFile, os.Getenv(tokenFileVariable))
	if file == "" {
		return c, nil // the gateway's refusal says where its tokens are
	}
	var err error
	c.Token, err = admin.FirstToken(file)
	return c, err
}

func jsonFlag(cmd *cobra.Command, asJSON *bool) {
	cmd.Flags().BoolVar(asJSON, "json", false, "print JSON")
}

func dryRunFlag(cmd *cobra.Command, dryRun *bool) {
	cmd.Flags().BoolVar(dryRun, "dry-run", false, "check whether the change is allowed, without making it")
}

func writeJSON(w io.Writer, v any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(v)
}

// await implements --wait: it polls until missing returns "", and returns the nodes' final state. Progress goes to standard error.
func await(cmd *cobra.Command, asked admin.Cluster, missing func(operator.Nodes) (string, error)) (nodes operator.Nodes, err error) {
	say := func(what string) { fmt.Fprintln(cmd.ErrOrStderr(), "…", what) }
	err = operator.Await(cmd.Context(), say, func(ctx context.Context) (string, error) {
		if nodes, err = asked.Nodes(ctx, nil); err != nil {
			return "", err
		}
		return missing(nodes)
	})
	return nodes, err
}

func atRest(n operator.Nodes) (string, error) { return n.Missing(), nil }
