// Package membership keeps a node a member of its cluster: bootstrap, joining, the replicas that it hosts, leadership transfers,
// rebalancing and leaving. It also handles the methods that inspect or change nodes and shards.
//
// The order of use is New, AwaitBirthRecord, OpenBoots, Attach, Serve, AwaitSpared. Only node/host imports it.
package membership

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/membership/roster"
	"teahouse/node/runtime/ingress"
	"teahouse/node/runtime/remote"
	"teahouse/node/runtime/service"
	"teahouse/node/runtime/workers"
	"teahouse/node/shard"
	"teahouse/node/storage/restore"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Config holds the settings and dependencies that exist before the node has any connection.
type Config struct {
	Name        string // as in the certificate
	Server      raftgroup.ServerID
	Zone, Data  string
	Disk        *raftstore.Disk
	Expect      int           // number of nodes that bootstrap the cluster
	GiveUpAfter time.Duration // how long a node may be unreachable before it is evicted
	Levels      versions.Range
	Versions    func() *linkpb.Versions

	NewShard     func(game.GroupID) (*shard.Shard, error)
	OnMembers    func(*linkpb.Members)                       // called with each new view
	KeepsObjects func(ctx context.Context, node string) bool // whether a node still has to hand over objects
	Waits        func(what string)                           // reports what the start waits for
	Stores       func() *linkpb.Stores
	Traffic      func() *linkpb.Traffic
	Usage        func() *linkpb.Usage
	Logger       *slog.Logger
}

// Parts are built after New, because they call back into the Node.
type Parts struct {
	Raft          *raftgroup.Host
	Ingress       *ingress.Ingress
	Peers         *remote.Peers
	Coordinator   *coordinator.Coordinator
	Roster        *roster.Roster
	Transport     *peer.Transport
	Port          *peer.Port
	Work, Lookups *workers.Pool
	Handlers      service.Methods                                   // take precedence over the handlers of the coordinator and the shards
	CopiesObjects func(members uint64) bool                         // whether this node may lack objects under the member list with this number
	SecureObjects func(ctx context.Context, staying []string) error // gives each of this node's objects a copy on a node that stays
	Void          func(ctx context.Context, cluster string, table game.TableID) error
	Fence         func(ctx context.Context, cluster string, table game.TableID, correspondence bool) error // as Void, without a webhook
	Restorer      *restore.Restorer
	Describe      func() *linkpb.Yield // the gateways' reports, the signing key, the path to the database and the state of the workers; see Node.describe
	Load          Load
	CompareWork   func(*linkpb.Work) // takes in how one function of a script fares on a peer
}

// Tasks are what Serve runs besides its own loops. A task that fails stops the node.
type Tasks struct {
	Services []func(context.Context) error // started before the node joins
	Started  func()                        // called once Services have been started
	AsMember func(context.Context) error   // starts once the node is a member
	Ready    func()                        // called once the node is registered
}

// Node is this node as a member of the cluster.
type Node struct {
	// Immutable once Serve runs.
	cfg          Config
	name         string
	server       raftgroup.ServerID
	log          *slog.Logger
	disk         *raftstore.Disk
	used         bool // groups have been started on this disk
	birth        store.Birth
	boots        *boots
	contacts     *link.Contacts
	raft         *raftgroup.Host
	in           *ingress.Ingress
	peers        *remote.Peers
	coord        *coordinator.Coordinator
	roster       *roster.Roster
	transport    *peer.Transport
	port         *peer.Port
	pool, lookup *workers.Pool
	handlers     service.Methods
	copies       func(uint64) bool
	secure       func(context.Context, []string) error
	void         func(context.Context, string, game.TableID) error
	fence        func(context.Context, string, game.TableID, bool) error
	restorer     *restore.Restorer
	described    func() *linkpb.Yield
	load         Load
	compareWork  func(*linkpb.Work)

	// keeping is held while a replica of a shard or of the coordinator is started or deleted. That syncs the disk, and simulated time
	// would stand still while a goroutine waits for a sync.Mutex.
	keeping    chan struct{}
	asking     sync.Map   // ids of groups whose leadership is being requested, see handleLeaderless
	dialing    sync.Mutex // held while the directory changes and the links follow it
	directory  *directory
	health     health
	applicants applicants
	roll       roster.Roll
	newLevel   chan uint32 // capacity 1: highest level in member lists from links
	lowLevel   chan uint32 // capacity 1: a level below versions.BaseLevel in such a list
	replaced   chan error  // capacity 1: why the node must stop; either ErrOutdated, or retired's error for a member list from a link
	displaced  atomic.Bool // the registry shows another server under this name
	leaving    atomic.Bool // the node transfers its leaderships and accepts no more
	hasHalted  atomic.Bool // a halted replica was deleted; a new one would halt too
	confirmed  atomic.Bool // the cluster has told this process that it is a member
	gate       gate
	stop       stop
	catchUp    catchUp
	slowDisk   slowDisk
	tenures    tenures
	handovers  handovers
	clocks     clocks
	rejoined   atomic.Pointer[time.Time] // when the node joined again after an eviction; nil = it has not
	contact    contact
	registered registered

	mu           sync.Mutex
	view         coordinator.View
	shards       map[game.GroupID]*Replica
	servingSince map[game.GroupID]int64 // when this node started to serve a group as leader, Unix µs
}

// New returns a node that has not joined yet.
func New(cfg Config) *Node {
	return &Node{
		cfg: cfg, name: cfg.Name, server: cfg.Server, log: cfg.Logger, disk: cfg.Disk, used: cfg.Disk.Used(), directory: newDirectory(),
		replaced: make(chan error, 1), newLevel: make(chan uint32, 1), lowLevel: make(chan uint32, 1), keeping: make(chan struct{}, 1),
		shards: make(map[game.GroupID]*Replica), servingSince: make(map[game.GroupID]int64),
	}
}

// Attach supplies the dependencies that are built after New. Call it before Serve.
func (n *Node) Attach(p Parts) {
	n.load = p.Load
	n.raft, n.in, n.peers, n.coord, n.roster = p.Raft, p.Ingress, p.Peers, p.Coordinator, p.Roster
	n.transport, n.port, n.pool, n.lookup, n.handlers, n.void = p.Transport, p.Port, p.Work, p.Lookups, p.Handlers, p.Void
	n.fence, n.secure = p.Fence, p.SecureObjects
	n.copies, n.restorer, n.described, n.compareWork = p.CopiesObjects, p.Restorer, p.Describe, p.CompareWork
}

// Leaving reports whether the node is shutting down.
func (n *Node) Leaving() bool { return n.leaving.Load() }

// Resolve returns a server's last known address.
func (n *Node) Resolve(id raftgroup.ServerID) (addr string, ok bool) { return n.directory.raft(id) }

// ServingSince is when this node started to serve a group as its leader, in Unix microseconds; 0 = it does not.
func (n *Node) ServingSince(id game.GroupID) int64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.servingSince[id]
}

// Methods returns the handlers of the methods that concern members, replicas and leaderships.
func (n *Node) Methods() service.Methods {
	return service.Methods{
		link.MethodJoin: func(from string, req *linkpb.Request, reply service.Reply) {
			if refusal := n.refuseJoin(from, req); refusal != nil {
				reply(refusal)
				return
			}
			if change := zoneChange(req, n.coord.View().Members); change != nil {
				n.coord.Tend(change, reply)
				return
			}
			n.coord.Handle(from, req, n.explainJoin(req, reply))
		},
		link.MethodOffer:    func(from string, req *linkpb.Request, reply service.Reply) { reply(n.offered(from, req)) },
		link.MethodFetch:    func(from string, req *linkpb.Request, reply service.Reply) { reply(n.fetched(from, req)) },
		link.MethodReplicas: service.Typed(n.surveyed),
		link.MethodStop:     service.Typed(n.handleStop),
		link.MethodAlign:    service.Typed(n.alignShard),
		link.MethodYield:    service.Typed(n.handleTransferRequest),
		link.MethodUnled:    service.Typed(n.handleLeaderless),
		link.MethodSpare:    service.Typed(n.safeToStop),
		link.MethodLevel:    service.Typed(n.level),
		link.MethodNodes:    service.Typed(n.nodes),
		link.MethodDistrust: service.Typed(n.revokeCertificate),
	}
}
