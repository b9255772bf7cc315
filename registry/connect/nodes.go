package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"teahouse/registry"
	"teahouse/registry/consul"
	"teahouse/registry/signed"
)

// LinkPort is the link port of a node that has joined with a token, and so the default port of --join.
const LinkPort = "7701"

// lookupWithin limits a question to DNS or Consul.
const lookupWithin = 3 * time.Second

// splitSeed returns the host and port of a value of --join.
func splitSeed(seed string) (host, port string, err error) {
	host, port = strings.Trim(seed, "[]"), LinkPort
	if _, err := netip.ParseAddr(host); err == nil {
		return host, port, nil
	}
	if strings.Contains(seed, ":") {
		host, port, _ = net.SplitHostPort(seed) // an error leaves the port empty
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || host == "" || strings.ContainsAny(host, "/@ ") {
		return "", "", fmt.Errorf("--join %.80q: want the host of a node, or HOST:PORT if its link port is not %s", seed, LinkPort)
	}
	return host, port, nil
}

// CheckSeeds validates Config.Seeds.
func (c Config) CheckSeeds() error {
	for _, seed := range c.Seeds {
		if _, _, err := splitSeed(seed); err != nil {
			return err
		}
	}
	return nil
}

// resolveSeeds returns every address of the seeds. The error is about those that have none.
func (c Config) resolveSeeds(ctx context.Context) (addresses []string, err error) {
	for _, seed := range c.Seeds {
		host, port, _ := splitSeed(seed) // see CheckSeeds
		ctx, cancel := context.WithTimeout(ctx, lookupWithin)
		found, failed := net.DefaultResolver.LookupHost(ctx, host)
		cancel()
		if failed != nil {
			err = cmp.Or(err, fmt.Errorf("--join: %w", failed))
		}
		for _, ip := range found {
			addresses = append(addresses, net.JoinHostPort(ip, port))
		}
	}
	return addresses, err
}

// Candidates returns the addresses at which a process without a certificate may find a node of the cluster: the seeds, the cached
// addresses, and those in Consul. None of them is verified. If there are none, the error says why.
func (c Config) Candidates(ctx context.Context, cluster string) ([]string, error) {
	addresses, err := c.resolveSeeds(ctx)
	addresses = append(addresses, slices.Sorted(maps.Values(signed.CachedNodes(c.Known)))...)
	if c.IsConsul() {
		listed, failed := c.listedInConsul(ctx, cluster)
		addresses, err = append(addresses, listed...), cmp.Or(err, failed)
	}
	seen := make(map[string]bool)
	addresses = slices.DeleteFunc(addresses, func(addr string) bool {
		defer func() { seen[addr] = true }()
		return seen[addr]
	})
	if len(addresses) == 0 {
		return nil, cmp.Or(err, errors.New("no node's address is known: add --join"))
	}
	return addresses, nil
}

func (c Config) listedInConsul(ctx context.Context, cluster string) (addresses []string, err error) {
	c.Logger = nil // the error below says what its warnings would
	client, err := c.client(cluster)
	if err != nil {
		return nil, err
	}
	reg, err := consul.New(client)
	if err != nil {
		return nil, err
	}
	defer reg.Close()
	ctx, cancel := context.WithTimeout(ctx, lookupWithin)
	defer cancel()
	snapshots, err := reg.Watch(ctx, registry.RoleNode)
	if err != nil {
		return nil, err
	}
	s, answered := <-snapshots
	if !answered {
		return nil, fmt.Errorf("the Consul agent at %s cannot be reached, or denies access: check --registry and --registry-token-file", c.Addr)
	}
	for _, node := range s.Instances {
		addresses = append(addresses, node.LinkAddr)
	}
	if len(addresses) == 0 {
		return nil, fmt.Errorf("the Consul agent at %s lists no node of cluster %s: check that the token is for this cluster, that its nodes run with --registry, "+
			"and that the ACL token may read them", c.Addr, cluster)
	}
	return addresses, nil
}

// FollowNodes is for a command that calls the nodes without registering. It returns a function that gives their current link addresses
// by name, until ctx ends. While the registry does not answer, those in Config.Known stand in. That file is not changed.
func FollowNodes(ctx context.Context, cfg Config) (func() map[string]string, error) {
	cached, patience := signed.CachedNodes(cfg.Known), 5*lookupWithin
	if len(cached) > 0 {
		patience = lookupWithin
	}
	cfg.Seeds, cfg.Known = slices.AppendSeq(slices.Clone(cfg.Seeds), maps.Values(cached)), ""
	reg, err := Open(cfg)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { reg.Close() })
	snapshots, err := reg.Watch(ctx, registry.RoleNode)
	if err != nil {
		return nil, err
	}
	var current atomic.Pointer[map[string]string]
	current.Store(&cached)
	listed := make(chan struct{}, 1)
	go func() { // ends with ctx, which closes the channel
		for s := range snapshots {
			addresses := make(map[string]string)
			for _, node := range s.Instances {
				addresses[node.Name] = node.LinkAddr
			}
			if len(addresses) == 0 {
				continue
			}
			current.Store(&addresses)
			select {
			case listed <- struct{}{}:
			default:
			}
		}
	}()
	select {
	case <-listed:
	case <-ctx.Done():
	case <-time.After(patience):
	}
	if len(*current.Load()) > 0 {
		return func() map[string]string { return *current.Load() }, nil
	}
	if cfg.IsSet() {
		return nil, fmt.Errorf("the registry at %s does not answer, or lists no node", cfg.Addr)
	}
	return nil, fmt.Errorf("no node of cluster %s answers at %s", cfg.Credentials.Self().Cluster, strings.Join(cfg.Seeds, " or "))
}
