package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/deploy/cluster"
	"teahouse/node/storage/backup"
	"teahouse/pkg/base/invocation"
	"teahouse/pkg/process"
)

func backupCommand(state *string) *cobra.Command {
	var days int
	cmd := &cobra.Command{
		Use: "backup DIRECTORY", Short: "Back up the running cluster's database and objects", Args: cobra.ExactArgs(1),
		Long: `Adds a backup to a private directory: the whole database, and the replays, clips and files of buckets that the directory does not
have yet. Then it deletes expired backups. Of the cluster's keys, it includes only the public ones of session tokens.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			now, err := running(cmd.Context(), *state)
			if err != nil {
				return err
			}
			return now.Backup(cmd.Context(), args[0], days, cmd.OutOrStdout())
		},
	}
	cmd.Flags().IntVar(&days, "days", backup.DefaultDays, "keep the latest day's backups, and the last of each earlier day that has one, for this `NUMBER` of days")
	return process.Repeatable(cmd)
}

func restoreCommand() *cobra.Command {
	var cfg cluster.Config
	var target backup.Target
	var objects string
	cmd := &cobra.Command{
		Use: "restore BACKUP --data DIRECTORY", Short: "Restore a backup into the data directory of a stopped or new cluster", Args: cobra.ExactArgs(1),
		Long: `Restores a cluster from a directory of backups, which stands for its newest, or from one database file. It first checks the database
and every object. It deletes nothing: what it replaces goes into directories named before-restore-TIME. If the replaced database
can be read, its deletions, bans, takedowns, password changes and revocations stay in force.

Then start the cluster with the same --data, --db and --archive.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cfg.Data == "" {
				return errors.New("--data is required: name the cluster's data directory, which may be new")
			}
			b, err := backup.Open(cmd.Context(), args[0], objects)
			if err != nil {
				return err
			}
			target.Out = cmd.OutOrStdout()
			err = cluster.Restore(cmd.Context(), b, cfg, target)
			return confirm(cmd, err, startAdvice(cfg))
		},
	}
	f := cmd.Flags()
	f.StringVar(&cfg.Data, "data", "", "the cluster's data `DIRECTORY` (required)")
	f.StringVar(&cfg.Database, "db", "", "the `DATABASE` with which the cluster will start (default: SQLite in the data directory)")
	f.StringVar(&cfg.Archive, "archive", "", "the object `STORE` with which the cluster will start (default: the nodes' directories)")
	f.IntVar(&cfg.Nodes, "nodes", 0, "`NUMBER` of game nodes (default 3, or the number already in --data)")
	f.StringVar(&objects, "objects", "", "another `DIRECTORY` with the backup's objects, such as a copy of the nodes' own")
	f.BoolVar(&target.Replace, "replace", false, "confirm that the cluster may have data, which is set aside")
	f.BoolVar(&target.AcceptMissing, "accept-missing", false, "restore although objects are missing or damaged; their replays and files will not open")
	f.BoolVar(&target.UndoAll, "undo-all", false, "also undo the deletions, bans, takedowns, password changes and revocations since the backup")
	return process.Repeatable(cmd)
}

// startAdvice says how to start a restored cluster. It repeats no DSN or URL, because those may hold a secret.
func startAdvice(cfg cluster.Config) string {
	command := fmt.Sprintf("%s --data %s", invocation.Local(), invocation.Quote(cfg.Data))
	advice := "start the cluster with its usual flags, such as --project: "
	switch cfg.Database {
	case "":
		advice = "the database is SQLite; for another, restore again with --db and --replace. Otherwise start the cluster with its usual flags, such as --project, but without --db: "
	case cluster.MariaDB:
		command += " --db " + cluster.MariaDB
	default:
		command += " --db THE_SAME_DATABASE"
	}
	if cfg.Archive != "" {
		command += " --archive THE_SAME_STORE"
	}
	return advice + command
}
