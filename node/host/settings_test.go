package host

import (
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/pflag"

	"teahouse/node/settings"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/process"
)

// startWith runs the step of a start that loads the settings.
func startWith(t *testing.T, data string, args ...string) *node {
	t.Helper()
	n := &node{log: slog.New(slog.DiscardHandler)}
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	n.cfg.AddFlags(flags)
	process.TranslateSettings(flags)
	if err := flags.Parse(append([]string{"--data", data, "--certs=c", "--token-key-file=k", "--db=sqlite:/t.db"}, args...)); err != nil {
		t.Fatal(err)
	}
	n.cfg.Given = settings.Given(flags)
	if err := (&startup{node: n}).loadSettings(t.Context()); err != nil {
		t.Fatalf("%q: %v", args, err)
	}
	return n
}

func TestExplicitDefaultIsNoDifference(t *testing.T) {
	data := t.TempDir()
	usual := startWith(t, data).settings.Compared()
	documented := regexp.MustCompile(`[(;] ?default (\w+)\)`)
	declareFlags().VisitAll(func(f *pflag.Flag) {
		if _, compared := usual[f.Name]; !compared || f.DefValue == "[]" {
			return
		}
		values := []string{f.DefValue}
		if m := documented.FindStringSubmatch(f.Usage); m != nil {
			values = append(values, m[1])
		}
		if setting.Zero(f) != "" && f.Name != "full-at" && f.Name != "time-zone" {
			values = append(values, "0")
		}
		for _, value := range values {
			if got := startWith(t, data, "--"+f.Name+"="+value).settings.Compared(); !maps.Equal(got, usual) {
				t.Errorf("--%s=%s is reported as %q, and the default as %q", f.Name, value, got[f.Name], usual[f.Name])
			}
		}
	})
	if entries, _ := os.ReadDir(data); len(entries) > 0 || len(usual) < 40 {
		t.Errorf("%d settings are compared, and a node with only flags has stored %v", len(usual), entries)
	}
}

// During a rolling upgrade, health compares these texts with those of release 0.10.0.
func TestComparedSettingsKeepTheirTexts(t *testing.T) {
	got := startWith(t, t.TempDir(), "--disable=clips,chat,chat", "--archive=ring:?quota=1GB", "--redis=abc", "--oidc-issuer=https://a", "--oidc-audience=abc").settings.Compared()
	for name, want := range map[string]string{
		"disable": "chat,clips", "archive": "ring:", "redis": "digest ba7816bf", "oidc-audience": "digest ba7816bf", "oidc-jwks": "", "app-url": "",
		"time-zone": "UTC", "timeout-multiplier": "1", "overcommit": "false", "full-at": "0.8", "max-tables": "100000", "max-matches": "200000",
		"max-shard-matches": "100000", "max-address-matches": "2000", "max-shard-match-bytes": "536870912", "shrink-after": "10m0s",
		"no-guest-login": "false", "webhook-backlog": "1000000", "app-timeout": "5s", "app-rate": "10",
	} {
		if text, reported := got[name]; text != want || !reported {
			t.Errorf("%s is reported as %q, want %q", name, text, want)
		}
	}
}

func TestJoinedNodeHasTheConfigurationOfTheOther(t *testing.T) {
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("whsec_oolongoolongoolong"), 0o600); err != nil {
		t.Fatal(err)
	}
	first := startWith(t, t.TempDir(), "--zone=a", "--keep=chat=3d,hands=0", "--commit-interval=0", "--max-shard-match-bytes=1GiB", "--no-guest-login",
		"--full-at=0.5", "--timeout-multiplier=2", "--disable=chat,daily", "--oidc-issuer=https://a", "--oidc-issuer=https://b", "--oidc-audience=x",
		"--oidc-label=https://b=B, Inc.", "--webhook-url=https://hooks/sencha", "--backend-secret-file", secret)
	exported, err := first.settings.Export()
	data := filepath.Join(t.TempDir(), "data")
	if err == nil {
		err = settings.Import(data, exported)
	}
	if err != nil {
		t.Fatal(err)
	}
	joined := startWith(t, data)
	if a, b := first.settings.Compared(), joined.settings.Compared(); !maps.Equal(a, b) {
		t.Errorf("health would compare\n%v\n%v", a, b)
	}
	want, got := first.cfg, joined.cfg
	want.Backend.SecretFile = got.Backend.SecretFile
	if !reflect.DeepEqual(got.Backend, want.Backend) || !maps.Equal(got.Keep, want.Keep) || got.Commit != want.Commit || got.Zone != "" {
		t.Errorf("the joined node has\n%+v\nwant\n%+v", got, want)
	}
	if own := startWith(t, data, "--keep=talks=500").cfg.Keep; !maps.Equal(own, map[string]int{"talks": 500}) {
		t.Errorf("with its own --keep, it has %v", own)
	}
	shown, flags := got.bind()
	files := strings.Join(settings.Redact(flags), " ")
	if shown.Backend.WebhookURL != "(secret)" || files != got.Backend.SecretFile || joined.cfg.Backend.WebhookURL != want.Backend.WebhookURL {
		t.Errorf("a support bundle would show %q, and scrub the content of %q", shown.Backend.WebhookURL, files)
	}
}
