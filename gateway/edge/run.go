package edge

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/edge/handover"
	"teahouse/gateway/fleet/load"
	"teahouse/gateway/fleet/reach"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/game"
	"teahouse/registry"
)

// Run serves clients until ctx ends, and then shuts down gracefully. After Config.DrainDelay it stops accepting clients,
// leaves the registry, and sends GoingAway. It serves the connected clients for Config.Drain or until all have left, and
// disconnects the rest with a Bye. The error is nil if ctx caused the shutdown.
//
// Run also returns after a hot restart; see Config.Restart.
func (e *Edge) Run(ctx context.Context) (err error) {
	defer func() { e.cfg.Before.Failed(err) }()
	defer e.closeRecorder()
	defer e.tracer.Close()
	ctx, finish := context.WithCancel(ctx)
	defer finish()
	if e.links != nil {
		defer e.links.Share()()
	}
	r := e.newRun(ctx, finish)
	defer r.close()
	if err := r.start(ctx); err != nil {
		return fmt.Errorf("edge: %w", err)
	}
	next, err := r.serve(ctx)
	if err := r.stop(next, err); err != nil {
		return fmt.Errorf("edge: %w", err)
	}
	return nil
}

// run is the state of one call of Edge.Run.
type run struct {
	*Edge
	finish context.CancelFunc // ends the context of Run

	// The stages outlast that context, and end in this order.
	reporting stage // load reports and the address in Consul, until a successor takes over
	accepting stage // TLS handshakes and HTTP requests, until the drain is over
	serving   stage // sessions and links, until the last client has left

	background   sync.WaitGroup
	failed       chan error
	vacant       chan struct{} // closed once the listener is closed and all clients have left
	pages        *pages
	registration registry.Registration
}

// stage is a lifetime that several goroutines share.
type stage struct {
	context.Context
	end context.CancelCauseFunc
}

func newStage(parent context.Context) stage {
	ctx, end := context.WithCancelCause(parent)
	return stage{ctx, end}
}

func (e *Edge) newRun(ctx context.Context, finish context.CancelFunc) *run {
	r := &run{Edge: e, finish: finish, serving: newStage(context.WithoutCancel(ctx)), failed: make(chan error, 4), vacant: make(chan struct{})}
	r.accepting, r.reporting = newStage(r.serving), newStage(r.serving)
	r.pages = e.newPages(r.serving, r.failed)
	context.AfterFunc(ctx, func() { e.state.Set(availability.Leaving, true) })
	return r
}

// close ends all goroutines, and waits for them.
func (r *run) close() {
	r.pages.close()
	r.serving.end(nil)
	r.background.Wait()
}

// start starts the gateway's parts, and returns once it takes clients or has to stop.
func (r *run) start(ctx context.Context) error {
	r.background.Go(func() {
		if err := r.up.Run(r.serving); err != nil {
			r.failed <- err
		}
	})
	r.background.Go(func() { r.hub.Run(r.serving) })
	r.background.Go(func() { r.sink.run(r.serving) })
	if r.loop != nil {
		r.background.Go(func() { r.loop.Run(r.serving) })
	}
	r.background.Go(func() { r.api.Run(r.accepting) })
	r.background.Go(func() { r.cfg.Verifier.Follow(r.serving, r.cfg.Logger) })
	if r.cfg.TLS != nil {
		r.background.Go(func() { r.cfg.TLS.Follow(r.serving, r.cfg.Logger, r.cfg.Reload) })
	}
	r.background.Go(func() { r.adjust(r.serving) })
	r.background.Go(func() { r.monitor.Run(r.serving) })

	succeeds := r.cfg.Before != nil // in a hot restart, the previous process serves all ports until this one is ready
	if !succeeds {
		r.pages.open()
		r.accept()
	}
	r.awaitFirstLink(ctx)
	if succeeds {
		if err := r.ready(ctx); err != nil {
			return err
		}
		r.accept()
	}
	r.background.Go(func() { load.Report(r.reporting, r.up, r.currentLoad, r.advise) })
	if r.cfg.TLS != nil {
		r.background.Go(func() { r.cfg.TLS.Order(ctx) }) // the CA validates through the client listener
	}
	if succeeds {
		r.takeOver()
		if r.cfg.Before.Ends() {
			r.finish()
		}
		r.pages.open()
	}
	addresses := r.addresses()
	r.cfg.Logger.Info("clients are welcome", "addr", r.Addr(), "status", addresses["status"], "admin", addresses["admin"], "gateway", r.name)
	r.cfg.Notify("READY=1")
	if r.cfg.Ready != nil {
		r.cfg.Ready(addresses)
	}
	return nil
}

func (r *run) accept() {
	r.background.Go(func() {
		defer close(r.vacant)
		r.door.Run(r.accepting)
	})
}

func (r *run) awaitFirstLink(ctx context.Context) {
	r.cfg.Logger.Info("waiting for a link to a node")
	select {
	case <-r.up.Begun():
	case err := <-r.failed:
		r.failed <- err // put the error back for serve
	case <-ctx.Done():
	}
}

// serve registers the gateway, and returns when it must stop. next is its successor in a hot restart, or nil.
func (r *run) serve(ctx context.Context) (next *handover.Next, err error) {
	r.background.Go(func() { r.publish(r.reporting) })
	r.registration, err = reach.Register(ctx, reach.Config{
		Registry: r.cfg.Registry, Unreached: r.up.Unreached, Faults: r.up.Faults, Divert: r.hub.Divert, Meta: r.advertise, Complete: r.others.Complete,
		CutOff: r.cutOff, Peers: r.compareCertificates, Logger: r.cfg.Logger,
		Stalled:  func(g game.GroupID) bool { return r.up.Routes().Stalled(g) },
		Instance: registry.Instance{ID: r.name, Name: r.name, Role: registry.RoleGateway, Meta: map[string]string{"clients": r.Addr()}},
	})
	if ctx.Err() != nil && errors.Is(err, ctx.Err()) {
		return nil, nil // shutdown began before the registry had answered
	}
	if err != nil {
		return nil, err
	}
	defer r.finish()
	restarted := make(chan *handover.Next, 1)
	r.background.Go(func() { r.restarts(ctx, restarted, r.failed) })
	select {
	case err = <-r.failed:
	case next = <-restarted:
		if next == nil && ctx.Err() == nil {
			err = <-r.failed
		}
	case <-ctx.Done():
	}
	if err == nil && ctx.Err() != nil {
		taken := next
		r.background.Go(func() { endSuccessor(taken, restarted) })
		return nil, r.delay(r.serving, r.failed)
	}
	if next != nil {
		r.reporting.end(errSucceeded)
	}
	return next, err
}

// endSuccessor shuts down a process that has just taken over, or is about to, because the shutdown is meant for it too.
func endSuccessor(next *handover.Next, restarted <-chan *handover.Next) {
	if next == nil {
		next = <-restarted
	}
	if next != nil {
		next.End()
	}
}

// stop first stops accepting clients, and then drains them unless serve has failed. The links close last, because they tell the
// tables which clients have left.
func (r *run) stop(next *handover.Next, failure error) error {
	close(r.ending)
	if next == nil {
		r.cfg.Notify("STOPPING=1")
		r.stopped.Store(failure == nil)
	} else {
		r.successor = &successor{next, r.access.Stats()}
	}
	if next == nil && !r.cfg.ReusePort && r.door.Watched() {
		r.state.Set(availability.Closed, true)
		r.background.Go(func() { r.closeWhenVacant(r.accepting) })
	} else {
		r.ln.Close()
	}
	r.api.Part()
	left := make(chan error, 1)
	r.background.Go(func() { left <- r.leave(next) })
	if failure == nil && r.cfg.Drain > 0 && !closed(r.cfg.Hurry) {
		failure = r.goAway(r.vacant, r.failed)
	}
	r.accepting.end(nil)
	bye, cancel := context.WithTimeout(r.serving, farewell)
	defer cancel()
	r.hub.Drain(bye)
	return errors.Join(failure, <-left)
}

// leave leaves the registry. It then hands the clients over to the successor, or else tells the nodes about the shutdown.
func (r *run) leave(next *handover.Next) error {
	r.deregister(r.serving, r.registration)
	if next == nil {
		load.Farewell(r.serving, r.up, r.currentLoad())
		return nil
	}
	r.pages.close()
	return r.succeeded(next)
}

// closeWhenVacant closes the listener once the last client has left or ctx ends. Until then the gateway answers health checks:
// HAProxy would otherwise mark it as down and disconnect the clients that have not moved to another gateway yet.
func (e *Edge) closeWhenVacant(ctx context.Context) {
	defer e.ln.Close()
	for e.door.Stats().Conns > 0 {
		if !retry.Sleep(ctx, 50*time.Millisecond) {
			return
		}
	}
}

// delay waits for Config.DrainDelay, so that load balancers notice the shutdown. It returns early with any error from failed.
func (e *Edge) delay(ctx context.Context, failed <-chan error) error {
	timer := time.NewTimer(e.cfg.DrainDelay)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-e.cfg.Hurry:
	case <-ctx.Done():
	case err := <-failed:
		return err
	}
	return nil
}

func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// farewell is the time limit for the final Byes to clients, and for leaving the registry.
const farewell = 2 * time.Second

// deregister leaves the registry. An unreachable registry does not make the shutdown fail.
func (e *Edge) deregister(ctx context.Context, r registry.Registration) {
	if r == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, farewell)
	defer cancel()
	if err := r.Close(ctx); err != nil {
		e.cfg.Logger.Info("cannot deregister; the registry entry will expire", "error", err)
	}
}

// goAway sends GoingAway and serves the admitted connections until all have left, for at most Config.Drain. That includes
// those in a TLS handshake or an HTTP request. It returns early with any error from failed.
func (e *Edge) goAway(vacant <-chan struct{}, failed <-chan error) (err error) {
	began, clients := time.Now(), e.door.Stats().Conns
	e.hub.Warn(e.cfg.Drain)
	timer := time.NewTimer(e.cfg.Drain)
	defer timer.Stop()
	select {
	case <-vacant:
	case <-timer.C:
	case <-e.cfg.Hurry:
	case err = <-failed:
	}
	e.cfg.Logger.Info("going away", "clients", clients, "left", e.door.Stats().Conns, "after", time.Since(began))
	return err
}
