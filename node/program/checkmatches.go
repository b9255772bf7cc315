package program

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/node/host"
	"teahouse/pkg/game"
	"teahouse/pkg/process"
	"teahouse/pkg/store/gormstore"
)

// checkMatchesCommand checks, before a deploy, that this build can continue the open correspondence matches.
func checkMatchesCommand(p *process.Process, games []game.Game) *cobra.Command {
	var dsn string
	var scripts host.Scripts
	cmd := &cobra.Command{
		Use: "check-matches --db DATABASE", Short: "Try this build's games on the open correspondence matches, without changing anything", Args: process.NoArgs,
		Long: `Reads the open correspondence matches from the database, and checks each as a node with this binary and these scripts would after
a deploy. It fails if the build cannot continue one. The cluster may keep running.`,
		Example: "  node check-matches --db file:service.dsn --game \"node quiz.js\"",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if dsn == "" {
				return errors.New("--db is required: name the database, such as file:service.dsn or sqlite:DATA/teahouse.db")
			}
			if err := scripts.Check(); err != nil {
				return err
			}
			store, err := gormstore.Open(cmd.Context(), gormstore.Config{DSN: dsn, Existing: true, Logger: p.Logger()})
			if err != nil {
				return err
			}
			defer func() { err = errors.Join(err, store.Close()) }()
			birth, err := store.History.Born(cmd.Context())
			if err != nil {
				return fmt.Errorf("cannot find a cluster in the database: %w", err)
			}
			return scripts.CheckMatches(cmd.Context(), games, store.Matches, birth.Cluster, p.Logger(), cmd.OutOrStdout())
		},
	}
	cmd.Flags().StringVar(&dsn, "db", "", "`DSN` of the database, in the same form as for a node (required)")
	scripts.AddFlags(cmd.Flags())
	_ = cmd.Flags().MarkHidden("game-workers") // cannot fail; hidden because the check needs only one worker
	return cmd
}
