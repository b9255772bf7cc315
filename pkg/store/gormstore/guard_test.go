package gormstore_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

var errDoubted = errors.New("doubted")

// guard refuses all calls once it has been in doubt. One goroutine uses it.
type guard struct {
	beacon  int64
	refusal error
	writes  int
}

var guardedNode = strings.Repeat("n", 100)

func (g *guard) Admit(context.Context) (func() error, error) {
	return func() error { return g.refusal }, g.refusal
}
func (g *guard) Beacon() (string, int64) { return guardedNode, g.beacon }
func (g *guard) Doubt()                  { g.refusal = errDoubted }
func (g *guard) Wrote()                  { g.writes++ }

func attest(t *testing.T, s *gormstore.Store, a gormstore.Attestation) (found gormstore.Evidence) {
	t.Helper()
	must(t, s.Attest(t.Context(), gormstore.Inquiry{Nodes: []string{a.Node}, Disks: []string{a.Stamp.Disk}}, func(e gormstore.Evidence) gormstore.Attestation {
		found = e
		return a
	}))
	return found
}

func TestGuard(t *testing.T) { testGuard(t, sqliteDSN(t)) }

func testGuard(t *testing.T, dsn string) {
	ctx, s, g := t.Context(), withWebhooks(t, dsn), &guard{beacon: 7}
	attest(t, s, gormstore.Attestation{Node: guardedNode, Beacon: 7})
	s.SetGuard(g)
	must(t, s.Results.Settle(ctx, handOf(1)))
	if g.writes != 1 {
		t.Errorf("the guard was told of %d writes", g.writes)
	}
	calls := map[string]func() error{
		"write":      func() error { return s.Links.Hide(ctx, 1, true) },
		"settlement": func() error { return s.Results.Settle(ctx, handOf(2)) },
		"read": func() error {
			s.Redial()
			_, err := s.Results.Profiles(ctx, handOf(1).Players)
			return err
		},
	}
	g.beacon = 8 // as if the connections led to an older database
	for name, call := range calls {
		g.refusal = nil
		if name == "read" && !s.Shared() { // only a transaction of SQLite looks for the beacon
			g.Doubt()
		}
		if err := call(); !errors.Is(err, errDoubted) || !errors.Is(err, gormstore.ErrUnreachable) {
			t.Errorf("a %s in an older database: %v", name, err)
		}
	}
	attest(t, s, gormstore.Attestation{Node: guardedNode, Beacon: 8})
	g.refusal = nil
	if p, err := s.Results.Profile(ctx, 1); err != nil || p.Hands != 1 {
		t.Errorf("after a refused settlement: %+v, %v", p, err)
	}
	for _, call := range calls {
		must(t, call())
	}
}

func TestEvidence(t *testing.T) { testEvidence(t, sqliteDSN(t)) }

func testEvidence(t *testing.T, dsn string) {
	ctx, s := t.Context(), withWebhooks(t, dsn)
	_, err := s.History.Bear(ctx, store.Birth{Cluster: "c", Created: time.UnixMilli(5)})
	must(t, err)
	began := time.Now()
	attest(t, s, gormstore.Attestation{Node: "a", Beacon: 7, Stamp: gormstore.Stamp{Disk: "a-0", Ms: 100}})
	attest(t, s, gormstore.Attestation{Node: "b", Beacon: 8, Stamp: gormstore.Stamp{Disk: "b-0", Ms: 200}})
	attest(t, s, gormstore.Attestation{Node: "a", Beacon: 9})
	wrote := time.Now()
	inquiry := gormstore.Inquiry{Nodes: []string{"a", "c"}, Disks: []string{"a-0", "c-0"}}
	e, err := s.InspectPrimary(ctx, inquiry)
	if err != nil || e.CreatedMs != 5 || e.Beacons["a"] != 9 || e.Beacons["c"] != 0 || e.Holds("a-0") != 100 || e.Holds("c-0") != 0 || e.Newest != (gormstore.Stamp{Disk: "b-0", Ms: 200}) {
		t.Errorf("%+v, %v", e, err)
	}
	if committed, err := s.Probe(ctx); err != nil || committed.Before(began) || committed.After(wrote) {
		t.Errorf("the probe reports a transaction at %v, %v; want one after %v", committed, err, began)
	}
	must(t, open(t, dsn).History.AcceptLoss(ctx, time.UnixMilli(150)))
	if e, err := s.Inspect(ctx, inquiry); err != nil || e.Holds("a-0") != 150 || e.Holds("b-0") != 200 {
		t.Errorf("after an accepted loss: %+v, %v", e, err)
	}

	must(t, s.Results.Settle(ctx, handOf(1)))
	for _, hand := range []uint32{1, 2} { // one that is settled, and one that is not
		must(t, s.Results.Rehearse(ctx, handOf(hand)))
	}
	if p, err := s.Results.Profile(ctx, 1); err != nil || p.Hands != 1 {
		t.Errorf("after one settlement and two rehearsals: %+v, %v", p, err)
	}
	if at := s.Location(); strings.Contains(at, "@") || !strings.Contains(at, ":/") {
		t.Errorf("the location is %q", at)
	}
}

func TestWitnessed(t *testing.T) { testWitnessed(t, sqliteDSN(t)) }

func testWitnessed(t *testing.T, dsn string) {
	ctx, s := t.Context(), withWebhooks(t, dsn)
	hour := func(n int) time.Time { return time.Date(2027, 1, 1, n, 0, 0, 0, time.UTC) }
	want := func(why, hours string) {
		t.Helper()
		witnessed, err := s.Packs.Witnessed(ctx)
		must(t, err)
		for n, wanted := range hours {
			if got := witnessed(hour(n).Add(30 * time.Minute)); got != (wanted == '+') {
				t.Errorf("%s: hour %d is witnessed: %t", why, n, got)
			}
		}
	}
	want("no cluster", "------")
	_, err := s.History.Bear(ctx, store.Birth{Cluster: "c", Created: hour(1)})
	must(t, err)
	want("a new cluster", "-+++++")
	attest(t, s, gormstore.Attestation{Node: "a", Beacon: hour(1).UnixMilli()})
	for at := hour(1); !at.After(hour(2)); at = at.Add(time.Minute) {
		attest(t, s, gormstore.Attestation{Node: "b", Beacon: at.UnixMilli()})
	}
	attest(t, s, gormstore.Attestation{Node: "a", Beacon: hour(2).UnixMilli()})
	want("one node was down", "-+++++")
	attest(t, s, gormstore.Attestation{Node: "a", Beacon: hour(4).UnixMilli()})
	want("no node has used the database", "-+--++")
	must(t, s.History.AcceptLoss(ctx, hour(5)))
	want("an accepted loss", "-----+")
}
