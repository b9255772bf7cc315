package peer

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"strings"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/peer/peerpb"
	"teahouse/pkg/cluster/versions"
)

// maxHello bounds a Hello in bytes.
const maxHello = 4 << 10

// greet exchanges Hellos as the dialer, after the TLS handshake.
func (t *Transport) greet(nc net.Conn, who Peer, p Protocol, want Target) (*Conn, error) {
	mine := t.hello(p)
	mine.Name, mine.Wanted = want.Name, want.Server
	if err := write(nc, mine); err != nil {
		return nil, err
	}
	theirs, err := read(nc)
	if err != nil {
		return nil, err
	}
	if t.live.isRevoked(who) {
		return nil, who.errRevoked()
	}
	// A node discards its data on this word, so only the node that it has dialed may give it.
	if isDialed := who.Role == RoleNode && (want.Name == "" || who.Name == want.Name); theirs.Outdated && (isDialed || !t.Proven()) {
		if t.cfg.Outdated != nil {
			t.cfg.Outdated(who)
		}
		return nil, ErrOutdated
	}
	if theirs.Refused != "" {
		return nil, fmt.Errorf("%w by the peer: %.300q", ErrRefused, theirs.Refused)
	}
	peer, err := t.meet(nc, who, p, theirs)
	switch {
	case err != nil:
		return nil, err
	case want.Role != "" && peer.Role != want.Role, want.Name != "" && peer.Name != want.Name, want.Server != "" && peer.Server != want.Server:
		return nil, fmt.Errorf("%w: connected to %s, expected %s", ErrRefused, peer, want)
	}
	return t.live.add(&Conn{Conn: nc, Peer: peer, transport: t})
}

// answer exchanges Hellos as the acceptor, after the TLS handshake.
func (t *Transport) answer(nc net.Conn, who Peer, protocols func(name string) (Protocol, bool)) (*Conn, error) {
	theirs, err := read(nc)
	if err != nil {
		return nil, err
	}
	if theirs.Protocol == probeProtocol {
		return nil, t.answerProbe(nc)
	}
	p, known := protocols(theirs.Protocol)
	if !known {
		return nil, refuse(nc, fmt.Errorf("%w: %s does not accept connections for protocol %.32q", ErrRefused, t.Self(), theirs.Protocol))
	}
	peer, err := t.meet(nc, who, p, theirs)
	if self := t.Self(); err == nil && (theirs.Name != "" && theirs.Name != self.Name || theirs.Wanted != "" && theirs.Wanted != t.cfg.Server) {
		err = fmt.Errorf("%w: this is %s, not %s", ErrRefused, Peer{Identity: self, Server: t.cfg.Server}, Target{Name: theirs.Name, Server: theirs.Wanted})
	}
	if err != nil {
		return nil, refuse(nc, err)
	}
	if err := write(nc, t.hello(p)); err != nil {
		return nil, err
	}
	return t.live.add(&Conn{Conn: nc, Peer: peer, transport: t})
}

// refuse sends the peer a Hello with err as the reason for the refusal, and returns err.
func refuse(nc net.Conn, err error) error {
	return errors.Join(err, write(nc, &peerpb.Hello{Refused: err.Error(), Outdated: errors.Is(err, ErrOutdated)}))
}

func (t *Transport) hello(p Protocol) *peerpb.Hello {
	h := &peerpb.Hello{Protocol: p.Name, Oldest: p.Versions.Min, Newest: p.Versions.Max, Server: t.cfg.Server, Boot: t.cfg.Boot, Run: t.run, After: t.after.Load()}
	if !t.Proven() {
		self := t.Self()
		h.Claim = &peerpb.Claim{Cluster: self.Cluster, Role: self.Role, Name: self.Name}
	}
	return h
}

// meet checks the peer's Hello, and returns the peer or the reason for refusing it.
func (t *Transport) meet(nc net.Conn, who Peer, p Protocol, h *peerpb.Hello) (Peer, error) {
	self := t.Self()
	if !t.Proven() {
		who.Identity = Identity{h.GetClaim().GetCluster(), h.GetClaim().GetRole(), h.GetClaim().GetName()}
		if err := who.Identity.Validate(); err != nil {
			return Peer{}, fmt.Errorf("%w: %w", ErrStranger, err)
		}
		if who.Cluster != self.Cluster {
			return Peer{}, fmt.Errorf("%w: the peer is %s, but this process belongs to cluster %s", ErrStranger, who, self.Cluster)
		}
	}
	peer := who
	peer.Server, peer.Boot, peer.Run, peer.After, peer.Addr = h.Server, h.Boot, h.Run, h.After, nc.RemoteAddr().String()
	peer.Protocol = p.Name
	speaks := versions.Range{Min: h.Oldest, Max: h.Newest}
	var common bool
	peer.Version, common = versions.Common(p.Versions, speaks)
	switch {
	case !common:
		return peer, fmt.Errorf("%w: no version of %s in common: %s speaks %v, %s speaks %v", ErrRefused, p.Name, self, p.Versions, who.Identity, speaks)
	case t.live.isRevoked(who):
		return peer, who.errRevoked()
	case who.Role == self.Role && who.Name == self.Name:
		return peer, fmt.Errorf("%w: the peer has the same name as this process, %s", ErrRefused, who.Identity)
	case h.Server != "" && (who.Role != RoleNode || !OwnsServer(who.Name, h.Server)):
		return peer, fmt.Errorf("%w: server id %s does not belong to %s", ErrRefused, h.Server[:min(len(h.Server), 2*MaxName)], who.Identity)
	}
	if t.cfg.Admit != nil {
		return peer, t.cfg.Admit(peer)
	}
	return peer, nil
}

// OwnsServer reports whether a Raft server id belongs to the node with this name. The id is the name, a dash, and a disk id
// that contains no dash.
func OwnsServer(name, server string) bool {
	disk, ok := strings.CutPrefix(server, name+"-")
	return ok && disk != "" && !strings.Contains(disk, "-")
}

func (p Peer) String() string {
	if p.Server != "" {
		return fmt.Sprintf("%s (%s)", p.Identity, p.Server)
	}
	return p.Identity.String()
}

func (t Target) String() string {
	return strings.Join(strings.Fields(t.Role+" "+t.Name+" "+t.Server), " ")
}

func write(w io.Writer, h *peerpb.Hello) error {
	b, err := proto.MarshalOptions{}.MarshalAppend(make([]byte, 2, 256), h)
	if err != nil {
		return err
	}
	if len(b) > maxHello {
		return fmt.Errorf("%w: a Hello of %d bytes", ErrRefused, len(b))
	}
	binary.BigEndian.PutUint16(b, uint16(len(b)-2))
	_, err = w.Write(b)
	return err
}

func read(r io.Reader) (*peerpb.Hello, error) {
	var head [2]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint16(head[:])
	if n > maxHello {
		return nil, fmt.Errorf("%w: the peer uses a different protocol", ErrStranger)
	}
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return nil, err
	}
	h := new(peerpb.Hello)
	if err := proto.Unmarshal(b, h); err != nil {
		return nil, fmt.Errorf("%w: the peer uses a different protocol", ErrStranger)
	}
	return h, nil
}
