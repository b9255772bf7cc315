// Package certs keeps what clients know a gateway by: its certificates, and the keys of the tickets with which
// they come back without a whole handshake.
//
//	keeper, err := certs.Load(certs.Config{Pairs: []certs.Pair{{Cert: "tls.crt", Key: "tls.key"}}})
//	go keeper.Follow(ctx, logger, nil)                // files that change are read again
//	conn := tls.Server(conn, keeper.TLS())
//
// New files that cannot be used are reported, in the log and by Status, and the old ones stay in force. Links are
// followed, because certbot and Kubernetes deliver files that way; what they lead to must be closed to others.
//
// With Config.ACME an authority makes certificates for domains, and new ones in time. It asks at the clients' own port whether a
// domain leads here, see Keeper.Reached and Keeper.Answer. Strangers who ask for other names cause nothing.
//
// For a cluster on one's own machine, Local makes an authority and a certificate; AddTicketKey makes keys.
//
// It has nothing to do with the certificates by which processes of a cluster know each other, see package peer. Only
// gateway/edge and deploy may import it.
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
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/keyfile"
	"teahouse/pkg/wire"
)

const (
	maxFile   = 1 << 20 // bytes
	lookEvery = 2 * time.Second
	warnEvery = 24 * time.Hour
)

// Pair are the files of a certificate with its chain and of its key, both PEM.
type Pair struct{ Cert, Key string }

// Config names files. Pairs or domains in ACME are required.
type Config struct {
	// Pairs have one certificate each. A client gets the first one that is good for the name that he asks for and that he
	// can check, else the first one of all.
	Pairs []Pair
	// Tickets has the keys of session tickets, see AddTicketKey. Gateways with the same keys take each other's
	// tickets. Default: keys of this process's own.
	Tickets string
	// Clients has the authorities, as PEM, of clients who have certificates; Required refuses others. Default: nobody
	// is asked.
	Clients  string
	Required bool
	// ACME adds certificates for domains. Default: none.
	ACME ACME
}

// Keeper has what the files say. Its methods may be called from any goroutine.
type Keeper struct {
	cfg  Config
	tls  *tls.Config
	now  atomic.Pointer[tls.Config]
	mu   sync.Mutex
	from []*source
	acme *orders // nil = none

	// guarded by mu
	pairs   []tls.Certificate
	made    []made // by acme
	tickets [][32]byte
	clients *x509.CertPool
	warned  time.Time // when the log was told last that a certificate ends soon
}

// source is something that is read from files.
type source struct {
	files []string
	read  func() error // takes it in if it is good
	seen  string       // what the files looked like at the last look
	used  string       // the same when they were read
	fault string       // why they cannot be used
}

// Load reads all files. With Config.ACME, Follow has to run once.
func Load(cfg Config) (*Keeper, error) {
	if len(cfg.Pairs) == 0 && len(cfg.ACME.Domains) == 0 {
		return nil, errors.New("certs: no certificate")
	}
	if cfg.Required && cfg.Clients == "" {
		return nil, errors.New("certs: requiring client certificates needs a CA file; set --tls-client-ca")
	}
	k := &Keeper{cfg: cfg, pairs: make([]tls.Certificate, len(cfg.Pairs))}
	for i, p := range cfg.Pairs {
		k.add(func() (err error) {
			cert, err := readPair(p)
			if err == nil {
				k.pairs[i] = cert
			}
			return err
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

// Reached says at which address clients come in. The error says why no authority could check a domain there.
func (k *Keeper) Reached(at net.Addr) error {
	if k.acme == nil {
		return nil
	}
	if err := k.acme.reached(at); err != nil {
		return fmt.Errorf("certs: %w", err)
	}
	return nil
}

// Order orders certificates that are missing, until ctx ends. Clients must be let in by then.
func (k *Keeper) Order(ctx context.Context) {
	if k.acme != nil {
		k.acme.run(ctx)
	}
}

// Answer is what an authority wants to read that asks over HTTP in the clear; nil = the request is of somebody else.
func (k *Keeper) Answer(r *http.Request) []byte {
	if k == nil || k.acme == nil {
		return nil
	}
	return k.acme.answer(r)
}

func (k *Keeper) add(read func() error, files ...string) {
	k.from = append(k.from, &source{files: files, read: read})
}

// TLS is for tls.Server. Each handshake has what is in force then.
func (k *Keeper) TLS() *tls.Config { return k.tls }

// build is never changed once it is in use.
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
	if len(k.tickets) > 0 { // else those of k.tls, which changes them by itself
		cfg.SetSessionTicketKeys(k.tickets)
	}
	return cfg
}

// Follow reads files again that have changed, until ctx ends: after some seconds, or at once when a value comes from now, which may be nil.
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
			k.look(log, time.Now()) // whoever asks has finished writing, so two looks will do at once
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
		settled := stamp == s.seen // they may be replaced one after the other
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
	for _, c := range k.inForce() {
		leaf := c.cert.Leaf
		if leaf.NotAfter.Sub(now) < leaf.NotAfter.Sub(leaf.NotBefore)/10 && now.Sub(k.warned) >= warnEvery {
			k.warned = now
			log.Warn("TLS certificate expires soon; renew it before clients reject it", "file", c.file, "until", leaf.NotAfter)
		}
	}
}

// inForce are all certificates. The caller holds mu.
func (k *Keeper) inForce() (all []made) {
	for i, c := range k.pairs {
		all = append(all, made{k.cfg.Pairs[i].Cert, c})
	}
	return append(all, k.made...)
}

// Status is what an operator should know.
type Status struct {
	Certificates []Certificate `json:"certificates"`
	TicketKeys   int           `json:"ticket_keys"` // 0 = this process has its own
	Faults       []string      `json:"faults"`      // why new files are not in force, or domains have no new certificate
}

// Certificate is one that is in force.
type Certificate struct {
	File  string    `json:"file"`
	Names []string  `json:"names"`
	Until time.Time `json:"until"`
}

// Status may be called at any time.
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
	}
	for _, from := range k.from {
		if from.fault != "" {
			s.Faults = append(s.Faults, from.fault)
		}
	}
	return s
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

// read follows links to a file that the given function opens.
func read(file string, open func(string, int64) ([]byte, error)) ([]byte, error) {
	file, err := filepath.EvalSymlinks(file)
	if err != nil {
		return nil, err
	}
	return open(file, maxFile)
}

// stampOf changes when a file is replaced, written, or closed to others.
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
