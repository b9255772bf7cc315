package gormstore

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	mysqldriver "github.com/go-sql-driver/mysql"
	"gorm.io/gorm"
)

// A deadlock's victim runs again, from its beginning and a bounded number of times; whatever else
// fails does not, because it may have waited long already or would fail again.
func TestDeadlockVictimRunsAgain(t *testing.T) {
	s, err := Open(t.Context(), Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.db.Exec("CREATE TABLE tries (n INTEGER)").Error; err != nil {
		t.Fatal(err)
	}
	s.dialect.retryable = mysqlRetryable
	deadlock := fmt.Errorf("settle: %w", &mysqldriver.MySQLError{Number: 1213, Message: "Deadlock found"})
	for name, c := range map[string]struct {
		err   error // the error of the failing attempts
		fails int   // number of attempts that fail
		tries int
		works bool
		gone  bool // the caller cancels at the first failure
	}{
		"no failure":        {nil, 0, 1, true, false},
		"a victim once":     {deadlock, 1, 2, true, false},
		"all but one":       {deadlock, maxTries - 1, maxTries, true, false},
		"again and again":   {deadlock, 100, maxTries, false, false},
		"nobody waits":      {deadlock, 100, 1, false, true},
		"lock wait timeout": {&mysqldriver.MySQLError{Number: 1205}, 1, 1, false, false},
		"duplicate key":     {&mysqldriver.MySQLError{Number: 1062}, 1, 1, false, false},
		"no connection":     {driver.ErrBadConn, 1, 1, false, false},
		"another":           {errors.New("1213"), 1, 1, false, false},
	} {
		if err := s.db.Exec("DELETE FROM tries").Error; err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		tries := 0
		err := s.write(ctx, func(tx *gorm.DB) error {
			tries++
			if err := tx.Exec("INSERT INTO tries VALUES (?)", tries).Error; err != nil {
				return err
			}
			if tries <= c.fails {
				if c.gone {
					cancel()
				}
				return c.err
			}
			return nil
		})
		cancel()
		if tries != c.tries || (err == nil) != c.works || err != nil && !c.gone && !errors.Is(err, c.err) {
			t.Errorf("%s: %d tries, %v", name, tries, err)
		}
		var rows []int
		if err := s.db.Raw("SELECT n FROM tries").Scan(&rows).Error; err != nil {
			t.Fatal(err)
		}
		if want := map[bool]int{true: 1}[c.works]; len(rows) != want || want == 1 && rows[0] != tries {
			t.Errorf("%s: left %v", name, rows)
		}
		// The writer's slot must have been released, or the next write would block.
		if n := len(s.dialect.writers); n != 0 {
			t.Fatalf("%s: %d writers are still counted", name, n)
		}
	}
}

// TestRetryable checks which errors each dialect treats as retryable.
func TestRetryable(t *testing.T) {
	victim := &mysqldriver.MySQLError{Number: 1213}
	if !newMySQL("").retryable(fmt.Errorf("wrapped: %w", victim)) || newMySQL("").retryable(nil) {
		t.Error("MySQL's victim does not run again")
	}
	if newSQLite("x").retryable(errors.New("database is locked (5) (SQLITE_BUSY)")) {
		t.Error("SQLite has waited already")
	}
}

// However a transaction's body treats a failed statement, no later one is sent, nothing commits, and the caller gets that first error.
func TestTransactionEndsWithItsFirstError(t *testing.T) {
	s, err := Open(t.Context(), Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.db.Exec("CREATE TABLE numbers (n INTEGER PRIMARY KEY); INSERT INTO numbers VALUES (1), (2)").Error; err != nil {
		t.Fatal(err)
	}
	const secondRowFails = "SELECT IIF(n = 2, json('{'), n) FROM numbers ORDER BY n"
	for name, c := range map[string]struct {
		fail func(tx *gorm.DB)
		want string
	}{
		"rolled back by the database": {func(tx *gorm.DB) { tx.Exec("INSERT OR ROLLBACK INTO numbers VALUES (1)") }, "UNIQUE"},
		"duplicate key":               {func(tx *gorm.DB) { tx.Exec("INSERT INTO numbers VALUES (1)") }, "UNIQUE"},
		"query":                       {func(tx *gorm.DB) { tx.Table("missing").Find(new([]int)) }, "no such table"},
		"row of Find":                 {func(tx *gorm.DB) { tx.Raw(secondRowFails).Find(new([]int)) }, "JSON"},
		"row of Scan":                 {func(tx *gorm.DB) { tx.Raw(secondRowFails).Scan(new([]int)) }, "JSON"},
		"Row":                         {func(tx *gorm.DB) { tx.Raw("SELECT 1").Row().Scan(new(int)) }, "cannot use Row"},
		"prepared statement":          {func(tx *gorm.DB) { tx.Statement.ConnPool.PrepareContext(t.Context(), "SELECT 1") }, "cannot use Row"},
	} {
		for then, goOn := range map[string]func(tx *gorm.DB) error{
			"return": func(*gorm.DB) error { return nil },
			"refuse": func(*gorm.DB) error { return errors.New("the name is taken") },
			"commit": func(tx *gorm.DB) error { return tx.Commit().Error },
			"exec":   func(tx *gorm.DB) error { return tx.Exec("INSERT INTO numbers VALUES (4)").Error },
			"query": func(tx *gorm.DB) error {
				return tx.Raw("INSERT INTO numbers VALUES (4) RETURNING n").Scan(new(int)).Error
			},
		} {
			err := s.write(t.Context(), func(tx *gorm.DB) error {
				tx.Exec("INSERT INTO numbers VALUES (3)")
				c.fail(tx)
				return goOn(tx)
			})
			if err == nil || !strings.Contains(err.Error(), c.want) {
				t.Errorf("%s, then %s: %v", name, then, err)
			}
			var rows []int
			if err := s.db.Raw("SELECT n FROM numbers").Scan(&rows).Error; err != nil || len(rows) != 2 {
				t.Fatalf("%s, then %s: left %v, %v", name, then, rows, err)
			}
		}
	}
}
