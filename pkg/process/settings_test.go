package process

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// serving is a program with settings of every kind.
func serving(p *Process) *cobra.Command {
	p.Role = "node"
	p.Changed = func(now *pflag.FlagSet) ([]string, error) {
		if now.Lookup("data").Value.String() == "impossible" {
			return nil, fmt.Errorf("impossible")
		}
		return []string{"limit"}, nil
	}
	cmd := program(p)
	f := cmd.Flags()
	f.String("db", "", "a database")
	f.String("data", "here", "a folder")
	f.Int("limit", 7, "a number")
	f.Bool("quick", false, "a choice")
	f.Duration("wait", 0, "a time")
	f.StringArray("origin", nil, "many")
	f.StringToInt("keep", nil, "a list with names")
	return cmd
}

// say runs the program with --print-config and returns the printed settings, or the error.
func say(t *testing.T, file string, environment []string, args ...string) (string, error) {
	t.Helper()
	for _, one := range environment {
		name, value, _ := strings.Cut(one, "=")
		t.Setenv(name, value)
	}
	if file != "" {
		path := filepath.Join(t.TempDir(), "teahouse.yaml")
		if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
		args = append(args, "--config", path)
	}
	p := &Process{}
	root := serving(p)
	p.prepare(root, "node")
	root.SetArgs(append(args, "--print-config"))
	var out bytes.Buffer
	root.SetOut(&out)
	err := root.Execute()
	return out.String(), err
}

const everything = `
all: {log-level: warn, data: everywhere}
gateway: {listen: "0.0.0.0:7700"}
node:
  data: /data
  limit: 12
  quick: true
  wait: 1m30s
  origin: [https://a.example, https://b.example]
  keep: {chat: 30, hands: 0}
  db: mysql:teahouse:swordfish@tcp(db:3306)/teahouse
`

// --print-config shows each value from the source of highest precedence, and its output reads back as the same settings.
func TestSettings(t *testing.T) {
	var got string
	t.Run("said", func(t *testing.T) { // a subtest, so that its environment variables are reset afterwards
		environment := []string{"TEAHOUSE_LIMIT=13", "TEAHOUSE_WAIT=2s", "TEAHOUSE_TEST_OF_OTHERS=1"}
		var err error
		if got, err = say(t, everything, environment, "--wait", "3s"); err != nil {
			t.Fatal(err)
		}
	})
	for name, want := range map[string]string{
		"data": `"/data" # FILE`, "limit": "13 # environment", "wait": `"3s" # command line`, "quick": "true # FILE", "log-level": `"WARN" # FILE`,
		"origin": `["https://a.example","https://b.example"] # FILE`, "keep": `"chat=30,hands=0" # FILE`, "secret-file": `"" # default`,
		"db": `"mysql:teahouse:(scrubbed)@tcp(db:3306)/teahouse" # FILE`,
	} {
		if line := lineOf(got, name); line != want {
			t.Errorf("%s is %s, want %s", name, line, want)
		}
	}
	again, err := say(t, strings.ReplaceAll(got, "(scrubbed)", "swordfish"), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"data", "limit", "wait", "quick", "log-level", "origin", "keep", "secret-file", "db"} {
		was, _, _ := strings.Cut(lineOf(got, name), " #")
		if is, _, _ := strings.Cut(lineOf(again, name), " #"); is != was {
			t.Errorf("%s reads back as %s, and was %s", name, is, was)
		}
	}
}

func TestASubcommandSharesSettings(t *testing.T) {
	file := filepath.Join(t.TempDir(), "teahouse.yaml")
	if err := os.WriteFile(file, []byte(everything), 0o600); err != nil {
		t.Fatal(err)
	}
	p, got := &Process{}, ""
	root := serving(p)
	root.AddCommand(&cobra.Command{Use: "backup", Annotations: map[string]string{SettingsAnnotation: "db data"}, Run: func(cmd *cobra.Command, _ []string) {
		got = fmt.Sprint(cmd.Flag("db").Value, " ", cmd.Flag("data").Value)
	}})
	p.prepare(root, "node")
	root.SetArgs([]string{"--db=sqlite:x", "backup", "--config", file})
	if err := root.Execute(); err != nil || got != "sqlite:x /data" {
		t.Errorf("the settings are %q, %v", got, err)
	}
}

// lineOf returns a setting's printed value and source, with one space before the # and any file name replaced by FILE.
func lineOf(text, name string) string {
	_, rest, _ := strings.Cut(text, "\n  "+name+": ")
	line, _, _ := strings.Cut(rest, "\n")
	value, from, _ := strings.Cut(line, "# ")
	if strings.HasPrefix(from, "/") {
		from = "FILE"
	}
	return strings.TrimSpace(value) + " # " + from
}

// The output of --print-config reads back as a configuration file, even with unset settings and values that need quoting.
func TestPrintedSettingsRead(t *testing.T) {
	got, err := say(t, "", nil, "--data", "[::]:7700")
	if err != nil {
		t.Fatal(err)
	}
	again, err := say(t, got, nil)
	if err != nil {
		t.Fatalf("%v; it was\n%s", err, got)
	}
	if line := lineOf(again, "data"); line != `"[::]:7700" # FILE` {
		t.Errorf("data is %s", line)
	}
}

// No password is printed, whatever characters it has.
func TestPrintedPasswords(t *testing.T) {
	for _, address := range []string{
		`mysql:tea:%s@tcp(db:3306)/teahouse`, `mysql::%s@unix(/run/db.sock)/teahouse`, `redis://tea:%s@redis:6379`, `redis-sentinel://:%s@a:1,b:2`,
	} {
		for _, password := range []string{`sword fish`, `sword"fish`, `sword\fish`, `sword@fish`, `sword/:fish`, "sword\nfish", `sword<fish`, `sword'fish`} {
			got, err := say(t, "", nil, "--db", fmt.Sprintf(address, password))
			if err != nil || strings.Contains(got, "sword") || strings.Contains(got, "fish") {
				t.Errorf("%q in %s: %s, %v", password, address, lineOf(got, "db"), err)
			}
		}
	}
}

// TEAHOUSE_ variables that are not settings are ignored, because container images and other tools set them too.
func TestVariablesOfOthers(t *testing.T) {
	if _, err := say(t, "", []string{"TEAHOUSE_VERSION=1.4", "TEAHOUSE_HELP=https://help.example", "TEAHOUSE_PORT=tcp://10.0.0.1:7700"}); err != nil {
		t.Error(err)
	}
}

func TestEnvironmentLists(t *testing.T) {
	got, err := say(t, "", []string{"TEAHOUSE_ORIGIN=a,b"})
	if want := `["a","b"] # environment`; err != nil || lineOf(got, "origin") != want {
		t.Errorf("%s, %v; want %s", lineOf(got, "origin"), err, want)
	}
}

// An invalid setting fails the start with an error that says where it is.
func TestWrongSettings(t *testing.T) {
	for _, c := range []struct{ file, variable, says string }{
		{"node: {limit: many}", "", "node.limit"},
		{"node: {limit: [1, 2]}", "", "node.limit: expected one value, found a list"},
		{"node: {limit: }", "", "node.limit: the value is missing"},
		{"node: {Secret_File: x}", "", "node.Secret_File: node has no such setting; did you mean secret-file?"},
		{"all: {nothing: x}", "", "all.nothing"},
		{"node: {config: x}", "", "node.config"},
		{"noed: {limit: 1}", "", "line 1: \"noed\" is not a section"},
		{"node: 7", "", "node must contain lines"},
		{"- a\n- b", "", "teahouse.yaml"},
		{"node: {limit: 1, limit: 2}", "", "already defined"},
		{"node: {version: true}", "", "node.version"},
		{"node: {wait: -1s}", "", "--wait -1s: the value must not be negative"},
		{"", "TEAHOUSE_LIMIT=-1", "--limit -1: the value must not be negative"},
		{"", "TEAHOUSE_LIMIT=many", "TEAHOUSE_LIMIT"},
		{"", "TEAHOUSE_LOGLEVEL=debug", "TEAHOUSE_LOGLEVEL: there is no such setting; did you mean log-level?"},
		{"", "TEAHOUSE_CONFIG=/no/such/file", "/no/such/file"},
	} {
		t.Run(c.says, func(t *testing.T) {
			var environment []string
			if c.variable != "" {
				environment = []string{c.variable}
			}
			if got, err := say(t, c.file, environment); err == nil || !strings.Contains(err.Error(), c.says) {
				t.Errorf("%v, want %q; it said %s", err, c.says, got)
			}
		})
	}
}

// Negative numbers and durations, and NaN, are rejected with the flag's name, in subcommands too. A string may begin with a dash.
func TestImpossibleNumbers(t *testing.T) {
	for arg, refused := range map[string]bool{
		"--number=-1": true, "--bytes=-1": true, "--share=-0.5": true, "--time=-1s": true,
		"--numbers=1,-1": true, "--named=a=1,b=-1": true, "--share=NaN": true, "--share=Inf": true,
		"--numbers=1,2": false, "--named=a-b=1": false, "--share=1e-9": false,
		"--number=0": false, "--time=1s": false, "--text=-1": false,
	} {
		ran := false
		sub := &cobra.Command{Use: "sub", Run: func(*cobra.Command, []string) { ran = true }}
		sub.Flags().Int("number", 1, "")
		sub.Flags().Int64("bytes", 1, "")
		sub.Flags().Float64("share", 1, "")
		sub.Flags().Duration("time", 0, "")
		sub.Flags().IntSlice("numbers", nil, "")
		sub.Flags().StringToInt("named", nil, "")
		sub.Flags().String("text", "", "")
		root, p := &cobra.Command{}, &Process{}
		root.AddCommand(sub)
		p.prepare(root, "bench")
		root.SetArgs([]string{"sub", arg})
		err := root.Execute()
		if log := p.log.Load(); log != nil {
			log.Close()
		}
		name, _, _ := strings.Cut(arg, "=")
		if named := errors.As(err, new(usageError)) && strings.HasPrefix(err.Error(), name+" "); named != refused || ran == refused {
			t.Errorf("%s: ran: %t, error: %v", arg, ran, err)
		}
	}
}

// Invalid arguments give exit status 2, at any depth of subcommand and with any validator.
func TestWrongArguments(t *testing.T) {
	program := func(*Process) *cobra.Command {
		root, sub := &cobra.Command{Args: NoArgs, Run: func(*cobra.Command, []string) {}}, &cobra.Command{Use: "sub"}
		root.SetOut(io.Discard)
		sub.AddCommand(&cobra.Command{Use: "deep", Args: cobra.ExactArgs(1), Run: func(*cobra.Command, []string) {}})
		root.AddCommand(sub)
		return root
	}
	for line, want := range map[string]int{
		"bench sub deep": 2, "bench sub deep one": 0, "bench sub deep one two": 2,
		"bench sub": 0, "bench sub stray": 2, "bench sub deep one --help": 0,
		"bench --version": 0, "bench --version stray": 2, "bench completion stray": 2,
	} {
		if got := run(program, strings.Fields(line), false); got != want {
			t.Errorf("%s: status %d, want %d", line, got, want)
		}
	}
}

func TestWrongArgumentsShowTheUsage(t *testing.T) {
	for want, cmd := range map[string]*cobra.Command{
		"received 2; usage: why PLAYER": {Use: "why PLAYER", Args: cobra.ExactArgs(1)},
		"see: members --help":           {Use: "members", Args: NoArgs},
	} {
		markUsage(cmd)
		if err := cmd.ValidateArgs([]string{"Ada", "Gus"}); err == nil || !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%v, want %q at its end", err, want)
		}
	}
}

// SIGHUP reloads the file: live settings apply, those that need a restart are logged, and an invalid file changes nothing.
func TestChangedSettings(t *testing.T) {
	dir := t.TempDir()
	file, log := filepath.Join(dir, "teahouse.yaml"), filepath.Join(dir, "log")
	write := func(text string) {
		t.Helper()
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write("node: {log-level: info, limit: 1, data: a}")
	r := start(t, func(c *exec.Cmd) { c.Env = append(c.Env, "TEAHOUSE_TEST_PROGRAM=serving") }, "--config", file, "--log-file", log)
	r.reads(t, "ready")
	for _, c := range []struct {
		file string
		says []string
	}{
		{"node: {log-level: info, limit: 2, data: b}", []string{`msg="setting changed" name=limit`, `msg="setting changed; restart the process to apply it" name=data`}},
		{"node: {limit: ", []string{"configuration reload failed"}},
		{"node: {log-level: error, limit: -2, data: b}", []string{"--limit -2: the value must not be negative"}},
		{"node: {log-level: error, limit: 2, data: impossible}", []string{"err=impossible"}}, // rejected, so log-level stays and later lines still appear
		{"node: {log-level: debug, limit: 2, data: b}", []string{`msg="setting changed" name=log-level`}},
	} {
		write(c.file)
		r.Process.Signal(syscall.SIGHUP)
		for _, want := range c.says {
			awaits(t, log, want)
		}
	}
	if got := r.status(); got != 0 {
		t.Errorf("status %d: %s", got, r.err)
	}
}

// awaits waits until the log has the text.
func awaits(t *testing.T, log, want string) {
	t.Helper()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(5 * time.Millisecond) {
		text, err := os.ReadFile(log)
		if strings.Contains(string(text), want) {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("the log does not say %q: %v\n%s", want, err, text)
		}
	}
}
