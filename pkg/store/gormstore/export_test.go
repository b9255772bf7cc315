package gormstore

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"sync"
	"testing"

	"github.com/pressly/goose/v3"
	"gorm.io/gorm"

	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Table exposes an entry of tables.go to the external test package.
type Table struct{ Name, Row, Writer, Kept, Service, Reports string }

func Tables() (all []Table) {
	for _, t := range tables() {
		all = append(all, Table{t.name, t.row, t.writer, t.kept, t.service, t.reports})
	}
	return all
}

// AfterDelete registers f to run after each of gorm's delete operations.
func (s *Store) AfterDelete(f func()) error {
	return s.db.Callback().Delete().After("gorm:delete").Register("test", func(*gorm.DB) { f() })
}

// AfterStatement has f called with each statement that searches a table, and its arguments.
func (s *Store) AfterStatement(f func(query string, args []any)) error {
	call := func(db *gorm.DB) {
		if !db.DryRun { // a subquery is built in a dry run
			f(db.Statement.SQL.String(), db.Statement.Vars)
		}
	}
	all := s.db.Callback()
	const name = "test:statement"
	return errors.Join(
		all.Query().Register(name, call), all.Update().Register(name, call), all.Delete().Register(name, call),
		all.Row().Register(name, call), all.Raw().Register(name, call),
	)
}

// MySQLParts returns what the MySQL migration of a version is known to make.
func MySQLParts(t *testing.T, version int64) (names []string) {
	files := newMySQL("").migrations
	paths, _ := fs.Glob(files, fmt.Sprintf("%05d_*", version))
	parts, err := partsOf(files, &goose.Source{Path: paths[0]})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range parts {
		names = append(names, p.String())
	}
	return names
}

// Overload occupies all connection slots for clients' queries until the test ends.
func (s *Store) Overload(t *testing.T) {
	for range cap(s.visitors) {
		leave, err := s.enter(t.Context(), s.visitors, s.cfg.Pool.Wait)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(leave)
	}
}

// LimitStatements calls exceeded when one transaction, or one read under its timeout, sends more than limit statements.
func (s *Store) LimitStatements(limit int, exceeded func(query string)) error {
	type call struct {
		ctx context.Context
		tx  gorm.ConnPool
	}
	var mu sync.Mutex
	counts := make(map[call]int)
	count := func(db *gorm.DB) {
		if db.DryRun {
			return
		}
		mu.Lock()
		defer mu.Unlock()
		c := call{db.Statement.Context, db.Statement.ConnPool}
		counts[c]++
		if counts[c] == limit+1 {
			exceeded(db.Statement.SQL.String())
		}
	}
	all := s.db.Callback()
	const name = "test:limit"
	return errors.Join(
		all.Create().Register(name, count), all.Query().Register(name, count), all.Update().Register(name, count),
		all.Delete().Register(name, count), all.Row().Register(name, count), all.Raw().Register(name, count),
	)
}

// SettleTogether settles hands in one transaction, and returns the error of each.
func (s *Store) SettleTogether(ctx context.Context, results []store.HandResult) (errs []error, err error) {
	var hands []*unsettled
	for _, r := range results {
		hands = append(hands, &unsettled{HandResult: r})
	}
	err = s.Results.settleIn(ctx, hands)
	for _, h := range hands {
		errs = append(errs, h.err)
	}
	return errs, err
}

// ReplaceName is WithdrawName, followed by all of its cleanup.
func (s *Store) ReplaceName(ctx context.Context, player game.PlayerID, withdrawn, replacement string, keys []string) error {
	if err := s.Accounts.WithdrawName(ctx, player, withdrawn, replacement, keys); err != nil {
		return err
	}
	_, err := s.cleanUpAll(ctx, player)
	return err
}

// RemoveMessages is WithdrawMessages, followed by all of its cleanup. It counts the deleted messages.
func (s *Store) RemoveMessages(ctx context.Context, player game.PlayerID) (removed int, err error) {
	if err := s.Chat.WithdrawMessages(ctx, player); err != nil {
		return 0, err
	}
	return s.cleanUpAll(ctx, player)
}

// cleanUpAll calls CleanUp until no work remains.
func (s *Store) cleanUpAll(ctx context.Context, player game.PlayerID) (deleted int, err error) {
	for more := true; more && err == nil; {
		var some int
		some, more, err = s.Accounts.CleanUp(ctx, player)
		deleted += some
	}
	return deleted, err
}

// RetryDeadlocks makes a SQLite store treat MySQL's error for a deadlock as a MySQL store does.
func (s *Store) RetryDeadlocks() { s.dialect.retryable = mysqlRetryable }

// BareWrite has f called with each of gorm's statements that writes outside a transaction.
func (s *Store) BareWrite(f func(query string)) error {
	call := func(db *gorm.DB) {
		if _, strict := db.Statement.ConnPool.(*strictTx); !strict {
			f(db.Statement.SQL.String())
		}
	}
	all := s.db.Callback()
	const name = "test:bare"
	return errors.Join(all.Create().Register(name, call), all.Update().Register(name, call), all.Delete().Register(name, call), all.Raw().Register(name, call))
}

// Void is VoidRound without the details for its event.
func (s *ResultStore) Void(ctx context.Context, cluster string, table game.TableID) error {
	return s.VoidRound(ctx, store.VoidedRound{Cluster: cluster, Table: table})
}
