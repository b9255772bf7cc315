package edge

import (
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/netip"
	"path/filepath"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"teahouse/gateway/conn/limit"
	"teahouse/gateway/edge/handover"
	"teahouse/gateway/front/certs"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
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
	multiplier        peer.Multiplier
	tls               certs.Config
	tlsOnly           choice
	tlsCerts, tlsKeys []string
	adminCert         string
	joining           enroll.Process
	flags             *pflag.FlagSet
	adjusted          chan Bounds // from Adjust; holds only the newest value
}

// Add defines the gateway's flags in fs.
func (f *Flags) Add(fs *pflag.FlagSet) {
	f.adjusted = make(chan Bounds, 1)
	f.cfg.Adjusted = f.adjusted
	fs.StringVar(&f.certs, "certs", "", "`DIR` with this gateway's cluster certificate: tls.crt, tls.key, ca.crt")
	setting.DescribeDefaultPath(fs, "certs", "the certificate from --join-token-file")
	f.addJoin(fs)
	fs.BoolVar(&f.insecure, "insecure-peers", false, "connect to nodes without mutual TLS; the nodes need the same flag; for benchmarks on one machine")
	fs.StringVar(&f.cfg.Listen, "listen", "127.0.0.1:7700", "`HOST:PORT` to listen on for clients; a gateway that joins with a token and has a --domain uses :443 unless this is given")
	fs.BoolVar(&f.cfg.ReusePort, "reuseport", false, "share the listen address with other gateways on this machine (SO_REUSEPORT)")
	fs.StringVar(&f.cfg.Engine, "engine", "", "`KIND` of connection engine: epoll (Linux), or std with one goroutine per client")
	setting.DescribeDefault(fs, "engine", "epoll where available")
	f.cfg.Status.AddFlags(fs)
	fs.Lookup("status").Usage = "`HOST:PORT` for /status, /metrics, /livez, /readyz, /servez and /acceptz; an address other than loopback requires --status-token-file"
	fs.StringVar(&f.cfg.AccessLog, "access-log", "", "`FILE` that gets one line for each client connection when it ends, in --log-format; - = standard output; it may be rotated at any time")
	setting.DescribeDefault(fs, "access-log", "off")
	f.cfg.Traces.AddFlags(fs)
	f.cfg.Traces.AddShare(fs)
	fs.StringVar(&f.cfg.Admin.Listen, "admin", "", "`HOST:PORT` for the admin API and dashboard, see teahouse-node admin --help")
	setting.DescribeDefault(fs, "admin", "off")
	fs.StringVar(&f.adminCert, "admin-cert", "", "`DIR` with the operator certificate that the admin API presents to nodes")
	fs.StringVar(&f.cfg.Admin.TokenFile, "admin-token-file", "", "`FILE` with admin tokens, mode 0600, one per line, each optionally preceded by its owner's name")
	setting.DescribeDefaultPath(fs, "admin-token-file", "admin.token in --admin-cert, created if missing")
	fs.StringArrayVar(&f.cfg.Admin.Names, "admin-name", nil, "`HOST` name that the admin API accepts in addition to localhost and IP addresses; may be repeated")
	f.registry.AddFlags(fs)
	fs.StringVar(&f.registry.Known, "known-nodes", "", "`FILE` that caches node addresses, so that the gateway can start while the registry is down")
	setting.DescribeDefaultPath(fs, "known-nodes", "known-nodes.json in --certs, if writable")
	fs.StringVar(&f.publicFile, "token-public-file", "", "`FILE` with the public keys that verify session tokens; reloaded when it changes")
	setting.DescribeDefaultPath(fs, "token-public-file", "those from the cluster; required with --certs")
	fs.Var(&f.multiplier, "timeout-multiplier", "`FACTOR` from 1 to 10 for the timeouts that detect a failed peer, for slow hosts; failover takes that much longer. Use the same on all nodes and gateways")
	fs.DurationVar(&f.flushWindow, "flush-window", link.DefaultFlushWindow, "`TIME` for which small writes to a busy node link are batched, at both ends, while a process is short of CPU; 0 = no batching")
	fs.DurationVar(&f.drain, "drain", 10*time.Second, "at shutdown, `TIME` to keep serving clients while they move to other gateways; 0 = disconnect them at once")
	fs.DurationVar(&f.cfg.DrainDelay, "drain-delay", 0, "at shutdown, `TIME` before --drain in which /readyz fails but new clients are still accepted; for load balancers")
	fs.StringArrayVar(&f.cfg.Origins, "origin", nil, "`URL` of another origin, such as https://play.example, whose pages may use this gateway; may be repeated")
	fs.StringVar(&f.cfg.Web, "web", "", "`DIR` with an index.html to serve instead of the built-in web client")
	f.addTLS(fs)
	f.addLimits(fs)
}

// addTLS adds the flags for TLS and proxies.
func (f *Flags) addTLS(fs *pflag.FlagSet) {
	fs.StringArrayVar(&f.tlsCerts, "tls-cert", nil, "`FILE` with a certificate chain for client TLS; repeat with --tls-key to serve several names; reloaded when it changes")
	fs.StringArrayVar(&f.tlsKeys, "tls-key", nil, "`FILE` with the private key of a --tls-cert, in the same order, mode 0600")
	acme := &f.tls.ACME
	fs.StringArrayVar(&acme.Domains, "domain", nil, "DNS `NAME` of this gateway, such as play.example.org; its certificate is obtained and renewed by ACME (Let's Encrypt by default, whose terms you accept); may be repeated")
	fs.StringVar(&acme.Email, "acme-email", "", "contact `ADDRESS` for the ACME account")
	fs.StringVar(&acme.Directory, "acme-directory", "", "directory `URL` of another ACME certificate authority")
	fs.StringVar(&acme.Authorities, "acme-ca", "", "`FILE` with the CA certificates that verify --acme-directory")
	setting.DescribeDefault(fs, "acme-ca", "the system's")
	fs.StringVar(&acme.Folder, "acme-folder", "", "`DIR` for ACME certificates, mode 0700; gateways that share it use one certificate")
	setting.DescribeDefaultPath(fs, "acme-folder", "acme in --certs")
	fs.StringArrayVar(&acme.Challenges, "acme-challenge", nil, "`KIND` of ACME challenge when the domain's port 443 (tls-alpn-01) or 80 (http-01) is forwarded to another port of this gateway; may be repeated")
	fs.StringVar(&f.tls.Tickets, "tls-tickets", "", "`FILE` with TLS session ticket keys shared by all gateways, created with: teahouse-local tickets")
	setting.DescribeDefault(fs, "tls-tickets", "keys private to this process")
	fs.StringVar(&f.tls.Clients, "tls-client-ca", "", "`FILE` with the CA certificates that verify client certificates")
	fs.BoolVar(&f.tls.Required, "tls-client-required", false, "reject clients without a valid certificate")
	f.tlsOnly = auto
	tlsOnly := fs.VarPF(&f.tlsOnly, "tls-only", "", "reject clear-text clients and redirect browsers to https; /livez, /readyz, /servez and /acceptz still answer")
	setting.DescribeDefault(fs, "tls-only", "auto; on with a certificate, except on loopback without a proxy")
	tlsOnly.NoOptDefVal, tlsOnly.DefValue = string(on), ""
	fs.Var((*networks)(&f.cfg.Proxies), "proxy-from", "`NETWORK` of TCP proxies that start each connection with a PROXY protocol header (version 1 or 2); limits apply to the client address in it; may be repeated")
	fs.Var((*networks)(&f.cfg.TrustedProxies), "trusted-proxy", "`NETWORK` of HTTP reverse proxies, such as nginx, whose X-Forwarded-For, -Proto and -Host or Forwarded headers are believed; limits apply to the client address in them; may be repeated")
	fs.StringVar(&f.cfg.ForwardedHeader, "forwarded-header", "", "`HEADER` that the trusted proxies write: x-forwarded-for or forwarded; the other is ignored")
	setting.DescribeDefault(fs, "forwarded-header", "x-forwarded-for if a request has it, else forwarded")
}

// keeper loads the certificates for clients. It returns nil if none are configured.
func (f *Flags) keeper(logger *slog.Logger) (*certs.Keeper, error) {
	if len(f.tlsCerts) != len(f.tlsKeys) {
		return nil, fmt.Errorf("edge: got %d --tls-cert and %d --tls-key: each certificate needs one key", len(f.tlsCerts), len(f.tlsKeys))
	}
	acme := f.tls.ACME
	if len(acme.Domains) == 0 && (acme.Email != "" || acme.Directory != "" || acme.Authorities != "" || acme.Folder != "" || len(acme.Challenges) > 0) {
		return nil, errors.New("edge: the --acme-* flags have no effect without --domain")
	}
	if len(f.tlsCerts) == 0 && len(acme.Domains) == 0 {
		if f.tls.Tickets != "" || f.tls.Clients != "" || f.tls.Required || f.tlsOnly == on {
			return nil, errors.New("edge: there is no TLS without --tls-cert and --tls-key, or --domain: add them, or remove the other --tls-* flags")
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

// addLimits adds the flags that limit clients and addresses.
func (f *Flags) addLimits(fs *pflag.FlagSet) {
	cfg, limits := &f.cfg, &f.cfg.Limits
	fs.IntVar(&cfg.MaxConns, "max-conns", 0, "maximum number of client connections; lowered to fit the open-file limit (default 50000)")
	fs.Var((*networks)(&cfg.Trust), "trust", "`NETWORK` such as 10.0.0.0/8 that is exempt from the --address-* and --client-* limits, for example load generators; for a proxy use --trusted-proxy or --proxy-from; may be repeated")
	fs.IntVar(&cfg.Addresses.Conns, "address-conns", 0, "maximum connections per IPv4 address or IPv6 /64; one address never gets more than half of the free connections (default 1024)")
	for _, r := range []struct {
		rate        *limit.Rate
		name, usage string
	}{
		{&cfg.Addresses.New, "address-new", "rate limit for new connections per address: `RATE:BURST`, per second and at once (default 50:500)"},
		{&cfg.Addresses.Logins, "address-logins", "rate limit for logins and registrations per address, without resumes: `RATE:BURST` (default 20:200, of which 30 at once and then one every 2 s may use a password; a value that you set applies to all)"},
		{&cfg.Addresses.Resumes, "address-resumes", "rate limit for session resumes per address: `RATE:BURST` (default 50:1024)"},
		{&cfg.Addresses.Requests, "address-requests", "rate limit for HTTP requests per address: `RATE:BURST` (default 100:1000)"},
		{&cfg.Frames, "client-frames", "rate limit for messages per connection, apart from signals: `RATE:BURST` (default 50:200)"},
		{&cfg.Calls, "client-calls", "rate limit for calls to nodes per connection: `RATE:BURST` (default 20:100)"},
		{&cfg.Signals.Rate, "client-signals", "rate limit for signals per connection, also from a --trust network; the excess is dropped: `RATE:BURST` (default 120:600)"},
	} {
		fs.Var(r.rate, r.name, r.usage)
	}
	fs.DurationVar(&limits.Handshake, "hello-timeout", 0, "`TIME` for a client to finish its TLS handshake, and again to send Hello (default 10s)")
	fs.DurationVar(&limits.Login, "login-timeout", 0, "`TIME` for a client to log in (default 20s)")
	fs.DurationVar(&limits.Frame, "frame-timeout", 0, "`TIME` allowed from the first byte of a message to its last; a large one after the login gets 1s more for every 3000 bytes (default 10s)")
	fs.DurationVar(&cfg.HTTPIdleTimeout, "http-idle-timeout", 0, "`TIME` that an HTTP connection may wait for its next request; set it above a load balancer's idle timeout (default 15s)")
	fs.IntVar(&limits.MaxEarlyFrame, "max-early-frame", 0, "maximum message size before login, in `BYTES` (default 4096)")
	fs.IntVar(&cfg.Signals.Bytes, "max-signal", 0, "maximum size of a signal's value, in `BYTES`, up to 16384 (default 1024)")
	fs.IntVar(&cfg.MaxUnread, "max-unread", 0, "maximum `BYTES` buffered for incomplete messages, handshakes and HTTP requests of all clients (default 64 MiB)")
}

// Adjust applies the settings that may change while the gateway runs, and returns the names of their flags.
func (f *Flags) Adjust(now *pflag.FlagSet) ([]string, error) {
	var next Flags
	all := pflag.NewFlagSet("", pflag.ContinueOnError)
	next.addLimits(all)
	live := []string{"address-conns", "address-new", "address-logins", "address-resumes", "address-requests", "trust", "client-frames", "client-calls", "client-signals"}
	for _, name := range live {
		text := now.Lookup(name).Value.String()
		if text == "" {
			continue
		}
		for _, one := range value.List(text) {
			if err := all.Set(name, one); err != nil {
				return nil, fmt.Errorf("edge: --%s: %w", name, err)
			}
		}
	}
	select {
	case <-f.adjusted: // discard an unread value
	default:
	}
	f.adjusted <- Bounds{Addresses: next.cfg.Addresses, Trust: next.cfg.Trust, Calls: next.cfg.Calls, Frames: next.cfg.Frames, Signals: next.cfg.Signals.Rate}
	return live, nil
}

// operator returns the transport through which the admin API calls the nodes, or nil if that API is off.
func (f *Flags) operator(logger *slog.Logger) (*peer.Transport, error) {
	if (f.adminCert == "") != (f.cfg.Admin.Listen == "") {
		return nil, errors.New("edge: --admin HOST:PORT and --admin-cert DIR must be given together")
	}
	if f.adminCert == "" {
		return nil, nil
	}
	creds, err := peer.Load(f.adminCert, logger)
	if err != nil {
		return nil, err
	}
	return peer.New(peer.Config{Credentials: creds, Insecure: f.insecure, TimeoutMultiplier: f.multiplier, Logger: logger})
}

// networks is a flag that may be repeated.
type networks []netip.Prefix

func (t *networks) Set(text string) error {
	list := value.List(text)
	if len(list) == 0 {
		return errors.New("no network given: use an address or a network such as 10.0.0.0/8")
	}
	for _, one := range list {
		if err := t.add(one); err != nil {
			return err
		}
	}
	return nil
}

func (t *networks) add(text string) error {
	network, err := netip.ParsePrefix(text)
	if one, failed := netip.ParseAddr(text); failed == nil {
		network, err = netip.PrefixFrom(one, one.BitLen()), nil
	}
	if err != nil {
		return fmt.Errorf("%q is not an address or a network such as 10.0.0.0/8", text)
	}
	if network.Addr().Is4In6() && network.Bits() >= 96 { // client addresses are unmapped to IPv4 before they are compared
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

// Config builds the configuration from the parsed flags. The Closer closes the registry client; call it after Run.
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
		return cfg, nil, fmt.Errorf("edge: --drain is %v, but must not be negative", f.drain)
	case f.drain == 0:
		cfg.Drain = -1 // in Config, 0 selects the default
	default:
		cfg.Drain = f.drain
	}
	if f.flushWindow < 0 || f.flushWindow > link.MaxFlushWindow {
		return cfg, nil, fmt.Errorf("edge: --flush-window is %v: want 0 to %v", f.flushWindow, link.MaxFlushWindow)
	}
	cfg.FlushWindow = cmp.Or(f.flushWindow, -1)
	if f.certs == "" {
		return cfg, nil, errors.New("edge: --certs is missing: it names the directory with this gateway's certificate, which teahouse-local keygen creates")
	}
	if f.publicFile == "" {
		return cfg, nil, errors.New("edge: --token-public-file is missing: it names the public key for the nodes' --token-key-file, which teahouse-local keygen creates")
	}
	var err error
	if cfg.TLS, err = f.keeper(logger); err != nil {
		return cfg, nil, err
	}
	cfg.TLSOnly, err = f.requiresTLS(cfg.TLS != nil)
	if err != nil {
		return cfg, nil, err
	}
	creds, err := peer.Load(f.certs, logger)
	if err != nil {
		return cfg, nil, err
	}
	if cfg.Transport, err = peer.New(peer.Config{Credentials: creds, Insecure: f.insecure, TimeoutMultiplier: f.multiplier, Logger: logger}); err != nil {
		return cfg, nil, err
	}
	cfg.Admin.Transport, err = f.operator(logger)
	if invalid, is := errors.AsType[x509.CertificateInvalidError](err); is && invalid.Reason == x509.Expired { // players must not depend on it
		logger.Error("starting without the admin API: renew --admin-cert, and restart the gateway", "error", err)
		cfg.Admin, err = Admin{}, nil
	}
	if err != nil {
		return cfg, nil, err
	}
	if cfg.Admin.Listen != "" && cfg.Admin.TokenFile == "" {
		if cfg.Admin.TokenFile, err = defaultTokenFile(f.adminCert, logger); err != nil {
			return cfg, nil, err
		}
	}
	if cfg.Verifier, err = token.LoadVerifier(f.publicFile); err != nil {
		return cfg, nil, err
	}
	f.registry.Credentials, f.registry.Insecure, f.registry.Logger = creds, f.insecure, logger
	if f.registry.Known == "" {
		f.registry.Known = filepath.Join(f.certs, knownFile)
	}
	reg, err := connect.Open(f.registry)
	if err != nil {
		return cfg, nil, err
	}
	cfg.Registry = reg
	cfg.KeyFiles = append([]string{
		f.joining.TokenFile, f.registry.TokenFile, cfg.Status.TokenFile, cfg.Admin.TokenFile, f.tls.Tickets, filepath.Join(f.certs, "tls.key"), filepath.Join(f.adminCert, "tls.key"),
	}, f.tlsKeys...)
	return cfg, reg, nil
}
