package enroll

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	mathrand "math/rand/v2"
	"net"
	"strings"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/peer"
)

// hedgeAfter is how long a node may take to answer before the next one is asked too.
const hedgeAfter = time.Second

var backoff = retry.Backoff{Min: 250 * time.Millisecond, Max: 2 * time.Second}

// Client asks a cluster's nodes for a certificate.
type Client struct {
	// Nodes returns the link addresses at which the cluster's nodes may be. If it finds none, its error says why.
	Nodes func(ctx context.Context, cluster string) ([]string, error)
	// Connect opens a connection, for simulations. Default: TCP.
	Connect func(ctx context.Context, addr string) (net.Conn, error)
	Logger  *slog.Logger
}

// application is a Request with what the handshake needs.
type application struct {
	Request
	own          tls.Certificate
	cluster, pin string
}

// refusal is an answer that repeating the request will not change. If it is from a node of the cluster, other nodes would give it too.
type refusal struct {
	cause       string
	fromCluster bool
}

func (r refusal) Error() string { return r.cause }

// Join gets a Grant for a name and a key. It waits, and logs why, while no node can be reached or the cluster cannot decide.
func (c Client) Join(ctx context.Context, t Token, name string, key ed25519.PrivateKey) (Grant, error) {
	self := &x509.Certificate{NotAfter: time.Now()}
	der, err := x509.CreateCertificate(rand.Reader, self, self, key.Public(), key)
	if err != nil {
		return Grant{}, err
	}
	own := tls.Certificate{Certificate: [][]byte{der}, PrivateKey: key}
	return c.insist(ctx, application{Request{Token: t.Text(), Name: name}, own, t.Cluster, t.Pin})
}

// insist repeats a request until it is granted or refused for good.
func (c Client) insist(ctx context.Context, a application) (Grant, error) {
	logged := make(map[string]bool)
	for failures := 1; ; failures++ {
		grant, err := c.askAny(ctx, a)
		if ctx.Err() != nil {
			return Grant{}, ctx.Err()
		}
		if _, final := errors.AsType[refusal](err); err == nil || final {
			return grant, err
		}
		if failures%remindEvery == 0 {
			clear(logged)
		}
		for cause := range strings.SplitSeq(err.Error(), "; and ") {
			if !logged[cause] {
				c.Logger.Warn("waiting to join the cluster", "cause", cause)
			}
			logged[cause] = true
		}
		retry.Sleep(ctx, backoff.Jittered(failures))
	}
}

// remindEvery is the number of attempts after which a cause is logged again.
const remindEvery = 30

// askAny asks the nodes in random order, until one decides. The error is a refusal only if the cluster has refused, or if every
// address has.
func (c Client) askAny(ctx context.Context, a application) (Grant, error) {
	addresses, err := c.Nodes(ctx, a.cluster)
	if len(addresses) == 0 {
		return Grant{}, err
	}
	ctx, cancel := context.WithCancel(ctx)
	type answer struct {
		addr  string
		grant Grant
		err   error
	}
	answers := make(chan answer)
	left, pending := mathrand.Perm(len(addresses)), 0
	defer func() {
		cancel()
		for range pending {
			<-answers
		}
	}()
	var causes []string
	allRefuse := true
	for len(left)+pending > 0 {
		var hedge <-chan time.Time
		if len(left) > 0 {
			addr := addresses[left[0]]
			left, pending, hedge = left[1:], pending+1, time.After(hedgeAfter)
			go func() {
				grant, err := c.ask(ctx, addr, a)
				answers <- answer{addr, grant, err}
			}()
		}
		select {
		case <-hedge:
		case got := <-answers:
			pending--
			r, refused := errors.AsType[refusal](got.err)
			if _, undecided := errors.AsType[undecided](got.err); got.err == nil || r.fromCluster || undecided {
				return got.grant, got.err
			}
			allRefuse = allRefuse && refused
			causes = append(causes, fmt.Sprint(got.addr, " ", got.err))
		}
	}
	if allRefuse {
		return Grant{}, refusal{cause: strings.Join(causes, "; and ")}
	}
	return Grant{}, errors.New(strings.Join(causes, "; and "))
}

// undecided is a node's answer that the cluster may grant the request later.
type undecided string

func (u undecided) Error() string { return string(u) }

// ask makes a request at one address. An error that is not from the cluster continues a sentence that begins with the address.
func (c Client) ask(ctx context.Context, addr string, a application) (Grant, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	nc, err := c.connect(ctx, addr)
	if err != nil {
		return Grant{}, fmt.Errorf("cannot be reached (%w): check that a node runs there, and that no firewall blocks its link port", causeOf(err))
	}
	defer nc.Close()
	defer context.AfterFunc(ctx, func() { nc.Close() })()
	conn := tls.Client(nc, &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: []string{peer.EnrollProtocol}, Certificates: []tls.Certificate{a.own},
		InsecureSkipVerify: true, // a node's identity is a URI and its CA is pinned, so verifyNode checks the certificate
	})
	if err := conn.HandshakeContext(ctx); err != nil {
		return Grant{}, fmt.Errorf("does not answer as a node's link port does (%w)", causeOf(err))
	}
	if err := a.verifyNode(conn.ConnectionState()); err != nil {
		return Grant{}, err
	}
	a.Now = time.Now()
	var reply Reply
	if err = json.NewEncoder(conn).Encode(a.Request); err == nil {
		err = json.NewDecoder(io.LimitReader(conn, maxReply)).Decode(&reply)
	}
	switch {
	case err != nil:
		return Grant{}, fmt.Errorf("has not answered (%w)", causeOf(err))
	case reply.Temporary:
		return Grant{}, undecided(reply.Refused)
	case reply.OnlyHere:
		return Grant{}, refusal{cause: "refuses: " + reply.Refused}
	case reply.Refused != "":
		return Grant{}, refusal{reply.Refused, true}
	}
	return reply.Grant, nil
}

func (c Client) connect(ctx context.Context, addr string) (net.Conn, error) {
	if c.Connect != nil {
		return c.Connect(ctx, addr)
	}
	return (&net.Dialer{Timeout: Timeout / 2}).DialContext(ctx, "tcp", addr)
}

// causeOf drops the addresses from a network error. The local port differs in each attempt, and would defeat the log's deduplication.
func causeOf(err error) error {
	if op, is := errors.AsType[*net.OpError](err); is {
		return op.Err
	}
	return err
}

// verifyNode returns nil only if the peer is a node with a valid certificate from the pinned issuer.
func (a application) verifyNode(state tls.ConnectionState) error {
	leaf := state.PeerCertificates[0] // a TLS 1.3 server always sends one
	who, err := peer.VerifyPinned(state.PeerCertificates, a.pin)
	invalid, _ := errors.AsType[x509.CertificateInvalidError](err)
	switch claimed := peer.Claimed(leaf); {
	case err == nil && who.Role == peer.RoleNode && state.NegotiatedProtocol == peer.EnrollProtocol:
		return nil
	case claimed.Role != peer.RoleNode:
		return refusal{cause: "is not the link port of a Teahouse node"}
	case claimed.Cluster != a.cluster:
		return refusal{cause: fmt.Sprintf("is a node of cluster %s, but the token is for cluster %s", claimed.Cluster, a.cluster)}
	case state.NegotiatedProtocol != peer.EnrollProtocol:
		return fmt.Errorf("takes no tokens, because it has no %s or runs an earlier release", peer.IssuerFile)
	case errors.Is(err, peer.ErrOtherIssuer):
		return refusal{cause: "does not have the issuer that the token names: the token is mistyped, or from before the cluster's issuer was replaced"}
	case invalid.Cert != nil && invalid.Reason == x509.Expired:
		return refusal{cause: fmt.Sprintf("has a certificate that is valid from %s to %s, but this machine's clock says %s: correct the clock that is wrong",
			moment(invalid.Cert.NotBefore), moment(invalid.Cert.NotAfter), moment(time.Now()))}
	}
	return refusal{cause: fmt.Sprintf("has an invalid certificate (%v)", err)}
}

func moment(t time.Time) string { return t.UTC().Format(time.RFC3339) }
