package membership

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/membership/bootstrap"
	"teahouse/node/membership/internal/notes"
	"teahouse/node/membership/roster"
	"teahouse/node/membership/survey"
	"teahouse/pkg/base/phase"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/registry"
)

// Tasks are what Serve runs besides its own loops. A task that fails stops the node.
type Tasks struct {
	Services  []func(context.Context) error // started before the node joins
	Started   func()                        // called once Services have been started
	AsMember  func(context.Context) error   // starts once the node is a member
	Ready     func()                        // called once the node is registered
	OnMembers func(*linkpb.Members)         // called with each new view
}

// Serve runs the node's Raft groups until a part fails, or until the context asked ends, which starts a graceful shutdown.
// admission.RestartsEmpty says whether the error calls for a restart.
func (n *Node) Serve(asked context.Context, reg registry.Registry, self registry.Instance, tasks Tasks) error {
	return n.joiner.Discard(n.serve(asked, reg, self, tasks))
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
	newDisk := bootstrap.NewDisk(n.birth, string(n.cfg.Server), n.used)
	n.gate.Start(newDisk, !newDisk && !n.used)
	restarted := self.Boot > 1 // also true for a copy of another node's data directory; see admission.CopyCheck
	if restarted {
		run(n.port.Run) // answer probes already: two restarting nodes that have swapped addresses probe each other
		s, err := n.copyCheck.AwaitSole(starting, nodes, self.LinkAddr)
		if err != nil {
			return abort(err)
		}
		if s != nil {
			n.directory.Learn(*s)
		}
	}
	run(func(ctx context.Context) error { return n.directory.Watch(ctx, nodes) })
	run(n.leaderships.Run)
	onProbation := func() bool { return n.health.records.Has(n.cfg.Name) }
	run(func(ctx context.Context) error { return n.diskWatch.Run(ctx, onProbation) })
	run(n.planner.arrange)
	run(n.joiner.AwaitReplaced)
	run(n.joiner.RefuseEarlierCluster)
	for _, service := range tasks.Services {
		run(service)
	}
	tasks.Started()

	n.stop.NoteJoin()
	if newDisk {
		if err := n.joiner.JoinWithNewDisk(starting); err != nil {
			return abort(err)
		}
	}
	if asked.Err() == nil {
		n.cfg.Logger.Info("member of the cluster", "server", n.cfg.Server)
	}
	err = n.keeper.Begin(n.roster.View())
	if err == nil {
		run(func(ctx context.Context) error { return n.follow(ctx, reg, tasks.OnMembers) })
		run(n.roster.Run)
		run(n.surveys)
		run(n.stop.RecordReturn)
		run(n.joiner.ApplyZone)
		run(n.planner.declareStalls)
		run(n.planner.fenceWithdrawn)
		run(n.surveyor.WatchContact)
		run(n.keeper.Release)
		run(func(ctx context.Context) error { return n.in.Serve(ctx, n.port) })
		run(tasks.AsMember)
		if !restarted {
			run(n.port.Run)
		} else if err := n.copyCheck.AwaitAdmission(starting, self.LinkAddr); err != nil {
			if asked.Err() != nil {
				n.leave()
			}
			return abort(err)
		}
		if err := notes.Dir(n.cfg.Data).Write(notes.Address, self.LinkAddr); err != nil { // a full disk must not keep the node down
			n.cfg.Logger.Warn("cannot record this node's address in its data directory; check the disk", "error", err)
		}
		register := func() error { return n.entry.Register(ctx, reg, self) }
		if err = register(); err == nil {
			run(func(ctx context.Context) error { return n.joiner.KeepMembership(ctx, register) })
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

// leave transfers this node's leaderships, and deregisters it. It stays a member.
func (n *Node) leave() {
	n.leaderships.Leave()
	if !n.directory.Displaced() { // a displaced node's registry entry belongs to another process
		n.entry.Deregister()
	}
}

// until returns a context that ends with ctx or with asked, whichever ends first.
func until(ctx, asked context.Context) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(ctx)
	stop := context.AfterFunc(asked, func() { cancel(errLeft) })
	return ctx, func() { stop(); cancel(nil) }
}

var errLeft = errors.New("the node was asked to leave")

// surveys collects the members' reports while this node leads the coordinator or waits at the startup gate.
func (n *Node) surveys(ctx context.Context) error {
	for {
		if v := n.View(); n.ServesCoordinator() || n.gate.Closed() != "" {
			replies := n.surveyor.Ask(ctx, v, v.Members.GetMembers())
			n.health.reported(survey.Reports(replies))
			n.health.noteProblems(replies)
			n.load.Surveyed(n.health.forLoad(v.Members, replies))
			n.gate.Update(v, replies)
		}
		if !retry.Sleep(ctx, phase.Until(time.Now(), survey.Every)) {
			return nil
		}
	}
}

// OnView passes a new view to the follow loop. It is called while an entry is being applied, so it must not block. The level is
// set at once, because this node's next proposal may use the new level, and must be marked with it.
func (n *Node) OnView(v coordinator.View) {
	if v.Cluster != "" {
		n.raft.SetLevel(state.Level(v.Members))
	}
	n.roster.Offer(v)
}

// OnMembers handles a member list from a link.
func (n *Node) OnMembers(m *linkpb.Members) {
	if level := state.Level(m); level >= versions.BaseLevel {
		n.heardLevel(level)
		n.roster.Heard(m)
		n.in.SetMembers(m) // home nodes depend on it, even if this node cannot reach the coordinator
	}
	n.joiner.Heard(m)
}

// heardLevel handles the cluster's level in a member list from a link. That is needed because a node that does
// not support the level gets no entries, and so does not learn it from its own log.
func (n *Node) heardLevel(level uint32) {
	for {
		select {
		case n.newLevel <- level:
			return
		case old := <-n.newLevel:
			level = max(level, old)
		}
	}
}

// follow starts the replicas that the placement assigns to this node, and sends new member lists over the
// links and to the cache of node addresses.
func (n *Node) follow(ctx context.Context, reg registry.Registry, onMembers func(*linkpb.Members)) error {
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
			n.keeper.SetView(v)
			if err := n.joiner.Retired(v.Members); err != nil {
				return err
			}
			upgraded := state.Level(v.Members) >= versions.BaseLevel // see admission.Joiner.RefuseEarlierCluster
			if upgraded {
				n.in.SetMembers(v.Members)
			}
			onMembers(v.Members)
			n.directory.Keep(v.Members)
			if cache, ok := reg.(interface{ SetMembers(names []string) }); ok {
				cache.SetMembers(slices.Collect(maps.Keys(roster.Servers(v.Members))))
			}
			n.transport.Revoke(link.Revoked(v.Members))
			if v.KeptBy(n.cfg.Name, false) { // a replica that runs but is no longer assigned here is deleted by Release
				if err := n.keeper.StartCoordinator(); err != nil {
					return err
				}
			}
			if !upgraded {
				continue
			}
			for _, s := range v.Shards {
				if err := n.keeper.StartShard(ctx, &running, s); err != nil {
					return err
				}
			}
		}
	}
}
