package embedded

import (
	"cmp"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"time"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/peer"
)

// Bounds of one process, beside those of Config for all together.
const (
	maxOwned        = 4  // instances
	maxOwnedWatches = 16 // blocking queries that wait
	maxOwnedConns   = 32
)

// Config sets the server's identity, address and bounds.
type Config struct {
	// Transport says who this server is, and proves who asks: processes of the same cluster. Required.
	Transport *peer.Transport
	// Token is what each request must carry, beside the certificate that its process has shown. Required.
	Token string
	// TokenSource, if not nil, replaces Token with one that follows its file. It must never be empty.
	TokenSource *keyfile.Watched[string]
	// Addr is the host:port to listen on. Default: 127.0.0.1:0, any free port.
	Addr string
	// Listener is open already, in place of Addr. May be nil.
	Listener net.Listener

	// MaxInstances bounds the registered instances; any more are refused with status 429. Default:
	// 1024.
	MaxInstances int
	// MaxWatches bounds the blocking queries that wait at a time; any more are refused with status
	// 429. Default: 4096.
	MaxWatches int
	// MaxConns bounds the open connections; any more are closed at once. Default: 8192.
	MaxConns int
	// MaxBody bounds the body of a request, in bytes; a longer one is refused with status 413.
	// Default: 64 KiB.
	MaxBody int64

	// Logger gets a line for each instance that comes, goes or falls silent. Default: no logging.
	Logger *slog.Logger
}

func (c *Config) token() string {
	if c.TokenSource != nil {
		return c.TokenSource.Get()
	}
	return c.Token
}

// withDefaults fills in zero fields, or returns an error that names a field that is out of range.
func (c Config) withDefaults() (Config, error) {
	switch {
	case c.Transport == nil:
		return c, errors.New("embedded: Transport is missing")
	case c.token() == "":
		return c, errors.New("embedded: Token is missing")
	}
	if c.Addr == "" {
		c.Addr = "127.0.0.1:0"
	}
	for _, n := range []struct {
		name     string
		value    *int
		fallback int
	}{
		{"MaxInstances", &c.MaxInstances, 1024},
		{"MaxWatches", &c.MaxWatches, 4096},
		{"MaxConns", &c.MaxConns, 8192},
	} {
		if *n.value == 0 {
			*n.value = n.fallback
		}
		if *n.value < 0 {
			return c, fmt.Errorf("embedded: %s is %d", n.name, *n.value)
		}
	}
	if c.MaxBody == 0 {
		c.MaxBody = 64 << 10
	}
	if c.MaxBody < 0 {
		return c, fmt.Errorf("embedded: MaxBody is %d", c.MaxBody)
	}
	c.Logger = cmp.Or(c.Logger, slog.New(slog.DiscardHandler))
	return c, nil
}

// The wait of a blocking query, as in Consul.
const (
	defaultWait = 5 * time.Minute
	maxWait     = 10 * time.Minute
)
