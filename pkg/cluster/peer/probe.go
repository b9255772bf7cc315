package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"os"
	"syscall"
	"time"

	"teahouse/pkg/base/rawio"
	"teahouse/pkg/cluster/peer/peerpb"
)

// probeProtocol asks a Port which process is behind it. The Port answers in the handshake and closes the connection.
const probeProtocol = "probe"

// errProbed ends the acceptor's side of a probe. It is not a refusal.
var errProbed = errors.New("peer: answered a probe")

// Presence is what Probe found at an address.
type Presence int

const (
	// Absent means that the connection was refused, or that the listener does not belong to this cluster.
	Absent Presence = iota
	// Unreachable means that the connection attempt failed in another way: the host is down or cut off.
	Unreachable
	// Silent means that a listener accepted the connection and did not answer in time, as a paused process does.
	Silent
	// Answered means that a process of this cluster answered.
	Answered
)

// Probe reports which process listens at addr. Unlike Dial it works between processes of the same name, does not call
// Config.Admit at either end and replaces no connection. The Peer is set only for Answered.
//
// The wait for an answer is shorter than the handshake timeout, so Config.Admit may call Probe.
func (t *Transport) Probe(ctx context.Context, addr string) (Peer, Presence) {
	nc, err := t.connect(ctx, addr)
	if errors.Is(err, syscall.ECONNREFUSED) {
		return Peer{}, Absent
	}
	if err != nil {
		return Peer{}, Unreachable
	}
	defer nc.Close()
	ctx, cancel := context.WithTimeout(ctx, t.Stretch(t.cfg.HandshakeTimeout)*3/4)
	defer cancel()
	defer context.AfterFunc(ctx, func() { nc.SetDeadline(time.Unix(1, 0)) })()

	secured, who, err := t.secure(ctx, rawio.Conn(nc), tls.Client)
	if err == nil {
		err = write(secured, &peerpb.Hello{Protocol: probeProtocol})
	}
	var h *peerpb.Hello
	if err == nil {
		h, err = read(secured)
	}
	switch {
	case err != nil && (ctx.Err() != nil || errors.Is(err, os.ErrDeadlineExceeded)):
		return Peer{}, Silent
	case err != nil:
		return Peer{}, Absent
	case !t.Proven():
		who.Identity = Identity{h.GetClaim().GetCluster(), h.GetClaim().GetRole(), h.GetClaim().GetName()}
	}
	if who.Cluster != t.Self().Cluster || t.live.isRevoked(who) {
		return Peer{}, Absent
	}
	if who.Role == RoleNode && OwnsServer(who.Name, h.Server) {
		who.Server, who.Boot = h.Server, h.Boot
	}
	who.Run, who.Addr = h.Run, addr
	return who, Answered
}

// answerProbe is the acceptor's part of Probe.
func (t *Transport) answerProbe(nc net.Conn) error {
	return errors.Join(errProbed, write(nc, t.hello(Protocol{Name: probeProtocol})))
}
