package link

import (
	"errors"
	"fmt"
	"log/slog"
	"time"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/peer"
	"teahouse/pkg/versions"
)

// Methods that no player calls; cluster.proto has their messages.
const (
	MethodCreate   = "cluster.create"   // CreateTable, to the shard's leader
	MethodEnded    = "cluster.ended"    // TableEnded, to the coordinator's leader
	MethodYield    = "cluster.yield"    // Yield, to the leader of Request.group
	MethodOffer    = "cluster.offer"    // Yield with who is linked to the caller, to a replica of Request.group: would it serve at once?
	MethodJoin     = "cluster.join"     // Join, to the coordinator's leader
	MethodAlign    = "cluster.align"    // Align, to the leader of Request.group
	MethodLevel    = "cluster.level"    // Level, to the coordinator's leader
	MethodQueues   = "cluster.queues"   // Queues, to the coordinator's leader
	MethodDistrust = "cluster.distrust" // Distrust, to the coordinator's leader
	MethodNodes    = "cluster.nodes"    // Nodes, to the coordinator's leader
	MethodAudit    = "cluster.audit"    // Audit, to the coordinator's leader
	MethodWhy      = "cluster.why"      // Why, to the coordinator's leader
	MethodCollect  = "cluster.collect"  // Collect, to any node
	MethodVerbose  = "cluster.verbose"  // Verbose, to any node
	MethodSpare    = "cluster.spare"    // Spare, to the leader of Request.group
	MethodSeat     = "cluster.seat"     // Seated, to the leader of the shard of Request.table

	MethodPresent = "cluster.present" // Present, from a gateway to any node
	MethodUnled   = "cluster.unled"   // Unled, from a gateway to any node
	MethodLive    = "cluster.live"    // Live, from a gateway to any node
	MethodRelay   = "cluster.relay"   // the same, from that node to the coordinator's leader
	MethodRevoked = "cluster.revoked" // Revoked, from a gateway to the coordinator's leader
	MethodRenew   = "cluster.renew"   // Renew, from a gateway to a home node of the player
	MethodFollow  = "cluster.follow"  // Follow, from a gateway to every node
	MethodWatch   = "cluster.watch"   // Watch, from a gateway to the leader of the shard of Request.table
	MethodStale   = "cluster.stale"   // Stale, to every other node
	MethodTell    = "cluster.tell"    // Tell, to a home node of the players in it
	MethodObject  = "cluster.object"  // Object, to every other node
	MethodBan     = "cluster.ban"     // Ban, to the coordinator's leader
	MethodBoards  = "cluster.boards"  // Boards, to the coordinator's leader
	MethodOld     = "cluster.old"     // Old, to the coordinator's leader

	MethodMaintain = "cluster.maintain" // Maintain, to the coordinator's leader
	MethodPlace    = "cluster.place"    // Place, to the coordinator's leader
	MethodAnnounce = "cluster.announce" // Announcement, to the coordinator's leader

	// From any node to the coordinator's leader; their messages are the coordinator's:
	MethodFetch = "cluster.fetch" // Fetch
	MethodWho   = "cluster.who"   // Who

	// From a home node to the coordinator's leader, about Request.player:
	MethodEnter  = "cluster.enter"  // Enter
	MethodLeave  = "cluster.leave"  // Leave
	MethodRename = "cluster.rename" // Rename
)

// TopicKey and a key's id is a topic on which nothing is ever said. Gateways follow those of the keys whose session tokens they accept.
const TopicKey = "key "

// CallerOf is the role of the processes that may call a method.
func CallerOf(method string) string {
	switch method {
	case MethodCreate, MethodEnded, MethodYield, MethodOffer, MethodJoin, MethodAlign, MethodRelay, MethodEnter, MethodLeave, MethodRename, MethodTell, MethodStale, MethodObject, MethodFetch, MethodWho:
		return peer.RoleNode
	case MethodLevel, MethodQueues, MethodBan, MethodBoards, MethodOld, MethodMaintain, MethodPlace, MethodAnnounce, MethodDistrust, MethodNodes, MethodAudit, MethodWhy, MethodSeat, MethodSpare, MethodCollect, MethodVerbose:
		return peer.RoleAdmin
	}
	return peer.RoleGateway // for a player
}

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

	// PingEvery is the longest time without sending anything. Default 50 ms. Between two nodes,
	// this and DeadAfter are nodePace times as long.
	PingEvery time.Duration
	// DeadAfter is the silence after which the peer is considered dead; at least twice PingEvery.
	// Time for which this process itself was paused does not count. Default 300 ms, which an operator's link has operatorPace times.
	// A node waits gatewayPace times as long for a gateway.
	DeadAfter time.Duration

	// FlushWindow is how long a write waits for more frames while the link is busy with small ones and the process is short of CPU.
	// The accepting end adopts the dialing end's value. Default 200 µs; below 0 = never.
	FlushWindow time.Duration

	// MaxFrame is the longest body of a frame in bytes, both ways. Default 4 MiB.
	MaxFrame int
	// QueueFrames and QueueBytes bound the frames that are queued for writing; beyond them sending
	// fails with ErrFull. Defaults 32,768 frames and 8 MiB.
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
	setDefault(&c.QueueBytes, 8<<20)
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
