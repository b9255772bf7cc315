package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"teahouse/node/host/address"
	"teahouse/node/services/wordlist"
	"teahouse/node/settings"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store/gormstore"
	"teahouse/registry/connect"
)

// bind returns a copy of c, and flags that read and write the copy.
func (c Config) bind() (*Config, *pflag.FlagSet) {
	bound, flags := new(Config), pflag.NewFlagSet("", pflag.ContinueOnError)
	bound.AddFlags(flags)
	*bound = c
	return bound, flags
}

// filled returns c with the cluster's flags as fill sets them.
func (c Config) filled(fill func(*pflag.FlagSet) error) (Config, error) {
	c.Keep = nil // its flag can only add
	bound, flags := c.bind()
	if err := fill(flags); err != nil {
		return c, err
	}
	if err := bound.checkRequired(); err != nil {
		return c, err
	}
	return bound.withDefaults()
}

func declareFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	new(Config).AddFlags(flags)
	return flags
}

// loadSettings completes the node's configuration with the cluster's settings. It follows the step that locks the data directory.
func (s *startup) loadSettings(context.Context) (err error) {
	n := s.node
	given := n.cfg.Given
	if given == nil {
		_, flags := n.cfg.bind()
		given = settings.NonDefault(flags)
	}
	n.cfg, err = n.cfg.filled(func(flags *pflag.FlagSet) (err error) {
		n.settings, err = settings.Open(settings.Config{
			Node: n.name, Data: n.cfg.Data, Given: given, Seeds: n.cfg.SeedsSettings, Declare: declareFlags, Check: s.checkSettings,
			Others: n.otherMembers, Logger: n.log,
			// These parts are made later.
			Leads:    func() bool { return n.member.ServesCoordinator() },
			Database: func() settings.Database { return n.store.Carryover },
			Ask: func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error) {
				return n.peers.Ask(ctx, node, req)
			},
		}, flags)
		return err
	})
	return err
}

// comparedSettings returns what all nodes must agree on, for admin health to compare.
func (n *node) comparedSettings() map[string]string {
	all := n.settings.Compared()
	all["shards-per-node"] = fmt.Sprint(n.cfg.Commit.shards(n.birth)) // these two defaults depend on the cluster
	all["max-shard-tables"] = fmt.Sprint(cmp.Or(n.shardTables(), 4096))
	var games []string
	for _, g := range n.versions().Games {
		games = append(games, fmt.Sprintf("%s version %d", g.Name, g.Newest))
	}
	all["game"] = strings.Join(games, ", ")
	all["custom RPCs"] = strings.ToValidUTF8(strings.Join(slices.Sorted(maps.Keys(n.cfg.RPCs)), ","), "")
	return all
}

// checkSettings implements settings.Config.Check. It repeats the checks of a start that depend on the cluster's settings.
func (s *startup) checkSettings(ctx context.Context, fill func(*pflag.FlagSet) error, changed []string) (err error) {
	n := s.node
	quiet := slog.New(slog.DiscardHandler)
	trial := &node{games: n.games, log: quiet}
	if trial.cfg, err = n.cfg.filled(fill); err != nil {
		return err
	}
	cfg := &trial.cfg
	cfg.Logger = quiet
	changes := func(prefix string) bool {
		return slices.ContainsFunc(changed, func(name string) bool { return strings.HasPrefix(name, prefix) })
	}
	if err := new(wordlist.List).Open(cfg.HiddenWords, quiet); err != nil {
		return fmt.Errorf("--hidden-words: %w", err)
	}
	if err := cmp.Or(cfg.Backend.CheckSecrets(), trial.readOffer(), cfg.checkRedis(n.birth.Cluster)); err != nil {
		return err
	}
	if changes("registry") {
		if err := n.checkRegistry(cfg.Registry); err != nil {
			return err
		}
	}
	if changes("archive") {
		if err := prepareFolder(cfg.Archive, address.Loopback(s.links.address)); err != nil {
			return err
		}
	}
	if changes("oidc-") {
		if err := cfg.Backend.CheckIssuers(func() ([]string, error) { return n.store.Accounts.Issuers(ctx) }, quiet); err != nil {
			return err
		}
	}
	if changes("db") {
		return s.checkDatabase(ctx, cfg.Database)
	}
	return nil
}

func (c Config) checkRedis(cluster string) error {
	redis, err := c.openRedis(cluster)
	if err != nil || redis == nil {
		return err
	}
	return redis.Close()
}

func (n *node) checkRegistry(cfg connect.Config) error {
	cfg.Credentials, cfg.Insecure = n.creds, n.cfg.InsecurePeers
	registry, err := connect.Open(cfg)
	if err != nil {
		return err
	}
	return registry.Close()
}

// checkDatabase connects to a database, which must be this cluster's.
func (s *startup) checkDatabase(ctx context.Context, dsn string) error {
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn, Existing: true, Driver: s.cfg.Machine.Database})
	if err != nil {
		return fmt.Errorf("--db: %w", err)
	}
	defer db.Close()
	cluster, err := db.History.Cluster(ctx)
	switch {
	case err != nil:
		return fmt.Errorf("--db: %w", err)
	case cluster != s.birth.Cluster:
		return fmt.Errorf("--db: the database belongs to cluster %s", cluster)
	case !db.Shared() && !address.Loopback(s.links.address):
		return errors.New("--db: SQLite serves one machine, but this node advertises an address beyond it")
	}
	return nil
}
