package systest

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/client"
)

// startNginx runs nginx with the shipped configuration in front of two gateway addresses, until the test ends. It returns
// nginx's address and the file with the CA of its certificate.
func startNginx(t *testing.T, first, second string) (addr, ca string) {
	t.Helper()
	program, err := exec.LookPath("nginx")
	if err != nil {
		if program, err = exec.LookPath("/usr/sbin/nginx"); err != nil {
			t.Skip("nginx is not installed")
		}
	}
	dir := t.TempDir()
	keys := filepath.Join(dir, "tls")
	if err := certs.Local(keys, "127.0.0.1"); err != nil {
		t.Fatal(err)
	}
	addr = freeAddress(t)
	site := contents("../balance/nginx.conf")
	for example, actual := range map[string]string{
		"10.0.0.11:7700": first, "10.0.0.12:7700": second, "listen 443": "listen " + addr,
		"/etc/ssl/teahouse/fullchain.pem": certs.LocalPair(keys).Cert, "/etc/ssl/teahouse/key.pem": certs.LocalPair(keys).Key,
	} {
		if !strings.Contains(site, example) {
			t.Fatalf("nginx.conf lacks %q", example)
		}
		site = strings.Replace(site, example, actual, 1)
	}
	for _, kind := range []string{"client_body", "proxy", "fastcgi", "uwsgi", "scgi"} {
		site += fmt.Sprintf("%s_temp_path %s/%[1]s;\n", kind, dir)
	}
	file, log := filepath.Join(dir, "nginx.conf"), filepath.Join(dir, "error.log")
	conf := fmt.Sprintf("daemon off; master_process off; pid %s/pid; events { worker_connections 4096; }\nhttp { access_log off;\n%s}\n", dir, site)
	if err := os.WriteFile(file, []byte(conf), 0o600); err != nil {
		t.Fatal(err)
	}
	if out, err := exec.Command(program, "-t", "-e", log, "-p", dir, "-c", file).CombinedOutput(); err != nil {
		t.Fatalf("nginx -t: %v\n%s", err, out)
	}
	nginx := exec.Command(program, "-e", log, "-p", dir, "-c", file)
	if err := nginx.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		nginx.Process.Signal(syscall.SIGTERM)
		nginx.Wait()
		if t.Failed() {
			t.Logf("nginx:\n%s", contents(log))
		}
	})
	eventually(t, "nginx listens", func() bool {
		conn, err := net.Dial("tcp", addr)
		if err == nil {
			conn.Close()
		}
		return err == nil
	})
	return addr, certs.LocalAuthority(keys)
}

func TestBehindNginx(t *testing.T) {
	slow(t)
	if runtime.GOOS != "linux" {
		t.Skip("needs Linux, which routes all of 127.0.0.0/8 to loopback")
	}
	ctx, state := ready(t, start(t, cluster.Config{
		Nodes: 1, Trust: []netip.Prefix{}, GatewayFlags: []string{"--trusted-proxy=127.0.0.1", "--address-conns=2"},
	}))
	addr, ca := startNginx(t, state.Address, state.Address)
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(contents(ca)))
	from := func(ip string) *net.Dialer { return &net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(ip)}} }
	ask := func(ip, verb, path, body string, headers ...string) (*http.Response, string) {
		t.Helper()
		var chunked io.Reader
		if body != "" {
			chunked = io.MultiReader(strings.NewReader(body)) // hides the length, which forces chunked encoding
		}
		req, err := http.NewRequestWithContext(ctx, verb, "https://"+addr+"/api/v1/"+path, chunked)
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Content-Type", "application/json")
		for i := 0; i < len(headers); i += 2 {
			req.Header.Set(headers[i], headers[i+1])
		}
		web := &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots}, DialContext: from(ip).DialContext}
		resp, err := web.RoundTrip(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		text, _ := io.ReadAll(resp.Body)
		return resp, string(text)
	}

	const owner, guesser, crowd = "127.0.1.1", "127.0.1.2", "127.0.1.3"
	const right = `{"name":"Owner","password":"a long password"}`
	resp, text := ask(owner, "POST", "auth/register", right, "Origin", "https://"+addr, "Authorization", "Basic YTpi")
	cookies := resp.Cookies()
	if resp.StatusCode != 200 || len(cookies) != 1 || !cookies[0].Secure || cookies[0].Name != "__Host-teahouse" {
		t.Fatalf("registration: %s %s, cookies %v", resp.Status, text, cookies)
	}
	if resp, text := ask(owner, "GET", "me", "", "Cookie", cookies[0].Name+"="+cookies[0].Value, "Authorization", "Basic YTpi"); !strings.Contains(text, "Owner") {
		t.Errorf("the profile: %s %s", resp.Status, text)
	}
	for range 11 {
		ask(guesser, "POST", "auth/login", `{"name":"Owner","password":"not the right one"}`, "X-Forwarded-For", owner)
	}
	if resp, text := ask(guesser, "POST", "auth/login", right); resp.StatusCode != 429 {
		t.Errorf("the guesser is not limited: %s %s", resp.Status, text)
	}
	if resp, text := ask(owner, "POST", "auth/login", right); resp.StatusCode != 200 {
		t.Errorf("another client's wrong passwords lock the owner out: %s %s", resp.Status, text)
	}

	for _, ip := range []string{crowd, crowd, owner} { // in total, more connections than the per-address limit
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		c, err := client.Dial(ctx, client.Config{
			Addr: "wss://" + addr + "?ca=" + ca,
			Dial: func(ctx context.Context, to string) (net.Conn, error) { return from(ip).DialContext(ctx, "tcp", to) },
		})
		if err != nil {
			t.Fatalf("a WebSocket from %s: %v", ip, err)
		}
		defer c.Close()
	}
	if resp, text := ask(crowd, "GET", "queues", ""); resp.StatusCode != 429 || !strings.Contains(text, "too many connections") {
		t.Errorf("a third connection of one client: %s %s", resp.Status, text)
	}
}
