package gormstore_test

import (
	"context"
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

func TestCarryover(t *testing.T) { testCarryover(t, sqliteDSN(t)) }

func testCarryover(t *testing.T, dsn string) {
	ctx, s := t.Context(), withWebhooks(t, dsn)
	want := func(why string, want gormstore.Carryover) {
		t.Helper()
		if got, err := s.Carryover.Carryover(ctx); err != nil || !reflect.DeepEqual(got, want) {
			t.Fatalf("%s: got %+v, %v; want %+v", why, got, err, want)
		}
	}
	must(t, s.Marks.RaiseMark(ctx, "other", 7))
	want("nothing is saved", gormstore.Carryover{Revoked: map[string]int64{}})
	longest := strings.Repeat("f", 40)
	first := gormstore.Carryover{Level: 12, ManualAdmission: true, Revoked: map[string]int64{longest: 100}}
	must(t, s.Carryover.SaveCarryover(ctx, first))
	want("saved", first)
	must(t, s.Carryover.SaveCarryover(ctx, gormstore.Carryover{Level: 13, Revoked: map[string]int64{"a1": 200}}))
	want("revocations add up", gormstore.Carryover{Level: 13, Revoked: map[string]int64{longest: 100, "a1": 200}})

	wantSettings := func(want string) {
		t.Helper()
		if got, err := s.Carryover.Settings(ctx); string(got) != want || err != nil {
			t.Errorf("the settings are %q, %v; want %q", got, err, want)
		}
	}
	wantSettings("")
	must(t, s.Carryover.SaveSettings(ctx, []byte("earlier")))
	must(t, s.Carryover.SaveSettings(ctx, []byte("later")))
	defer wantSettings("later") // the rows below neither include nor change them

	row := func(kind int, id int64, data ...byte) gormstore.Carried {
		return gormstore.Carried{CarriedKey: gormstore.CarriedKey{Kind: kind, ID: id}, Data: data}
	}
	outdated, err := s.Carryover.ChangeCarried(ctx, 0, []gormstore.Carried{row(3, 1, 1), row(1, 0, 2), row(2, 1<<62, 3), row(2, 5, 4), row(2, 6, 5)})
	must(t, err)
	latest, err := s.Carryover.ChangeCarried(ctx, outdated, []gormstore.Carried{row(1, 0, 9), row(2, 5)})
	must(t, err)
	for _, revision := range []int64{0, outdated} {
		if _, err := s.Carryover.ChangeCarried(ctx, revision, []gormstore.Carried{row(3, 1)}); !errors.Is(err, gormstore.ErrCarryoverChanged) {
			t.Errorf("a change of revision %d: %v", revision, err)
		}
	}
	if got, err := s.Carryover.CarryoverRevision(ctx); got != latest || err != nil {
		t.Errorf("the revision is %d, %v; want %d", got, err, latest)
	}
	var got []gormstore.Carried
	for after := (gormstore.CarriedKey{}); ; after = got[len(got)-1].CarriedKey {
		page, err := s.Carryover.Carried(ctx, after, 2)
		must(t, err)
		if len(page) == 0 {
			break
		}
		got = append(got, page...)
	}
	if want := []gormstore.Carried{row(1, 0, 9), row(2, 6, 5), row(2, 1<<62, 3), row(3, 1, 1)}; !reflect.DeepEqual(got, want) {
		t.Errorf("the rows are %v, want %v", got, want)
	}
}

func TestARestoreKeepsTheLevel(t *testing.T) {
	ctx, now := t.Context(), time.Now()
	s := withWebhooks(t, sqliteDSN(t))
	for _, c := range []struct{ saved, supported, want uint32 }{
		{0, 13, 13}, // a new cluster
		{0, 13, 12}, // the backup of a release that saves no level
		{12, 13, 12},
		{13, 14, 13},
		{13, 11, 11},
	} {
		if c.saved != 0 {
			must(t, s.Carryover.SaveCarryover(ctx, gormstore.Carryover{Level: c.saved}))
		}
		birth, err := s.History.Bear(ctx, store.Birth{Cluster: "c", Created: now, Voters: []store.Server{{Name: "a", Level: c.supported}}})
		if err != nil || birth.Voters[0].Level != c.want {
			t.Errorf("%+v: got %+v, %v", c, birth, err)
		}
		_, err = s.History.Renew(ctx, now)
		must(t, err)
	}
}

func TestRollCall(t *testing.T) { testRollCall(t, sqliteDSN(t)) }

func testRollCall(t *testing.T, dsn string) {
	ctx, node, operator := t.Context(), withWebhooks(t, dsn), open(t, dsn)
	unanswered := func(why string, wait time.Duration) {
		t.Helper()
		if answered, err := operator.History.RollCall(ctx, wait); answered || err != nil {
			t.Fatalf("%s: answered %t, %v", why, answered, err)
		}
	}
	wantRenewed := func(why string, birth store.Birth, want bool) {
		t.Helper()
		if log := attest(t, node, gormstore.Attestation{}).Log; log < birth.Log || (log > birth.Log) != want {
			t.Fatalf("%s: log %d after %d", why, log, birth.Log)
		}
	}
	bear := func() store.Birth {
		birth, err := node.History.Bear(ctx, store.Birth{Cluster: "c", Created: time.Now(), Voters: []store.Server{{Name: "a"}}})
		must(t, err)
		return birth
	}
	unanswered("no cluster", time.Hour)
	old := bear()
	wantRenewed("a new cluster", old, false)
	unanswered("the node has just stopped", time.Millisecond)
	wantRenewed("the node answers late", old, false)
	unanswered("an earlier call was answered", time.Millisecond)

	running, stop := context.WithCancel(ctx)
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		for ; running.Err() == nil; time.Sleep(10 * time.Millisecond) {
			node.Attest(ctx, gormstore.Inquiry{}, func(gormstore.Evidence) (nothing gormstore.Attestation) { return nothing })
		}
	}()
	answered, err := operator.History.RollCall(ctx, time.Minute)
	stop()
	<-stopped
	if !answered || err != nil {
		t.Errorf("with a running node: answered %t, %v", answered, err)
	}

	_, err = operator.History.Renew(ctx, time.Now())
	must(t, err)
	wantRenewed("before the new nodes start", old, true)
	wantErrorText(t, "accepting a renewal", operator.History.AcceptLoss(ctx, time.Now()), "waits for its new nodes")
	next := bear()
	wantRenewed("an old node", old, true)
	wantRenewed("a new node", next, false)
}

func TestABusyNodeAnswersInADumpOfTheLastRelease(t *testing.T) {
	ctx, node := t.Context(), newTimeline(t, time.Now())
	must(t, node.Schema.MigrateTo(ctx, 29))
	operator := open(t, "sqlite:"+node.file)
	if answered, err := operator.History.RollCall(ctx, time.Millisecond); answered || err != nil {
		t.Fatalf("answered %t, %v", answered, err)
	}
	wantCall := func(want int64) {
		t.Helper()
		if got, err := operator.Marks.Mark(ctx, "roll_call"); got != want || err != nil {
			t.Fatalf("the roll call's mark is %d, %v; want %d", got, err, want)
		}
	}
	wantCall(1)
	node.Overload(t)
	attest(t, node.Store, gormstore.Attestation{})
	wantCall(0)
}

func TestNoRollCallInAnOldDump(t *testing.T) {
	l := newTimeline(t, time.Now())
	must(t, l.Schema.MigrateTo(t.Context(), 26))
	if answered, err := open(t, "sqlite:"+l.file).History.RollCall(t.Context(), time.Hour); answered || err != nil {
		t.Errorf("answered %t, %v", answered, err)
	}
}

func TestAcceptLossRefusesACopiedFile(t *testing.T) {
	l := newTimeline(t, time.Now())
	inSQLite(t, "sqlite:"+l.file, "UPDATE births SET cluster = 'copied:1:c'")
	wantErrorText(t, "accepting", l.History.AcceptLoss(t.Context(), time.Now()), "copy --undo")
}
