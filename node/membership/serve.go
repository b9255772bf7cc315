package membership

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/leader"
	"teahouse/node/runtime/service"
	"teahouse/node/shard"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/store"
	"teahouse/registry"
)

// Replica is this node's replica of one shard.
type Replica struct {
	Shard *shard.Shard
	Group *raftgroup.Group
	stop  func() // stops the shard's goroutine, and waits for it

	aligning atomic.Bool // its members are being changed
}

// Serve runs the node's Raft groups until a part fails, or until the context asked ends, which starts a graceful shutdown. RestartsEmpty
// says whether the error calls for a restart.
func (n *Node) Serve(asked context.Context, reg registry.Registry, self registry.Instance, tasks Tasks) error {
	return n.discard(n.serve(asked, reg, self, tasks))
}

func (n *Node) serve(asked context.Context, reg registry.Registry, self registry.Instance, tasks Tasks) error {
	ctx, stop := context.WithCancelCause(context.WithoutCancel(asked))
	defer stop(nil)
	var running sync.WaitGroup
	run := func(part func(context.Context) error) {
		running.Go(func() {
			if err := part(ctx); err != nil && ctx.Err() == nil {
				stop(err)
			}
		})
	}
	nodes, err := reg.Watch(ctx, registry.RoleNode)
	if err != nil {
		return err
	}
	starting, cancel := until(ctx, asked)
	defer cancel()
	abort := func(err error) error {
		stop(err)
		running.Wait()
		if asked.Err() != nil {
			return nil
		}
		return context.Cause(ctx)
	}
	newDisk := newcomer(n.birth, string(n.server), n.used)
	n.gate.start(newDisk, !newDisk && !n.used)
	restarted := self.Boot > 1 // also true for a copy of another node's data directory; see admission.go
	if restarted {
		run(n.port.Run) // answer probes already: two restarting nodes that have swapped addresses probe each other
		s, err := n.awaitSole(starting, nodes, self.LinkAddr)
		if err != nil {
			return abort(err)
		}
		if s != nil {
			n.learn(*s)
		}
	}
	run(func(ctx context.Context) error { return n.watch(ctx, nodes) })
	run(n.balance)
	run(n.watchDisk)
	run(n.arrange)
	run(n.awaitReplaced)
	run(n.refuseEarlierCluster)
	for _, service := range tasks.Services {
		run(service)
	}
	tasks.Started()

	n.stop.joined.Store(true)
	if newDisk {
		if err := n.joinWithNewDisk(starting); err != nil {
			return abort(err)
		}
	}
	if asked.Err() == nil {
		n.log.Info("member of the cluster", "server", n.server)
	}
	n.in.SetGroup(game.Coordinator, coordinatorGroup{n.coord, n})
	if n.beginsWithReplica() {
		err = n.startCoordinator()
	}
	if err == nil {
		run(func(ctx context.Context) error { return n.follow(ctx, reg) })
		run(n.roster.Run)
		run(n.surveys)
		run(n.recordReturn)
		run(n.applyZone)
		run(n.declareStalls)
		run(n.fenceWithdrawn)
		run(n.watchContact)
		run(n.release)
		run(func(ctx context.Context) error { return n.in.Serve(ctx, n.port) })
		run(tasks.AsMember)
		if !restarted {
			run(n.port.Run)
		} else if err := n.awaitAdmission(starting, self.LinkAddr); err != nil {
			if asked.Err() != nil {
				n.leave()
			}
			return abort(err)
		}
		if err := n.writeNote(addressFile, self.LinkAddr); err != nil { // a full disk must not keep the node down
			n.log.Warn("cannot record this node's address in its data directory; check the disk", "error", err)
		}
		register := func() error { return n.registered.begin(ctx, reg, self) }
		if err = register(); err == nil {
			run(func(ctx context.Context) error { return n.keepMembership(ctx, register) })
		}
	}
	if err != nil {
		stop(err)
	} else {
		tasks.Ready()
	}
	select {
	case <-asked.Done():
		n.leave()
		stop(nil)
	case <-ctx.Done():
	}
	running.Wait()
	if asked.Err() == nil {
		return context.Cause(ctx)
	}
	return nil
}

// watch follows the registry. The registry only provides the nodes' addresses; the member list decides which
// nodes are members.
func (n *Node) watch(ctx context.Context, nodes <-chan registry.Snapshot) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case s, open := <-nodes:
			if !open {
				return nil
			}
			n.learn(s)
		}
	}
}

func (n *Node) learn(s registry.Snapshot) {
	n.dial(func() { n.directory.learn(s) })
	n.displaced.Store(displaced(s, n.name, n.server))
}

// dial applies a change to the directory, and updates the nodes that this one connects to.
func (n *Node) dial(change func()) {
	n.dialing.Lock()
	defer n.dialing.Unlock()
	change()
	n.peers.SetTargets(n.directory.addresses())
}

// OnView passes a new view to the follow loop. It is called while an entry is being applied, so it must not block. The level is
// set at once, because this node's next proposal may use the new level, and must be marked with it.
func (n *Node) OnView(v coordinator.View) {
	if v.Cluster != "" {
		n.raft.SetLevel(state.Level(v.Members))
	}
	n.roster.Offer(v)
}

// follow starts the replicas that the placement assigns to this node, and sends new member lists over the
// links and to the cache of node addresses.
func (n *Node) follow(ctx context.Context, reg registry.Registry) error {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // an error here ends the shards, too
	for {
		select {
		case <-ctx.Done():
			return nil
		case level := <-n.newLevel:
			n.raft.SetLevel(level)
		case <-n.roster.Changed():
			v, err := n.roster.Take()
			if err != nil {
				return err
			}
			n.raft.SetLevel(state.Level(v.Members))
			n.mu.Lock()
			n.view = v
			n.mu.Unlock()
			if err := n.retired(v.Members); err != nil {
				return err
			}
			upgraded := state.Level(v.Members) >= versions.BaseLevel // see upgrade.go
			if upgraded {
				n.in.SetMembers(v.Members)
			}
			n.cfg.OnMembers(v.Members)
			n.dial(func() { n.directory.keep(v.Members) })
			if cache, ok := reg.(interface{ SetMembers(names []string) }); ok {
				cache.SetMembers(slices.Collect(maps.Keys(servers(v.Members))))
			}
			n.transport.Revoke(link.Revoked(v.Members))
			if v.KeptBy(n.name, false) { // a replica that runs but is no longer assigned here is deleted by release
				if err := n.startCoordinator(); err != nil {
					return err
				}
			}
			if !upgraded {
				continue
			}
			for _, s := range v.Shards {
				if err := n.startShard(ctx, &running, s); err != nil {
					return err
				}
			}
		}
	}
}

// startShard starts this node's replica of a shard, unless it has none or the replica runs already.
func (n *Node) startShard(ctx context.Context, running *sync.WaitGroup, s coordinator.Shard) error {
	n.keeping <- struct{}{}
	defer func() { <-n.keeping }()
	n.mu.Lock()
	_, runs := n.shards[s.ID]
	n.mu.Unlock()
	if runs || !s.KeptBy(n.name, s.Arranging != 0 && n.onDisk(s.ID)) {
		return nil
	}
	sh, err := n.cfg.NewShard(s.ID)
	if err != nil {
		return err
	}
	group, err := n.raft.Start(raftgroup.GroupConfig{
		ID: raftgroup.GroupID(s.ID), Machine: sh, Bootstrap: n.first(s), After: n.birth.Log,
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
	n.mu.Lock()
	n.shards[s.ID] = &Replica{Shard: sh, Group: group, stop: func() { cancel(); <-ended }}
	n.mu.Unlock()
	n.in.SetGroup(s.ID, shardGroup{sh, n})
	return nil
}

// first returns the initial members of a shard's group. Only those servers bootstrap it, and only on a disk that has no data of it;
// all others wait to be added.
func (n *Node) first(s coordinator.Shard) (members []raftgroup.Member) {
	for _, server := range s.First {
		if i := slices.IndexFunc(n.birth.Voters, func(s store.Server) bool { return s.Name == server }); i >= 0 {
			server = n.birth.Voters[i].ID
		}
		members = append(members, raftgroup.Member{ID: raftgroup.ServerID(server), Voter: true})
	}
	return members
}

// Preferred returns the name of a shard's preferred leader, or "".
func (n *Node) Preferred(id game.GroupID) string {
	for _, s := range n.View().Shards {
		if s.ID == id {
			return s.Replicas[0]
		}
	}
	return ""
}

// Call sends a request to a group's leader and decodes the answer.
func (n *Node) Call(ctx context.Context, group game.GroupID, method string, table uint64, req, resp proto.Message) error {
	return n.CallInOrder(ctx, group, method, table, req, resp, func() {})
}

// CallInOrder is Call for pipelined requests. It calls sent each time the request has been handed to a leader; see
// remote.Peers.CallInOrder.
func (n *Node) CallInOrder(ctx context.Context, group game.GroupID, method string, table uint64, req, resp proto.Message, sent func()) error {
	payload, err := proto.Marshal(req)
	if err != nil {
		return err
	}
	r, err := n.peers.CallInOrder(ctx, group, &linkpb.Request{Method: method, Table: table, Group: uint32(group), Payload: payload, Trace: tracing.From(ctx)}, sent)
	if err != nil {
		return err
	}
	if err := service.Refusal(method, r); err != nil {
		return err
	}
	return proto.Unmarshal(r.Payload, resp)
}

// serving records that this node has started, or stopped, to serve a group as its leader.
func (n *Node) serving(group game.GroupID, leading bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if leading {
		n.servingSince[group] = time.Now().UnixMicro()
	} else {
		delete(n.servingSince, group)
	}
}

func (n *Node) View() coordinator.View {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.view
}

// Replicas returns this node's replicas of shards, by id.
func (n *Node) Replicas() []*Replica {
	n.mu.Lock()
	defer n.mu.Unlock()
	var all []*Replica
	for _, id := range slices.Sorted(maps.Keys(n.shards)) {
		all = append(all, n.shards[id])
	}
	return all
}

// Announce tells all peers, and this node's own callers, whether this node leads a group.
func (n *Node) Announce(group game.GroupID, term uint64, leading bool) {
	a := &linkpb.Announce{Group: uint32(group), Term: term, Withdrawn: !leading}
	n.serving(group, leading)
	n.peers.Announce(a)
	n.in.Announce(a)
}

// LeadsCoordinator reports whether this node leads the coordinator, and in which term.
func (n *Node) LeadsCoordinator() (term uint64, leading bool) {
	group, ok := n.raft.Group(raftgroup.Coordinator)
	if !ok || !n.Serves(group) {
		return 0, false
	}
	return group.Status().Term, true
}

// PeerDied tells Raft that a node's process is dead, so that the groups it led need not wait for their timeouts.
func (n *Node) PeerDied(name string) {
	for _, m := range n.View().Members.GetMembers() {
		if m.Name == name {
			n.raft.PeerLost(raftgroup.ServerID(m.Server))
		}
	}
}
