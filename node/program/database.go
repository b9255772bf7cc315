package program

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"teahouse/node/storage/dbmonitor"
	"teahouse/pkg/process"
	"teahouse/pkg/store/gormstore"
)

// databaseCommand groups the subcommands for database administrators.
func databaseCommand(p *process.Process) *cobra.Command {
	var dsn string
	cmd := &cobra.Command{
		Use: "database", Short: "Manage a cluster's database: schema, accounts, copying and recovery", Args: process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return cmd.Help() },
	}
	cmd.PersistentFlags().StringVar(&dsn, "db", "", "`DSN` of the database, in the same form as for a node (required)")
	with := func(cmd *cobra.Command, existing bool, f func(context.Context, *gormstore.Store) error) error {
		if dsn == "" {
			return errors.New("--db is required: name the database, such as file:admin.dsn")
		}
		store, err := gormstore.Open(cmd.Context(), gormstore.Config{DSN: dsn, Existing: existing, Logger: p.Logger()})
		if err != nil {
			return err
		}
		err = store.Schema.UntilUnlocked(cmd.Context(), func() error { return f(cmd.Context(), store) })
		return errors.Join(err, store.Close())
	}

	var to int64
	migrate := &cobra.Command{
		Use: "migrate", Short: "Migrate the schema to this program's version, or to another", Args: process.NoArgs,
		Long: `Migrates the schema to the version that this program needs. Nodes do this at startup if their account may; otherwise run it before
an upgrade. It has no time limit, and waits for a migration in another process.

--to migrates up or down to any version. Migrating down deletes the tables and columns of later versions with their data, so stop
the nodes that need them first. After an interruption, migrate in either direction.`,
		Example: "  node database migrate --db file:accounts/migration.dsn",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return with(cmd, false, func(ctx context.Context, store *gormstore.Store) error {
				err := error(nil)
				steps := store.Schema.Migrate
				if cmd.Flags().Changed("to") {
					steps = func(ctx context.Context) error { return store.Schema.MigrateTo(ctx, to) }
				}
				if err := steps(ctx); err != nil {
					return err
				}
				now, needed, err := store.Schema.Version(ctx)
				if err == nil {
					_, err = fmt.Fprintf(cmd.OutOrStdout(), "the schema has version %d; this program needs %d\n", now, needed)
				}
				return err
			})
		},
	}
	migrate.Flags().Int64Var(&to, "to", 0, "target schema `VERSION`; 0 = an empty database")

	var host, folder, name string
	accounts := &cobra.Command{
		Use: "accounts", Short: "Create least-privilege MySQL accounts for migrations, nodes and reports", Args: process.NoArgs,
		Long: `Creates three accounts named after the database and writes a DSN file for each: migration.dsn may change the schema, service.dsn is
for nodes, and reports.dsn reads everything except hidden tiles, passwords and private chat. --db must name an administrator.

The command is safe to repeat; an account whose file is missing gets a new password. --print only prints the statements.`,
		Example: "  node database accounts --db file:administrator.dsn --dir accounts\n  node --db file:accounts/service.dsn …",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if name != "" {
				for _, statement := range gormstore.Grants(name, host) {
					if _, err := fmt.Fprintln(cmd.OutOrStdout(), statement+";"); err != nil {
						return err
					}
				}
				return nil
			}
			if folder == "" {
				return errors.New("--dir is required: name a directory for the DSN files")
			}
			return with(cmd, true, func(ctx context.Context, store *gormstore.Store) error {
				return store.Schema.CreateAccounts(ctx, host, folder)
			})
		},
	}
	accounts.Flags().StringVar(&host, "host", "%", "MySQL `HOST` pattern from which the accounts may connect")
	accounts.Flags().StringVar(&folder, "dir", "", "`DIRECTORY` for the DSN files")
	accounts.Flags().StringVar(&name, "print", "", "print the statements for the database `NAME` instead of running them")
	cmd.AddCommand(migrate, accounts, renewCommand(with), acceptCommand(with), copyCommand(&dsn), clusterCommand(with), tokenKeysCommand(with))
	return cmd
}

// renewCommand prepares a database for the restore of its cluster.
func renewCommand(with func(*cobra.Command, bool, func(context.Context, *gormstore.Store) error) error) *cobra.Command {
	var sure bool
	cmd := &cobra.Command{
		Use: "renew", Short: "Let new nodes bootstrap the cluster after all data directories are lost", Args: process.NoArgs,
		Long: `Use this when the database has outlived its nodes or was restored from a backup. Accounts, guests, bans, points, friends and finished hands
are kept, and correspondence matches continue from their checkpoints. So are the queues and other admin settings, revoked certificates,
the cluster level and, from level 17 on, challenges and correspondence tickets. Live rounds, rooms and live tickets are lost.

A backup of release 0.9.0 or earlier lacks the queues (see --queues), maintenance, matches pause, hold, voters, weigh and zone. After one
of release 0.5.0 or earlier, also repeat "admin revoke" and "admin admission".

First stop all nodes permanently: an old node would keep writing to the database. The command waits 5 seconds, and refuses if a node
answers. Gateways may keep running. Then set the nodes' data aside with "restore --only data --replace", and start them with
certificates from the same CA and --expect, as for a new cluster.`,
		Example: "  node database renew --db file:service.dsn --all-nodes-have-ended",
		RunE: func(cmd *cobra.Command, _ []string) error {
			if !sure {
				return errors.New("renew is only safe when no node runs: stop all nodes, then add --all-nodes-have-ended")
			}
			return with(cmd, true, func(ctx context.Context, store *gormstore.Store) error {
				running, err := store.History.RollCall(ctx, dbmonitor.AnswersWithin)
				if err != nil {
					return fmt.Errorf("%s was not renewed: %w", store.Location(), err)
				}
				if running {
					return fmt.Errorf("a node is still running on %s, so it was not renewed; stop all nodes first", store.Location())
				}
				cluster, err := store.History.Renew(ctx, time.Now())
				if err == nil {
					_, err = fmt.Fprintf(cmd.OutOrStdout(), "cluster %s will be bootstrapped again by the next nodes\n", cluster)
				}
				return err
			})
		},
	}
	cmd.Flags().BoolVar(&sure, "all-nodes-have-ended", false, "confirm that all nodes are stopped and none will start again with its old data")
	return cmd
}

func acceptCommand(with func(*cobra.Command, bool, func(context.Context, *gormstore.Store) error) error) *cobra.Command {
	return &cobra.Command{
		Use: "accept-loss", Short: "Continue on a database that is older than the nodes' data", Args: process.NoArgs,
		Long: `Lets nodes use a database that is behind, and after "copy --undo" start on the SQLite file that they had left. Use it only if the
newer database is gone. The lost accounts, hands and webhooks do not come back, and neither players nor the backend are told; "renew"
tells both. Nodes may keep running. They still stop at any later loss, and refuse a database from before the last "renew".`,
		Example: "  node database accept-loss --db file:service.dsn",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return with(cmd, true, func(ctx context.Context, store *gormstore.Store) error {
				if err := store.History.AcceptLoss(ctx, time.Now()); err != nil {
					return err
				}
				_, err := fmt.Fprintf(cmd.OutOrStdout(), "nodes now overlook the writes that %s has lost\n", store.Location())
				return err
			})
		},
	}
}
