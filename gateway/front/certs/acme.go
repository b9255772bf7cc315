package certs

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"maps"
	"net"
	"net/mail"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/caddyserver/certmagic"
	"go.uber.org/zap"
	"golang.org/x/net/idna"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/retry"
)

// The ACME challenge types. The CA validates a domain by TLS on port 443, or by HTTP on port 80.
const (
	ByTLS  = "tls-alpn-01"
	ByHTTP = "http-01"
)

const (
	maxDomains = 100
	orderAgain = time.Minute // delay after an error that certmagic does not retry itself
	acmeALPN   = "acme-tls/1"
)

// ACME configures the domains whose certificates are obtained from a CA (RFC 8555) and renewed while the gateway runs.
// Domains and Folder are required.
type ACME struct {
	Domains []string
	// Folder is the directory for certificates, keys and the account. Gateways that share it use the same certificates, and
	// only one of them orders.
	Folder string
	// Email is the account's contact address. Default: none.
	Email string
	// Directory is the CA's directory URL. Default: that of Let's Encrypt.
	Directory string
	// Authorities is a file with the root certificates that verify the CA's own TLS certificate. Default: the system's.
	Authorities string
	// Challenges are ByTLS, ByHTTP, or both. Default: ByTLS if the gateway listens on port 443, ByHTTP on port 80.
	Challenges []string
	// Every is the interval at which certificates are checked for renewal. Default: 10 minutes.
	Every time.Duration
	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
}

// orders obtains and renews certificates by ACME.
type orders struct {
	cfg     ACME
	storage *storage
	cache   *certmagic.Cache
	magic   *certmagic.Config
	issuer  *certmagic.ACMEIssuer
	// answers responds to challenge requests. It does not log, because any client can send one.
	answers *certmagic.Config
	quiet   *certmagic.ACMEIssuer // answers HTTP-01 challenges without logging

	interim map[string]made // by domain: a certificate of another CA, for as long as this one has issued none; immutable

	now chan struct{} // signals run to check for due renewals; see lookNow

	mu     sync.Mutex
	faults map[string]string // the last error of each domain
}

func newOrders(cfg ACME) (*orders, error) {
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if len(cfg.Domains) > maxDomains {
		return nil, fmt.Errorf("%d domains are given, and the limit is %d", len(cfg.Domains), maxDomains)
	}
	o := &orders{cfg: cfg, now: make(chan struct{}, 1), faults: make(map[string]string), interim: make(map[string]made)}
	o.cfg.Domains = nil
	for _, text := range cfg.Domains {
		name, err := domainOf(text)
		if err != nil {
			return nil, err
		}
		if !slices.Contains(o.cfg.Domains, name) {
			o.cfg.Domains = append(o.cfg.Domains, name)
		}
	}
	for _, c := range cfg.Challenges {
		if c != ByTLS && c != ByHTTP {
			return nil, fmt.Errorf("unknown ACME challenge %q; use %s or %s", c, ByTLS, ByHTTP)
		}
	}
	if at, err := url.Parse(cfg.Directory); cfg.Directory != "" && (err != nil || at.Scheme != "https" || at.Host == "") {
		return nil, fmt.Errorf("the ACME directory %q must be an https:// URL", cfg.Directory)
	}
	if to, err := mail.ParseAddress(cfg.Email); cfg.Email != "" && (err != nil || to.Address != cfg.Email) {
		return nil, fmt.Errorf("%q is not an email address", cfg.Email)
	}
	issuer := certmagic.ACMEIssuer{CA: cfg.Directory, Email: cfg.Email, Agreed: true, Logger: zap.New(errorsOnly{log: cfg.Logger})}
	if cfg.Authorities != "" {
		pool, err := readAuthorities(cfg.Authorities)
		if err != nil {
			return nil, err
		}
		issuer.TrustedRoots = pool
	}
	if err := keyfile.Folder(cfg.Folder); err != nil {
		return nil, err
	}
	o.cache = certmagic.NewCache(certmagic.CacheOptions{
		GetConfigForCert:   func(certmagic.Certificate) (*certmagic.Config, error) { return o.magic, nil },
		RenewCheckInterval: cfg.Every, Logger: issuer.Logger,
	})
	o.storage = &storage{FileStorage: &certmagic.FileStorage{Path: cfg.Folder}}
	o.storage.sweep()
	template := certmagic.Config{
		Storage: o.storage, OCSP: certmagic.OCSPConfig{DisableStapling: true}, // Let's Encrypt has discontinued OCSP
		OnEvent: o.happened, Logger: issuer.Logger,
	}
	o.magic = certmagic.New(o.cache, template)
	o.issuer = certmagic.NewACMEIssuer(o.magic, issuer)
	o.magic.Issuers = []certmagic.Issuer{o.issuer}
	template.Logger, template.OnEvent, template.Issuers = zap.NewNop(), nil, o.magic.Issuers
	o.answers = certmagic.New(o.cache, template)
	o.quiet = certmagic.NewACMEIssuer(o.answers, certmagic.ACMEIssuer{CA: cfg.Directory, Logger: zap.NewNop()})
	for _, name := range o.cfg.Domains {
		if _, err := o.magic.CacheManagedCertificate(context.Background(), name); err != nil && !errors.Is(err, fs.ErrNotExist) {
			o.failed(name, err)
		}
		if m, found := o.storage.interim(name, time.Now()); found {
			o.interim[name] = m
		}
	}
	return o, nil
}

// domainOf returns a domain in the ASCII form that certificates use, or an error if text is not a single domain name.
func domainOf(text string) (string, error) {
	name, err := idna.Lookup.ToASCII(text)
	switch _, noIP := netip.ParseAddr(text); {
	case strings.Contains(text, "*"):
		return "", fmt.Errorf("%q is not a single domain; list each name separately", text)
	case err != nil || noIP == nil || !strings.Contains(name, ".") || strings.HasSuffix(name, ".") || len(name) > 253 || strings.ContainsAny(name, ":/@"):
		return "", fmt.Errorf("%q is not a domain name such as play.example.org", text)
	}
	return name, nil
}

// reached selects the challenge types for the gateway's listen address. Call it before any order.
func (o *orders) reached(at net.Addr) error {
	tcp, ok := at.(*net.TCPAddr)
	if !ok {
		return fmt.Errorf("%s is not a TCP address; ACME validation needs TCP port 443 or 80", at)
	}
	challenges := o.cfg.Challenges
	if len(challenges) == 0 {
		switch tcp.Port {
		case 443:
			challenges = []string{ByTLS}
		case 80:
			challenges = []string{ByHTTP}
		default:
			return fmt.Errorf("to validate %s, the ACME server asks at its port 443 or 80, and this gateway listens on port %d: listen on 443, or, if one of them is forwarded to this gateway, "+
				"pass --acme-challenge %s (443) or %s (80)", o.cfg.Domains[0], tcp.Port, ByTLS, ByHTTP)
		}
	}
	o.issuer.DisableTLSALPNChallenge = !slices.Contains(challenges, ByTLS)
	o.issuer.DisableHTTPChallenge = !slices.Contains(challenges, ByHTTP)
	// certmagic tries to listen on the challenge port. Pointed at the gateway's own port, it finds that in use and continues.
	if !tcp.IP.IsUnspecified() {
		o.issuer.ListenHost = tcp.IP.String()
	}
	o.issuer.AltTLSALPNPort, o.issuer.AltHTTPPort = tcp.Port, tcp.Port
	return nil
}

// run orders the missing certificates and renews the others until ctx ends.
func (o *orders) run(ctx context.Context) {
	var ordering sync.WaitGroup
	defer ordering.Wait()
	for _, name := range o.cfg.Domains {
		if len(o.cache.AllMatchingCertificates(name)) == 0 {
			ordering.Go(func() { o.order(ctx, name) })
		}
	}
	for ctx.Err() == nil { // check at startup and on request; certmagic's cache makes the periodic checks itself
		if err := o.cache.RenewManagedCertificates(ctx); err != nil {
			o.cfg.Logger.Error("certificate renewal failed", "err", err)
		}
		select {
		case <-o.now:
		case <-ctx.Done():
		}
	}
}

// lookNow makes run check for due renewals at once.
func (o *orders) lookNow() {
	select {
	case o.now <- struct{}{}:
	default: // a check is already pending
	}
}

func (o *orders) order(ctx context.Context, name string) {
	removed := false
	for {
		o.cfg.Logger.Info("requesting a certificate", "domain", name, "authority", o.issuer.CA)
		err := o.magic.ObtainCertAsync(ctx, name) // does nothing if it is stored; otherwise retries with backoff
		if err == nil {
			_, err = o.magic.CacheManagedCertificate(ctx, name)
		}
		if err == nil {
			o.mended(name)
		}
		if err == nil || ctx.Err() != nil {
			return
		}
		if found := new(fs.PathError); !removed && o.kept(ctx, name) && !errors.As(err, &found) {
			// The stored files are corrupt, as after a power failure or a full disk, and would prevent any new order. Remove
			// them only once, because CAs limit the rate of orders.
			removed = true
			o.cfg.Logger.Error("removing an invalid stored certificate", "domain", name, "err", err)
			if o.magic.Storage.Delete(ctx, certmagic.StorageKeys.CertsSitePrefix(o.issuer.IssuerKey(), name)) == nil {
				continue
			}
		}
		o.failed(name, err)
		o.cfg.Logger.Error("no certificate for a domain", "domain", name, "err", err)
		if !retry.Sleep(ctx, orderAgain) {
			return
		}
	}
}

// kept reports whether a certificate file is stored for the domain.
func (o *orders) kept(ctx context.Context, name string) bool {
	return o.magic.Storage.Exists(ctx, certmagic.StorageKeys.SiteCert(o.issuer.IssuerKey(), name))
}

// happened receives certmagic's events, and records the outcome of orders.
func (o *orders) happened(_ context.Context, event string, data map[string]any) error {
	name, _ := data["identifier"].(string)
	switch event {
	case "cert_failed":
		err, _ := data["error"].(error)
		o.failed(name, err)
	case "cert_obtained":
		o.mended(name)
	}
	return nil
}

// mended clears the errors of domains that have a new certificate, which another gateway may have obtained.
func (o *orders) mended(names ...string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for _, name := range names {
		delete(o.faults, name)
	}
}

func (o *orders) failed(name string, err error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.faults[name] = fmt.Sprintf("%s: %v", name, err)
}

// troubles returns the last error of each domain whose certificate could not be obtained.
func (o *orders) troubles() []string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return slices.Sorted(maps.Values(o.faults))
}

// made is a certificate in use, with the path of its file.
type made struct {
	file string
	cert tls.Certificate
}

// all returns the latest certificate of each domain that has one.
func (o *orders) all() (all []made) {
	for _, name := range o.cfg.Domains {
		var best *certmagic.Certificate
		for _, c := range o.cache.AllMatchingCertificates(name) {
			if best == nil || c.Leaf.NotAfter.After(best.Leaf.NotAfter) {
				best = &c
			}
		}
		if best != nil {
			file := o.storage.Filename(certmagic.StorageKeys.SiteCert(o.issuer.IssuerKey(), name))
			all = append(all, made{file, best.Certificate})
		} else if m, found := o.interim[name]; found {
			all = append(all, m)
		}
	}
	return all
}

func sameMade(a, b []made) bool {
	return slices.EqualFunc(a, b, func(a, b made) bool { return bytes.Equal(a.cert.Certificate[0], b.cert.Certificate[0]) })
}
