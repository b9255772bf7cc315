package systest

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process/status"
	"teahouse/registry/connect"
)

// TestProbesWhileStarting: a node that is blocked at startup passes its liveness probe, reports what it waits for, and shuts down
// cleanly.
func TestProbesWhileStarting(t *testing.T) {
	t.Parallel()
	keys, err := cluster.MakeKeys(filepath.Join(t.TempDir(), "keys"), "starting")
	if err != nil {
		t.Fatal(err)
	}
	if err := keys.Issue(peer.RoleNode, "node-1", time.Hour); err != nil {
		t.Fatal(err)
	}
	for waits, database := range map[string]string{
		"waiting for the database":                     "mysql:root@unix(" + filepath.Join(t.TempDir(), "none") + ")/teahouse",
		"waiting for the nodes that start the cluster": "sqlite:" + filepath.Join(t.TempDir(), "teahouse.db"),
	} {
		t.Run(waits, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			n := &namesake{log: make(logLines, 1000), done: make(chan struct{}), stop: cancel}
			cfg := host.Config{
				Certs: keys.Certs("node-1"), TokenKeyFile: keys.Token(), Expect: 3, Data: filepath.Join(t.TempDir(), "data"), Database: database,
				Registry: connect.Config{Addr: connect.Scheme + "127.0.0.1:1", TokenFile: keys.Registry()},
				Status:   status.Config{Listen: "127.0.0.1:0"}, Logger: slog.New(slog.NewTextHandler(n.log, nil)),
			}
			go func() {
				defer close(n.done)
				n.err = host.Run(ctx, cfg)
			}()
			defer n.end()
			page := "http://" + regexp.MustCompile(`status=(\S+)`).FindStringSubmatch(n.says(t, "msg=listening"))[1]
			starting := "503 starting: " + waits + "\n"
			eventually(t, starting, func() bool { return probe(t, page+"/readyz") == starting })
			for path, want := range map[string]string{"/livez": "200 live\n", "/status": starting, "/metrics": starting} {
				if got := probe(t, page+path); got != want {
					t.Errorf("%s: %q, want %q", path, got, want)
				}
			}
			if n.end(); n.err != nil {
				t.Errorf("it ends with %v", n.err)
			}
		})
	}
}

// probe returns the status code and body of a URL.
func probe(t *testing.T, url string) string {
	t.Helper()
	client := http.Client{Timeout: patience, Transport: &http.Transport{DisableKeepAlives: true}}
	r, err := client.Get(url)
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%d %s", r.StatusCode, text)
}
