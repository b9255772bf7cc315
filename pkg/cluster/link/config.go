package link

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game/budget"
)

// TopicKey plus a key's id is a topic that carries no notices. A gateway follows it to show that it accepts session tokens
// signed with that key.
const TopicKey = "key "

// Revoked returns the serial numbers of the certificates that a member list revokes, for peer.Transport.Revoke.
func Revoked(m *linkpb.Members) (serials []string) {
	for _, c := range m.GetRevoked() {
		serials = append(serials, c.GetSerial())
	}
	return serials
}

// nodePace is the factor by which heartbeats between two nodes are slower. That delays no player: Raft monitors its own
// connections, a killed process breaks the link at once, and nodes retry their calls. Each ping costs an idle node about 20 µs.
const nodePace = 4

// operatorPace multiplies DeadAfter on a link to or from an operator. An operator has no faster route to fail over to, may be
// far away, and is needed most when the nodes are overloaded.
const operatorPace = 10

// gatewayPace multiplies DeadAfter when a node waits for a silent gateway. No failover depends on that timeout, whereas closing
// the link of a gateway that is only short of CPU fails its calls in flight and makes it ask for new leaders.
const gatewayPace = 10

// The default and the maximum of Config.FlushWindow.
const DefaultFlushWindow, MaxFlushWindow = 200 * time.Microsecond, 10 * time.Millisecond

// stalledPace multiplies DeadAfter while this end has stopped reading requests because the peer is not reading its answers.
const stalledPace = 10

// minFrame is the smallest MaxFrame that all frames without a payload fit in.
const minFrame = 4 << 10

// Config sets the timeouts and limits of a link. A zero field means its default.
type Config struct {
	// Transport opens the connections and authenticates both ends. Required.
	Transport *peer.Transport

	// Versions are the protocol versions that this end supports. The highest common one is chosen, and without one the
	// link is refused. Default versions.Link.
	Versions versions.Range

	// PingEvery is how often a link checks a peer that is close to its timeout; pings are half as frequent. Default 50 ms. Between
	// two nodes, this and DeadAfter are nodePace times as long.
	PingEvery time.Duration
	// DeadAfter is the heartbeat timeout, after which a silent peer is considered dead; at least twice PingEvery. Time for
	// which this process itself was paused does not count. Default 300 ms. It is multiplied by operatorPace on an operator's
	// link, and by gatewayPace when a node waits for a gateway.
	DeadAfter time.Duration

	// FlushWindow is how long a write waits for more frames while the link is busy with small ones and the process is short of CPU.
	// The accepting end adopts the dialing end's value. Default 200 µs; below 0 = never.
	FlushWindow time.Duration
	// Level is the highest cluster level that a gateway supports, which its links report. Default: none.
	Level uint32

	// MaxFrame is the longest body of a frame in bytes, both ways. Default 4 MiB.
	MaxFrame int
	// QueueFrames and QueueBytes bound the frames that are queued for writing; beyond them sending
	// fails with ErrFull. Defaults 32,768 frames and 28 MiB, which holds the views of six moves at the largest table.
	QueueFrames int
	QueueBytes  int
	// MaxCalls bounds the calls without a response yet; beyond it Go fails with ErrBusy. Default
	// 16,384.
	MaxCalls int

	// Contacts records all links, for the status endpoint. May be nil.
	Contacts *Contacts
	// Logger receives messages for the operator. Default: no logging.
	Logger *slog.Logger
}

// WithDefaults fills in zero fields and refuses values that cannot work. Dial, Serve and NewPool call it themselves.
func (c Config) WithDefaults() (Config, error) {
	setDefault(&c.Versions, versions.Link())
	setDefault(&c.PingEvery, 50*time.Millisecond)
	setDefault(&c.DeadAfter, 300*time.Millisecond)
	setDefault(&c.FlushWindow, DefaultFlushWindow)
	setDefault(&c.MaxFrame, 4<<20)
	setDefault(&c.QueueFrames, 32<<10)
	setDefault(&c.QueueBytes, 6*budget.Position)
	setDefault(&c.MaxCalls, 16<<10)
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	switch {
	case c.Transport == nil:
		return c, errors.New("link: Transport is missing")
	case !c.Versions.Valid():
		return c, fmt.Errorf("link: no versions from %d to %d", c.Versions.Min, c.Versions.Max)
	case c.PingEvery < 0 || c.DeadAfter < 2*c.PingEvery:
		return c, errors.New("link: DeadAfter must be at least twice PingEvery")
	case c.MaxFrame < minFrame || c.QueueFrames < 1 || c.QueueBytes < 1 || c.MaxCalls < 1:
		return c, errors.New("link: a limit is too small")
	}
	return c, nil
}

func setDefault[T comparable](field *T, value T) {
	var zero T
	if *field == zero {
		*field = value
	}
}

// protocol identifies links in the handshake of package peer.
func (c Config) protocol() peer.Protocol { return peer.Protocol{Name: "link", Versions: c.Versions} }
