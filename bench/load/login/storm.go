package login

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/bench/harness/cpu"
	"teahouse/bench/harness/fresh"
	"teahouse/bench/harness/target"
	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/status"
	"teahouse/pkg/wire/wirepb"
)

// gatherers limits concurrent logins before a storm.
const gatherers = 64

// storm measures the reconnects that follow when one of two gateways is killed.
type storm struct {
	cluster *fresh.Cluster
	clients []visitor
	*dialer
	result Storm
}

// Storm is what happened between the kill of a gateway and the return of its last client.
type Storm struct {
	Transport    string  `json:"transport"`
	Clients      int     `json:"clients"` // clients that were connected to the killed gateway
	Seconds      float64 `json:"seconds"`
	RefusedDials int     `json:"refused_dials"` // connection attempts beyond one per client
	BrokenLinks  int     `json:"broken_links"`  // between the surviving gateway and the nodes
	Elections    int     `json:"elections"`
	// CPU time in µs per resumed client. It includes the cost of the swarm that plays meanwhile.
	GatewayMicros float64 `json:"gateway_cpu_us"`
	NodeMicros    float64 `json:"node_cpu_us"`
	BenchMicros   float64 `json:"bench_cpu_us"`
}

// reading holds the counters whose growth a Storm reports.
type reading struct {
	terms                 map[uint32]uint64
	dials, brokenLinks    int
	gateway, nodes, bench time.Duration
}

// read takes a reading of all processes but the victim.
func (s *storm) read(ctx context.Context, victim string) (r reading, err error) {
	r.terms, r.dials, r.bench = target.Target{State: s.cluster.File}.Terms(ctx), int(s.dials.Load()), cpu.Self()
	for _, p := range s.cluster.State.Processes {
		used, _ := cpu.Process(p.PID) // 0 where the system does not report it
		switch {
		case p.Role == peer.RoleNode:
			r.nodes += used
		case p.Role == peer.RoleGateway && p.Name != victim:
			var page struct{ Nodes struct{ LinksLost int } }
			if err := (status.Client{Token: s.cluster.State.StatusToken}).Read(ctx, p.Addresses["status"], &page); err != nil {
				return r, fmt.Errorf("reading the status of %s: %w", p.Name, err)
			}
			r.gateway, r.brokenLinks = r.gateway+used, r.brokenLinks+page.Nodes.LinksLost
		}
	}
	return r, nil
}

type visitor struct {
	worker
	gateway atomic.Pointer[string] // the gateway that sent the latest Welcome
	resumed chan struct{}          // signalled when the client has resumed
}

// gather logs in all clients. The OS picks the gateway for each.
func (s *storm) gather(ctx context.Context) error {
	all, ctx := errgroup.WithContext(ctx)
	all.SetLimit(gatherers)
	for i := range s.clients {
		v := &s.clients[i]
		v.addr, v.resumed = s.cluster.Addr(s.result.Transport), make(chan struct{}, 1)
		all.Go(func() error {
			ctx, cancel := context.WithTimeout(ctx, patience)
			defer cancel()
			return v.enter(ctx, client.Config{Dial: s.dial, ConnectTimeout: patience, Hooks: client.Hooks{Received: v.received, Resumed: v.back}})
		})
	}
	return all.Wait()
}

func (v *visitor) received(e *wirepb.Envelope) {
	if w := e.GetWelcome(); w != nil {
		v.gateway.Store(&w.Gateway)
	}
}

func (v *visitor) back() {
	select {
	case v.resumed <- struct{}{}:
	default:
	}
}

// blow kills the first client's gateway, and waits until each of its clients has had a reply through the other gateway.
func (s *storm) blow(ctx context.Context, took *times) error {
	control, err := cluster.Open(s.cluster.File)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	victim := *s.clients[0].gateway.Load()
	var hit []*visitor
	for i := range s.clients {
		if v := &s.clients[i]; *v.gateway.Load() == victim {
			hit = append(hit, v)
		}
	}
	before, err := s.read(ctx, victim)
	if err != nil {
		return err
	}
	began := time.Now()
	if err := s.kill(ctx, control, victim, hit, took); err != nil {
		return err
	}
	r := &s.result
	r.Clients, r.Seconds = len(hit), time.Since(began).Seconds()
	after, err := s.read(ctx, victim)
	if err != nil {
		return err
	}
	elections := target.Elections(before.terms, after.terms)
	if elections == nil {
		return errors.New("cannot count elections: the nodes' status pages do not answer")
	}
	each := func(d time.Duration) float64 { return float64(d.Microseconds()) / float64(len(hit)) }
	r.RefusedDials, r.BrokenLinks, r.Elections = after.dials-before.dials-len(hit), after.brokenLinks-before.brokenLinks, *elections
	r.GatewayMicros, r.NodeMicros, r.BenchMicros = each(after.gateway-before.gateway), each(after.nodes-before.nodes), each(after.bench-before.bench)
	return nil
}

// kill kills the victim gateway and waits until its clients have resumed.
func (s *storm) kill(ctx context.Context, control *cluster.Client, victim string, hit []*visitor, took *times) error {
	all, ctx := errgroup.WithContext(ctx)
	began := time.Now()
	all.Go(func() error { return control.Kill(ctx, victim, syscall.SIGKILL) })
	for _, v := range hit {
		all.Go(func() error {
			for *v.gateway.Load() == victim {
				select {
				case <-v.resumed:
				case <-v.client.Done():
					return v.client.Err()
				case <-ctx.Done():
					return ctx.Err()
				}
			}
			if err := v.binding(ctx); err != nil {
				return err
			}
			took.record(time.Since(began))
			return nil
		})
	}
	if err := all.Wait(); err != nil {
		return fmt.Errorf("only %d of %d clients resumed: %w", took.n, len(hit), err)
	}
	return nil
}

// close stops all clients at once: those that still reconnect would slow down the closing of the others.
func (s *storm) close() {
	var closing sync.WaitGroup
	for i := range s.clients {
		closing.Go(s.clients[i].close)
	}
	closing.Wait()
}
