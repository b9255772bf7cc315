package peer

import (
	"bytes"
	"crypto/ed25519"
	"crypto/x509"
	"fmt"
)

// Signature proves the author of data that third parties relay, such as a registry entry.
type Signature struct {
	Cert []byte // the author's certificate and any intermediate CAs, in DER
	Sum  []byte // Ed25519 over the purpose and the text
}

// Sign signs text for one purpose, a string of 1 to 255 bytes. The signature is not valid for any other purpose.
func (c *Credentials) Sign(purpose string, text []byte) (Signature, error) {
	m := c.current()
	sum, err := m.cert.PrivateKey.(ed25519.PrivateKey).Sign(nil, text, &ed25519.Options{Context: purpose})
	if err != nil {
		return Signature{}, fmt.Errorf("peer: sign: %w", err)
	}
	return Signature{Cert: bytes.Join(m.cert.Certificate, nil), Sum: sum}, nil
}

// Check verifies a signature of text for the purpose, and returns the signer. The error wraps ErrStranger if the signer is not
// of this cluster, or its certificate has expired or is revoked.
func (c *Credentials) Check(purpose string, text []byte, s Signature) (Identity, error) {
	chain, err := x509.ParseCertificates(s.Cert)
	if err != nil {
		return Identity{}, fmt.Errorf("%w: its certificate cannot be read", ErrStranger)
	}
	signer, err := c.current().verify(chain)
	if err != nil {
		return Identity{}, err
	}
	if c.live.isRevoked(signer) {
		return Identity{}, signer.errRevoked()
	}
	key, ok := chain[0].PublicKey.(ed25519.PublicKey)
	if !ok || ed25519.VerifyWithOptions(key, text, s.Sum, &ed25519.Options{Context: purpose}) != nil {
		return Identity{}, fmt.Errorf("%w: the signature is not from %s", ErrStranger, signer)
	}
	return signer.Identity, nil
}
