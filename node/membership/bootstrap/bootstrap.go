// Package bootstrap finds the record of a cluster's first members, or writes it with the other first nodes. It checks that a node's
// certificate, data directory and database belong together, and derives the first members of each group from the record.
package bootstrap

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/discovery"
	"teahouse/node/membership/internal/notes"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
	"teahouse/registry"
)

// Keys in the registry.Instance.Meta of nodes.
const (
	metaZone  = "zone"  // failure domain
	metaLevel = "level" // the highest cluster level that the binary supports
	// metaBootstrapping is set only by nodes that are waiting to bootstrap the cluster.
	metaBootstrapping = "unborn"
)

// bootstrapPoll is how often a waiting node checks whether another one has bootstrapped the cluster.
const bootstrapPoll = 500 * time.Millisecond

var errBootstrapped = errors.New("the registry lists a node of a bootstrapped cluster")

// Config describes the node that looks for its cluster.
type Config struct {
	Name   string
	Server raftgroup.ServerID
	Data   notes.Dir
	Disk   *raftstore.Disk
	Used   bool // groups have been started on the disk
	Expect int  // number of nodes that bootstrap the cluster
	Entry  *discovery.Entry
	Logger *slog.Logger
}

// Meta returns a node's metadata for the registry. level is the highest that its binary supports.
func Meta(zone string, level uint32) map[string]string {
	return map[string]string{metaZone: zone, metaLevel: strconv.FormatUint(uint64(level), 10)}
}

// renewal is the error of a database that, after the command "database renew", waits for new nodes to bootstrap a cluster.
type renewal interface {
	error
	Renewed() (cluster string)
}

// Await returns the cluster's bootstrap record. If there is none yet, it registers this node and
// waits for the record.
//
// The certificate, the data directory and the database must belong to the same cluster. Otherwise it fails and changes nothing.
func Await(ctx context.Context, c Config, births store.Births, reg registry.Registry, self registry.Instance, cluster string) (birth store.Birth, err error) {
	birth, err = births.Born(ctx)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return birth, err
	}
	waits, renewed := errors.AsType[renewal](err)
	if renewed {
		if err := checkBootstrap(store.Birth{Cluster: waits.Renewed()}, cluster); err != nil {
			return birth, err
		}
	}
	if renewed && c.Used {
		return birth, c.refuseData("has data from before the database was restored or renewed")
	}
	if err != nil && c.Used {
		return birth, fmt.Errorf("host: %s holds tables of cluster %s, and the database has no such cluster; is --db right? (%w)", c.Data, cluster, err)
	}
	if err != nil {
		_, seen, err := c.Data.Read(notes.Seen)
		if err != nil {
			return birth, err
		}
		if seen && !renewed {
			return birth, c.refuseToFound(cluster)
		}
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		nodes, err := reg.Watch(ctx, registry.RoleNode)
		if err != nil {
			return birth, err
		}
		waiting := self
		waiting.Meta = maps.Clone(self.Meta)
		waiting.Meta[metaBootstrapping] = "1"
		if err := c.Entry.Register(ctx, reg, waiting); err != nil {
			return birth, err
		}
		c.Logger.Info("waiting for the nodes that start the cluster", "expect", c.Expect)
		birth, err = awaitBootstrap(ctx, births, nodes, c.Name, cluster, c.Expect, c.Logger)
		if errors.Is(err, errBootstrapped) {
			return birth, errors.Join(c.Data.Write(notes.Seen, cluster), c.refuseToFound(cluster))
		}
		if err != nil {
			return birth, err
		}
		if err := c.Entry.Register(ctx, reg, self); err != nil { // at once, so that a later bootstrap does not count this node if it dies now
			return birth, err
		}
	}
	c.Logger.Info("cluster", "id", birth.Cluster, "server", c.Server)
	if err := checkBootstrap(birth, cluster); err != nil {
		return birth, err
	}
	if err := c.Data.Write(notes.Seen, cluster); err != nil && !c.Used { // a full disk must not keep a member down
		return birth, err
	}
	if c.Disk.Cluster() != "" && (c.Used || c.Disk.Begun() == birth.Log) {
		if c.Disk.Begun() > birth.Log {
			return birth, fmt.Errorf("host: the database is from before the cluster's last restore, and older than %s: go back to the newer database; only if that is gone, restore the cluster with `database renew`", c.Data)
		}
		if c.Disk.Begun() != birth.Log {
			return birth, c.refuseData("has data from before the cluster was recreated in this database")
		}
		return birth, nil
	}
	if !c.Used {
		return birth, c.Disk.Adopt(cluster, birth.Log)
	}
	// An earlier release's data directory has a disk id but no cluster id. It belongs to this cluster if the record names that disk.
	if !slices.ContainsFunc(birth.Voters, func(s store.Server) bool { return s.ID == string(c.Server) }) {
		return birth, c.refuseData("has data but no cluster id")
	}
	return birth, c.Disk.Adopt(cluster, birth.Log)
}

// refuseData is the error for a data directory that does not fit the database. Either may be the wrong one.
func (c Config) refuseData(why string) error {
	return fmt.Errorf("host: %s %s; check that --db names the right database. If it does, set the data aside: "+
		"run `teahouse-node restore --only data --replace` with the settings of %s", c.Data, why, c.Name)
}

func (c Config) refuseToFound(cluster string) error {
	return fmt.Errorf("host: this node has seen cluster %s running, and the database has no such cluster; correct --db, or restore the database. "+
		"To bootstrap a new cluster instead, stop all its nodes, wait until the registry lists none, and delete %s", cluster, c.Data.Path(notes.Seen))
}

// awaitBootstrap returns the cluster's bootstrap record. If there is none yet, it waits for expect nodes in the registry and proposes
// them as the first members. The first proposal of any node becomes the record. It fails with errBootstrapped if the database is empty
// although a node other than self has joined a cluster.
func awaitBootstrap(ctx context.Context, births store.Births, nodes <-chan registry.Snapshot, self, cluster string, expect int, log *slog.Logger) (store.Birth, error) {
	tick := time.NewTicker(bootstrapPoll)
	defer tick.Stop()
	for joined, warned := "", ""; ; {
		birth, err := births.Born(ctx)
		if err == nil || !errors.Is(err, store.ErrNotFound) {
			return birth, err
		}
		// The database was read after the registry, so it would show a bootstrap that has only just happened.
		if _, renewed := errors.AsType[renewal](err); joined != "" && joined != self && !renewed {
			return birth, errBootstrapped
		}
		if joined != "" && joined != warned {
			log.Warn("a node from before the cluster was recreated is still registered; waiting for it to go", "former", joined)
		}
		warned = joined
		if expect == 0 {
			return birth, fmt.Errorf("host: cluster %s is not bootstrapped yet; start its first nodes with --expect NUMBER, the initial number of nodes", cluster)
		}
		select {
		case <-ctx.Done():
			return store.Birth{}, ctx.Err()
		case <-tick.C:
		case snapshot, open := <-nodes:
			if !open {
				return store.Birth{}, registry.ErrClosed
			}
			var voters []store.Server
			voters, joined = candidates(snapshot, expect)
			if voters != nil {
				return births.Bear(ctx, store.Birth{Cluster: cluster, Voters: voters, Created: time.Now()})
			}
		}
	}
}

// candidates returns the first expect nodes by name, or nil if there are fewer. It also returns nil, with the node's name, while the
// registry lists a node of an earlier cluster (see database renew). That node would be counted but never join, and if it is running,
// it writes to the same database.
func candidates(s registry.Snapshot, expect int) (_ []store.Server, former string) {
	var servers []store.Server
	for _, i := range s.Instances {
		if i.Server != "" {
			if i.Meta[metaBootstrapping] == "" {
				return nil, i.Name
			}
			level, _ := strconv.ParseUint(i.Meta[metaLevel], 10, 32) // 0 if not reported, which means the first level
			servers = append(servers, store.Server{Name: i.Name, ID: i.Server, Zone: i.Meta[metaZone], Level: uint32(level)})
		}
	}
	slices.SortFunc(servers, func(a, b store.Server) int { return cmp.Compare(a.Name, b.Name) })
	servers = slices.CompactFunc(servers, func(a, b store.Server) bool { return a.Name == b.Name })
	if len(servers) < expect {
		return nil, ""
	}
	return servers[:expect], ""
}

// checkBootstrap returns an error if the bootstrap record belongs to another cluster than this node. It does not check membership:
// the current members are in the coordinator's log.
func checkBootstrap(birth store.Birth, cluster string) error {
	if birth.Cluster != cluster {
		return fmt.Errorf("host: the database belongs to cluster %s, this node's certificate to cluster %s; check --db and --certs", birth.Cluster, cluster)
	}
	return nil
}

// Level returns the initial level of a cluster with this bootstrap record: the highest that the binaries
// of all its first members supported. It depends on the record alone.
func Level(birth store.Birth) uint32 {
	if len(birth.Voters) == 0 {
		return versions.FirstLevel
	}
	level := birth.Voters[0].Level
	for _, s := range birth.Voters {
		level = min(level, s.Level)
	}
	return max(versions.FirstLevel, level)
}

// FirstMembers returns what the coordinator's leader proposes for a cluster that has no members yet.
func FirstMembers(birth store.Birth) coordinator.Birth {
	b := coordinator.Birth{Cluster: birth.Cluster, Level: Level(birth), Log: birth.Log}
	for _, s := range birth.Voters {
		b.Members = append(b.Members, &linkpb.Member{Name: s.Name, Server: s.ID, Weight: 1, Zone: s.Zone})
	}
	return b
}

// Founders returns the initial members of the coordinator's group. A record from below versions.Voters includes the other nodes too.
func Founders(birth store.Birth) (members []raftgroup.Member) {
	voters := placement.Voters(len(birth.Voters), 0)
	for i, s := range birth.Voters {
		if i < voters || !versions.Voters.At(Level(birth)) {
			members = append(members, raftgroup.Member{ID: raftgroup.ServerID(s.ID), Voter: i < voters})
		}
	}
	return members
}

// FirstReplicas returns the initial members of a shard's group. Only those servers bootstrap it, and only on a disk that has no data of it;
// all others wait to be added.
func FirstReplicas(birth store.Birth, s coordinator.Shard) (members []raftgroup.Member) {
	for _, server := range s.First {
		if i := slices.IndexFunc(birth.Voters, func(s store.Server) bool { return s.Name == server }); i >= 0 {
			server = birth.Voters[i].ID
		}
		members = append(members, raftgroup.Member{ID: raftgroup.ServerID(server), Voter: true})
	}
	return members
}

// NewDisk reports whether this node's disk is unused and not in the bootstrap record. The node may then start its groups only once the
// cluster has accepted the disk, for a new member or as a replacement. A disk that was accepted earlier must not wait, because the other
// nodes may need its vote.
func NewDisk(birth store.Birth, server string, used bool) bool {
	return !used && !slices.ContainsFunc(birth.Voters, func(s store.Server) bool { return s.ID == server })
}
