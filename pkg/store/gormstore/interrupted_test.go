package gormstore_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/store/gormstore"
)

// An interrupted MySQL migration is recognized by its parts, so each table and each change to one must be written as partMade expects.
func TestPartsOfMigrationsAreKnown(t *testing.T) {
	dsn := sqliteDSN(t)
	s, db := open(t, dsn), look(t, dsn)
	must(t, s.Schema.MigrateTo(t.Context(), 18))
	_, last, err := s.Schema.Version(t.Context())
	must(t, err)
	after := db.schema(t)
	for version := int64(19); version <= last; version++ {
		before := after
		must(t, s.Schema.MigrateTo(t.Context(), version))
		after = db.schema(t)
		parts := gormstore.MySQLParts(t, version)
		for name, table := range after {
			old, existed := before[name]
			grown := len(table.columns)+len(table.indexes) > len(old.columns)+len(old.indexes)
			changes := slices.ContainsFunc(parts, func(p string) bool { return strings.Contains(p, " "+name+".") })
			if slices.Contains(parts, "table "+name) == existed || existed && grown && !changes {
				t.Errorf("migration %d makes or changes %s, but its parts are %q", version, name, parts)
			}
		}
	}
}

// changes returns the schema changes of a MySQL migration, each with the statements that prepare it.
func changes(t *testing.T, version int64) (up, down [][]string) {
	paths, _ := filepath.Glob(fmt.Sprintf("migrations/mysql/%05d_*", version))
	text, err := os.ReadFile(paths[0])
	must(t, err)
	split := func(text string) (all [][]string) {
		var change []string
		for statement := range strings.SplitSeq(text, ";\n") {
			change = append(change, statement)
			if strings.TrimSpace(statement) != "" && !strings.Contains(statement, "SET @") && !strings.Contains(statement, "PREPARE ") {
				all, change = append(all, change), nil
			}
		}
		return all
	}
	ups, downs, _ := strings.Cut(string(text), "-- +goose Down")
	return split(ups), split(downs)
}

// testInterrupted stops each migration since the first release after each of its changes, in both directions, and then migrates in both.
func testInterrupted(t *testing.T, dsn string) {
	ctx, s, db := t.Context(), open(t, dsn), look(t, dsn)
	to := func(version int64) string {
		t.Helper()
		must(t, s.Schema.MigrateTo(ctx, version))
		return fmt.Sprint(db.strings(t, "SELECT CONCAT(table_name, '.', column_name) FROM information_schema.columns WHERE table_schema = DATABASE() "+
			"UNION SELECT CONCAT(table_name, ':', index_name) FROM information_schema.statistics WHERE table_schema = DATABASE() ORDER BY 1"))
	}
	run := func(changes [][]string) {
		_, end := session(t, dsn, slices.Concat(changes...)...)
		end()
	}
	_, last, err := s.Schema.Version(ctx)
	must(t, err)
	whole := to(last)

	// The rows of a table that the rollback has not reached stay.
	must(t, s.Chat.SetChatLimit(ctx, 5))
	to(23)
	db.strings(t, "DROP TABLE bans")
	must(t, s.Schema.Migrate(ctx))
	if limit, _, err := s.Chat.ChatLimit(ctx); err != nil || limit != 5 || to(last) != whole {
		t.Errorf("after an interrupted rollback: chat limit %d, %v, or an incomplete schema", limit, err)
	}

	// Release 0.9.0 migrated up from an interrupted rollback, so older versions can have holes too.
	db.strings(t, "ALTER TABLE players DROP KEY players_by_name")
	if to(last) != whole {
		t.Error("an older version's index stays missing")
	}
	db.strings(t, "RENAME TABLE accounts TO elsewhere")
	if err := s.Schema.Migrate(ctx); err == nil || !strings.Contains(err.Error(), "table accounts") || slices.Contains(db.tables(t), "accounts") {
		t.Errorf("without the table of accounts: %v", err)
	}
	db.strings(t, "RENAME TABLE elsewhere TO accounts")

	for version := last; version > 18; version-- {
		want := map[int64]string{version: to(version)}
		want[version-1] = to(version - 1)
		ups, downs := changes(t, version)
		for from, all := range map[int64][][]string{version - 1: ups, version: downs} {
			for done := 1; done <= len(all); done++ {
				for target, schema := range want {
					to(from)
					run(all[:done])
					if to(target) != schema {
						t.Fatalf("after %d changes of migration %d from version %d, the schema does not become version %d", done, version, from, target)
					}
				}
			}
		}
	}
}
