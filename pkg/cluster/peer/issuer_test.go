package peer

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func issuerOf(t *testing.T, a *Authority) *Issuer {
	t.Helper()
	i, err := a.NewIssuer()
	if err == nil {
		i, err = ParseIssuer(i.PEM())
	}
	if err != nil {
		t.Fatal(err)
	}
	return i
}

func issued(t *testing.T, i *Issuer, role, name string) Config {
	t.Helper()
	creds, err := i.Credentials(role, name, nil)
	if err != nil {
		t.Fatal(err)
	}
	return Config{Credentials: creds}
}

// subordinate makes a CA below parent, without a limit on the path's length.
func subordinate(t *testing.T, parent *Authority) *Authority {
	t.Helper()
	public, key, _ := ed25519.GenerateKey(rand.Reader)
	template := &x509.Certificate{
		Subject: pkix.Name{CommonName: rand.Text(), Organization: []string{"c"}}, NotAfter: time.Now().Add(Life),
		KeyUsage: x509.KeyUsageCertSign, BasicConstraintsValid: true, IsCA: true,
	}
	if parent == nil {
		parent = &Authority{cert: template, key: key}
	}
	der, err := x509.CreateCertificate(rand.Reader, template, parent.cert, public, parent.key)
	if err != nil {
		t.Fatal(err)
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	return &Authority{"c", cert, key}
}

func leafOf(t *testing.T, ca *Authority, role string) *x509.Certificate {
	t.Helper()
	return as(t, ca, role, "x").Credentials.current().chain[0]
}

func TestIssuerMakesNoOperator(t *testing.T) {
	for name, root := range map[string]*Authority{"from keygen": authority(t, "c"), "that allows intermediates": subordinate(t, nil)} {
		i := issuerOf(t, root)
		if _, err := i.Certify(RoleAdmin, "operator", make(ed25519.PublicKey, ed25519.PublicKeySize)); err == nil {
			t.Errorf("root %s: the issuer has made an operator's credentials", name)
		}
		// The holder of the issuer's key signs by hand. These only parse the certificates, and trust their own signer.
		plain := i.ca
		sign := func(ca *Authority, role string) *x509.Certificate {
			public, _, _ := ed25519.GenerateKey(rand.Reader)
			text, err := ca.certify(role, "x", public, time.Hour)
			if err != nil {
				t.Fatal(err)
			}
			certs, _ := ParseCertificates(text)
			return certs[0]
		}
		below := subordinate(t, &plain)
		own := as(t, root, RoleNode, "node-1").Credentials.current()
		trustsIssuer := *own
		trustsIssuer.roots = poolWithoutIssuers([]*x509.Certificate{root.cert, i.ca.cert})
		for what, c := range map[string]struct {
			chain []*x509.Certificate
			valid bool
		}{
			"a node":                         {[]*x509.Certificate{sign(&plain, RoleNode), i.ca.cert}, true},
			"a gateway":                      {[]*x509.Certificate{sign(&plain, RoleGateway), i.ca.cert}, true},
			"the root's operator":            {[]*x509.Certificate{leafOf(t, root, RoleAdmin)}, true},
			"an operator":                    {[]*x509.Certificate{sign(&plain, RoleAdmin), i.ca.cert}, false},
			"a bench":                        {[]*x509.Certificate{sign(&plain, RoleBench), i.ca.cert}, false},
			"an operator without its issuer": {[]*x509.Certificate{sign(&plain, RoleAdmin)}, false},
			"an operator in another order":   {[]*x509.Certificate{sign(&plain, RoleAdmin), root.cert, i.ca.cert}, false},
			"an operator from a further CA":  {[]*x509.Certificate{sign(below, RoleAdmin), below.cert, i.ca.cert}, false},
			"a node from a further CA":       {[]*x509.Certificate{sign(below, RoleNode), below.cert, i.ca.cert}, false},
			"a node from another issuer":     {[]*x509.Certificate{sign(&issuerOf(t, root).ca, RoleNode), i.ca.cert}, false},
		} {
			for _, m := range []*material{own, &trustsIssuer} {
				if _, err := m.verify(c.chain); (err == nil) != c.valid {
					t.Errorf("root %s, %s: %v", name, what, err)
				}
			}
		}
		foreign := issued(t, issuerOf(t, authority(t, "c")), RoleNode, "x").Credentials.current().chain
		if _, err := own.verify(foreign); !errors.Is(err, ErrStranger) {
			t.Errorf("root %s, an issuer from another root: %v", name, err)
		}
	}
}

// Release 0.10.0 verifies a chain in this way, and would take an operator's certificate from any CA that it accepts.
func TestPlainVerifierRejectsTheIssuer(t *testing.T) {
	root := authority(t, "c")
	chain := issued(t, issuerOf(t, root), RoleNode, "x").Credentials.current().chain
	if _, err := chain[0].Verify(trusting(poolOf(root.cert), poolOf(chain[1]))); err == nil {
		t.Error("it accepts the issuer")
	}
}

func TestRevokedIssuerOrKey(t *testing.T) {
	root := authority(t, "c")
	old, current := issuerOf(t, root), issuerOf(t, root)
	node := transport(t, as(t, root, RoleNode, "node-1"))
	addr := serve(t, node, speak).Addr().String()
	for _, revoke := range []func(chain []*x509.Certificate) *x509.Certificate{
		func(chain []*x509.Certificate) *x509.Certificate { return chain[0] },
		func(chain []*x509.Certificate) *x509.Certificate { return chain[1] },
	} {
		stolen := issued(t, old, RoleGateway, "gateway-1")
		conn, err := transport(t, stolen).Dial(t.Context(), speak, addr, Target{})
		if err != nil {
			t.Fatal(err)
		}
		serial, until := Revocation(revoke(stolen.Credentials.current().chain))
		if time.Until(until) < 19*365*24*time.Hour {
			t.Errorf("the revocation ends at %v, before the issuer does", until)
		}
		conn.Read(make([]byte, 1))
		node.Revoke([]string{serial})
		io.Copy(io.Discard, conn) // ends once the node has closed the connection
		conn.Close()

		if stolen.Credentials.now, err = stolen.Credentials.issue(); err != nil {
			t.Fatal(err)
		}
		if _, err := transport(t, stolen).Dial(t.Context(), speak, addr, Target{}); err == nil || !strings.Contains(err.Error(), "is revoked") {
			t.Errorf("a renewed certificate: %v", err)
		}
		signature, _ := stolen.Credentials.Sign("test", nil)
		if _, err := node.cfg.Credentials.Check("test", nil, signature); !errors.Is(err, ErrStranger) {
			t.Errorf("its signature: %v", err)
		}
		conn, err = transport(t, issued(t, current, RoleGateway, "gateway-1")).Dial(t.Context(), speak, addr, Target{})
		if err != nil {
			t.Fatalf("the same name with a new key and issuer: %v", err)
		}
		conn.Close()
	}
	byHand := leafOf(t, root, RoleNode)
	if serial, until := Revocation(byHand); serial != byHand.SerialNumber.Text(16) || until != byHand.NotAfter {
		t.Errorf("a certificate from the root is revoked as %s until %v", serial, until)
	}
	for name, c := range map[string]*x509.Certificate{
		"the root": root.cert, "a CA with a process's name": {IsCA: true, URIs: byHand.URIs}, "a web server's certificate": {SerialNumber: byHand.SerialNumber},
	} {
		if serial, _ := Revocation(c); serial != "" {
			t.Errorf("%s can be revoked", name)
		}
	}
}

func TestIssuedCredentialsRenewThemselves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		root := authority(t, "c")
		i := issuerOf(t, root)
		a, b := issued(t, i, RoleNode, "a").Credentials, issued(t, i, RoleNode, "b").Credentials
		var ends []time.Time
		for _, pause := range []time.Duration{0, IssuedLife/2 - time.Hour, 2 * time.Hour, 100 * IssuedLife} {
			time.Sleep(pause)
			signature, _ := a.Sign("test", nil)
			if who, err := b.Check("test", nil, signature); err != nil || who.Name != "a" {
				t.Fatalf("after %v: %v, %v", pause, who, err)
			}
			ends = append(ends, a.Until())
		}
		if len(slices.Compact(slices.Clone(ends))) != 3 || ends[0] != ends[1] || time.Until(ends[3]) != IssuedLife {
			t.Errorf("the certificates end at %v", ends)
		}
		status := transport(t, Config{Credentials: a}).CertificateStatus()
		if !status.Issued || !slices.Contains(status.Issuers, status.Trusted[0]) || !slices.Equal(a.AuthorityID(), root.cert.SubjectKeyId) {
			t.Errorf("status %+v", status)
		}

		time.Sleep(authorityLife)
		if transport(t, Config{Credentials: a}).CertificateStatus().Fault == nil {
			t.Error("an expired issuer is no fault")
		}
		attempts := 0
		a.issue = func() (*material, error) { attempts++; return nil, io.EOF }
		for range 100 {
			time.Sleep(lookEvery / 10)
			a.Self()
		}
		if _, err := i.Credentials(RoleNode, "a", nil); attempts != 10 || err == nil {
			t.Errorf("%d renewals in ten seconds; new credentials: %v", attempts, err)
		}
	})
}

func TestRenewalIsDueAfterTheClockGoesBack(t *testing.T) {
	leaf := issued(t, issuerOf(t, authority(t, "c")), RoleNode, "a").Credentials.current().chain[0]
	if RenewalDue(leaf, time.Now().Add(-backdated/2)) || !RenewalDue(leaf, time.Now().Add(-2*backdated)) {
		t.Error("it is not due exactly when the certificate has become invalid")
	}
}

func TestShortLifeIsNoCauseForAWarning(t *testing.T) {
	root := authority(t, "c")
	i, dir := issuerOf(t, root), t.TempDir()
	public, key, _ := ed25519.GenerateKey(nil)
	cert, _ := i.Certify(RoleGateway, "g", public)
	if err := (Bundle{cert, EncodeKey(key), i.Roots()}).Write(dir); err != nil {
		t.Fatal(err)
	}
	var log strings.Builder
	creds, err := Load(dir, slog.New(slog.NewTextHandler(&log, nil)))
	if err != nil || !creds.Issued() || log.Len() > 0 {
		t.Errorf("%v, %s", err, &log)
	}
	ending, _ := root.Issue(RoleGateway, "g", IssuedLife)
	byHand, _ := ending.Credentials()
	byHand.log = slog.New(slog.NewTextHandler(&log, nil))
	if byHand.Self() != creds.Self() || byHand.Issued() || strings.Count(log.String(), "expires soon") != 1 {
		t.Errorf("a certificate that nobody renews: %s", &log)
	}
	if who, err := i.Signed(creds.current().chain[0]); err != nil || who != creds.Self() || Claimed(root.cert) != (Identity{}) {
		t.Errorf("signed for %v, %v", who, err)
	}
	chain := creds.current().chain
	for name, wrong := range map[string][]*x509.Certificate{"no issuer": chain[:1], "another's leaf": {leafOf(t, root, RoleNode), chain[1]}} {
		if _, err := VerifyPinned(wrong, i.Pin()); err == nil {
			t.Errorf("%s is verified", name)
		}
	}
	if _, err := as(t, root, RoleNode, "n").Credentials.current().verify([]*x509.Certificate{leafOf(t, root, RoleAdmin), chain[1]}); err != nil {
		t.Errorf("a certificate from the root, followed by an issuer that has not signed it: %v", err)
	}
}

func TestIssuerFile(t *testing.T) {
	root := authority(t, "c")
	i := issuerOf(t, root)
	dir := t.TempDir()
	if _, err := LoadIssuer(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("no file: %v", err)
	}
	for name, text := range map[string][]byte{
		"the root's file": append(encodeCerts(root.cert, root.cert), EncodeKey(root.key)...),
		"no CA":           append(encodeCerts(i.ca.cert), EncodeKey(i.ca.key)...),
		"another key":     append(encodeCerts(i.ca.cert, root.cert), EncodeKey(root.key)...),
		"nothing":         nil,
	} {
		if _, err := ParseIssuer(text); err == nil {
			t.Errorf("%s is an issuer", name)
		}
	}
	if other := issuerOf(t, root); i.Digest("a") == i.Digest("b") || i.Digest("a") == other.Digest("a") || i.Pin() == other.Pin() {
		t.Error("two secrets or two issuers share a digest or a pin")
	}
	if got := fmt.Sprintf("%v %+v %#v %x", i, i, i, i); got != strings.TrimSpace(strings.Repeat("peer.Issuer(c) ", 4)) {
		t.Errorf("printed as %s", got)
	}
}

func TestOnlyTheDialedNodeSaysOutdated(t *testing.T) {
	root := authority(t, "c")
	for name, c := range map[string]struct {
		role, name       string
		revoked, believe bool
	}{
		"the node":       {RoleNode, "node-2", false, true},
		"a revoked node": {RoleNode, "node-2", true, false},
		"another node":   {RoleNode, "node-3", false, false},
		"a gateway":      {RoleGateway, "node-2", false, false},
	} {
		other := as(t, root, c.role, c.name)
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		var answering sync.WaitGroup
		answering.Go(func() {
			nc, _ := ln.Accept()
			defer nc.Close()
			secured, _, _ := transport(t, other).secure(t.Context(), nc, tls.Server)
			read(secured)
			refuse(secured, ErrOutdated)
		})
		believed := false
		own := as(t, root, RoleNode, "node-1")
		own.Outdated = func(Peer) { believed = true }
		dialer := transport(t, own)
		if c.revoked {
			dialer.Revoke([]string{other.Credentials.Serial()})
		}
		_, err = dialer.Dial(t.Context(), speak, ln.Addr().String(), Target{Role: RoleNode, Name: "node-2"})
		if err == nil || believed != c.believe || errors.Is(err, ErrOutdated) != c.believe {
			t.Errorf("%s: believed: %t, %v", name, believed, err)
		}
		answering.Wait()
		ln.Close()
	}
}

func TestKeyIDIgnoresTheSpelling(t *testing.T) {
	leaf := issued(t, issuerOf(t, authority(t, "c")), RoleGateway, "g").Credentials.current().chain[0]
	padded := &x509.Certificate{PublicKey: leaf.PublicKey, RawSubjectPublicKeyInfo: append(slices.Clone(leaf.RawSubjectPublicKeyInfo), 5, 0)}
	if KeyID(padded) != KeyID(leaf) {
		t.Error("one key has two ids")
	}
}

func TestGatewayRejectsNodesOfAnOlderIssuer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		root := authority(t, "c")
		old := issuerOf(t, root)
		time.Sleep(time.Second)
		current := issuerOf(t, root)
		for _, c := range []struct {
			own, other Config
			accepts    bool
		}{
			{issued(t, current, RoleGateway, "a"), issued(t, old, RoleNode, "b"), false},
			{issued(t, current, RoleGateway, "a"), issued(t, current, RoleNode, "b"), true},
			{issued(t, current, RoleGateway, "a"), as(t, root, RoleNode, "b"), true},
			{issued(t, current, RoleGateway, "a"), issued(t, old, RoleGateway, "b"), true},
			{issued(t, old, RoleGateway, "a"), issued(t, current, RoleNode, "b"), true},
			{issued(t, current, RoleNode, "a"), issued(t, old, RoleNode, "b"), true},
		} {
			if _, err := c.own.Credentials.current().verify(c.other.Credentials.current().chain); (err == nil) != c.accepts {
				t.Errorf("%v meets %v: %v", c.own.Credentials, c.other.Credentials, err)
			}
		}
	})
}
