package whole

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"runtime/pprof"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/bench/chaos"
	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
	"teahouse/deploy/cluster"
	"teahouse/gateway/edge"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/process/status"
	"teahouse/registry/connect"
	"teahouse/registry/embedded"
)

// Ports, the same on each host.
const (
	linkPort   = 7800
	statusPort = 7900
	clientPort = 7700
)

// patience is the timeout, in simulated time, for anything that must happen.
const patience = 2 * time.Minute

// world is a simulated cluster with its network and disks. Only the test's goroutine may use it.
type world struct {
	players int // number of players for the next call of play
	pace    time.Duration
	front   *front // how clients find a gateway
	swarm   *swarm.Swarm
	rounds  rounds
	turns   turns
	broken  brokenPaths

	failsMoves bool // a script has failed on moves

	t        *testing.T
	net      *simnet.Net
	rand     *rand.Rand
	dir      string
	keys     cluster.Keys
	founders int
	nodes    []string // every node ever added
	gateways []string
	tune     func(*host.Config)
	flaws    map[string]*flaws // by process
	running  map[string]*process
	disks    map[string]*vfs.MemFS
	outside  *simnet.Process // the host from which the operator connects
	operator *operator.Links
	log      log
}

// process is one run of a program, from its start to its exit.
type process struct {
	*simnet.Process
	life  context.Context
	end   context.CancelFunc
	ended chan struct{}
	dead  atomic.Bool
}

// log is shown if the test fails.
type log struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *log) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

// simulate starts a cluster and calls play with it. tune adjusts the nodes' configuration, and may be nil.
func simulate(t *testing.T, seed uint64, nodes, gateways int, tune func(*host.Config), play func(*world)) {
	bubble(t, func(t *testing.T) {
		w := &world{
			t: t, net: simnet.New(seed), rand: rand.New(rand.NewPCG(seed, 1)), dir: t.TempDir(), founders: nodes, tune: tune, players: players, pace: pace,
			running: make(map[string]*process), disks: make(map[string]*vfs.MemFS), flaws: make(map[string]*flaws),
		}
		w.front = newFront(w.net.Start(chaos.Clients))
		defer w.close()
		var err error
		w.keys, err = cluster.MakeKeys(filepath.Join(w.dir, "keys"), "")
		w.must(err)
		w.outside = w.net.Start("operator")
		w.operator = &operator.Links{Transport: w.transport(w.outside, w.issue(peer.RoleAdmin, "operator")), Addresses: w.addresses}
		w.start(w.issue(peer.RoleRegistry, "registry"))
		w.start(databaseHost)
		for range nodes {
			w.add()
		}
		for i := range gateways {
			w.gateways = append(w.gateways, w.issue(peer.RoleGateway, fmt.Sprint("gateway-", i+1)))
			w.start(w.gateways[i])
		}
		w.front.list(w.gatewayAddresses())
		w.rest()
		play(w)
	})
}

// bubble is synctest.Test with retries. Simulated time stalls forever if a goroutine waits for a mutex whose holder waits for a timer,
// which real time would resolve. Such a run is abandoned and repeated; a real deadlock recurs.
func bubble(t *testing.T, run func(*testing.T)) {
	for range 3 {
		var ticks atomic.Int64
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			synctest.Test(t, func(t *testing.T) {
				go func() {
					for tick := time.Tick(100 * time.Millisecond); ; ticks.Add(1) {
						select {
						case <-tick:
						case <-t.Context().Done():
							return
						}
					}
				}()
				run(t)
			})
		}()
		for seen := int64(-1); seen != ticks.Load(); {
			seen = ticks.Load()
			select {
			case <-ended:
				return
			case <-time.After(*stall):
			}
		}
		var stacks strings.Builder
		pprof.Lookup("goroutine").WriteTo(&stacks, 2)
		waiting := regexp.MustCompile(`(?s)goroutine \d+ \[sync\.(RW)?Mutex.*?\n\n`).FindAllString(stacks.String(), -1)
		t.Log("simulated time stands still:", waiting)
	}
	t.Fatal("it did so each time")
}

func (w *world) close() {
	for name := range w.running {
		w.kill(name)
	}
	w.outside.Kill()
	w.front.close()
	time.Sleep(patience) // synctest reports goroutines that outlast this as leaks
	if w.t.Failed() {
		lines := strings.Split(w.log.text.String(), "\n")
		w.t.Log(strings.Join(lines[max(0, len(lines)-*shown):], "\n"))
	}
}

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) logger(name string) *slog.Logger {
	return slog.New(slog.NewTextHandler(&w.log, nil)).With("process", name)
}

func (w *world) issue(role, name string) string {
	w.must(w.keys.Issue(role, name, peer.Life))
	return name
}

func (w *world) credentials(name string) *peer.Credentials {
	creds, err := peer.Load(w.keys.Certs(name), w.logger(name))
	w.must(err)
	return creds
}

func (w *world) transport(p *simnet.Process, name string) *peer.Transport {
	t, err := peer.New(peer.Config{Credentials: w.credentials(name), Connect: p.Dial, Logger: w.logger(name)})
	w.must(err)
	return t
}

func (w *world) addr(name string, port uint16) string { return w.net.Start(name).Addr(port) }

func (w *world) addresses() map[string]string {
	all := make(map[string]string)
	for _, name := range w.nodes {
		all[name] = w.addr(name, linkPort)
	}
	return all
}

func (w *world) gatewayAddresses() (all []string) {
	for _, name := range w.gateways {
		all = append(all, w.addr(name, clientPort))
	}
	return all
}

func (w *world) database() string { return "sqlite:" + filepath.Join(w.dir, "teahouse.db") }

func (w *world) registry() connect.Config {
	return connect.Config{Addr: connect.Scheme + w.addr("registry", linkPort), TokenFile: w.keys.Registry()}
}

// add starts one more node.
func (w *world) add() string {
	name := w.issue(peer.RoleNode, fmt.Sprint("node-", len(w.nodes)+1))
	w.nodes, w.disks[name] = append(w.nodes, name), vfs.NewCrashableMem()
	w.start(name)
	return name
}

func (w *world) start(name string) {
	ctx, end := context.WithCancel(context.Background())
	p := &process{Process: w.net.Start(name), life: ctx, end: end, ended: make(chan struct{})}
	role, _, _ := strings.Cut(name, "-")
	programs := map[string]func(string, *process) func(context.Context) error{
		"node": w.node, "gateway": w.gateway, "registry": w.embedded, databaseHost: w.databaseServer,
	}
	run := programs[role](name, p)
	p.dead.Store(w.flawsOf(name).expired || w.flawsOf(name).drained) // it may exit
	w.running[name] = p
	go func() {
		defer close(p.ended)
		if err := run(ctx); err != nil && !p.dead.Load() {
			w.t.Errorf("%s has ended: %v", name, err)
		}
	}()
}

func (w *world) node(name string, p *process) func(context.Context) error {
	flaws := w.flawsOf(name)
	disk := &flawedDisk{FS: w.disks[name], flaws: flaws, life: p.life}
	cfg := host.Config{
		Certs: w.keys.Certs(name), TokenKeyFile: cmp.Or(flaws.keys, w.keys).Token(), Expect: w.founders, Registry: w.registry(), Database: w.database(),
		Data: filepath.Join(w.dir, name), Sync: true, MinFree: 1, Archive: "database", Logger: w.logger(name),
		LinkListen: p.Addr(linkPort), Status: status.Config{Listen: p.Addr(statusPort), TokenFile: w.keys.Status()},
		Machine: host.Machine{Listen: p.Listen, Connect: p.Dial, Logs: disk, Database: w.overNetwork(p, flaws), Worker: newCountdown(flaws), CPU: idleCPU},
	}
	if w.tune != nil {
		w.tune(&cfg)
	}
	return func(ctx context.Context) error { return host.Run(ctx, cfg) }
}

// idleCPU replaces the process's CPU time, which has no relation to simulated time.
func idleCPU() (used, waited time.Duration, cores float64) { return 0, 0, 1 }

func (w *world) gateway(name string, p *process) func(context.Context) error {
	if _, err := peer.Load(w.keys.Certs(name), w.logger(name)); err != nil { // with an expired certificate, the program exits
		return func(context.Context) error { return err }
	}
	cfg := w.registry()
	cfg.Credentials, cfg.Connect, cfg.Known = w.credentials(name), p.Dial, filepath.Join(w.dir, name+".json")
	registry, err := connect.Open(cfg)
	w.must(err)
	verifier, err := token.LoadVerifier(cmp.Or(w.flawsOf(name).keys, w.keys).TokenPublic())
	w.must(err)
	l, err := p.Listen(p.Addr(clientPort))
	w.must(err)
	e, err := edge.New(w.t.Context(), edge.Config{
		Listener: l, Engine: edge.EngineStd, Transport: w.transport(p.Process, name), Registry: registry, Verifier: verifier, Logger: w.logger(name),
		MaxConns: w.flawsOf(name).maxConns,
		Trust:    []netip.Prefix{netip.PrefixFrom(netip.MustParseAddrPort(w.addr(chaos.Clients, 0)).Addr(), 32)},
	})
	w.must(err)
	return func(ctx context.Context) error { return errors.Join(e.Run(ctx), registry.Close()) }
}

func (w *world) embedded(name string, p *process) func(context.Context) error {
	l, err := p.Listen(p.Addr(linkPort))
	w.must(err)
	s, err := embedded.New(embedded.Config{Listener: l, Transport: w.transport(p.Process, name), Token: w.secret(w.keys.Registry())})
	w.must(err)
	return s.Run
}

func (w *world) secret(file string) string {
	text, err := os.ReadFile(file)
	w.must(err)
	return strings.TrimSpace(string(text))
}

// term shuts a process down gracefully, and waits for it to exit.
func (w *world) term(name string) {
	p := w.running[name]
	p.end()
	<-p.ended
	p.Kill()
	delete(w.running, name)
}

// kill ends processes at one moment. Their disks keep all that was written.
func (w *world) kill(names ...string) { w.crash(100, names...) }

// crash is like kill, but simulates a power cut: only the given percentage of unsynced data survives.
func (w *world) crash(percent int, names ...string) {
	for _, name := range names {
		w.running[name].dead.Store(true)
		w.running[name].Kill()
	}
	for _, name := range names {
		if disk := w.disks[name]; disk != nil {
			w.disks[name] = disk.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: percent, RNG: w.rand})
		}
		w.running[name].end() // goroutines cannot be killed, so they shut down without a network, on a discarded disk
	}
	for _, name := range names {
		w.term(name)
	}
}

// wipe gives a node that does not run an empty disk.
func (w *world) wipe(name string) {
	w.must(os.RemoveAll(filepath.Join(w.dir, name)))
	w.disks[name] = vfs.NewCrashableMem()
}

// status fetches a node's status from its status endpoint.
func (w *world) status(name string) (s host.Status, err error) {
	transport := &http.Transport{DisableKeepAlives: true, DialContext: func(ctx context.Context, _, addr string) (net.Conn, error) { return w.outside.Dial(ctx, addr) }}
	client := status.Client{Token: w.secret(w.keys.Status()), HTTP: &http.Client{Transport: transport, Timeout: time.Second}}
	return s, client.Read(w.t.Context(), w.addr(name, statusPort), &s)
}

// await polls until check returns nil.
func (w *world) await(check func() error) {
	w.t.Helper()
	for began := time.Now(); ; time.Sleep(250 * time.Millisecond) {
		if err := check(); err == nil {
			return
		} else if time.Since(began) > patience {
			w.t.Fatalf("after %v: %v", patience, err)
		}
	}
}

// ask sends an operator's change, retrying until it is accepted, and returns the members. A nil change only reads them.
func (w *world) ask(change *linkpb.Nodes) (now operator.Nodes) {
	w.t.Helper()
	w.await(func() (err error) {
		now, err = w.operator.Nodes(w.t.Context(), change)
		return err
	})
	return now
}

// rest waits until the cluster is balanced: every running node is a member with its replicas, and every group has its preferred leader.
func (w *world) rest() (now operator.Nodes) {
	w.t.Helper()
	w.await(func() error {
		if now = w.ask(nil); now.Missing() != "" {
			return errors.New(now.Missing())
		}
		for _, name := range w.nodes {
			if node, member := now.Find(name); w.running[name] != nil && (!member || node.Unheard) {
				return fmt.Errorf("%s is not there", name)
			}
		}
		for _, s := range now.Shards {
			if s.Group != 0 && s.Leader != s.Replicas[0] && w.running[s.Replicas[0]] != nil {
				return fmt.Errorf("shard %d is led by %q", s.Group, s.Leader)
			}
		}
		return nil
	})
	return now
}

// play runs a swarm before, during and after faults. It fails if the audit is not clean, a player is still stalled, or a hand is
// unfinished.
func (w *world) play(faults func()) report.Summary {
	w.t.Helper()
	s, err := swarm.New(swarm.Config{
		Addr: w.front.addr, Dial: w.front.dialer(&w.front.moves), DB: w.database(), Players: w.players, Pace: w.pace, Hurry: true, Duration: time.Hour, Seed: w.rand.Uint64(),
		Acknowledged: w.rounds.note, LostTurn: w.turns.note, Logger: w.logger(chaos.Clients),
	})
	w.must(err)
	w.swarm = s
	ctx, cancel := context.WithCancel(w.t.Context())
	var summary report.Summary
	var playing sync.WaitGroup
	defer playing.Wait()
	defer cancel()
	playing.Go(func() { summary, err = s.Run(ctx) })
	moves := func() {
		w.t.Helper()
		before := s.Moves()
		w.await(func() error {
			if s.Moves() < before+players {
				return errors.New("nobody plays")
			}
			return nil
		})
	}
	moves()
	faults()
	w.net.Mend()
	moves()
	s.Stop()
	playing.Wait()
	w.must(err)
	if w.failsMoves { // the swarm does not repeat such a move, and demandTurns judges the lost turn
		summary.Audit.PromptsTimedOut = 0
	}
	if !summary.Audit.Clean() || summary.Outages.Open != 0 || summary.HandsUnfinished != 0 || summary.HandsFinished == 0 {
		w.t.Errorf("%+v; %d players stand still; %d hands are finished, %d are not", summary.Audit, summary.Outages.Open, summary.HandsFinished, summary.HandsUnfinished)
	}
	return summary
}

// Enough players for a table on most shards, at a pace at which a hand outlasts a fault.
const (
	players = 16
	pace    = 500 * time.Millisecond
)
