package shard

import (
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/versions"
)

// wantVerdict waits as a deploy tool does, and expects the match to be paused with this reason, or running if reason is "".
func (d *deploying) wantVerdict(reason string) {
	d.t.Helper()
	s := d.shards[d.leading()]
	for began := time.Now(); s.census().GetPendingMatches() > 0; time.Sleep(100 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			d.t.Fatalf("no verdict: %v", s.census())
		}
	}
	use := s.Games()[0]
	got := strings.Join(use.PauseReasons, ";")
	if (use.PausedMatches == 0) != (reason == "") || !strings.Contains(got, reason) || strings.Contains(got, "\n") {
		d.t.Fatalf("%v, want the reason %q", use, reason)
	}
}

func TestCensusAwaitsChecksAndGivesReasons(t *testing.T) {
	scriptDeployments(t, "script", 1, func(t *testing.T, d *deploying) {
		d.everywhere("", d.script(&racer{field: "heap", delay: 3 * time.Second}))
		d.wantVerdict(`view field "pile"`)
		w := &racer{field: "pile", delay: 3 * time.Second}
		d.everywhere("", d.script(w))
		d.wantVerdict("")
		w.buggy.Store(true)
		d.answer(1, 1, `{"N":1}`)
		time.Sleep(time.Second)
		d.wantVerdict("a call of the script has failed")
	})
	deployments(t, "panic", versions.Stalls, 1, inLog, func(t *testing.T, d *deploying) {
		d.everywhere("next", panickingRace(2)(1))
		d.wantVerdict("panicked")
		d.everywhere("first", firstRace())
		d.wantVerdict("")
	})
}
