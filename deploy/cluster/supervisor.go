package cluster

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/invocation"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store/redisstore"
	"teahouse/registry/consul"
)

// stopGrace is how long a child may take to exit before it is killed.
const stopGrace = 5 * time.Second

// respawnPause is the pause before a respawn, so that a child that cannot start is not started in a tight
// loop.
const respawnPause = time.Second

// endsWithin is how long awaitEnd waits for a child that was told to end. It is longer than a child can
// take by itself, see roleSpec.serve.
const endsWithin = MaxDrain + 2*stopGrace

var (
	// ErrUnknownProcess says that no child has this name.
	ErrUnknownProcess = errors.New("no such process")
	// ErrRunning says that a process to be started runs already.
	ErrRunning = errors.New("is already running")
	// ErrNotRunning says that a process to be signalled does not run.
	ErrNotRunning = errors.New("is not running")
)

// Supervisor owns the processes of one cluster.
type Supervisor struct {
	cfg        Config
	data       string
	removeData func() error // nil unless data is temporary
	listen     string       // the clients' address in use
	moved      bool         // listen is not Config.Listen, which was busy
	tls        string       // directory with the gateways' certificate for clients; "" = none
	// services is the prefix of the cluster's names in the registry.
	services    string
	statusToken string
	control     *control
	lock        *os.File // shared lock on the data directory, which every child takes too; see reap
	ports       daemon.Ports
	stop        context.CancelFunc
	resizing    chan struct{} // a lock, which each step of the autoscaler holds, and a client that pauses it

	redis redisstore.Config // URL and PasswordFile for the nodes

	mu       sync.Mutex
	children []*child // in starting order
	nodes    roster
	registry string // the registry's address, as new children get it
	ended    bool
	ending   chan struct{}  // closed when ended is set
	watchers sync.WaitGroup // one per started process

	lastNotice string
	noticedAt  time.Time
}

// New prepares the data directory and chooses the clients' address; it starts no process yet.
func New(cfg Config) (*Supervisor, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	if old, err := ReadState(cfg.State); err == nil {
		if old.supervised() {
			return nil, fmt.Errorf("a cluster is already running (pid %d, %s); stop it with: %s stop%s",
				old.Supervisor, cfg.State, invocation.Local(), stateFlag(cfg.State))
		}
		// The old cluster's processes are ending. Wait, because one of them still has the clients'
		// address, and the reaper would remove the new state file in place of the old one.
		awaitFolder(old.Data, 2*stopGrace)
	}
	s := &Supervisor{cfg: cfg, data: cfg.Data, registry: cfg.Registry, ending: make(chan struct{}), resizing: make(chan struct{}, 1)}
	if s.data == "" {
		s.data, s.removeData, err = durable.TempDir("data")
		if err != nil {
			return nil, err
		}
	}
	if err := s.prepare(); err != nil {
		s.release()
		return nil, err
	}
	return s, nil
}

func (s *Supervisor) prepare() error {
	var err error
	if s.data, err = filepath.Abs(s.data); err != nil {
		return err
	}
	if err := keyfile.Folder(s.data); err != nil {
		return fmt.Errorf("data directory: %w", err)
	}
	if err := os.MkdirAll(filepath.Join(s.data, "logs"), 0o700); err != nil {
		return err
	}
	if s.lock, err = takeFolder(s.data, 2*stopGrace); err != nil {
		return err
	}
	if err := s.checkDatabase(); err != nil {
		return err
	}
	os.Remove(filepath.Join(s.data, programFile)) // left by a previous supervisor
	if s.nodes, err = readRoster(s.data, s.cfg.Nodes); err != nil {
		return err
	}
	id, err := s.prepareKeys()
	if err != nil {
		return err
	}
	if s.statusToken, err = statusToken(s.data); err != nil {
		return err
	}
	s.services = consul.ClusterName(id)
	if s.cfg.Hosts != nil {
		s.listen = s.gatewayAddresses()
	} else if s.listen, s.moved, err = s.keepAddress(s.cfg.Listen); err != nil {
		return err
	}
	if err := s.prepareTLS(); err != nil {
		return err
	}
	if err := s.prepareRedis(); err != nil {
		return err
	}
	specs, err := s.specs()
	if err != nil {
		return err
	}
	for _, spec := range specs {
		s.children = append(s.children, &child{name: spec.Name, role: spec.Role, spec: spec})
	}
	s.control, err = newControl(s)
	return err
}

// Run starts everything and returns when ctx ends or a client stops the cluster. Then all processes have
// ended, and all temporary files are removed.
func (s *Supervisor) Run(ctx context.Context) error {
	ctx, s.stop = context.WithCancel(ctx)
	defer s.stop()
	reaper, err := s.startReaper()
	if err == nil {
		defer reaper.run.stop(stopGrace) // stop it last, in case the supervisor is killed during shutdown
	}
	defer s.end()
	if err != nil {
		return err
	}
	go s.control.serve() // ends with control.close in end
	err = s.startAll(ctx)
	if err == nil {
		err = s.control.awaitHealthy(ctx)
	}
	if err == nil {
		err = s.keepRoster()
	}
	if ctx.Err() != nil {
		return nil // stopped while it was starting
	}
	if err != nil {
		return err
	}
	s.explain()
	if s.cfg.Autoscale != (Range{}) {
		s.autoscale(ctx)
	}
	<-ctx.Done()
	return nil
}

// startAll starts the children that are down: database, registry and Redis first, because the others need them,
// then the nodes together, because they wait for each other, then the gateways.
func (s *Supervisor) startAll(ctx context.Context) error {
	for _, role := range []string{roleDatabase, roleRegistry, roleRedis, roleNode, roleGateway} {
		if err := s.startRole(ctx, role); err != nil {
			return err
		}
	}
	return nil
}

// startRole starts all children of a role. It gives up at the first failure, because the others may be
// waiting for the one that has failed.
func (s *Supervisor) startRole(ctx context.Context, role string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var wg sync.WaitGroup
	defer wg.Wait()
	defer cancel()
	children := s.ofRole(role)
	started := make(chan error, len(children))
	for _, c := range children {
		wg.Go(func() { _, err := s.ensureServing(ctx, c); started <- err })
	}
	for range children {
		if err := <-started; err != nil && !errors.Is(err, errLeft) { // a node that has left the cluster is not a failure
			return err
		}
	}
	return nil
}

// ofRole returns the children of a role, as of now.
func (s *Supervisor) ofRole(role string) []*child {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.children), func(c *child) bool { return c.role != role })
}

// ensureServing waits until c serves, and launches it if it is down. If it is ending, it waits for the end
// first; if it is starting already, it only waits. already reports that c was serving before.
func (s *Supervisor) ensureServing(ctx context.Context, c *child) (already bool, err error) {
	for already = true; ; already = false {
		s.mu.Lock()
		r, condition := c.run, c.condition()
		if condition == down {
			err := s.launchLocked(c)
			r = c.run
			if err != nil {
				s.mu.Unlock()
				return false, err
			}
		}
		s.mu.Unlock()
		switch condition {
		case serving:
			return already, nil
		case ending:
			if err := r.awaitEnd(ctx, c.name); err != nil {
				return false, err
			}
			continue
		}
		if err := r.awaitReady(ctx); err != nil {
			return false, fmt.Errorf("%s is not ready (%w); %s", c.name, err, s.notServing())
		}
		return false, r.err
	}
}

// notServing names the first child that runs but does not serve, with the last line of its log.
func (s *Supervisor) notServing() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.children {
		if c.condition() == starting {
			return c.name + ": " + lastLine(filepath.Join(s.data, "logs", c.name+".log"))
		}
	}
	return "all processes are serving"
}

// setAddressesLocked records where a child serves, and sets the registry's address in the specs of all
// children; s.mu is held.
func (s *Supervisor) setAddressesLocked(c *child, addresses map[string]string) {
	c.addresses = addresses
	if c.role == roleRegistry {
		s.registry = addresses["registry"]
		for _, other := range s.children { // including its own spec, so that a restarted registry has the same address
			other.spec.Registry = s.registry
		}
	}
	s.writeStateLocked()
}

// launchLocked starts c, which is down, and watches it until it has ended; s.mu is
// held.
func (s *Supervisor) launchLocked(c *child) error {
	if s.ended {
		return fmt.Errorf("cannot start %s: the cluster is shutting down", c.name)
	}
	if !slices.Contains(s.children, c) {
		return fmt.Errorf("%s: %w", c.name, errLeft)
	}
	if err := c.launch(s.cfg.Executable, s.logs(), s.start(c.name), s.notice); err != nil {
		return fmt.Errorf("%s: %w", c.name, err)
	}
	r := c.run
	s.watchers.Go(func() {
		<-r.reported // always closed in the end, because the process's exit closes its standard output
		s.mu.Lock()
		if r.err == nil && c.run == r {
			s.setAddressesLocked(c, r.addresses)
		}
		close(r.ready)
		s.mu.Unlock()
		for running := true; running; {
			select {
			case <-r.followed:
				s.mu.Lock()
				s.writeStateLocked()
				s.mu.Unlock()
			case <-r.exited:
				running = false
			}
		}
		s.exited(c, r)
	})
	s.writeStateLocked()
	return nil
}

// notice prints a node's message, unless another node has just sent the same.
func (s *Supervisor) notice(text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if text != s.lastNotice || time.Since(s.noticedAt) > 5*time.Second {
		s.lastNotice, s.noticedAt = text, time.Now()
		fmt.Fprintln(s.cfg.Output, s.runnable(text))
	}
}

func (s *Supervisor) logs() string { return filepath.Join(s.data, "logs") }

// exited records that a process has ended, and respawns its child if that is wanted.
func (s *Supervisor) exited(c *child, r *run) {
	s.mu.Lock()
	again := s.cfg.Respawn && r.endSignal == 0 && !s.ended && !r.left
	c.respawning = again
	close(r.gone)
	if r.left {
		fmt.Fprintf(s.cfg.Output, "%s %v\n", c.name, errLeft)
		s.forgetLocked(c)
	} else if !s.ended {
		s.writeStateLocked()
		switch {
		case r.err != nil && again: // without a respawn, the caller that started the child reports the error
			fmt.Fprintln(s.cfg.Output, r.err)
		case r.err == nil && r.endSignal == 0:
			fmt.Fprintf(s.cfg.Output, "%s exited (%v): %s\n", c.name, r.cmd.ProcessState, lastLine(filepath.Join(s.logs(), c.name+".log")))
		}
	}
	s.mu.Unlock()
	if !again {
		return
	}
	pause := time.NewTimer(respawnPause)
	defer pause.Stop()
	select {
	case <-pause.C:
	case <-s.ending:
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.ended || c.run != r || !c.respawning { // it was started or killed meanwhile
		return
	}
	c.respawning = false
	if err := s.launchLocked(c); err != nil {
		fmt.Fprintf(s.cfg.Output, "cannot restart %s: %v\n", c.name, err)
	}
}

// Start starts a child that has ended or is ending, and waits until it serves.
func (s *Supervisor) Start(ctx context.Context, name string) error {
	s.mu.Lock()
	c, err := s.findLocked(name)
	s.mu.Unlock()
	if err != nil {
		return err
	}
	already, err := s.ensureServing(ctx, c)
	if already {
		return fmt.Errorf("%s %w", name, ErrRunning)
	}
	return err
}

// Kill sends a signal to a child. Respawn does not restart a child that it ends.
func (s *Supervisor) Kill(name string, signal syscall.Signal) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.findLocked(name)
	if err != nil {
		return err
	}
	defer s.writeStateLocked()
	return c.signal(signal)
}

func (s *Supervisor) findLocked(name string) (*child, error) {
	i := slices.IndexFunc(s.children, func(c *child) bool { return c.name == name })
	if i < 0 {
		var names []string
		for _, c := range s.children {
			names = append(names, c.name)
		}
		return nil, fmt.Errorf("%s: %w; the processes are %s", name, ErrUnknownProcess, strings.Join(names, ", "))
	}
	return s.children[i], nil
}

// State returns the current content of the state file.
func (s *Supervisor) State() State {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.stateLocked()
}

func (s *Supervisor) stateLocked() State {
	state := State{
		Binary:  absolute(s.cfg.Executable),
		Address: s.listen, Control: s.control.address(), Token: s.control.token, StatusToken: s.statusToken,
		Supervisor: os.Getpid(), Database: s.dsn(), Data: s.data, Archive: s.cfg.Archive, Sync: s.cfg.Sync, Services: s.services, Insecure: s.cfg.InsecurePeers,
		Authority: s.authority(), Autoscale: s.cfg.Autoscale, Games: s.cfg.Scripts.Commands,
	}
	if state.Games != nil {
		state.Dir, _ = os.Getwd() // without it, a load test tries its own directory
	}
	for _, c := range s.children {
		state.Processes = append(state.Processes, Process{
			Name: c.name, Role: c.role, PID: c.pid(), Ending: c.condition() == ending, Stopped: c.stopped(), Addresses: c.addresses,
		})
	}
	return state
}

func (s *Supervisor) writeStateLocked() {
	if err := s.stateLocked().write(s.cfg.State); err != nil {
		fmt.Fprintf(s.cfg.Output, "state file: %v\n", err)
	}
}

// end stops the children, gateways first, and removes what New has made.
func (s *Supervisor) end() {
	s.mu.Lock()
	s.ended = true
	close(s.ending)
	children := slices.Clone(s.children)
	var runs []*run // by child; they are final, because nothing is launched after ended is set
	for _, c := range children {
		runs = append(runs, c.run)
	}
	s.mu.Unlock()
	for _, role := range []string{roleGateway, roleNode, roleRedis, roleRegistry, roleDatabase} {
		var wg sync.WaitGroup
		for i, c := range children {
			if r := runs[i]; c.role == role && r != nil {
				wg.Go(func() { r.stop(stopGrace) })
			}
		}
		wg.Wait()
	}
	s.watchers.Wait()
	s.control.close()
	s.release()
	os.Remove(s.cfg.State) // last, because Client.Stop takes its absence as the end of everything
}

// release frees the reserved ports and the data directory's lock, and removes a temporary directory.
func (s *Supervisor) release() {
	s.ports.Close()
	if s.lock != nil {
		s.lock.Close()
	}
	if s.removeData != nil {
		s.removeData()
	}
}

// keepAddress reserves addr or, if it is busy, a free port of the same host. Gateways bind it each time they start.
func (s *Supervisor) keepAddress(addr string) (kept string, moved bool, err error) {
	host, port, err := net.SplitHostPort(addr)
	if err == nil && port != "0" {
		kept, err = s.ports.Keep(addr)
		moved = errors.Is(err, syscall.EADDRINUSE)
	}
	if moved || port == "0" {
		kept, err = s.ports.Free(host)
	}
	if err != nil {
		return "", false, fmt.Errorf("client address %s: %w", addr, err)
	}
	return kept, moved, nil
}
