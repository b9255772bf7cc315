package membership

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/load"
	"teahouse/node/membership/admission"
	"teahouse/node/membership/bootstrap"
	"teahouse/node/membership/internal/membertest"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/ingress"
	"teahouse/node/runtime/leader"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/node/shard"
	"teahouse/node/shard/guard"
	"teahouse/node/storage/restore"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire"
	"teahouse/registry"
)

// cluster runs members with real Raft groups and links, but without services or a database. Its time, network and disks are simulated.
type cluster struct {
	*testing.T
	net      *simnet.Net
	births   membertest.Births
	registry listing
	level    uint32 // cluster level at bootstrap
	founders int
	machines map[string]*machine
}

// machine is what a node keeps across restarts, and its latest process.
type machine struct {
	dir   string
	zone  string
	logs  vfs.FS
	games []*linkpb.GameVersion

	database  atomic.Pointer[linkpb.DatabasePath]
	gamesDown atomic.Value // []string
	started   atomic.Bool  // a process has begun to serve

	*Node
	process  *simnet.Process
	life     context.Context
	cancel   context.CancelFunc
	ended    chan struct{}
	stopping sync.WaitGroup
	err      error // Serve's result; valid once ended is closed
}

const evictAfter = 10 * time.Second

var discard = slog.New(slog.DiscardHandler)

// withCluster starts the given number of nodes, and calls f once each leads its shard.
func withCluster(t *testing.T, nodes int, level uint32, f func(c *cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := &cluster{T: t, net: simnet.New(1), level: level, founders: nodes, machines: make(map[string]*machine)}
		defer func() {
			for name := range c.machines {
				c.crash(name)
			}
			time.Sleep(time.Minute) // lets the remaining timeouts expire
		}()
		for i := range nodes {
			c.start(fmt.Sprint("node-", i+1))
		}
		c.await("each node leads a shard", c.balanced)
		f(c)
	})
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func (c *cluster) machine(name string) *machine {
	if c.machines[name] == nil {
		c.machines[name] = &machine{dir: c.TempDir(), logs: vfs.NewMem(), games: []*linkpb.GameVersion{{Name: "tiny", Newest: 1}}}
	}
	return c.machines[name]
}

func (c *cluster) start(name string) {
	m := c.machine(name)
	disk := must(raftstore.Open(m.dir, raftstore.Config{Cluster: "test", Sync: true, FS: m.logs}))
	m.Node = New(Config{
		Name: name, Server: raftgroup.ServerID(name + "-" + disk.ID()), Zone: m.zone, Data: m.dir, Disk: disk, Expect: c.founders,
		GiveUpAfter: evictAfter, Levels: versions.Levels(), Logger: discard,
	})
	var ctx context.Context
	ctx, m.cancel = context.WithCancel(c.Context())
	m.life = ctx
	m.process, m.ended = c.net.Start(name), make(chan struct{})
	go func() {
		defer close(m.ended)
		defer m.process.Kill()
		m.err = c.run(ctx, m)
	}()
}

// run wires a member as node/host does.
func (c *cluster) run(ctx context.Context, m *machine) error {
	n, process := m.Node, m.process
	self := registry.Instance{Name: n.cfg.Name, Role: registry.RoleNode, LinkAddr: process.Addr(7000), Server: string(n.cfg.Server), Boot: n.cfg.Disk.Boots(), Meta: bootstrap.Meta(m.zone, c.level)}
	birth, err := n.AwaitBirthRecord(ctx, &c.births, &c.registry, self, "test")
	contacts := new(link.Contacts)
	if err := errors.Join(err, n.OpenBoots(contacts)); err != nil {
		return errors.Join(err, n.cfg.Disk.Close())
	}
	p := Parts{
		NewShard: m.newShard, Waits: func(string) {}, KeepsObjects: func(context.Context, string) bool { return false },
		Usage: func() *linkpb.Usage { return nil }, Stores: func() *linkpb.Stores { return nil }, Traffic: func() *linkpb.Traffic { return nil },
		Versions: func() *linkpb.Versions {
			return &linkpb.Versions{MinLevel: versions.Levels().Min, MaxLevel: versions.Levels().Max, Games: m.games}
		},
	}
	p.Transport = must(peer.New(peer.Config{
		Claim: peer.Identity{Cluster: "test", Role: peer.RoleNode, Name: n.cfg.Name}, Server: self.Server, Boot: self.Boot,
		Admit: n.AdmitPeer, Outdated: n.IsOutdated, Connect: process.Dial,
	}))
	p.Port = p.Transport.Port(must(process.Listen(self.LinkAddr)))
	links := link.Config{Transport: p.Transport, Contacts: contacts}
	p.Peers = must(remote.New(remote.Config{Link: links, Local: n.Local, Members: n.OnMembers}))
	defer p.Peers.Close()
	p.Applicants = new(admission.Applicants)
	p.Raft = must(raftgroup.Open(raftgroup.Config{Disk: n.cfg.Disk, Peers: transport.Addressed{Transport: p.Transport, Port: p.Port, Resolve: n.Resolve}}))
	defer p.Raft.Close()
	p.Raft.SetLevel(bootstrap.Level(birth))
	pools := must(workers.New(nil, discard))
	defer pools.Close()
	p.Work, p.Lookups, p.Handlers, p.CopiesObjects = pools["tables"], pools["lookups"], n.Methods(), func(uint64) bool { return false }
	services := make(map[string]ingress.Handler)
	for method, handler := range p.Handlers {
		services[method] = ingress.Handler(handler)
	}
	p.Ingress = must(ingress.New(ingress.Config{Link: links, Methods: wire.NewMethods(), Services: services}))
	p.Coordinator = must(coordinator.New(coordinator.Config{
		Node: n.cfg.Name, LedShards: 1, Birth: n.FirstMembers, OnView: n.OnView, Signer: new(token.Signer),
		Queues: []state.Queue{{Name: "standard", Modes: []state.Mode{{Name: "tiny", Game: "tiny"}}}},
		Propose: func(data []byte) leader.Future {
			group, runs := p.Raft.Group(raftgroup.Coordinator)
			if !runs {
				return notLeader{}
			}
			return group.Propose(data)
		},
		Announce: func(term uint64, leading bool) { n.Announce(game.Coordinator, term, leading) },
		Create:   func(context.Context, *linkpb.CreateTable, func(*linkpb.CreateTableReply, error)) {},
		Push:     func(string, *linkpb.Push) {},
	}))
	p.Restorer = restore.New(restore.Config{Coordinator: p.Coordinator, Leads: n.ServesCoordinator})
	p.Roster = must(roster.Open(roster.Config{
		Node: n.cfg.Name, Server: self.Server, File: filepath.Join(n.cfg.Data, "view"), Level: bootstrap.Level(birth), Levels: versions.Levels(),
		Replica: p.Coordinator, Logger: discard,
		Call: func(ctx context.Context, method string, ask, answer proto.Message) error {
			return n.Call(ctx, game.Coordinator, method, 0, ask, answer)
		},
	}))
	p.Describe = func() *linkpb.Yield {
		down, _ := m.gamesDown.Load().([]string)
		return &linkpb.Yield{Database: m.database.Load(), GamesDown: down}
	}
	p.SecureObjects = func(context.Context, []string) error { return nil }
	p.Load = load.New(load.Config{})
	n.Attach(p)
	defer m.stopping.Wait() // as in node/host, a stop ends before the disk is closed
	defer m.cancel()
	return n.Serve(ctx, &c.registry, self, Tasks{
		Services: []func(context.Context) error{p.Coordinator.Run}, Started: func() { m.started.Store(true) }, Ready: func() {},
		OnMembers: func(*linkpb.Members) {},
		AsMember:  func(context.Context) error { return nil },
	})
}

// notLeader is the result of a proposal to a group that does not run on this node.
type notLeader struct{}

func (notLeader) Done() <-chan struct{} {
	done := make(chan struct{})
	close(done)
	return done
}

func (notLeader) Result() (any, uint64, uint64, error) { return nil, 0, 0, raftgroup.ErrNotLeader }

// newShard returns a shard without a database, so no hand may end there.
func (m *machine) newShard(id game.GroupID) (*shard.Shard, error) {
	n, games := m.Node, make(map[string]game.Game)
	for _, g := range m.games {
		games[g.Name] = must(guard.Wrap(tabletest.Game{}))
	}
	return shard.New(shard.Config{
		Group: id, Cluster: "test", Node: n.cfg.Name, Games: games, Pool: n.operations.pool, Level: n.raft.Level,
		Results: struct{ store.Results }{}, Reports: struct{ store.Reports }{},
		Ended:    func(context.Context, *linkpb.TableEnded) error { return nil },
		Push:     func(string, *linkpb.Push) {},
		Announce: func(term uint64, withdrawn bool) { n.Announce(id, term, !withdrawn) },
	})
}

// stop shuts a node down gracefully.
func (c *cluster) stop(name string) {
	c.machines[name].cancel()
	<-c.machines[name].ended
}

// crash disconnects a node, and then stops it.
func (c *cluster) crash(name string) {
	c.machines[name].process.Kill()
	c.stop(name)
}

func (m *machine) runs() bool {
	select {
	case <-m.ended:
		return false
	default:
		return true
	}
}

// exit waits until a node has ended by itself, and returns why.
func (c *cluster) exit(name string) error {
	c.Helper()
	c.await(name+" ends", func() bool { return !c.machines[name].runs() })
	return c.machines[name].err
}

func (c *cluster) await(what string, holds func() bool) {
	c.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !holds(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(deadline) {
			c.Fatalf("waited in vain until %s", what)
		}
	}
}

// leader returns the node that serves a group, or nil.
func (c *cluster) leader(group game.GroupID) *machine {
	for _, m := range c.machines {
		if m.runs() && m.ServingSince(group) != 0 {
			return m
		}
	}
	return nil
}

// view returns the view of the coordinator's leader, or an empty one if there is no leader.
func (c *cluster) view() coordinator.View {
	if m := c.leader(game.Coordinator); m != nil {
		return m.View()
	}
	return coordinator.View{}
}

// balanced reports whether the preferred leaders lead.
func (c *cluster) balanced() bool {
	shards := c.view().Shards
	return len(shards) > 0 && !slices.ContainsFunc(shards, func(s coordinator.Shard) bool { return c.leader(s.ID) != c.machines[s.Replicas[0]] })
}

// ledBy returns the shards that a node serves.
func (c *cluster) ledBy(name string) (shards []game.GroupID) {
	for _, s := range c.view().Shards {
		if c.leader(s.ID) == c.machines[name] {
			shards = append(shards, s.ID)
		}
	}
	return shards
}

// call passes an operator's request to a group's leader.
func (c *cluster) call(group game.GroupID, method string, req, reply proto.Message) error {
	c.Helper()
	c.await("the group has a leader", func() bool { return c.leader(group) != nil })
	answered := make(chan *linkpb.Response, 1)
	request := &linkpb.Request{Method: method, Group: uint32(group), Payload: must(proto.Marshal(req))}
	c.leader(group).Methods()[method]("operator", request, func(r *linkpb.Response) { answered <- r })
	r := <-answered
	return errors.Join(service.Refusal(method, r), proto.Unmarshal(r.Payload, reply))
}

// nodes asks for a change of the nodes, which must succeed.
func (c *cluster) nodes(change *linkpb.Nodes) *linkpb.NodesReply {
	c.Helper()
	reply := new(linkpb.NodesReply)
	if err := c.call(game.Coordinator, link.MethodNodes, change, reply); err != nil {
		c.Fatalf("%v: %v", change, err)
	}
	return reply
}

// gateway connects a gateway to a node. level is the cluster level that the gateway supports.
func (c *cluster) gateway(name string, level uint32, node string) *link.Conn {
	return c.link(c.startGateway(name), level, node)
}

func (c *cluster) startGateway(name string) *peer.Transport {
	return must(peer.New(peer.Config{Claim: peer.Identity{Cluster: "test", Role: peer.RoleGateway, Name: name}, Connect: c.net.Start(name).Dial}))
}

// link is gateway for a process that is already running.
func (c *cluster) link(own *peer.Transport, level uint32, node string) *link.Conn {
	name := own.Self().Name
	target := peer.Target{Role: peer.RoleNode, Name: node}
	conn := must(link.Dial(c.Context(), link.Config{Transport: own, Level: level}, c.machines[node].process.Addr(7000), target, link.Handler{}))
	c.await("the node knows the gateway", func() bool { return slices.Contains(c.machines[node].in.Gateways(), name) })
	return conn
}

// listing is a registry in memory.
type listing struct {
	mu       sync.Mutex
	entries  map[string]registry.Instance
	watchers []chan registry.Snapshot
}

type entry struct {
	listing *listing
	name    string
}

func (l *listing) change(edit func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.entries == nil {
		l.entries = make(map[string]registry.Instance)
	}
	edit()
	for _, w := range l.watchers {
		select {
		case <-w:
		default:
		}
		w <- registry.Snapshot{Instances: slices.Collect(maps.Values(l.entries))}
	}
}

func (l *listing) Register(_ context.Context, i registry.Instance) (registry.Registration, error) {
	l.change(func() { l.entries[i.Name] = i })
	return entry{l, i.Name}, nil
}

func (l *listing) Watch(context.Context, string) (<-chan registry.Snapshot, error) {
	w := make(chan registry.Snapshot, 1)
	l.change(func() { l.watchers = append(l.watchers, w) })
	return w, nil
}

func (*listing) Close() error { return nil }

func (e entry) Close(context.Context) error {
	e.listing.change(func() { delete(e.listing.entries, e.name) })
	return nil
}
