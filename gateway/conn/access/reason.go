package access

import (
	"errors"
	"io"
	"net"
	"os"
	"syscall"

	"teahouse/pkg/wire/wirepb"
)

// Reason is why a connection ended. The manual's page on the access log lists the reasons for operators.
type Reason uint8

// The close reasons. Their names are metric labels, and so permanent.
const (
	Internal         Reason = iota // a fault in Teahouse, or the cluster no longer had the session
	Closed                         // the client or a proxy closed the connection in an orderly way
	Reset                          // a TCP reset or another network error
	Silent                         // the client missed its heartbeat, or left a message unfinished for too long
	NotReading                     // the client's output buffer overflowed, or a write to the client timed out
	HandshakeTimeout               // the first bytes, TLS handshake, HTTP header, Hello or login did not arrive in time
	TLSFailed                      // the TLS handshake or a later record failed
	ProtocolError                  // a malformed or oversized message, an unsupported protocol or version, or a wrong PROXY header
	RateLimited                    // the client or its address exceeded a limit
	Full                           // the gateway had no connection slot, memory or CPU time, or the cluster had no room for another session
	Superseded                     // the player logged in or resumed on another connection
	LoggedOut                      // the login was revoked, as by a logout, kick or ban
	Drained                        // the gateway was stopped, restarted or drained, and asked the client to move
	Diverted                       // the gateway could not reach the nodes, and sent the client to another gateway
	HTTPDone                       // an HTTP connection got its last response, or reached its idle timeout
	HealthCheck                    // the connection carried only health checks
	LoginRefused                   // the client left or timed out after its login was refused
)

var reasonNames = [...]string{
	Internal: "internal", Closed: "closed", Reset: "reset", Silent: "silent", NotReading: "not_reading",
	HandshakeTimeout: "handshake_timeout", TLSFailed: "tls_failed", ProtocolError: "protocol_error", RateLimited: "rate_limited",
	Full: "full", Superseded: "superseded", LoggedOut: "logged_out", Drained: "drained", Diverted: "diverted", HTTPDone: "http_done",
	HealthCheck: "health_check", LoginRefused: "login_refused",
}

func (r Reason) String() string { return reasonNames[r] }

// Cause says which side ended a connection, and why.
type Cause struct {
	Detail string // for the operator; must contain no token
	Reason Reason
	ByPeer bool // the client or a proxy ended the connection, not this gateway
}

const byPeer, byGateway = "peer", "gateway"

func (c Cause) closedBy() string {
	if c.ByPeer {
		return byPeer
	}
	return byGateway
}

var byeReasons = map[wirepb.Code]Reason{
	wirepb.Code_IDLE_TIMEOUT:        Silent,
	wirepb.Code_TOO_SLOW:            NotReading,
	wirepb.Code_HANDSHAKE_TIMEOUT:   HandshakeTimeout,
	wirepb.Code_BAD_FRAME:           ProtocolError,
	wirepb.Code_FRAME_TOO_LONG:      ProtocolError,
	wirepb.Code_VERSION_UNSUPPORTED: ProtocolError,
	wirepb.Code_TOO_OFTEN:           RateLimited,
	wirepb.Code_SERVER_FULL:         Full,
	wirepb.Code_SUPERSEDED:          Superseded,
	wirepb.Code_LOGGED_OUT:          LoggedOut,
	wirepb.Code_SHUTTING_DOWN:       Drained,
	wirepb.Code_UNAVAILABLE:         Diverted,
}

// OfBye returns the cause for a connection that the gateway ends with bye. A code without a reason of its own is Internal.
func OfBye(bye *wirepb.Bye) Cause { return Cause{Reason: byeReasons[bye.Code], Detail: bye.Detail} }

// OfError returns the cause for a connection on which a read or write has failed. The caller handles its own read deadlines.
func OfError(err error) Cause {
	errno, fromKernel := errors.AsType[syscall.Errno](err)
	switch {
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF), errno == syscall.EPIPE:
		return Cause{Reason: Closed, ByPeer: true}
	case errno == syscall.ETIMEDOUT, errors.Is(err, os.ErrDeadlineExceeded):
		return Cause{Reason: NotReading, Detail: "timed out sending to the client"}
	case fromKernel:
		return Cause{Reason: Reset, ByPeer: true, Detail: errno.Error()}
	case errors.Is(err, net.ErrClosed):
		return Cause{Reason: Internal, Detail: net.ErrClosed.Error()}
	}
	// Any other error comes from TLS. crypto/tls returns the peer's alerts as a net.OpError with the Op "remote error".
	op, _ := errors.AsType[*net.OpError](err)
	return Cause{Reason: TLSFailed, ByPeer: op != nil && op.Op == "remote error", Detail: err.Error()}
}
