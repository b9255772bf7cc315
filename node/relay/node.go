package relay

import (
	"cmp"
	"sync/atomic"

	"teahouse/pkg/wire/wirepb"
)

const (
	// DefaultTableBytes and MaxTableBytes are the default and the highest limit on a table's kept signals.
	DefaultTableBytes, MaxTableBytes = 256 << 10, 1 << 20
	// nodeBytes limits the kept signals of a node, with those that wait for spectators.
	nodeBytes = 256 << 20
)

// Node holds the limits and counters that the relays of a node's shards share. It is safe for concurrent use.
type Node struct {
	tableBytes int

	bytes                 atomic.Int64
	received, sent, syncs atomic.Uint64
	unshown               atomic.Uint64
	dropped               [wirepb.SignalsDropped_SLOW_READER + 1]atomic.Uint64
}

// NewNode returns a Node whose tables may each keep tableBytes; 0 = DefaultTableBytes.
func NewNode(tableBytes int) *Node { return &Node{tableBytes: cmp.Or(tableBytes, DefaultTableBytes)} }

func (n *Node) has(bytes int) bool { return n.bytes.Load()+int64(bytes) <= nodeBytes }

// Stats describes the signals of the tables that a node leads or has led.
type Stats struct {
	Received  uint64                                  `help:"Signals received from gateways."`
	Sent      uint64                                  `help:"Copies of signals sent to gateways."`
	Dropped   map[wirepb.SignalsDropped_Reason]uint64 `metric:"label=reason" help:"Signals that the node has dropped."`
	Unshown   uint64                                  `help:"Public signals that spectators missed because too many were waiting."`
	Syncs     uint64                                  `help:"Requests of sessions for the kept signals that they lack."`
	KeptBytes int                                     `help:"Size of the kept signals, and of those that wait for spectators, in bytes."`
}

// Stats returns the current counters.
func (n *Node) Stats() Stats {
	s := Stats{
		Received: n.received.Load(), Sent: n.sent.Load(), Unshown: n.unshown.Load(), Syncs: n.syncs.Load(), KeptBytes: int(n.bytes.Load()),
		Dropped: make(map[wirepb.SignalsDropped_Reason]uint64),
	}
	for reason := range n.dropped {
		if count := n.dropped[reason].Load(); count > 0 {
			s.Dropped[wirepb.SignalsDropped_Reason(reason)] = count
		}
	}
	return s
}
