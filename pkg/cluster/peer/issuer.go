package peer

import (
	"bytes"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"math/big"
	"path/filepath"
	"slices"
	"time"

	"teahouse/pkg/base/keyfile"
)

const (
	// IssuerFile is the name of the file with an Issuer's certificate, its private key and the CAs that it trusts. It has mode 0600.
	IssuerFile = "issuer.pem"
	// IssuedLife is the lifetime of a certificate from an Issuer. It is renewed after half of that time.
	IssuedLife = 7 * 24 * time.Hour

	// issuerUnit is the organizational unit that marks a CA certificate as an Issuer's.
	issuerUnit = "Teahouse issuer"
)

// Issuer is the intermediate CA that nodes hold, so that they can give certificates to joining processes and to themselves. Peers
// accept its certificates only for the roles in issuerRoles.
//
// The Authority's certificate allows no intermediate CA, and verifyIssued makes the only exception. So a release that does not know
// an Issuer's limits rejects all its certificates.
type Issuer struct {
	ca    Authority
	roots []byte // the trusted CAs, in PEM
}

var issuerRoles = []string{RoleNode, RoleGateway, RoleRegistry}

// NewIssuer creates an Issuer that is valid for as long as a is.
func (a *Authority) NewIssuer() (*Issuer, error) {
	public, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	der, err := x509.CreateCertificate(rand.Reader, &x509.Certificate{
		SerialNumber: newSerial(), Subject: pkix.Name{Organization: []string{a.cluster}, OrganizationalUnit: []string{issuerUnit}},
		NotBefore: time.Now().Add(-backdated), NotAfter: a.cert.NotAfter,
		KeyUsage: x509.KeyUsageCertSign, BasicConstraintsValid: true, IsCA: true, MaxPathLenZero: true,
	}, a.cert, public, a.key)
	if err != nil {
		return nil, fmt.Errorf("peer: issuer: %w", err)
	}
	cert, err := x509.ParseCertificate(der)
	return &Issuer{Authority{a.cluster, cert, key}, encode(certBlock, a.cert.Raw)}, err
}

// LoadIssuer reads the IssuerFile in dir. The error wraps fs.ErrNotExist if there is none.
func LoadIssuer(dir string) (*Issuer, error) {
	file := filepath.Join(dir, IssuerFile)
	text, err := keyfile.ReadPrivatePEM(file, maxFile)
	if err != nil {
		return nil, err
	}
	i, err := ParseIssuer(text)
	if err != nil {
		return nil, fmt.Errorf("peer: %s: %w", file, err)
	}
	return i, nil
}

// ParseIssuer reads the text of an IssuerFile.
func ParseIssuer(text []byte) (*Issuer, error) {
	certs, err := ParseCertificates(text)
	if err != nil {
		return nil, err
	}
	if !isIssuer(certs[0].Subject) || len(certs) == 1 {
		return nil, errors.New("not an issuer: the file must have the issuer's certificate, its key, and then the cluster's CA certificate")
	}
	ca, err := ParseAuthority(text)
	if err != nil {
		return nil, err
	}
	return &Issuer{*ca, encodeCerts(certs[1:]...)}, nil
}

// PEM returns the text of the IssuerFile, which includes the private key.
func (i *Issuer) PEM() []byte {
	return slices.Concat(encodeCerts(i.ca.cert), EncodeKey(i.ca.key), i.roots)
}

// Cluster is the cluster's id.
func (i *Issuer) Cluster() string { return i.ca.cluster }

// Roots returns the CAs that the cluster's processes trust, as the text of a ca.crt.
func (i *Issuer) Roots() []byte { return i.roots }

// Serial returns the serial number of the Issuer's own certificate, in the form that Transport.Revoke expects.
func (i *Issuer) Serial() string { return serialOf(i.ca.cert) }

// Pin identifies the Issuer to a process that has no CA certificate yet; see VerifyPinned.
func (i *Issuer) Pin() string { return PinOf(i.ca.cert) }

// PinOf returns the SHA-256 of a certificate, in hexadecimal.
func PinOf(c *x509.Certificate) string {
	sum := sha256.Sum256(c.Raw)
	return hex.EncodeToString(sum[:])
}

// Digest returns 32 hexadecimal digits that stand for a secret. Only holders of the Issuer can compute them, so nobody else can add a
// secret to a list of digests.
func (i *Issuer) Digest(secret string) string {
	sum, _ := hkdf.Key(sha256.New, i.ca.key.Seed(), nil, "teahouse digest "+secret, 16) // fails only for much longer results
	return hex.EncodeToString(sum)
}

// Certify returns a certificate for a process's public key, followed by the Issuer's own, as the text of a tls.crt.
func (i *Issuer) Certify(role, name string, key ed25519.PublicKey) ([]byte, error) {
	if !slices.Contains(issuerRoles, role) {
		return nil, fmt.Errorf("peer: the issuer makes no certificate with the role %.*q; that needs %s", MaxName, role, AuthorityFile)
	}
	leaf, err := i.ca.certify(role, name, key, IssuedLife)
	if err != nil {
		return nil, err
	}
	return append(leaf, encodeCerts(i.ca.cert)...), nil
}

// Credentials returns credentials that exist only in memory, and that renew themselves when they are used.
func (i *Issuer) Credentials(role, name string, log *slog.Logger) (*Credentials, error) {
	_, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	c := &Credentials{log: log, issue: func() (*material, error) {
		cert, err := i.Certify(role, name, key.Public().(ed25519.PublicKey))
		if err != nil {
			return nil, err
		}
		return Bundle{cert, EncodeKey(key), i.roots}.parse()
	}}
	c.now, err = c.issue()
	if err != nil {
		return nil, fmt.Errorf("peer: the issuer cannot be used; check this machine's clock: %w", err)
	}
	return c, nil
}

// Signed returns the identity in a certificate that the Issuer has signed, even if the certificate has expired.
func (i *Issuer) Signed(c *x509.Certificate) (Identity, error) {
	if err := c.CheckSignatureFrom(i.ca.cert); err != nil {
		return Identity{}, fmt.Errorf("%w: %w", ErrStranger, err)
	}
	return identityOf(c)
}

// Format keeps the key out of printed text, with every verb.
func (i *Issuer) Format(f fmt.State, _ rune) { fmt.Fprintf(f, "peer.Issuer(%s)", i.Cluster()) }

// RenewalDue reports whether a certificate from an Issuer has passed half its life, or is from a time to which the clock has yet to come.
func RenewalDue(c *x509.Certificate, now time.Time) bool {
	return now.After(c.NotAfter.Add(-IssuedLife/2)) || now.Before(c.NotBefore)
}

// ErrOtherIssuer means that a certificate is not from the pinned Issuer.
var ErrOtherIssuer = errors.New("its certificate is from another issuer")

// VerifyPinned returns the identity in a certificate chain, whose leaf must be valid now and be signed by the Issuer with this pin.
func VerifyPinned(chain []*x509.Certificate, pin string) (Identity, error) {
	if len(chain) < 2 || PinOf(chain[1]) != pin {
		return Identity{}, ErrOtherIssuer
	}
	if _, err := chain[0].Verify(trusting(poolOf(chain[1]), nil)); err != nil {
		return Identity{}, err
	}
	return identityOf(chain[0])
}

// verifyIssued returns the paths from a leaf, through the Issuer that follows it in the chain, to one of the roots.
func verifyIssued(chain []*x509.Certificate, role string, roots *x509.CertPool) ([][]*x509.Certificate, error) {
	if !slices.Contains(issuerRoles, role) {
		return nil, fmt.Errorf("an issuer cannot grant the role %s", role)
	}
	if _, err := chain[0].Verify(trusting(poolOf(chain[1]), nil)); err != nil {
		return nil, err
	}
	paths, err := chain[1].Verify(trusting(roots, poolWithoutIssuers(chain[2:])))
	for n, path := range paths {
		paths[n] = slices.Insert(path, 0, chain[0])
	}
	return paths, err
}

// isSuperseded reports whether a gateway has to reject a node because the node's Issuer is older than the gateway's own. A gateway
// stores no revocations, so a stolen Issuer could otherwise deceive it after each start. Nodes get a new Issuer before gateways do.
func (m *material) isSuperseded(chain []*x509.Certificate, role string) bool {
	gatewayMeetsNode := m.self.Role == RoleGateway && role == RoleNode
	return gatewayMeetsNode && isIssued(m.chain) && isIssued(chain) && chain[1].NotBefore.Before(m.chain[1].NotBefore)
}

func isIssuer(subject pkix.Name) bool { return slices.Contains(subject.OrganizationalUnit, issuerUnit) }

// isIssued reports whether a chain consists of a leaf from an Issuer, and that Issuer.
func isIssued(chain []*x509.Certificate) bool {
	return len(chain) > 1 && isIssuer(chain[1].Subject) && bytes.Equal(chain[0].RawIssuer, chain[1].RawSubject)
}

// poolWithoutIssuers leaves out the Issuers, so that no path leads through one without the checks of verifyIssued.
func poolWithoutIssuers(certs []*x509.Certificate) *x509.CertPool {
	return poolOf(slices.DeleteFunc(slices.Clone(certs), func(c *x509.Certificate) bool { return isIssuer(c.Subject) })...)
}

// KeyID identifies a public key. It has the form of a serial number, because it stands for all certificates that an Issuer makes for
// that key. So a renewal does not escape a revocation.
func KeyID(c *x509.Certificate) string {
	der, _ := x509.MarshalPKIXPublicKey(c.PublicKey) // encoded again, because a certificate can spell one key in several ways
	sum := sha256.Sum256(der)
	return new(big.Int).SetBytes(sum[:16]).Text(16)
}

// serialOf returns the number under which a certificate is revoked.
func serialOf(c *x509.Certificate) string {
	if isIssuer(c.Issuer) {
		return KeyID(c)
	}
	return c.SerialNumber.Text(16)
}

// Revocation returns the number under which the certificate of a process or of an Issuer is revoked, and until when the cluster must
// remember that. It returns "" for any other certificate.
func Revocation(c *x509.Certificate) (serial string, until time.Time) {
	switch {
	case isIssuer(c.Subject):
	case c.IsCA || len(c.URIs) != 1:
		return "", time.Time{}
	case isIssuer(c.Issuer):
		return KeyID(c), KeyRevokedUntil()
	}
	return serialOf(c), c.NotAfter
}

// KeyRevokedUntil returns a time by which every Issuer of today has expired.
func KeyRevokedUntil() time.Time { return time.Now().Add(authorityLife) }
