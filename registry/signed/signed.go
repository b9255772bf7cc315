// Package signed wraps a registry so that it yields only entries that the cluster's processes have signed themselves, even if
// others can write to it. It works with any backend:
//
//	reg, err := signed.New(signed.Config{Registry: onConsul, Credentials: creds, Logger: logger})
//	defer reg.Close()
//
// A process can register only itself. Its entry (signedpb) is valid for an hour and renewed every ten minutes. Readers take all
// data from the signed text, so changing the plain fields beside it has no effect. An entry is ignored if it is not signed by a
// process of this cluster, is stored under another instance's ID, has expired, or is older than one already seen for the same
// server. Ignored entries are counted and logged.
//
// An attacker with write access to the registry can still remove entries, or replay those of the last hour to a reader that has
// just started. Neither makes a process forget an address that it has, and the process at any address must authenticate.
//
// Only packages that assemble a process import this one.
package signed

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
)

// Config describes a Registry.
type Config struct {
	// Registry stores the entries. Required; Close closes it.
	Registry registry.Registry
	// Credentials sign this process's entries and check those of others. Required.
	Credentials *peer.Credentials
	// Known is a file that caches the nodes' addresses, for a start while the registry is down or omits a member; "" = none.
	Known string
	// Logger gets a warning when the registry lists an entry that fails verification. Default: no logging.
	Logger *slog.Logger
}

// Registry is a registry.Registry that signs and verifies entries.
type Registry struct {
	// immutable
	registry.Registry // the underlying registry
	creds             *peer.Credentials
	log               *slog.Logger
	cache             *nodeCache
	ended             chan struct{} // closed by Close

	turn     chan struct{}            // a lock, held while an entry is written so that an older one cannot overwrite it
	kept     map[string]*registration // guarded by turn; by instance ID
	renewing bool                     // guarded by turn; the renew goroutine is running
	number   uint64                   // guarded by turn; sequence number of the newest entry

	mu     sync.Mutex
	closed bool               // guarded by mu
	hurry  context.CancelFunc // guarded by mu; cancels the renewal in progress, nil = none
	tasks  sync.WaitGroup     // added to under mu, and never once closed is set

	seen seen
}

var _ registry.Registry = (*Registry)(nil)

// New returns a Registry; nothing is sent yet.
func New(cfg Config) (*Registry, error) {
	if cfg.Registry == nil || cfg.Credentials == nil {
		return nil, errors.New("signed: Registry or Credentials are missing")
	}
	cfg.Logger = cmp.Or(cfg.Logger, slog.New(slog.DiscardHandler))
	return &Registry{
		Registry: cfg.Registry, creds: cfg.Credentials, log: cfg.Logger, ended: make(chan struct{}), turn: make(chan struct{}, 1),
		kept: make(map[string]*registration), seen: seen{newest: make(map[string]order)}, cache: openNodeCache(cfg.Known, cfg.Logger),
	}, nil
}

// Close implements registry.Registry.
func (r *Registry) Close() error {
	r.mu.Lock()
	if !r.closed {
		r.closed = true
		close(r.ended)
	}
	r.hurryLocked()
	r.mu.Unlock()
	err := r.Registry.Close() // this also ends the watches
	r.tasks.Wait()
	return err
}

// spawn runs a task that ends with the Registry, and that Close waits for.
func (r *Registry) spawn(task func()) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return registry.ErrClosed
	}
	r.tasks.Go(task)
	return nil
}

// Register implements registry.Registry. The instance must be this process.
func (r *Registry) Register(ctx context.Context, i registry.Instance) (registry.Registration, error) {
	if err := i.Validate(); err != nil {
		return nil, err
	}
	if self := r.creds.Self(); i.Role != self.Role || i.Name != self.Name {
		return nil, fmt.Errorf("%w: %s %s cannot be registered by %s", registry.ErrInvalidInstance, i.Role, i.Name, self)
	}
	if err := r.takeTurn(ctx); err != nil {
		return nil, err
	}
	defer r.endTurn()
	g := &registration{registry: r, instance: i}
	if err := g.write(ctx); err != nil {
		return nil, err
	}
	r.kept[i.ID] = g
	if !r.renewing {
		if err := r.spawn(r.renew); err != nil {
			return nil, err
		}
		r.renewing = true
	}
	return g, nil
}

// takeTurn acquires turn, unless ctx ends first. It cancels a renewal in progress, which the underlying registry may be stalling.
func (r *Registry) takeTurn(ctx context.Context) error {
	r.mu.Lock()
	r.hurryLocked()
	r.mu.Unlock()
	select {
	case r.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (r *Registry) endTurn() { <-r.turn }

// hurryLocked cancels a renewal in progress. The caller holds mu.
func (r *Registry) hurryLocked() {
	if r.hurry != nil {
		r.hurry()
	}
}

// registration is a registry.Registration.
type registration struct {
	registry *Registry
	instance registry.Instance // with an empty Proof field

	// guarded by registry.turn
	written time.Time             // wall-clock time, because entries expire by the wall clock
	serial  string                // serial number of the signing certificate; once that is replaced, peers may reject the entry
	entry   registry.Registration // in the underlying registry
}

// write signs the instance again, and replaces its entry in the underlying registry.
func (g *registration) write(ctx context.Context) (err error) {
	now, serial := time.Now().Round(0), g.registry.creds.Serial()
	i := g.instance
	if i.Proof, err = g.registry.seal(i, now); err != nil {
		return err
	}
	entry, err := g.registry.Registry.Register(ctx, i)
	if err == nil {
		g.entry, g.written, g.serial = entry, now, serial
	}
	return err
}

// Close implements registry.Registration.
func (g *registration) Close(ctx context.Context) error {
	r := g.registry
	if err := r.takeTurn(ctx); err != nil {
		return err
	}
	defer r.endTurn()
	if r.kept[g.instance.ID] != g { // closed, or replaced
		return nil
	}
	delete(r.kept, g.instance.ID)
	return g.entry.Close(ctx)
}

// renew keeps this process's entries valid while there are any. It checks often, because a machine that was suspended wakes
// up with expired entries.
func (r *Registry) renew() {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	for more := true; more; {
		select {
		case <-r.ended:
			return
		case <-tick.C:
		}
		ctx, cancel := context.WithCancel(context.Background())
		r.mu.Lock()
		r.hurry = cancel
		r.mu.Unlock()
		more = r.renewAll(ctx)
		cancel()
	}
}

// renewAll makes one pass over the registrations and renews those that are due, unless ctx has ended. It reports whether any exist.
func (r *Registry) renewAll(ctx context.Context) bool {
	r.turn <- struct{}{}
	defer r.endTurn()
	for _, g := range r.kept {
		since := time.Now().Round(0).Sub(g.written)
		if ctx.Err() != nil || 0 <= since && since < renewEvery && g.serial == r.creds.Serial() { // since < 0: the clock was set back
			continue
		}
		if err := g.write(ctx); err != nil && !errors.Is(err, registry.ErrClosed) {
			r.log.Error("cannot renew the registry entry; check this process's certificate", "instance", g.instance.ID, "error", err)
		}
	}
	r.renewing = len(r.kept) > 0
	return r.renewing
}
