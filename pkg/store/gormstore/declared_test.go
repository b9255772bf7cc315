package gormstore

import (
	"io/fs"
	"strings"
	"testing"
)

// The pattern declaration must match every collation that a migration declares, or repairCollations would replace it with the default.
func TestEveryDeclaredCollationIsRecognized(t *testing.T) {
	files := newMySQL("").migrations
	names, err := fs.Glob(files, "*.sql")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		text, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}
		rest := strings.ReplaceAll(declaration.ReplaceAllString(string(text), ""), "COLLATE "+textCollation, "")
		if strings.Contains(rest, "COLLATE") {
			t.Errorf("%s: declare a collation as NAME TYPE CHARACTER SET x COLLATE y", name)
		}
	}
	declared, err := declaredCollations(files)
	if err != nil {
		t.Fatal(err)
	}
	for column, want := range map[string]string{"skills.mode": "utf8mb4_bin", "links.token": "ascii_bin", "buckets.name": "ascii_bin", "players.name": ""} {
		if declared[column] != want {
			t.Errorf("%s is declared as %q, want %q", column, declared[column], want)
		}
	}
}
