package certs

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// issued is a certificate with its key.
type issued struct {
	*x509.Certificate
	key ed25519.PrivateKey
}

// sign makes a certificate that is valid for a day around now. Names other than "leaf" are CAs, and by is nil for a root.
func sign(t *testing.T, name string, by *issued, edits ...func(*x509.Certificate)) *issued {
	public, key, _ := ed25519.GenerateKey(nil)
	c := &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, IsCA: name != "leaf", BasicConstraintsValid: true,
		NotBefore: time.Now().Add(-12 * time.Hour), NotAfter: time.Now().Add(12 * time.Hour),
	}
	for _, edit := range edits {
		edit(c)
	}
	if by == nil {
		by = &issued{c, key}
	}
	der, err := x509.CreateCertificate(rand.Reader, c, by.Certificate, public, by.key)
	if err != nil {
		t.Fatal(err)
	}
	c, err = x509.ParseCertificate(der)
	if err != nil {
		t.Fatal(err)
	}
	return &issued{c, key}
}

// serveChain writes a chain and the key of its first certificate to one file. It starts a Keeper if k is nil, and lets it look.
func serveChain(t *testing.T, k *Keeper, file string, chain ...*issued) *Keeper {
	key, err := x509.MarshalPKCS8PrivateKey(chain[0].key)
	text := pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	for _, c := range chain {
		text = append(text, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw})...)
	}
	if err := errors.Join(err, os.WriteFile(file, text, 0o600)); err != nil {
		t.Fatal(err)
	}
	if k == nil {
		k = load(t, Config{Pairs: []Pair{{file, file}}})
	}
	k.from[0].used = "" // the file's time may not have changed
	for range 2 {
		k.look(slog.New(slog.DiscardHandler), time.Now())
	}
	return k
}

func TestRenewalMustKeepClientsConnecting(t *testing.T) {
	root := sign(t, "root", nil)
	middle, namesake, second := sign(t, "middle", root), sign(t, "middle", root), sign(t, "second", root)
	lower := sign(t, "lower", middle)
	expired := func(c *x509.Certificate) { c.NotAfter = time.Now().Add(-time.Hour) }
	early := func(c *x509.Certificate) { c.NotBefore = time.Now().Add(time.Hour) }
	forClients := func(c *x509.Certificate) { c.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth} }
	stale := sign(t, "stale", root, expired)
	last := sign(t, "last", root, func(c *x509.Certificate) { c.MaxPathLenZero = true })
	underStale, underLast := sign(t, "lower", stale), sign(t, "lower", last)
	leaf := func(by *issued, edits ...func(*x509.Certificate)) *issued { return sign(t, "leaf", by, edits...) }
	whole := []*issued{leaf(middle), middle}
	for name, c := range map[string]struct {
		inUse, renewed []*issued
		fault          string // "" = the renewal is used
	}{
		"another intermediate":      {whole, []*issued{leaf(second), second}, ""},
		"with its root first":       {whole, []*issued{leaf(middle), root, middle}, ""},
		"signed by the root":        {whole, []*issued{leaf(root)}, ""},
		"the root is left out":      {[]*issued{leaf(middle), middle, root}, []*issued{leaf(second), second}, ""},
		"self-signed":               {[]*issued{leaf(nil)}, []*issued{leaf(nil), middle}, ""},
		"for an expired one":        {[]*issued{leaf(middle, expired), middle}, []*issued{leaf(second)}, ""},
		"the wrong intermediate":    {whole, []*issued{leaf(middle), second}, `issuer, "CN=middle"`},
		"one with the right name":   {whole, []*issued{leaf(middle), namesake}, `issuer, "CN=middle"`},
		"no intermediate":           {whole, []*issued{leaf(second)}, `lacks the certificate of "CN=second"`},
		"the wrong upper one":       {[]*issued{leaf(lower), lower, middle}, []*issued{leaf(lower), lower, second}, `lacks the certificate of "CN=middle"`},
		"an expired intermediate":   {whole, []*issued{leaf(stale), stale}, "expired"},
		"an expired upper one":      {whole, []*issued{leaf(underStale), underStale, stale}, "expired"},
		"an upper one for no CA":    {whole, []*issued{leaf(underLast), underLast, last}, "too many intermediates"},
		"with a needless stale one": {whole, []*issued{leaf(lower), lower, stale, middle}, ""},
		"expired":                   {whole, []*issued{leaf(middle, expired), middle}, "expired"},
		"not valid yet":             {whole, []*issued{leaf(middle, early), middle}, "not yet valid"},
		"a certificate for client":  {whole, []*issued{leaf(middle, forClients), middle}, "key usage"},
	} {
		file := filepath.Join(t.TempDir(), "chain.pem")
		k := serveChain(t, serveChain(t, nil, file, c.inUse...), file, c.renewed...)
		want := c.inUse[0]
		if c.fault == "" {
			want = c.renewed[0]
		}
		faults := strings.Join(k.Status().Faults, "; ")
		if served := k.now.Load().Certificates[0].Leaf; !served.Equal(want.Certificate) || !strings.Contains(faults, c.fault) || c.fault == "" && faults != "" {
			t.Errorf("%s: renewed: %t, faults %q; want %q", name, served.Equal(c.renewed[0].Certificate), faults, c.fault)
		}
	}
}

func TestPublicChainIsOnlyReplacedByAnother(t *testing.T) {
	root, other, staging := sign(t, "root", nil), sign(t, "other", nil), sign(t, "staging", nil)
	public := poolOf(chain{root.Certificate, other.Certificate})
	through := func(root *issued) chain {
		middle := sign(t, "middle", root)
		return chain{sign(t, "leaf", middle).Certificate, middle.Certificate}
	}
	if err := through(root).checkSuccessor(through(staging), public, time.Now()); err == nil || !strings.Contains(err.Error(), "system trusts") {
		t.Errorf("a chain of a CA that clients do not trust: %v", err)
	}
	if err := through(root).checkSuccessor(chain{sign(t, "leaf", other).Certificate}, public, time.Now()); err != nil {
		t.Errorf("a shorter chain of another public CA: %v", err)
	}
}

func TestBrokenChainInUseIsNamed(t *testing.T) {
	root := sign(t, "root", nil)
	middle := sign(t, "middle", root, func(c *x509.Certificate) { c.NotAfter = time.Now().Add(time.Hour) })
	leaf, file := sign(t, "leaf", middle), filepath.Join(t.TempDir(), "chain.pem")
	expect := func(k *Keeper, when string, n int) {
		t.Helper()
		if faults := k.Status().Faults; len(faults) != n {
			t.Errorf("%s: %q", when, faults)
		}
	}
	k := serveChain(t, nil, file, leaf, root)
	expect(k, "started with a wrong chain", 1)
	expect(serveChain(t, k, file, leaf, middle), "repaired", 0)
	k.look(slog.New(slog.DiscardHandler), time.Now().Add(2*time.Hour))
	expect(k, "after the intermediate has expired", 1)
	expect(serveChain(t, nil, file, sign(t, "leaf", nil, func(c *x509.Certificate) { c.NotAfter = time.Now().Add(-time.Hour) })), "expired, which Until shows", 0)
}
