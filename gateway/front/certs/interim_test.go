package certs

import (
	"crypto/tls"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/caddyserver/certmagic"
)

func TestCertificateOutlastsAChangeOfTheCA(t *testing.T) {
	const domain = "play.localhost" // the local CA may sign no public name
	dir, pair := makePair(t, domain)
	cfg := Config{ACME: ACME{Domains: []string{domain, "new.example.org"}, Folder: filepath.Join(t.TempDir(), "acme"), Directory: "https://127.0.0.1:1/new"}}
	start := func() *Keeper {
		k := load(t, cfg)
		k.acme.cache.Stop()
		return k
	}
	k := start()
	if missing := k.Status().Missing; len(missing) != 2 {
		t.Errorf("without certificates, %v are missing", missing)
	}
	for key, file := range map[string]string{certmagic.StorageKeys.SiteCert("earlier", domain): pair.Cert, certmagic.StorageKeys.SitePrivateKey("earlier", domain): pair.Key} {
		text, err := os.ReadFile(file)
		if err == nil {
			err = k.acme.storage.Store(t.Context(), key, text)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	k = start()
	if _, err := shake(t, k, &tls.Config{ServerName: domain, RootCAs: roots(t, dir)}); err != nil || !slices.Equal(k.Status().Missing, []string{"new.example.org"}) {
		t.Errorf("%v, %+v", err, k.Status())
	}
	if len(k.acme.cache.AllMatchingCertificates(domain)) > 0 {
		t.Error("the new CA would get no order")
	}
	if _, found := k.acme.storage.interim(domain, k.Status().Certificates[0].Until.Add(time.Second)); found {
		t.Error("an expired certificate is served")
	}
}
