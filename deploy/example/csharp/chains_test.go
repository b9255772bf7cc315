//go:build csharp

package csharp

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"encoding/hex"
	"encoding/pem"
	"fmt"
	"io"
	"log"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/gateway/front/certs"
	"teahouse/pkg/process/daemon"
)

// chain is what a server presents to a client that has pinned some certificates.
type chain struct {
	host         string
	sent, pinned []*issued
}

// chainOf sends the leaf with its intermediates, and pins its root.
func chainOf(leaf *issued) chain {
	c := chain{host: "localhost", sent: []*issued{leaf}}
	root := leaf
	for root.issuer != nil {
		if root = root.issuer; root.issuer != nil {
			c.sent = append(c.sent, root)
		}
	}
	return c.pinning(root)
}

func (c chain) at(host string) chain            { c.host = host; return c }
func (c chain) sending(sent ...*issued) chain   { c.sent = sent; return c }
func (c chain) pinning(pinned ...*issued) chain { c.pinned = pinned; return c }

func (c chain) authority() (text string) {
	for _, one := range c.pinned {
		text += one.pem()
	}
	return text
}

// verify returns Go's verdict.
func (c chain) verify() error {
	options := x509.VerifyOptions{DNSName: c.host, Roots: x509.NewCertPool(), Intermediates: x509.NewCertPool()}
	options.Roots.AppendCertsFromPEM([]byte(c.authority()))
	for _, one := range c.sent[1:] {
		options.Intermediates.AppendCertsFromPEM([]byte(one.pem()))
	}
	leaf, err := x509.ParseCertificate(c.sent[0].Raw)
	if err == nil {
		_, err = leaf.Verify(options)
	}
	return err
}

// serve presents the chain until the test ends, and returns the port.
func (c chain) serve(t *testing.T) int {
	served := tls.Certificate{PrivateKey: c.sent[0].key}
	for _, one := range c.sent {
		served.Certificate = append(served.Certificate, one.Raw)
	}
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.TLS = &tls.Config{GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) {
		return &tls.Config{Certificates: []tls.Certificate{served}}, nil
	}}
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	return server.Listener.Addr().(*net.TCPAddr).Port
}

type chainCase struct {
	name string
	chain
	byGo, byDotnet bool   // whether each accepts the chain
	onMono         string // expected substring of the verdict on Mono
}

const accepted = "accepted"

// checkChains compares the verdicts of crypto/x509 with those of the client on each runtime, in real handshakes.
func checkChains(t *testing.T, s *shell) {
	t.Setenv("GODEBUG", "rsa1024min=0") // to sign with a short key
	table := &chainTable{t: t}
	table.addIssuers()
	table.addLinks()
	table.addHosts()
	table.addConstraints()
	table.addAlgorithms()
	table.addEncodings()
	table.addOwnTools()
	t.Setenv("GODEBUG", "")

	var cases []map[string]any
	for _, c := range table.cases {
		if err := c.verify(); c.byGo != (err == nil) {
			t.Fatalf("%s: Go's verdict is %v", c.name, err)
		}
		cases = append(cases, map[string]any{"name": c.name, "host": c.host, "port": c.serve(t), "authority": c.authority()})
	}
	outputs := s.run(t, s.suite(writeCases(t, cases), "ClusterDrivenTests.Chains")...)
	for _, c := range table.cases {
		verdict := func(output string) string {
			_, rest, found := strings.Cut("\n"+output, "\n"+c.name+"\t")
			if !found {
				t.Fatalf("%s has no verdict:\n%s", c.name, output)
			}
			line, _, _ := strings.Cut(rest, "\n")
			return line
		}
		if got := verdict(outputs[0]); c.byDotnet != (got == accepted) {
			t.Errorf("%s on .NET: %s", c.name, got)
		}
		if !*withMono {
			continue
		}
		if got := verdict(outputs[1]); !strings.Contains(got, c.onMono) {
			t.Errorf("%s on Mono: %s, want %s", c.name, got, c.onMono)
		}
	}
	if n := table.downloads.Load(); n != 0 {
		t.Errorf("the clients have requested %d URLs that certificates name", n)
	}
	t.Logf("%d chains", len(cases))
}

// chainTable collects the test cases. It has no method for a chain that Go rejects and the C# client accepts.
type chainTable struct {
	t         *testing.T
	cases     []chainCase
	downloads atomic.Int32 // requests for the URLs in certificates
}

func (b *chainTable) good(name string, c chain) {
	b.cases = append(b.cases, chainCase{name, c, true, true, accepted})
}

func (b *chainTable) bad(name string, c chain, reason string) {
	b.cases = append(b.cases, chainCase{name, c, false, false, reason})
}

// platformOnly adds a good chain that the client accepts only with the platform's validation.
func (b *chainTable) platformOnly(name string, c chain, reason string) {
	b.cases = append(b.cases, chainCase{name, c, true, true, reason})
}

// unsupported adds a chain that only Go accepts.
func (b *chainTable) unsupported(name string, c chain, reason string) {
	b.cases = append(b.cases, chainCase{name, c, true, false, reason})
}

// with makes a chain of a root, an intermediate (middle) and a leaf, and changes the ones named.
func (b *chainTable) with(changes map[string]change) chain {
	var last *issued
	for _, name := range []string{"root", "middle", "leaf"} {
		last = issue(b.t, name, last, nil, func(c *x509.Certificate) {
			if change := changes[name]; change != nil {
				change(c)
			}
		})
	}
	return chainOf(last)
}

func (b *chainTable) below(issuer *issued, changes ...change) chain {
	return chainOf(issue(b.t, "leaf", issuer, nil, changes...))
}

func expired(c *x509.Certificate) { c.NotAfter = time.Now().Add(-time.Minute) }
func early(c *x509.Certificate)   { c.NotBefore = time.Now().Add(30 * time.Minute) }

func usage(usages ...x509.ExtKeyUsage) change {
	return func(c *x509.Certificate) { c.ExtKeyUsage = usages }
}

// names replaces a certificate's DNS names and IP addresses.
func names(all ...string) change {
	return func(c *x509.Certificate) {
		c.DNSNames, c.IPAddresses = nil, nil
		for _, name := range all {
			if ip := net.ParseIP(name); ip != nil {
				c.IPAddresses = append(c.IPAddresses, ip)
			} else {
				c.DNSNames = append(c.DNSNames, name)
			}
		}
	}
}

// constraints permits domains and networks, and excludes those that begin with "!".
func constraints(all ...string) change {
	return func(c *x509.Certificate) {
		for _, one := range all {
			domains, networks := &c.PermittedDNSDomains, &c.PermittedIPRanges
			subtree, excluded := strings.CutPrefix(one, "!")
			if excluded {
				domains, networks = &c.ExcludedDNSDomains, &c.ExcludedIPRanges
			}
			if _, network, err := net.ParseCIDR(subtree); err == nil {
				*networks = append(*networks, network)
			} else {
				*domains = append(*domains, subtree)
			}
		}
	}
}

// extension adds the extension 2.5.29.id, once for each value in hexadecimal.
func (b *chainTable) extension(id int, critical bool, values ...string) change {
	return func(c *x509.Certificate) {
		for _, value := range values {
			der, err := hex.DecodeString(strings.ReplaceAll(value, " ", ""))
			must(b.t, err)
			c.ExtraExtensions = append(c.ExtraExtensions, pkix.Extension{Id: asn1.ObjectIdentifier{2, 5, 29, id}, Critical: critical, Value: der})
		}
	}
}

func (b *chainTable) addIssuers() {
	const foreign = "no CA in"
	root, other := issue(b.t, "root", nil, nil), issue(b.t, "other", nil, nil)
	upper := issue(b.t, "upper", root, nil)
	lower := issue(b.t, "lower", upper, nil)
	leaf := issue(b.t, "leaf", lower, nil)
	c := chainOf(leaf)
	b.good("no intermediate", b.below(root))
	b.good("two intermediates", c)
	b.good("reordered, with the root and an unrelated CA", c.sending(leaf, other, root, upper, lower))
	b.good("a pinned bundle", c.pinning(other, root))
	b.good("a pinned intermediate", c.pinning(upper))
	b.good("a pinned intermediate below a root that is sent", c.sending(leaf, lower, upper, root).pinning(other, upper))
	b.good("a pinned intermediate that is not sent", c.sending(leaf).pinning(lower))
	b.good("pinned intermediates and root", c.sending(leaf).pinning(lower, upper, root))
	b.good("a pinned leaf", c.pinning(leaf))
	b.good("a pinned self-signed leaf", b.below(nil))
	b.good("a pinned self-signed CA as the leaf", chainOf(issue(b.t, "root", nil, nil, names("localhost"))))
	b.good("a renewed root", c.pinning(issue(b.t, "root", nil, root.key, expired), issue(b.t, "root", nil, root.key, early), root))
	b.good("a cross-signed root", c.sending(leaf, lower, upper, issue(b.t, "root", other, root.key)).pinning(other))
	b.bad("another root", c.sending(leaf, lower, upper, root).pinning(other), foreign)
	b.bad("a root's namesake", c.pinning(issue(b.t, "root", nil, nil)), foreign)
	b.bad("a root's key under another name", c.pinning(issue(b.t, "ROOT", nil, root.key)), foreign)
	b.bad("an intermediate's namesake", c.sending(leaf, lower, issue(b.t, "upper", root, nil)), foreign)
	b.bad("a missing intermediate", c.sending(leaf, upper), foreign)
	b.bad("the issuer first", c.sending(lower, leaf, upper), "not valid for")
	b.bad("a pinned leaf after another", c.sending(issue(b.t, "leaf", nil, nil), leaf).pinning(leaf), foreign)
	b.bad("a pinned leaf as an issuer", b.below(leaf, func(c *x509.Certificate) { c.Subject.CommonName = "child" }).pinning(leaf), "is not a CA")
	b.bad("a pinned leaf that has expired", b.below(nil, expired), "has expired")
	b.bad("a pinned leaf for clients", b.below(nil, usage(x509.ExtKeyUsageClientAuth)), "not for TLS servers")
	b.bad("a pinned leaf for another host", b.below(nil).at("example.test"), "not valid for")
	own := issue(b.t, "root", nil, nil, names("localhost"))
	b.bad("a copy of a pinned certificate", chainOf(issue(b.t, "root", nil, own.key, names("localhost"))).pinning(own), foreign)
	bound := issue(b.t, "middle", root, nil, constraints("example.test"))
	b.bad("a pinned intermediate's constraint", b.below(bound).pinning(bound), "may not issue for localhost")
	deep := root
	for i := range 4 {
		deep = issue(b.t, fmt.Sprint("middle ", i), deep, nil)
	}
	b.good("four intermediates", b.below(deep))
	b.platformOnly("five intermediates", b.below(issue(b.t, "fifth", deep, nil)), foreign)

	downloads := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		b.downloads.Add(1)
		w.Write(upper.Raw)
	}))
	b.t.Cleanup(downloads.Close)
	linked := issue(b.t, "leaf", upper, nil, func(c *x509.Certificate) {
		c.IssuingCertificateURL, c.CRLDistributionPoints, c.OCSPServer = []string{downloads.URL + "/ca"}, []string{downloads.URL + "/crl"}, []string{downloads.URL + "/ocsp"}
	})
	b.good("revocation URLs", chainOf(linked))
	b.bad("an intermediate that is only linked", chainOf(linked).sending(linked), foreign)
}

// addLinks changes one certificate of a chain at a time.
func (b *chainTable) addLinks() {
	for _, link := range []string{"root", "middle", "leaf"} {
		with := func(edit change) chain { return b.with(map[string]change{link: edit}) }
		it := "CN=" + link
		b.good(link+" for servers", with(usage(x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth)))
		b.good(link+" for any usage", with(usage(x509.ExtKeyUsageAny)))
		b.good(link+" with an unknown extension", with(b.extension(99, false, "0500")))
		b.good(link+" with a critical policy", with(b.extension(32, true, "3006 3004 06022a03")))
		b.bad(link+" for clients", with(usage(x509.ExtKeyUsageClientAuth)), it+" is not for TLS servers")
		b.bad(link+" for server-gated crypto", with(usage(x509.ExtKeyUsageNetscapeServerGatedCrypto)), it+" is not for TLS servers")
		b.bad(link+" expired", with(expired), it+" has expired")
		b.bad(link+" not valid yet", with(early), it+" is not valid yet")
		b.bad(link+" with an unknown critical extension", with(b.extension(99, true, "0500")), it+" has the unsupported extension 2.5.29.99")
		b.bad(link+" with a repeated extension", with(b.extension(99, false, "0500", "0500")), it+" repeats")
		if link != "root" {
			b.bad(link+" requires a policy", with(b.extension(36, false, "3003 800100")), "unsupported extension 2.5.29.36")
		}
		if link == "leaf" {
			continue
		}
		b.good(link+" signs certificates", with(func(c *x509.Certificate) { c.KeyUsage = x509.KeyUsageCertSign }))
		b.good(link+" allows one intermediate", with(func(c *x509.Certificate) { c.MaxPathLen = 1 }))
		b.bad(link+" signs only CRLs", with(func(c *x509.Certificate) { c.KeyUsage = x509.KeyUsageCRLSign }), it+" may not sign")
		b.bad(link+" is no CA", with(func(c *x509.Certificate) { c.IsCA = false }), it+" is not a CA")
		b.bad(link+" without basic constraints", with(func(c *x509.Certificate) { c.BasicConstraintsValid, c.KeyUsage = false, x509.KeyUsageCertSign }), it+" is not a CA")
		b.bad(link+" with a negative path length", with(b.extension(19, true, "3006 0101ff 0201fe")), "unsupported extension 2.5.29.19")
		b.bad(link+" with only unknown critical names", with(b.extension(17, true, "3004 88022a03")), "only unsupported names")
	}
	last := func(c *x509.Certificate) { c.MaxPathLenZero = true }
	b.good("the last intermediate allows no other", b.with(map[string]change{"middle": last}))
	b.bad("the root allows no intermediate", b.with(map[string]change{"root": last}), "CN=root allows fewer")
	upper := issue(b.t, "upper", issue(b.t, "root", nil, nil), nil, last)
	b.bad("an intermediate allows no other", b.below(issue(b.t, "lower", upper, nil)), "CN=upper allows fewer")
	b.bad("a self-issued intermediate counts", b.below(issue(b.t, "upper", upper, nil, func(c *x509.Certificate) { c.AuthorityKeyId = upper.SubjectKeyId })), "CN=upper allows fewer")
}

func (b *chainTable) addHosts() {
	root := issue(b.t, "root", nil, nil)
	for _, c := range [][2]string{{"127.0.0.1", "127.0.0.1"}, {"::1", "::1"}, {"PLAY.Example.test", "play.example.TEST"}, {"*.example.test", "play-1.example.test"}} {
		b.good(c[0]+" at "+c[1], b.below(root, names("other.test", c[0])).at(c[1]))
	}
	for _, c := range [][2]string{
		{"127.0.0.2", "127.0.0.1"}, {"::1", "127.0.0.1"}, {"localhost", "127.0.0.1"}, {"example.test", "play.example.test"}, {"*", "localhost"},
		{"*.example.test", "example.test"}, {"*.example.test", "a.b.example.test"}, {"p*.example.test", "play.example.test"}, {"play.*.test", "play.example.test"},
		{"*.example.test", "-a.example.test"}, {"*.0.0.1", "127.0.0.1"}, {"localhost\x00.test", "localhost"},
	} {
		b.bad(fmt.Sprintf("%q at %s", c[0], c[1]), b.below(root, names(c[0])).at(c[1]), "not valid for")
	}
	common := func(c *x509.Certificate) { c.Subject.CommonName = "localhost" }
	b.bad("a name only in the CN", b.below(root, names(), common), "not valid for")
	b.bad("a name in the CN beside an address", b.below(root, names("127.0.0.1"), common), "not valid for")
	b.bad("an address as a DNS name", b.below(root, names(), func(c *x509.Certificate) { c.DNSNames = []string{"127.0.0.1"} }).at("127.0.0.1"), "not valid for")
}

func (b *chainTable) addConstraints() {
	const outside, unknown, unchecked = "may not issue for", "unsupported name constraint", "unsupported under name constraints"
	for _, ca := range []string{"root", "middle"} {
		// The leaf is for localhost, which the CA permits if it permits any domain, and for one more name.
		for _, c := range []struct{ constraints, name, verdict string }{
			{"localhost example.test", "example.test", accepted},
			{"localhost Example.test", "a.b.EXAMPLE.test", accepted},
			{"localhost example.test", "*.example.test", accepted},
			{"localhost .example.test", "a.example.test", accepted},
			{"localhost", "10.0.0.1", accepted},
			{"!example.test", "anexample.test", accepted},
			{"!.example.test", "example.test", accepted},
			{"10.0.0.0/9 fc00::/7", "10.127.255.255", accepted},
			{"10.0.0.0/9 fc00::/7", "fd00::1", accepted},
			{"!10.0.0.0/9 !::/0", "10.128.0.0", accepted},
			{"example.test", "example.test", outside},
			{"localhost example.test", "anexample.test", outside},
			{"localhost .example.test", "example.test", outside},
			{"localhost a.example.test", "*.example.test", outside},
			{"localhost example.test", "a..example.test", unchecked},
			{"!example.test", "example.test.", unchecked},
			{"!example.test", "a.EXAMPLE.test", outside},
			{"!a.example.test", "*.example.test", outside},
			{"localhost test !example.test", "example.test", outside},
			{"!", "example.test", outside},
			{"!example.test.", "other.test", unknown},
			{"10.0.0.0/9", "10.128.0.0", outside},
			{"0.0.0.0/0", "::1", outside},
			{"::/0", "10.0.0.1", outside},
			{"!10.0.0.0/9", "10.127.255.255", outside},
			{"!fc00::/7", "fd00::1", outside},
		} {
			name := fmt.Sprintf("%s under the %s's constraints %s", c.name, ca, c.constraints)
			chain := b.with(map[string]change{ca: constraints(strings.Fields(c.constraints)...), "leaf": names("localhost", c.name)})
			if c.verdict == accepted {
				b.good(name, chain)
			} else {
				b.bad(name, chain, c.verdict)
			}
		}
	}
	root := func(edit change, leaf change) chain { return b.with(map[string]change{"root": edit, "leaf": leaf}) }
	mail := func(c *x509.Certificate) { c.PermittedEmailAddresses = []string{"example.test"} }
	b.bad("an intermediate widens a constraint", b.with(map[string]change{"root": constraints("example.test"), "middle": constraints("localhost")}), outside)
	b.bad("an intermediate's name is constrained", b.with(map[string]change{"root": constraints("localhost"), "middle": names("example.test")}), outside)
	b.good("a CA's own name is not constrained", root(func(c *x509.Certificate) {
		c.DNSNames, c.PermittedDNSDomains = []string{"ca.test"}, []string{"localhost"}
	}, nil))
	b.platformOnly("an email constraint", root(mail, nil), unknown)
	b.bad("a violated email constraint", root(mail, func(c *x509.Certificate) { c.EmailAddresses = []string{"a@other.test"} }), unknown)
	uri := func(c *x509.Certificate) { c.URIs = []*url.URL{{Scheme: "spiffe", Host: "example.test"}} }
	b.good("a URI", root(nil, uri))
	b.platformOnly("a URI under constraints", root(constraints("localhost"), uri), unchecked)
	b.bad("a violated URI constraint", root(func(c *x509.Certificate) { c.ExcludedURIDomains = []string{"example.test"} }, uri), unknown)
	b.bad("a critical constraint of another form", root(b.extension(30, true, "3008 a106 3004 88022a03"), nil), unknown)
	b.bad("empty constraints", root(b.extension(30, true, "3002 a000"), nil), "malformed name constraints")
	b.bad("reordered constraints", root(b.extension(30, true, "300d a105 3003 820178 a004 3002 8200"), nil), "malformed name constraints")
	b.bad("a mask with a gap", root(b.extension(30, true, "300e a00c 300a 8708 7f000000 ff00ff00"), nil), unknown)
	b.unsupported("a network with host bits", root(b.extension(30, true, "300e a00c 300a 8708 7f000001 ff000000"), nil), unknown)
	b.bad("an IPv4-mapped address", root(constraints("::/0"), b.extension(17, false, "301d"+localhostName+"8710 00000000000000000000ffff0a000001")), unchecked)
}

const localhostName = "8209 6c6f63616c686f7374"

func (b *chainTable) addAlgorithms() {
	key := func(key crypto.Signer, err error) crypto.Signer {
		must(b.t, err)
		return key
	}
	signed := func(key crypto.Signer, algorithm x509.SignatureAlgorithm) chain {
		return b.below(issue(b.t, "root", nil, key), func(c *x509.Certificate) { c.SignatureAlgorithm = algorithm })
	}
	const unknown = "unsupported signature algorithm"
	rsaKey, p384Key := key(rsa.GenerateKey(rand.Reader, 2048)), key(ecdsa.GenerateKey(elliptic.P384(), rand.Reader))
	for _, algorithm := range []x509.SignatureAlgorithm{x509.SHA256WithRSA, x509.SHA384WithRSA, x509.SHA512WithRSA} {
		b.good(algorithm.String(), signed(rsaKey, algorithm))
	}
	for _, algorithm := range []x509.SignatureAlgorithm{x509.ECDSAWithSHA256, x509.ECDSAWithSHA384, x509.ECDSAWithSHA512} {
		b.good(algorithm.String(), signed(p384Key, algorithm))
	}
	b.good("an RSA leaf", chainOf(issue(b.t, "leaf", issue(b.t, "root", nil, nil), rsaKey)))
	b.good("a root that signed itself with SHA-1", b.below(issue(b.t, "root", nil, rsaKey, func(c *x509.Certificate) { c.SignatureAlgorithm = x509.SHA1WithRSA })))
	b.platformOnly("RSA-PSS", signed(rsaKey, x509.SHA256WithRSAPSS), unknown)
	b.platformOnly("Ed25519", signed(ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), x509.PureEd25519), unknown)
	b.platformOnly("P-521", signed(key(ecdsa.GenerateKey(elliptic.P521(), rand.Reader)), x509.ECDSAWithSHA512), "a curve other than")
	b.bad("SHA-1 with RSA", signed(rsaKey, x509.SHA1WithRSA), unknown)
	b.bad("SHA-1 on an intermediate", b.with(map[string]change{"middle": func(c *x509.Certificate) { c.SignatureAlgorithm = x509.ECDSAWithSHA1 }}), unknown)
	b.bad("RSA with 1016 bits", signed(key(rsa.GenerateKey(rand.Reader, 1016)), x509.SHA256WithRSA), "weak RSA key")
	shortKey := key(rsa.GenerateKey(rand.Reader, 1024))
	b.good("RSA with 1024 bits", signed(shortKey, x509.SHA256WithRSA))
	b.bad("an RSA namesake", signed(rsaKey, x509.SHA256WithRSA).pinning(issue(b.t, "root", nil, shortKey)), "no CA in")
}

// addEncodings adds leaves that are properly signed, but malformed.
func (b *chainTable) addEncodings() {
	root := issue(b.t, "root", nil, nil)
	edited := func(from, to string) chain {
		c := b.below(root, func(c *x509.Certificate) { c.SerialNumber = big.NewInt(0x1234) })
		var parts struct {
			Body, Algorithm asn1.RawValue
			Signature       asn1.BitString
		}
		_, err := asn1.Unmarshal(c.sent[0].Raw, &parts)
		must(b.t, err)
		parts.Body.FullBytes = bytes.Replace(parts.Body.FullBytes, []byte(from), []byte(to), 1)
		hash := sha256.Sum256(parts.Body.FullBytes)
		signature, err := root.key.Sign(rand.Reader, hash[:], crypto.SHA256)
		must(b.t, err)
		parts.Signature = asn1.BitString{Bytes: signature, BitLength: 8 * len(signature)}
		c.sent[0].Raw, err = asn1.Marshal(parts)
		must(b.t, err)
		return c
	}
	b.good("another serial number", edited("\x02\x02\x12\x34", "\x02\x02\x56\x78"))
	b.bad("a negative serial number", edited("\x02\x02\x12\x34", "\x02\x02\x82\x34"), "malformed serial number")
	b.bad("version 2 with extensions", edited("\xa0\x03\x02\x01\x02", "\xa0\x03\x02\x01\x01"), "handshake failed")
	b.bad("two signature algorithms", edited("\xce\x3d\x04\x03\x02", "\xce\x3d\x04\x03\x03"), "malformed signature")
	b.bad("an address of five bytes", b.below(root, b.extension(17, false, "3012"+localhostName+"8705 0102030405")), "malformed name")
	b.bad("a name that is not ASCII", b.below(root, b.extension(17, false, "300f"+localhostName+"8202 c3a9")), "malformed name")
	b.bad("a padded length", b.below(root, b.extension(17, false, "30810b"+localhostName)), "unsupported length")
	forged := b.below(root)
	forged.sent[0].Raw = slices.Clone(forged.sent[0].Raw)
	forged.sent[0].Raw[len(forged.sent[0].Raw)-1] ^= 1
	b.bad("a wrong signature", forged, "no CA in")
}

func (b *chainTable) addOwnTools() {
	read := func(caFile, certFile, keyFile string) chain {
		pair, err := tls.LoadX509KeyPair(certFile, keyFile)
		must(b.t, err)
		text, err := os.ReadFile(caFile)
		must(b.t, err)
		block, _ := pem.Decode(text)
		root := &issued{Certificate: &x509.Certificate{Raw: block.Bytes}}
		return chainOf(&issued{Certificate: pair.Leaf, key: pair.PrivateKey.(crypto.Signer), issuer: root})
	}
	dir := b.t.TempDir() + "/tls"
	must(b.t, certs.Local(dir, "192.168.1.2"))
	local := read(certs.LocalAuthority(dir), certs.LocalPair(dir).Cert, certs.LocalPair(dir).Key)
	for _, host := range []string{"localhost", "127.0.0.1", "::1", "192.168.1.2"} {
		b.good("local --tls at "+host, local.at(host))
	}
	files, err := daemon.NewCertificate(b.t.TempDir())
	must(b.t, err)
	b.good("daemon.NewCertificate", read(files.CAFile, files.CertFile, files.KeyFile))
}
