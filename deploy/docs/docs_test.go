// Package docs holds the documents for users and operators. It has tests only: they hold what the documents say against the programs.
package docs

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"github.com/spf13/pflag"

	"teahouse/deploy/internal/checkout"
	"teahouse/gateway/edge"
	"teahouse/node/program"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/process"
	"teahouse/pkg/process/logging"
)

var update = flag.Bool("update", false, "write what is generated")

// The list of settings says what the programs' flags say.
func TestConfiguration(t *testing.T) {
	var gateway edge.Flags
	node := program.Command()(new(process.Process)).Flags()
	node.Lookup("async-teardown").DefValue = "true" // as on Linux with amd64
	flags := map[string]*pflag.FlagSet{"gateway": pflag.NewFlagSet("", pflag.ContinueOnError), "node": node}
	gateway.Add(flags["gateway"])
	for _, f := range flags {
		new(logging.Config).AddFlags(f)
	}
	live, err := gateway.Adjust(flags["gateway"])
	if err != nil {
		t.Fatal(err)
	}
	live = append(live, "log-level")
	// A setting whose help or default differs between the programs is listed under each.
	shared := func(name string) bool {
		a, b := flags["gateway"].Lookup(name), flags["node"].Lookup(name)
		return a != nil && b != nil && a.Usage == b.Usage && a.DefValue == b.DefValue
	}
	var list strings.Builder
	for _, part := range []struct {
		title string
		of    []string
	}{{"Both programs", []string{"gateway", "node"}}, {"gateway", []string{"gateway"}}, {"node", []string{"node"}}} {
		fmt.Fprintf(&list, "\n## %s\n\n", part.title)
		flags[part.of[0]].VisitAll(func(f *pflag.Flag) {
			if f.Hidden || shared(f.Name) != (len(part.of) == 2) {
				return
			}
			kind, usage := pflag.UnquoteUsage(f)
			name := "`" + f.Name + "`"
			if slices.Contains(live, f.Name) {
				name += " ↻"
			}
			if slices.Contains(part.of, "node") {
				name += scopeMark(t, node.Lookup(f.Name))
			}
			if !slices.Contains([]string{"", "[]", "0", "0s", "false"}, f.DefValue) {
				name += " (`" + f.DefValue + "`)"
			}
			if kind != "" && strings.ToUpper(kind) == kind && !strings.Contains(usage, kind) {
				usage = kind + ": " + usage
			}
			fmt.Fprintf(&list, "- %s: %s\n", name, usage)
		})
	}
	const file, mark = "en/reference/configuration.md", "-update -->\n"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	head, was, found := strings.Cut(string(text), mark)
	if !found {
		t.Fatalf("%s has no place for the list", file)
	}
	if was == list.String() {
		return
	}
	if !*update {
		t.Fatalf("%s is not what the flags say: go test ./deploy/docs -update", file)
	}
	if err := os.WriteFile(file, []byte(head+mark+list.String()), 0o644); err != nil {
		t.Fatal(err)
	}
}

// scopeMark marks a node's flag that belongs to the cluster. Each flag must declare whose it is.
func scopeMark(t *testing.T, f *pflag.Flag) string {
	_, ofCluster := setting.OfCluster(f)
	if ofCluster == setting.IsMachine(f) {
		t.Errorf("declare the node's --%s with either setting.Machine or setting.Cluster", f.Name)
	}
	if ofCluster {
		return " ◆"
	}
	return ""
}

// link is a link in a document, with its place in the page.
var link = regexp.MustCompile(`\]\(([^)#\s]*)(#[^)\s]*)?\)`)

// A link within the repository leads to something: a file, a folder, a heading.
func TestLinks(t *testing.T) {
	const top = "../.."
	checked := 0
	for _, page := range checkout.Files(t, top, ".md") {
		if strings.HasPrefix(page, "deploy/protocol/text") { // these are parts of pkg/wire/PROTOCOL.md
			continue
		}
		path := filepath.Join(top, page)
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range link.FindAllStringSubmatch(string(text), -1) {
			to, heading := m[1], strings.TrimPrefix(m[2], "#")
			if strings.Contains(to, ":") || to == "" && heading == "" {
				continue
			}
			checked++
			file := path
			if to != "" {
				file = filepath.Join(filepath.Dir(path), to)
			}
			if _, err := os.Stat(file); err != nil {
				t.Errorf("%s: %v", path, err)
			} else if heading != "" && !slices.Contains(headings(t, file), heading) {
				t.Errorf("%s: %s has no heading %q", path, file, heading)
			}
		}
	}
	if checked < 50 {
		t.Errorf("%d links were followed", checked)
	}
}

// headings are a page's, as links name them.
func headings(t *testing.T, file string) (all []string) {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range strings.Split(string(text), "\n") {
		if title := strings.TrimLeft(line, "#"); title != line {
			plain := strings.Map(func(r rune) rune {
				if r == ' ' {
					return '-'
				}
				if r == '-' || r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) {
					return unicode.ToLower(r)
				}
				return -1
			}, strings.TrimSpace(title))
			all = append(all, plain)
		}
	}
	return all
}

// Each promise names a test that exists. What a test says cannot be checked here, only that it is not gone.
func TestPromises(t *testing.T) {
	const file = "en/internals/testing.md"
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	tests := make(map[string]bool)
	for _, path := range checkout.Files(t, "../..", "_test.go") {
		code, err := os.ReadFile(filepath.Join("../..", path))
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range testFunc.FindAllStringSubmatch(string(code), -1) {
			tests[m[1]] = true
		}
	}
	promises := 0
	_, list, _ := strings.Cut(string(text), "\n## Guarantees and their tests\n")
	for _, line := range strings.Split(list, "\n") {
		item, isItem := strings.CutPrefix(line, "- ")
		if !isItem {
			continue
		}
		promises++
		promise, names, _ := strings.Cut(item, ": ")
		held := testName.FindAllString(names, -1)
		if len(held) == 0 {
			t.Errorf("nothing holds %q", promise)
		}
		for _, name := range held {
			if !tests[name] {
				t.Errorf("%s, which is to hold %q, does not exist", name, promise)
			}
		}
	}
	if promises < 20 {
		t.Errorf("%s has %d promises", file, promises)
	}
}

var (
	testFunc = regexp.MustCompile(`(?m)^func (Test\w+)\(`)
	testName = regexp.MustCompile(`Test\w+`)
)
