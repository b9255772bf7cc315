package health

import (
	"crypto/x509"
	"encoding/pem"
	"maps"
	"os"
	"slices"
	"time"

	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/peer"
)

const (
	// How long before its end a certificate is a problem, as in the alerts.
	renewWithin, renewPublicWithin = 30 * 24 * time.Hour, 7 * 24 * time.Hour

	// The uses of the certificates in --certs.
	useCluster, useClusterCA = "cluster", "cluster CA"
	// useIssued replaces useCluster for a short-lived certificate from the cluster's issuer. It is a problem only if its renewal is overdue.
	useIssued = "self-renewing cluster"
)

// Certificate is a certificate that a process uses.
type Certificate struct {
	Use    string    `json:"use" metric:"label=use"` // unique within the process
	Public bool      `json:"public" metric:"label=public"`
	Until  time.Time `json:"until" help:"When a certificate that the process uses expires, in Unix seconds. A public one is shown to clients."`
}

// ClusterCertificates returns the certificate of a process and that of its CA, or none if the process runs without.
func ClusterCertificates(s peer.CertificateStatus) []Certificate {
	if s.Until.IsZero() {
		return nil
	}
	use := useCluster
	if s.Issued {
		use = useIssued
	}
	return []Certificate{{Use: use, Until: s.Until}, {Use: useClusterCA, Until: s.IssuersUntil}}
}

// readCertificates returns the end of each PEM file, by use. It adds those that the Consul client takes from the environment. The part
// that needs a file reports it if that cannot be read.
func readCertificates(files map[string]string) (all []Certificate) {
	paths := map[string]string{"CONSUL_CACERT": os.Getenv("CONSUL_CACERT"), "CONSUL_CLIENT_CERT": os.Getenv("CONSUL_CLIENT_CERT")}
	maps.Copy(paths, files)
	for _, use := range slices.Sorted(maps.Keys(paths)) {
		if paths[use] == "" {
			continue
		}
		text, _ := textfile.ReadPEM(paths[use])
		if until := endOf(text); !until.IsZero() {
			all = append(all, Certificate{Use: use, Until: until})
		}
	}
	return all
}

// endOf returns when a file becomes useless: a chain with its first certificate to expire, and a bundle of CAs with its last.
func endOf(text []byte) (until time.Time) {
	var ends []time.Time
	isChain := false
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if c, err := x509.ParseCertificate(block.Bytes); err == nil {
			ends, isChain = append(ends, c.NotAfter), isChain || !c.IsCA
		}
	}
	switch {
	case len(ends) == 0:
		return time.Time{}
	case isChain:
		return slices.MinFunc(ends, time.Time.Compare)
	}
	return slices.MaxFunc(ends, time.Time.Compare)
}

func (c *Conditions) addCertificate(cert Certificate, now time.Time) {
	expired, ending, within := CertificateExpired, CertificateEnds, renewWithin
	what := "its " + cert.Use + " certificate"
	if cert.Use == useIssued {
		within = peer.IssuedLife / 3
	}
	if cert.Public {
		expired, ending, within = PublicCertificateExpired, PublicCertificateExpiring, renewPublicWithin
		what = "its public certificate " + cert.Use
	}
	switch left := cert.Until.Sub(now); {
	case left <= 0:
		c.Add(expired, cert.Use, "%s expired at %s", what, moment(cert.Until))
	case left < within:
		c.Add(ending, cert.Use, "%s expires at %s", what, moment(cert.Until))
	}
}
