package host

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/enrollment"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/registry/connect"
)

// loadCredentials reads the issuer, if the node has one, and the certificate in --certs. Without that, the node issues its own.
func (n *node) loadCredentials() (err error) {
	cfg := &n.cfg
	if cfg.Keys.HasIssuer() {
		if n.issuer, err = peer.LoadIssuer(string(cfg.Keys)); err != nil {
			return err
		}
	}
	if cfg.Certs == "" {
		n.creds, err = n.issuer.Credentials(peer.RoleNode, cfg.Name, cfg.Logger)
		return err
	}
	if n.creds, err = peer.Load(cfg.Certs, cfg.Logger); err != nil {
		return err
	}
	switch self := n.creds.Self(); {
	case self.Role != peer.RoleNode:
		return fmt.Errorf("host: the certificate in %s belongs to %s, not to a node; point --certs at a node's certificate directory", cfg.Certs, self)
	case n.issuer != nil && n.issuer.Cluster() != self.Cluster:
		return fmt.Errorf("host: the issuer in %s belongs to cluster %s, and the certificate in %s to cluster %s", cfg.Keys, n.issuer.Cluster(), cfg.Certs, self.Cluster)
	}
	return nil
}

// acceptTokens makes the join tokens among the node's keys valid.
func (n *node) acceptTokens(ctx context.Context) error {
	if n.issuer == nil {
		return nil
	}
	tokens, err := n.cfg.Keys.Tokens()
	if err != nil || len(tokens) == 0 {
		return err
	}
	_, err = awaitDatabase(ctx, n.log, func() (any, error) { return nil, enrollment.AcceptTokens(ctx, n.store.Marks, n.issuer, tokens) })
	return err
}

// openEntrance lets other processes find the cluster, and join it, at the link port.
func (s *startup) openEntrance(context.Context) error {
	if s.issuer != nil {
		creds, err := s.issuer.Credentials(peer.RoleNode, s.name, s.cfg.Logger)
		if err != nil {
			return err
		}
		s.port.SetEntrance(peer.Entrance{Credentials: creds, Serve: s.enrollment.Serve})
	}
	return connect.Serve(s.registry, s.port)
}

func (n *node) newEnrollment() *enrollment.Service {
	return enrollment.New(enrollment.Config{Issuer: n.issuer, Store: n.store.Marks, Cluster: enrolling{n}, Pool: n.lookup, Logger: n.log})
}

// enrolling implements enrollment.Cluster.
type enrolling struct{ n *node }

func (e enrolling) Level() uint32                { return e.n.clusterLevel() }
func (e enrolling) Leads() bool                  { return e.n.member.ServesCoordinator() }
func (e enrolling) IsRevoked(serial string) bool { return e.n.transport.IsRevoked(serial) }
func (e enrolling) Audit(entry store.Deed)       { e.n.admin.Record(entry) }

func (e enrolling) Approved(name, key string) bool {
	return !e.n.coord.View().Manual || e.n.applicants.AskWithToken(name, key)
}

func (e enrolling) AskLeader(ctx context.Context, method string, req, reply proto.Message) error {
	return e.n.member.Call(ctx, game.Coordinator, method, 0, req, reply)
}

func (e enrolling) Holder(name string) (role string, running bool) {
	n := e.n
	if _, silent := n.in.Silent()[name]; silent || slices.Contains(n.in.Gateways(), name) {
		return peer.RoleGateway, true
	}
	if slices.Contains(n.memberNames(), name) {
		return peer.RoleNode, name == n.name || n.peers.Linked(name)
	}
	return "", false
}

// maxKeyFile limits a file of session keys, in bytes.
const maxKeyFile = 4096

func (e enrolling) Grant(role string) (g enroll.Grant, err error) {
	cfg := &e.n.cfg
	g.Registry = cfg.Registry.Chosen()
	if g.SessionPublic, err = keyfile.ReadPublicPEM(cfg.Keys.SessionPublic(), maxKeyFile); err != nil {
		return g, err
	}
	if role != peer.RoleNode {
		g.TimeoutMultiplier = cfg.TimeoutMultiplier
		g.RegistryToken, err = cfg.Registry.EmbeddedToken()
		return g, err
	}
	if g.SessionSecret, err = keyfile.ReadPrivatePEM(cfg.TokenKeyFile, maxKeyFile); err != nil {
		return g, err
	}
	g.Settings, err = e.n.settings.Export()
	return g, err
}

// ClusterToFound returns the id that new keys must have in order to start a cluster on the database. That is "" for an empty database,
// and the old id after a restore. It fails if the database belongs to a cluster that has its nodes.
func ClusterToFound(ctx context.Context, cfg Config) (string, error) {
	db, err := awaitDatabase(ctx, cfg.Logger, func() (*gormstore.Store, error) {
		return gormstore.Open(ctx, gormstore.Config{DSN: cfg.Database, Pool: cfg.Pool, Logger: cfg.Logger})
	})
	if err != nil {
		return "", err
	}
	defer db.Close()
	cluster, err := db.History.Cluster(ctx)
	if err != nil { // it has no tables yet; the start reports any other cause
		return "", nil
	}
	if _, err = (awaitedBirths{db.History, cfg.Logger}).Born(ctx); errors.Is(err, store.ErrNotFound) {
		return cluster, nil
	}
	if err != nil {
		return "", err
	}
	return "", fmt.Errorf("the database already belongs to cluster %s, and %s does not have its keys. To add this machine to that cluster, "+
		"use --join and --join-token-file in place of --init; for a new cluster, use an empty database", cluster, cfg.Keys)
}
