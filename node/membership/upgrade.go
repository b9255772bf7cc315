package membership

import (
	"context"
	"fmt"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/versions"
)

// This build serves only from versions.BaseLevel on. Below it, the coordinator's leader raises the level before it takes requests.
// That cannot be undone, so it must not happen to a cluster that earlier releases still run. Until a node knows that the cluster has
// reached that level, it follows these rules:
//
//   - It has no Raft connection to an earlier release (admitRaft). So a quorum that raises the level consists of this build alone.
//   - It starts and deletes no shard, stores no view, and sends no member list over its links.
//   - It stops if it receives a member list below that level, which only an earlier release sends (refuseEarlierCluster).

// levelWithin is how long a node waits for a higher level after it has heard a low one, whose sender may merely be behind.
const levelWithin = 2 * time.Second

// belowBase reports whether the cluster may still be below versions.BaseLevel.
func (n *Node) belowBase() bool { return n.roster.Level() < versions.BaseLevel }

// admitRaft refuses a Raft connection with release 0.9.0 or earlier while the cluster may be below versions.BaseLevel.
func (n *Node) admitRaft(p peer.Peer) error {
	if transport.Speaks(p.Protocol) && p.Version < versions.RaisingRaft && n.belowBase() {
		return fmt.Errorf("%w: %s replicates with an earlier release only at cluster level %d or above", peer.ErrRefused, n.name, versions.BaseLevel)
	}
	return nil
}

// refuseEarlierCluster returns an error once it is clear that earlier releases run the cluster below versions.BaseLevel.
func (n *Node) refuseEarlierCluster(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case level := <-n.lowLevel:
		retry.Sleep(ctx, levelWithin)
		if !n.belowBase() {
			return nil
		}
		return fmt.Errorf("host: nodes of an earlier release run this cluster at level %d, and this build needs level %d. "+
			"If they run release 0.9.0, start it on this node again and run `admin level raise` until the level is %[2]d. "+
			"Otherwise stop all nodes and gateways, then start them with this build, which raises the level", level, versions.BaseLevel)
	}
}
