package peer

import (
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
)

const (
	certBlock = "CERTIFICATE"
	keyBlock  = "PRIVATE KEY"

	maxFile   = 64 << 10    // bytes; a certificate has about 700
	lookEvery = time.Second // minimum interval between checks for changed files

	endsSoon  = 30 * 24 * time.Hour
	warnEvery = 24 * time.Hour
)

// Credentials are this process's certificate, its key, and the CAs that it trusts. Changed files are reloaded when they are
// next needed, and existing connections stay open. Its methods may be called from any goroutine.
type Credentials struct {
	dir   string                    // "" = in memory only
	issue func() (*material, error) // makes a new certificate; nil unless they are from Issuer.Credentials
	log   *slog.Logger

	mu     sync.Mutex
	now    *material
	stamp  string    // stampOf(dir) when the files were last read
	looked time.Time // when the files were last checked for changes
	warned time.Time // when the last expiry warning was logged
	fault  error     // why the files cannot be loaded now

	live live // shared by all Transports of the process, so that one call of Revoke covers them
}

// material is the parsed content of the files. It is immutable.
type material struct {
	self  Identity
	cert  tls.Certificate
	roots *x509.CertPool
	chain []*x509.Certificate // cert, parsed

	certificate CertificateStatus // without Fault
}

// Load reads a process's credentials from a directory in the layout of Bundle.Write and cert-manager. It refuses files that are
// symbolic links, so for a mounted Kubernetes secret pass its ..data directory, or use ReadMounted.
func Load(dir string, log *slog.Logger) (*Credentials, error) {
	if log == nil {
		log = slog.New(slog.DiscardHandler)
	}
	c := &Credentials{dir: dir, log: log, stamp: stampOf(dir), looked: time.Now()}
	b, err := readBundle(dir)
	if err == nil {
		c.now, err = b.parse()
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("peer: %w; create certificates with: teahouse-local keygen", err)
	}
	if err != nil {
		return nil, fmt.Errorf("peer: %s: %w", dir, err)
	}
	return c, nil
}

// Credentials returns the bundle as Credentials that use no files.
func (b Bundle) Credentials() (*Credentials, error) {
	m, err := b.parse()
	if err != nil {
		return nil, err
	}
	return &Credentials{now: m}, nil
}

// Self returns this process's identity, which never changes.
func (c *Credentials) Self() Identity { return c.current().self }

// Until returns when the certificate expires.
func (c *Credentials) Until() time.Time { return c.current().cert.Leaf.NotAfter }

// Serial returns the certificate's serial number, in the form that Transport.Revoke expects.
func (c *Credentials) Serial() string { return serialOf(c.current().cert.Leaf) }

// Issued reports whether the certificate is from an Issuer.
func (c *Credentials) Issued() bool { return c.current().certificate.Issued }

// AuthorityID identifies the key of the CA that has signed the certificate, or else the certificate's Issuer.
func (c *Credentials) AuthorityID() []byte {
	chain := c.current().chain
	if isIssued(chain) {
		return chain[1].AuthorityKeyId
	}
	return chain[0].AuthorityKeyId
}

// current returns the credentials in use. It first reloads changed files, at most once per lookEvery.
func (c *Credentials) current() *material {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.issue != nil {
		c.renewLocked()
		return c.now
	}
	if until := c.now.cert.Leaf.NotAfter; c.log != nil && !c.now.certificate.Issued && time.Until(until) < endsSoon && time.Since(c.warned) > warnEvery {
		c.warned = time.Now()
		c.log.Warn("peer: the cluster certificate expires soon; renew it with: teahouse-local certificate",
			"process", c.now.self.String(), "until", until)
	}
	if c.dir == "" || time.Since(c.looked) < lookEvery {
		return c.now
	}
	c.looked = time.Now()
	stamp := stampOf(c.dir)
	if stamp == c.stamp {
		return c.now
	}
	c.stamp = stamp
	b, err := readBundle(c.dir)
	var m *material
	if err == nil {
		m, err = b.parse()
	}
	if err == nil && m.self != c.now.self {
		err = fmt.Errorf("the files belong to %s", m.self)
	}
	c.fault = err
	if err != nil { // perhaps only some of the files have been replaced so far
		c.log.Warn("peer: cannot load the new certificate files; keeping the current ones", "process", c.now.self.String(), "error", err)
		return c.now
	}
	c.log.Info("peer: certificate reloaded", "process", m.self.String(), "until", m.cert.Leaf.NotAfter)
	c.now = m
	return m
}

// renewLocked replaces the certificate if that is due. It fails only if the Issuer or its CA is not valid at this time.
func (c *Credentials) renewLocked() {
	if !RenewalDue(c.now.cert.Leaf, time.Now()) || time.Since(c.looked) < lookEvery {
		return
	}
	c.looked = time.Now()
	m, err := c.issue()
	if c.fault = err; err == nil {
		c.now = m
	}
}

// stampOf changes when a file is replaced or written.
func stampOf(dir string) (stamp string) {
	for _, name := range []string{CertFile, KeyFile, RootsFile} {
		info, err := os.Stat(filepath.Join(dir, name))
		if err != nil {
			stamp += "-;"
			continue
		}
		stamp += fmt.Sprintf("%d %d;", info.ModTime().UnixNano(), info.Size())
	}
	return stamp
}

func readBundle(dir string) (b Bundle, err error) {
	if b.key, err = keyfile.ReadPrivatePEM(filepath.Join(dir, KeyFile), maxFile); err != nil {
		return b, err
	}
	if b.cert, err = keyfile.ReadPublicPEM(filepath.Join(dir, CertFile), maxFile); err != nil {
		return b, err
	}
	b.roots, err = keyfile.ReadPublicPEM(filepath.Join(dir, RootsFile), maxFile)
	return b, err
}

// ReadMounted reads a directory of mounted container secrets, which are symbolic links to files of another user. Load refuses
// such files, so use this to make a private copy.
func ReadMounted(dir string) (b Bundle, err error) {
	for name, to := range map[string]*[]byte{KeyFile: &b.key, CertFile: &b.cert, RootsFile: &b.roots} {
		if *to, err = textfile.ReadPEM(filepath.Join(dir, name)); err != nil {
			return b, err
		}
	}
	_, err = b.parse()
	return b, err
}

// parse decodes the bundle, and checks that the key, certificate and CAs match.
func (b Bundle) parse() (*material, error) {
	certs, err := ParseCertificates(b.cert)
	if err != nil {
		return nil, err
	}
	key, err := ParseKey(b.key)
	if err != nil {
		return nil, err
	}
	if !key.Public().(ed25519.PublicKey).Equal(certs[0].PublicKey) {
		return nil, fmt.Errorf("the key %s does not match the certificate %s", KeyFile, CertFile)
	}
	m := &material{cert: tls.Certificate{PrivateKey: key, Leaf: certs[0]}, chain: certs}
	for _, c := range certs { // intermediate CAs follow the leaf
		m.cert.Certificate = append(m.cert.Certificate, c.Raw)
	}
	roots, err := ParseCertificates(b.roots)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", RootsFile, err)
	}
	m.roots = poolWithoutIssuers(roots)
	if m.self, err = identityOf(certs[0]); err != nil {
		return nil, err
	}
	_, chains, err := m.chains(certs, m.self.Cluster)
	if err != nil {
		return nil, err
	}
	m.certificate = statusOf(chains, roots)
	m.certificate.Issued = isIssued(certs)
	return m, nil
}

// verify returns the owner of a certificate chain, whose leaf comes first. The certificate must be valid now and belong to
// this process's cluster.
func (m *material) verify(chain []*x509.Certificate) (Peer, error) {
	id, _, err := m.chains(chain, m.self.Cluster)
	if err != nil {
		return Peer{Identity: id}, err
	}
	if m.isSuperseded(chain, id.Role) {
		return Peer{Identity: id}, fmt.Errorf("%w: the certificate of %s is from an issuer that has been replaced", ErrStranger, id)
	}
	p := Peer{Identity: id, Serial: serialOf(chain[0])}
	if isIssued(chain) {
		p.issuer = serialOf(chain[1])
	}
	return p, nil
}

// chains returns the identity in a certificate of the given cluster, and the paths from the certificate to a trusted CA.
func (m *material) chains(chain []*x509.Certificate, cluster string) (Identity, [][]*x509.Certificate, error) {
	if len(chain) == 0 {
		return Identity{}, nil, fmt.Errorf("%w: no certificate", ErrStranger)
	}
	id, err := identityOf(chain[0])
	if err != nil {
		return id, nil, err
	}
	if id.Cluster != cluster {
		return id, nil, fmt.Errorf("%w: the peer is %s, but this process belongs to cluster %s", ErrStranger, id, cluster)
	}
	var paths [][]*x509.Certificate
	if isIssued(chain) {
		paths, err = verifyIssued(chain, id.Role, m.roots)
	} else {
		paths, err = chain[0].Verify(trusting(m.roots, poolWithoutIssuers(chain[1:])))
	}
	if err != nil {
		return id, nil, fmt.Errorf("%w: the peer claims to be %s: %w", ErrStranger, id, err)
	}
	return id, paths, nil
}

func trusting(roots, intermediates *x509.CertPool) x509.VerifyOptions {
	return x509.VerifyOptions{Roots: roots, Intermediates: intermediates, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageAny}}
}

func poolOf(certs ...*x509.Certificate) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, c := range certs {
		pool.AddCert(c)
	}
	return pool
}

// ParseCertificates returns the certificates in a PEM text, at least one.
func ParseCertificates(text []byte) (certs []*x509.Certificate, err error) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != certBlock {
			continue
		}
		c, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, err
		}
		certs = append(certs, c)
	}
	if len(certs) == 0 {
		return nil, fmt.Errorf("no PEM block %q", certBlock)
	}
	return certs, nil
}

// ParseKey decodes an Ed25519 private key. Its errors never quote the input.
func ParseKey(text []byte) (ed25519.PrivateKey, error) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != keyBlock {
			continue
		}
		any, err := x509.ParsePKCS8PrivateKey(block.Bytes)
		if key, ok := any.(ed25519.PrivateKey); ok && err == nil {
			return key, nil
		}
		return nil, errors.New("the private key is not an Ed25519 key")
	}
	return nil, fmt.Errorf("no PEM block %q", keyBlock)
}

// Format keeps the key out of printed text, with every verb.
func (c *Credentials) Format(f fmt.State, _ rune) { fmt.Fprintf(f, "peer.Credentials(%s)", c.Self()) }

// LogValue keeps the key out of logs.
func (c *Credentials) LogValue() slog.Value { return slog.StringValue(c.Self().String()) }
