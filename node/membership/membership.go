// Package membership keeps a node a member of its cluster. Node assembles the parts, each of which owns its state:
//
//   - bootstrap finds or founds the cluster, and discovery the other nodes' addresses.
//   - admission joins the cluster, admits other nodes, and keeps out copies of data directories.
//   - hosting starts and deletes the replicas that the roster's view assigns to the node.
//   - survey collects the members' reports, and probation says which members are unreliable.
//   - handover moves leaderships, and stopping waits until the cluster can do without the node.
//
// This package has the work of the coordinator's leader: the planner, which moves replicas, and the operations of operators.
//
// The order of use is New, AwaitBirthRecord, OpenBoots, Attach, Serve, AwaitSafeStop. Only node/host imports it.
package membership

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/membership/admission"
	"teahouse/node/membership/bootstrap"
	"teahouse/node/membership/discovery"
	"teahouse/node/membership/handover"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/internal/notes"
	"teahouse/node/membership/roster"
	"teahouse/node/membership/stopping"
	"teahouse/node/membership/survey"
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
	"teahouse/registry"
)

// Config holds the settings that exist before the node has any connection.
type Config struct {
	Name        string // as in the certificate
	Server      raftgroup.ServerID
	Zone, Data  string
	Disk        *raftstore.Disk
	Expect      int           // number of nodes that bootstrap the cluster
	GiveUpAfter time.Duration // how long a node may be unreachable before it is evicted
	Levels      versions.Range
	Logger      *slog.Logger
}

// Parts are built after New, because most of them call back into the Node.
type Parts struct {
	Raft          *raftgroup.Host
	Ingress       *ingress.Ingress
	Peers         *remote.Peers
	Coordinator   *coordinator.Coordinator
	Roster        *roster.Roster
	Transport     *peer.Transport
	Port          *peer.Port
	Work, Lookups *workers.Pool
	Restorer      *restore.Restorer
	Load          Load
	Applicants    *admission.Applicants
	Handlers      service.Methods // take precedence over the handlers of the coordinator and the shards
	NewShard      func(game.GroupID) (*shard.Shard, error)
	Waits         func(what string) // reports what the start waits for

	// What the node says about itself.
	Versions    func() *linkpb.Versions
	Stores      func() *linkpb.Stores
	Traffic     func() *linkpb.Traffic
	Usage       func() *linkpb.Usage
	Describe    func() *linkpb.Yield // as in handover.Config, like CompareWork
	CompareWork func(*linkpb.Work)

	// The object store and the database.
	KeepsObjects  func(ctx context.Context, node string) bool       // whether a node still has to hand over objects
	CopiesObjects func(members uint64) bool                         // whether this node may lack objects under the member list with this number
	SecureObjects func(ctx context.Context, staying []string) error // as in stopping.Config
	Void          func(ctx context.Context, cluster string, table game.TableID) error
	Fence         func(ctx context.Context, cluster string, table game.TableID, correspondence bool) error // as Void, without a webhook
}

// Node is this node as a member of the cluster. It connects the parts, which own the state, and runs them in order.
type Node struct {
	*hosting.Groups

	cfg      Config
	used     bool        // groups have been started on this disk
	newLevel chan uint32 // capacity 1: highest level in member lists from links
	entry    discovery.Entry
	clocks   survey.Clocks
	contact  survey.Contact
	gate     survey.Gate
	health   health

	// Set by AwaitBirthRecord and OpenBoots.
	birth    store.Birth
	boots    *admission.Boots
	contacts *link.Contacts

	// Set by Attach.
	raft        *raftgroup.Host
	in          *ingress.Ingress
	peers       *remote.Peers
	roster      *roster.Roster
	transport   *peer.Transport
	port        *peer.Port
	load        Load
	directory   *discovery.Directory
	copyCheck   *admission.CopyCheck
	joiner      *admission.Joiner
	admitter    *admission.Admitter
	keeper      *hosting.Keeper
	attendance  *hosting.Attendance
	diskWatch   *hosting.DiskWatch
	leaderships *handover.Leaderships
	surveyor    *survey.Surveyor
	stop        *stopping.Procedure
	reporter    *reporter
	aligner     *aligner
	planner     *planner
	operations  *operations
	methods     service.Methods
}

// New returns a node that has not joined yet.
func New(cfg Config) *Node {
	return &Node{Groups: hosting.NewGroups(cfg.Name, cfg.Server), cfg: cfg, used: cfg.Disk.Used(), newLevel: make(chan uint32, 1)}
}

// Notes returns the names of the one-line files that a node keeps in its data directory.
func Notes() []string {
	return []string{notes.Address, notes.Copy, notes.Evicted, notes.Seen, notes.Zone}
}

// Meta returns this node's metadata for the registry.
func (n *Node) Meta() map[string]string { return bootstrap.Meta(n.cfg.Zone, n.cfg.Levels.Max) }

// AwaitBirthRecord returns the cluster's bootstrap record; see bootstrap.Await.
func (n *Node) AwaitBirthRecord(ctx context.Context, births store.Births, reg registry.Registry, self registry.Instance, cluster string) (_ store.Birth, err error) {
	n.clocks.Follow(reg)
	c := n.cfg
	n.birth, err = bootstrap.Await(ctx, bootstrap.Config{
		Name: c.Name, Server: c.Server, Data: notes.Dir(c.Data), Disk: c.Disk, Used: n.used, Expect: c.Expect, Entry: &n.entry, Logger: c.Logger,
	}, births, reg, self, cluster)
	return n.birth, err
}

// FirstMembers returns what the coordinator's leader proposes for a cluster that has no members yet.
func (n *Node) FirstMembers() coordinator.Birth { return bootstrap.FirstMembers(n.birth) }

// OpenBoots reads the peers' boot counts. Call it before AdmitPeer and Rewound.
func (n *Node) OpenBoots(contacts *link.Contacts) (err error) {
	n.contacts = contacts
	alive := func(server string, run uint64) bool { return contacts.Another(server, run, admission.AliveWithin) }
	occupied := func(server string, run uint64) bool { return n.copyCheck.Occupied(server, run) } // no peer connects before Attach
	n.boots, err = admission.OpenBoots(n.cfg.Data, alive, occupied, n.mayBeMember)
	return err
}

func (n *Node) mayBeMember(server string) bool {
	members := n.View().Members.GetMembers()
	return len(members) == 0 || slices.ContainsFunc(members, func(m *linkpb.Member) bool { return m.Server == server })
}

// Attach builds the parts. Call it before Serve.
func (n *Node) Attach(p Parts) {
	name, server, log, data := n.cfg.Name, n.cfg.Server, n.cfg.Logger, notes.Dir(n.cfg.Data)
	n.raft, n.in, n.peers, n.roster, n.transport, n.port, n.load = p.Raft, p.Ingress, p.Peers, p.Roster, p.Transport, p.Port, p.Load
	n.Connect(p.Raft, p.Ingress, p.Peers, p.Coordinator, p.Handlers)
	n.keeper = hosting.NewKeeper(n.Groups, n.cfg.Disk, n.birth, p.NewShard, log)
	n.attendance = hosting.NewAttendance(n.Groups)
	n.diskWatch = hosting.NewDiskWatch(n.cfg.Disk, p.Transport)
	n.directory = discovery.NewDirectory(name, server, p.Peers.SetTargets)
	n.copyCheck = admission.NewCopyCheck(admission.CopyConfig{
		Name: name, Server: server, Data: data, Directory: n.directory, Transport: p.Transport, Peers: p.Peers, Waits: p.Waits, Logger: log,
	})
	n.joiner = admission.NewJoiner(admission.JoinConfig{
		Name: name, Zone: n.cfg.Zone, Server: server, Data: data, Disk: n.cfg.Disk, Used: n.used, Versions: p.Versions,
		Groups: n.Groups, Raft: p.Raft, Roster: p.Roster, Directory: n.directory, Logger: log,
	})
	n.admitter = admission.NewAdmitter(admission.AdmitterConfig{Raft: p.Raft, Coordinator: p.Coordinator, Attendance: n.attendance, Applicants: p.Applicants})
	n.leaderships = handover.New(handover.Config{
		Name: name, Server: server, Groups: n.Groups, Raft: p.Raft, Ingress: p.Ingress, Peers: p.Peers, Transport: p.Transport,
		Contacts: n.contacts, Contact: &n.contact, DiskWatch: n.diskWatch, Probation: &n.health.records,
		Work: p.Work, Lookups: p.Lookups, Describe: p.Describe, CompareWork: p.CompareWork, Logger: log,
	})
	n.reporter = &reporter{
		server: server, disk: n.cfg.Disk, groups: n.Groups, raft: p.Raft, peers: p.Peers, roster: p.Roster, transport: p.Transport,
		keeper: n.keeper, diskWatch: n.diskWatch, joiner: n.joiner, leaderships: n.leaderships, contact: &n.contact, gate: &n.gate,
		health: &n.health, load: p.Load, copies: p.CopiesObjects, stores: p.Stores, usage: p.Usage, described: p.Describe,
	}
	n.surveyor = survey.New(survey.Config{
		Name: name, Groups: n.Groups, Peers: p.Peers, Transport: p.Transport, Contacts: n.contacts, Clocks: &n.clocks, Contact: &n.contact,
		Own: n.reporter.report, News: n.reporter.news, Logger: log,
	})
	n.stop = stopping.New(stopping.Config{
		Name: name, Server: server, Groups: n.Groups, Raft: p.Raft, Peers: p.Peers, Coordinator: p.Coordinator, Roster: p.Roster,
		Transport: p.Transport, Surveyor: n.surveyor, SecureObjects: p.SecureObjects, Logger: log,
	})
	n.reporter.stop = n.stop // a stop surveys this node too
	n.aligner = &aligner{groups: n.Groups, raft: p.Raft, roster: p.Roster, leaderships: n.leaderships, pool: p.Work, log: log}
	n.planner = &planner{
		cluster: n.birth.Cluster, giveUpAfter: n.cfg.GiveUpAfter, groups: n.Groups, raft: p.Raft, peers: p.Peers, coord: p.Coordinator,
		attendance: n.attendance, directory: n.directory, aligner: n.aligner, health: &n.health, load: p.Load,
		keepsObjects: p.KeepsObjects, fence: p.Fence, log: log,
	}
	n.operations = &operations{
		name: name, cluster: n.birth.Cluster, levels: n.cfg.Levels, giveUpAfter: n.cfg.GiveUpAfter, groups: n.Groups, raft: p.Raft,
		peers: p.Peers, coord: p.Coordinator, contacts: n.contacts, attendance: n.attendance, admitter: n.admitter, planner: n.planner,
		health: &n.health, load: p.Load, restorer: p.Restorer, pool: p.Work, lookup: p.Lookups,
		transport: p.Transport, stores: p.Stores, traffic: p.Traffic, void: p.Void, log: log,
	}
	n.methods = n.bindMethods()
}

// Methods returns the handlers of the methods that concern members, replicas and leaderships. They may be called after Attach.
func (n *Node) Methods() service.Methods {
	methods := n.bindMethods()
	for name := range methods {
		methods[name] = func(from string, req *linkpb.Request, reply service.Reply) { n.methods[name](from, req, reply) }
	}
	return methods
}

func (n *Node) bindMethods() service.Methods {
	return service.Methods{
		link.MethodJoin: n.admitter.HandleJoin,
		link.MethodOffer: func(from string, req *linkpb.Request, reply service.Reply) {
			reply(n.leaderships.HandleOffer(from, req))
		},
		link.MethodFetch: func(from string, req *linkpb.Request, reply service.Reply) {
			reply(n.attendance.HandleFetch(from, req))
		},
		link.MethodReplicas: service.Typed(n.reporter.surveyed),
		link.MethodStop:     service.Typed(n.stop.HandleStop),
		link.MethodAlign:    service.Typed(n.aligner.alignShard),
		link.MethodYield:    service.Typed(n.leaderships.HandleYield),
		link.MethodUnled:    service.Typed(n.leaderships.HandleLeaderless),
		link.MethodSpare:    service.Typed(n.leaderships.HandleSafeToStop),
		link.MethodLevel:    service.Typed(n.operations.level),
		link.MethodNodes:    service.Typed(n.operations.nodes),
		link.MethodDistrust: service.Typed(n.operations.revokeCertificate),
	}
}

// AdmitPeer implements peer.Config.Admit: it refuses a node that runs on an outdated or duplicated data directory.
func (n *Node) AdmitPeer(p peer.Peer) error { return n.boots.Admit(p) }

// IsOutdated implements peer.Config.Outdated.
func (n *Node) IsOutdated(by peer.Peer) { n.joiner.Outdated(by) }

// Rewound refuses a server that has lost acknowledged writes, until it returns with another disk.
func (n *Node) Rewound(id raftgroup.ServerID) {
	if err := n.boots.Outdate(string(id)); err != nil {
		n.cfg.Logger.Error("cannot record that a server has lost data; check this node's disk, and restart that server on an empty data directory", "server", id, "error", err)
	}
}

// Resolve returns a server's last known address.
func (n *Node) Resolve(id raftgroup.ServerID) (addr string, ok bool) { return n.directory.Resolve(id) }

// LinkBroke records that the link to a node has broken.
func (n *Node) LinkBroke(node string) { n.contact.LinkBroke(node) }

// AwaitSafeStop returns once the cluster can do without this node, after limit, or when ctx ends. End Serve's context next.
func (n *Node) AwaitSafeStop(ctx context.Context, limit time.Duration) { n.stop.Await(ctx, limit) }
