package docs

import (
	"cmp"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"teahouse/gateway/edge"
	"teahouse/node/program"
	"teahouse/pkg/process"
)

// printingRole makes the test binary print the settings of that server.
const printingRole = "DOCS_TEST_PRINTING_ROLE"

var (
	settingRow     = regexp.MustCompile("(?m)^- `([a-z-]+)`(?: ↻)?(?: ◆)?(?: \\(`(.+?)`\\))?: (.*)$")
	defaultInWords = regexp.MustCompile(`\(default: ([^;)]+?)(?:[;,] |\)$)`)
	defaultAsValue = regexp.MustCompile(`[(;] ?default ([^ ,;)]+(?: MiB)?)`)
	printedSetting = regexp.MustCompile(`(?m)^  ([a-z-]+): (.*?) +# `)
)

// wholeOutput is the key under which printConfig returns all that the program has printed.
const wholeOutput = ""

// printConfig returns the values that --print-config shows for a configuration file.
func printConfig(t *testing.T, role, config string) (map[string]string, error) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "teahouse.yaml")
	if err := os.WriteFile(file, []byte(role+":\n"+config), 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(os.Args[0], "-test.run=^TestDocumentedDefaults$")
	cmd.Env = []string{printingRole + "=" + role, "TEAHOUSE_CONFIG=" + file}
	out, err := cmd.CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("%w: %s", err, out)
	}
	values := map[string]string{wholeOutput: string(out)}
	for _, m := range printedSetting.FindAllStringSubmatch(string(out), -1) {
		values[m[1]] = m[2]
	}
	return values, nil
}

func gatewayCommand(p *process.Process) *cobra.Command {
	p.Role = "gateway"
	cmd := &cobra.Command{Use: "gateway"}
	new(edge.Flags).Add(cmd.Flags())
	return cmd
}

// An operator copies each default from the reference into the configuration file.
func TestDocumentedDefaults(t *testing.T) {
	servers := map[string]func(*process.Process) *cobra.Command{"gateway": gatewayCommand, "node": program.Command()}
	if role := os.Getenv(printingRole); role != "" {
		os.Args = []string{role, "--print-config"}
		process.Main(servers[role])
	}
	page, err := os.ReadFile("en/reference/configuration.md")
	if err != nil {
		t.Fatal(err)
	}
	section := func(title string) string {
		_, rest, _ := strings.Cut(string(page), "\n## "+title+"\n")
		rows, _, _ := strings.Cut(rest, "\n## ")
		return rows
	}
	for role := range servers {
		var config strings.Builder
		var unchanged []string // a default that a package fills in later is printed as 0, so its value can only be accepted
		for _, row := range settingRow.FindAllStringSubmatch(section("Both programs")+section(role), -1) {
			name, text := row[1], row[2]
			if m := defaultInWords.FindStringSubmatch(row[3]); m != nil {
				text = cmp.Or(text, m[1])
			}
			if text != "" && name != "async-teardown" { // its default depends on the system
				unchanged = append(unchanged, name)
			}
			if m := defaultAsValue.FindStringSubmatch(row[3]); m != nil {
				text = cmp.Or(text, m[1])
			}
			if text != "" {
				fmt.Fprintf(&config, "  %s: %q\n", name, text)
			}
		}
		want, err := printConfig(t, role, "")
		if err != nil || len(unchanged) < 15 {
			t.Fatalf("%s has %d defaults: %v", role, len(unchanged), err)
		}
		got, err := printConfig(t, role, config.String())
		if err != nil {
			t.Errorf("%s refuses a default: %v", role, err)
			continue
		}
		for _, name := range unchanged {
			if got[name] != want[name] || want[name] == "" {
				t.Errorf("with its documented default, the %s's %s is %s instead of %s", role, name, got[name], want[name])
			}
		}
	}
	got, err := printConfig(t, "gateway", "  access-log: false\n")
	if err != nil || got["access-log"] != `""` || !strings.Contains(got[wholeOutput], "read as off") {
		t.Errorf("access-log: false gives %v:\n%s", err, got[wholeOutput])
	}
	for _, name := range []string{"certs", "known-nodes", "acme-folder"} {
		if _, err := printConfig(t, "gateway", "  "+name+": false\n"); !strings.Contains(fmt.Sprint(err), name+": expected a path") {
			t.Errorf("%s cannot be off, but false gives %v", name, err)
		}
	}
}
