package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

func gamesCommand(t *target) *cobra.Command {
	cmd := calling(t, &cobra.Command{
		Use: "games", Short: "Show running tables and nodes per game version", Args: cobra.NoArgs,
		Long: `Lists each game version that a node runs or an open table uses, and why matches are paused. New tables get the lowest version
that any node runs. A rollback waits for the live tables of the versions that it removes, and pauses their matches.`,
		Example: "  admin games --json >before.json   # before a deploy\n  admin games --since before.json   # after it",
	}, link.MethodGames, func([]string) (proto.Message, error) { return &linkpb.ListGames{}, nil }, printGames)
	since := cmd.Flags().String("since", "", "wait until all matches are checked, and fail if one is paused that was not in `FILE`, an earlier output of --json (- = standard input)")
	list := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("since") {
			if err := awaitMatches(cmd, t, *since); err != nil {
				return err
			}
		}
		return list(cmd, args)
	}
	return cmd
}

// awaitMatches waits until all matches are checked, and fails if one is paused that was not paused in file (saved admin games --json).
func awaitMatches(cmd *cobra.Command, t *target, file string) error {
	before, err := readGames(cmd, file)
	if err != nil {
		return fmt.Errorf("--since needs the output of admin games --json: %w", err)
	}
	cluster, err := t.open(cmd.Context())
	if err != nil {
		return err
	}
	return operator.AwaitMatches(cmd.Context(), cluster.Ask, before, func(what string) { fmt.Fprintln(cmd.ErrOrStderr(), "…", what) })
}

// maxGamesFile is the size of the admin API's largest answer.
const maxGamesFile = 16 << 20

// readGames reads the output of admin games --json, of any release.
func readGames(cmd *cobra.Command, file string) (*linkpb.ListGamesReply, error) {
	text, name, err := readText(cmd, file, maxGamesFile)
	if err != nil {
		return nil, err
	}
	games := new(linkpb.ListGamesReply)
	if err := (protojson.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(text, games); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return games, nil
}

func printGames(w io.Writer, r *linkpb.ListGamesReply) {
	fmt.Fprintln(w, "GAME\tVERSION\tOPEN TABLES\tOLDEST\tNODES")
	for _, g := range r.Games {
		oldest := "-"
		if len(g.Oldest) > 0 { // sequence numbers follow the coordinator's clock, so the lowest is the oldest
			oldest = game.TableID(slices.MinFunc(g.Oldest, func(a, b uint64) int { return cmp.Compare(game.TableID(a).Seq(), game.TableID(b).Seq()) })).String()
		}
		fmt.Fprintf(w, "%s\t%d\t%d\t%s\t%s\n", inert(g.Game), g.Version, g.OpenTables, oldest, playedBy(g, r.Games))
	}
	printPaused(w, r)
	if n := r.GetPendingMatches(); n > 0 {
		fmt.Fprintf(w, "matches that are still being checked, paused or resumed: %d\n", n)
	}
	for _, shard := range r.UnreachableShards {
		fmt.Fprintf(w, "shard %d did not answer, so its tables are not counted\n", shard)
	}
}

// playedBy names the nodes that have a game version, or else the later version that plays its tables.
func playedBy(g *linkpb.GameUse, all []*linkpb.GameUse) string {
	if len(g.Nodes) > 0 {
		return strings.Join(g.Nodes, " ")
	}
	for _, later := range all {
		if later.Game == g.Game && later.Version > g.Version && len(later.Nodes) > 0 {
			return fmt.Sprintf("(those of version %d)", later.Version)
		}
	}
	return "NONE: no node plays this version"
}

func printPaused(w io.Writer, r *linkpb.ListGamesReply) {
	for _, g := range r.Games {
		if g.PausedMatches > 0 {
			fmt.Fprintf(w, "%s; deploy a release that plays them, or void each with admin end-table TABLE --reason TEXT\n", inert(operator.DescribePaused(g)))
		}
	}
}

func endTableCommand(t *target) *cobra.Command {
	req := new(linkpb.EndTable)
	cmd := &cobra.Command{
		Use: "end-table [TABLE] --reason TEXT", Short: "End a table and show its players a reason", Args: cobra.MaximumNArgs(1),
		Long: `Voids the table's round: the open hand does not count, finished hands keep their results, and the players may queue again.
TABLE is a table ID as the game shows it, or SHARD-NUMBER. "admin why PLAYER" shows a player's table.
The ID of a correspondence match that cannot be restored voids that match and deletes its checkpoint.
With --game and --version instead of TABLE, it ends all live tables of that version, so that a rollback need not wait for them.`,
		Example: `  admin end-table 3-81234 --reason "This match is stuck. Please start a new one."
  admin end-table --game quiz --version 2 --reason "This version has a fault."`,
	}
	cmd.Flags().StringVar(&req.Reason, "reason", "", "`TEXT` for the players, up to 200 characters (required)")
	_ = cmd.MarkFlagRequired("reason") // the flag exists
	name := cmd.Flags().String("game", "", "`NAME` of the game whose live tables are to end")
	version := cmd.Flags().Uint32("version", 0, "the game's version `N`, as admin games shows it")
	cmd.MarkFlagsRequiredTogether("game", "version")
	calling(t, cmd, link.MethodEndTable, func(args []string) (proto.Message, error) {
		id, err := game.ParseTableID(args[0])
		if number, other := strconv.ParseUint(args[0], 10, 64); other == nil {
			id, err = game.TableID(number), nil
		}
		req.Table = uint64(id)
		return req, err
	}, func(w io.Writer, _ *linkpb.EndTableReply) {
		fmt.Fprintf(w, "table %v has ended\n", game.TableID(req.Table))
	})
	endOne := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		switch {
		case cmd.Flags().Changed("game") == (len(args) == 1):
			return errors.New("name either a table, or --game and --version")
		case len(args) == 1:
			return endOne(cmd, args)
		}
		return endVersion(cmd, t, *name, *version, req.Reason)
	}
	return cmd
}

// endVersion voids the live tables of a game version.
func endVersion(cmd *cobra.Command, t *target, name string, version uint32, reason string) error {
	cluster, err := t.open(cmd.Context())
	if err != nil {
		return err
	}
	ended, err := operator.EndLiveTables(cmd.Context(), cluster.Ask, name, version, reason)
	format := "live tables ended: %d\n"
	if asJSON, _ := cmd.Flags().GetBool("json"); asJSON {
		format = "{\"ended\": %d}\n"
	}
	fmt.Fprintf(cmd.OutOrStdout(), format, ended)
	return err
}
