package endpoint

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"net/http/httptest"
	"testing"
)

// The client keeps its TLS session ticket if the server closes the connection during the handshake, and drops it after a TLS alert.
func TestTicketSurvivesShedding(t *testing.T) {
	web := httptest.NewTLSServer(nil) // started for its test certificate
	defer web.Close()
	server := &tls.Config{Certificates: web.TLS.Certificates}
	client := &tls.Config{ServerName: "example.com", RootCAs: x509.NewCertPool(), ClientSessionCache: tls.NewLRUClientSessionCache(1)}
	client.RootCAs.AddCert(web.Certificate())
	dial := func(serve func(net.Conn)) (resumed bool, err error) {
		ours, theirs := net.Pipe()
		done := make(chan struct{})
		go func() {
			defer close(done)
			defer theirs.Close()
			serve(theirs)
		}()
		defer func() { ours.Close(); <-done }()
		conn, err := handshake(t.Context(), ours, client)
		if err == nil {
			_, err = io.ReadFull(conn, make([]byte, 1)) // tickets arrive with the first data
		}
		return conn.ConnectionState().DidResume, err
	}
	accept := func(c net.Conn) { tls.Server(c, server).Write([]byte{1}) }
	if _, err := dial(accept); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name    string
		fail    func(net.Conn)
		resumes bool
	}{
		{"closed", func(c net.Conn) { c.Read(make([]byte, 16<<10)) }, true},
		{"alert", func(c net.Conn) { tls.Server(c, &tls.Config{}).Handshake() }, false},
	} {
		if _, err := dial(c.fail); err == nil {
			t.Fatalf("%s: the handshake succeeded", c.name)
		}
		if resumed, err := dial(accept); err != nil || resumed != c.resumes {
			t.Errorf("%s: resumed = %v, want %v (%v)", c.name, resumed, c.resumes, err)
		}
	}
}
