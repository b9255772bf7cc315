package scriptpool

import (
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"time"
)

// Process is one worker outside a pool. It suits a caller with a protocol of its own, whose workers keep state and so cannot be
// replaced. Only Close may be called while another method runs.
type Process struct {
	w     *worker
	limit time.Duration
}

// StartProcess starts a worker with this process's whole environment. The caller must call Close.
func StartProcess(c Command, log *slog.Logger) (*Process, error) {
	w, err := spawn(c, slices.Concat(os.Environ(), c.Env, []string{"TEAHOUSE_WORKER=1"}), log, new(atomic.Uint64))
	if err != nil {
		return nil, err
	}
	return &Process{w: w}, nil
}

// PID returns the id of the process and of its group.
func (p *Process) PID() int { return p.w.pid }

// Send writes a request, which may be empty, and starts the time limit for the calls of Receive that follow.
func (p *Process) Send(request []byte, limit time.Duration) error {
	p.limit = limit
	p.w.pipes.allow(limit)
	if len(request) == 0 {
		return nil
	}
	return p.explain(p.w.pipes.write(request))
}

// Receive returns a line that is valid until the next call.
func (p *Process) Receive() ([]byte, error) {
	line, err := readLine(p.w.in)
	return line, p.explain(err)
}

// explain ends the worker after an error, and returns the cause with the worker's last output.
func (p *Process) explain(err error) error {
	if err == nil {
		return nil
	}
	cause := p.w.fail(err, p.limit)
	<-p.w.done
	return fmt.Errorf("%w%s", cause, indented(strings.Join(p.w.tail, "\n")))
}

// Close returns when the worker has ended.
func (p *Process) Close() { p.w.stop() }

// Indented makes a script's text safe for a terminal, and starts each of its lines on a new, indented one.
func Indented(text string) string { return indented(text) }
