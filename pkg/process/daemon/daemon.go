// Package daemon runs MariaDB, MySQL, Consul or Redis as a child process, for tests and
// single-machine clusters.
//
//	db, err := daemon.StartMariaDB(ctx, dir) // errors.Is(err, daemon.ErrNotInstalled)
//	defer db.Stop()
//	err = db.CreateDatabase(ctx, "teahouse") // then db.DSN("teahouse")
//	db.Kill()
//	db, err = daemon.StartMariaDB(ctx, dir)  // the same data again
//
// The servers are not reachable from other machines, and nothing is installed or
// downloaded. They are not meant for production. Ports reserves addresses for such
// processes. Only deploy, bench and tests import this package.
package daemon

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// ErrNotInstalled means that the server's binary is missing. The wrapping error says
// how to install it.
var ErrNotInstalled = errors.New("not installed")

const (
	// readyEvery is the interval between readiness checks of a starting server.
	readyEvery = 20 * time.Millisecond
	// grace is how long a server may take to exit after SIGTERM.
	grace = 3 * time.Second
)

// Daemon is a running server. Its methods may be called from any goroutine.
type Daemon struct {
	process *os.Process
	done    chan struct{} // closed when the process has been waited for
}

// start runs cmd and waits until ready returns nil. The server's output is appended
// to the file log.
func start(ctx context.Context, cmd *exec.Cmd, log string, ready func(context.Context) error) (*Daemon, error) {
	out, err := os.OpenFile(log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer out.Close()
	cmd.Stdout, cmd.Stderr = out, out
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	d := &Daemon{process: cmd.Process, done: make(chan struct{})}
	go func() { // ends with the process
		defer close(d.done)
		cmd.Wait()
	}()
	name := filepath.Base(cmd.Path)
	tick := time.NewTicker(readyEvery)
	defer tick.Stop()
	for {
		if err = ready(ctx); err == nil {
			return d, nil
		}
		select {
		case <-d.done:
			return nil, fmt.Errorf("daemon: %s ended before it served: %s", name, lastLine(log))
		case <-ctx.Done():
			d.Kill()
			return nil, fmt.Errorf("daemon: %s does not serve (%w): %w", name, err, ctx.Err())
		case <-tick.C:
		}
	}
}

// Done is closed when the server has exited, for any reason.
func (d *Daemon) Done() <-chan struct{} { return d.done }

// Signal sends a signal, such as SIGSTOP. It fails if the server has exited.
func (d *Daemon) Signal(s syscall.Signal) error { return d.process.Signal(s) }

// Kill sends SIGKILL and waits for the server to exit.
func (d *Daemon) Kill() {
	d.process.Kill()
	<-d.done
}

// Stop sends SIGTERM, kills the server after a grace period, and waits for it to exit.
func (d *Daemon) Stop() {
	d.process.Signal(syscall.SIGTERM)
	timer := time.NewTimer(grace)
	defer timer.Stop()
	select {
	case <-d.done:
	case <-timer.C:
		d.Kill()
	}
}

func lastLine(file string) string {
	text, err := os.ReadFile(file)
	if err != nil {
		return err.Error()
	}
	lines := strings.Split(strings.TrimSpace(string(text)), "\n")
	return lines[len(lines)-1]
}
