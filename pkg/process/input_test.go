package process

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
)

func TestConfigIsReadAsTyped(t *testing.T) {
	for _, c := range []struct{ file, name, want string }{
		{"gateway: {listen: x}\n---\nnode:\n  quick: true\n", "quick", "true"},
		{"---\nnode: {limit: 1}\n---\n---\nnode: {data: x}\n...\n", "data", `"x"`},
		{"node: {data: 1.10}", "data", `"1.10"`},
		{"node: {data: 2026-12-01}", "data", `"2026-12-01"`},
		{"node: {data: 0x10}", "data", `"0x10"`},
		{"node: {limit: 030}", "limit", "30"},
		{"node: {keep: {chat: 030, hands: 1}}", "keep", `"chat=30,hands=1"`},
		{"node:\n  keep: chat = 3, hands=1", "keep", `"chat=3,hands=1"`},
		{"node: {quick: yes}", "quick", "true"},
		{"node: {wait: 7d}", "wait", `"168h0m0s"`},
		{"node: {log-level: Warning}", "log-level", `"WARN"`},
		{"gateway: &both {limit: 2, data: a}\nnode: {<<: *both, data: b}", "limit", "2"},
		{"gateway: &both {limit: 2, data: a}\nnode: {<<: *both, data: b}", "data", `"b"`},
		{"\ufeffnode:\r  data: 成都\r", "data", `"成都"`},
		{"\xff\xfen\x00o\x00d\x00e\x00:\x00 \x00{\x00d\x00a\x00t\x00a\x00:\x00 \x00\x10\x62}\x00", "data", `"成"`},
	} {
		got, err := say(t, c.file, nil)
		if line := lineOf(got, c.name); err != nil || line != c.want+" # FILE" {
			t.Errorf("%q: %s is %s (%v), want %s", c.file, c.name, line, err, c.want)
		}
	}
}

func TestConfigIsRefusedByLine(t *testing.T) {
	bomb := "gateway:\n  a: &a [x,x,x,x,x,x,x,x,x]\n"
	for c := 'b'; c < 'k'; c++ {
		bomb += "  " + string(c) + ": &" + string(c) + " [" + strings.Repeat("*"+string(c-1)+",", 9) + "]\n"
	}
	for file, want := range map[string]string{
		"node: {limit: 1}\n---\nnode: {limit: 2}":                      `line 3: "limit" is already defined on line 1`,
		"node:\n  data: \xb3\xc9\xb6\xbc":                              "line 2: the text is not valid UTF-8",
		"node:\n  limit: 1,5":                                          "line 2: node.limit: the comma",
		"node:\n  wait: 30":                                            "line 2: node.wait: \"30\" is not a duration",
		"node:\n  data:\n    limit: 3":                                 "line 2: node.data: expected a value, found a mapping",
		"node:\n  data: !env HOME":                                     "line 2: YAML tags",
		"node:\n  keep: {a: 1, a: 2}":                                  "already defined",
		"node: &a {data: *a}":                                          "nested deeper",
		"node: " + strings.Repeat("[", 100) + strings.Repeat("]", 100): "nested deeper",
		"node:\n\tlimit: 1":                                            "line 2 is indented with a tab",
		"node:\n  limit：1":                                             "line 2 has a non-ASCII space or colon",
		"```yaml\nnode:\n```":                                          "Markdown fence on line 1",
		bomb:                                                           "expands to more than",
	} {
		if _, err := say(t, file, nil); err == nil || !strings.Contains(err.Error(), "teahouse.yaml: ") || !strings.Contains(err.Error(), want) {
			t.Errorf("%.40q: %v, want %q", file, err, want)
		}
	}
	huge := filepath.Join(t.TempDir(), "huge")
	if err := os.WriteFile(huge, make([]byte, maxConfig+1), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := say(t, "", nil, "--config", huge); err == nil || !strings.Contains(err.Error(), "limit of 1 MiB") {
		t.Errorf("an oversized file: %v", err)
	}
}

func TestEmptyVariableKeepsTheFileValue(t *testing.T) {
	got, err := say(t, "node: {data: /data, origin: [a]}", []string{"TEAHOUSE_DATA=", "TEAHOUSE_ORIGIN=", "TEAHOUSE_LIMIT=", "TEAHOUSE_DB=x\r"})
	if err != nil || !strings.Contains(got, "TEAHOUSE_DATA is empty and ignored") {
		t.Fatalf("%v\n%s", err, got)
	}
	for name, want := range map[string]string{"data": `"/data" # FILE`, "origin": `["a"] # FILE`, "limit": "7 # default", "db": `"x" # environment`} {
		if line := lineOf(got, name); line != want {
			t.Errorf("%s is %s, want %s", name, line, want)
		}
	}
}

func TestEmptyVariableClearsADefault(t *testing.T) {
	got, err := say(t, "node: {limit: 1}", []string{"TEAHOUSE_DATA="})
	if line := lineOf(got, "data"); err != nil || line != `"" # environment` {
		t.Errorf("data is %s (%v)", line, err)
	}
}

func TestFlagValues(t *testing.T) {
	for arg, want := range map[string]string{ // "" = refused
		"bytes=64MiB": "67108864", "bytes=1GB": "1000000000", "bytes=1,5GB": "", "count=1GB": "", "count=010": "10", "count=１２": "12",
		"seed=18446744073709551615": "18446744073709551615", "memory=64MiB": "64", "memory=64": "64", "memory=1MB": "",
		"keep=a=7d, b=2w": "a=7,b=14", "keep=a=36h": "", "keep=a=1,a=2": "", "text=\ufeff{}\r": "{}", "time=1d12h": "36h0m0s", "on=no": "false", "on=maybe": "",
		"share=0,5": "", "counts=1, 020": "[1,20]", "counts=1,000": "", "names=a, b，c": "[a,b,c]", "hosts=a, b": "[a,b]", "files=a,b": `["a,b"]`,
	} {
		sub := &cobra.Command{Use: "sub"}
		f := sub.Flags()
		f.Int64("bytes", 0, "free `BYTES`")
		f.String("text", "x", "")
		f.Int("count", 0, "")
		f.Uint64("seed", 0, "")
		f.Int("memory", 0, "`MIB` to use")
		f.StringToInt("keep", nil, "`DAYS` to keep")
		f.Duration("time", 0, "")
		f.Bool("on", true, "")
		f.Float64("share", 0, "")
		f.IntSlice("counts", []int{9}, "")
		f.StringSlice("names", nil, "")
		f.StringArray("hosts", nil, "`HOST`")
		f.StringArray("files", nil, "`FILE`")
		root := &cobra.Command{}
		root.AddCommand(sub)
		before := strings.NewReplacer(" (default [])", "", "[=true|false]", "").Replace(f.FlagUsages())
		new(Process).prepare(root, "bench")
		if after := f.FlagUsages(); !slices.Equal(strings.Fields(after), strings.Fields(before)) {
			t.Fatalf("the help changed from\n%sto\n%s", before, after)
		}
		name, _, _ := strings.Cut(arg, "=")
		err := sub.ParseFlags([]string{"--" + arg})
		if got := plain(f.Lookup(name)); want == "" && (err == nil || !strings.Contains(err.Error(), "--"+name)) || want != "" && (err != nil || got != want) {
			t.Errorf("--%s: %s, %v; want %q", arg, got, err, want)
		}
	}
}

func TestPrintConfigHidesOnlySecrets(t *testing.T) {
	const id = "3f2b8c1e-9d4a-4b7e-a1c5-6e8f0a2d4c9b"
	for given, want := range map[string]string{ // "" = unchanged
		"root:pw@tcp(host)/t":                "root:(scrubbed)@tcp(host)/t",
		"root:p:w @/x@tcp(host)/t":           "root:(scrubbed)@tcp(host)/t",
		"root://pw@tcp(host)/t":              "root:(scrubbed)@tcp(host)/t",
		":pw@/t":                             ":(scrubbed)@/t",
		"mysql://u:pw@host:3306/t":           "mysql://u:(scrubbed)@host:3306/t",
		"redis://pw@host":                    "redis://(scrubbed)@host",
		"redis://host?db=1&password=pw&x=1":  "redis://host?db=1&password=(scrubbed)&x=1",
		id:                                   "(scrubbed)",
		"/d/" + id:                           "",
		"/var/lib/pods/pvc-" + id + "/mount": "",
		"sqlite:/srv/" + id + ".db":          "",
		"mysql:root@tcp(host)/t":             "",
		"redis-sentinel://main@a:1,b:2":      "",
		"ops@example.org":                    "",
	} {
		if want == "" {
			want = given
		}
		got, err := say(t, "", nil, "--db", given, "--origin", given)
		if err != nil || lineOf(got, "db") != `"`+want+`" # command line` || lineOf(got, "origin") != `["`+want+`"] # command line` {
			t.Errorf("%s is printed as %s and %s (%v), want %s", given, lineOf(got, "db"), lineOf(got, "origin"), err, want)
		}
	}
}

func TestGroupFlags(t *testing.T) {
	for args, want := range map[string]string{
		"--help":     "Database flags: --db --db-wait Logging flags: --log-file --log-format --log-level Other flags: --help --late --version",
		"sub --help": "Flags: --help Global Flags: --log-file --log-format --log-level",
	} {
		run := func(*cobra.Command, []string) {}
		root := &cobra.Command{Run: run}
		root.AddCommand(&cobra.Command{Use: "sub", Run: run})
		GroupFlags(root, FlagGroup{"Database", "db db-*"}, FlagGroup{"Empty", "db-wait"}, FlagGroup{"Logging", "log-*"})
		for _, name := range []string{"db", "db-wait", "late"} {
			root.Flags().String(name, "", "")
		}
		new(Process).prepare(root, "node")
		var out bytes.Buffer
		root.SetOut(&out)
		root.SetArgs(strings.Fields(args))
		err := root.Execute()
		help, _, _ := strings.Cut(out.String(), "\nUse \"")
		if got := strings.Join(regexp.MustCompile(`(?m)^.*lags:$|--[a-z-]+\[?`).FindAllString(help, -1), " "); err != nil || got != want {
			t.Errorf("%s: %s (%v), want %s", args, got, err, want)
		}
	}
}

func FuzzConfigFile(f *testing.F) {
	f.Add(everything)
	f.Add("all: &a {keep: {x: 1}}\n---\nnode: {<<: [*a], origin: [a, [b]]}")
	f.Fuzz(func(t *testing.T, text string) {
		c := &configFile{name: "f"}
		all, err := c.sections([]byte(text))
		if err != nil && !strings.HasPrefix(err.Error(), "f: ") {
			t.Errorf("the error does not name the file: %v", err)
		}
		for _, entries := range all {
			for _, e := range entries {
				if texts, err := c.texts(e.value, true); err == nil && len(texts) != 1 {
					t.Errorf("pairs are given %d times", len(texts))
				}
			}
		}
	})
}
