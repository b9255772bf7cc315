// Package certs manages a gateway's TLS certificates for clients, and the session ticket keys with which clients resume
// without a full handshake.
//
//	keeper, err := certs.Load(certs.Config{Pairs: []certs.Pair{{Cert: "tls.crt", Key: "tls.key"}}})
//	go keeper.Follow(ctx, logger, nil) // reloads files that change
//	conn := tls.Server(conn, keeper.TLS())
//
// If new files cannot be used, or clients would reject their chain, the error appears in the log and in Status, and the old
// ones stay in use. Symbolic links are followed, because certbot and Kubernetes deliver files that way. A key file that they
// lead to must be closed to other users.
//
// With Config.ACME, certificates are obtained from a CA and renewed in time. The CA validates a domain through the client
// port; see Keeper.Reached and Keeper.Answer. A client that asks for any other name triggers no order.
//
// For a cluster on a developer's machine, Local creates a CA and a certificate. AddTicketKey creates session ticket keys.
//
// The certificates with which the cluster's processes authenticate each other are a separate matter; see package peer. Only
// gateway/edge and deploy may import this package.
package certs

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/wire"
)

const (
	maxFile    = 1 << 20 // bytes
	lookEvery  = 2 * time.Second
	checkEvery = time.Minute
	warnEvery  = 24 * time.Hour
)

// Pair names the PEM files of a certificate chain and of its private key.
type Pair struct{ Cert, Key string }

// Config names the files to load. It needs Pairs or ACME.Domains.
type Config struct {
	// Pairs hold one certificate each. A client gets the first that matches the requested name and that it supports, or else
	// the first of all.
	Pairs []Pair
	// Tickets is the file with session ticket keys; see AddTicketKey. Gateways with the same keys accept each other's tickets.
	// Default: keys private to this process.
	Tickets string
	// Clients is a PEM file with the CAs that verify client certificates. Required refuses clients without one. Default: no
	// client certificate is requested.
	Clients  string
	Required bool
	// ACME adds certificates for domains. Default: none.
	ACME ACME
}

// Keeper holds the current TLS configuration. Its methods may be called from any goroutine.
type Keeper struct {
	cfg  Config
	tls  *tls.Config
	now  atomic.Pointer[tls.Config]
	mu   sync.Mutex
	from []*source
	acme *orders // nil = no ACME domains are configured

	// guarded by mu
	pairs   []tls.Certificate
	made    []made // obtained by ACME
	tickets [][32]byte
	clients *x509.CertPool
	warned  time.Time // when the last expiry warning was logged
	flaws   []string  // why clients reject pairs in use
	checked time.Time // when flaws was last set
}

// source is a group of files that are loaded together.
type source struct {
	files []string
	read  func() error // loads the files, and changes nothing on an error
	seen  string       // stampOf(files) at the last check
	used  string       // stampOf(files) when they were last read
	fault string       // why the files cannot be used; "" = no error
}

// Load reads all files. With Config.ACME, the caller must run Follow once, which stops the renewal goroutine on return.
func Load(cfg Config) (*Keeper, error) {
	if len(cfg.Pairs) == 0 && len(cfg.ACME.Domains) == 0 {
		return nil, errors.New("certs: no certificate")
	}
	if cfg.Required && cfg.Clients == "" {
		return nil, errors.New("certs: requiring client certificates needs a CA file; set --tls-client-ca")
	}
	k := &Keeper{cfg: cfg, pairs: make([]tls.Certificate, len(cfg.Pairs))}
	for i, p := range cfg.Pairs {
		k.add(func() error {
			cert, err := readPair(p)
			if err != nil {
				return err
			}
			if err := checkRenewal(k.pairs[i], cert, time.Now()); err != nil {
				return fmt.Errorf("%s: %w", p.Cert, err)
			}
			k.pairs[i] = cert
			return nil
		}, p.Cert, p.Key)
	}
	if cfg.Tickets != "" {
		k.add(func() error {
			keys, err := readTickets(cfg.Tickets)
			if err == nil {
				k.tickets = keys
			}
			return err
		}, cfg.Tickets)
	}
	if cfg.Clients != "" {
		k.add(func() error {
			pool, err := readAuthorities(cfg.Clients)
			if err == nil {
				k.clients = pool
			}
			return err
		}, cfg.Clients)
	}
	for _, s := range k.from {
		s.seen = stampOf(s.files)
		s.used = s.seen
		if err := s.read(); err != nil {
			return nil, fmt.Errorf("certs: %w", err)
		}
	}
	if len(cfg.ACME.Domains) > 0 {
		var err error
		if k.acme, err = newOrders(cfg.ACME); err != nil {
			return nil, fmt.Errorf("certs: %w", err)
		}
		k.made = k.acme.all()
	}
	k.now.Store(k.build())
	k.tls = &tls.Config{GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		if k.acme != nil {
			if cfg := k.acme.challenge(hello); cfg != nil {
				return cfg, nil
			}
		}
		return k.now.Load(), nil
	}}
	return k, nil
}

// Reached sets the address on which clients connect. It returns an error if a CA could not validate a domain there.
func (k *Keeper) Reached(at net.Addr) error {
	if k.acme == nil {
		return nil
	}
	if err := k.acme.reached(at); err != nil {
		return fmt.Errorf("certs: %w", err)
	}
	return nil
}

// Order obtains the missing ACME certificates and renews them until ctx ends. The gateway must already accept connections.
func (k *Keeper) Order(ctx context.Context) {
	if k.acme != nil {
		k.acme.run(ctx)
	}
}

// Answer returns the response to a CA's HTTP-01 challenge, or nil for any other request.
func (k *Keeper) Answer(r *http.Request) []byte {
	if k == nil || k.acme == nil {
		return nil
	}
	return k.acme.answer(r)
}

func (k *Keeper) add(read func() error, files ...string) {
	k.from = append(k.from, &source{files: files, read: read})
}

// TLS returns the configuration for tls.Server. Each handshake uses the certificates and keys that are current at that time.
func (k *Keeper) TLS() *tls.Config { return k.tls }

// build returns a new configuration, because one that is in use must not be modified.
func (k *Keeper) build() *tls.Config {
	cfg := &tls.Config{
		MinVersion:   tls.VersionTLS12,
		NextProtos:   []string{wire.ALPN, "http/1.1"},
		Certificates: append([]tls.Certificate(nil), k.pairs...),
		ClientCAs:    k.clients,
	}
	for _, m := range k.made {
		cfg.Certificates = append(cfg.Certificates, m.cert)
	}
	if k.clients != nil {
		cfg.ClientAuth = tls.VerifyClientCertIfGiven
	}
	if k.cfg.Required {
		cfg.ClientAuth = tls.RequireAndVerifyClientCert
	}
	if len(k.tickets) > 0 { // without keys, crypto/tls uses those of k.tls and rotates them itself
		cfg.SetSessionTicketKeys(k.tickets)
	}
	return cfg
}

// Follow reloads changed files until ctx ends: within a few seconds, or at once when it receives from now, which may be nil.
func (k *Keeper) Follow(ctx context.Context, log *slog.Logger, now <-chan struct{}) {
	tick := time.NewTicker(lookEvery)
	defer tick.Stop()
	if k.acme != nil {
		defer k.acme.cache.Stop()
	}
	for {
		k.look(log, time.Now())
		select {
		case <-tick.C:
		case <-now:
			if k.acme != nil {
				k.acme.lookNow()
			}
			k.look(log, time.Now()) // a reload needs two checks that see the same files; the loop makes the second at once
		case <-ctx.Done():
			return
		}
	}
}

func (k *Keeper) look(log *slog.Logger, now time.Time) {
	k.mu.Lock()
	defer k.mu.Unlock()
	changed := false
	for _, s := range k.from {
		stamp := stampOf(s.files)
		settled := stamp == s.seen // files may be replaced one by one, so wait until two checks see the same stamp
		s.seen = stamp
		if !settled || stamp == s.used && s.fault == "" {
			continue
		}
		s.used = stamp
		had := s.fault
		if err := s.read(); err != nil {
			if s.fault = err.Error(); s.fault != had {
				log.Error("cannot load the new TLS files; keeping the previous ones", "files", s.files, "error", err)
			}
			continue
		}
		s.fault, changed = "", true
		log.Info("TLS files reloaded", "files", s.files)
	}
	if k.acme != nil {
		if all := k.acme.all(); !sameMade(all, k.made) {
			was := k.made
			k.made, changed = all, true
			for _, m := range all {
				if slices.ContainsFunc(was, func(w made) bool { return sameMade([]made{w}, []made{m}) }) {
					continue
				}
				k.acme.mended(m.cert.Leaf.DNSNames...)
				log.Info("certificate loaded", "names", m.cert.Leaf.DNSNames, "until", m.cert.Leaf.NotAfter)
			}
		}
	}
	if changed {
		k.now.Store(k.build())
	}
	if changed || now.Sub(k.checked) >= checkEvery {
		k.checkPairs(log, now)
	}
	for _, c := range k.inForce() {
		leaf := c.cert.Leaf
		if leaf.NotAfter.Sub(now) < leaf.NotAfter.Sub(leaf.NotBefore)/10 && now.Sub(k.warned) >= warnEvery {
			k.warned = now
			log.Warn("TLS certificate expires soon; renew it before clients reject it", "file", c.file, "until", leaf.NotAfter)
		}
	}
}

// checkPairs sets flaws. A pair has one if no better one was ever loaded, or if an intermediate has expired. The caller holds mu.
func (k *Keeper) checkPairs(log *slog.Logger, now time.Time) {
	known := k.flaws
	k.flaws, k.checked = nil, now
	for i, c := range k.pairs {
		if err := flaw(c, now); err != nil {
			k.flaws = append(k.flaws, fmt.Sprintf("clients reject %s: %v", k.cfg.Pairs[i].Cert, err))
		}
	}
	if len(k.flaws) > len(known) {
		log.Error("clients reject a TLS certificate in use; replace its file", "error", strings.Join(k.flaws, "; "))
	}
}

// inForce returns all certificates in use. The caller holds mu.
func (k *Keeper) inForce() (all []made) {
	for i, c := range k.pairs {
		all = append(all, made{k.cfg.Pairs[i].Cert, c})
	}
	return append(all, k.made...)
}

// Status describes the certificates for operators.
type Status struct {
	Certificates []Certificate `json:"certificates"`
	TicketKeys   int           `json:"ticket_keys"`       // 0 = the keys are private to this process
	Faults       []string      `json:"faults"`            // why new files were rejected, clients reject a chain, or domains have no new certificate
	Missing      []string      `json:"missing,omitempty"` // the domains without any certificate
}

// Certificate describes a certificate in use.
type Certificate struct {
	File  string    `json:"file"`
	Names []string  `json:"names"`
	Until time.Time `json:"until"`
}

// Status returns the certificates in use and the current errors. It may be called at any time.
func (k *Keeper) Status() Status {
	k.mu.Lock()
	defer k.mu.Unlock()
	s := Status{TicketKeys: len(k.tickets), Faults: []string{}}
	for _, c := range k.inForce() {
		leaf := c.cert.Leaf
		names := append([]string{}, leaf.DNSNames...)
		for _, ip := range leaf.IPAddresses {
			names = append(names, ip.String())
		}
		s.Certificates = append(s.Certificates, Certificate{File: c.file, Names: names, Until: leaf.NotAfter})
	}
	if k.acme != nil {
		s.Faults = append(s.Faults, k.acme.troubles()...)
		s.Missing = slices.DeleteFunc(k.Domains(), func(domain string) bool {
			return slices.ContainsFunc(k.inForce(), func(m made) bool { return m.cert.Leaf.VerifyHostname(domain) == nil })
		})
	}
	s.Faults = append(s.Faults, k.flaws...)
	for _, from := range k.from {
		if from.fault != "" {
			s.Faults = append(s.Faults, from.fault)
		}
	}
	return s
}

// Domains returns the ACME domains, in order. It may be called on a nil Keeper.
func (k *Keeper) Domains() []string {
	if k == nil || k.acme == nil {
		return nil
	}
	return slices.Sorted(slices.Values(k.acme.cfg.Domains))
}

// AuthorityFiles returns the files with CA certificates, by flag; "" = none. It may be called on a nil Keeper.
func (k *Keeper) AuthorityFiles() map[string]string {
	if k == nil {
		return nil
	}
	return map[string]string{"tls-client-ca": k.cfg.Clients, "acme-ca": k.cfg.ACME.Authorities}
}

func readPair(p Pair) (c tls.Certificate, err error) {
	cert, err := read(p.Cert, keyfile.ReadPublicPEM)
	if err != nil {
		return c, err
	}
	key, err := read(p.Key, keyfile.ReadPrivatePEM)
	if err != nil {
		return c, err
	}
	if bytes.Contains(key, []byte("ENCRYPTED")) {
		return c, fmt.Errorf("%s is encrypted; decrypt it first, for example with: openssl pkey -in KEY -out PLAIN", p.Key)
	}
	if c, err = tls.X509KeyPair(cert, key); err != nil {
		return c, fmt.Errorf("%s and %s: %w", p.Cert, p.Key, err)
	}
	return c, nil
}

func readAuthorities(file string) (*x509.CertPool, error) {
	text, err := read(file, keyfile.ReadPublicPEM)
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s has no certificate in PEM format", file)
	}
	return pool, nil
}

// read resolves symbolic links, and reads the file with open.
func read(file string, open func(string, int64) ([]byte, error)) ([]byte, error) {
	file, err := filepath.EvalSymlinks(file)
	if err != nil {
		return nil, err
	}
	return open(file, maxFile)
}

// stampOf returns a string that changes when a file's modification time, size or permissions change.
func stampOf(files []string) (stamp string) {
	for _, file := range files {
		info, err := os.Stat(file)
		if err != nil {
			stamp += "-;"
			continue
		}
		stamp += fmt.Sprintf("%d %d %v;", info.ModTime().UnixNano(), info.Size(), info.Mode())
	}
	return stamp
}
