package edge

import (
	"context"
	"errors"
	"fmt"
	"net/netip"
	"os"
	"sync"
	"syscall"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/edge/handover"
	"teahouse/gateway/edge/handover/handoverpb"
	"teahouse/gateway/front"
	"teahouse/gateway/session"
	"teahouse/pkg/process/status"
)

// Names of the listening sockets.
const (
	forClients   = "client"
	forStatus    = "status"
	forOperators = "admin"
)

const (
	// readyWithin is how long a new process may take to become ready.
	readyWithin = 30 * time.Second
	// passWithin limits one pass of handing clients over. A client that always has a call in flight must reconnect instead.
	passWithin = 15 * time.Second
	// atOnce is how many clients are in transit at a time. It is small, because neither process serves them meanwhile.
	atOnce = handover.MaxGroup
)

// pages runs the status endpoint, the admin API and the dashboard.
type pages struct {
	e       *Edge
	ctx     context.Context
	cancel  context.CancelFunc
	failed  chan<- error
	serving sync.WaitGroup
}

func (e *Edge) newPages(ctx context.Context, failed chan<- error) *pages {
	p := &pages{e: e, failed: failed}
	p.ctx, p.cancel = context.WithCancel(ctx)
	return p
}

func (p *pages) open() {
	serve := func(f func(context.Context) error) {
		p.serving.Go(func() {
			if err := f(p.ctx); err != nil {
				p.failed <- err
			}
		})
	}
	if page := p.e.page; page != nil {
		serve(func(ctx context.Context) error {
			return page.Serve(ctx, status.Source{Status: p.e.status, Missing: p.e.missing, Probes: p.e.probes()})
		})
	}
	if p.e.ops != nil {
		serve(p.e.board.Run)
		serve(p.e.ops.Run)
	}
}

func (p *pages) close() {
	p.cancel()
	p.serving.Wait()
}

// listeners returns all listening sockets of this process, by name.
func (e *Edge) listeners() map[string]handover.Listener {
	all := map[string]handover.Listener{forClients: {Listener: e.ln, Asked: e.asksFor}}
	if e.page != nil {
		all[forStatus] = handover.Listener{Listener: e.page.Listener(), Asked: e.cfg.Status.Listen}
	}
	if e.ops != nil {
		all[forOperators] = handover.Listener{Listener: e.ops.Listener(), Asked: e.cfg.Admin.Listen}
	}
	return all
}

func (e *Edge) addresses() map[string]string {
	all := make(map[string]string)
	for name, ln := range e.listeners() {
		all[name] = ln.Addr().String()
	}
	return all
}

// restarts performs a hot restart on each request, until one succeeds, and sends the new process to done. After a failed
// restart this process keeps serving, unless its listener is already closed. done is closed on return.
func (e *Edge) restarts(ctx context.Context, done chan<- *handover.Next, failed chan<- error) {
	defer close(done)
	alone := make(chan struct{})
	if e.cfg.Before == nil {
		close(alone)
	} else {
		go func() { // ends when the previous process exits
			history := e.cfg.Before.History()
			e.cfg.Before.Wait()
			close(alone)
			e.access.Import(history.GetDisconnects(), history.GetUnreported())
		}()
	}
	for {
		answer := make(chan<- outcome, 1) // buffered, because nothing reads the outcome of a request from Config.Restart
		select {
		case <-ctx.Done():
			return
		case <-e.cfg.Restart:
		case answer = <-e.asked:
		}
		if !closed(alone) {
			err := errors.New("the previous process is still draining its clients")
			answer <- outcome{err: err}
			e.notifyFailedRestart(err)
			e.cfg.Logger.Error("no restart: retry when the previous process has exited", "err", err)
			continue
		}
		began := time.Now()
		e.cfg.Notify("RELOADING=1")
		next, err := e.restart(ctx)
		if err != nil {
			answer <- outcome{err: err}
			if ctx.Err() != nil {
				return
			}
		} else {
			answer <- outcome{pid: next.PID()}
			e.cfg.Logger.Info("another process has taken over", "pid", next.PID(), "took", time.Since(began), "clients stay", e.hub.Len())
			done <- next
			return
		}
		e.notifyFailedRestart(err)
		e.cfg.Logger.Error("no restart: the hot restart failed and this process continues to serve", "err", err)
		if errors.Is(err, errClosed) {
			failed <- err
			return
		}
	}
}

// notifyFailedRestart reports to systemd that this process continues to serve. The unit's ExecReload waits for the status to change,
// so the time makes each report differ from the last.
func (e *Edge) notifyFailedRestart(err error) {
	e.cfg.Notify(fmt.Sprintf("READY=1\nSTATUS=the reload at %s failed: %q", time.Now().Format("2006-01-02 15:04:05.000"), err))
}

// outcome is the result of a hot restart.
type outcome struct {
	pid int
	err error
}

// restartNow asks for a restart, and waits for it.
func (e *Edge) restartNow(ctx context.Context) (pid int, err error) {
	answer := make(chan outcome, 1)
	select {
	case e.asked <- answer:
	default:
		return 0, errors.New("a restart is already in progress, or the gateway has just started: retry in a moment")
	}
	select {
	case o := <-answer:
		return o.pid, o.err
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

// errClosed means that the new process failed after this one had closed its listener.
var errClosed = errors.New("edge: the listener is closed and the new process has failed")

// errEnding means that shutdown began during a hot restart, when the new process already had clients. The new process must then
// shut down gracefully too.
var errEnding = errors.New("edge: the gateway is shutting down")

func (e *Edge) restart(ctx context.Context) (_ *handover.Next, err error) {
	if err := e.checkSurvivable(); err != nil {
		return nil, err
	}
	begin := &handoverpb.Begin{Run: e.cfg.Transport.Run(), Setup: e.cfg.Setup, Maintenance: e.hub.Maintenance()}
	begin.Reached, _ = coverage(e.up.Routes())
	next, err := handover.Start(handover.Config{
		Begin: begin, Listeners: e.listeners(), Program: e.cfg.Program(), Args: e.cfg.Args,
	})
	if err != nil {
		return nil, err
	}
	defer func() {
		switch {
		case errors.Is(err, errEnding):
			next.End()
		case err != nil:
			next.Kill()
		}
	}()
	e.cfg.Step("old started")
	within, cancel := context.WithTimeout(ctx, readyWithin)
	defer cancel()
	ready, err := next.Ready(within)
	if err != nil {
		return nil, err
	}
	e.cfg.Step("old ready")
	if err := next.Open(); err != nil {
		return nil, err
	}
	e.cfg.Step("old open")
	passes := ready.Image >= session.ImageVersion // if the new process cannot read this session format, all clients must reconnect
	if passes {
		if err := e.passAll(ctx, next); err != nil {
			return nil, err
		}
	}
	e.ln.Close()
	e.cfg.Step("old closed")
	if passes { // a second pass hands over the clients that connected during the first
		if err := e.passAll(ctx, next); err != nil {
			return nil, errors.Join(errClosed, err)
		}
	}
	if ctx.Err() != nil {
		return nil, errEnding
	}
	return next, nil
}

// passAll hands over every client that can be handed over.
func (e *Edge) passAll(ctx context.Context, next *handover.Next) (err error) {
	ctx, cancel := context.WithTimeout(ctx, passWithin)
	defer cancel()
	leavers := e.hub.Leavers()
	for {
		group := leavers.Next(ctx, atOnce)
		if len(group) == 0 {
			break
		}
		if err = e.pass(next, group); err != nil {
			break
		}
	}
	for _, d := range leavers.Stop() {
		if err == nil {
			err = e.pass(next, []session.Departure{d})
		} else {
			e.takeBack(d)
		}
	}
	if errors.Is(err, handover.ErrFull) { // the remaining clients are drained gracefully
		e.cfg.Logger.Warn("hot restart could not hand over all connections; the remaining clients must reconnect", "stay", e.hub.Len(), "err", err)
		return nil
	}
	return err
}

// pass hands a batch of clients to the new process, or resumes serving them if that fails.
func (e *Edge) pass(next *handover.Next, group []session.Departure) error {
	clients := make([]handover.Client, len(group))
	for i, d := range group {
		p := d.From.(*front.Visit).Pass()
		clients[i] = handover.Client{FD: d.FD, Client: &handoverpb.Client{Session: d.Image, Home: p.Home.AsSlice(), Trusted: p.Trusted, Secure: p.Secure}}
		clients[i].Connection = access.Of(d.From).Describe(access.Session{})
	}
	e.cfg.Step("old group")
	if err := next.Pass(clients); err != nil {
		for _, d := range group {
			e.takeBack(d)
		}
		return err
	}
	e.cfg.Step("old passed")
	for _, d := range group {
		syscall.Close(d.FD)
		access.Of(d.From).HandOver()
		d.From.Leave()
	}
	return nil
}

func (e *Edge) takeBack(d session.Departure) { e.adopt(d.FD, d.From.(*front.Visit), d.Image) }

// succeeded completes the handover. Call it after this process has left the registry, because the new one then registers.
func (e *Edge) succeeded(next *handover.Next) error {
	e.tell(next.PID()) // before Done: if this process died right after Done, neither process would notify the supervisor
	e.cfg.Step("old told")
	err := next.Done()
	e.cfg.Step("old done")
	return err
}

// ready waits until this process can serve the clients of the previous one, and tells that process.
func (e *Edge) ready(ctx context.Context) error {
	tick := time.NewTicker(10 * time.Millisecond)
	defer tick.Stop()
	for !e.readiness.succeeds(e.cfg.Before.Reached, e.up.Routes(), time.Now()) {
		select {
		case <-tick.C:
		case <-ctx.Done():
			return fmt.Errorf("stopped before taking over from the previous process: %w", ctx.Err())
		}
	}
	e.hub.Maintained(e.cfg.Before.Maintenance)
	m := new(handoverpb.Ready)
	if e.loop != nil {
		m.Image = session.ImageVersion
	}
	e.cfg.Step("new ready")
	return e.cfg.Before.Ready(m)
}

// takeOver adopts the clients that the previous process hands over, until there are no more.
func (e *Edge) takeOver() {
	e.cfg.Step("new open")
	e.cfg.Before.Room = func() int { return e.most - e.door.Stats().Conns }
	began, taken := time.Now(), 0
	for {
		group, err := e.cfg.Before.Next()
		if err != nil {
			e.cfg.Logger.Info("has taken over", "clients", taken, "took", time.Since(began), "the other process has failed", e.cfg.Before.Alone())
			break
		}
		e.cfg.Step("new group")
		for _, c := range group {
			home, _ := netip.AddrFromSlice(c.Home)
			visit := e.door.Readmit(front.Pass{Home: home, Trusted: c.Trusted, Secure: c.Secure})
			visit.Access().Resume(c.Connection)
			if e.adopt(c.FD, visit, c.Session) {
				taken++
			}
		}
		e.cfg.Step("new adopted")
	}
	e.cfg.Step("new done")
	if e.cfg.Before.Alone() {
		e.tell(os.Getpid())
	}
}

// tell reports the gateway's new main process to its supervisor, and clears the status of a failed reload.
func (e *Edge) tell(pid int) {
	e.cfg.Succeeded(pid)
	e.cfg.Notify(fmt.Sprintf("MAINPID=%d\nREADY=1\nSTATUS=", pid))
}
