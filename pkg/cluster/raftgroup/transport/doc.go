// Package transport carries the requests of all Raft groups of a server to other servers, over two connections to each. One is
// for entries and snapshots, and limits the bytes in flight by the measured throughput. The other is for requests that must not
// wait behind them.
//
//	t := transport.New(transport.Config{Peers: peers, Versions: versions.Raft(), Timeout: timeout, Handler: handler, Logger: log})
//	t.Start()
//	err := t.Peer("node-2-0f").Vote(group, request, &response, time.Second, nil)
//
// The package measures round-trip times, and measures a peer's silence by a clock that stops while this process is paused. The
// owner advances that clock with Tick. The package knows no addresses (see Peers), no disk and no group state. Only pkg/cluster/raftgroup,
// its subpackages, and the code that provides their Peers may import it.
package transport
