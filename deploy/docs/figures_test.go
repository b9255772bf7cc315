package docs

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/internal/checkout"
	"teahouse/pkg/cluster/versions"
)

func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// The table of releases lists each release, and this build's cluster level and schema.
func TestReleaseTable(t *testing.T) {
	const file = "en/internals/versioning.md"
	text := read(t, file)
	for _, release := range regexp.MustCompile(`(?m)^[^#\s]+`).FindAllString(read(t, "../RELEASES"), -1) {
		if !strings.Contains(text, "\n| "+release+" |") {
			t.Errorf("%s has no row for release %s", file, release)
		}
	}
	level := versions.Levels().Max
	old := regexp.MustCompile(`(?m)^\| Current \|.*$`).FindString(text)
	current := fmt.Sprintf("| Current | %d | %s |", level, newestSchema(t))
	switch {
	case old == "":
		t.Fatalf("%s has no row for the current build", file)
	case old == current:
	case !*update:
		t.Errorf("%s is out of date: go test ./deploy/docs -update", file)
	default:
		if err := os.WriteFile(file, []byte(strings.Replace(text, old, current, 1)), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// newestSchema returns the number of the last migration.
func newestSchema(t *testing.T) string {
	t.Helper()
	migrations, err := filepath.Glob("../../pkg/store/gormstore/migrations/sqlite/*.sql")
	if err != nil || len(migrations) == 0 {
		t.Fatalf("found no migration: %v", err)
	}
	number, _, _ := strings.Cut(filepath.Base(slices.Max(migrations)), "_")
	return strings.TrimLeft(number, "0")
}

// A figure that a page gives beside a setting, as in "`--drain` (10 s)" or "500 matches (`--transfer-rate`)", is in that
// setting's row of the generated reference.
func TestQuotedDefaults(t *testing.T) {
	quoted := regexp.MustCompile("`--(?P<flag>[a-z-]+)` \\((?P<figure>\\d[\\d,]*)|(?P<figure>\\d[\\d,]*)(?: [A-Za-z']+){0,5} \\(`--(?P<flag>[a-z-]+)`\\)")
	reference := read(t, "en/reference/configuration.md")
	checked := 0
	for _, page := range checkout.Files(t, "../..", ".md", "deploy/docs") {
		text := read(t, filepath.Join("../..", page))
		for _, at := range quoted.FindAllStringSubmatchIndex(text, -1) {
			flag := string(quoted.ExpandString(nil, "$flag", text, at))
			figure := strings.ReplaceAll(string(quoted.ExpandString(nil, "$figure", text, at)), ",", "")
			row := regexp.MustCompile("(?m)^- `" + flag + "`.*$").FindString(reference)
			if !slices.Contains(regexp.MustCompile(`\d+`).FindAllString(row, -1), figure) {
				t.Errorf("%s: %q does not agree with the reference: %s", page, text[at[0]:at[1]], row)
			}
			checked++
		}
	}
	if checked < 10 {
		t.Errorf("%d figures were checked", checked)
	}
}
