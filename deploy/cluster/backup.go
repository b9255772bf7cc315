package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"

	"teahouse/node/storage/backup"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/process/daemon"
)

// savedKeysFolder is the subdirectory in which release 0.10.0 saved a local cluster's keys, because its database lacks the public ones.
const savedKeysFolder = "keys"

// copyKeys copies the keys that a backup holds. The CA goes last, because it marks a directory that has keys.
func copyKeys(from, to string) error {
	if err := keyfile.Folder(to); err != nil {
		return err
	}
	for _, name := range []string{token.SecretFile, token.PublicFile, peer.AuthorityFile} {
		text, err := os.ReadFile(filepath.Join(from, name))
		if err == nil {
			err = durable.Replace(filepath.Join(to, name), text, 0o600)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// nodeFolders returns the data directories of all nodes that have run in data, beginning with the first node's, which may not exist.
func nodeFolders(data string) ([]string, error) {
	folders := []string{filepath.Join(data, nodeName(0))}
	entries, err := os.ReadDir(data)
	for _, e := range entries {
		isNode, _ := filepath.Match(roleNode+"-*", e.Name()) // the pattern is valid
		folder := filepath.Join(data, e.Name())
		if isNode && e.IsDir() && !slices.Contains(folders, folder) {
			folders = append(folders, folder)
		}
	}
	return folders, err
}

// Backup adds a backup of the running cluster to a directory; see backup.Take.
func (s State) Backup(ctx context.Context, dir string, days int, out io.Writer) error {
	authority, err := peer.LoadAuthority(s.Data)
	if err != nil {
		return err
	}
	folders, err := nodeFolders(s.Data)
	if err != nil {
		return err
	}
	archive, err := backup.Locate(s.Archive, authority.Cluster(), folders, nil)
	if err != nil {
		return err
	}
	return backup.Take(ctx, backup.Config{
		Dir: dir, Database: s.Database, Cluster: authority.Cluster(), Archive: archive, Data: folders, Days: days, Out: out,
	})
}

// Restore puts a backup into the data directory of a cluster that does not run. It reads Data, Database, Archive and Nodes of cfg, and
// Replace, AcceptMissing, UndoAll and Out of target.
func Restore(ctx context.Context, b *backup.Backup, cfg Config, target backup.Target) error {
	if cfg.Nodes > MaxNodes {
		return fmt.Errorf("%d nodes: want at most %d", cfg.Nodes, MaxNodes)
	}
	data, err := filepath.Abs(cfg.Data)
	if err != nil {
		return err
	}
	if err := b.CheckApart(data); err != nil {
		return err
	}
	if err := keyfile.Folder(data); err != nil {
		return err
	}
	lock, err := takeFolder(data, stopGrace)
	if err != nil {
		return err
	}
	defer lock.Close()
	authority, err := peer.LoadAuthority(data)
	hasKeys := !errors.Is(err, os.ErrNotExist)
	if hasKeys && err != nil {
		return err
	}
	if hasKeys && authority.Cluster() != b.Cluster {
		return fmt.Errorf("%s holds another cluster than the backup; name a new directory with --data", data)
	}
	if cfg.Nodes == 0 {
		before, err := readRoster(data, 0)
		if err != nil {
			return fmt.Errorf("%w; set --nodes", err)
		}
		cfg.Nodes = len(before.Nodes)
	}
	if cfg.Database == MariaDB {
		db, err := daemon.StartMariaDB(ctx, filepath.Join(data, MariaDB))
		if err != nil {
			return err
		}
		defer db.Stop()
		if err := db.CreateDatabase(ctx, database); err != nil {
			return err
		}
	}

	next := &Supervisor{cfg: cfg, data: data}
	target.Database, target.Objects, target.Home = next.dsn(), true, data
	target.Data, err = nodeFolders(data)
	if err != nil {
		return err
	}
	target.Archive, err = backup.Locate(cfg.Archive, b.Cluster, target.Data, nil)
	if err != nil {
		return err
	}
	plan, err := backup.NewPlan(ctx, b, target)
	if err != nil {
		return err
	}
	if !hasKeys {
		if err := restoreKeys(b, data, target.Out); err != nil {
			return err
		}
	}
	if err := plan.Run(ctx); err != nil {
		return err
	}
	if err := durable.Replace(filepath.Join(data, restoredFile), []byte(next.databaseKind()), 0o600); err != nil {
		return err
	}
	return newRoster(cfg.Nodes).write(data)
}

// restoredFile holds the databaseKind of a restore until the next start. The nodes' directories are empty then, so they would
// bootstrap a new cluster in a wrong database.
const restoredFile = "restored-database"

// databaseKind tells the default database from others. A DSN would not do: it may hold a secret, and nodes use another account.
func (s *Supervisor) databaseKind() string {
	if s.dsn() == "sqlite:"+s.sqliteFile() {
		return "default"
	}
	return "other"
}

// checkRestoredDatabase refuses the first start after a restore if it has the other kind of database.
func (s *Supervisor) checkRestoredDatabase() error {
	file := filepath.Join(s.data, restoredFile)
	kind, err := os.ReadFile(file)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	switch string(kind) {
	case s.databaseKind():
		return os.Remove(file)
	case "default":
		return fmt.Errorf("data directory %s was restored into SQLite; start without --db, or restore again with your --db and --replace", s.data)
	}
	return fmt.Errorf("data directory %s was restored into another database; start with the restore's --db", s.data)
}

// restoreKeys gives a data directory a new CA for the backup's cluster, or the saved keys if the backup's logins need those.
func restoreKeys(b *backup.Backup, data string, out io.Writer) error {
	saved := filepath.Join(filepath.Dir(b.File), savedKeysFolder)
	_, err := os.Stat(saved)
	switch {
	case b.HasTokenKeys:
	case !errors.Is(err, os.ErrNotExist):
		return copyKeys(saved, data)
	default:
		fmt.Fprintf(out, "the backup may have no token keys; unless you copy the cluster's %s and %s into %s, players may have to log in again and guests lose their progress\n",
			token.SecretFile, token.PublicFile, data)
	}
	authority, err := peer.NewAuthority(b.Cluster)
	if err != nil {
		return err
	}
	return authority.Create(data)
}
