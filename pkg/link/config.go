package link

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/peer"
	"teahouse/pkg/versions"
)

// TopicKey and a key's id is a topic on which nothing is ever said. Gateways follow those of the keys whose session tokens they accept.
const TopicKey = "key "

// Revoked are the serial numbers of the certificates that a member list revokes, for peer.Transport.Revoke.
func Revoked(m *linkpb.Members) (serials []string) {
	for _, c := range m.GetRevoked() {
		serials = append(serials, c.GetSerial())
	}
	return serials
}

// nodePace is how much slower the keep-alive between two nodes is. No player waits for their
// silence to be noticed: Raft watches its own connections, a killed process breaks the link at
// once, and nodes repeat their calls. Each ping costs an idle node some 20 µs.
const nodePace = 4

// operatorPace is how many times DeadAfter a link to or from an operator may be silent. He has no second way on which it would go faster, may be far
// away, and is most needed when nodes are short of time.
const operatorPace = 10

// gatewayPace is how many times DeadAfter a node waits for a silent gateway. No failover waits for that, whereas closing the link of
// a gateway that is only short of CPU fails its open calls and makes it ask for new leaders.
const gatewayPace = 10

// Config.FlushWindow by default, and the longest that makes sense.
const DefaultFlushWindow, MaxFlushWindow = 200 * time.Microsecond, 10 * time.Millisecond

// stalledPace is how many times DeadAfter a peer may take to read the answers that keep its requests from being read.
const stalledPace = 10

// minFrame is the smallest MaxFrame that all frames without a payload fit in.
const minFrame = 4 << 10

// Config sets the bounds of a link. A zero field means its default.
type Config struct {
	// Transport makes the connections, and proves who is at both ends. Required.
	Transport *peer.Transport

	// Versions are those of the protocol that this end speaks; the highest one that both
	// ends speak is chosen, and without one the link is refused. Default versions.Link.
	Versions versions.Range

	// PingEvery is how often a link checks for silence; every second check sends a ping. Default 50 ms. Between two nodes,
	// this and DeadAfter are nodePace times as long.
	PingEvery time.Duration
	// DeadAfter is the silence after which the peer is considered dead; at least twice PingEvery.
	// Time for which this process itself was paused does not count. Default 300 ms, which an operator's link has operatorPace times.
	// A node waits gatewayPace times as long for a gateway.
	DeadAfter time.Duration

	// FlushWindow is how long a write waits for more frames while the link is busy with small ones and the process is short of CPU.
	// The accepting end adopts the dialing end's value. Default 200 µs; below 0 = never.
	FlushWindow time.Duration
	// Level is the highest cluster level that a gateway supports, which its links report. Default: none.
	Level uint32

	// MaxFrame is the longest body of a frame in bytes, both ways. Default 4 MiB.
	MaxFrame int
	// QueueFrames and QueueBytes bound the frames that are queued for writing; beyond them sending
	// fails with ErrFull. Defaults 32,768 frames and 28 MiB, which is six moves at the largest table.
	QueueFrames int
	QueueBytes  int
	// MaxCalls bounds the calls without a response yet; beyond it Go fails with ErrBusy. Default
	// 16,384.
	MaxCalls int

	// Contacts is told of all links, for a status page. May be nil.
	Contacts *Contacts
	// Logger gets what an operator should know. Default: no logging.
	Logger *slog.Logger
}

// WithDefaults fills in zero fields and refuses values that cannot work. Dial, Accept, Serve and
// NewPool call it themselves.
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

// protocol is how links are called in the handshake.
func (c Config) protocol() peer.Protocol { return peer.Protocol{Name: "link", Versions: c.Versions} }
