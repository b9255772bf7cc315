package certs

import (
	"io/fs"
	"os"
	"path"
	"strings"
	"time"

	"github.com/caddyserver/certmagic"
)

// interim returns the stored certificate for a domain that lasts longest, from any CA. After a change of ACME.Directory it serves
// until the new CA has issued one.
func (s *storage) interim(domain string, now time.Time) (best made, found bool) {
	const anyIssuer = "issuer"
	pattern := strings.Replace(certmagic.StorageKeys.SiteCert(anyIssuer, domain), anyIssuer, "*", 1)
	keys, _ := fs.Glob(os.DirFS(s.Path), pattern) // a domain has no special characters
	for _, key := range keys {
		file := s.Filename(key)
		cert, err := readPair(Pair{Cert: file, Key: strings.TrimSuffix(file, path.Ext(key)) + ".key"})
		if err == nil && cert.Leaf.NotAfter.After(now) {
			best, found, now = made{file, cert}, true, cert.Leaf.NotAfter
		}
	}
	return best, found
}
