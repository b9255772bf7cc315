package whole

import (
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/node/storage/backup"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/cli"
	"teahouse/pkg/admin/health"
	"teahouse/pkg/client"
	"teahouse/pkg/store/gormstore"
)

// settings runs admin settings.
func (w *world) settings(args ...string) (string, error) {
	var out strings.Builder
	cmd := cli.New(func(context.Context) (admin.Cluster, error) { return w.operator, nil })
	cmd.SetArgs(append([]string{"settings"}, args...))
	cmd.SetOut(&out)
	cmd.SilenceErrors, cmd.SilenceUsage = true, true
	err := cmd.ExecuteContext(w.t.Context())
	return out.String(), err
}

func (w *world) privateFile(name, text string) string {
	path := filepath.Join(w.dir, name)
	w.must(os.WriteFile(path, []byte(text), 0o600))
	return path
}

// awaitProblem waits until admin health names a problem of exactly these nodes.
func (w *world) awaitProblem(runbook, text string, nodes ...string) {
	w.t.Helper()
	w.await(func() error {
		var where []string
		found := w.health("operator").Problems
		for _, p := range found {
			if p.Runbook == runbook && strings.Contains(p.What, text) {
				where = append(where, p.Where...)
			}
		}
		if slices.Sort(where); !slices.Equal(where, nodes) {
			return fmt.Errorf("admin health: %+v", found)
		}
		return nil
	})
}

func TestSettingsBelongToTheCluster(t *testing.T) {
	const secret = "whsec_b29sb25nb29sb25nb29sb25nb29sb25nb29sb25nb28="
	simulate(t, 1, 3, 1, nil, func(w *world) {
		ctx := w.t.Context()
		set := func(args ...string) (out string) {
			w.t.Helper()
			w.await(func() (err error) {
				out, err = w.settings(args...)
				return err
			})
			return out
		}
		foreign := filepath.Join(w.dir, "foreign.db")
		db, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:" + foreign})
		w.must(err)
		w.must(db.Close())
		for change, want := range map[string]string{
			"holds=shrot":                                         "--holds",
			"time-zone=Mars/Olympus":                              "--time-zone",
			"webhook-url=https://hooks/sencha":                    "--backend-secret-file",
			"redis=sencha":                                        "redis",
			"registry=ftp://sencha":                               "nothing was changed",
			"archive=folder:" + foreign:                           "--archive",
			"db=sqlite:" + foreign:                                "found no cluster",
			"db=sqlite:" + foreign + "-typo":                      "not found",
			"queues=" + w.privateFile("q", "{"):                   "queues",
			"backend-secret-file=" + w.privateFile("s", "sencha"): "--backend-secret-file",
		} {
			if _, err := w.settings("set", change); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "sencha") {
				w.t.Errorf("set %s: %v", change, err)
			}
		}
		w.staysHealthy(0)

		w.term("node-3")
		out := set("set", "hidden-words="+w.privateFile("words", "turnip"), "app-url=https://app/sencha", "backend-secret-file="+w.privateFile("secret", secret))
		if !strings.Contains(out, "node-2 needs a restart to apply: app-url, backend-secret-file, hidden-words") || !strings.Contains(out, "node-3 did not answer") {
			w.t.Errorf("it prints:\n%s", out)
		}
		w.start("node-3")
		w.rest()
		w.awaitProblem(health.SettingNotApplied, "needs a restart", "node-1", "node-2")
		w.awaitProblem(health.SettingsDiffer, "hidden-words", "node-3")
		w.add() // it is given no settings, and the database tells it that there are some
		for _, name := range []string{"node-1", "node-2"} {
			w.term(name)
			w.start(name)
			w.rest()
		}
		w.becomesHealthy()

		if out := set("set", "hidden-words", w.privateFile("words", "leek")); !strings.Contains(out, "no node needs a restart") {
			w.t.Errorf("it prints:\n%s", out)
		}
		time.Sleep(5 * time.Second)
		register := func(name string) error {
			c, err := client.Dial(ctx, client.Config{Addr: w.addr(w.gateways[0], clientPort), Dial: w.outside.Dial, Name: name, Password: "a long password", Register: true})
			if err == nil {
				c.Close()
			}
			return err
		}
		if err := register("leek"); err == nil {
			w.t.Error("a name on the new list is accepted")
		}
		w.must(register("turnip"))

		w.term("node-4")
		w.tune = func(c *host.Config) { c.HiddenWords = w.privateFile("own", "kale") }
		w.start("node-4")
		w.awaitProblem(health.SettingNotApplied, "is given --hidden-words itself", "node-4")
		w.rest()

		var packed bytes.Buffer
		w.must(w.operator.Bundle(ctx, &packed))
		unpacked, err := gzip.NewReader(&packed)
		w.must(err)
		bundle, err := io.ReadAll(unpacked)
		w.must(err)
		entries, err := w.operator.Audit(ctx, 0, 100)
		w.must(err)
		backups := filepath.Join(w.dir, "backups")
		w.must(backup.Take(ctx, backup.Config{Dir: backups, Database: w.database(), Days: 1, Out: io.Discard}))
		files, _ := filepath.Glob(filepath.Join(backups, "*.db"))
		dump, err := os.ReadFile(files[0])
		w.must(err)
		w.log.mu.Lock()
		logged := w.log.text.String()
		w.log.mu.Unlock()
		for what, c := range map[string]struct{ text, has string }{
			"bundle": {string(bundle), "AppURL"}, "audit log": {fmt.Sprint(entries), `set "app-url"`}, "backup": {string(dump), "leek"},
			"log": {logged, "app-url"}, "output": {set(), "(secret)"},
		} {
			if !strings.Contains(c.text, c.has) || strings.Contains(c.text, "sencha") || strings.Contains(c.text, secret) {
				w.t.Errorf("the %s lacks %q, or has a secret", what, c.has)
			}
		}
	})
}
