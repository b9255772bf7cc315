package gormstore_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"

	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// childDies is the environment variable that makes this test binary delete expired guests, and die during the transaction.
const childDies = "GORMSTORE_TEST_CHILD_DIES"

func oldGuests(term uint64) store.Expiry {
	return store.Expiry{What: store.OldGuests, Before: time.Now(), Limit: 10, Term: term}
}

func dieWhileDeleting(dsn string) int {
	ctx := context.Background()
	s, err := gormstore.Open(ctx, gormstore.Config{DSN: dsn})
	if err != nil {
		return 1
	}
	deleted := 0
	err = s.AfterDelete(func() {
		if deleted++; deleted == 3 {
			syscall.Kill(os.Getpid(), syscall.SIGKILL)
			select {}
		}
	})
	if err == nil {
		s.Retention.Expire(ctx, oldGuests(1))
	}
	return 2 // the process should have been killed before this point
}

func TestKilledWhileDeleting(t *testing.T) { testKilledWhileDeleting(t, sqliteDSN(t)) }

// testKilledWhileDeleting checks that a batch is rolled back if its process is killed, and that another process can then delete it.
func testKilledWhileDeleting(t *testing.T, dsn string) {
	ctx := t.Context()
	s, db := open(t, dsn), look(t, dsn)
	if err := s.Schema.Migrate(ctx); err != nil {
		t.Fatal(err)
	}
	hand := handOf(5)
	hand.Totals, hand.Finished = hand.Scores, time.Unix(1_700_000_000, 0)
	if err := errors.Join(s.Results.Settle(ctx, hand), s.Retention.Reign(ctx, 1)); err != nil {
		t.Fatal(err)
	}
	rows := func() (all int) {
		for _, table := range []string{"players", "skills", "gains"} {
			all += len(db.strings(t, "SELECT player FROM "+table))
		}
		return all
	}
	before := rows()
	child := exec.CommandContext(ctx, os.Args[0])
	child.Env = append(os.Environ(), childDies+"="+dsn)
	if err := child.Run(); err == nil || child.ProcessState.Sys().(syscall.WaitStatus).Signal() != syscall.SIGKILL {
		t.Fatalf("the child ended with %v", err)
	}
	if left := rows(); left != before || before == 0 {
		t.Errorf("%d rows are left of %d", left, before)
	}
	if out, err := s.Retention.Expire(ctx, oldGuests(2)); err != nil || out.Gone != 4 || rows() != 0 {
		t.Errorf("another process deletes %+v, %v; %d rows are left", out, err, rows())
	}
}
