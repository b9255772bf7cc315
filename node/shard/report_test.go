package shard

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"

	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

func TestReports(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", ``, 1, 11, 12, 0, 14), false)
		before := c.entryCount()
		report := func(player uint64, seat uint32, text string, want wirepb.Code) {
			t.Helper()
			c.want(c.call("table.report", tableID(1), player, 1, &wirepb.ReportRequest{Seat: seat, Hand: 2, Text: text}), want)
		}
		report(11, 1, " slow \n", wirepb.Code_OK)
		report(12, 3, strings.Repeat("慢", maxReport), wirepb.Code_OK)
		report(12, 3, strings.Repeat("慢", maxReport+1), wirepb.Code_BAD_REQUEST)
		report(11, 1, " \n", wirepb.Code_BAD_REQUEST)
		report(11, 0, "about himself", wirepb.Code_BAD_REQUEST)
		report(11, 2, "about a bot", wirepb.Code_BAD_REQUEST)
		report(11, 4, "about nobody", wirepb.Code_BAD_REQUEST)
		report(13, 1, "a stranger", wirepb.Code_NOT_SEATED)
		c.results.mu.Lock()
		c.results.err = errors.New("no database")
		c.results.mu.Unlock()
		report(11, 1, "slow", wirepb.Code_UNAVAILABLE)

		if len(c.results.reports) != 2 {
			t.Fatalf("stored %+v", c.results.reports)
		}
		got := c.results.reports[0]
		got.At = got.At.Round(0)
		if want := (store.Report{Cluster: "c", Table: tableID(1), Hand: 2, By: 11, About: 12, Text: "slow", At: got.At}); got != want || got.At.IsZero() {
			t.Errorf("stored %+v", got)
		}
		if n := c.entryCount(); n != before {
			t.Errorf("%d entries", n-before)
		}
	})
}
