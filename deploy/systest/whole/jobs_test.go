package whole

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/health"
)

func TestHealthNamesAFailingJob(t *testing.T) {
	slow(t)
	words := filepath.Join(t.TempDir(), "words.txt")
	if err := os.WriteFile(words, []byte("rude\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	simulate(t, 1, 1, 1, func(c *host.Config) { c.HiddenWords = words }, func(w *world) {
		w.becomesHealthy()
		w.must(os.Rename(words, words+".moved"))
		w.staysHealthy(45 * time.Second)
		time.Sleep(20 * time.Second)
		found := w.health("operator").Problems
		if len(found) != 1 || found[0].Runbook != health.JobFailing || !strings.Contains(found[0].What, `"word list" keeps failing`) {
			w.t.Errorf("admin health: %+v", found)
		}
		w.must(os.Rename(words+".moved", words))
		w.becomesHealthy()
	})
}
