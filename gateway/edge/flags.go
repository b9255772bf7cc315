package edge

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/netip"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"teahouse/gateway/certs"
	"teahouse/gateway/handover"
	"teahouse/gateway/limit"
	"teahouse/pkg/link"
	"teahouse/pkg/peer"
	"teahouse/pkg/token"
	"teahouse/registry/connect"
)

// Flags are a gateway's command line.
type Flags struct {
	cfg               Config
	registry          connect.Config
	certs, publicFile string
	insecure          bool
	drain             time.Duration
	flushWindow       time.Duration
	tls               certs.Config
	tlsCerts, tlsKeys []string
	adminCert         string
	adjusted          chan Bounds // of Adjust; the newest waits to be read
}

// Add adds the flags to f.
func (f *Flags) Add(fs *pflag.FlagSet) {
	f.adjusted = make(chan Bounds, 1)
	f.cfg.Adjusted = f.adjusted
	fs.StringVar(&f.certs, "certs", "", "`FOLDER` with the certificate that says which gateway of which cluster this is: tls.crt, tls.key, ca.crt (required)")
	fs.BoolVar(&f.insecure, "insecure-peers", false, "talk to the nodes in clear text, as they must do too; for measurements on one machine")
	fs.StringVar(&f.cfg.Listen, "listen", "127.0.0.1:7700", "`HOST:PORT` to listen on for clients")
	fs.BoolVar(&f.cfg.ReusePort, "reuseport", false, "share the address with other gateways of this machine")
	fs.StringVar(&f.cfg.Engine, "engine", "", "`KIND` of engine that drives the clients' connections: epoll (Linux) or std, which costs a goroutine for each (default epoll where there is one)")
	f.cfg.Status.AddFlags(fs)
	f.cfg.Traces.AddFlags(fs)
	f.cfg.Traces.AddShare(fs)
	fs.StringVar(&f.cfg.Admin.Listen, "admin", "", "`HOST:PORT` to listen on for operators, see teahouse-node admin --help (default: nowhere)")
	fs.StringVar(&f.adminCert, "admin-cert", "", "`FOLDER` with an operator's certificate, by which the cluster does what they ask for; used for nothing else")
	fs.StringVar(&f.cfg.Admin.TokenFile, "admin-token-file", "", "`FILE` with the operators' tokens, mode 0600, each in a line and perhaps behind its owner's name; needed beyond this machine")
	fs.StringArrayVar(&f.cfg.Admin.Names, "admin-name", nil, "`HOST` under which operators may ask, beside localhost and addresses; may be repeated")
	f.registry.AddFlags(fs)
	fs.StringVar(&f.registry.Known, "known-nodes", "", "`FILE` that keeps the nodes' last addresses, for a start while the registry is away (default: known-nodes.json in --certs, if that can be written to)")
	fs.StringVar(&f.publicFile, "token-public-file", "", "`FILE` with the public keys that session tokens are checked with, any of which will do; read again when it changes (required)")
	fs.DurationVar(&f.flushWindow, "flush-window", link.DefaultFlushWindow, "`TIME` that a small write to a busy link waits for more, which saves processor time; 0 = never")
	fs.DurationVar(&f.drain, "drain", 10*time.Second, "when asked to end: `TIME` to serve the clients until they have gone to other gateways; 0 = send them away at once")
	fs.DurationVar(&f.cfg.DrainDelay, "drain-delay", 0, "when asked to end: `TIME` before that in which new clients are still taken, though /readyz says that it is leaving; for load balancers")
	fs.StringArrayVar(&f.cfg.Origins, "origin", nil, "`URL` such as https://play.example whose pages may play through this gateway, beside its own; may be repeated")
	f.addTLS(fs)
	f.addLimits(fs)
}

// addTLS adds what may stand before a client's own bytes.
func (f *Flags) addTLS(fs *pflag.FlagSet) {
	fs.StringArrayVar(&f.tlsCerts, "tls-cert", nil, "`FILE` with a certificate for clients over TLS, and its chain; one with a --tls-key for each name that they may ask for; read again when it changes")
	fs.StringArrayVar(&f.tlsKeys, "tls-key", nil, "`FILE` with the key of a --tls-cert, in the same order, mode 0600")
	acme := &f.tls.ACME
	fs.StringArrayVar(&acme.Domains, "domain", nil, "`NAME` that leads to this gateway, such as play.example.org: an authority (Let's Encrypt, whose terms you accept) makes its certificate, and renews it; may be repeated")
	fs.StringVar(&acme.Email, "acme-email", "", "`ADDRESS` that the authority may write to")
	fs.StringVar(&acme.Directory, "acme-directory", "", "`URL` of another authority that speaks ACME")
	fs.StringVar(&acme.Authorities, "acme-ca", "", "`FILE` with the authorities of that URL's own certificate (default: the system's)")
	fs.StringVar(&acme.Folder, "acme-folder", "", "`FOLDER` for these certificates, mode 0700; gateways of one domain share it (default: acme in --certs)")
	fs.StringArrayVar(&acme.Challenges, "acme-challenge", nil, "`KIND` of check, if the domain's port 443 (tls-alpn-01) or 80 (http-01) is forwarded to this gateway, which listens on another one; may be repeated")
	fs.StringVar(&f.tls.Tickets, "tls-tickets", "", "`FILE` with the keys of session tickets that all gateways share, made with: teahouse-local tickets (default: keys of this gateway's own)")
	fs.StringVar(&f.tls.Clients, "tls-client-ca", "", "`FILE` with the authorities of clients who show a certificate")
	fs.BoolVar(&f.tls.Required, "tls-client-required", false, "let only clients in who show one")
	fs.BoolVar(&f.cfg.TLSOnly, "tls-only", false, "refuse clients who speak in the clear, and send browsers to https")
	fs.Var((*networks)(&f.cfg.Proxies), "proxy-from", "`NETWORK` of TCP proxies that start each connection with a PROXY protocol header (version 1 or 2); limits apply to the client address in it; may be repeated")
	fs.Var((*networks)(&f.cfg.TrustedProxies), "trusted-proxy", "`NETWORK` of HTTP reverse proxies, such as nginx, whose X-Forwarded-For, -Proto and -Host or Forwarded headers are believed; limits apply to the client address in them; may be repeated")
	fs.StringVar(&f.cfg.ForwardedHeader, "forwarded-header", "", "`HEADER` that the trusted proxies write: x-forwarded-for or forwarded; the other is ignored (default: x-forwarded-for if a request has it, else forwarded)")
}

// keeper reads the certificates for clients; nil = there are none.
func (f *Flags) keeper(logger *slog.Logger) (*certs.Keeper, error) {
	if len(f.tlsCerts) != len(f.tlsKeys) {
		return nil, fmt.Errorf("edge: %d times --tls-cert and %d times --tls-key: each certificate has a key", len(f.tlsCerts), len(f.tlsKeys))
	}
	acme := f.tls.ACME
	if len(acme.Domains) == 0 && (acme.Email != "" || acme.Directory != "" || acme.Authorities != "" || acme.Folder != "" || len(acme.Challenges) > 0) {
		return nil, errors.New("edge: --acme-… means nothing without --domain")
	}
	if len(f.tlsCerts) == 0 && len(acme.Domains) == 0 {
		if f.tls.Tickets != "" || f.tls.Clients != "" || f.tls.Required || f.cfg.TLSOnly {
			return nil, errors.New("edge: there is no TLS without --tls-cert and --tls-key, or --domain")
		}
		return nil, nil
	}
	cfg := f.tls
	cfg.ACME.Logger = logger
	if acme.Folder == "" {
		cfg.ACME.Folder = filepath.Join(f.certs, "acme")
	}
	for i, cert := range f.tlsCerts {
		cfg.Pairs = append(cfg.Pairs, certs.Pair{Cert: cert, Key: f.tlsKeys[i]})
	}
	return certs.Load(cfg)
}

// addLimits adds what a stranger may take.
func (f *Flags) addLimits(fs *pflag.FlagSet) {
	cfg, limits := &f.cfg, &f.cfg.Limits
	fs.IntVar(&cfg.MaxConns, "max-conns", 0, "most clients at once; never more than open files allow beside what the gateway itself needs (default 50000)")
	fs.Var((*networks)(&cfg.Trust), "trust", "`NETWORK` such as 10.0.0.0/8 whose addresses and clients have none of the limits below, such as proxies; may be repeated")
	fs.IntVar(&cfg.Addresses.Conns, "address-conns", 0, "most clients of one address, or one /64 of IPv6 (default 1024)")
	for _, r := range []struct {
		rate        *limit.Rate
		name, usage string
	}{
		{&cfg.Addresses.New, "address-new", "new clients of one address: `RATE:BURST`, a second and at once (default 50:500)"},
		{&cfg.Addresses.Logins, "address-logins", "log-ins of one address, but for resumes: `RATE:BURST` (default 20:200)"},
		{&cfg.Addresses.Resumes, "address-resumes", "resumes of one address: `RATE:BURST` (default 50:1024)"},
		{&cfg.Addresses.Requests, "address-requests", "requests of one address over HTTP: `RATE:BURST` (default 100:1000)"},
		{&cfg.Frames, "client-frames", "messages of one client: `RATE:BURST` (default 50:200)"},
		{&cfg.Calls, "client-calls", "calls of one client to the nodes: `RATE:BURST` (default 20:100)"},
	} {
		fs.Var(r.rate, r.name, r.usage)
	}
	fs.DurationVar(&limits.Handshake, "hello-timeout", 0, "`TIME` for a client to say Hello (default 5s)")
	fs.DurationVar(&limits.Login, "login-timeout", 0, "`TIME` for a client to log in (default 10s)")
	fs.DurationVar(&limits.Frame, "frame-timeout", 0, "`TIME` for a message from its first byte to its last (default 10s)")
	fs.IntVar(&limits.MaxEarlyFrame, "max-early-frame", 0, "longest message before the log-in, in `BYTES` (default 4096)")
	fs.IntVar(&cfg.MaxUnread, "max-unread", 0, "most `BYTES` of messages that have begun and not ended, of all clients (default 64 MiB)")
}

// Adjust follows what of the settings may change while the gateway runs, and returns the names of those flags.
func (f *Flags) Adjust(now *pflag.FlagSet) ([]string, error) {
	var next Flags
	all := pflag.NewFlagSet("", pflag.ContinueOnError)
	next.addLimits(all)
	live := []string{"address-conns", "address-new", "address-logins", "address-resumes", "address-requests", "trust", "client-frames", "client-calls"}
	for _, name := range live {
		text := now.Lookup(name).Value.String()
		if text == "" {
			continue
		}
		for _, one := range strings.Split(text, ",") {
			if err := all.Set(name, one); err != nil {
				return nil, fmt.Errorf("edge: --%s: %w", name, err)
			}
		}
	}
	select {
	case <-f.adjusted: // nobody has read that yet
	default:
	}
	f.adjusted <- Bounds{Addresses: next.cfg.Addresses, Trust: next.cfg.Trust, Calls: next.cfg.Calls, Frames: next.cfg.Frames}
	return live, nil
}

// operator is who asks the cluster for what operators want; nil = nobody.
func (f *Flags) operator(logger *slog.Logger) (*peer.Transport, error) {
	if (f.adminCert == "") != (f.cfg.Admin.Listen == "") {
		return nil, errors.New("edge: --admin HOST:PORT and --admin-cert FOLDER go together")
	}
	if f.adminCert == "" {
		return nil, nil
	}
	creds, err := peer.Load(f.adminCert, logger)
	if err != nil {
		return nil, err
	}
	return peer.New(peer.Config{Credentials: creds, Insecure: f.insecure, Logger: logger})
}

// networks is a flag that may be repeated.
type networks []netip.Prefix

func (t *networks) Set(text string) error {
	network, err := netip.ParsePrefix(text)
	if one, failed := netip.ParseAddr(text); failed == nil {
		network, err = netip.PrefixFrom(one, one.BitLen()), nil
	}
	if err != nil {
		return fmt.Errorf("%q is no network such as 10.0.0.0/8", text)
	}
	if network.Addr().Is4In6() && network.Bits() >= 96 { // peers are compared as IPv4
		network = netip.PrefixFrom(network.Addr().Unmap(), network.Bits()-96)
	}
	*t = append(*t, network.Masked())
	return nil
}

func (t *networks) String() string {
	var all []string
	for _, network := range *t {
		all = append(all, network.String())
	}
	return strings.Join(all, ",")
}

func (*networks) Type() string { return "NETWORK" }

// Append, Replace and GetSlice make it a pflag.SliceValue.
func (t *networks) Append(text string) error { return t.Set(text) }

func (t *networks) Replace(all []string) error {
	*t = nil
	for _, one := range all {
		if err := t.Set(one); err != nil {
			return err
		}
	}
	return nil
}

func (t *networks) GetSlice() []string {
	if len(*t) == 0 {
		return nil
	}
	return strings.Split(t.String(), ",")
}

// OldFlags tells what flags of earlier releases are called now.
func OldFlags() map[string]string {
	return map[string]string{"secret-file": "certs", "name": "certs", "token-key": "token-public-file"}
}

// Config is what the flags say, once they are parsed. Closing what it returns closes the
// registry's client; do that after Run.
func (f *Flags) Config(logger *slog.Logger) (Config, io.Closer, error) {
	before, err := handover.Inherited()
	if err != nil {
		return f.cfg, nil, err
	}
	cfg, registry, err := f.config(logger)
	cfg.Before = before
	before.Failed(err)
	return cfg, registry, err
}

func (f *Flags) config(logger *slog.Logger) (Config, io.Closer, error) {
	cfg := f.cfg
	cfg.Logger = logger
	switch {
	case f.drain < 0:
		return cfg, nil, fmt.Errorf("edge: --drain is %v, and must not be below 0", f.drain)
	case f.drain == 0:
		cfg.Drain = -1 // for Config, 0 is its default
	default:
		cfg.Drain = f.drain
	}
	if f.flushWindow < 0 || f.flushWindow > link.MaxFlushWindow {
		return cfg, nil, fmt.Errorf("edge: --flush-window is %v: want 0 to %v", f.flushWindow, link.MaxFlushWindow)
	}
	cfg.FlushWindow = cmp.Or(f.flushWindow, -1)
	if f.certs == "" {
		return cfg, nil, errors.New("edge: --certs is missing: the folder with this gateway's certificate, made with: teahouse-local keygen")
	}
	if f.publicFile == "" {
		return cfg, nil, errors.New("edge: --token-public-file is missing: it is the public half of the nodes' --token-key-file, made with: teahouse-local keygen")
	}
	var err error
	if cfg.TLS, err = f.keeper(logger); err != nil {
		return cfg, nil, err
	}
	creds, err := peer.Load(f.certs, logger)
	if err != nil {
		return cfg, nil, err
	}
	if cfg.Transport, err = peer.New(peer.Config{Credentials: creds, Insecure: f.insecure, Logger: logger}); err != nil {
		return cfg, nil, err
	}
	if cfg.Admin.Transport, err = f.operator(logger); err != nil {
		return cfg, nil, err
	}
	if cfg.Verifier, err = token.LoadVerifier(f.publicFile); err != nil {
		return cfg, nil, err
	}
	f.registry.Credentials, f.registry.Insecure, f.registry.Logger = creds, f.insecure, logger
	if f.registry.Known == "" {
		f.registry.Known = filepath.Join(f.certs, "known-nodes.json")
	}
	reg, err := connect.Open(f.registry)
	if err != nil {
		return cfg, nil, err
	}
	cfg.Registry = reg
	cfg.KeyFiles = append([]string{
		f.registry.TokenFile, cfg.Status.TokenFile, cfg.Admin.TokenFile, f.tls.Tickets, filepath.Join(f.certs, "tls.key"), filepath.Join(f.adminCert, "tls.key"),
	}, f.tlsKeys...)
	return cfg, reg, nil
}
