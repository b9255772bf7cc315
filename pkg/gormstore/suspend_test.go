package gormstore_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"
)

func TestSuspended(t *testing.T) { testSuspended(t, sqliteDSN(t)) }

func testSuspended(t *testing.T, dsn string) {
	ctx, s, node := t.Context(), withWebhooks(t, dsn), strings.Repeat("n", 100)
	calls := func(ctx context.Context) []error {
		_, read := s.Profiles(ctx, handOf(1).Players)
		return []error{read, s.Hide(ctx, 1, true), s.Settle(ctx, handOf(1))}
	}
	stamp := func(want int64) {
		t.Helper()
		if held, err := s.Stamp(ctx, "node", 0, time.UnixMilli(100)); held != want || err != nil {
			t.Errorf("the stamp is %d, %v; want %d", held, err, want)
		}
	}

	s.AwaitVerdict(time.Hour)
	brief, cancel := context.WithTimeout(ctx, 50*time.Millisecond)
	defer cancel()
	if _, err := s.Profiles(brief, handOf(1).Players); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("a read before the verdict: %v", err)
	}
	stamp(0)
	s.AwaitVerdict(time.Millisecond)
	must(t, s.Hide(ctx, 1, false))

	reason := errors.New("another database")
	s.Suspend(reason)
	first, _ := s.Unwritable()
	s.Suspend(reason)
	for i, err := range calls(ctx) {
		if !errors.Is(err, reason) {
			t.Errorf("call %d of a suspended store: %v", i, err)
		}
	}
	stamp(0)
	if since, err := s.Unwritable(); err != reason || since != first || s.Stats().Problem != "diverged" {
		t.Errorf("unwritable since %v (first %v): %v; %+v", since, first, err, s.Stats())
	}
	for _, want := range []int64{7, 8} {
		value, err := s.RaiseBeacon(ctx, node, 7)
		must(t, err)
		if read, err := s.Beacons(ctx, []string{node, "other"}); value != want || read[node] != want || read["other"] != 0 {
			t.Errorf("raised the beacon to %d, and read %v, %v; want %d", value, read, err, want)
		}
	}

	s.Suspend(nil)
	must(t, errors.Join(calls(ctx)...))
	stamp(100)
	if _, err := s.Unwritable(); err != nil || s.Stats().Degraded {
		t.Errorf("after the suspension: %v, %+v", err, s.Stats())
	}
}
