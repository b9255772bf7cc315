package gormstore

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"net"
	"strings"
	"testing"
	"time"
)

func TestWhichConnectionsAreEncrypted(t *testing.T) {
	for dsn, want := range map[string]string{
		"//u:p@db/x":                          "verified",
		"//u:p@10.0.0.1/x?timeout=1s":         "verified",
		"//u:p@[fd00::1]/x?tls=":              "verified",
		"//u:p@localhost.example.org/x":       "verified",
		"u:p@tcp(db)/x":                       "verified",
		"u:p@tcp6([fd00::1]:1)/x":             "verified",
		"//u:p@localhost/x?tls=true":          "verified",
		"//u:p@db/x?ssl-mode=required":        "encrypted",
		"//u:p@db/x?tls=skip-verify":          "encrypted",
		"//u:p@db/x?ssl-mode=PREFERRED":       "optional",
		"//u:p@db/x?ssl-mode=DISABLED":        "plaintext",
		"//u:p@db/x?tls=false":                "plaintext",
		"//u:p@localhost/x":                   "plaintext",
		"//u:p@[::1]/x":                       "plaintext",
		"u:p@tcp(127.0.0.2:1)/x":              "plaintext",
		"u:p@/x":                              "plaintext",
		"u:p@unix(/run/mysqld/mysqld.sock)/x": "plaintext",
	} {
		for range 2 { // the second time as "database accounts" writes it
			c, err := parseMySQL(dsn)
			if err != nil {
				t.Fatalf("%s: %v", dsn, err)
			}
			written := c.FormatDSN()
			got := "verified"
			switch err := applyTLS(c); {
			case err != nil:
				got = err.Error()
			case c.TLS == nil:
				got = "plaintext"
			case c.AllowFallbackToPlaintext:
				got = "optional"
			case c.TLS.InsecureSkipVerify:
				got = "encrypted"
			}
			if got != want {
				t.Errorf("%s: %s, want %s", dsn, got, want)
			}
			dsn = written
		}
	}
}

// A remote server that offers no TLS is sent nothing, and a node does not wait for it.
func TestRemoteServerWithoutTLS(t *testing.T) {
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	received := make(chan []byte, 1)
	go func() {
		conn, err := ln.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		// Protocol 10, the version, a connection ID, a salt, and CLIENT_PROTOCOL_41 as the only capability.
		const greeting = "\x0a8.4\x00" + "\x01\x00\x00\x00" + "saltsalt\x00" + "\x00\x02"
		conn.Write(append([]byte{byte(len(greeting)), 0, 0, 0}, greeting...))
		sent, _ := io.ReadAll(io.LimitReader(conn, 1))
		received <- sent
	}()
	remote := strings.Replace(ln.Addr().String(), "127.0.0.1", "0.0.0.0", 1) // the same server, by an address that is not loopback
	c, err := loadCredentials("//u:p@"+remote+"/x", time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Connect(t.Context()); err == nil || transient(err) || !strings.Contains(err.Error(), "?ssl-mode=DISABLED") {
		t.Fatalf("got %v", err)
	}
	if sent := <-received; len(sent) > 0 {
		t.Error("the client began to log in")
	}
	err = explainTLS("db:1", &tls.CertificateVerificationError{Err: x509.UnknownAuthorityError{}})
	if transient(err) || !strings.Contains(err.Error(), "?ssl-ca=FILE") {
		t.Errorf("an unknown certificate: %v", err)
	}
}
