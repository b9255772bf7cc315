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

	"teahouse/gateway/conn/limit"
	"teahouse/gateway/dashboard"
	"teahouse/gateway/edge/handover"
	"teahouse/gateway/front/certs"
	"teahouse/gateway/front/httpapi"
	"teahouse/gateway/relay"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/process/status"
	"teahouse/pkg/process/tracing"
	"teahouse/pkg/wire"
	"teahouse/registry"
)

// Config configures a gateway. A zero field means its default.
type Config struct {
	// Listen is the host:port for clients. Default 127.0.0.1:7700.
	Listen string
	// Listener is an open listener to use instead of Listen. May be nil.
	Listener net.Listener
	// ReusePort lets several gateways of this host share the address (SO_REUSEPORT).
	ReusePort bool

	// Engine selects how client connections are driven: EngineEpoll or EngineStd. Default: EngineEpoll where available.
	Engine string

	// TLS holds the certificates for clients. Default: no TLS.
	TLS *certs.Keeper
	// TLSOnly refuses clear-text clients.
	TLSOnly bool
	// Proxies are the networks of proxies that begin each connection with a PROXY protocol header, version 1 or 2, which
	// names the client's address.
	Proxies []netip.Prefix
	// TrustedProxies are the networks of HTTP proxies whose forwarding headers name each request's client and scheme.
	TrustedProxies []netip.Prefix
	// ForwardedHeader is the header that TrustedProxies write: httpapi.HeaderXForwardedFor or httpapi.HeaderForwarded.
	// Default: the former if a request has it.
	ForwardedHeader string
	// HTTPIdleTimeout is how long an HTTP connection may wait for its next request. Default 15 s.
	HTTPIdleTimeout time.Duration

	// Transport connects to the nodes. Its certificate names this gateway and its cluster. Required.
	Transport *peer.Transport
	// Registry lists the nodes. Required; Run does not close it.
	Registry registry.Registry
	// Verifier checks session tokens. Required.
	Verifier *token.Verifier

	// MaxConns limits the client connections; more get Bye SERVER_FULL. It is lowered to fit the limit on open files, after
	// the gateway's own needs. Default 50,000.
	MaxConns int
	// Addresses are the limits that all clients of one address share.
	Addresses limit.Limits
	// Trust lists the networks that are exempt from per-address and per-client limits, such as proxies.
	Trust []netip.Prefix
	// Origins lists other web origins, such as https://play.example, whose pages may use this gateway like its own page.
	Origins []string
	// Web is a directory with an index.html that is served instead of the built-in client.
	Web string
	// MaxUnread limits the bytes buffered for incomplete messages of all clients. Default 64 MiB.
	MaxUnread int
	// Limits are the protocol limits of one client, and Calls and Frames its rate limits. The defaults are those of session.Config,
	// except that a frame can hold the largest view (budget.Frame).
	Limits        wire.Limits
	Calls, Frames limit.Rate
	// Signals limits the signals of one client.
	Signals relay.Limits
	// MaxOutbound bounds the bytes pending for a slow client; beyond it the client gets Bye
	// TOO_SLOW. Default 256 KiB.
	MaxOutbound int
	// MaxParked bounds the calls that wait for a leader; beyond it a call is answered with
	// NOT_SENT. Default 10,000.
	MaxParked int
	// FlushWindow is how long a write on a busy link to a node may wait to batch more frames; link.Config has the default.
	FlushWindow time.Duration
	// CallTimeout is how long a call may take, including waiting. After that it is answered with
	// NOT_SENT if no node has seen it, else with OUTCOME_UNKNOWN. Default 10 s.
	CallTimeout time.Duration
	// DrainDelay is how long new clients are still accepted at shutdown, so that load balancers have time to see that the
	// gateway is no longer ready. Default: no delay.
	DrainDelay time.Duration
	// Drain is how long Run keeps serving clients at shutdown, after sending them GoingAway, while they move to other
	// gateways. Default 10 s; negative = disconnect them at once.
	Drain time.Duration
	// Hurry, once closed, cuts DrainDelay and Drain short. Default: never.
	Hurry <-chan struct{}

	// Reload triggers an immediate reload of the certificates for clients, which are otherwise polled for changes. May be nil.
	Reload <-chan struct{}
	// Adjusted delivers new values of Addresses, Trust, Calls, Frames and the rate of Signals. May be nil.
	Adjusted <-chan Bounds
	// Restart triggers a hot restart: a new process of the program on disk takes over this one's clients. May be nil.
	Restart <-chan struct{}
	// Before is the process that this one replaces in a hot restart. Default: none.
	Before *handover.Before
	// Program returns the path of the next process's executable. Default, or if it returns "": the path of this one's.
	Program func() string
	// Args are the arguments of the new process in a hot restart; default: this one's. Setup passes it any further startup settings.
	Args  []string
	Setup []byte
	// Succeeded is called with the PID of the gateway's new main process after a hot restart, for a supervisor. May be nil.
	Succeeded func(pid int)
	// Notify receives state changes for a service manager, in the format of sd_notify(3). May be nil.
	Notify func(state string)
	// Step is called at each step of a hot restart, in both processes, so that tests can kill them there. May be nil.
	Step func(name string)

	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
	// LogFile is where Logger writes, and KeyFiles are the files with secrets. Support bundles include the log and must not
	// reveal the secrets.
	LogFile  string
	KeyFiles []string
	// AccessLog is the file that gets a line for each connection, in LogFormat; "-" = standard output. Default: none.
	AccessLog, LogFormat string
	// Status configures the status endpoint and its access control. Default: off.
	Status status.Config
	// Traces configures where traces are sent, and what share of calls is traced. Default: off.
	Traces tracing.Config
	// Admin configures the admin API. Default: off.
	Admin Admin
	// Ready, if set, is called once with the bound addresses, "client" and perhaps "status" and "admin", when
	// clients are accepted.
	Ready func(addresses map[string]string)
}

// Bounds holds the limits of a Config that may change while the gateway runs.
type Bounds struct {
	Addresses     limit.Limits
	Trust         []netip.Prefix
	Calls, Frames limit.Rate
	Signals       limit.Rate
}

// Admin configures the admin API, through which operators reach the cluster. Listen is its address, TokenFile holds the operators'
// tokens, and Names are further allowed Host names; see admin.Config.
type Admin struct {
	Listen, TokenFile string
	Names             []string
	// Transport has an operator's certificate; the gateway uses it for nothing else.
	Transport *peer.Transport
	// Play is the URL of the web client, for a link on the dashboard; "" = none. Demo is set only in demo clusters.
	Play string
	Demo dashboard.Demo `json:"-"`
}

// Values of Config.Engine.
const (
	EngineEpoll = "epoll" // event loops, without a goroutine per client; Linux only
	EngineStd   = "std"   // the standard library, with a goroutine per client
)

// maxDrain is the upper limit of Config.Drain and Config.DrainDelay.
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
