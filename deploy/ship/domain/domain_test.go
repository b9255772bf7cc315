// Package domain tests gateways that get their certificates by ACME from Pebble, Let's Encrypt's test server. It has tests only.
package domain

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"io/fs"
	"log"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/letsencrypt/challtestsrv"
	"github.com/letsencrypt/pebble/v2/ca"
	"github.com/letsencrypt/pebble/v2/db"
	"github.com/letsencrypt/pebble/v2/va"
	"github.com/letsencrypt/pebble/v2/wfe"
)

const (
	patience = 2 * time.Minute
	life     = 15 // certificate lifetime in seconds; so short that renewal is due at the next check
)

// bin is the directory of the built programs.
var bin string

func TestMain(m *testing.M) {
	os.Setenv("PEBBLE_VA_NOSLEEP", "1")
	os.Setenv("PEBBLE_AUTHZREUSE", "0") // every order is validated
	var err error
	if bin, err = os.MkdirTemp("", "teahouse-domain-"); err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(bin)
	m.Run()
}

var build = sync.OnceValues(func() ([]byte, error) {
	return exec.Command("go", "build", "-C", "../../..", "-trimpath", "-o", bin, "./node", "./gateway", "./deploy/local").CombinedOutput()
})

// authority is a test ACME CA. Its domains resolve to 127.0.0.1, where it validates both challenge types on one port.
type authority struct {
	*httptest.Server
	file   string // file with the ACME server's own TLS certificate
	roots  *x509.CertPool
	orders atomic.Int32 // certificate orders for any domain
	www    atomic.Int32 // orders for www.play.test

	beforeValidation atomic.Value // a func() that may delay a gateway's request to validate
}

func newAuthority(t *testing.T, port int, life uint64) *authority {
	t.Helper()
	quiet := log.New(logFile(t, "the CA"), "", 0)
	names := freeAddress(t)
	dns, err := challtestsrv.New(challtestsrv.Config{DNSAddrs: []string{names}, Log: quiet})
	if err != nil {
		t.Fatal(err)
	}
	dns.SetDefaultDNSIPv6("")
	go dns.Run()
	t.Cleanup(dns.Shutdown)

	store := db.NewMemoryStore()
	issues := ca.New(quiet, store, "", "ecdsa", 0, 1, map[string]ca.Profile{"default": {ValidityPeriod: life}})
	front := wfe.New(quiet, store, va.New(quiet, port, port, true, names, store), issues, []string{"authority.test"}, true, false, 1, 1)
	a := &authority{roots: x509.NewCertPool(), file: filepath.Join(t.TempDir(), "acme-ca.pem")}
	handler := front.Handler()
	a.Server = httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if wait, ok := a.beforeValidation.Load().(func()); ok && strings.HasPrefix(r.URL.Path, "/chalZ/") {
			wait()
		}
		answer := httptest.NewRecorder()
		handler.ServeHTTP(answer, r)
		if r.URL.Path == "/order-plz" && answer.Code == http.StatusCreated { // a refused request, which the client sends again, is no order
			a.orders.Add(1)
			if strings.Contains(answer.Body.String(), "www.play.test") {
				a.www.Add(1)
			}
		}
		maps.Copy(w.Header(), answer.Header())
		w.WriteHeader(answer.Code)
		answer.Body.WriteTo(w)
	}))
	t.Cleanup(a.Close)
	if err := os.WriteFile(a.file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: a.Certificate().Raw}), 0o600); err != nil {
		t.Fatal(err)
	}
	a.roots.AppendCertsFromPEM(issues.GetRootCert(0).PEM())
	return a
}

// freeAddress returns an unused loopback address, for programs that cannot be passed a listener.
func freeAddress(t *testing.T) string {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	return ln.Addr().String()
}

// programs runs Teahouse's binaries as child processes.
type programs struct {
	t   *testing.T
	dir string
	reg string

	registry *exec.Cmd
}

func newPrograms(t *testing.T) *programs {
	t.Helper()
	if said, err := build(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
	p := &programs{t: t, dir: t.TempDir(), reg: freeAddress(t)}
	if said, err := exec.Command(filepath.Join(bin, "local"), "keygen", "--dir", p.in("keys"), "--nodes", "1", "--gateways", "3").CombinedOutput(); err != nil {
		t.Fatalf("keygen: %v\n%s", err, said)
	}
	p.registry = p.start("local", "registry", "--certs", p.in("keys/certs/registry"), "--token-file", p.in("keys/registry.token"), "--listen", p.reg)
	p.start("node", "--certs", p.in("keys/certs/node-1"), "--expect", "1", "--db", "sqlite:"+p.in("teahouse.db"), "--data", p.in("data"),
		"--token-key-file", p.in("keys/session.key"), "--registry", "teahouse://"+p.reg, "--registry-token-file", p.in("keys/registry.token"))
	return p
}

func (p *programs) in(name string) string { return filepath.Join(p.dir, name) }

// gatewayFlags are those of a gateway that orders a certificate for play.test.
func (p *programs) gatewayFlags(a *authority, name, address, folder string, more ...string) []string {
	return append([]string{
		"--certs", p.in("keys/certs/" + name), "--token-public-file", p.in("keys/session.pub"), "--registry", "teahouse://" + p.reg, "--registry-token-file", p.in("keys/registry.token"),
		"--listen", address, "--drain", "1s", "--domain", "play.test", "--acme-directory", a.URL + "/dir", "--acme-ca", a.file, "--acme-folder", p.in(folder), "--acme-email", "operator@play.test",
	}, more...)
}

// start starts a program, which ends with the test.
func (p *programs) start(program string, args ...string) *exec.Cmd {
	p.t.Helper()
	cmd := exec.Command(filepath.Join(bin, program), args...)
	said := logFile(p.t, program)
	cmd.Stdout, cmd.Stderr = said, said
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // the group also holds its hot-restart successors
	if err := cmd.Start(); err != nil {
		p.t.Fatal(err)
	}
	p.t.Cleanup(func() { end(cmd) })
	return cmd
}

// logFile returns a file that is printed if the test fails. Unlike t.Output, it tolerates writes after the test.
func logFile(t *testing.T, name string) *os.File {
	t.Helper()
	file, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		file.Close()
		if text, _ := os.ReadFile(file.Name()); t.Failed() {
			t.Logf("%s said:\n%s", name, text)
		}
	})
	return file
}

// end kills a program and its hot-restart successors.
func end(cmd *exec.Cmd) {
	syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
	cmd.Wait()
}

// TestDomain: gateways get certificates with either challenge type, and renew them across hot restarts while clients stay connected.
// Unknown server names cause no orders, two gateways share one order, and a gateway with a stored certificate works without the CA.
func TestDomain(t *testing.T) {
	t.Parallel()
	p := newPrograms(t)
	address := freeAddress(t)
	_, port, _ := net.SplitHostPort(address)
	number, _ := strconv.Atoi(port)
	a := newAuthority(t, number, life)
	flags := func(name string, more ...string) []string {
		return p.gatewayFlags(a, name, address, "acme", more...)
	}
	said, err := exec.Command(filepath.Join(bin, "gateway"), flags("gateway-1")...).CombinedOutput()
	if err == nil || !strings.Contains(string(said), "asks at its port 443 or 80, and this gateway listens on port "+port) {
		t.Errorf("a gateway that no authority can reach ends with %v and says %s", err, said)
	}

	gateway := p.start("gateway", flags("gateway-1", "--acme-challenge", "tls-alpn-01")...)
	stays, first := a.another(t, address, "play.test", nil, func() {})
	answers(t, stays)
	strangers(t, address)
	if got := a.orders.Load(); got != 1 {
		t.Errorf("%d orders for one certificate, and for strangers", got)
	}
	a.another(t, address, "play.test", first, func() { gateway.Process.Signal(syscall.SIGHUP) })
	answers(t, stays)

	gateway.Process.Signal(syscall.SIGUSR2)
	if err := gateway.Wait(); err != nil {
		t.Error("a gateway whose place another process takes:", err)
	}
	a.another(t, address, "play.test", nil, func() {})
	end(gateway)

	// Simulate a power loss while the certificate was being written.
	kept, err := filepath.Glob(p.in("acme/certificates/*/play.test/play.test.crt"))
	if err != nil || len(kept) != 1 || os.Truncate(kept[0], 100) != nil {
		t.Fatal(kept, err)
	}
	gateway = p.start("gateway", flags("gateway-1", "--acme-challenge", "tls-alpn-01")...)
	a.another(t, address, "play.test", nil, func() {})
	end(gateway)

	// Only one of two gateways may order. The certificates are long-lived here, because a gateway that finds an expiring one in the shared
	// directory orders again.
	a = newAuthority(t, number, 90*24*60*60)
	more := []string{"--acme-challenge", "http-01", "--tls-only", "--reuseport", "--domain", "www.play.test", "--acme-directory", a.URL + "/dir", "--acme-ca", a.file}
	one, other := p.start("gateway", flags("gateway-1", more...)...), p.start("gateway", flags("gateway-2", more...)...)
	for range 10 { // the kernel spreads the connections over both gateways
		a.another(t, address, "www.play.test", nil, func() {})
	}
	a.another(t, address, "play.test", nil, func() {}) // this domain is ordered separately, so its certificate may come later
	if got := a.www.Load(); got != 1 {
		t.Errorf("%d orders for a new domain of two gateways with one folder", got)
	}
	end(one)
	end(other)

	a.Close() // the CA is down from now on
	gateway = p.start("gateway", flags("gateway-1", more...)...)
	a.another(t, address, "play.test", nil, func() {})
	a.another(t, address, "www.play.test", nil, func() {})
	end(gateway) // a running gateway creates and removes lock files in the directory
	checkModes(t, p.in("acme"))
}

// another waits until the gateway serves a valid certificate for name that differs from old. It calls again() after each completed
// handshake that gave an invalid certificate or the old one.
func (a *authority) another(t *testing.T, address, name string, old *x509.Certificate, again func()) (*tls.Conn, *x509.Certificate) {
	t.Helper()
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(200 * time.Millisecond) {
		conn, err := tls.Dial("tcp", address, &tls.Config{ServerName: name, InsecureSkipVerify: true, NextProtos: []string{"http/1.1"}})
		if err != nil {
			continue
		}
		t.Cleanup(func() { conn.Close() })
		chain := conn.ConnectionState().PeerCertificates
		between := x509.NewCertPool()
		for _, c := range chain[1:] {
			between.AddCert(c)
		}
		leaf := chain[0] // short-lived, so verify it as of its issue time
		_, err = leaf.Verify(x509.VerifyOptions{DNSName: name, Roots: a.roots, Intermediates: between, CurrentTime: leaf.NotBefore.Add(time.Second)})
		if err == nil && (old == nil || !leaf.Equal(old)) {
			return conn, leaf
		}
		again()
	}
	t.Fatalf("%s has no new certificate", name)
	return nil, nil
}

// strangers makes TLS handshakes with foreign and malformed server names. Unsolicited acme-tls/1 handshakes must fail.
func strangers(t *testing.T, address string) {
	t.Helper()
	for _, name := range []string{"evil.test", "www.play.test", "", "../../keys", "xn--a", strings.Repeat("a.", 100) + "b", "play.test"} {
		if conn, err := tls.Dial("tcp", address, &tls.Config{ServerName: name, InsecureSkipVerify: true}); err == nil {
			conn.Close()
		}
		conn, err := tls.Dial("tcp", address, &tls.Config{ServerName: name, InsecureSkipVerify: true, NextProtos: []string{"acme-tls/1"}})
		if err == nil {
			t.Errorf("a stranger who asks for %q as an authority would gets %v", name, conn.ConnectionState().PeerCertificates[0].DNSNames)
			conn.Close()
		}
	}
}

// answers makes a request on a connection that stays open.
func answers(t *testing.T, conn *tls.Conn) {
	t.Helper()
	conn.SetDeadline(time.Now().Add(patience))
	if _, err := conn.Write([]byte("GET /livez HTTP/1.1\r\nHost: play.test\r\n\r\n")); err != nil {
		t.Fatal(err)
	}
	r, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err == nil {
		_, err = io.Copy(io.Discard, r.Body)
	}
	if err != nil || r.StatusCode != http.StatusOK {
		t.Errorf("who was there before gets %+v, %v", r, err)
	}
}

// checkModes checks that other users cannot read the private keys.
func checkModes(t *testing.T, dir string) {
	t.Helper()
	keys := 0
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		text, _ := os.ReadFile(path)
		secret := bytes.Contains(text, []byte("PRIVATE KEY"))
		if secret {
			keys++
		}
		info, err := d.Info()
		if err == nil && (d.IsDir() || secret) && info.Mode().Perm()&0o077 != 0 {
			t.Errorf("%s has mode %v", path, info.Mode())
		}
		return err
	})
	if err != nil || keys < 2 {
		t.Errorf("%d keys, %v", keys, err)
	}
}
