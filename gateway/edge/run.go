package edge

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"teahouse/gateway/handover"
	"teahouse/gateway/internal/availability"
	"teahouse/gateway/internal/load"
	"teahouse/gateway/reach"
	"teahouse/pkg/game"
	"teahouse/pkg/retry"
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
	// TLS handshakes and HTTP requests continue until shut is called.
	taking, shut := context.WithCancel(context.WithoutCancel(ctx))
	defer shut()
	// Clients are served until the drain is over, which is after ctx ends.
	inner, stop := context.WithCancel(context.WithoutCancel(ctx))
	defer stop()
	var background sync.WaitGroup
	defer background.Wait()
	defer stop()
	failed := make(chan error, 4)
	background.Go(func() {
		if err := e.up.Run(inner); err != nil {
			failed <- err
		}
	})
	background.Go(func() { e.hub.Run(inner) })
	if e.loop != nil {
		background.Go(func() { e.loop.Run(inner) })
	}
	background.Go(func() { e.api.Run(taking) })
	defer context.AfterFunc(ctx, func() { e.flags.Set(availability.Leaving, true) })()
	background.Go(func() { e.cfg.Verifier.Follow(inner, e.cfg.Logger) })
	if e.cfg.TLS != nil {
		background.Go(func() { e.cfg.TLS.Follow(inner, e.cfg.Logger, e.cfg.Reload) })
	}

	background.Go(func() { e.adjust(inner) })

	if e.links != nil {
		defer e.links.Share()()
	}
	pages := e.newPages(inner, failed)
	defer pages.close()
	if e.cfg.Before == nil { // in a hot restart, the previous process serves the status and admin ports until takeOver returns
		pages.open()
	}
	// Clients can do nothing before the cluster has started, so they wait in the listener's backlog.
	select {
	case <-e.up.Begun():
	case err := <-failed:
		failed <- err // put the error back for the select that waits for shutdown
	case <-ctx.Done():
	}
	if e.cfg.Before != nil {
		if err := e.ready(ctx); err != nil {
			return fmt.Errorf("edge: %w", err)
		}
	}
	reporting, stopReporting := context.WithCancelCause(inner)
	defer stopReporting(nil)
	background.Go(func() { load.Report(reporting, e.up, e.currentLoad, e.advise) })
	vacant := make(chan struct{}) // closed once the listener is closed and all clients have left
	background.Go(func() {
		defer close(vacant)
		e.door.Run(taking)
	})
	if e.cfg.TLS != nil {
		background.Go(func() { e.cfg.TLS.Order(ctx) }) // the CA validates through the client listener
	}
	if e.cfg.Before != nil {
		e.takeOver()
		if e.cfg.Before.Ends() {
			finish()
		}
		pages.open()
	}
	addresses := e.addresses()
	e.cfg.Logger.Info("clients are welcome", "addr", e.Addr(), "status", addresses["status"], "admin", addresses["admin"], "gateway", e.name)
	e.cfg.Notify("READY=1")
	if e.cfg.Ready != nil {
		e.cfg.Ready(addresses)
	}

	background.Go(func() { e.publish(reporting) })
	registration, err := reach.Register(ctx, reach.Config{
		Registry: e.cfg.Registry, Unreached: e.up.Unreached, Divert: e.divert, Meta: e.advertise, Peers: e.compare, Logger: e.cfg.Logger,
		Stalled:  func(g game.GroupID) bool { return e.up.Routes().Stalled(g) },
		Instance: registry.Instance{ID: e.name, Name: e.name, Role: registry.RoleGateway, Meta: map[string]string{"clients": e.Addr()}},
	})
	var next *handover.Next // nil = shutdown rather than hot restart
	if err == nil {
		restarted := make(chan *handover.Next, 1)
		background.Go(func() { e.restarts(ctx, restarted, failed) })
		select {
		case err = <-failed:
		case next = <-restarted:
			if next == nil && ctx.Err() == nil {
				err = <-failed
			}
		case <-ctx.Done():
		}
		if err == nil && ctx.Err() != nil {
			too := next // a process that has just taken over must shut down too
			next = nil
			background.Go(func() {
				if too == nil {
					too = <-restarted
				}
				if too != nil {
					too.End()
				}
			})
			err = e.delay(inner, failed)
		}
		if next != nil {
			stopReporting(errSucceeded)
		}
		finish()
	} else if ctx.Err() != nil && errors.Is(err, ctx.Err()) {
		err = nil // shutdown began before the registry had answered
	}
	if next == nil {
		e.cfg.Notify("STOPPING=1")
	} else {
		e.successor = &successor{next, e.access.Stats()}
	}
	// First stop accepting clients, then drain them. Close the links last, because they tell the tables which clients have left.
	if next == nil && !e.cfg.ReusePort && e.door.Watched() {
		e.checksOnly.Store(true)
		background.Go(func() { e.closeWhenVacant(taking) })
	} else {
		e.ln.Close()
	}
	e.api.Part()
	left := make(chan error, 1)
	background.Go(func() {
		e.deregister(inner, registration)
		var err error
		if next != nil {
			pages.close()
			err = e.succeeded(next)
		}
		left <- err
	})
	if err == nil && e.cfg.Drain > 0 && !closed(e.cfg.Hurry) {
		err = e.goAway(vacant, failed)
	}
	shut()
	bye, cancel := context.WithTimeout(inner, farewell)
	defer cancel()
	e.hub.Drain(bye)
	if err = errors.Join(err, <-left); err != nil {
		return fmt.Errorf("edge: %w", err)
	}
	return nil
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
