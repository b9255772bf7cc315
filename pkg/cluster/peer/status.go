package peer

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/binary"
	"slices"
	"time"
)

// CertificateStatus holds what decides whether peers accept a process's next handshake. Its slices must not be modified.
type CertificateStatus struct {
	Serial string
	// Issued says that the certificate is from an Issuer, and so is short-lived and renewed automatically.
	Issued bool
	// Until is when the certificate expires, and IssuersUntil when the first CA in its chain does.
	Until, IssuersUntil time.Time
	// Issuers identifies the public keys of the CAs in its chain, and Trusted those of the CAs that the process trusts.
	Issuers, Trusted []uint64
	// Fault says why the files on disk cannot be loaded, so that the process would not start again.
	Fault error
}

// CertificateStatus describes this process's certificate. It is the zero value for a Transport without Credentials.
func (t *Transport) CertificateStatus() CertificateStatus {
	c := t.cfg.Credentials
	if c == nil {
		return CertificateStatus{}
	}
	s := c.current().certificate
	c.mu.Lock()
	defer c.mu.Unlock()
	s.Fault = c.fault
	return s
}

// statusOf goes by the chain that lasts longest.
func statusOf(chains [][]*x509.Certificate, roots []*x509.Certificate) CertificateStatus {
	leaf := chains[0][0]
	s := CertificateStatus{Serial: serialOf(leaf), Until: leaf.NotAfter, Trusted: keyDigests(roots)}
	for _, chain := range chains {
		issuers := chain[min(1, len(chain)-1):] // a certificate that is itself trusted is its own issuer
		first := slices.MinFunc(issuers, func(a, b *x509.Certificate) int { return a.NotAfter.Compare(b.NotAfter) })
		if first.NotAfter.After(s.IssuersUntil) {
			s.IssuersUntil = first.NotAfter
		}
		s.Issuers = append(s.Issuers, keyDigests(issuers)...)
	}
	return s
}

func keyDigests(certs []*x509.Certificate) (digests []uint64) {
	for _, c := range certs {
		sum := sha256.Sum256(c.RawSubjectPublicKeyInfo)
		digests = append(digests, binary.BigEndian.Uint64(sum[:]))
	}
	return digests
}
