package gormstore

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"strings"

	mysqldriver "github.com/go-sql-driver/mysql"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/loopback"
)

// maxPEM bounds a file of certificates, in bytes.
const maxPEM = 4 << 20

// applyTLS turns the ssl-* parameters, which are named as in MySQL's own clients, into the driver's TLS settings. A DSN that
// says nothing about TLS gets VERIFY_IDENTITY, unless its server is on loopback or a Unix socket.
func applyTLS(c *mysqldriver.Config) error {
	given := false
	take := func(name string) string {
		value, has := c.Params[name]
		delete(c.Params, name)
		given = given || has
		return value
	}
	mode, ca, cert, key := strings.ToUpper(take("ssl-mode")), take("ssl-ca"), take("ssl-cert"), take("ssl-key")
	local := c.Net == "unix" || loopback.Is(c.Addr)
	if !given && (local || c.TLSConfig != "") {
		return nil
	}
	if c.TLSConfig != "" && (c.TLSConfig != "true" || mode != "") {
		return errors.New("the DSN has both tls and ssl-* parameters: remove tls")
	}
	conf := new(tls.Config)
	if ca != "" {
		pem, err := keyfile.ReadPublicPEM(ca, maxPEM)
		if err != nil {
			return fmt.Errorf("ssl-ca: %w", err)
		}
		if conf.RootCAs = x509.NewCertPool(); !conf.RootCAs.AppendCertsFromPEM(pem) {
			return fmt.Errorf("ssl-ca: %s has no PEM certificate", ca)
		}
	}
	if (cert == "") != (key == "") {
		return errors.New("the DSN needs both ssl-cert and ssl-key, or neither")
	}
	if cert != "" {
		certPEM, certErr := keyfile.ReadPublicPEM(cert, maxPEM)
		keyPEM, keyErr := keyfile.ReadPrivatePEM(key, maxPEM)
		if err := errors.Join(certErr, keyErr); err != nil {
			return fmt.Errorf("ssl-cert and ssl-key: %w", err)
		}
		pair, err := tls.X509KeyPair(certPEM, keyPEM)
		if err != nil {
			return fmt.Errorf("ssl-cert and ssl-key: %w", err)
		}
		conf.Certificates = []tls.Certificate{pair}
	}
	switch {
	case mode == "" || mode == "VERIFY_IDENTITY":
	case mode == "VERIFY_CA" && ca == "": // any certificate of any public CA would pass
		return errors.New("ssl-mode=VERIFY_CA needs ssl-ca")
	case mode == "VERIFY_CA" || mode == "REQUIRED" && ca != "":
		conf.InsecureSkipVerify, conf.VerifyConnection = true, verifyChain(conf.RootCAs)
	case mode == "REQUIRED":
		conf.InsecureSkipVerify = true
	case (mode == "PREFERRED" || mode == "DISABLED") && ca+cert != "":
		return fmt.Errorf("ssl-mode=%s allows unencrypted connections, but the DSN names certificates: remove ssl-mode", mode)
	case mode == "PREFERRED":
		conf.InsecureSkipVerify, c.AllowFallbackToPlaintext = true, true
	case mode == "DISABLED":
		conf = nil
	default:
		return errors.New("ssl-mode must be DISABLED, PREFERRED, REQUIRED, VERIFY_CA or VERIFY_IDENTITY")
	}
	c.TLS = conf
	return nil
}

// verifyChain checks the server's certificate but not its name, which the certificates that MySQL generates for itself lack.
func verifyChain(roots *x509.CertPool) func(tls.ConnectionState) error {
	return func(s tls.ConnectionState) error {
		options := x509.VerifyOptions{Roots: roots, Intermediates: x509.NewCertPool()}
		for _, c := range s.PeerCertificates[1:] {
			options.Intermediates.AddCert(c)
		}
		if _, err := s.PeerCertificates[0].Verify(options); err != nil {
			return &tls.CertificateVerificationError{UnverifiedCertificates: s.PeerCertificates, Err: err}
		}
		return nil
	}
}

// ifParameters follows advice to append a parameter to the DSN.
const ifParameters = " (write & for ? if the DSN already has a parameter)"

// explainTLS adds the remedies to the error of a connection that could not be encrypted.
func explainTLS(addr string, err error) error {
	if errors.Is(err, mysqldriver.ErrNoTLS) {
		return fmt.Errorf("%s: %w; turn on TLS on the server, or on a network that you trust, append ?ssl-mode=DISABLED to the DSN"+ifParameters, addr, err)
	}
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		return fmt.Errorf("%s: %w; append one of these to the DSN: ?ssl-ca=FILE with the CA that signed the certificate, "+
			"?ssl-ca=FILE&ssl-mode=VERIFY_CA if it does not name this host, or ?ssl-mode=REQUIRED to encrypt without verifying the server"+ifParameters, addr, err)
	}
	return err
}
