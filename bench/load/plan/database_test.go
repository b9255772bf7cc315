package plan

import (
	"strings"
	"testing"
	"time"

	"teahouse/node/storage/retention"
	"teahouse/pkg/store"
)

func TestDatabaseSize(t *testing.T) {
	c := Known()
	c.MovesPerHand, c.ArchiveBytes = 86.4, 4000
	p, err := Make(c, Load{Players: 10_000, Pace: 10 * time.Second, Cores: 4, Use: 0.5}) // a million hands a day
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := p.Print(&out); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"database size 264 GB 0.660 GB per day for 400 days", "624 GB with --archive database"} {
		if !strings.Contains(strings.Join(strings.Fields(out.String()), " "), want) {
			t.Errorf("no %q in\n%s", want, &out)
		}
	}
}

func TestDatabaseSizeAssumesTheDefaultRetention(t *testing.T) {
	days := retention.Defaults().Days
	if hands, records := days[store.OldHands], days[store.OldArchives]; hands != handDays || records != recordDays {
		t.Errorf("nodes keep hands for %d days and records for %d", hands, records)
	}
}
