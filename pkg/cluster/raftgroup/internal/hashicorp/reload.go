package hashicorp

import (
	"reflect"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// Reload is Raft.ReloadConfig, but also sets the leader's lease. Calls for one Raft must not overlap.
//
// Raft reads the lease from its configuration at every check, but exports no way to change it, and refuses one above the heartbeat
// timeout, which a leader needs to be tiny. With a fixed lease, a leader steps down after every longer pause of its process.
// So this writes the unexported field. Any lease is safe, because no read relies on it.
func Reload(r *raft.Raft, to raft.ReloadableConfig, lease time.Duration) error {
	field := reflect.ValueOf(r).Elem().FieldByName("conf")
	stored := reflect.NewAt(field.Type(), field.Addr().UnsafePointer()).Interface().(*atomic.Value)
	c := stored.Load().(raft.Config)
	if c.LeaderLeaseTimeout == lease && r.ReloadableConfig() == to {
		return nil
	}
	c.LeaderLeaseTimeout = lease
	if lease <= to.HeartbeatTimeout {
		stored.Store(c)
		return r.ReloadConfig(to) // it also restarts a follower's timer
	}
	c.HeartbeatTimeout, c.ElectionTimeout = to.HeartbeatTimeout, to.ElectionTimeout
	c.TrailingLogs, c.SnapshotInterval, c.SnapshotThreshold = to.TrailingLogs, to.SnapshotInterval, to.SnapshotThreshold
	stored.Store(c)
	return nil
}
