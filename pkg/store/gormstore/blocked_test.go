package gormstore

import (
	"context"
	"errors"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	mysqldriver "github.com/go-sql-driver/mysql"
	"github.com/ncruces/go-sqlite3"
	"gorm.io/gorm"
)

func TestWritesThatKeepFailingAreBlocked(t *testing.T) {
	for cause, want := range map[error]string{
		&mysqldriver.MySQLError{Number: 1205}: problemBlocked,
		&mysqldriver.MySQLError{Number: 1114}: problemBlocked,
		sqlite3.FULL:                          problemBlocked,
		sqlite3.BUSY:                          problemBlocked,
		errors.New("the name is taken"):       "",
	} {
		synctest.Test(t, func(t *testing.T) {
			s, err := Open(t.Context(), Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			for _, run := range []func(context.Context, func(*gorm.DB) error) error{s.write, s.settle} {
				for i, step := range []struct {
					after time.Duration
					err   error
					want  string
				}{
					{0, cause, ""}, {blockedFor, cause, ""}, {5 * time.Second, cause, ""}, {5 * time.Second, cause, want},
					{0, nil, ""}, {0, cause, ""}, {blockedAfter, cause, want},
				} {
					time.Sleep(step.after)
					run(t.Context(), func(*gorm.DB) error { return step.err })
					if got, _ := s.Diagnose(nil); got != step.want {
						t.Errorf("%v, step %d: the problem is %q, want %q", cause, i, got, step.want)
					}
				}
				time.Sleep(blockedFor)
				if got, _ := s.Diagnose(nil); got != "" {
					t.Errorf("%v: the problem %q outlasts the writes", cause, got)
				}
			}
		})
	}
}

func TestWritesThatFailMakeTheStoreUnwritable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, err := Open(t.Context(), Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		began := time.Now()
		for _, want := range []bool{false, true} {
			s.Attest(t.Context(), Inquiry{}, nil) // the table is missing
			if since, err := s.Unwritable(); (err != nil) != want || want && !since.Equal(began) {
				t.Errorf("after %v: unwritable since %v: %v", time.Since(began), since, err)
			}
			time.Sleep(blockedAfter)
		}
	})
}
