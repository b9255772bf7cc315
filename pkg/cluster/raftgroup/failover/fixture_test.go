package failover

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup/transport"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/versions"
)

const (
	step = 10 * time.Millisecond // of the simulated clock
	port = 7000
)

var timings = Timings{Heartbeat: 600 * time.Millisecond, Election: time.Second, Lease: 800 * time.Millisecond, Survey: 40 * time.Millisecond, Stagger: 100 * time.Millisecond}

// replica is a Replica whose state a test sets, and which counts what it is asked to do.
type replica struct {
	others     []transport.ServerID
	nonVoter   atomic.Bool
	busy       atomic.Bool // StepDown must be asked again
	onPosition func()

	campaigns, stepDowns, changes atomic.Int32

	mu      sync.Mutex
	leader  transport.ServerID
	term    uint64
	changed chan struct{}
}

func (r *replica) follow(leader transport.ServerID, term uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.changed)
	r.leader, r.term, r.changed = leader, term, make(chan struct{})
}

func (r *replica) Leader() (transport.ServerID, uint64, <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.leader, r.term, r.changed
}

func (r *replica) Position(time.Duration) (transport.Position, error) {
	if r.onPosition != nil {
		r.onPosition()
	}
	return transport.Position{LastIndex: 1}, nil // ahead of the other servers
}

func (r *replica) Voters() ([]transport.ServerID, bool) {
	return append([]transport.ServerID(nil), r.others...), !r.nonVoter.Load()
}

func (r *replica) StepDown(uint64) bool {
	r.stepDowns.Add(1)
	return !r.busy.Load()
}

func (r *replica) Campaign()             { r.campaigns.Add(1) }
func (r *replica) Changed()              { r.changes.Add(1) }
func (r *replica) Timings() Timings      { return timings }
func (r *replica) Done() <-chan struct{} { return nil }

// server is a transport on a simulated host. Unless it has a watch, it answers that it does not lead and has an empty log.
type server struct {
	*transport.Transport
	process *simnet.Process
	watch   *Watch

	leads, mute, hearsLeader atomic.Bool
	unlisted                 atomic.Bool  // the others cannot dial it
	surveys                  atomic.Int32 // received
	probes                   atomic.Int32 // how often it has checked whether an address refuses connections
}

func (s *server) onRequest(r transport.Request) {
	_, isSurvey := r.Command.(*transport.Survey)
	if isSurvey {
		s.surveys.Add(1)
	}
	switch {
	case s.mute.Load():
	case isSurvey && s.watch != nil:
		s.watch.Answer(r)
	case isSurvey && !s.hearsLeader.Load():
		r.Answer(transport.Position{}, nil)
	case !isSurvey && s.leads.Load():
		r.Answer(nil, nil)
	default:
		r.Answer(nil, errors.New("no"))
	}
}

// probing counts a server's probes.
type probing struct {
	transport.Addressed
	count *atomic.Int32
}

func (p probing) Refuses(ctx context.Context, id transport.ServerID) bool {
	p.count.Add(1)
	return p.Addressed.Refuses(ctx, id)
}

// fixture is a group of connected servers. Only the first has a Detector, and its replica follows the second in term 1.
type fixture struct {
	*replica
	t        *testing.T
	detector *Detector
	watches  []*Watch
	servers  []*server

	self, leader, voter *server // the first three servers
}

func withVoters(t *testing.T, voters int, test func(*fixture)) {
	synctest.Test(t, func(t *testing.T) {
		f, n := &fixture{t: t, replica: &replica{changed: make(chan struct{})}}, simnet.New(1)
		for i := range voters {
			f.servers = append(f.servers, f.serve(n, string(rune('a'+i))+"-0f"))
		}
		f.self, f.leader, f.voter = f.servers[0], f.servers[1], f.servers[2]
		for _, s := range f.servers[1:] {
			f.others = append(f.others, s.Self())
			f.self.Peer(s.Self()).Kick()
		}
		f.wait(time.Second)
		f.follow(f.leader.Self(), 1)
		f.detector = New(f.self.Transport, slog.New(slog.DiscardHandler), func() []*Watch { return append([]*Watch(nil), f.watches...) })
		f.self.watch = f.detector.Watch(1, f.replica)
		f.watches = []*Watch{f.self.watch}
		test(f)
	})
}

func (f *fixture) serve(n *simnet.Net, id string) *server {
	s := &server{process: n.Start(id)}
	proven, err := peer.New(peer.Config{
		Claim: peer.Identity{Cluster: "test", Role: peer.RoleNode, Name: strings.TrimSuffix(id, "-0f")}, Server: id, Connect: s.process.Dial,
	})
	if err != nil {
		f.t.Fatal(err)
	}
	l, err := s.process.Listen(s.process.Addr(port))
	if err != nil {
		f.t.Fatal(err)
	}
	peers := transport.Addressed{Transport: proven, Port: proven.Port(l), Resolve: func(id transport.ServerID) (string, bool) {
		to := f.servers[id[0]-'a']
		return to.process.Addr(port), !to.unlisted.Load()
	}}
	s.Transport = transport.New(transport.Config{
		Peers: probing{peers, &s.probes}, Versions: versions.Raft(), Timeout: time.Minute, Logger: slog.New(slog.DiscardHandler),
		Handler: transport.Handler{Request: s.onRequest, Broken: func(transport.ServerID) {}, Claims: func(transport.ServerID) []transport.Claim { return nil }},
	})
	s.Start()
	var running sync.WaitGroup
	running.Go(func() { _ = peers.Port.Run(f.t.Context()) })
	f.t.Cleanup(func() {
		s.Close()
		running.Wait()
	})
	return s
}

// wait lets time pass on the first server's clock, and calls each after every step.
func (f *fixture) wait(d time.Duration, each ...func()) {
	for ; d > 0; d -= step {
		time.Sleep(step)
		f.self.Tick(step, step)
		for _, call := range each {
			call()
		}
	}
	synctest.Wait()
}

// run is wait with a Detector that ticks.
func (f *fixture) run(d time.Duration, each ...func()) {
	f.wait(d, append(each, func() { f.detector.Tick() })...)
}

// want checks a counter.
func (f *fixture) want(what string, counter *atomic.Int32, want int32) {
	f.t.Helper()
	if got := counter.Load(); got != want {
		f.t.Errorf("%d %s, want %d", got, what, want)
	}
}

// survey asks the first server for its position, as another voter would.
func (f *fixture) survey() error {
	_, err := f.voter.Peer(f.self.Self()).Survey(1, transport.Survey{Lost: f.leader.Self(), Term: 1}, time.Second, nil)
	return err
}
