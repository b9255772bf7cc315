package transport

import (
	"context"
	"errors"
	"fmt"

	"teahouse/pkg/cluster/peer"
)

// ServerID identifies a server and is never reused: it consists of the node's name and the random id of
// its disk. It is also the Raft address.
type ServerID string

// Peers provides a server's authenticated connections to other servers.
type Peers interface {
	// Self returns this server's id; "" = it has none.
	Self() ServerID
	// Dial connects to a server. An error that wraps peer.ErrRefused or peer.ErrStranger means that a process answered, but
	// the handshake was refused.
	Dial(ctx context.Context, to ServerID, p peer.Protocol) (*peer.Conn, error)
	// Listen accepts the connections of other servers.
	Listen(p peer.Protocol) Listener
	// Refuses reports whether the server's address refuses connections.
	Refuses(ctx context.Context, id ServerID) bool
}

// Listener accepts the connections of one protocol. Accept fails after Close.
type Listener interface {
	Accept() (*peer.Conn, error)
	Close()
}

// ErrNoAddress means that a server's address is unknown.
var ErrNoAddress = errors.New("raftgroup: peer has no known address")

// Addressed implements Peers with network addresses.
type Addressed struct {
	Transport *peer.Transport
	Port      *peer.Port
	// Resolve is called for every dial, because a restarted server may listen elsewhere. It must not block.
	Resolve func(ServerID) (addr string, ok bool)
}

// Self implements Peers.
func (a Addressed) Self() ServerID { return ServerID(a.Transport.Server()) }

// Dial implements Peers.
func (a Addressed) Dial(ctx context.Context, to ServerID, p peer.Protocol) (*peer.Conn, error) {
	addr, ok := a.Resolve(to)
	if !ok {
		return nil, fmt.Errorf("%w: %s", ErrNoAddress, to)
	}
	return a.Transport.Dial(ctx, p, addr, peer.Target{Role: peer.RoleNode, Server: string(to)})
}

// Listen implements Peers.
func (a Addressed) Listen(p peer.Protocol) Listener { return a.Port.Listen(p) }

// Refuses implements Peers.
func (a Addressed) Refuses(ctx context.Context, id ServerID) bool {
	addr, ok := a.Resolve(id)
	return ok && a.Transport.Refuses(ctx, addr)
}
