package gormstore

import (
	"errors"
	"testing"

	"gorm.io/gorm"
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

// LaterTables lists the tables that each migration after the first release creates.
var LaterTables = laterTables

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
