package consul_test

import (
	"bytes"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/registry"
	"teahouse/registry/consul"
)

// Each ACL problem is logged once and by its name; a healthy agent causes no warning.
func TestACLProblemsAreNamed(t *testing.T) {
	filtered := func() *http.Response {
		resp := listing(1, "n1")
		resp.Header.Set("X-Consul-LastContact", "0") // the client reads no further headers without it
		resp.Header.Set("X-Consul-Results-Filtered-By-ACLs", "true")
		return resp
	}
	for name, c := range map[string]struct {
		write         int // HTTP status with which the agent answers registrations and heartbeats
		list          func() *http.Response
		want, problem string
	}{
		"healthy":       {200, func() *http.Response { return listing(1, "n1") }, "", ""},
		"own is hidden": {200, func() *http.Response { return listing(1, "n2") }, "cannot see its own registration", "hidden"},
		"filtered":      {200, filtered, "ACLs hide instances", "hidden"},
		"write denied":  {403, func() *http.Response { return listing(1) }, "denied permission", "denied"},
		"read denied":   {200, func() *http.Response { return reply(403, "ACL not found") }, "denied permission", "denied"},
		"no leader":     {200, func() *http.Response { return reply(500, "No cluster leader") }, "unreachable", "unreachable"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var log bytes.Buffer
				a := newAgent(func(req *http.Request) (*http.Response, error) {
					if req.Method == http.MethodGet {
						return c.list(), nil
					}
					return reply(c.write, ""), nil
				})
				reg := newClient(t, a, consul.Config{Logger: slog.New(slog.NewTextHandler(&log, nil))})
				if _, err := reg.Register(t.Context(), registry.Instance{ID: "n1", Name: "n1", Role: registry.RoleNode}); err != nil {
					t.Fatal(err)
				}
				if _, err := reg.Watch(t.Context(), registry.RoleNode); err != nil {
					t.Fatal(err)
				}
				time.Sleep(time.Minute)
				if got := reg.Problem(); got != c.problem {
					t.Errorf("problem %q, want %q", got, c.problem)
				}
				reg.Close()
				if got := log.String(); !strings.Contains(got, c.want) || strings.Count(got, "\n") != min(len(c.want), 1) {
					t.Errorf("want one line with %q, got:\n%s", c.want, got)
				}
			})
		})
	}
}
