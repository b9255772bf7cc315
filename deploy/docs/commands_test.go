package docs

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/internal/checkout"
)

// command is one that a page tells its reader to type, up to where the shell takes over.
var command = regexp.MustCompile("(?m)(?:go run \\./(?:deploy/)?|teahouse-|`|`deploy/)(bench|local|node|gateway) ([^`\n#|&;<>()]+)")

// What the pages tell people to type exists: each command and each of its flags.
func TestCommands(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	const top = "../.."
	bin := t.TempDir()
	for _, program := range []string{"bench", "deploy/local", "node", "gateway"} {
		if out, err := exec.Command("go", "build", "-o", bin, filepath.Join(top, program)).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	helps := make(map[string]string)
	help := func(program string, words []string) string {
		key := program + " " + strings.Join(words, " ")
		if _, known := helps[key]; !known {
			out, _ := exec.Command(filepath.Join(bin, program), append(slices.Clone(words), "--help")...).CombinedOutput()
			helps[key] = string(out) // of the deepest command that these words name
		}
		return helps[key]
	}
	checked := 0
	for _, page := range checkout.Files(t, top, ".md") {
		if page == "CHANGELOG.md" {
			continue
		}
		text, err := os.ReadFile(filepath.Join(top, page))
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range command.FindAllStringSubmatch(foreign.ReplaceAllString(strings.ReplaceAll(string(text), "\\\n", " "), ""), -1) {
			program, args := m[1], strings.Fields(m[2])
			var words []string
			for _, arg := range args {
				if !subcommand.MatchString(arg) {
					break
				}
				words = append(words, arg)
			}
			says := help(program, words[:min(len(words), 4)])
			_, usage, _ := strings.Cut(says, "Usage:\n  "+program)
			usage, _, _ = strings.Cut(usage, "\n")
			if usage == "" || len(words) > 0 && !slices.Contains(strings.Fields(usage), words[0]) {
				t.Errorf("%s: %q: %s has no such command", page, m[0], program)
				continue
			}
			checked++
			for _, flag := range option.FindAllStringSubmatch(m[2], -1) {
				if !strings.Contains(says, flag[1]+" ") && !strings.Contains(says, flag[1]+"\n") {
					t.Errorf("%s: %q: no flag %s", page, m[0], flag[1])
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("%d commands were checked", checked)
	}
}

var (
	subcommand = regexp.MustCompile(`^[a-z][a-z-]*$`)
	foreign    = regexp.MustCompile(`(?m)^.*(kubectl|systemctl|journalctl) .*$`) // their arguments are called like programs
	option     = regexp.MustCompile(`(?:^|\s)(--[a-z][a-z-]*)`)
)
