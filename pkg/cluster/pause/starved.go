package pause

import (
	"maps"
	"slices"
	"sync"
	"time"
)

const (
	// A process is starved while it has had starvedPauses within starvedWindow. One that is frozen now and then is not.
	starvedPauses, starvedWindow = 3, 10 * time.Second
	// An answer between two starved processes can take a pause of each, and the next request as many.
	pausesPerAnswer, maxSharedSlack = 4, 6 * time.Second
)

// Starved returns the longest recent pause if this process is starved, and otherwise 0.
func (d *Detector) Starved() time.Duration {
	lengths := d.Since(time.Now().Add(-starvedWindow))
	if len(lengths) < starvedPauses {
		return 0
	}
	return slices.Max(lengths)
}

// Nodes holds the latest Detector.Starved of each node, by its server id. It is safe for concurrent use. The zero value is ready.
type Nodes struct {
	mu      sync.Mutex
	reports map[string]report
}

type report struct {
	starved time.Duration
	heard   time.Time
}

// Hear records what a node says now. That counts for starvedWindow.
func (n *Nodes) Hear(server string, starved time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.reports == nil {
		n.reports = make(map[string]report)
	}
	n.reports[server] = report{starved, time.Now()}
}

// Slack returns how much longer to wait for an answer if every quorum of the voters needs a starved node. Otherwise it is 0, so that
// the others replace such a node as quickly as ever. Without voters, it goes by all nodes that were heard lately.
func (n *Nodes) Slack(voters ...string) time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(n.reports, func(_ string, r report) bool { return now.Sub(r.heard) > starvedWindow })
	all := len(voters)
	if all == 0 {
		all = len(n.reports)
	}
	var starved []time.Duration
	for server, r := range n.reports {
		if r.starved > 0 && (len(voters) == 0 || slices.Contains(voters, server)) {
			starved = append(starved, r.starved)
		}
	}
	if len(starved) == 0 || 2*len(starved) < all {
		return 0
	}
	return min(pausesPerAnswer*slices.Max(starved), maxSharedSlack)
}
