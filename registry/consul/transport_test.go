package consul_test

import (
	"crypto/tls"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/consul/api"

	"teahouse/pkg/process/daemon"
	"teahouse/registry/consul"
)

func TestTokenRotation(t *testing.T) {
	file := filepath.Join(t.TempDir(), "token")
	t.Setenv(api.HTTPTokenFileEnvName, file)
	synctest.Test(t, func(t *testing.T) {
		var registered atomic.Value
		written := os.WriteFile(file, []byte("expired\n"), 0o600)
		reg := newClient(t, newAgent(func(req *http.Request) (*http.Response, error) {
			token := req.Header.Get("X-Consul-Token")
			if strings.HasSuffix(req.URL.Path, "/register") {
				registered.Store(token)
			}
			if token == "expired" {
				return reply(403, "ACL not found"), nil
			}
			return reply(200, ""), nil
		}), consul.Config{})
		if _, err := reg.Register(t.Context(), node1); errors.Join(written, err) != nil || reg.Problem() != "denied" {
			t.Fatal(written, err, reg.Problem())
		}
		for _, c := range [][2]string{{"second\r\n", "second"}, {"", "second"}, {"third", "third"}} {
			err := os.WriteFile(file, []byte(c[0]), 0o600)
			time.Sleep(5 * time.Second)
			if err != nil || registered.Load() != c[1] || reg.Problem() != "" {
				t.Errorf("%q: registered with %q, problem %q, %v", c, registered.Load(), reg.Problem(), err)
			}
		}
	})
}

// The client keeps working when the Consul agent moves to a new CA, for its own certificate and for those of its clients.
func TestCertificateRotation(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	old, oldErr := daemon.NewCertificate(t.TempDir())
	next, nextErr := daemon.NewCertificate(t.TempDir())
	conf, err := api.SetupTLSConfig(&api.TLSConfig{CAFile: next.CAFile, CertFile: next.CertFile, KeyFile: next.KeyFile})
	if err := errors.Join(oldErr, nextErr, err); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	server.TLS, conf.ClientCAs, conf.ClientAuth = conf, conf.RootCAs, tls.RequireAndVerifyClientCert
	server.StartTLS()
	defer server.Close()
	t.Setenv(api.HTTPCAFile, old.CAFile)
	t.Setenv(api.HTTPClientCert, old.CertFile)
	t.Setenv(api.HTTPClientKey, old.KeyFile)
	reg, err := consul.New(consul.Config{Addr: server.URL, BackoffMax: 200 * time.Millisecond})
	if err != nil {
		t.Fatal(err)
	}
	defer reg.Close()
	if _, err := reg.Register(t.Context(), node1); err != nil || reg.Problem() != "unreachable" {
		t.Fatal(err, reg.Problem())
	}
	err = errors.Join(os.Rename(next.CAFile, old.CAFile), os.Rename(next.CertFile, old.CertFile), os.Rename(next.KeyFile, old.KeyFile))
	for end := time.Now().Add(time.Minute); reg.Problem() != ""; time.Sleep(20 * time.Millisecond) {
		if err != nil || time.Now().After(end) {
			t.Fatal(err, reg.Problem())
		}
	}
}
