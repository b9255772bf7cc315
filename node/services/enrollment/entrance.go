package enrollment

import (
	"context"
	"crypto/ed25519"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/versions"
)

const (
	// requestTimeout limits the wait for a request, which a stranger may never send.
	requestTimeout = 2 * time.Second
	// maxAbsence is for how long the cluster may have run since a gateway's certificate expired. Until then the gateway needs no
	// token to return. Afterwards a key on a discarded disk is worthless.
	maxAbsence = 30 * 24 * time.Hour
)

// Serve answers one process. It is for peer.Entrance, and needs Config.Issuer.
func (s *Service) Serve(ctx context.Context, conn *tls.Conn) {
	conn.SetDeadline(time.Now().Add(requestTimeout))
	req, err := enroll.ReadRequest(conn)
	if err != nil {
		return // a process that distrusts this node says why in its own log
	}
	conn.SetDeadline(time.Now().Add(enroll.Timeout))
	ctx, cancel := context.WithTimeout(ctx, enroll.Timeout/2)
	defer cancel()
	from, _, _ := net.SplitHostPort(conn.RemoteAddr().String())
	reply := s.answer(ctx, req, conn.ConnectionState().PeerCertificates[0], from)
	if reply.Refused != "" && !reply.Temporary {
		s.cfg.Logger.Warn("refused a certificate", "from", from, "cause", reply.Refused)
	}
	json.NewEncoder(conn).Encode(reply) // a process that gets no reply asks again
}

func refuse(format string, args ...any) enroll.Reply {
	return enroll.Reply{Refused: fmt.Sprintf(format, args...)}
}

// refuseHere is refuse for a cause that may lie with this node.
func refuseHere(format string, args ...any) enroll.Reply {
	return enroll.Reply{Refused: fmt.Sprintf(format, args...), OnlyHere: true}
}

func postpone(format string, args ...any) enroll.Reply {
	return enroll.Reply{Refused: fmt.Sprintf(format, args...), Temporary: true}
}

// answer decides a request from a process that has proved to hold the key of cert.
func (s *Service) answer(ctx context.Context, req enroll.Request, cert *x509.Certificate, from string) enroll.Reply {
	if !s.attempts.allow(from) {
		return postpone("too many attempts from %s", from)
	}
	if s.cfg.Cluster.IsRevoked(s.cfg.Issuer.Serial()) {
		return refuseHere("the issuer that this token or certificate is from has been revoked; join with a token of the cluster's new issuer")
	}
	key, isEd25519 := cert.PublicKey.(ed25519.PublicKey)
	if !isEd25519 {
		return refuse("the key is not an Ed25519 key")
	}
	if skew := time.Until(req.Now); skew.Abs() > enroll.MaxSkew {
		return refuseHere("this machine's clock says %s, and the node's %s; they may differ by %v, so correct the one that is wrong",
			moment(req.Now), moment(time.Now()), enroll.MaxSkew)
	}
	if req.Token == "" {
		return s.renew(ctx, cert, key)
	}
	token, err := enroll.ParseToken(req.Token)
	if err == nil {
		err = peer.Identity{Cluster: token.Cluster, Role: token.Role, Name: req.Name}.Validate()
	}
	if err != nil {
		return refuse("%v", err)
	}
	if !token.IsFrom(s.cfg.Issuer) {
		return refuse("the token is wrong: this cluster has not made it, or it was changed when it was copied")
	}
	if token.Role == peer.RoleGateway && enroll.IsAnothersName(req.Name, key) {
		return refuse("the name %s was derived for another process; choose another --name, or omit it", req.Name)
	}
	if !versions.JoinTokens.At(s.cfg.Cluster.Level()) {
		return postpone("the cluster's level is too low for join tokens: finish its upgrade with admin level raise")
	}
	ask := &linkpb.Enroll{Token: token.Digest(s.cfg.Issuer), Role: token.Role, Name: req.Name, Key: peer.KeyID(cert), From: from}
	verdict := new(linkpb.EnrollReply)
	if err := s.cfg.Cluster.AskLeader(ctx, link.MethodEnroll, ask, verdict); err != nil {
		return postpone("the coordinator has no reachable leader; check that a quorum of the cluster's nodes is running")
	}
	if verdict.Refused != "" {
		return enroll.Reply{Refused: verdict.Refused, Temporary: verdict.Temporary}
	}
	return s.grant(token.Role, req.Name, key)
}

func (s *Service) grant(role, name string, key ed25519.PublicKey) enroll.Reply {
	g, err := s.cfg.Cluster.Grant(role)
	switch {
	case err != nil:
	case role == peer.RoleNode:
		g.Issuer = s.cfg.Issuer.PEM()
	default:
		g.Roots = s.cfg.Issuer.Roots()
		g.Certificate, err = s.cfg.Issuer.Certify(role, name, key)
	}
	if err != nil {
		return postpone("the node cannot read what it has to pass on: %v", err)
	}
	return enroll.Reply{Grant: g}
}

// renew extends a gateway's certificate. Unless that has been expired for long, it needs neither a leader nor the database.
func (s *Service) renew(ctx context.Context, cert *x509.Certificate, key ed25519.PublicKey) enroll.Reply {
	who, err := s.cfg.Issuer.Signed(cert)
	if err != nil || who.Role != peer.RoleGateway {
		return refuse("a process needs a token, or a gateway's certificate from this cluster's issuer")
	}
	if s.cfg.Cluster.IsRevoked(peer.KeyID(cert)) {
		return refuse("the key of %s is revoked; it has to join again, with an empty data directory and a token", who.Name)
	}
	if time.Since(cert.NotAfter) > maxAbsence {
		missed, err := s.cfg.Store.Uptime(ctx, cert.NotAfter, time.Now())
		if err != nil {
			return postpone("%s", databaseDown)
		}
		if missed > maxAbsence {
			return refuse("the certificate of %s expired at %s, and the cluster has run for over 30 days since; it has to join again, with a token", who.Name, moment(cert.NotAfter))
		}
	}
	renewed, err := s.cfg.Issuer.Certify(who.Role, who.Name, key)
	if err != nil {
		return postpone("%v", err)
	}
	return enroll.Reply{Grant: enroll.Grant{Certificate: renewed}}
}

func moment(t time.Time) string { return t.UTC().Format(time.RFC3339) }

// The limit on one address's requests to one node, and on the addresses that a node remembers. The port limits all addresses together.
const (
	attemptsPerSecond, attemptsAtOnce = 2, 30
	maxAddresses                      = 4096
)

// attempts limits the requests of each address. The zero value is ready.
type attempts struct {
	mu     sync.Mutex
	limits map[string]*rate.Limiter
}

func (a *attempts) allow(from string) bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.limits[from] == nil {
		if a.limits == nil || len(a.limits) >= maxAddresses {
			a.limits = make(map[string]*rate.Limiter)
		}
		a.limits[from] = rate.NewLimiter(attemptsPerSecond, attemptsAtOnce)
	}
	return a.limits[from].Allow()
}
