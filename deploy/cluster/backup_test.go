package cluster

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFirstStartAfterARestoreNeedsItsDatabase(t *testing.T) {
	for _, c := range []struct{ restored, started, refusal string }{
		{"", "file:db.dsn", "restored into SQLite"},
		{"", MariaDB, "restored into SQLite"},
		{"file:admin.dsn", "", "start with the restore's --db"},
	} {
		data := t.TempDir()
		right := &Supervisor{cfg: Config{Database: c.restored}, data: data}
		wrong := &Supervisor{cfg: Config{Database: c.started}, data: data}
		if err := os.WriteFile(filepath.Join(data, restoredFile), []byte(right.databaseKind()), 0o600); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			if err := wrong.checkDatabase(); !strings.Contains(fmt.Sprint(err), c.refusal) {
				t.Errorf("restored with --db %q and started with %q: %v", c.restored, c.started, err)
			}
		}
		if err := right.checkDatabase(); err != nil {
			t.Errorf("--db %q both times: %v", c.restored, err)
		}
		if err := wrong.checkDatabase(); err != nil {
			t.Errorf("a later move from --db %q to %q: %v", c.restored, c.started, err)
		}
	}
}
