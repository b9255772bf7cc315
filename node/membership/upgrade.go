package membership

import (
	"context"
	"fmt"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/versions"
)

// This build serves only from versions.BaseLevel on. Below it, the coordinator's leader raises the level before it takes requests.
// That cannot be undone, so it must not happen to a cluster that earlier releases still run. Those that serve below that level share no
// version of the Raft protocol with this build, so they are not in the quorum that raises it. Until a node knows that the cluster has
// reached that level, it follows these rules:
//
//   - It starts and deletes no shard, stores no view, and sends no member list over its links.
//   - It stops if it receives a member list below that level, which only an earlier release sends (refuseEarlierCluster).

// levelWithin is how long a node waits for a higher level after it has heard a low one, whose sender may merely be behind.
const levelWithin = 2 * time.Second

// belowBase reports whether the cluster may still be below versions.BaseLevel.
func (n *Node) belowBase() bool { return n.roster.Level() < versions.BaseLevel }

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
