package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"
)

func boardsCommand(t *target) *cobra.Command {
	return &cobra.Command{
		Use: "boards rebuild", Short: "Rebuild all leaderboards from the database",
		Long: `Rebuilds all leaderboards from the database. The cluster does this automatically when Redis loses data; use this command
if something else has modified the leaderboards. Players are missing from them until the rebuild finishes.`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 1 && args[0] == "rebuild" {
				return nil
			}
			return errors.New(`want "rebuild"`)
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			if err := asked.Rebuild(cmd.Context()); err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), "rebuilding all leaderboards")
			return err
		},
	}
}
