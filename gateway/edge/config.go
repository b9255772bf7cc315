package edge

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"strings"
	"time"

	"teahouse/gateway/certs"
	"teahouse/gateway/dashboard"
	"teahouse/gateway/handover"
	"teahouse/gateway/httpapi"
	"teahouse/gateway/limit"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/peer"
	"teahouse/pkg/status"
	"teahouse/pkg/token"
	"teahouse/pkg/tracing"
	"teahouse/pkg/wire"
	"teahouse/registry"
)

// Config configures a gateway. A zero field means its default.
type Config struct {
	// Listen is the host:port for clients. Default 127.0.0.1:7700.
	Listen string
	// Listener is open already, in place of Listen. May be nil.
	Listener net.Listener
	// ReusePort lets several gateways of this host share the address (SO_REUSEPORT).
	ReusePort bool

	// Engine is how the clients' connections are driven: EngineEpoll or EngineStd. Default: the former, where there is epoll.
	Engine string

	// TLS are the certificates for clients who speak it. Default: nobody does.
	TLS *certs.Keeper
	// TLSOnly refuses clients who speak in the clear.
	TLSOnly bool
	// Proxies are the networks of proxies that begin connections with a header of the PROXY protocol, version 1 or 2, which
	// tells whose they are.
	Proxies []netip.Prefix
	// TrustedProxies are the networks of HTTP proxies whose forwarding headers name each request's client and scheme.
	TrustedProxies []netip.Prefix
	// ForwardedHeader is as in httpapi.Config.
	ForwardedHeader string
	// HTTPIdleTimeout is how long an HTTP connection may wait for its next request. Default 15 s.
	HTTPIdleTimeout time.Duration

	// Transport reaches the nodes, and says which gateway of which cluster this is. Required.
	Transport *peer.Transport
	// Registry lists the nodes. Required; Run does not close it.
	Registry registry.Registry
	// Verifier checks session tokens. Required.
	Verifier *token.Verifier

	// MaxConns bounds the clients; more get Bye SERVER_FULL. It is never more than open files allow beside
	// what the gateway itself needs. Default 50,000.
	MaxConns int
	// Addresses are the limits of all clients of one address.
	Addresses limit.Limits
	// Trust are the addresses without limits, for themselves and for their clients, such as proxies.
	Trust []netip.Prefix
	// Origins are pages of other hosts that may use this gateway as its own page does, such as https://play.example.
	Origins []string
	// Web is a directory with an index.html that is served instead of the built-in client.
	Web string
	// MaxUnread bounds the bytes of messages that have begun and not ended, of all clients. Default 64 MiB.
	MaxUnread int
	// Limits of one client, and how many calls it may make and how much it may send at all. Defaults are
	// those of session.Config, but frames hold the largest view (budget.Frame).
	Limits        wire.Limits
	Calls, Frames limit.Rate
	// MaxOutbound bounds the bytes pending for a slow client; beyond it the client gets Bye
	// TOO_SLOW. Default 256 KiB.
	MaxOutbound int
	// MaxParked bounds the calls that wait for a leader; beyond it a call is answered with
	// NOT_SENT. Default 10,000.
	MaxParked int
	// FlushWindow is that of the links, see link.Config.
	FlushWindow time.Duration
	// CallTimeout is how long a call may take, including waiting. After that it is answered with
	// NOT_SENT if no node has seen it, else with OUTCOME_UNKNOWN. Default 10 s.
	CallTimeout time.Duration
	// DrainDelay is for how long new clients are still taken when it is to end: load balancers need time to read that it is not ready
	// any more. Default: not at all.
	DrainDelay time.Duration
	// Drain is for how long Run serves its clients when it is to end, after it has told them so
	// (GoingAway), until they have gone to other gateways. Default 10 s; below zero = not at all.
	Drain time.Duration
	// Hurry, once closed, ends that time: nobody waits for it any more. Default: never.
	Hurry <-chan struct{}

	// Reload asks for the certificates for clients to be read again now, and not only when that is noticed. Default: nobody does.
	Reload <-chan struct{}
	// Adjusted brings other values of Addresses, Trust, Calls and Frames. Default: they stay.
	Adjusted <-chan Bounds
	// Restart asks for a new process of the program on disk, which takes this one's place with its clients. Default: nobody does.
	Restart <-chan struct{}
	// Before is the process whose place this one takes. Default: there is none.
	Before *handover.Before
	// Program is where the next process's program is. Default, also if it returns "": where this one's was.
	Program func() string
	// Args and Setup are what the next process is started with. Default: what this one was.
	Args  []string
	Setup []byte
	// Succeeded is called with the id of the process that has taken this one's place, for who watches it. May be nil.
	Succeeded func(pid int)
	// Notify gets what a service manager wants to know, in the words of sd_notify(3). Default: nobody does.
	Notify func(state string)
	// Step is called at each step of a restart, in both processes, for tests that end them there. May be nil.
	Step func(name string)

	// Logger gets what an operator should know. Default: no logging.
	Logger *slog.Logger
	// LogFile is where Logger writes, and KeyFiles hold what must not be seen: for operators who ask what is wrong.
	LogFile  string
	KeyFiles []string
	// AccessLog is the file that gets a line for each connection, in LogFormat; "-" = standard output. Default: none.
	AccessLog, LogFormat string
	// Status is where Status is shown, and to whom. Default: nowhere.
	Status status.Config
	// Traces says where calls are traced to, and how many. Default: none.
	Traces tracing.Config
	// Admin is where operators ask, and by which certificate. Default: nowhere.
	Admin Admin
	// Ready, if set, is called once with the bound addresses, "client" and perhaps "status" and "admin", when
	// clients are accepted.
	Ready func(addresses map[string]string)
}

// Bounds are what of a Config may change while a gateway runs.
type Bounds struct {
	Addresses     limit.Limits
	Trust         []netip.Prefix
	Calls, Frames limit.Rate
}

// Admin says how operators reach the cluster through a gateway. Listen, TokenFile and Names are as in admin.Config.
type Admin struct {
	Listen, TokenFile string
	Names             []string
	// Transport has an operator's certificate; the gateway uses it for nothing else.
	Transport *peer.Transport
	// Play is where people play, for a link; "" = there is none. Demo is for clusters that are there to be tried out; nil = this is none.
	Play string
	Demo dashboard.Demo `json:"-"`
}

// What Config.Engine may be.
const (
	EngineEpoll = "epoll" // loops without a goroutine for each client; Linux only
	EngineStd   = "std"   // the standard library, a goroutine for each
)

// maxDrain bounds Config.Drain: nobody waits for longer for a process to end.
const maxDrain = time.Hour

func (c Config) withDefaults() (Config, error) {
	setDefault(&c.Listen, "127.0.0.1:7700")
	setDefault(&c.MaxUnread, 64<<20)
	setDefault(&c.Limits.MaxFrame, budget.Frame)
	setDefault(&c.MaxOutbound, 256<<10)
	setDefault(&c.MaxParked, 10_000)
	setDefault(&c.CallTimeout, 10*time.Second)
	setDefault(&c.Drain, 10*time.Second)
	c.ForwardedHeader = strings.ToLower(c.ForwardedHeader)
	if c.Args == nil {
		c.Args = os.Args[1:]
	}
	if c.Program == nil {
		c.Program = func() string { return "" }
	}
	if c.Succeeded == nil {
		c.Succeeded = func(int) {}
	}
	if c.Notify == nil {
		c.Notify = func(string) {}
	}
	if c.Step == nil {
		c.Step = func(string) {}
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	var err error
	if c.Limits, err = c.Limits.WithDefaults(); err != nil {
		return c, err
	}
	switch {
	case c.Transport == nil || c.Transport.Self().Role != peer.RoleGateway:
		return c, errors.New("edge: Transport is missing, or not that of a gateway")
	case c.Registry == nil:
		return c, errors.New("edge: Registry is missing")
	case c.Verifier == nil:
		return c, errors.New("edge: Verifier is missing")
	case c.Admin.Listen != "" && (c.Admin.Transport == nil || c.Admin.Transport.Self().Role != peer.RoleAdmin || c.Admin.Transport.Self().Cluster != c.Transport.Self().Cluster):
		return c, errors.New("edge: --admin-cert is not an operator certificate of this cluster")
	case c.Engine != "" && c.Engine != EngineEpoll && c.Engine != EngineStd:
		return c, fmt.Errorf("edge: unknown --engine %q: use %s or %s", c.Engine, EngineEpoll, EngineStd)
	case c.ForwardedHeader != "" && c.ForwardedHeader != httpapi.HeaderXForwardedFor && c.ForwardedHeader != httpapi.HeaderForwarded:
		return c, fmt.Errorf("edge: unknown --forwarded-header %q: use %s or %s", c.ForwardedHeader, httpapi.HeaderXForwardedFor, httpapi.HeaderForwarded)
	case c.ForwardedHeader != "" && len(c.TrustedProxies) == 0:
		return c, errors.New("edge: --forwarded-header has no effect without --trusted-proxy")
	case c.TLSOnly && c.TLS == nil:
		return c, errors.New("edge: TLSOnly needs a TLS certificate")
	case c.MaxConns < 0 || c.MaxParked < 1 || c.MaxUnread < 1:
		return c, errors.New("edge: MaxConns, MaxParked and MaxUnread must be positive")
	case c.MaxOutbound < min(c.Limits.MaxFrame, 64<<10):
		return c, errors.New("edge: MaxOutbound is below both Limits.MaxFrame and 64 KiB")
	case c.CallTimeout < 0:
		return c, errors.New("edge: CallTimeout must be positive")
	case c.Drain > maxDrain || c.DrainDelay < 0 || c.DrainDelay > maxDrain:
		return c, fmt.Errorf("edge: Drain is %v and DrainDelay %v, at most %v", c.Drain, c.DrainDelay, maxDrain)
	}
	return c, nil
}

func setDefault[T comparable](field *T, value T) {
	var zero T
	if *field == zero {
		*field = value
	}
}
