// Package transport carries the requests of all Raft groups of a server to other servers, over two connections to each: one for entries and
// snapshots, whose bytes under way follow the line's measured rate, and one for all that must not wait behind them.
//
//	t := transport.New(transport.Config{Peers: peers, Timeout: 500 * time.Millisecond, Handler: handler})
//	t.Start()
//	err := t.Peer("node-2-0f").Vote(group, request, &response, time.Second, nil)
//
// It measures round trips, and silence by the time that this process has run; who owns it moves that clock (Tick). It knows no addresses (Peers), no
// disk and nothing of a group's state. Only pkg/raftgroup and its rooms may import it, and whoever gives them their Peers.
package transport
