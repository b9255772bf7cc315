// Package connect opens a process's connection to its cluster's registry, whichever backend that is:
//
//	var cfg connect.Config
//	cfg.AddFlags(flags)
//	...
//	cfg.Credentials = creds
//	reg, err := connect.Open(cfg)
//	defer reg.Close()
//
// The address selects the embedded registry, a Consul agent, or neither. Only signed entries are passed on to the caller. Listen starts
// an embedded registry. Only packages that assemble a process import this one.
package connect

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"

	"github.com/spf13/pflag"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/setting"
	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/consul"
	"teahouse/registry/embedded"
	"teahouse/registry/mesh"
	"teahouse/registry/signed"
)

const (
	// Scheme is the address prefix of an embedded registry.
	Scheme = "teahouse://"
	// DefaultListen is where an embedded registry listens unless told otherwise.
	DefaultListen = "127.0.0.1:8500"

	maxToken = 4 << 10 // size limit of a token file, in bytes
)

// Config holds the registry's address and this process's credentials.
type Config struct {
	// Addr is teahouse://HOST:PORT for the embedded registry; HOST:PORT, or a URL with http, https or unix, for a Consul agent.
	Addr string
	// TokenFile holds the registry's token and must have mode 0600. The embedded registry requires a token; for Consul it is
	// an ACL token.
	TokenFile string

	// Seeds are the values of --join: hosts or HOST:PORT of nodes. A name may have several addresses.
	Seeds []string

	// Known is a file that caches the nodes' addresses, for a start while the registry is down; "" = none.
	Known string

	// Credentials and Insecure are the process's, as in peer.Config.
	Credentials *peer.Credentials
	Insecure    bool
	// Connect is as in peer.Config. It applies only to the embedded registry.
	Connect func(ctx context.Context, addr string) (net.Conn, error)

	Logger *slog.Logger // default: no logging
}

// AddFlags adds the registry flags of nodes and gateways. Parsing them fills c.
func (c *Config) AddFlags(f *pflag.FlagSet) {
	f.StringVar(&c.Addr, "registry", Scheme+DefaultListen, "`ADDRESS` of the registry: teahouse://HOST:PORT for the embedded registry, HOST:PORT or https://HOST:PORT for a Consul agent")
	f.StringVar(&c.TokenFile, "registry-token-file", "", "`FILE` with the token of the embedded registry, or an ACL token of Consul, mode 0600; reloaded when it changes")
	f.StringArrayVar(&c.Seeds, "join", nil, "`HOST` of any node of the cluster, or HOST:PORT if its link port is not "+LinkPort+"; a name may have several addresses; may be repeated")
	setting.Machine(f, "join")
	setting.Cluster(f, setting.Credential, "registry") // each machine may have its own Consul agent
	setting.Cluster(f, setting.Credential|setting.File, "registry-token-file")
}

// IsSet reports whether the operator has chosen a registry. The default address alone is no choice, because that registry needs a token.
func (c Config) IsSet() bool { return c.Addr != Scheme+DefaultListen || c.TokenFile != "" }

// IsConsul reports whether the chosen registry is Consul.
func (c Config) IsConsul() bool { return c.Addr != "" && !strings.HasPrefix(c.Addr, Scheme) }

// Chosen returns the address of the chosen registry, or "".
func (c Config) Chosen() string {
	if c.IsSet() {
		return c.Addr
	}
	return ""
}

// Open returns a client; nothing is sent yet. Without a chosen registry, a process that has seeds or a certificate from the
// cluster's issuer uses package mesh.
func Open(cfg Config) (*signed.Registry, error) {
	t, err := peer.New(peer.Config{Credentials: cfg.Credentials, Insecure: cfg.Insecure, Connect: cfg.Connect, Logger: cfg.Logger})
	if err = cmp.Or(err, cfg.CheckSeeds()); err != nil {
		return nil, err
	}
	var reg *signed.Registry
	var next registry.Registry
	if !cfg.IsSet() && (len(cfg.Seeds) > 0 || cfg.Credentials.Issued()) {
		next = mesh.New(mesh.Config{
			Transport: t,
			Logger:    cfg.Logger,
			Known:     func() map[string]string { return reg.KnownNodes() }, // reg is set below
			Seeds: func(ctx context.Context) []string {
				addresses, _ := cfg.resolveSeeds(ctx) // the known nodes usually suffice, and the registry reports it if none answers
				return addresses
			},
		})
	} else if next, err = cfg.dial(t); err != nil {
		return nil, err
	}
	reg, err = signed.New(signed.Config{Registry: next, Credentials: cfg.Credentials, Known: cfg.Known, Logger: cfg.Logger})
	return reg, err
}

// Serve lets a node answer the other processes at its link port, if the cluster has no registry server.
func Serve(reg *signed.Registry, port *peer.Port) error {
	if m, is := reg.Registry.(*mesh.Registry); is {
		return m.Serve(port)
	}
	return nil
}

// dial returns a client of the registry server.
func (c Config) dial(t *peer.Transport) (registry.Registry, error) {
	client, err := c.client(t.Self().Cluster)
	if err != nil {
		return nil, err
	}
	if addr, ok := strings.CutPrefix(c.Addr, Scheme); ok {
		if client.TokenSource == nil {
			return nil, errors.New("connect: the embedded registry requires a token: set --registry-token-file to the registry.token from teahouse-local keygen")
		}
		client.Addr, client.Transport = addr, embedded.Transport(t, addr)
	}
	return consul.New(client)
}

func (c Config) client(cluster string) (client consul.Config, err error) {
	client = consul.Config{Addr: c.Addr, Cluster: consul.ClusterName(cluster), Logger: c.Logger}
	if c.TokenFile != "" {
		client.TokenSource, err = c.watchToken()
	}
	return client, err
}

// EmbeddedToken returns the token of the embedded registry, or "" if the cluster uses none.
func (c Config) EmbeddedToken() (string, error) {
	if c.IsConsul() || c.TokenFile == "" {
		return "", nil
	}
	return readToken(c.TokenFile)
}

// Listen opens the embedded registry at cfg.Addr; requests are answered once its Run is called.
func Listen(cfg Config) (*embedded.Server, error) {
	token, err := cfg.watchToken()
	if err != nil {
		return nil, err
	}
	t, err := peer.New(peer.Config{Credentials: cfg.Credentials, Insecure: cfg.Insecure, Logger: cfg.Logger})
	if err != nil {
		return nil, err
	}
	if self := t.Self(); self.Role != peer.RoleRegistry {
		return nil, fmt.Errorf("connect: the certificate is that of %s, not of a registry", self)
	}
	return embedded.New(embedded.Config{Transport: t, TokenSource: token, Addr: strings.TrimPrefix(cfg.Addr, Scheme), Logger: cfg.Logger})
}

func (c *Config) watchToken() (*keyfile.Watched[string], error) {
	return keyfile.Watch(c.Logger, "registry token", func() (string, error) { return readToken(c.TokenFile) }, c.TokenFile)
}

// readToken reads a token file, which only its owner may read.
func readToken(file string) (string, error) {
	token, err := keyfile.ReadSecret(file, maxToken)
	if err != nil {
		return "", fmt.Errorf("registry token: %w", err)
	}
	if token == "" || strings.ContainsAny(token, "\r\n") {
		return "", fmt.Errorf("registry token: %s must contain exactly one line", file)
	}
	return token, nil
}
