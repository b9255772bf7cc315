package edge

import (
	"crypto/ed25519"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"

	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
)

func TestJoinCompletesTheFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("HOME", "home")
	root, _ := peer.NewAuthority("c")
	issuer, _ := root.NewIssuer()
	public, key, _ := ed25519.GenerateKey(nil)
	chain, _ := issuer.Certify(peer.RoleGateway, "g", public)
	keys := filepath.Join("home/.teahouse/gateway", enroll.KeysDir)
	os.MkdirAll(keys, 0o700)
	for name, text := range map[string]string{
		peer.CertFile: string(chain), peer.KeyFile: string(peer.EncodeKey(key)), "registry.token": "token",
		"settings.json": `{"Registry":"teahouse://registry:1","TimeoutMultiplier":3}`,
	} {
		if err := os.WriteFile(filepath.Join(keys, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for args, want := range map[string]string{
		"":                             "127.0.0.1:7700 KEYS KEYS/session.pub teahouse://registry:1 KEYS/registry.token 3",
		"--domain a.test":              ":443 KEYS",
		"--domain a.test --listen :80": ":80 KEYS",
		"--timeout-multiplier 1 --registry-token-file own --token-public-file pub": "KEYS pub teahouse://registry:1 own 1",
		"--registry 127.0.0.1:1":             "session.pub 127.0.0.1:1  3",
		"--certs c --domain a.test":          "127.0.0.1:7700 c  teahouse://127.0.0.1:8500  1",
		"--certs c --join-token-file t":      "does not go with",
		"--certs c --name g":                 "does not go with",
		"--name other":                       "cannot be renamed",
		"--join a:b:c":                       "want the host of a node",
		"--data empty --join 127.0.0.1":      "has no certificate",
		"--data empty --join-token-file any": "needs --join",
	} {
		var f Flags
		fs := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.Add(fs)
		if err := fs.Parse(strings.Fields(args)); err != nil {
			t.Fatal(err)
		}
		_, err := f.Join(t.Context(), slog.New(slog.DiscardHandler))
		got := fmt.Sprintln(f.cfg.Listen, f.certs, f.publicFile, f.registry.Addr, f.registry.TokenFile, f.multiplier)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, strings.ReplaceAll(want, "KEYS", keys)) {
			t.Errorf("%s: %s", args, got)
		}
	}
}

func TestExpiredOperatorCertificateCostsOnlyTheAdminPort(t *testing.T) {
	t.Chdir(t.TempDir())
	root, _ := peer.NewAuthority("c")
	own, _ := root.Issue(peer.RoleGateway, "g", time.Hour)
	if err := errors.Join(own.Write("own"), token.GenerateKeyFiles(".")); err != nil {
		t.Fatal(err)
	}
	for life, want := range map[time.Duration]string{time.Hour: "127.0.0.1:0", -time.Minute: ""} {
		operator, _ := root.Issue(peer.RoleAdmin, "operator", life)
		var f Flags
		fs := pflag.NewFlagSet("", pflag.ContinueOnError)
		f.Add(fs)
		args := "--certs own --token-public-file session.pub --join 127.0.0.1:1 --admin 127.0.0.1:0 --admin-cert operator"
		if err := errors.Join(operator.Write("operator"), fs.Parse(strings.Fields(args))); err != nil {
			t.Fatal(err)
		}
		var log strings.Builder
		cfg, registry, err := f.Config(slog.New(slog.NewTextHandler(&log, nil)))
		if err != nil {
			t.Fatal(err)
		}
		registry.Close()
		if cfg.Admin.Listen != want || strings.Contains(log.String(), "without the admin API") != (want == "") {
			t.Errorf("a certificate for %v: the admin port is %q\n%s", life, cfg.Admin.Listen, &log)
		}
	}
}
