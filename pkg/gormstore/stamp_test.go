package gormstore_test

import (
	"strings"
	"testing"
	"time"

	"teahouse/pkg/game"
)

func TestStamps(t *testing.T) { testStamps(t, sqliteDSN(t)) }

func testStamps(t *testing.T, dsn string) {
	ctx, s := t.Context(), withWebhooks(t, dsn)
	stamp := func(why string, last, now, want int64) {
		t.Helper()
		if held, err := s.Stamp(ctx, "node", last, time.UnixMilli(now)); held != want || err != nil {
			t.Fatalf("%s: the stamp is %d, %v; want %d", why, held, err, want)
		}
	}
	_, err := s.Bear(ctx, game.Birth{Cluster: "c"})
	must(t, err)
	stamp("first", 0, 100, 100)
	stamp("idle", 100, 200, 100)
	must(t, s.Settle(ctx, handOf(1)))
	stamp("after a hand, with a clock that has gone back", 100, 50, 101)
	must(t, s.Hide(ctx, 1, true))
	stamp("behind", 300, 400, 101)
	must(t, open(t, dsn).AcceptLoss(ctx, time.UnixMilli(500)))
	stamp("accepted", 300, 600, 600)
	stamp("behind again", 700, 800, 600)
	began := time.Now()
	_, err = s.RaiseBeacon(ctx, "node", 1)
	must(t, err)
	wrote := time.Now()
	stamp("a read is no write", 700, 800, 600)
	if committed, err := s.Probe(ctx); err != nil || committed.Before(began) || committed.After(wrote) {
		t.Errorf("the probe reports a transaction at %v, %v; want the one after %v", committed, err, began)
	}
	for _, hand := range []uint32{1, 2} { // one that is settled, and one that is not
		must(t, s.Rehearse(ctx, handOf(hand)))
	}
	if p, err := s.Profile(ctx, 1); err != nil || p.Hands != 1 {
		t.Errorf("after one settlement and two rehearsals: %+v, %v", p, err)
	}
	if at := s.Location(); strings.Contains(at, "@") || !strings.Contains(at, ":/") {
		t.Errorf("the location is %q", at)
	}
}
