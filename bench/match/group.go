package match

import (
	"context"
	"errors"
	"fmt"
	"net"
	"path/filepath"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/leader"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/peer"
	"teahouse/pkg/raftgroup"
	"teahouse/pkg/raftgroup/store"
	"teahouse/pkg/raftgroup/transport"
	"teahouse/pkg/token"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// group is the coordinator's group: three replicas with a disk, a port and a log each.
type group struct {
	replicas []*replica
	leader   atomic.Pointer[replica]
	servers  map[raftgroup.ServerID]string // addresses
}

type replica struct {
	name   string
	coord  *coordinator.Coordinator
	host   *raftgroup.Host
	stop   func() error
	led    atomic.Uint64 // the last term in which it led
	closed sync.Once
}

// tokens is a stub signer; the benchmark never verifies tokens.
type tokens struct{}

func (tokens) Sign(token.Claims, time.Time) (string, error)       { return "token", nil }
func (tokens) SignAccess(token.Claims, time.Time) (string, error) { return "token", nil }

const clusterID = "match"

func newGroup(dir string, tickets int, create func(*linkpb.CreateTable)) (*group, error) {
	g := &group{servers: make(map[raftgroup.ServerID]string)}
	type part struct {
		disk *store.Disk
		ln   net.Listener
		id   raftgroup.ServerID
	}
	var parts []part
	var voters []raftgroup.Member
	var members []*linkpb.Member
	for i := range 3 {
		name := fmt.Sprintf("node-%d", i+1)
		disk, err := store.Open(filepath.Join(dir, name), store.Config{})
		if err != nil {
			return nil, err
		}
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		id := raftgroup.ServerID(name + "-" + disk.ID())
		parts = append(parts, part{disk, ln, id})
		g.servers[id] = ln.Addr().String()
		voters = append(voters, raftgroup.Member{ID: id, Voter: true})
		members = append(members, &linkpb.Member{Name: name, Server: string(id), Weight: 1})
		g.replicas = append(g.replicas, &replica{name: name})
	}
	for i, r := range g.replicas {
		if err := g.start(r, parts[i].disk, parts[i].ln, parts[i].id, voters, members, tickets, create); err != nil {
			return nil, err
		}
	}
	return g, nil
}

func (g *group) start(
	r *replica, disk *store.Disk, ln net.Listener, id raftgroup.ServerID, voters []raftgroup.Member, members []*linkpb.Member,
	tickets int, create func(*linkpb.CreateTable),
) error {
	proven, err := peer.New(peer.Config{Claim: peer.Identity{Cluster: clusterID, Role: peer.RoleNode, Name: r.name}, Server: string(id)})
	if err != nil {
		return err
	}
	port := proven.Port(ln)
	r.host, err = raftgroup.Open(raftgroup.Config{
		Disk: disk, Peers: transport.Addressed{
			Transport: proven, Port: port,
			Resolve: func(id raftgroup.ServerID) (string, bool) { addr, ok := g.servers[id]; return addr, ok },
		},
	})
	if err != nil {
		return err
	}
	var entries atomic.Pointer[raftgroup.Group]
	r.coord, err = coordinator.New(coordinator.Config{
		Node: r.name, Signer: tokens{}, LedShards: 1, MaxWaiting: 1 << 14,
		Propose: func(data []byte) leader.Future { return entries.Load().Propose(data) },
		Create: func(_ context.Context, table *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
			create(table)
			done(&linkpb.CreateTableReply{}, nil)
		},
		Push: func(string, *linkpb.Push) {},
		Announce: func(term uint64, leading bool) {
			if leading {
				r.led.Store(term)
				g.leader.Store(r)
			} else {
				g.leader.CompareAndSwap(r, nil)
			}
		},
		Birth: func() coordinator.Birth {
			return coordinator.Birth{Cluster: clusterID, Members: members, Level: versions.Levels().Max}
		},
		Limits:       state.Limits{Tickets: tickets, Idle: tickets, Tables: tickets, Pending: 1024},
		MaxCreations: 1024,
	})
	if err != nil {
		return err
	}
	r.host.SetLevel(versions.Levels().Max)
	group, err := r.host.Start(raftgroup.GroupConfig{ID: raftgroup.Coordinator, Machine: r.coord, Bootstrap: voters, OnState: r.coord.OnState})
	if err != nil {
		return err
	}
	entries.Store(group)
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = port.Run(ctx) })
	running.Go(func() { _ = r.coord.Run(ctx) })
	r.stop = func() (err error) {
		r.closed.Do(func() {
			g.leader.CompareAndSwap(r, nil)
			err = r.host.Close() // close first, so that leadership is not transferred gracefully
			cancel()
			running.Wait()
		})
		return err
	}
	return nil
}

// ask sends a request to the current leader.
func (g *group) ask(req *linkpb.Request) *linkpb.Response {
	r := g.leader.Load()
	if r == nil {
		return &linkpb.Response{Code: wirepb.Code_NOT_LEADER}
	}
	answer := make(chan *linkpb.Response, 1)
	r.coord.Handle("gateway", req, func(r *linkpb.Response) { answer <- r })
	return <-answer
}

// kill stops the leader without notifying the other replicas.
func (g *group) kill() {
	if r := g.leader.Load(); r != nil {
		_ = r.stop()
	}
}

func (g *group) close() error {
	var all error
	for _, r := range g.replicas {
		all = errors.Join(all, r.stop())
	}
	return all
}
