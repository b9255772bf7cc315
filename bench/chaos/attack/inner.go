package attack

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"path"
	"path/filepath"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peerpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Inner lists the attacks on a node's port for cluster-internal traffic.
func Inner() []Attack {
	return []Attack{
		{"silent", "connect and say nothing", Silent},
		{"half-handshakes", "begin a TLS handshake, and no more", HalfHandshakes},
		{"forgers", "shake hands with certificates of one's own authority, under the right names", forgers("link")},
		{"rogue-gateway", "with a gateway's certificate, call what only nodes and operators may", RogueGateway},
		{"rogue-node", "with a node's certificate, act for players", RogueNode},
	}
}

// HalfHandshakes holds connections open in the middle of a TLS ClientHello.
func HalfHandshakes(ctx context.Context, target Target) (Seen, error) {
	return target.lines(ctx, func(l *line) {
		l.write([]byte{22, 3, 1, 2, 0, 1, 0, 1, 0xfc, 3, 3}) // the header of a 508-byte ClientHello, and two bytes of its body
		l.await()
	})
}

// forgers poses as a node with a certificate that is correct except for its CA. An accepted handshake counts as Answered.
func forgers(protocol string) func(context.Context, Target) (Seen, error) {
	return func(ctx context.Context, target Target) (Seen, error) {
		if err := target.check(); err != nil {
			return Seen{}, err
		}
		cluster, name := target.overhear(ctx)
		cert, err := forged(cluster, name)
		if err != nil {
			return Seen{}, err
		}
		hello, err := proto.Marshal(&peerpb.Hello{Protocol: protocol, Oldest: 1, Newest: 1 << 10, Server: name + "-disk", Boot: 1})
		if err != nil {
			return Seen{}, err
		}
		return target.lines(ctx, func(l *line) {
			c := tls.Client(l, &tls.Config{Certificates: []tls.Certificate{cert}, InsecureSkipVerify: true})
			if _, err := c.Write(append([]byte{0, byte(len(hello))}, hello...)); err != nil {
				l.ended(err)
				return
			}
			l.notes.add(func(s *Seen) { s.Sent++ })
			head := make([]byte, 2)
			_, err := io.ReadFull(c, head)
			answer := make([]byte, int(head[0])<<8|int(head[1]))
			if err == nil {
				_, err = io.ReadFull(c, answer)
			}
			theirs := new(peerpb.Hello)
			switch {
			case err != nil || proto.Unmarshal(answer, theirs) != nil:
				l.ended(cmp.Or(err, io.EOF))
			case theirs.Refused != "":
				l.notes.add(func(s *Seen) { s.Refused["STRANGER"]++ })
			default:
				l.notes.add(func(s *Seen) { s.Answered++ })
			}
		})
	}
}

// overhear reads the cluster id from the certificate that the target presents to any TLS client. It also returns a node name
// that differs from the target's.
func (target Target) overhear(ctx context.Context) (cluster, name string) {
	cluster, name = "teahouse", "node-1"
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	conn, err := target.From.Dialer()(ctx, target.Addr)
	if err != nil {
		return cluster, name
	}
	defer conn.Close()
	c := tls.Client(conn, &tls.Config{InsecureSkipVerify: true, VerifyConnection: func(s tls.ConnectionState) error {
		for _, cert := range s.PeerCertificates {
			for _, who := range cert.URIs {
				cluster = who.Host
				if path.Base(who.Path) == name {
					name = "node-2"
				}
			}
		}
		return errors.New("that was all")
	}})
	c.HandshakeContext(ctx) // always fails: VerifyConnection aborts it
	return cluster, name
}

// forged returns a node certificate signed by a newly created CA.
func forged(cluster, name string) (cert tls.Certificate, err error) {
	a, err := peer.NewAuthority(cluster)
	if err != nil {
		return cert, err
	}
	b, err := a.Issue(peer.RoleNode, name, time.Hour)
	if err != nil {
		return cert, err
	}
	dir, removeDir, err := durable.TempDir("attack")
	if err != nil {
		return cert, err
	}
	defer removeDir()
	if err := b.Write(dir); err != nil {
		return cert, err
	}
	return tls.LoadX509KeyPair(filepath.Join(dir, "tls.crt"), filepath.Join(dir, "tls.key"))
}

// RogueGateway uses a gateway certificate to call methods reserved for other roles.
func RogueGateway(ctx context.Context, target Target) (Seen, error) {
	return target.rogue(ctx, peer.RoleGateway, forbidden(peer.RoleGateway))
}

// forbidden lists the cluster methods that a role may not call.
func forbidden(role string) (names []string) {
	for _, m := range link.Methods() {
		if m.Caller != role {
			names = append(names, m.Name)
		}
	}
	return names
}

// RogueNode uses a node certificate to call player methods and methods reserved for other roles.
func RogueNode(ctx context.Context, target Target) (Seen, error) {
	methods := forbidden(peer.RoleNode)
	for _, m := range wire.NewMethods().All() {
		methods = append(methods, m.Name)
	}
	return target.rogue(ctx, peer.RoleNode, methods)
}

// rogue calls the methods in turn as a cluster process. It models one stolen key, so it uses one connection and ignores Size.
func (target Target) rogue(ctx context.Context, role string, methods []string) (Seen, error) {
	if target.Authority == nil {
		return Seen{}, errors.New("attack: this test requires a certificate of the cluster")
	}
	bundle, err := target.Authority.Issue(role, "rogue", time.Hour)
	if err != nil {
		return Seen{}, err
	}
	creds, err := bundle.Credentials()
	if err != nil {
		return Seen{}, err
	}
	transport, err := peer.New(peer.Config{Credentials: creds})
	if err != nil {
		return Seen{}, err
	}
	target.Size = 1
	return target.each(ctx, func(ctx context.Context, n *notes) {
		for ctx.Err() == nil {
			conn, err := link.Dial(ctx, link.Config{Transport: transport}, target.Addr, peer.Target{Role: peer.RoleNode}, link.Handler{})
			if err == nil {
				n.add(func(s *Seen) { s.Opened++; s.Most = 1 })
				n.abuse(ctx, conn, methods)
				conn.Close()
				<-conn.Done()
			} else if ctx.Err() == nil {
				n.add(func(s *Seen) { s.Failed++ })
			}
			retry.Sleep(ctx, pause)
		}
	})
}

// abuse calls every method until the link or ctx ends.
func (n *notes) abuse(ctx context.Context, conn *link.Conn, methods []string) {
	for {
		for _, method := range methods {
			answer, err := conn.Call(ctx, &linkpb.Request{Method: method, Group: 1, Table: 1<<40 | 1, Player: 1, Epoch: 1 << 60, Session: 1})
			if ctx.Err() != nil {
				return
			}
			n.add(func(s *Seen) {
				s.Sent++
				switch {
				case err != nil:
					s.Ends["closed"]++
				case answer.Code == wirepb.Code_OK:
					s.Answered++
				default:
					s.Refused[answer.Code.String()]++
				}
			})
			if err != nil {
				return
			}
		}
	}
}
