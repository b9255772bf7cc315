package program

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/encoding/protojson"

	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/process"
)

// maxListing is the size of the admin API's largest answer.
const maxListing = 16 << 20

// checkTablesCommand checks, before a deploy that restarts all replicas at once, that this build has the game versions of the live tables.
func checkTablesCommand(p *process.Process, games []game.Game) *cobra.Command {
	var scripts host.Scripts
	cmd := &cobra.Command{
		Use: "check-tables", Short: "Check that this build has the game versions of the live tables", Args: process.NoArgs,
		Long: `Reads the output of "admin games --json" from standard input, and fails if a live table needs a game version that this binary and
these scripts lack. Run it before you restart a single server. In a rolling upgrade, the nodes wait for such tables by themselves.`,
		Example: "  node admin games --json | node check-tables --game \"node quiz.js\"",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if err := scripts.Check(); err != nil {
				return err
			}
			text, err := textfile.ReadAll("standard input", cmd.InOrStdin(), maxListing)
			if err != nil {
				return err
			}
			running := new(linkpb.ListGamesReply)
			if err := (protojson.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(text, running); err != nil {
				return fmt.Errorf("standard input is not the output of admin games --json: %w", err)
			}
			if len(running.Games) == 0 {
				return errors.New("standard input is not the output of admin games --json: it lists no game")
			}
			if len(running.UnreachableShards) > 0 {
				return fmt.Errorf("the tables of the shards %v are not counted: try again", running.UnreachableShards)
			}
			newest, err := scripts.GameVersions(cmd.Context(), games, p.Logger())
			if err != nil {
				return err
			}
			return operator.CheckLiveTables(running, newest)
		},
	}
	scripts.AddFlags(cmd.Flags())
	_ = cmd.Flags().MarkHidden("game-workers") // cannot fail; hidden because the check needs only one worker
	return cmd
}
