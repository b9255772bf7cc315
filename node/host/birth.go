package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strconv"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/versions"
	"teahouse/registry"
)

// bornEvery is how often a waiting node checks whether another one has started the cluster.
const bornEvery = 500 * time.Millisecond

// awaitBirth returns the birth record. If there is none yet, it waits for expect nodes in the registry and
// proposes them as those of cluster; the first proposal of all nodes becomes the record.
func awaitBirth(ctx context.Context, births game.Births, nodes <-chan registry.Snapshot, cluster string, expect int, log *slog.Logger) (game.Birth, error) {
	tick := time.NewTicker(bornEvery)
	defer tick.Stop()
	for former := ""; ; {
		birth, err := births.Born(ctx)
		if err == nil || !errors.Is(err, game.ErrNotFound) {
			return birth, err
		}
		if expect == 0 {
			return birth, fmt.Errorf("host: cluster %s is not bootstrapped yet; start its first nodes with --expect NUMBER, the initial number of nodes", cluster)
		}
		select {
		case <-ctx.Done():
			return game.Birth{}, ctx.Err()
		case <-tick.C:
		case snapshot, open := <-nodes:
			if !open {
				return game.Birth{}, registry.ErrClosed
			}
			voters, old := candidates(snapshot, expect)
			if old != former {
				if former = old; old != "" {
					log.Warn("a node from before the cluster was recreated is still registered; waiting for it to go", "former", old)
				}
			}
			if voters != nil {
				return births.Bear(ctx, game.Birth{Cluster: cluster, Voters: voters, Created: time.Now()})
			}
		}
	}
}

// candidates returns the first expect nodes by name, or nil if there are fewer. Nor are there any while the registry still shows a node of a
// cluster that was there before (database renew): its disk would be counted and never come, and if it runs, it writes into the same database.
func candidates(s registry.Snapshot, expect int) (_ []game.Server, former string) {
	var servers []game.Server
	for _, i := range s.Instances {
		if i.Server != "" {
			if i.Meta[metaUnborn] == "" {
				return nil, i.Name
			}
			level, _ := strconv.ParseUint(i.Meta[metaLevel], 10, 32) // a binary that does not say knows the first one
			servers = append(servers, game.Server{Name: i.Name, ID: i.Server, Zone: i.Meta[metaZone], Level: uint32(level)})
		}
	}
	slices.SortFunc(servers, func(a, b game.Server) int { return cmp.Compare(a.Name, b.Name) })
	servers = slices.CompactFunc(servers, func(a, b game.Server) bool { return a.Name == b.Name })
	if len(servers) < expect {
		return nil, ""
	}
	return servers[:expect], ""
}

// birthLevel returns the level that a cluster with this birth record begins with: the highest that the binaries
// of all its first members knew. It depends on the record alone.
func birthLevel(birth game.Birth) uint32 {
	if len(birth.Voters) == 0 {
		return versions.FirstLevel
	}
	level := birth.Voters[0].Level
	for _, s := range birth.Voters {
		level = min(level, s.Level)
	}
	return max(versions.FirstLevel, level)
}

// checkBirth returns an error if this node cannot be a member of the cluster with this birth record. Which nodes are members by now says
// the coordinator's log.
func checkBirth(birth game.Birth, cluster string) error {
	if birth.Cluster != cluster {
		return fmt.Errorf("host: the database belongs to cluster %s, this node's certificate to cluster %s", birth.Cluster, cluster)
	}
	return nil
}
