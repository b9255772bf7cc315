package certs

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/wire"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// makePair creates a CA and a certificate for the names in a new directory.
func makePair(t *testing.T, names ...string) (dir string, pair Pair) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "tls")
	if err := errors.Join(os.Mkdir(dir, 0o700), makeLocal(dir, names)); err != nil {
		t.Fatal(err)
	}
	return dir, LocalPair(dir)
}

func load(t *testing.T, cfg Config) *Keeper {
	t.Helper()
	k, err := Load(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return k
}

func roots(t *testing.T, dirs ...string) *x509.CertPool {
	t.Helper()
	pool := x509.NewCertPool()
	for _, dir := range dirs {
		text, err := os.ReadFile(LocalAuthority(dir))
		if err != nil || !pool.AppendCertsFromPEM(text) {
			t.Fatal(err)
		}
	}
	return pool
}

// shake connects a client to a server with the keeper's certificates.
func shake(t *testing.T, k *Keeper, cfg *tls.Config) (tls.ConnectionState, error) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	ours, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	defer serving.Wait()
	defer ours.Close()
	serving.Go(func() {
		theirs, err := ln.Accept()
		if err != nil {
			t.Error(err)
			return
		}
		defer theirs.Close()
		s := tls.Server(theirs, k.TLS())
		s.SetDeadline(time.Now().Add(time.Minute))
		if s.Handshake() == nil {
			s.Write([]byte("x")) // sent after the session ticket, so a client that reads this has the ticket
		}
	})
	c := tls.Client(ours, cfg)
	c.SetDeadline(time.Now().Add(time.Minute))
	_, err = c.Read(make([]byte, 1))
	return c.ConnectionState(), err
}

func TestCertificatesByName(t *testing.T) {
	a, first := makePair(t, "a.localhost")
	b, second := makePair(t, "b.localhost", "127.0.0.1")
	k := load(t, Config{Pairs: []Pair{first, second}})
	for name, want := range map[string]string{"a.localhost": "a.localhost", "b.localhost": "b.localhost", "127.0.0.1": "a.localhost", "c.localhost": "a.localhost"} {
		s, err := shake(t, k, &tls.Config{RootCAs: roots(t, a, b), ServerName: name, InsecureSkipVerify: true, NextProtos: []string{"h2", "http/1.1"}})
		if err != nil || s.PeerCertificates[0].DNSNames[0] != want || s.NegotiatedProtocol != "http/1.1" {
			t.Errorf("%s gets %v, %v", name, s.PeerCertificates, err)
		}
	}
	if s, err := shake(t, k, &tls.Config{RootCAs: roots(t, b), ServerName: "b.localhost", NextProtos: []string{wire.ALPN}, MaxVersion: tls.VersionTLS12}); err != nil || s.NegotiatedProtocol != wire.ALPN {
		t.Error(err)
	}
	if _, err := shake(t, k, &tls.Config{RootCAs: roots(t, b), ServerName: "b.localhost", MaxVersion: tls.VersionTLS11, MinVersion: tls.VersionTLS10}); err == nil {
		t.Error("TLS 1.1 is spoken")
	}
}

// Files that change at run time are reloaded if valid. Invalid ones are reported, and the old certificate stays in use.
func TestFilesAreReadAgain(t *testing.T) {
	_, pair := makePair(t, "old.localhost")
	_, next := makePair(t, "new.localhost")
	k := load(t, Config{Pairs: []Pair{pair}})
	var log bytes.Buffer
	logger := slog.New(slog.NewTextHandler(&log, nil))
	now := time.Now()
	look := func() {
		k.look(logger, now)
		k.look(logger, now) // a reload needs two checks that see the same files
	}
	serves := func(name string) bool {
		s, err := shake(t, k, &tls.Config{InsecureSkipVerify: true})
		return err == nil && s.PeerCertificates[0].DNSNames[0] == name
	}
	put := func(from, to string) {
		t.Helper()
		text, err := os.ReadFile(from)
		if err == nil {
			err = errors.Join(os.Remove(to), os.WriteFile(to, text, 0o600))
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	look()
	if log.Len() > 0 || !serves("old.localhost") {
		t.Errorf("nothing has changed: %s", &log)
	}
	put(next.Cert, pair.Cert) // replace the certificate but not its key
	look()
	look()
	if s := k.Status(); len(s.Faults) != 1 || !serves("old.localhost") || strings.Count(log.String(), "ERROR") != 1 {
		t.Errorf("half of a change: %+v, %s", s, &log)
	}
	put(next.Key, pair.Key)
	look()
	if s := k.Status(); len(s.Faults) != 0 || !serves("new.localhost") || s.Certificates[0].Names[0] != "new.localhost" {
		t.Errorf("a whole change: %+v, %s", s, &log)
	}
	os.Remove(pair.Key)
	look()
	if len(k.Status().Faults) != 1 || !serves("new.localhost") {
		t.Error("without a key", k.Status())
	}
	log.Reset()
	now = now.Add(localLife)
	k.look(logger, now)
	k.look(logger, now.Add(time.Minute))
	if strings.Count(log.String(), "expires soon") != 1 {
		t.Errorf("an end is announced: %s", &log)
	}
}

// Gateways with the same keys accept each other's session tickets, including those from before the last key rotation.
func TestTicketsAreShared(t *testing.T) {
	dir, pair := makePair(t, "localhost")
	tickets := filepath.Join(dir, "tickets")
	if err := AddTicketKey(tickets); err != nil {
		t.Fatal(err)
	}
	cfg := Config{Pairs: []Pair{pair}, Tickets: tickets}
	a, b, stranger := load(t, cfg), load(t, cfg), load(t, Config{Pairs: []Pair{pair}})
	for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
		client := &tls.Config{RootCAs: roots(t, dir), ServerName: "localhost", ClientSessionCache: tls.NewLRUClientSessionCache(1), MaxVersion: version}
		resumes := func(k *Keeper) bool {
			t.Helper()
			s, err := shake(t, k, client)
			if err != nil {
				t.Fatal(err)
			}
			return s.DidResume
		}
		if resumes(a) || !resumes(b) || !resumes(a) {
			t.Error("a ticket is not shared")
		}
		if err := AddTicketKey(tickets); err != nil {
			t.Fatal(err)
		}
		for range 2 {
			b.look(slog.New(slog.DiscardHandler), time.Now())
		}
		if !resumes(b) {
			t.Error("a ticket is lost by another key")
		}
		if resumes(stranger) || !resumes(stranger) {
			t.Error("without a file a process has keys of its own")
		}
		for range 2 {
			a.look(slog.New(slog.DiscardHandler), time.Now())
		}
	}
	for range 5 {
		if err := AddTicketKey(tickets); err != nil {
			t.Fatal(err)
		}
	}
	if keys, err := readTickets(tickets); err != nil || len(keys) != keptTickets {
		t.Error(len(keys), err)
	}
}

func TestClientCertificates(t *testing.T) {
	dir, pair := makePair(t, "localhost")
	_, foreign := makePair(t, "localhost")
	// Use the CA's own certificate as the client certificate, because the issued one is valid only for servers.
	own, err := tls.LoadX509KeyPair(LocalAuthority(dir), filepath.Join(dir, "authority.key"))
	if err != nil {
		t.Fatal(err)
	}
	stranger, err := tls.LoadX509KeyPair(foreign.Cert, foreign.Key)
	if err != nil {
		t.Fatal(err)
	}
	for _, required := range []bool{false, true} {
		k := load(t, Config{Pairs: []Pair{pair}, Clients: LocalAuthority(dir), Required: required})
		for name, c := range map[string]struct {
			certs   []tls.Certificate
			welcome bool
		}{"own": {[]tls.Certificate{own}, true}, "foreign": {[]tls.Certificate{stranger}, false}, "none": {nil, !required}} {
			client := &tls.Config{RootCAs: roots(t, dir), ServerName: "localhost"}
			if c.certs != nil { // send the certificate regardless of which CAs the server accepts
				client.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &c.certs[0], nil }
			}
			if _, err := shake(t, k, client); (err == nil) != c.welcome {
				t.Errorf("%s, required %v: %v", name, required, err)
			}
		}
	}
}

func TestBadFiles(t *testing.T) {
	dir, pair := makePair(t, "localhost")
	write := func(name, text string, mode os.FileMode) string {
		name = filepath.Join(dir, name)
		if err := os.WriteFile(name, []byte(text), mode); err != nil {
			t.Fatal(err)
		}
		return name
	}
	key, err := os.ReadFile(pair.Key)
	if err != nil {
		t.Fatal(err)
	}
	one := []Pair{pair}
	for says, cfg := range map[string]Config{
		"no certificate":     {},
		"no such file":       {Pairs: []Pair{{pair.Cert, filepath.Join(dir, "none")}}},
		"chmod 600":          {Pairs: []Pair{{pair.Cert, write("open", string(key), 0o644)}}},
		"encrypted":          {Pairs: []Pair{{pair.Cert, write("locked", "-----BEGIN ENCRYPTED PRIVATE KEY-----\nYWJj\n-----END ENCRYPTED PRIVATE KEY-----", 0o600)}}},
		"needs a CA file":    {Pairs: one, Required: true},
		"has no certificate": {Pairs: one, Clients: write("empty", "", 0o600)},
		"line 2":             {Pairs: one, Tickets: write("short", "# keys\nYWJj\n", 0o600)},
		"has 0 keys":         {Pairs: one, Tickets: write("none at all", "\n", 0o600)},
		"has mode 0644":      {Pairs: one, Tickets: write("read by all", "", 0o644)},
		"limit of 10485":     {Pairs: one, Tickets: write("long", strings.Repeat("\n", maxFile+1), 0o600)},
	} {
		if _, err := Load(cfg); err == nil || !strings.Contains(err.Error(), says) || strings.Contains(err.Error(), "YWJj") {
			t.Errorf("%v, want %q", err, says)
		}
	}
	link := filepath.Join(dir, "live")
	if err := os.Symlink(pair.Key, link); err != nil {
		t.Fatal(err)
	}
	load(t, Config{Pairs: []Pair{{pair.Cert, link}}}) // certbot delivers its files as symbolic links
}

// The local CA is valid only for local names and addresses. It is reused, so a developer has to trust it only once.
func TestLocal(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "tls")
	var before []byte
	for _, host := range []string{"127.0.0.1", "", "0.0.0.0", "192.168.7.7", "localhost"} {
		if err := Local(dir, host); err != nil {
			t.Fatal(err)
		}
		text, err := os.ReadFile(LocalAuthority(dir))
		if err != nil || before != nil && !bytes.Equal(text, before) {
			t.Fatal("there is another authority", err)
		}
		before = text
		names := []string{"localhost", "127.0.0.1"}
		if host != "" && host != "0.0.0.0" {
			names = append(names, host)
		}
		for _, name := range names {
			k := load(t, Config{Pairs: []Pair{LocalPair(dir)}})
			if _, err := shake(t, k, &tls.Config{RootCAs: roots(t, dir), ServerName: name}); err != nil {
				t.Errorf("listening on %q, called %s: %v", host, name, err)
			}
		}
	}
	kept, err := os.ReadFile(LocalPair(dir).Cert)
	if err != nil {
		t.Fatal(err)
	}
	if err := Local(dir, "localhost"); err != nil {
		t.Fatal(err)
	}
	if again, err := os.ReadFile(LocalPair(dir).Cert); err != nil || !bytes.Equal(again, kept) {
		t.Error("a good certificate is replaced", err)
	}
	if err := Local(dir, "203.0.113.1"); err == nil {
		t.Error("an address of the internet is vouched for")
	}
	for _, name := range []string{"bank.example", "203.0.113.1"} { // public names, as an attacker with the CA's key would choose
		if err := makeLocal(dir, []string{name}); err != nil {
			t.Fatal(err)
		}
		k := load(t, Config{Pairs: []Pair{LocalPair(dir)}})
		if _, err := shake(t, k, &tls.Config{RootCAs: roots(t, dir), ServerName: name}); err == nil {
			t.Error("it can vouch for", name)
		}
	}
	if names, err := localNames("0.0.0.0"); err != nil || !slices.Contains(names, "127.0.0.1") {
		t.Error(names, err)
	}
}

// A signal on Follow's channel reloads changed files at once, without waiting for the next poll.
func TestFollowWhenAsked(t *testing.T) {
	_, pair := makePair(t, "old.localhost")
	_, next := makePair(t, "new.localhost")
	k := load(t, Config{Pairs: []Pair{pair}})
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		now := make(chan struct{})
		go k.Follow(ctx, slog.New(slog.DiscardHandler), now)
		synctest.Wait()
		if err := errors.Join(os.Rename(next.Cert, pair.Cert), os.Rename(next.Key, pair.Key)); err != nil {
			t.Fatal(err)
		}
		now <- struct{}{}
		synctest.Wait() // does not advance the fake clock, so no periodic check runs
		if name := k.Status().Certificates[0].Names[0]; name != "new.localhost" {
			t.Errorf("%s is in force", name)
		}
	})
}
