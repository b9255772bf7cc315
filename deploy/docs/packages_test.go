package docs

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/internal/checkout"
)

var (
	firstCell = regexp.MustCompile("(?m)^\\| `[^|]*")
	codeSpan  = regexp.MustCompile("`([^`]+)`")
)

// listedDirs returns the directories that the first column of a page's tables names, relative to base.
func listedDirs(t *testing.T, page, base string) (dirs []string) {
	t.Helper()
	for _, cell := range firstCell.FindAllString(read(t, "../../"+page), -1) {
		for _, name := range codeSpan.FindAllStringSubmatch(cell, -1) {
			dirs = append(dirs, path.Join(base, name[1]))
		}
	}
	return dirs
}

// Every package is listed in the README of its top-level directory, and every listed directory exists. Where the packages are
// grouped by subject, the README lists only the subjects.
// Protobuf packages and the templates of new projects need no entry.
func TestPackagesAreListed(t *testing.T) {
	const stateParts = "node/coordinator/state/internal"
	grouped := []string{"bench", "gateway", "node", "pkg"}
	pages := map[string]string{stateParts: "DESIGN.md"}
	for _, top := range []string{"bench", "deploy", "gateway", "node", "pkg", "registry"} {
		pages[top] = top + "/README.md"
	}
	var listed []string
	for base, page := range pages {
		listed = append(listed, base)
		for _, dir := range listedDirs(t, page, base) {
			if _, err := os.Stat("../../" + dir); err != nil {
				t.Errorf("%s lists %s, which does not exist: remove or rename the entry", page, dir)
			}
			listed = append(listed, dir)
		}
	}
	for _, file := range checkout.Files(t, "../..", ".go") {
		dir := path.Dir(file)
		if parts := strings.Split(dir, "/"); len(parts) > 2 && slices.Contains(grouped, parts[0]) && !strings.HasPrefix(dir, stateParts) {
			dir = path.Join(parts[:2]...)
		}
		generated := strings.HasSuffix(dir, "pb")
		template := strings.HasPrefix(dir, "deploy/local/internal/starter/templates/")
		if generated || template || slices.Contains(listed, dir) {
			continue
		}
		base, _, _ := strings.Cut(dir, "/")
		if strings.HasPrefix(dir, stateParts+"/") {
			base = stateParts
		}
		t.Errorf("package %s is not listed. Add this line to the table of its group in %s:\n| `%s` | WHAT IT DOES |",
			dir, pages[base], strings.TrimPrefix(dir, base+"/"))
		listed = append(listed, dir)
	}
}
