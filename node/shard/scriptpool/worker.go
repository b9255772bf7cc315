package scriptpool

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"teahouse/pkg/game/script"
)

const (
	startTimeout = 20 * time.Second       // limit for a new worker to describe its game
	exitGrace    = 500 * time.Millisecond // how long a worker may take to exit after a pipe has closed, before it is killed
)

// reason is why a worker ended, as the label of a metric.
type reason string

const (
	exited      reason = "exit"   // by itself
	killed      reason = "signal" // by an operator or the kernel
	timedOut    reason = "timeout"
	outOfMemory reason = "memory"
	violated    reason = "protocol"
)

// death is the error of a worker that has ended.
type death struct {
	reason reason
	cause  error
}

func (d *death) Error() string { return d.cause.Error() }
func (d *death) Unwrap() error { return d.cause }

// worker is one process, which leads a process group.
type worker struct {
	pid               int
	description       *script.Description
	release           uint64 // checksum of the script, for script.Position.Release; 0 = unknown
	requests, replies *os.File
	death             atomic.Pointer[death] // the first cause; set before done is closed
	done              chan struct{}         // closed once the group is killed and its output is logged
	tail              []string              // the last lines of output; readable once done is closed
	used              atomic.Bool           // it has been sent a request

	// Owned by the caller that has taken the worker from the pool.
	pipes  timedPipes
	in     *bufio.Reader // reads pipes
	out    []byte
	lastID uint64
}

// spawn starts a process. The caller must call stop.
func spawn(c Command, env []string, log *slog.Logger, dropped *atomic.Uint64) (_ *worker, err error) {
	var read, write [3]*os.File // the ends of three pipes: requests, replies and output
	defer func() {
		unused := []*os.File{read[0], write[1], write[2]} // the process has its own copies
		if err != nil {
			unused = append(unused, write[0], read[1], read[2])
		}
		for _, f := range unused {
			f.Close()
		}
	}()
	for i := range read {
		if read[i], write[i], err = os.Pipe(); err != nil {
			return nil, err
		}
	}
	cmd := exec.Command(c.Args[0], c.Args[1:]...)
	cmd.Env, cmd.Stdout, cmd.Stderr, cmd.ExtraFiles = env, write[2], write[2], []*os.File{read[0], write[1]}
	cmd.Dir = c.Dir
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		if filepath.Ext(c.Args[0]) != "" {
			err = fmt.Errorf(`%w; a script needs its interpreter, as in "node quiz.js"`, err)
		}
		return nil, err
	}
	w := &worker{pid: cmd.Process.Pid, requests: write[0], replies: read[1], done: make(chan struct{})}
	w.pipes = newTimedPipes(w.requests, w.replies)
	w.in = bufio.NewReaderSize(&w.pipes, 64<<10)
	release, err := tether(w.pid)
	if err != nil {
		log.Debug("game worker may outlive a killed node", "pid", w.pid, "error", err)
	}
	logged := make(chan []string, 1)
	go func() { logged <- logOutput(read[2], log.With("pid", w.pid), dropped) }()
	go func() {
		cmd.Wait()
		syscall.Kill(-w.pid, syscall.SIGKILL)
		release()
		w.death.CompareAndSwap(nil, deathOf(cmd.ProcessState))
		// A child that has left the group may still hold the other ends.
		w.requests.Close()
		w.replies.Close()
		read[2].SetReadDeadline(time.Now().Add(exitGrace))
		w.tail = <-logged
		read[2].Close()
		close(w.done)
	}()
	return w, nil
}

func deathOf(state *os.ProcessState) *death {
	d := &death{exited, fmt.Errorf("the worker exited (%v)", state)}
	if state == nil {
		return d
	}
	switch state.Sys().(syscall.WaitStatus).Signal() {
	case syscall.SIGKILL, syscall.SIGTERM, syscall.SIGINT, syscall.SIGHUP:
		d.reason = killed
	}
	return d
}

// kill ends the worker's process group, unless the worker has ended already.
func (w *worker) kill(why reason, cause error) {
	if w.death.CompareAndSwap(nil, &death{why, cause}) {
		syscall.Kill(-w.pid, syscall.SIGKILL)
		w.replies.Close() // a caller need not wait until a large process is torn down
	}
}

// stop asks the worker to exit, and kills it if it does not.
func (w *worker) stop() {
	w.requests.Close()
	w.awaitExit("the worker did not exit when asked")
	<-w.done
}

func (w *worker) awaitExit(otherwise string) {
	select {
	case <-w.done:
	case <-time.After(exitGrace):
		w.kill(violated, errors.New(otherwise))
	}
}

// fail ends the worker after an error on its pipes, and returns the first cause of its end.
func (w *worker) fail(err error, limit time.Duration) *death {
	if _, is := errors.AsType[violation](err); is {
		w.kill(violated, err)
	} else if errors.Is(err, os.ErrDeadlineExceeded) {
		w.kill(timedOut, fmt.Errorf("the worker did not answer within %v", limit))
	} else if w.death.Load() == nil {
		w.awaitExit("the worker closed file descriptor 3 or 4")
	}
	return w.death.Load()
}

// describe reads the worker's first line. On an error the worker has ended, and the error quotes its last output.
func (w *worker) describe(ctx context.Context) error {
	defer context.AfterFunc(ctx, func() { w.kill(killed, errors.New("the node is stopping")) })()
	w.pipes.allow(startTimeout)
	line, err := readLine(w.in)
	if err == nil {
		w.description, err = parseDescription(line)
	}
	if err == nil {
		return nil
	}
	d := w.fail(err, startTimeout)
	<-w.done
	hint := ""
	if len(w.tail) == 0 && (d.reason == exited || d.reason == timedOut) {
		hint = "; does the script call serve?"
	}
	return fmt.Errorf("the game did not start: %w%s%s", d, hint, indented(strings.Join(w.tail, "\n")))
}

// call exchanges one request. An error is an exception or a *death.
func (w *worker) call(r *script.Request, limit time.Duration) (*script.Reply, error) {
	w.used.Store(true)
	w.lastID++
	w.out = appendRequest(w.out[:0], w.lastID, r)
	w.pipes.allow(limit)
	if err := w.pipes.write(w.out); err != nil {
		return nil, w.fail(err, limit)
	}
	line, err := readLine(w.in)
	if err != nil {
		return nil, w.fail(err, limit)
	}
	reply, err := parseReply(line, w.lastID, w.description, r)
	if _, is := errors.AsType[violation](err); is {
		return nil, w.fail(err, limit)
	}
	return reply, err
}
