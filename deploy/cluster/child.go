package cluster

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// readyTimeout is how long a child may take until it reports that it serves. It is long because a machine
// with cold caches opens databases slowly, and a node reads all its matches first. A child that reports a schema migration gets this time again.
const readyTimeout = 3 * time.Minute

// child is one named process of the cluster, whether it runs or not. The supervisor's mu guards all of
// it.
type child struct {
	name string
	role string
	spec roleSpec

	run        *run // the newest process; nil before the first start
	addresses  map[string]string
	respawning bool // it exited unexpectedly, and Respawn is about to restart it
	releasing  bool // it is being drained; see Supervisor.Release
}

// condition is a child's lifecycle state. Only a child that is down can be started: one that is ending must
// exit first, and one that is starting must not be started again.
type condition int

const (
	down condition = iota
	starting
	serving
	ending
)

func (c *child) condition() condition {
	switch r := c.run; {
	case r == nil || closed(r.gone):
		return down
	case r.endSignal != 0 || r.dead():
		return ending
	case !closed(r.ready):
		return starting
	case r.err != nil: // it has reported an error instead of serving, and is about to exit
		return ending
	}
	return serving
}

// pid returns the process id, 0 if the child is down.
func (c *child) pid() int {
	if c.condition() == down {
		return 0
	}
	return c.run.pid()
}

// stopped reports whether the child is down after a graceful shutdown, rather than a crash or a kill.
func (c *child) stopped() bool {
	r := c.run
	if r == nil || c.condition() != down || r.err != nil {
		return false
	}
	if r.pid() != r.cmd.Process.Pid { // the successor of a hot restart is not the supervisor's child, so its exit status is unknown
		return r.endSignal == syscall.SIGTERM || r.endSignal == syscall.SIGINT
	}
	return r.cmd.ProcessState.Success()
}

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// run is one process of a child, from its start to its end.
type run struct {
	cmd      *exec.Cmd
	notice   func(string)  // receives the child's messages for the author of a scripted game
	stdin    io.Closer     // closing it makes the process exit
	reported chan struct{} // closed once it has reported its addresses or an error, or has exited
	ready    chan struct{} // closed once the supervisor has recorded the report
	exited   chan struct{} // closed once the process has ended and was waited for
	gone     chan struct{} // closed once the supervisor has recorded the exit

	// May be read once reported is closed.
	addresses map[string]string
	err       error // why the process failed to start

	left bool // the node has left the cluster; may be read once exited is closed

	migrating atomic.Int64 // how often it has reported a migration

	followed chan struct{} // receives a value after a hot restart has replaced the process

	endSignal syscall.Signal // the signal sent to stop it, 0 = none; guarded by the supervisor's mu

	mu     sync.Mutex
	next   int  // PID of its hot-restart successor, which shares its process group and standard output; 0 = none
	waited bool // the process was waited for; from then on its id may belong to another process
}

// readiness is one line of a child's output: its addresses, or why it failed to start. A node may also report that it has
// left the cluster permanently, and a gateway that a hot restart has replaced it.
type readiness struct {
	Addresses map[string]string `json:"addresses,omitempty"`
	Error     string            `json:"error,omitempty"`
	Left      bool              `json:"left,omitempty"`
	PID       int               `json:"pid,omitempty"` // of the successor after a hot restart
	// Migrating says only that the child runs a schema migration or waits for one; its report is still to come.
	Migrating bool `json:"migrating,omitempty"`
	// Games is the answer of a probe: the version of each game.
	Games map[string]uint32 `json:"games,omitempty"`
	// MaxLevel is a probe's highest cluster level. Release 0.9.0 reports none.
	MaxLevel uint32 `json:"max_level,omitempty"`
	// Notice is a message for the author of a scripted game. It may come at any time.
	Notice string `json:"notice,omitempty"`
}

// errLeft says that a node is no longer one of the cluster's.
var errLeft = errors.New("has left the cluster")

// launch starts the child's process through start, without waiting for it to be ready.
func (c *child) launch(executable, logDir string, start func(*exec.Cmd) error, notice func(string)) error {
	log, err := os.OpenFile(filepath.Join(logDir, c.name+".log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := exec.Command(executable, RoleArgument)
	cmd.Stderr = log
	// In its own process group, the child does not get the terminal's Ctrl-C; the supervisor shuts
	// it down gracefully. Servers that the child starts join the group and get the same signals.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	if err := start(cmd); err != nil {
		return err
	}
	r := &run{cmd: cmd, notice: notice, stdin: stdin, reported: make(chan struct{}), ready: make(chan struct{}), exited: make(chan struct{}), gone: make(chan struct{}), followed: make(chan struct{}, 1)}
	c.spec.Admin = c.addresses["admin"]
	c.run, c.addresses, c.respawning = r, nil, false
	if err := json.NewEncoder(stdin).Encode(c.spec); err != nil {
		r.signal(syscall.SIGKILL)
	}
	name := c.name
	go func() { // exits with the process
		defer close(r.exited)
		said := bufio.NewReader(stdout)
		r.addresses, r.err = r.readReadiness(name, said, log.Name())
		close(r.reported)
		r.left = errors.Is(r.err, errLeft)
		for line, err := said.ReadBytes('\n'); err == nil; line, err = said.ReadBytes('\n') {
			var later readiness
			if json.Unmarshal(line, &later) != nil {
				continue
			}
			r.left = r.left || later.Left
			if later.Notice != "" {
				r.notice(later.Notice)
			}
			if later.PID != 0 {
				r.follow(later.PID)
			}
		}
		r.signal(syscall.SIGKILL) // kill any subprocesses that it left behind
		r.wait()
	}()
	return nil
}

// readReadiness reads the child's output until it reports its addresses or a failure.
func (r *run) readReadiness(name string, stdout *bufio.Reader, log string) (addresses map[string]string, err error) {
	var said readiness
	for {
		var line []byte
		if line, err = stdout.ReadBytes('\n'); err == nil {
			said = readiness{}
			err = json.Unmarshal(line, &said)
		}
		if err == nil && said.Notice != "" {
			r.notice(said.Notice)
			continue
		}
		if err != nil || !said.Migrating {
			break
		}
		r.migrating.Add(1)
	}
	switch {
	case errors.Is(err, io.EOF):
		return nil, fmt.Errorf("%s exited before it was ready: %s", name, lastLine(log))
	case err != nil:
		return nil, fmt.Errorf("%s: %w", name, err)
	case said.Error != "":
		return nil, fmt.Errorf("%s: %s", name, said.Error)
	case said.Left:
		return nil, fmt.Errorf("%s %w", name, errLeft)
	}
	return said.Addresses, nil
}

// awaitReady waits until the supervisor has recorded that the process serves or has failed. It gives up after a period of readyTimeout
// in which the process has reported no schema migration.
func (r *run) awaitReady(ctx context.Context) error {
	for {
		reports := r.migrating.Load()
		select {
		case <-r.ready:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(readyTimeout):
			if r.migrating.Load() == reports {
				return context.DeadlineExceeded
			}
		}
	}
}

// lastLine returns the last line of a log file: usually why the process has ended, or what it waits for.
func lastLine(file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		return err.Error()
	}
	if len(text) == 0 {
		return "its log is empty (or is in --log-file)"
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	return lines[len(lines)-1]
}

// signal signals the process and its subprocesses. The error is os.ErrProcessDone if all have exited.
func (r *run) signal(signal syscall.Signal) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waited {
		return os.ErrProcessDone
	}
	to := -r.cmd.Process.Pid
	if signal == syscall.SIGUSR2 { // not the whole group: a successor that has just started has no handler for it yet
		to = r.pidLocked()
	}
	err := syscall.Kill(to, signal)
	if errors.Is(err, syscall.ESRCH) {
		return os.ErrProcessDone
	}
	if err == nil && signal == syscall.SIGSTOP {
		awaitPaused(-to)
	}
	return err
}

// follow records the successor's PID after a hot restart.
func (r *run) follow(pid int) {
	r.mu.Lock()
	r.next = pid
	r.mu.Unlock()
	select {
	case r.followed <- struct{}{}:
	default:
	}
}

func (r *run) pid() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.pidLocked()
}

func (r *run) pidLocked() int {
	if r.next != 0 {
		return r.next
	}
	return r.cmd.Process.Pid
}

// dead reports whether the process has died. A successor's death is detected only when its standard output closes.
func (r *run) dead() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.waited || r.next == 0 && dead(r.cmd.Process.Pid)
}

func (r *run) wait() {
	awaitDeath(r.cmd.Process.Pid)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.waited = true
	r.cmd.Wait()
}

// signal signals a running child and records whether the signal stops it; the supervisor's mu is held. After
// SIGKILL the child counts as not running.
func (c *child) signal(signal syscall.Signal) error {
	isDown := c.condition() == down
	if isDown && !(c.respawning && ends(signal)) || !isDown && c.run.endSignal == syscall.SIGKILL {
		return fmt.Errorf("%s %w", c.name, ErrNotRunning)
	}
	if isDown { // killed while waiting for its respawn
		c.respawning = false
		return nil
	}
	err := c.run.signal(signal)
	switch {
	case ends(signal) && (err == nil || errors.Is(err, os.ErrProcessDone)):
		// Record the signal even if the process has just exited by itself: the caller wants it to stay down, and endSignal
		// prevents a respawn.
		c.run.endSignal = signal
		return nil
	case errors.Is(err, os.ErrProcessDone):
		return fmt.Errorf("%s %w", c.name, ErrNotRunning)
	case err != nil:
		return fmt.Errorf("%s: %w", c.name, err)
	}
	return nil
}

// awaitEnd waits up to endsWithin for a stopping process to exit.
func (r *run) awaitEnd(ctx context.Context, name string) error {
	ctx, cancel := context.WithTimeout(ctx, endsWithin)
	defer cancel()
	select {
	case <-r.gone:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("%s did not exit when asked, and may be paused or waiting until the cluster can spare it: it %w (%w)", name, ErrRunning, ctx.Err())
	}
}

// ends reports whether a signal tells a process to exit.
func ends(signal syscall.Signal) bool {
	switch signal {
	case syscall.SIGKILL, syscall.SIGTERM, syscall.SIGINT, syscall.SIGQUIT, syscall.SIGABRT:
		return true
	}
	return false
}

// stop closes the process's standard input to make it exit, and kills it after grace.
func (r *run) stop(grace time.Duration) {
	r.stdin.Close()
	timer := time.NewTimer(grace)
	defer timer.Stop()
	select {
	case <-r.exited:
	case <-timer.C:
		r.signal(syscall.SIGKILL)
		<-r.exited
	}
}
