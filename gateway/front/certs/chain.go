package certs

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"slices"
	"time"
)

// chain is the content of a certificate file: the server's certificate, and then those that lead to a root.
type chain []*x509.Certificate

func chainOf(c tls.Certificate) (chain, error) {
	return x509.ParseCertificates(slices.Concat(c.Certificate...))
}

// verify checks the server's certificate as a client with these roots would; nil = the system's.
func (c chain) verify(roots *x509.CertPool, now time.Time) error {
	_, err := c[0].Verify(x509.VerifyOptions{Roots: roots, Intermediates: poolOf(c[1:]), CurrentTime: now})
	return err
}

// check returns why no client could accept the chain, whichever roots it trusts.
func (c chain) check(now time.Time) error {
	anchors := slices.DeleteFunc(slices.Clone(c[1:]), c.continuesAbove)
	if len(c) == 1 || selfIssued(c[0]) {
		anchors = c
	}
	err := c.verify(poolOf(anchors), now)
	if err == nil || c.verify(nil, now) == nil {
		return nil
	}
	invalid, _ := errors.AsType[x509.CertificateInvalidError](err)
	if invalid.Cert != nil && invalid.Reason == x509.Expired { // its own text has the current time, so each check would log it again
		return fmt.Errorf("the certificate of %q has expired or is not yet valid: it lasts from %v to %v", invalid.Cert.Subject, invalid.Cert.NotBefore, invalid.Cert.NotAfter)
	}
	if errors.As(err, new(x509.UnknownAuthorityError)) {
		return fmt.Errorf("no other certificate in the file has signed the first; put the certificate of its issuer, %q, after it", c[0].Issuer)
	}
	return err
}

// continuesAbove reports whether another intermediate of the chain has signed this one, so that clients check both.
func (c chain) continuesAbove(lower *x509.Certificate) bool {
	return !selfIssued(lower) && slices.ContainsFunc(c, func(upper *x509.Certificate) bool {
		return !selfIssued(upper) && lower.CheckSignatureFrom(upper) == nil
	})
}

// checkSuccessor returns why clients that accept this chain would probably reject the next one. The gateway does not know a
// private CA's root, so it compares how far the chains lead. public is as for verify.
func (c chain) checkSuccessor(next chain, public *x509.CertPool, now time.Time) error {
	untrusted := next.verify(public, now)
	if untrusted == nil {
		return nil
	}
	if c.verify(public, now) == nil {
		return fmt.Errorf("unlike the chain in use, this one does not lead to a root that the system trusts (%w); if that is intended, restart the gateway", untrusted)
	}
	old, links := c.links(), next.links()
	end := links[len(links)-1]
	if len(links) < len(old) && !bytes.Equal(end.RawIssuer, old[len(old)-1].RawIssuer) {
		return fmt.Errorf("the chain is shorter than the one in use, and lacks the certificate of %q; if clients trust that issuer, restart the gateway", end.Issuer)
	}
	return nil
}

// links returns the server's certificate and the intermediates above it, each signed by the next.
func (c chain) links() chain {
	links := chain{c[0]}
	for {
		last := links[len(links)-1]
		i := slices.IndexFunc(c, func(issuer *x509.Certificate) bool {
			return !selfIssued(issuer) && !slices.Contains(links, issuer) && last.CheckSignatureFrom(issuer) == nil
		})
		if i < 0 {
			return links
		}
		links = append(links, c[i])
	}
}

func selfIssued(c *x509.Certificate) bool { return bytes.Equal(c.RawIssuer, c.RawSubject) }

func poolOf(certs chain) *x509.CertPool {
	pool := x509.NewCertPool()
	for _, c := range certs {
		pool.AddCert(c)
	}
	return pool
}

// flaw returns why clients reject a certificate in use. It leaves out that it has expired, which Status shows by itself.
func flaw(c tls.Certificate, now time.Time) error {
	all, err := chainOf(c)
	if err != nil {
		return err
	}
	if now.After(c.Leaf.NotAfter) {
		now = c.Leaf.NotAfter
	}
	return all.check(now)
}

// checkRenewal returns why a certificate must not replace the one in use. Anything may replace one that does not work.
func checkRenewal(inUse, renewed tls.Certificate, now time.Time) error {
	old, err := chainOf(inUse)
	if err != nil || len(old) == 0 || old.check(now) != nil {
		return nil
	}
	next, err := chainOf(renewed)
	if err != nil {
		return err
	}
	if err := next.check(now); err != nil {
		return err
	}
	return old.checkSuccessor(next, nil, now)
}
