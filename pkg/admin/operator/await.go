package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// lookEvery is Await's polling interval.
const lookEvery = 250 * time.Millisecond

// Missing says why the cluster is not balanced: pending rebalancing, or a node that is slow or on probation. "" = balanced.
func (n Nodes) Missing() string { return cmp.Or(n.pending(), n.trouble()) }

func (n Nodes) trouble() string {
	var all []string
	for _, node := range n.Nodes {
		switch {
		case node.Probation != "":
			all = append(all, fmt.Sprintf("%s is on probation (%s)", node.Name, node.Probation))
		case node.Slow:
			all = append(all, node.Name+" has a slow disk")
		}
	}
	return strings.Join(all, "; ")
}

// pending says what rebalancing is in progress or planned; "" = none.
func (n Nodes) pending() string {
	if n.AtRest() {
		return ""
	}
	return cmp.Or(n.Next, "replicas are being moved")
}

// Gone returns what a drain is waiting for, or "" once the node has left and its share of the correspondence matches has
// moved. It returns an error if the drain was cancelled.
func (n Nodes) Gone(name string) (missing string, err error) {
	node, member := n.Find(name)
	switch {
	case !member:
		return n.Transfers, nil
	case !node.Draining:
		return "", fmt.Errorf("%s stays in the cluster: its drain was cancelled", name)
	}
	return cmp.Or(n.Next, name+" is draining"), nil
}

// Undone returns what an accepted change is waiting for, or "" once it is complete. An error means that it will never complete.
func (n Nodes) Undone(change *linkpb.Nodes) (missing string, err error) {
	switch {
	case change.Drain != "":
		return n.Gone(change.Drain)
	case change.Lost != 0, change.Retire != 0:
		i := slices.IndexFunc(n.Shards, func(s Shard) bool { return s.Group == cmp.Or(change.Lost, change.Retire) })
		switch {
		case i < 0 && change.Lost != 0:
			return n.unrestored(), nil
		case i < 0:
			return "", nil
		case n.Shards[i].Tables > 0:
			return fmt.Sprintf("shard %d has %d tables left", n.Shards[i].Group, n.Shards[i].Tables), nil
		}
		return fmt.Sprintf("shard %d has not been removed yet", n.Shards[i].Group), nil
	case change.Admit != "":
		if _, member := n.Find(change.Admit); !member {
			return change.Admit + " is not a member yet", nil
		}
	case change.Transfer != 0:
		i := slices.IndexFunc(n.Shards, func(s Shard) bool { return s.Group == change.Transfer })
		switch {
		case i < 0:
			return "", fmt.Errorf("shard %d has been removed", change.Transfer)
		case n.Shards[i].Replicas[0] != change.Leader:
			return "", fmt.Errorf("the preferred leader changed: %s is now to lead shard %d", n.Shards[i].Replicas[0], change.Transfer)
		case n.Shards[i].Leader != change.Leader:
			return fmt.Sprintf("%s does not lead shard %d yet", change.Leader, change.Transfer), nil
		}
		return "", nil
	}
	return n.pending(), nil
}

// Await polls look until it returns "". It keeps polling while the coordinator has no leader. say, if not nil, is called
// whenever look's text changes. If ctx is done first, the error includes the last text.
func Await(ctx context.Context, say func(string), look func(context.Context) (missing string, err error)) error {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for last := "no node has been queried yet"; ; {
		missing, err := look(ctx)
		switch {
		case errors.Is(err, ErrNoLeader):
			missing = ErrNoLeader.Error()
		case err == nil && missing == "":
			return nil
		case err != nil && ctx.Err() == nil:
			return err
		}
		if ctx.Err() == nil && missing != last {
			if last = missing; say != nil {
				say(missing)
			}
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%s: %w", last, ctx.Err())
		case <-tick.C:
		}
	}
}
