package connect_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/connect"
	"teahouse/registry/registrytest"
)

func file(t *testing.T, content string, mode os.FileMode) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "registry.token")
	if err := errors.Join(os.WriteFile(name, []byte(content), mode), os.Chmod(name, mode)); err != nil {
		t.Fatal(err)
	}
	return name
}

// TestBothEnds registers a node at an embedded registry. CONSUL_ environment variables must not affect that connection.
func TestBothEnds(t *testing.T) {
	t.Setenv("CONSUL_HTTP_SSL", "true")
	t.Setenv("CONSUL_HTTP_TOKEN", "another")
	ids := new(registrytest.Identities)
	as := func(role string) *peer.Credentials {
		return ids.Of(t, peer.Identity{Cluster: "ours", Role: role, Name: "one"})
	}
	token := file(t, "a token\n", 0o600)
	server, err := connect.Listen(connect.Config{Credentials: as(peer.RoleRegistry), TokenFile: token})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- server.Run(ctx) }()
	defer func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	}()
	own := file(t, "a token\n", 0o600)
	reg, err := connect.Open(connect.Config{Addr: connect.Scheme + server.Addr(), Credentials: as(peer.RoleNode), TokenFile: own})
	if err != nil {
		t.Fatal(err)
	}
	defer reg.Close()
	want := registry.Instance{ID: "one", Name: "one", Role: registry.RoleNode, LinkAddr: "127.0.0.1:1", Server: "one-disk", Boot: 1}
	if _, err := reg.Register(t.Context(), want); err != nil {
		t.Fatal(err)
	}
	snapshots, err := reg.Watch(t.Context(), registry.RoleNode)
	if err != nil {
		t.Fatal(err)
	}
	if s := <-snapshots; len(s.Instances) != 1 || !s.Instances[0].Equal(want) {
		t.Errorf("%+v", s)
	}
	t.Run("Rotation", func(t *testing.T) {
		if os.Getenv("TEAHOUSE_SLOW") == "" {
			t.Skip("TEAHOUSE_SLOW is not set")
		}
		for _, step := range []struct{ file, problem string }{{token, "denied"}, {own, ""}} {
			err := os.WriteFile(step.file, []byte("the next token"), 0o600)
			for end := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
				if s := reg.Stats(); s.Problem == step.problem && s.Degraded == (step.problem != "") {
					break
				} else if err != nil || time.Now().After(end) {
					t.Fatalf("%+v, %v; want the problem %q", s, err, step.problem)
				}
			}
		}
	})
}

func TestWhatIsMissing(t *testing.T) {
	node := new(registrytest.Identities).Of(t, peer.Identity{Cluster: "ours", Role: peer.RoleNode, Name: "one"})
	for _, test := range []struct{ addr, token, says string }{
		{"teahouse://r:1", "", "--registry-token-file"},
		{"teahouse://r", file(t, "x", 0o600), "want host:port"},
		{"r:1", file(t, "x", 0o644), "chmod 600"},
		{"r:1", file(t, "\n", 0o600), "exactly one line"},
		{"r:1", file(t, "x\nX-More: y", 0o600), "exactly one line"},
		{"ftp://r:1", "", "http, https or unix"},
	} {
		if r, err := connect.Open(connect.Config{Addr: test.addr, TokenFile: test.token, Credentials: node}); err == nil || !strings.Contains(err.Error(), test.says) {
			t.Errorf("%+v: %v %v", test, r, err)
		}
	}
	if s, err := connect.Listen(connect.Config{Credentials: node, TokenFile: file(t, "x", 0o600)}); err == nil || !strings.Contains(err.Error(), "not of a registry") {
		t.Errorf("%v %v", s, err)
	}
}
