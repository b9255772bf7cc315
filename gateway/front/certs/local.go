package certs

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
)

const (
	authorityLife = 10 * 365 * 24 * time.Hour
	localLife     = 397 * 24 * time.Hour // browsers refuse longer ones
	renewBefore   = 30 * 24 * time.Hour
)

// private returns the only networks for which a local CA may issue certificates, so that trusting it is no risk elsewhere.
func private() (all []*net.IPNet) {
	for _, n := range []string{"127.0.0.0/8", "10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "169.254.0.0/16", "::1/128", "fc00::/7", "fe80::/10"} {
		_, network, _ := net.ParseCIDR(n) // never fails
		all = append(all, network)
	}
	return all
}

// LocalPair returns the files that Local creates in dir. LocalAuthority returns the CA certificate that clients must trust.
func LocalPair(dir string) Pair {
	return Pair{Cert: filepath.Join(dir, "tls.crt"), Key: filepath.Join(dir, "tls.key")}
}
func LocalAuthority(dir string) string { return filepath.Join(dir, "authority.crt") }

// Local creates a CA in dir if there is none. It then issues a certificate for a gateway that listens on host, unless the
// existing one fits and is valid for another 30 days. Name constraints limit the CA to localhost, names in .local and private
// addresses.
func Local(dir, host string) error {
	err := keyfile.Folder(dir)
	var names []string
	if err == nil {
		names, err = localNames(host)
	}
	if err == nil {
		err = makeLocal(dir, names)
	}
	if err != nil {
		return fmt.Errorf("certs: %w", err)
	}
	return nil
}

func makeLocal(dir string, names []string) error {
	authority, key, err := localAuthority(dir)
	if err != nil {
		return err
	}
	pair := LocalPair(dir)
	if old, err := readPair(pair); err == nil && time.Until(old.Leaf.NotAfter) > renewBefore && old.Leaf.CheckSignatureFrom(authority) == nil &&
		!slices.ContainsFunc(names, func(name string) bool { return old.Leaf.VerifyHostname(name) != nil }) {
		return nil
	}
	want := &x509.Certificate{
		Subject: pkix.Name{CommonName: "Teahouse on this machine"}, NotAfter: time.Now().Add(localLife),
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth},
	}
	for _, name := range names {
		if ip := net.ParseIP(name); ip != nil {
			want.IPAddresses = append(want.IPAddresses, ip)
		} else {
			want.DNSNames = append(want.DNSNames, name)
		}
	}
	cert, fresh, err := issue(want, authority, key)
	if err != nil {
		return err
	}
	if err := durable.Replace(pair.Key, fresh, 0o600); err != nil {
		return err
	}
	return durable.Replace(pair.Cert, cert, 0o644)
}

// localAuthority loads the CA in dir, or creates one.
func localAuthority(dir string) (*x509.Certificate, *ecdsa.PrivateKey, error) {
	files := Pair{Cert: LocalAuthority(dir), Key: filepath.Join(dir, "authority.key")}
	pair, err := readPair(files)
	if errors.Is(err, fs.ErrNotExist) {
		var cert, key []byte
		if cert, key, err = issue(&x509.Certificate{
			Subject:  pkix.Name{CommonName: "Teahouse authority of this machine only"},
			NotAfter: time.Now().Add(authorityLife), KeyUsage: x509.KeyUsageCertSign, IsCA: true, MaxPathLenZero: true,
			PermittedDNSDomainsCritical: true, PermittedDNSDomains: []string{"localhost", "local"}, PermittedIPRanges: private(),
		}, nil, nil); err != nil {
			return nil, nil, err
		}
		if err = durable.Replace(files.Key, key, 0o600); err == nil {
			err = durable.Replace(files.Cert, cert, 0o644)
		}
		if err == nil {
			pair, err = readPair(files)
		}
	}
	if err != nil {
		return nil, nil, err
	}
	key, ok := pair.PrivateKey.(*ecdsa.PrivateKey)
	if !ok {
		return nil, nil, fmt.Errorf("%s is not a key that Teahouse generated", files.Key)
	}
	return pair.Leaf, key, nil
}

// issue creates a certificate and its key, as PEM. Without a parent the certificate is self-signed.
func issue(want, parent *x509.Certificate, by *ecdsa.PrivateKey) (cert, key []byte, err error) {
	fresh, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	if parent == nil {
		parent, by = want, fresh
	}
	want.NotBefore = time.Now().Add(-time.Hour) // allow for clock skew
	want.BasicConstraintsValid = true
	der, err := x509.CreateCertificate(rand.Reader, want, parent, fresh.Public(), by)
	if err != nil {
		return nil, nil, err
	}
	secret, err := x509.MarshalPKCS8PrivateKey(fresh)
	if err != nil {
		return nil, nil, err
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret}), nil
}

// localNames returns the names and addresses by which clients may reach a gateway that listens on host.
func localNames(host string) ([]string, error) {
	names := []string{"localhost", "127.0.0.1", "::1"}
	if name, err := os.Hostname(); err == nil {
		name, _, _ = strings.Cut(strings.ToLower(name), ".")
		if name != "" && name != "localhost" && strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789-") == "" {
			names = append(names, name+".local")
		}
	}
	at, err := netip.ParseAddr(host)
	switch {
	case err != nil && host != "":
		return names, nil // a host name, which resolves to this machine
	case err != nil || at.IsUnspecified():
		all, err := net.InterfaceAddrs()
		if err != nil {
			return nil, err
		}
		for _, a := range all {
			if n, ok := a.(*net.IPNet); ok && isPrivate(n.IP) {
				names = append(names, n.IP.String())
			}
		}
	case !isPrivate(at.AsSlice()):
		return nil, fmt.Errorf("%s is a public address, which needs a publicly trusted certificate; give the gateway --tls-cert and --tls-key", host)
	default:
		names = append(names, at.WithZone("").String())
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

func isPrivate(ip net.IP) bool {
	return slices.ContainsFunc(private(), func(n *net.IPNet) bool { return n.Contains(ip) })
}
