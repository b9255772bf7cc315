//go:build csharp

package csharp

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
)

// issued is a certificate with its key and its issuer, which is nil for a root.
type issued struct {
	*x509.Certificate
	key    crypto.Signer
	issuer *issued
}

func (c *issued) pem() string {
	return string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: c.Raw}))
}

// change edits a certificate before it is signed.
type change = func(*x509.Certificate)

// issue makes a CA or, if the name is leaf, a certificate for 127.0.0.1 and localhost. A nil key is a new one on P-256.
func issue(t *testing.T, name string, issuer *issued, key crypto.Signer, changes ...change) *issued {
	var err error
	if key == nil {
		key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
		must(t, err)
	}
	c := &issued{key: key, issuer: issuer, Certificate: &x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
		BasicConstraintsValid: true, IsCA: name != "leaf",
	}}
	if name == "leaf" {
		c.DNSNames, c.IPAddresses = []string{"localhost"}, []net.IP{{127, 0, 0, 1}}
	}
	for _, change := range changes {
		change(c.Certificate)
	}
	if issuer == nil {
		issuer = c
	}
	c.Raw, err = x509.CreateCertificate(rand.Reader, c.Certificate, issuer.Certificate, key.Public(), issuer.key)
	must(t, err)
	if parsed, err := x509.ParseCertificate(c.Raw); err == nil { // some are malformed on purpose
		c.Certificate = parsed
	}
	return c
}

// checkCertificates lets the C# client log in at the gateway, and through TLS proxies with good and bad certificates.
func checkCertificates(t *testing.T, s *shell, state cluster.State) {
	proxy := func(leaf *issued) string {
		served := tls.Certificate{PrivateKey: leaf.key}
		for c := leaf; c != nil; c = c.issuer {
			served.Certificate = append(served.Certificate, c.Raw)
		}
		server := httptest.NewUnstartedServer(httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: state.Address}))
		server.TLS, server.Config.ErrorLog = &tls.Config{Certificates: []tls.Certificate{served}}, log.New(io.Discard, "", 0)
		server.StartTLS()
		t.Cleanup(server.Close)
		return server.URL
	}
	local, err := os.ReadFile(state.Authority)
	must(t, err)
	rsaKey, err := rsa.GenerateKey(rand.Reader, 2048)
	must(t, err)
	root, rsaRoot := issue(t, "root", nil, nil), issue(t, "RSA root", nil, rsaKey)
	below := func(issuer *issued, changes ...change) string {
		return proxy(issue(t, "leaf", issuer, nil, changes...))
	}
	named := func(address string) string { return strings.Replace(address, "127.0.0.1", "localhost", 1) }
	const foreign = "certificate is not trusted: no CA"
	gateway := "https://" + state.Address
	indirect := below(issue(t, "middle", root, nil))
	var cases []map[string]string
	for _, c := range [][4]string{
		{"local --tls", gateway, string(local), ""},
		{"local --tls by name", named(gateway), string(local), ""},
		{"no pin", gateway, "", "certificate is from a private CA, set ClientOptions.CertificateAuthority"},
		{"no pin, by name", named(gateway), "", "certificate is from a private CA, set ClientOptions.CertificateAuthority"},
		{"another pin", gateway, root.pem(), foreign},
		{"a bundle with a BOM and CRLF", below(rsaRoot), "\ufeff" + strings.ReplaceAll(root.pem()+"# remark\n"+rsaRoot.pem(), "\n", "\r\n"), ""},
		{"an intermediate", named(indirect), root.pem(), ""},
		{"a TLS session that may resume", named(indirect), root.pem(), ""},
		{"that session with another pin", named(indirect), rsaRoot.pem(), foreign},
		{"expired", below(root, expired), root.pem(), "CN=leaf has expired"},
	} {
		cases = append(cases, map[string]string{"name": c[0], "url": c[1], "authority": c[2], "error": c[3]})
	}
	suite := s.suite(writeCases(t, cases), "ClusterDrivenTests.Certificates")
	npm := fmt.Sprintf(`node -e 'import("teahouse-client").then(({ connect }) => connect(%q, { timeout: 3000 })).catch((err) => console.log(err.message))'`, gateway)
	outputs := s.run(t, append(suite, npm)...)
	t.Log(outputs)
	if !strings.Contains(outputs[len(suite)], "certificate") {
		t.Errorf("the npm client's error does not name the certificate: %s", outputs[len(suite)])
	}
}

// checkSignatures compares the client's own ECDSA with Go's: on valid signatures, and on ones whose numbers are altered or out of range.
func checkSignatures(t *testing.T, s *shell) {
	var cases []map[string]any
	for _, curve := range []elliptic.Curve{elliptic.P256(), elliptic.P384()} {
		n := curve.Params().N
		// The keys 1 and n-1 make the verifier add a point to itself and to its negation.
		for _, secret := range []*big.Int{big.NewInt(1), new(big.Int).Sub(n, big.NewInt(1)), new(big.Int).Div(n, big.NewInt(7))} {
			key, err := ecdsa.ParseRawPrivateKey(curve, secret.FillBytes(make([]byte, n.BitLen()/8)))
			must(t, err)
			point, err := key.PublicKey.Bytes()
			must(t, err)
			add := func(hash []byte, r, s *big.Int) {
				signature, err := asn1.Marshal([]*big.Int{r, s})
				must(t, err)
				valid := ecdsa.VerifyASN1(&key.PublicKey, hash, signature)
				cases = append(cases, map[string]any{"bits": n.BitLen(), "key": point, "hash": hash, "signature": signature, "valid": valid})
			}
			for _, hash := range [][]byte{make([]byte, 32), bytes.Repeat([]byte{0xff}, 64)} {
				r, s, err := ecdsa.Sign(rand.Reader, key, hash)
				must(t, err)
				add(hash, r, s)
				add(hash, new(big.Int).Sub(r, new(big.Int).Lsh(big.NewInt(1), uint(n.BitLen()))), s) // negative; often encodes as r without its leading zero byte
				add(append([]byte{1}, hash[1:]...), r, s)
				add(hash, new(big.Int).Add(r, n), s)
				add(hash, r, new(big.Int).Add(s, n))
				for _, edge := range []*big.Int{new(big.Int), n} {
					add(hash, edge, s)
					add(hash, r, edge)
					add(hash, edge, edge)
				}
			}
		}
	}
	t.Log(s.run(t, s.suite(writeCases(t, cases), "ClusterDrivenTests.Signatures")...))
}
