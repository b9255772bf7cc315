package program

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"teahouse/node/host"
	"teahouse/node/settings"
	"teahouse/node/storage/backup"
	"teahouse/node/storage/carryover"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/store/gormstore"
)

// backupSettings are the node's settings that say where its data is.
const backupSettings = "certs keys db data archive min-free join registry registry-token-file"

func backupCommand(p *process.Process, j *joining) *cobra.Command {
	node := j.cfg
	var days int
	var id identity
	cmd := &cobra.Command{
		Use: "backup DIRECTORY", Short: "Back up the database and all objects while the cluster runs", Args: cobra.ExactArgs(1),
		Long: `Adds a backup to a private directory: the whole database, and the replays, clips and files of buckets that the directory does not
have yet. It verifies those that it has. Then it deletes expired backups. Of the cluster's keys, it includes
only the public ones of session tokens.

Run it with a node's settings, as that node's user. It fetches the objects of other machines from their nodes, which needs
the node's issuer or --backup-certs. If it cannot get every object, it keeps the backup as TIME-SUM.incomplete.db, and fails.`,
		Example:     "  node backup /var/lib/teahouse-backup --config /etc/teahouse/teahouse.yaml",
		Annotations: map[string]string{process.SettingsAnnotation: backupSettings},
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := id.locateNode(j); err != nil {
				return err
			}
			if node.Database == "" || !id.isKnown(node) {
				return errors.New("give the node's --data if it was started with --init or --join, and otherwise its --db and --certs, or its --config")
			}
			ctx, cancel := context.WithCancel(cmd.Context())
			defer cancel()
			cluster, err := id.cluster(p, node)
			if err != nil {
				return err
			}
			archive, err := backup.Locate(node.Archive, cluster, dataOf(node), id.nodes(ctx, p, node))
			if err != nil {
				return err
			}
			return backup.Take(ctx, backup.Config{
				Dir: args[0], Database: node.Database, Cluster: cluster, Archive: archive, Data: dataOf(node), Days: days, Out: cmd.OutOrStdout(),
				MinFree: 3 * uint64(node.MinFree), // on a node's disk, its tables and its own objects come first
			})
		},
	}
	cmd.Flags().IntVar(&days, "days", backup.DefaultDays, "keep the latest day's backups, and the last of each earlier day that has one, for this `NUMBER` of days")
	id.addFlag(cmd)
	return process.Repeatable(cmd)
}

func dataOf(node *host.Config) []string {
	if node.Data == "" {
		return nil
	}
	return []string{node.Data}
}

// identity is the certificate with which a backup or restore calls the running nodes. It cannot be a node's own: a link under that name
// would replace the node's.
type identity struct{ dir string }

func (id *identity) addFlag(cmd *cobra.Command) {
	cmd.Flags().StringVar(&id.dir, "backup-certs", "", "`DIRECTORY` with a node certificate that no node uses, for reaching the objects on other machines (default: one from the node's issuer, or else backup in --certs)")
}

// locateNode completes the node's settings from its data directory. The default directory counts only if it has a node's keys.
func (id *identity) locateNode(j *joining) error {
	if j.cfg.Data == "" {
		data, _ := enroll.DefaultData(peer.RoleNode) // without a home directory there is none
		if id.dir != "" || j.cfg.Keys != "" || !enroll.Keys(filepath.Join(data, enroll.KeysDir)).HasIssuer() {
			return nil
		}
	}
	return j.loadStored()
}

func (id *identity) isKnown(node *host.Config) bool {
	return node.Certs+id.dir != "" || node.Keys.HasIssuer()
}

// cluster returns the ID in the node's certificate, or else in the backup's.
func (id *identity) cluster(p *process.Process, node *host.Config) (string, error) {
	creds, err := id.load(cmp.Or(node.Certs, id.dir), p, node)
	if err != nil {
		return "", err
	}
	return creds.Self().Cluster, nil
}

// load returns the certificate in dir, unless the node has an issuer and --backup-certs is not given. It then issues one.
func (id *identity) load(dir string, p *process.Process, node *host.Config) (*peer.Credentials, error) {
	if id.dir != "" || !node.Keys.HasIssuer() {
		return peer.Load(dir, p.Logger())
	}
	issuer, err := peer.LoadIssuer(string(node.Keys))
	if err != nil {
		return nil, err
	}
	return issuer.Credentials(peer.RoleNode, "teahouse-backup", p.Logger())
}

// nodes connects to the running nodes when its result is first called.
func (id *identity) nodes(ctx context.Context, p *process.Process, node *host.Config) func() (blobstore.Store, error) {
	return sync.OnceValues(func() (_ blobstore.Store, err error) {
		dir := cmp.Or(id.dir, filepath.Join(node.Certs, "backup"))
		registry := node.Registry
		registry.Insecure, registry.Logger = node.InsecurePeers, p.Logger()
		if node.Data != "" {
			registry.Known = host.KnownNodesFile(node.Data)
		}
		registry.Credentials, err = id.load(dir, p, node)
		if err != nil {
			return nil, fmt.Errorf("it is not on this machine, and asking other nodes needs a certificate (teahouse-local provision --from KEYS --to %s node/teahouse-backup): %w", dir, err)
		}
		return backup.DialNodes(ctx, registry)
	})
}

// clusterCommand prints the ID of the cluster in the database that the parent command's --db names.
func clusterCommand(with func(*cobra.Command, bool, func(context.Context, *gormstore.Store) error) error) *cobra.Command {
	return &cobra.Command{
		Use: "cluster", Short: "Print the ID of the database's cluster, as keygen --cluster takes it", Args: process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			return with(cmd, true, func(ctx context.Context, store *gormstore.Store) error {
				cluster, err := store.History.Cluster(ctx)
				if err == nil {
					_, err = fmt.Fprintln(cmd.OutOrStdout(), cluster)
				}
				return err
			})
		},
	}
}

// tokenKeysCommand shows or withdraws the public token keys in the database that the parent command's --db names.
func tokenKeysCommand(with func(*cobra.Command, bool, func(context.Context, *gormstore.Store) error) error) *cobra.Command {
	var withdraw bool
	cmd := &cobra.Command{
		Use: "token-keys", Short: "Print the saved public keys of session tokens, or withdraw the inherited ones", Args: process.NoArgs,
		Long: `The database has the public keys of the cluster's session tokens. A cluster that is restored with a new CA inherits them, so that
saved logins continue. This prints each key's state, and the key as session.pub takes it.

If an inherited key was stolen, use --withdraw, before or after the restored nodes start. Within seconds, the gateways then accept
only the keys in their own files. Other tokens must log in again, which a guest cannot.`,
		Example: "  node database token-keys --db file:service.dsn --withdraw",
		RunE: func(cmd *cobra.Command, _ []string) error {
			return with(cmd, true, func(ctx context.Context, store *gormstore.Store) error {
				if !withdraw {
					return printTokenKeys(ctx, store, cmd.OutOrStdout())
				}
				if err := carryover.WithdrawKeys(ctx, store.Marks); err != nil {
					return err
				}
				_, err := fmt.Fprintln(cmd.OutOrStdout(), "gateways now accept only the token keys in their own files")
				return err
			})
		},
	}
	cmd.Flags().BoolVar(&withdraw, "withdraw", false, "stop accepting the keys that no gateway has in its file")
	return cmd
}

func printTokenKeys(ctx context.Context, store *gormstore.Store, out io.Writer) error {
	states := map[int64]string{gormstore.TokenKeyInUse: "in use", gormstore.TokenKeyInherited: "inherited", gormstore.TokenKeyWithdrawn: "withdrawn"}
	for _, state := range slices.Sorted(maps.Keys(states)) {
		keys, err := carryover.SavedKeys(ctx, store.Marks, state)
		if err != nil {
			return err
		}
		for _, key := range keys {
			der, err := x509.MarshalPKIXPublicKey(ed25519.PublicKey(key))
			if err != nil {
				return err
			}
			fmt.Fprintf(out, "%s:\n%s", states[state], pem.EncodeToMemory(&pem.Block{Type: "PUBLIC KEY", Bytes: der}))
		}
	}
	return nil
}

// The parts of a restore.
const (
	partDatabase = "database"
	partObjects  = "objects"
	partData     = "data"
)

// restoreFlags are the flags of the restore command, besides the node's settings.
type restoreFlags struct {
	id      identity
	target  backup.Target
	parts   []string
	objects string
	dryRun  bool
}

func restoreCommand(p *process.Process, j *joining) *cobra.Command {
	node := j.cfg
	var r restoreFlags
	cmd := &cobra.Command{
		Use: "restore [BACKUP]", Short: "Restore the database and all objects, for new nodes to start on", Args: cobra.MaximumNArgs(1),
		Long: `Restores a cluster from a directory of backups, which stands for its newest, or from one database file. It first checks the
database and every object. It deletes nothing: what it replaces goes into directories before-restore-*. If the replaced database
can be read, its deletions, bans, takedowns, password changes and revocations stay in force.

Stop all nodes, and run it with one node's settings, as that node's user. For MySQL, --db needs the migration account. On every other
node that still has data, run it with --only data. Then start the nodes as for a new cluster. Gateways may keep running.

The parts are "database"; "objects", which a running cluster can take too, and through its nodes if --data is not set; and "data",
which sets the node's Raft data aside and needs no BACKUP.`,
		Example:     "  node restore /var/lib/teahouse-backup --config /etc/teahouse/teahouse.yaml --replace\n  node restore --only data --config /etc/teahouse/teahouse.yaml --replace",
		Annotations: map[string]string{process.SettingsAnnotation: backupSettings},
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := context.WithCancel(cmd.Context())
			defer cancel()
			if err := r.id.locateNode(j); err != nil {
				return err
			}
			r.target.Out = cmd.OutOrStdout()
			plan, err := r.plan(ctx, p, node, args)
			if err != nil {
				return fmt.Errorf("nothing was changed: %w", err)
			}
			if r.dryRun {
				return nil
			}
			if err := plan.Run(ctx); err != nil {
				return err
			}
			return restoreSettings(ctx, r.target)
		},
	}
	r.id.addFlag(cmd)
	f := cmd.Flags()
	f.StringSliceVar(&r.parts, "only", []string{partDatabase, partObjects, partData}, "the `PARTS` to restore, separated by commas")
	f.StringVar(&r.objects, "objects", "", "another `DIRECTORY` with the backup's objects, such as a copy of the nodes' own")
	f.BoolVar(&r.target.Replace, "replace", false, "confirm that the database or the data directory may have data, which is set aside; this ends all live rounds")
	f.BoolVar(&r.target.AcceptMissing, "accept-missing", false, "restore although objects are missing or damaged; their replays and files will not open")
	f.BoolVar(&r.target.UndoAll, "undo-all", false, "also undo the deletions, bans, takedowns, password changes and revocations since the backup")
	f.BoolVar(&r.dryRun, "dry-run", false, "only check the backup, and with --replace also the target; nodes may keep running")
	return process.Repeatable(cmd)
}

// selectParts fills the target with the parts that --only names.
func (r *restoreFlags) selectParts(node *host.Config, hasBackup bool) error {
	if len(r.parts) == 0 {
		return errors.New("--only names no part")
	}
	for _, part := range r.parts {
		switch part = strings.TrimSpace(part); {
		case !slices.Contains([]string{partDatabase, partObjects, partData}, part):
			return fmt.Errorf("--only %q: use database, objects or data", part)
		case part != partData && !hasBackup:
			return errors.New("name the backup: its directory, or a database file")
		case part == partDatabase && node.Database == "":
			return errors.New("--db is required: give the node's, or its --config")
		case part == partData && node.Data == "":
			return errors.New("--data is required: give the node's, or its --config")
		case part == partDatabase:
			r.target.Database = node.Database
		case part == partObjects:
			r.target.Objects = true
		default:
			r.target.Data = dataOf(node)
		}
	}
	r.target.Home = node.Data
	r.target.MinFree = 2 * uint64(node.MinFree) // as the node's own objects leave
	if r.target.Data == nil {
		return nil
	}
	dsn, err := gormstore.ResolveDSN(node.Database)
	if err != nil {
		return err
	}
	if r.target.Database != "" {
		r.target.Database = dsn
	}
	dsnFile := strings.TrimPrefix(node.Database, "file:")
	r.target.Stay = append(gormstore.SQLiteFiles(dsn), dsnFile, node.Certs, r.id.dir, node.TokenKeyFile, node.Registry.TokenFile, node.Queues,
		string(node.Keys), filepath.Join(node.Data, enroll.NameFile), filepath.Join(node.Data, settings.Dir))
	return nil
}

func (r *restoreFlags) plan(ctx context.Context, p *process.Process, node *host.Config, args []string) (_ *backup.Plan, err error) {
	hasTarget := !r.dryRun || r.target.Replace || len(args) == 0
	if hasTarget {
		if err := r.selectParts(node, len(args) > 0); err != nil {
			return nil, err
		}
	}
	var b *backup.Backup
	var cluster string
	if len(args) > 0 {
		b, err = backup.Open(ctx, args[0], r.objects)
		if err != nil {
			return nil, err
		}
		cluster = b.Cluster
	}
	var nodes func() (blobstore.Store, error)
	if r.id.isKnown(node) {
		cluster, err = r.id.cluster(p, node)
		if err != nil {
			return nil, err
		}
		if b != nil && b.Cluster != cluster {
			return nil, fmt.Errorf("the backup is of cluster %s, but the certificate of %s; install that cluster's keys, or if they are lost, "+
				"make new ones: teahouse-local keygen --cluster %[1]s", b.Cluster, cluster)
		}
		if r.target.Database == "" && r.target.Data == nil { // otherwise no node runs
			nodes = r.id.nodes(ctx, p, node)
		}
	}
	if hasTarget {
		r.target.Archive, err = backup.Locate(node.Archive, cluster, dataOf(node), nodes)
		if err != nil {
			return nil, err
		}
	}
	return backup.NewPlan(ctx, b, r.target)
}
