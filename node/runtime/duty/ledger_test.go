package duty

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func wantTroubles(t *testing.T, l *Ledger, want string) {
	t.Helper()
	synctest.Wait()
	var got []string
	for _, one := range l.Troubles() {
		got = append(got, fmt.Sprintf("%s %s, for %v", one.Job.Name, one.What, time.Since(one.Since)))
	}
	if text := strings.Join(got, "; "); text != want {
		t.Errorf("troubles: %q, want %q", text, want)
	}
}

func TestAJobIsInTroubleFromItsSecondFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l Ledger
		ctx, denied := l.Attach(t.Context()), errors.New("denied")
		Visits.End(ctx, errors.New("slow"))
		wantTroubles(t, &l, "")
		time.Sleep(time.Minute)
		Visits.End(ctx, denied)
		for _, j := range []Job{Mutes, Mutes, {}, {}} {
			j.End(ctx, denied)
			Packing.End(t.Context(), denied) // has no ledger
		}
		wantTroubles(t, &l, "mutes keeps failing: denied, for 0s; visits keeps failing: denied, for 1m0s")
		l.Excuse()
		wantTroubles(t, &l, "")
		Visits.End(ctx, denied)
		wantTroubles(t, &l, "visits keeps failing: denied, for 1m0s")
		Visits.End(ctx, nil)
		Visits.End(ctx, denied)
		wantTroubles(t, &l, "")
	})
}

func TestAJobFallsBehind(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l Ledger
		ctx := l.Attach(t.Context())
		for _, j := range []Job{Leaderboards, Retention, ObjectScrub} {
			j.Begin(ctx)
		}
		for range 15 {
			Packing.Backlog(ctx, true)
			time.Sleep(time.Minute)
		}
		wantTroubles(t, &l, "")
		time.Sleep(time.Second)
		wantTroubles(t, &l, "leaderboards is behind: its current run has not finished, for 15m1s; packing is behind: it has not cleared its backlog, for 15m1s")
		Leaderboards.End(ctx, nil)
		Packing.Backlog(ctx, false)
		time.Sleep(24 * time.Hour)
		wantTroubles(t, &l, "retention is behind: its current run has not finished, for 24h15m1s")
	})
}

func TestAPollReportsWhileItLeads(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l Ledger
		var follows atomic.Bool
		go Poll{
			Job: BanExpiry, Every: time.Hour, Pause: func(int) time.Duration { return time.Second },
			Leads: func() bool { return !follows.Load() }, Step: func(context.Context) error { return errors.New("denied") },
		}.Run(l.Attach(t.Context()))
		time.Sleep(3 * time.Second)
		wantTroubles(t, &l, "ban expiry keeps failing: denied, for 2s")
		follows.Store(true)
		time.Sleep(time.Second)
		wantTroubles(t, &l, "")
	})
}
