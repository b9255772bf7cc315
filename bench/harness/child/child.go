// Package child runs child processes and ensures that none outlives this process:
//
//	p, err := child.Start(child.Program{Name: "nginx", Args: args, Log: file})
//	defer p.Stop()
//
// Only bench imports it.
package child

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"time"
)

// Program says what to run.
type Program struct {
	Name string
	Args []string
	Dir  string // working directory; "" = this process's
	Log  string // file for stdout and stderr
	// Polite marks a program that stops its own children on SIGTERM.
	Polite bool
}

// Process is a program that runs, or has run.
type Process struct {
	program Program
	cmd     *exec.Cmd
	ended   chan struct{} // closed when it has been waited for
	err     error         // result of Wait; valid once ended is closed
}

// grace is how long a Polite process may take to exit after SIGTERM.
const grace = 20 * time.Second

// Start runs a program in its own process group, so that Ctrl-C in the terminal reaches only this
// process, which then stops its children gracefully.
func Start(program Program) (*Process, error) {
	p := &Process{program: program, ended: make(chan struct{})}
	out, err := os.OpenFile(program.Log, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	defer out.Close()
	p.cmd = exec.Command(program.Name, program.Args...)
	p.cmd.Dir, p.cmd.Stdout, p.cmd.Stderr = program.Dir, out, out
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	dieWithParent(p.cmd.SysProcAttr, program.Polite)
	started := make(chan error)
	go func() { // ends with the process
		// Pdeathsig fires when the starting thread exits, so keep that thread alive as long as the child.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		err := p.cmd.Start()
		started <- err
		if err == nil {
			p.err = p.cmd.Wait()
			close(p.ended)
		}
	}()
	return p, <-started
}

// Group returns the process id, which is also the id of its process group.
func (p *Process) Group() int { return p.cmd.Process.Pid }

// Ended is closed when the process has ended.
func (p *Process) Ended() <-chan struct{} { return p.ended }

// Failure returns the error of an exited process with its last output, or nil if it succeeded.
func (p *Process) Failure() error {
	if p.err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w%s", filepath.Base(p.program.Name), p.err, p.LastWords())
}

// Stop kills the process group. A Polite process first gets SIGTERM and a grace period.
func (p *Process) Stop() error {
	if p.program.Polite {
		p.cmd.Process.Signal(syscall.SIGTERM)
		timer := time.NewTimer(grace)
		defer timer.Stop()
		select {
		case <-p.ended:
			return p.Failure()
		case <-timer.C:
		}
	}
	syscall.Kill(-p.cmd.Process.Pid, syscall.SIGKILL)
	<-p.ended
	if p.program.Polite {
		return errors.New(filepath.Base(p.program.Name) + " did not exit and was killed" + p.LastWords())
	}
	return nil
}

const (
	lastLines = 12
	lastBytes = 4096
)

// LastWords returns the last lines of output, formatted for appending to an error message.
func (p *Process) LastWords() string {
	f, err := os.Open(p.program.Log)
	if err != nil {
		return ""
	}
	defer f.Close()
	if info, err := f.Stat(); err == nil && info.Size() > lastBytes {
		f.Seek(-lastBytes, 2)
	}
	text := make([]byte, lastBytes)
	n, _ := f.Read(text)
	lines := strings.Split(strings.TrimSpace(string(text[:n])), "\n")
	if len(lines) == 1 && lines[0] == "" {
		return ""
	}
	lines = lines[max(0, len(lines)-lastLines):]
	return "\n  " + strings.Join(lines, "\n  ")
}
