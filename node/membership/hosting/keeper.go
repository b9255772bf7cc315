package hosting

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/bootstrap"
	"teahouse/node/runtime/leader"
	"teahouse/node/shard"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

const (
	// releaseEvery is how often a node looks for replicas that are no longer assigned to it.
	releaseEvery = time.Second
	// releaseChecks is how many consecutive checks must agree before a replica is deleted.
	releaseChecks = 3
)

// Keeper starts and deletes this node's replicas.
type Keeper struct {
	groups   *Groups
	disk     *raftstore.Disk
	birth    store.Birth
	newShard func(game.GroupID) (*shard.Shard, error)
	log      *slog.Logger

	// keeping is held while a replica of a shard or of the coordinator is started or deleted. That syncs the disk, and simulated time
	// would stand still while a goroutine waits for a sync.Mutex.
	keeping   chan struct{}
	hasHalted atomic.Bool
}

// NewKeeper returns a Keeper that makes the shards' state machines with newShard.
func NewKeeper(groups *Groups, disk *raftstore.Disk, birth store.Birth, newShard func(game.GroupID) (*shard.Shard, error), log *slog.Logger) *Keeper {
	return &Keeper{groups: groups, disk: disk, birth: birth, newShard: newShard, log: log, keeping: make(chan struct{}, 1)}
}

// HasHalted reports whether a halted replica was deleted. A new one would halt too.
func (k *Keeper) HasHalted() bool { return k.hasHalted.Load() }

// SetView replaces the view on which this node acts.
func (k *Keeper) SetView(v coordinator.View) {
	k.groups.mu.Lock()
	defer k.groups.mu.Unlock()
	k.groups.view = v
}

// Begin accepts calls to the coordinator, and starts a replica of it if this node may need one before a view says so. An unneeded
// replica is deleted later. stored is the view that the node had on its disk.
func (k *Keeper) Begin(stored coordinator.View) error {
	k.groups.in.SetGroup(game.Coordinator, coordinatorGroup{k.groups.coord, k.groups})
	founder := slices.ContainsFunc(bootstrap.Founders(k.birth), func(m raftgroup.Member) bool { return m.ID == k.groups.server })
	if k.onDisk(game.Coordinator) || stored.Cluster == "" && founder {
		return k.StartCoordinator()
	}
	return nil
}

func (k *Keeper) onDisk(id game.GroupID) bool {
	return slices.Contains(k.disk.Groups(), raftgroup.GroupID(id))
}

// StartCoordinator starts this node's replica of the coordinator, unless it is running.
func (k *Keeper) StartCoordinator() error {
	k.keeping <- struct{}{}
	defer func() { <-k.keeping }()
	if _, runs := k.groups.raft.Group(raftgroup.Coordinator); runs {
		return nil
	}
	// After gives a restored cluster higher Raft terms than the former one had: birth.Log counts milliseconds, which grow faster
	// than terms.
	_, err := k.groups.raft.Start(raftgroup.GroupConfig{
		ID: raftgroup.Coordinator, Machine: k.groups.coord, Bootstrap: bootstrap.Founders(k.birth), After: k.birth.Log, OnState: k.groups.coord.OnState,
	})
	return err
}

// StartShard starts this node's replica of a shard, unless it has none or the replica runs already.
func (k *Keeper) StartShard(ctx context.Context, running *sync.WaitGroup, s coordinator.Shard) error {
	k.keeping <- struct{}{}
	defer func() { <-k.keeping }()
	k.groups.mu.Lock()
	_, runs := k.groups.shards[s.ID]
	k.groups.mu.Unlock()
	if runs || !s.KeptBy(k.groups.name, s.Arranging != 0 && k.onDisk(s.ID)) {
		return nil
	}
	sh, err := k.newShard(s.ID)
	if err != nil {
		return err
	}
	group, err := k.groups.raft.Start(raftgroup.GroupConfig{
		ID: raftgroup.GroupID(s.ID), Machine: sh, Bootstrap: bootstrap.FirstReplicas(k.birth, s), After: k.birth.Log,
		OnState: func(st raftgroup.State) { sh.OnState(st.Leading, st.Term) },
	})
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	ended := make(chan struct{})
	running.Go(func() {
		defer close(ended)
		sh.Run(ctx, func(data []byte) leader.Future { return group.Propose(data) })
	})
	k.groups.mu.Lock()
	k.groups.shards[s.ID] = &Replica{Shard: sh, Group: group, stop: func() { cancel(); <-ended }}
	k.groups.mu.Unlock()
	k.groups.in.SetGroup(s.ID, shardGroup{sh, k.groups})
	return nil
}

// Release stops and deletes the replicas that are no longer assigned to this node.
func (k *Keeper) Release(ctx context.Context) error {
	seen := make(map[raftgroup.GroupID]int)
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-phase.Next(releaseEvery):
		}
		if state.Level(k.groups.View().Members) < versions.BaseLevel { // such a view may be from the middle of the log
			continue
		}
		surplus := k.groups.View().Surplus(k.disk.Groups(), k.groups.name)
		for id := range seen {
			if !slices.Contains(surplus, id) {
				delete(seen, id)
			}
		}
		for _, id := range surplus {
			if seen[id]++; seen[id] < releaseChecks {
				continue
			}
			delete(seen, id)
			if err := k.forget(id); err != nil {
				return err
			}
		}
	}
}

// forget stops and deletes a replica, unless the newest member list assigns it to this node again.
func (k *Keeper) forget(id raftgroup.GroupID) error {
	k.keeping <- struct{}{}
	defer func() { <-k.keeping }()
	k.groups.mu.Lock()
	if len(k.groups.view.Surplus([]raftgroup.GroupID{id}, k.groups.name)) == 0 {
		k.groups.mu.Unlock()
		return nil
	}
	r := k.groups.shards[game.GroupID(id)]
	delete(k.groups.shards, game.GroupID(id))
	k.groups.mu.Unlock()
	if group, ok := k.groups.raft.Group(id); ok && group.Status().Halted != "" {
		k.hasHalted.Store(true)
	}
	if id == raftgroup.Coordinator {
		k.log.Info("coordinator replica deleted: this node is no longer a voter")
		defer k.groups.coord.Forget()
		return k.groups.raft.Forget(id)
	}
	k.groups.in.SetGroup(game.GroupID(id), nil)
	if r != nil {
		r.stop()
	}
	k.log.Info("replica deleted: other nodes host the shard", "shard", id)
	return k.groups.raft.Forget(id)
}
