package program

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"path/filepath"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/host"
	"teahouse/node/host/address"
	"teahouse/node/settings"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/store/gormstore"
	"teahouse/registry/connect"
)

// joining holds the flags with which a node starts a cluster or joins one, and completes the node's configuration from its keys.
type joining struct {
	cfg       *host.Config
	flags     *pflag.FlagSet
	init      bool
	tokenFile string
}

func addJoinFlags(cfg *host.Config, f *pflag.FlagSet) *joining {
	j := &joining{cfg: cfg, flags: f}
	f.BoolVar(&j.init, "init", false, "start a new cluster with this node, and write its keys and join tokens to --keys; harmless at later starts")
	f.StringVar(&j.tokenFile, "join-token-file", "", "`FILE` with the token with which this node joins a cluster, mode 0600; not needed once it has joined")
	f.StringVar(&cfg.Name, "name", "", "`NAME` of this node, which cannot change later")
	setting.DescribeDefault(f, "name", "the host name with a unique suffix")
	f.StringVar((*string)(&cfg.Keys), "keys", "", "`DIRECTORY` for the cluster's issuer and session keys; a node that has them needs no token")
	setting.DescribeDefaultPath(f, "keys", "keys in --data")
	setting.Machine(f, "init", "join-token-file", "name", "keys")
	return j
}

// loadStored completes the configuration of a command that works with a node's data directory.
func (j *joining) loadStored() error {
	if err := j.locate(); err != nil {
		return err
	}
	return j.applySettings()
}

// locate fills in the directories of a node that was given none.
func (j *joining) locate() (err error) {
	cfg := j.cfg
	if cfg.Data == "" && cfg.Certs == "" {
		if cfg.Data, err = enroll.DefaultData(peer.RoleNode); err != nil {
			return err
		}
	}
	if cfg.Keys == "" && cfg.Data != "" {
		cfg.Keys = enroll.Keys(filepath.Join(cfg.Data, enroll.KeysDir))
	}
	return nil
}

// registry returns the node's settings for finding other nodes.
func (j *joining) registry() connect.Config {
	registry := j.cfg.Registry
	registry.Known, registry.Insecure = host.KnownNodesFile(j.cfg.Data), j.cfg.InsecurePeers
	return registry
}

// prepare completes the node's configuration. It returns nil if ctx ends first.
func (j *joining) prepare(ctx context.Context) error {
	err := j.obtainKeys(ctx)
	if err == nil {
		err = j.deriveAddress(ctx)
	}
	if ctx.Err() != nil {
		return nil
	}
	return err
}

// obtainKeys creates the cluster's keys for --init, or gets them with the token. It returns once the node has what it needs to start.
func (j *joining) obtainKeys(ctx context.Context) (err error) {
	cfg := j.cfg
	if err := cmp.Or(j.locate(), cfg.Check(), cfg.Registry.CheckSeeds()); err != nil {
		return err
	}
	joins := j.tokenFile != "" || len(cfg.Registry.Seeds) > 0 && cfg.Certs == ""
	p := enroll.Process{
		Role: peer.RoleNode, Data: cfg.Data, Keys: cfg.Keys, Name: cfg.Name, TokenFile: j.tokenFile,
		Client: enroll.Client{Nodes: j.registry().Candidates, Logger: cfg.Logger},
	}
	switch {
	case j.init && (joins || cfg.Certs != ""):
		return errors.New("--init starts a new cluster with new keys, so it does not go with --join, --join-token-file or --certs")
	case !j.init && !joins && !cfg.Keys.HasIssuer(), cfg.Data == "":
		return nil // host.Run uses --certs, or says what is missing
	case j.tokenFile != "" && len(cfg.Registry.Seeds) == 0 && !cfg.Registry.IsConsul() && !cfg.Keys.HasIssuer():
		return errors.New("--join-token-file needs --join with the address of any node, or --registry with that of a Consul agent")
	}
	if cfg.Certs != "" { // the node keeps its name if it later gives up that certificate
		own, err := peer.Load(cfg.Certs, nil)
		if err != nil {
			return err
		}
		if p.Name = own.Self().Name; cfg.Name != "" && cfg.Name != p.Name {
			return fmt.Errorf("--name %s differs from %s, the name in --certs", cfg.Name, p.Name)
		}
	}
	if j.init {
		err = j.createKeys(ctx)
	} else {
		err = p.JoinAsNode(ctx, func(g enroll.Grant) error {
			if err := g.CheckRegistry(cfg.Registry.Chosen()); err != nil {
				return err
			}
			return settings.Import(cfg.Data, g.Settings)
		})
	}
	if err != nil {
		return err
	}
	cfg.TokenKeyFile = cmp.Or(cfg.TokenKeyFile, cfg.Keys.SessionSecret())
	if cfg.Name, err = p.SettleName(); err != nil {
		return err
	}
	return j.applySettings()
}

// createKeys makes those keys that are missing. It makes no root key for a database that another cluster uses.
func (j *joining) createKeys(ctx context.Context) error {
	cfg := j.cfg
	cfg.Expect = cmp.Or(cfg.Expect, 1)
	if cfg.Keys.HasIssuer() {
		return nil
	}
	if cfg.Database == "" {
		return errors.New("--init needs --db: file:FILE with the address of a MySQL or MariaDB database, or sqlite:FILE for a single machine")
	}
	if err := keyfile.Folder(cfg.Data); err != nil {
		return err
	}
	if !cfg.Keys.HasAuthority() {
		cluster, err := host.ClusterToFound(ctx, *cfg)
		if err == nil {
			err = cfg.Keys.Create(cluster)
		}
		if err != nil {
			return err
		}
	}
	if err := cfg.Keys.AddIssuer(); err != nil {
		return err
	}
	cfg.Logger.Info("created the cluster's keys and join tokens; keep a copy of the directory in a safe place", "keys", cfg.Keys,
		"node_token_file", cfg.Keys.Token(peer.RoleNode), "gateway_token_file", cfg.Keys.Token(peer.RoleGateway))
	return nil
}

// deriveAddress completes --link and --advertise of a node that has no --certs. The node uses its address on the network of the other
// nodes, or else of the database. So it stays on loopback if those are on this machine.
func (j *joining) deriveAddress(ctx context.Context) error {
	cfg := j.cfg
	if cfg.Certs != "" || !cfg.Keys.HasIssuer() {
		return nil
	}
	if cfg.Expect > 1 && !cfg.Registry.IsSet() {
		return errors.New("--expect needs --registry; without one, start the first node with --init, and the others with --join")
	}
	if cfg.Advertise != "" && !j.flags.Changed("link") {
		cfg.LinkListen = ":" + connect.LinkPort
	}
	listen, _, _ := net.SplitHostPort(cfg.LinkListen)
	ip, _ := netip.ParseAddr(listen)
	if cfg.Advertise != "" || j.flags.Changed("link") && listen != "" && !ip.IsUnspecified() {
		return nil
	}
	own, err := j.awaitRoute(ctx)
	if err != nil {
		return err
	}
	if j.flags.Changed("link") {
		cfg.Advertise = own
	} else {
		cfg.LinkListen = net.JoinHostPort(own, connect.LinkPort)
	}
	if address.Loopback(net.JoinHostPort(own, connect.LinkPort)) {
		cfg.Logger.Warn("other machines cannot join this node, because it reaches its database over loopback or a file; to change that, " +
			"name a MySQL or MariaDB server by an address that they can reach too, run admin settings set db file:FILE, and restart this node")
	}
	return nil
}

// awaitRoute returns the node's address. After a reboot, the network may come up later than the node.
func (j *joining) awaitRoute(ctx context.Context) (string, error) {
	database, err := gormstore.ServerAddress(j.cfg.Database)
	if err != nil {
		return "", err
	}
	issuer, err := peer.LoadIssuer(string(j.cfg.Keys))
	if err != nil {
		return "", err
	}
	for warned := false; ; warned = true {
		destinations, _ := j.registry().Candidates(ctx, issuer.Cluster()) // the first node finds none
		if database != "" {
			destinations = append(destinations, database)
		}
		own, err := address.Toward(ctx, destinations)
		if err == nil {
			return own, nil
		}
		if !warned {
			j.cfg.Logger.Warn("waiting for a route to the other nodes or the database, from which this node derives its address; is the network up, and is --db right?", "error", err)
		}
		if !retry.Sleep(ctx, time.Second) {
			return "", ctx.Err()
		}
	}
}
