package systest

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// TestOverTLS: the protocols of the client port also work over TLS, and gateways accept each other's TLS session tickets.
func TestOverTLS(t *testing.T) {
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 1, Gateways: 2, TLS: true})
	state, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(state.Authority)
	if err != nil {
		t.Fatal(err)
	}
	trust := &tls.Config{RootCAs: x509.NewCertPool(), ClientSessionCache: tls.NewLRUClientSessionCache(1)}
	trust.RootCAs.AppendCertsFromPEM(text)

	web := &http.Client{Transport: &http.Transport{TLSClientConfig: trust, DisableKeepAlives: true}}
	_, port, _ := net.SplitHostPort(state.Address)
	for _, url := range []string{"https://localhost:" + port, "http://" + state.Address} {
		r, err := web.Get(url + "/version")
		if err != nil {
			t.Fatal(err)
		}
		r.Body.Close()
		if r.StatusCode != http.StatusOK {
			t.Errorf("%s answers %s", url, r.Status)
		}
	}

	trust.NextProtos = []string{wire.ALPN}
	for i := range 8 { // the kernel spreads the connections over the gateways
		conn, err := tls.Dial("tcp", state.Address, trust)
		if err != nil {
			t.Fatal(err)
		}
		conn.SetDeadline(time.Now().Add(patience))
		r := raw{t, conn, wire.NewReader(conn, 1<<20, 4096)}
		r.hello()
		if code := r.call("auth.guest", &wirepb.GuestRequest{}); code != wirepb.Code_OK {
			t.Errorf("a log-in gets %v", code)
		}
		if s := conn.ConnectionState(); s.DidResume != (i > 0) || s.NegotiatedProtocol != wire.ALPN {
			t.Errorf("connection %d: resumed %v, speaks %q", i, s.DidResume, s.NegotiatedProtocol)
		}
		conn.Close()
	}

	plain := dialRaw(t, state.Address)
	plain.write([]byte("PROXY TCP4 192.0.2.1 192.0.2.2 1 2\r\n"))
	said := make([]byte, 1024)
	if n, err := plain.conn.Read(said); err != nil || !strings.Contains(string(said[:n]), "PROXY protocol") {
		t.Errorf("a stranger's PROXY header gets %q, %v", said[:n], err)
	}
}
