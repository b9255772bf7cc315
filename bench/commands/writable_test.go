package commands

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"teahouse/pkg/process"
)

// starts reports whether a command line passes the checks that precede its run.
func starts(args ...string) (started bool, err error) {
	root := Root(new(process.Process))
	for _, cmd := range root.Commands() {
		cmd.RunE = func(*cobra.Command, []string) error {
			started = true
			return nil
		}
	}
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SetArgs(args)
	err = root.Execute()
	return started, err
}

func TestEveryOutputIsCheckedFirst(t *testing.T) {
	dir, checked := t.TempDir(), 0
	for _, cmd := range Root(new(process.Process)).Commands() {
		cmd.Flags().VisitAll(func(f *pflag.Flag) {
			if !strings.HasPrefix(f.Usage, "write ") && f.Name != "json" && !strings.HasSuffix(f.Name, "profile") {
				return
			}
			checked++
			args := []string{cmd.Name(), "--" + f.Name, filepath.Join(dir, "absent", "out")}
			if cmd.Name() == "report" {
				args = append(args, "run.json")
			}
			if started, err := starts(args...); started || err == nil || !strings.Contains(err.Error(), "cannot be written") {
				t.Errorf("%v: %v", args, err)
			}
		})
	}
	if checked < 30 {
		t.Errorf("only %d output flags were found", checked)
	}
}

func TestOutputsSpareOtherFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, err := range []error{os.WriteFile("old", []byte("earlier"), 0o600), os.Symlink("new", "link"), os.Link("old", "twin")} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for line, want := range map[string]string{
		"swarm --json old --html link --csv other": "",
		"swarm --json /dev/null --csv /dev/null":   "",
		"logs --data . --moves old":                "",
		"swarm --json new --html ./new":            "would overwrite",
		"swarm --moves link --profile new":         "would overwrite",
		"swarm --json old --csv twin":              "would overwrite",
		"swarm --state old --json old":             "would overwrite --state old",
		"report old --html twin":                   "would overwrite the input old",
		"logs --data . --moves old --json old":     "would overwrite --moves old",
		"plan --costs old --json old":              "would overwrite --costs old",
		"swarm --csv new --json .":                 "is a directory",
		"swarm --json old/run.json":                "not a directory",
	} {
		if started, err := starts(strings.Fields(line)...); started != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", line, err)
		}
		text, _ := os.ReadFile("old")
		if files, _ := os.ReadDir("."); len(files) != 3 || string(text) != "earlier" {
			t.Fatalf("%s has left %v, and %q", line, files, text)
		}
	}
}

// /dev/full can be opened, and fails every write as a full disk does.
func TestResultSurvivesAFullDisk(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip("this system has no /dev/full")
	}
	saved := writeFile(t, "run.json", `{"moves_acked": 4321, "audit": {}, "timeline": {"points": [{"t": 4321}]}}`)
	t.Setenv("TMPDIR", t.TempDir())
	for _, flag := range []string{"--json", "--html", "--csv"} {
		_, err := runBench("report", saved, flag, "/dev/full")
		if err == nil {
			t.Fatalf("%s has succeeded", flag)
		}
		_, spare, _ := strings.Cut(strings.TrimSuffix(err.Error(), " instead"), "the result is in ")
		if text, _ := os.ReadFile(spare); !strings.Contains(string(text), "4321") {
			t.Errorf("%s: %v; that file has %.80q", flag, err, text)
		}
	}
}
