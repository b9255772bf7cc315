package siege

import (
	"testing"

	"teahouse/bench/report"
)

func TestHonestPlayersMustHavePlayed(t *testing.T) {
	played := report.Summary{HandsFinished: 1, MovesAcked: 9}
	for name, c := range map[string]struct {
		attacked report.Summary
		broken   int
	}{
		"a hand with moves":   {played, 0},
		"a hand of auto-play": {report.Summary{HandsFinished: 1}, 1},
		"no finished hand":    {report.Summary{MovesAcked: 9}, 1},
	} {
		if got := (Report{Calm: played, Attacked: c.attacked}).Broken(); len(got) != c.broken {
			t.Errorf("%s: %q", name, got)
		}
	}
}
