package whole

import (
	"database/sql"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/health"
)

// An operator starts one node on a copy of the database while that is down, and later puts it back. The audit of play finds every hand in the original.
func TestNodeOnACopyOfTheDatabase(t *testing.T) {
	slow(t)
	simulate(t, 1, 3, 1, nil, func(w *world) {
		open := func(file string) *sql.DB {
			db, err := sql.Open("sqlite3", "file:"+file+"?_pragma=busy_timeout(10000)")
			w.must(err)
			return db
		}
		file := filepath.Join(w.dir, "copy.db")
		original, copied := open(strings.TrimPrefix(w.database(), "sqlite:")), open(file)
		defer original.Close()
		defer copied.Close()
		hands := func(db *sql.DB) (n int) {
			w.must(db.QueryRow("SELECT COUNT(*) FROM settlements").Scan(&n))
			return n
		}
		w.pace = 100 * time.Millisecond
		w.play(func() {
			w.term("node-2")
			_, err := original.Exec("VACUUM INTO ?", file)
			w.must(err)
			w.must(os.Chmod(file, 0o600))
			before := hands(original)
			w.kill(databaseHost)
			w.tune = func(cfg *host.Config) { cfg.Database, cfg.Machine.Database = "sqlite:"+file, nil }
			w.start("node-2")
			time.Sleep(15 * time.Second)
			w.start(databaseHost)
			time.Sleep(30 * time.Second)
			problems := w.health("operator").Problems
			named := slices.ContainsFunc(problems, func(p health.Problem) bool {
				return p.Runbook == health.DatabaseDegraded && fmt.Sprint(p.Where) == "[node-2]" && strings.Contains(p.What, "not the database of node-1, node-3")
			})
			if !named {
				w.t.Errorf("admin health: %+v", problems)
			}
			for _, s := range w.ask(nil).Shards {
				if s.Leader == "node-2" {
					w.t.Errorf("node-2 leads group %d", s.Group)
				}
			}
			w.await(func() error {
				if hands(original) < before+4 {
					return fmt.Errorf("the other nodes have settled %d hands", hands(original)-before)
				}
				return nil
			})
			w.term("node-2")
			if astray := hands(copied) - before; astray > 0 {
				w.t.Errorf("%d hands were settled in the copy", astray)
			}
			w.tune = nil
			w.start("node-2")
			w.becomesHealthy()
		})
	})
}
