package peer

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"math/big"
	"net/url"
	"os"
	"path/filepath"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
)

// AuthorityFile is the name of the file with an Authority's certificate and private key. It has mode 0600.
const AuthorityFile = "authority.pem"

// The files of a process's identity, named as cert-manager and Kubernetes name them.
const (
	CertFile  = "tls.crt" // the process's certificate
	KeyFile   = "tls.key" // its private key, mode 0600
	RootsFile = "ca.crt"  // the trusted CA certificates, one or more
)

const (
	authorityLife = 20 * 365 * 24 * time.Hour
	// Life is the default lifetime of a certificate. Expiry closes no connection, but new ones are refused.
	Life = 2 * 365 * 24 * time.Hour
	// backdated lets a peer whose clock is slow accept a certificate at once.
	backdated = time.Hour
)

// Authority is the certificate authority (CA) of one cluster. Its key allows impersonating any process of the cluster.
type Authority struct {
	cluster string
	cert    *x509.Certificate
	key     ed25519.PrivateKey
}

// NewAuthority creates a CA for the cluster with this id.
func NewAuthority(cluster string) (*Authority, error) {
	if err := (Identity{Cluster: cluster, Role: RoleAdmin, Name: "authority"}).Validate(); err != nil {
		return nil, err
	}
	public, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	template := &x509.Certificate{
		SerialNumber: newSerial(), Subject: pkix.Name{CommonName: "Teahouse cluster", Organization: []string{cluster}},
		NotBefore: time.Now().Add(-backdated), NotAfter: time.Now().Add(authorityLife),
		KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageCRLSign, BasicConstraintsValid: true, IsCA: true, MaxPathLenZero: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, key)
	if err != nil {
		return nil, fmt.Errorf("peer: certificate authority: %w", err)
	}
	cert, err := x509.ParseCertificate(der)
	return &Authority{cluster: cluster, cert: cert, key: key}, err
}

func newSerial() *big.Int {
	b := make([]byte, 16)
	rand.Read(b) // never fails
	b[0] &= 0x7f // keep the number positive
	return new(big.Int).SetBytes(b)
}

// Cluster is the cluster's id.
func (a *Authority) Cluster() string { return a.cluster }

// Bundle holds a process's certificate, private key and trusted CAs, in PEM.
type Bundle struct{ cert, key, roots []byte }

// Issue makes a certificate with a new key, valid from now for life.
func (a *Authority) Issue(role, name string, life time.Duration) (Bundle, error) {
	public, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return Bundle{}, err
	}
	cert, err := a.certify(role, name, public, life)
	if err != nil {
		return Bundle{}, err
	}
	return Bundle{cert, EncodeKey(key), encodeCerts(a.cert)}, nil
}

// certify returns a certificate for a process's public key, in PEM.
func (a *Authority) certify(role, name string, key ed25519.PublicKey, life time.Duration) ([]byte, error) {
	id := Identity{Cluster: a.cluster, Role: role, Name: name}
	if err := id.Validate(); err != nil {
		return nil, err
	}
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		SerialNumber: newSerial(), Subject: pkix.Name{CommonName: name}, URIs: []*url.URL{id.uri()},
		NotBefore: time.Now().Add(-backdated), NotAfter: time.Now().Add(life),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth, x509.ExtKeyUsageServerAuth},
	}, a.cert, key, a.key)
	if err != nil {
		return nil, fmt.Errorf("peer: certificate of %s: %w", id, err)
	}
	return encode(certBlock, der), nil
}

// EncodeKey returns a private key as the text of a tls.key.
func EncodeKey(key ed25519.PrivateKey) []byte {
	der, _ := x509.MarshalPKCS8PrivateKey(key) // fails only for other types of keys
	return encode(keyBlock, der)
}

func encodeCerts(certs ...*x509.Certificate) (text []byte) {
	for _, c := range certs {
		text = append(text, encode(certBlock, c.Raw)...)
	}
	return text
}

func encode(block string, der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: block, Bytes: der})
}

// Write writes the files into dir, replacing earlier ones. It creates dir with mode 0700 if needed. Running processes reload
// the files on their own.
func (b Bundle) Write(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("peer: %w", err)
	}
	// The key goes first. A process that reads in between finds a mismatched pair, and keeps its current one.
	return errors.Join(
		durable.Replace(filepath.Join(dir, KeyFile), b.key, 0o600),
		durable.Replace(filepath.Join(dir, CertFile), b.cert, 0o644),
		durable.Replace(filepath.Join(dir, RootsFile), b.roots, 0o644),
	)
}

// Files returns the names of the files that Write writes.
func (Bundle) Files() []string { return []string{CertFile, KeyFile, RootsFile} }

// Create writes the CA into dir, which it creates with mode 0700 if needed. The error wraps fs.ErrExist if dir already has a CA.
func (a *Authority) Create(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return fmt.Errorf("peer: %w", err)
	}
	text := append(encodeCerts(a.cert), EncodeKey(a.key)...)
	return durable.Create(filepath.Join(dir, AuthorityFile), text, 0o600)
}

// LoadAuthority reads what Create has written. The error wraps fs.ErrNotExist if there is none.
func LoadAuthority(dir string) (*Authority, error) {
	file := filepath.Join(dir, AuthorityFile)
	text, err := keyfile.ReadPrivatePEM(file, maxFile)
	if err != nil {
		return nil, err
	}
	a, err := ParseAuthority(text)
	if err != nil {
		return nil, fmt.Errorf("peer: %s: %w", file, err)
	}
	return a, nil
}

// ParseAuthority reads the text of a file that Create has written.
func ParseAuthority(text []byte) (*Authority, error) {
	text, err := textfile.PEM("", text)
	if err != nil {
		return nil, err
	}
	certs, err := ParseCertificates(text)
	if err != nil {
		return nil, err
	}
	key, err := ParseKey(text)
	if err != nil {
		return nil, err
	}
	if len(certs[0].Subject.Organization) != 1 || !key.Public().(ed25519.PublicKey).Equal(certs[0].PublicKey) {
		return nil, errors.New("not a cluster CA")
	}
	return &Authority{cluster: certs[0].Subject.Organization[0], cert: certs[0], key: key}, nil
}
