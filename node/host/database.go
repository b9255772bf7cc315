package host

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"teahouse/node/services/inventory"
	"teahouse/node/storage/dbmonitor"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// storeEvery is the interval of database retries at startup, and of the poll in saveCarryover.
const storeEvery = 500 * time.Millisecond

// awaitDatabase repeats a step of the start while the database is down, overloaded or read-only: after a power cut it may start later than
// the nodes. Other errors end the start.
func awaitDatabase[T any](ctx context.Context, log *slog.Logger, step func() (T, error)) (T, error) {
	tick := time.NewTicker(storeEvery)
	defer tick.Stop()
	for warned := false; ; warned = true {
		result, err := step()
		if err != nil && ctx.Err() != nil {
			return result, ctx.Err()
		}
		if !errors.Is(err, gormstore.ErrUnreachable) {
			return result, err
		}
		if !warned {
			log.Warn("waiting for the database; is it running, and is --db right? A node without that flag has the cluster's, which admin settings changes", "error", err)
		}
		select {
		case <-ctx.Done():
			return result, ctx.Err()
		case <-tick.C:
		}
	}
}

// refetchEvery is how often a node that waits for its database asks whether an operator has corrected the cluster's settings.
const refetchEvery = 5 * time.Second

func (s *startup) openStore(ctx context.Context) (*gormstore.Store, error) {
	n, fetched := s.node, time.Now()
	return awaitDatabase(ctx, n.log, func() (*gormstore.Store, error) {
		if time.Since(fetched) >= refetchEvery {
			if err := s.fetchSettings(ctx); err != nil {
				return nil, err
			}
			fetched = time.Now()
		}
		n.page.waits("waiting for the database")
		return gormstore.Open(ctx, gormstore.Config{
			DSN: n.cfg.Database, Pool: n.cfg.Pool, TimeZone: n.cfg.timeZone, Packed: n.packed, Driver: n.cfg.Machine.Database, Logger: n.cfg.Logger,
			Inventory: func(name string) *game.Inventory { return inventory.Declared(n.games[name]) },
		})
	})
}

// migrate brings the schema up to date, or waits until another process has.
func (n *node) migrate(ctx context.Context) error {
	n.page.waits("migrating the database schema")
	_, err := awaitDatabase(ctx, n.log, func() (any, error) { return nil, n.store.Schema.Migrate(ctx) })
	return err
}

// openMonitor puts the monitor in front of the store.
func (n *node) openMonitor(ctx context.Context, record dbmonitor.Record) (err error) {
	cfg := dbmonitor.Config{
		Node: n.name, Disk: n.disk.ID(), Birth: n.birth, Store: n.store, Logger: n.log,
		Members:     n.memberNames,
		Settlements: func() (time.Time, error) { return n.settlements.Failure(settlement) },
		// The peers and the transport are made later.
		Ask: func(ctx context.Context, node string, req *linkpb.Request) (*linkpb.Response, error) {
			return n.peers.Ask(ctx, node, req)
		},
		Paused: func(within time.Duration) time.Duration { return n.transport.Pauses().Within(within) },
	}
	n.db, err = awaitDatabase(ctx, n.log, func() (*dbmonitor.Monitor, error) { return dbmonitor.Open(ctx, record, cfg) })
	return err
}

// databaseIsEmpty reports whether the database has never had a cluster.
func (n *node) databaseIsEmpty(ctx context.Context) (bool, error) {
	found, err := awaitDatabase(ctx, n.log, func() (gormstore.Evidence, error) { return n.store.Inspect(ctx, gormstore.Inquiry{}) })
	return err == nil && found.CreatedMs == 0, err
}

// checkIssuers refuses OIDC settings that would detach players from their accounts.
func (n *node) checkIssuers(ctx context.Context) error {
	return n.cfg.Backend.CheckIssuers(func() ([]string, error) {
		return awaitDatabase(ctx, n.log, func() ([]string, error) { return n.store.Accounts.Issuers(ctx) })
	}, n.log)
}

// births returns the store of the cluster's bootstrap record. Its calls wait while the database is unreachable.
func (n *node) births() store.Births { return awaitedBirths{n.store.History, n.log} }

type awaitedBirths struct {
	store store.Births
	log   *slog.Logger
}

func (b awaitedBirths) Born(ctx context.Context) (store.Birth, error) {
	return awaitDatabase(ctx, b.log, func() (store.Birth, error) { return b.store.Born(ctx) })
}

func (b awaitedBirths) Bear(ctx context.Context, proposal store.Birth) (store.Birth, error) {
	return awaitDatabase(ctx, b.log, func() (store.Birth, error) { return b.store.Bear(ctx, proposal) })
}
