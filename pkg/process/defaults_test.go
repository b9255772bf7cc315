package process

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"teahouse/pkg/base/setting"
)

func TestWordsForPaths(t *testing.T) {
	const refused, warned = "refused", " with a warning"
	for _, c := range []struct{ args, name, want string }{
		{"--log=off", "log", ""},
		{"--log=a.log|--log= OFF", "log", ""},
		{"--log=./off", "log", "./off"},
		{"--log=-", "log", "-"},
		{"--log=a.log|--log=false", "log", warned},
		{"--log=false|--log=a.log", "log", "a.log"},
		{"--log=No", "log", warned},
		{"--log=0", "log", warned},
		{"--log=on", "log", refused},
		{"--web=none", "web", warned},
		{"--cache=false", "cache", refused},
		{"--data=0", "data", "0"},
		{"--data=off", "data", refused},
		{"--key=none", "key", "[]" + warned},
		{"--key=none|--key=a.pem", "key", "[a.pem]"},
		{"--key=a.pem|--key=b,c.pem", "key", `[a.pem,"b,c.pem"]`},
		{"--claim=none", "claim", "[]"},
		{"--claim=none; the player chooses", "claim", "[]"},
		{"--claim=name", "claim", "[name]"},
		{"--idle=3|--idle=all", "idle", "0"},
		{"--zone=off", "zone", "off"},
	} {
		cmd := new(cobra.Command)
		f := cmd.Flags()
		f.String("log", "", "a `FILE`")
		setting.DescribeDefault(f, "log", "off")
		f.String("data", "", "a `DIR`")
		setting.MarkRequired(f, "data")
		f.String("web", "", "a `DIR`")
		f.String("cache", "", "a `FILE`")
		setting.DescribeDefaultPath(f, "cache", "cache.json in --data")
		f.StringArray("key", nil, "a `FILE`")
		f.StringArray("claim", nil, "a claim")
		setting.DescribeDefault(f, "claim", "none; the player chooses")
		f.Int("idle", 0, "a number")
		setting.DescribeDefault(f, "idle", "all")
		f.String("zone", "", "a name")
		translateFlags(cmd, true)
		err := f.Parse(strings.Split(c.args, "|"))
		got := f.Lookup(c.name).Value.String()
		var log strings.Builder
		WarnOfSettings(f, slog.New(slog.NewTextHandler(&log, nil)))
		if strings.Contains(log.String(), "name="+c.name) {
			got += warned
		}
		if strings.Contains(fmt.Sprint(err), "expected a path") {
			got, err = refused, nil
		}
		if got != c.want || err != nil {
			t.Errorf("%s gives %q, %v; want %q", c.args, got, err, c.want)
		}
	}
}

func TestRandomLookingPathIsNotScrubbed(t *testing.T) {
	const path = "/var/log/q7Zk2LmX9pRt4VbN8cYw3HdF6sJa1GeU5oTi0KxB"
	cmd := new(cobra.Command)
	cmd.Flags().String("log", "", "a `FILE`")
	cmd.Flags().String("name", "", "a name")
	asPath, asName := public(cmd.Flags().Lookup("log"), path), public(cmd.Flags().Lookup("name"), path)
	if asPath != path || asName == path {
		t.Errorf("it is printed as %q for a file, and as %q for a name", asPath, asName)
	}
}

func TestUnknownFlagIsNotEchoedToTheTerminal(t *testing.T) {
	cmd := new(cobra.Command)
	if text := explain(cmd, cmd.Flags().Parse([]string{"--x\x1b[31m"})).Error(); !strings.Contains(text, `--x\x1b[31m`) {
		t.Errorf("%q", text)
	}
}
