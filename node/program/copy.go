package program

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/pkg/process"
	"teahouse/pkg/store/gormstore"
)

// copyCommand copies the database that the parent command's --db names.
func copyCommand(source *string) *cobra.Command {
	var target string
	var undo bool
	cmd := &cobra.Command{
		Use: "copy --db sqlite:FILE --to DSN", Short: "Move the data of a SQLite database to MySQL or MariaDB", Args: process.NoArgs,
		Long: `Copies every table into an empty MySQL or MariaDB database and verifies each row. Stop the node first, and run the command as the
node's user. --to needs the migration account or an administrator. Afterwards start the node with the new database and its old data
directory; it continues where it stopped.

Nodes refuse the target until the copy is complete, and the source from then on. Repeat the command after an interruption.
--undo makes the source usable again. Use it only if no node has run on the copy, and then drop the copy. A node that has run
on it refuses the source.`,
		Example: "  node database copy --db sqlite:teahouse.db --to file:accounts/migration.dsn",
		RunE: func(cmd *cobra.Command, _ []string) error {
			switch {
			case *source == "":
				return errors.New("--db is required: name the source, such as sqlite:teahouse.db")
			case undo == (target != ""):
				return errors.New("give either --to, such as file:migration.dsn, or --undo")
			case !undo:
				return gormstore.Copy(cmd.Context(), *source, target, cmd.OutOrStdout())
			}
			if err := gormstore.UndoCopy(cmd.Context(), *source); err != nil {
				return err
			}
			_, err := fmt.Fprintln(cmd.OutOrStdout(), "the SQLite database is usable; do not start a node on a copy of it")
			return err
		},
	}
	cmd.Flags().StringVar(&target, "to", "", "`DSN` of the empty target database")
	cmd.Flags().BoolVar(&undo, "undo", false, "make a copied source usable again")
	return cmd
}
