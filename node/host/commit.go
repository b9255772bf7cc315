package host

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/pflag"

	"teahouse/node/membership/bootstrap"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
)

// maxShardsPerNode is the most shards per node that the coordinator accepts.
const maxShardsPerNode = 8

// Commit configures group commit. The zero value selects the defaults.
type Commit struct {
	// Interval is the longest time that a busy node delays a move to batch it with others; default 20 ms. A negative value turns
	// group commit off.
	Interval time.Duration
	// ShardsPerNode is the number of shards that each node leads, which the cluster adopts while this node leads the coordinator.
	// The default is 2, or 1 in a cluster that was created at levels 10 to 15.
	ShardsPerNode int
}

// AddFlags adds --commit-interval and --shards-per-node.
func (c *Commit) AddFlags(f *pflag.FlagSet) {
	f.Var((*commitInterval)(c), "commit-interval", "longest `TIME` that a busy node delays a move to commit it together with others, at most 100ms; a lightly loaded node commits at once; 0 turns group commit off")
	f.IntVar(&c.ShardsPerNode, "shards-per-node", 0, "`NUMBER` of shards that each node leads, 1 to 8; fewer shards make larger commits, more shards balance load in smaller steps and use more cores (default 2, or 1 in a cluster created at levels 10 to 15)")
	setting.Cluster(f, setting.Plain, "commit-interval", "shards-per-node")
}

// Check validates the settings.
func (c Commit) Check() error {
	switch {
	case c.Interval > raftgroup.MaxCommitInterval || c.Interval > 0 && c.Interval < time.Millisecond:
		return fmt.Errorf("--commit-interval %v: must be 0, or between 1ms and %v", c.Interval, raftgroup.MaxCommitInterval)
	case c.ShardsPerNode < 0 || c.ShardsPerNode > maxShardsPerNode:
		return fmt.Errorf("--shards-per-node %d: must be between 1 and %d", c.ShardsPerNode, maxShardsPerNode)
	}
	return nil
}

// interval returns the value for raftgroup.Config.CommitInterval.
func (c Commit) interval() time.Duration {
	if c.Interval == 0 {
		return raftgroup.DefaultCommitInterval
	}
	return max(c.Interval, 0)
}

// shards returns the number of shards per node. The default depends on the cluster's creation, so an upgrade retires no shard.
func (c Commit) shards(birth store.Birth) int {
	level := bootstrap.Level(birth)
	switch {
	case c.ShardsPerNode != 0:
		return c.ShardsPerNode
	case versions.OpenGames.At(level) && !versions.Balancing.At(level):
		return 1
	}
	return 2
}

// shardTables returns the limit on a shard's tables; 0 = the shard's default. With one shard per node, the default is doubled.
func (n *node) shardTables() int {
	if n.cfg.MaxShardTables == 0 && n.cfg.Commit.shards(n.birth) == 1 {
		return 8192
	}
	return n.cfg.MaxShardTables
}

// commitInterval is the flag for Commit.Interval. On the command line, 0 means off.
type commitInterval Commit

func (c *commitInterval) String() string { return Commit(*c).interval().String() }

func (c *commitInterval) Set(s string) error {
	d, err := time.ParseDuration(s)
	switch {
	case err != nil:
		return err
	case d < 0:
		return errors.New("must not be negative")
	case d == 0:
		d = -1
	}
	c.Interval = d
	return nil
}

func (c *commitInterval) Type() string { return "duration" }
