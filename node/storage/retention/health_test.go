package retention

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/runtime/duty"
)

func TestFailedPassesAreReportedUntilOneSucceeds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var jobs duty.Ledger
		s := &shelf{old: map[string]int64{}, fails: errors.New("denied")}
		go keeper(t, s, func() (uint64, bool) { return 1, true }).Run(jobs.Attach(t.Context()))
		time.Sleep(25 * time.Minute)
		if got := jobs.Troubles(); len(got) != 1 || got[0].Job != duty.Retention || got[0].What != "keeps failing: denied" {
			t.Errorf("between two failed passes: %v", got)
		}
		s.set(func() { s.fails = nil })
		time.Sleep(again)
		if got := jobs.Troubles(); len(got) != 0 {
			t.Errorf("after a complete pass: %v", got)
		}
	})
}
