package session

import (
	"sync/atomic"

	"teahouse/gateway/relay"
	"teahouse/pkg/base/latency"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// counters are shared by all sessions of a hub.
type counters struct {
	accepted, framesIn, framesOut, writes            atomic.Uint64
	calls, refused, attachesRefused, cut             atomic.Uint64
	pushes, pushesDropped, repeats, gaps, reattaches atomic.Uint64
	callsTooOften, hintsRefused, unread              atomic.Uint64
	bindingsRead, matchesTold, roundTrips, waits     atomic.Uint64
	presences, notices, pings, heartbeats            atomic.Uint64
	renewed, revoked, departed, adopted              atomic.Uint64
	bytesIn, bytesOut                                atomic.Uint64
	watchersBehind                                   atomic.Uint64
	signalsIn, signalsOut                            atomic.Uint64
	signalsDropped                                   [relay.Reasons]atomic.Uint64
	byes                                             [byeCodes]atomic.Uint64
	lag                                              latency.Histogram
}

// byeCodes is one more than the highest code that a Bye may carry.
const byeCodes = int(wirepb.Code_LOGGED_OUT) + 1

// Stats counts what happened to the clients of a gateway.
type Stats struct {
	Sessions      int    // sessions open now
	Accepted      uint64 // connections admitted
	Cut           uint64 // connections that ended inside a frame
	FramesIn      uint64
	FramesOut     uint64
	InBytes       uint64 // frame bytes, without TLS overhead
	OutBytes      uint64
	Writes        uint64 // system calls that carried FramesOut
	Pings         uint64 `help:"Pings received from clients. Each is answered with a Pong."`
	Heartbeats    uint64 `help:"Pings sent to clients because nothing else was sent to them."`
	Calls         uint64 // calls accepted, as opposed to Refused
	Refused       uint64 // calls that the gateway has rejected without asking a node
	TooOften      uint64 // attach and watch calls beyond Config.Attaches; included in Refused
	CallsTooOften uint64 // calls beyond Config.Calls or the rate limit of challenges; included in Refused
	HintsTooOften uint64 // hint requests beyond Config.Hints; included in Refused
	Unread        uint64 // calls of clients that do not read their replies; included in Refused
	Pushes        uint64 // pushes from nodes that were forwarded to clients
	PushesDropped uint64 // not forwarded, as for an unknown session, or another stream or epoch
	Repeats       uint64 // pushes that had been forwarded before
	Gaps          uint64 // pushes that came after a missing one
	Reattaches    uint64 // attaches by the gateway itself
	BindingsRead  uint64
	Presences     uint64 // presence reports sent to the coordinator
	MatchesTold   uint64
	Notices       uint64                 // notices about neither the client's own table nor a queue
	RoundTrips    uint64                 // lag measurements of clients at tables
	Waits         uint64                 // notices that a client's table has no leader
	Renewed       uint64                 // tokens renewed
	Revoked       uint64                 // revocations received from the coordinator
	Departed      uint64                 // sessions released for a hot restart
	Adopted       uint64                 // sessions taken over in a hot restart
	Unseen        uint64                 // updates that a spectator missed because it read too slowly
	Byes          map[wirepb.Code]uint64 `metric:"label=code"`      // Byes sent, by code
	Connections   map[string]int         `metric:"label=transport"` // open sessions by transport: tcp, tls, ws or wss
	Lag           latency.Snapshot       // durations of the RoundTrips

	SignalsIn      uint64                  `help:"Signals received from clients, including the dropped ones."`
	SignalsOut     uint64                  `help:"Signals delivered to players."`
	SignalsDropped map[relay.Reason]uint64 `metric:"label=reason" help:"Signals that the gateway has dropped. SLOW_READER counts each listener."`

	Unverified int              `help:"Logins that are waiting for the verification of their token."`
	VerifyWait latency.Snapshot `help:"Time that logins waited for the verification of their token, in seconds."`
}

// Stats returns the current counters. It may be called at any time.
func (h *Hub) Stats() Stats {
	c := &h.stats
	s := Stats{
		Sessions: h.Len(), Connections: h.transports(), InBytes: c.bytesIn.Load(), OutBytes: c.bytesOut.Load(),
		Accepted: c.accepted.Load(), FramesIn: c.framesIn.Load(), FramesOut: c.framesOut.Load(), Writes: c.writes.Load(),
		Cut: c.cut.Load(), Calls: c.calls.Load(), Refused: c.refused.Load(), TooOften: c.attachesRefused.Load(),
		CallsTooOften: c.callsTooOften.Load(), HintsTooOften: c.hintsRefused.Load(), Unread: c.unread.Load(),
		Pushes: c.pushes.Load(), PushesDropped: c.pushesDropped.Load(), Repeats: c.repeats.Load(), Gaps: c.gaps.Load(),
		Reattaches: c.reattaches.Load(), BindingsRead: c.bindingsRead.Load(), Presences: c.presences.Load(), Notices: c.notices.Load(), MatchesTold: c.matchesTold.Load(), RoundTrips: c.roundTrips.Load(), Waits: c.waits.Load(),
		Renewed: c.renewed.Load(), Revoked: c.revoked.Load(), Departed: c.departed.Load(), Adopted: c.adopted.Load(), Unseen: c.watchersBehind.Load(),
		Pings: c.pings.Load(), Heartbeats: c.heartbeats.Load(), Byes: map[wirepb.Code]uint64{}, Lag: c.lag.Snapshot(),
		Unverified: len(h.unverified.ready), VerifyWait: h.unverified.waited.Snapshot(),
		SignalsIn: c.signalsIn.Load(), SignalsOut: c.signalsOut.Load(), SignalsDropped: map[relay.Reason]uint64{},
	}
	for reason := range c.signalsDropped {
		if n := c.signalsDropped[reason].Load(); n > 0 {
			s.SignalsDropped[relay.Reason(reason)] = n
		}
	}
	for code := range c.byes {
		if n := c.byes[code].Load(); n > 0 {
			s.Byes[wirepb.Code(code)] = n
		}
	}
	return s
}

// Signals returns how many signals the gateway has received from clients and delivered to them.
func (h *Hub) Signals() uint64 { return h.stats.signalsIn.Load() + h.stats.signalsOut.Load() }

// schemes name the transports, in the order of session.transport.
var schemes = [...]string{"tcp", "tls", "ws", "wss"}

func (s *session) transport() (index int) {
	if _, frames := s.framer.(wire.Binary); !frames {
		index = 2
	}
	if s.secure {
		index++
	}
	return index
}

func (h *Hub) transports() map[string]int {
	h.mu.RLock()
	defer h.mu.RUnlock()
	counts := make(map[string]int, len(schemes))
	for i, scheme := range schemes {
		counts[scheme] = h.open[i]
	}
	return counts
}
