package host

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/spf13/pflag"

	"teahouse/node/shard"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/registry/connect"
)

func TestBotsSettings(t *testing.T) {
	c := Config{Certs: "c", Registry: connect.Config{Addr: "r"}, Database: "d", Data: "f", TokenKeyFile: "k"}
	got, err := c.withDefaults()
	if err != nil {
		t.Fatal(err)
	}
	if q, err := got.tables(); err != nil || q != shard.People() {
		t.Errorf("without a word the tables of people are %+v, %v", q, err)
	}
	c.BotStrength, c.BotPace = "weak", "none"
	if got, err = c.withDefaults(); err != nil {
		t.Fatal(err)
	}
	if q, err := got.tables(); err != nil || q.Bots != game.Weak || q.Pace != shard.PaceNone {
		t.Errorf("weak bots without a pace are %+v, %v", q, err)
	}
	c.Holds, c.DesertedAfter = "short", time.Minute
	if got, err = c.withDefaults(); err != nil {
		t.Fatal(err)
	}
	if q, err := got.tables(); err != nil || q.Conceal || q.Deserted != time.Minute {
		t.Errorf("tables with short holds, deserted after a minute, are %+v, %v", q, err)
	}
	for _, bad := range []Config{{BotStrength: "clever"}, {BotPace: "slow"}, {Holds: "long"}, {DesertedAfter: -1}} {
		c.BotStrength, c.BotPace, c.Holds, c.DesertedAfter = bad.BotStrength, bad.BotPace, bad.Holds, bad.DesertedAfter
		if _, err := c.withDefaults(); err == nil {
			t.Errorf("strength %q, pace %q, holds %q and deserted after %v are fine", bad.BotStrength, bad.BotPace, bad.Holds, bad.DesertedAfter)
		}
	}
}

func TestMinFree(t *testing.T) {
	c := Config{Certs: "c", Registry: connect.Config{Addr: "r"}, Database: "d", Data: "f", TokenKeyFile: "t"}
	got, err := c.withDefaults()
	if err != nil || got.MinFree != DefaultMinFree {
		t.Errorf("default %d, %v", got.MinFree, err)
	}
	c.MinFree = -1
	if _, err := c.withDefaults(); err == nil {
		t.Error("less than nothing is accepted")
	}
}

func TestWrongSettingsLeaveTheDatabaseAlone(t *testing.T) {
	t.Chdir(t.TempDir())
	ca, err := peer.NewAuthority("test")
	if err != nil {
		t.Fatal(err)
	}
	certificate, err := ca.Issue(peer.RoleNode, "node-1", time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(certificate.Write("certs"), token.GenerateKeyFiles(".")); err != nil {
		t.Fatal(err)
	}
	service := httptest.NewServer(http.NotFoundHandler())
	defer service.Close()
	const oidc = "--oidc-issuer https://ADDR --oidc-audience a --oidc-client-id a "
	for wrong, want := range map[string]string{
		"--keep chats=3":                       `"chats"`,
		"--keep days=100,guests=200":           "at least as long",
		"--workers login=3":                    "--workers",
		"--password-memory 1":                  "--password-memory",
		"--zone " + strings.Repeat("z", 300):   "--zone",
		"--archive disk":                       "--archive",
		"--archive folder:":                    "--archive",
		"--archive ring:?quota=much":           "quota",
		"--archive s3://b?endpoint=x":          "endpoint",
		"--archive folder:session.key":         "--archive",
		"--hidden-words none":                  "--hidden-words",
		"--redis ADDR":                         "--redis",
		"--redis-user u":                       "--redis",
		"--registry teahouse://ADDR":           "--registry-token-file",
		"--traces ADDR":                        "--traces",
		"--backend-secret-file none":           "--backend-secret-file",
		oidc + "--oidc-client-secret-file nil": "--oidc-client-secret-file",
	} {
		data := t.TempDir()
		database := filepath.Join(data, "teahouse.db")
		var c Config
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		c.AddFlags(flags)
		args := strings.ReplaceAll("--certs certs --token-key-file session.key --registry ADDR "+wrong, "ADDR", service.Listener.Addr().String())
		if err := flags.Parse(strings.Fields(args)); err != nil {
			t.Fatal(err)
		}
		c.Data, c.Database, c.Machine.Logs = filepath.Join(data, "node"), "sqlite:"+database, vfs.NewMem()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute) // a node that accepts the settings runs until this timeout
		err := Run(ctx, c)
		cancel()
		if _, absent := os.Stat(database); err == nil || !strings.Contains(err.Error(), want) || absent == nil {
			t.Errorf("%.50s: %v; the database exists: %t", wrong, err, absent == nil)
		}
	}
}
