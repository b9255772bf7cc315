package gormstore

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/pressly/goose/v3"
)

// SchemaStore migrates, dumps and loads the database, and creates its accounts.
type SchemaStore struct{ *connection }

// Migrate brings the schema to this program's version. Several processes may call it at once. A schema that is newer is left alone.
// Only ctx limits how long it runs or waits for another process. In MySQL it also completes an interrupted migration or rollback, and
// repairs the tables' collations. The error wraps ErrUnreachable if a later call may succeed.
func (s *SchemaStore) Migrate(ctx context.Context) error {
	err := s.migrate(ctx, math.MaxInt64)
	if err != nil || !s.Shared() {
		return err
	}
	return s.unavailable(s.checkPacket(ctx))
}

// MigrateTo brings the schema up or down to a version; 0 is an empty database. What a migration has made is gone when
// it is taken back, with all rows: no program that needs it may run.
func (s *SchemaStore) MigrateTo(ctx context.Context, version int64) error {
	provider, err := s.provider()
	if err != nil {
		return err
	}
	known := provider.ListSources()
	if version != 0 && !slices.ContainsFunc(known, func(m *goose.Source) bool { return m.Version == version }) {
		return fmt.Errorf("gormstore: migrate: unknown schema version %d: the latest that this program knows is %d", version, known[len(known)-1].Version)
	}
	return s.migrate(ctx, version)
}

// Version returns the schema's version, and the one that this program needs.
func (s *SchemaStore) Version(ctx context.Context) (now, needed int64, err error) {
	provider, err := s.provider()
	if err != nil {
		return 0, 0, err
	}
	if now, needed, err = provider.GetVersions(ctx); err != nil {
		err = fmt.Errorf("gormstore: version: %w", err)
	}
	return now, needed, err
}

func (s *SchemaStore) provider(options ...goose.ProviderOption) (*goose.Provider, error) {
	// Out of order, because builds of two branches may have used one database.
	options = append(options, goose.WithDisableGlobalRegistry(true), goose.WithAllowOutofOrder(true))
	if s.dialect.primary != nil {
		options = append(options, goose.WithSessionLocker(statementLock{s.dialect.primary.session}))
	}
	provider, err := goose.NewProvider(s.dialect.goose, s.sql, s.dialect.migrations, options...)
	if err != nil {
		return nil, fmt.Errorf("gormstore: migrations: %w", err)
	}
	return provider, nil
}

func (s *SchemaStore) migrate(ctx context.Context, version int64) error {
	defer s.reportProgress(ctx)()
	attempt := func(ctx context.Context) error {
		provider, err := s.provider() // a new one, because a provider tries only once to create the list of migrations
		if err != nil {
			return err
		}
		if s.Shared() {
			return s.untilUnblocked(ctx, func() error { return s.migrateMySQL(ctx, provider, version) })
		}
		return s.move(ctx, provider, version)
	}
	err := s.dialect.locked(ctx, s.sql, func(ctx context.Context) error {
		return s.UntilUnlocked(ctx, func() error { return attempt(ctx) })
	})
	if forbidden(err) {
		err = fmt.Errorf("the schema needs a migration that this account may not run; run `node database migrate` with the migration account first: %w", err)
	}
	if err != nil {
		return fmt.Errorf("gormstore: migrate: %w", s.unavailable(err))
	}
	return nil
}

// move runs the migrations between the schema's version and another, up or down.
func (s *SchemaStore) move(ctx context.Context, provider *goose.Provider, version int64) error {
	now, err := provider.GetDBVersion(ctx)
	if err != nil {
		return err
	}
	run := provider.UpTo
	if now > version || version == 0 {
		run = provider.DownTo
	}
	done, err := run(ctx, version)
	if partial, is := errors.AsType[*goose.PartialError](err); is {
		done = partial.Applied
		err = fmt.Errorf("%s: %w", partial.Failed.Source.Path, err)
	}
	for _, m := range done {
		s.cfg.Logger.InfoContext(ctx, "schema migrated", "version", m.Source.Version, "direction", m.Direction, "took", m.Duration)
	}
	return err
}

// migrateMySQL is move for a database whose schema changes are not transactions. The caller holds the migration lock.
func (s *SchemaStore) migrateMySQL(ctx context.Context, provider *goose.Provider, version int64) error {
	if err := s.completeVersionTable(ctx); err != nil {
		return err
	}
	steps, err := s.steps(ctx, provider)
	if err != nil {
		return err
	}
	now, err := provider.GetDBVersion(ctx)
	if err != nil {
		return err
	}
	if err := s.dropLeftovers(ctx, steps); err != nil {
		return err
	}
	if version <= now {
		if err := s.undoBegun(ctx, steps, now); err != nil {
			return err
		}
	}
	staying := slices.DeleteFunc(steps, func(m step) bool { return m.Version > version })
	if err := s.completeApplied(ctx, staying, now); err != nil {
		return err
	}
	if err := s.move(ctx, provider, version); err != nil {
		return err
	}
	return s.finishMigration(ctx)
}

// finishMigration follows the migrations of a MySQL database, under the migration lock.
func (s *SchemaStore) finishMigration(ctx context.Context) error {
	if err := s.dialect.grant(ctx, s.sql); err != nil {
		return err
	}
	return s.repairCollations(ctx)
}

// completeVersionTable repairs a new MySQL database whose first migration was killed between creating the list of migrations and
// adding its first row, without which goose refuses to work.
func (s *SchemaStore) completeVersionTable(ctx context.Context) error {
	tables, err := existing(ctx, s.sql)
	if err != nil || !slices.Equal(tables, []string{goose.DefaultTablename}) {
		return err
	}
	complete, err := hasRows(ctx, s.sql, goose.DefaultTablename)
	if err != nil || complete {
		return err
	}
	_, err = s.sql.ExecContext(ctx, "INSERT INTO "+goose.DefaultTablename+" (version_id, is_applied) VALUES (0, true)")
	return err
}

// forbidden reports whether the server has refused something to this account.
func forbidden(err error) bool { return serverSaid(err, 1044, 1142, 1143, 1227, 1370) }

// progressEvery is how often a long migration, or the wait for one, is reported.
const progressEvery = 10 * time.Second

type progressKey struct{}

// WithProgress returns a context with which Open and Migrate call f every ten seconds while they run a migration or wait for one. A
// supervisor can use it to tell a process that migrates from one that hangs.
func WithProgress(ctx context.Context, f func()) context.Context {
	return context.WithValue(ctx, progressKey{}, f)
}

func (s *SchemaStore) reportProgress(ctx context.Context) (stop func()) {
	began := time.Now()
	return every(progressEvery, func() {
		s.cfg.Logger.InfoContext(ctx, "schema migration still running, here or in another process", "for", time.Since(began).Round(time.Second))
		if f, ok := ctx.Value(progressKey{}).(func()); ok {
			f()
		}
	})
}

// every calls f periodically until stop, which waits for a call under way.
func every(period time.Duration, f func()) (stop func()) {
	done := make(chan struct{})
	var running sync.WaitGroup
	running.Go(func() {
		tick := time.NewTicker(period)
		defer tick.Stop()
		for {
			select {
			case <-done:
				return
			case <-tick.C:
				f()
			}
		}
	})
	return func() {
		close(done)
		running.Wait()
	}
}
