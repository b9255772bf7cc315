package httpapi

import (
	"errors"
	"net"
	"net/http"
	"os"
	"sync"

	"teahouse/gateway/conn/access"
)

// outcome collects the evidence for a connection's close reason, which net/http does not report.
type outcome struct {
	mu       sync.Mutex
	failure  error // the first failed read or write, except for read deadlines
	timedOut bool  // a read deadline has passed since the last response; net/http also sets one to interrupt its own reads
	handled  bool  // the current request has reached the handler
	aborted  bool  // the handler could not finish its response
	reused   bool  // an earlier request was answered

	check string // the path of the last health check
	other bool   // a request was no health check
}

func (o *outcome) failed(err error, reading bool) {
	if err == nil || errors.Is(err, net.ErrClosed) {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if reading && errors.Is(err, os.ErrDeadlineExceeded) {
		o.timedOut = true
	} else if o.failure == nil {
		o.failure = err
	}
}

func (o *outcome) abort() {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.aborted = true
}

func (c *client) Write(p []byte) (int, error) {
	n, err := c.Conn.Write(p)
	c.record.Sent(n)
	c.outcome.failed(err, false)
	return n, err
}

// noteRequest records a request. check is its path if it is a health check, or "".
func (c *client) noteRequest(check string) {
	c.record.Called()
	c.outcome.mu.Lock()
	defer c.outcome.mu.Unlock()
	c.outcome.handled, c.outcome.check = true, check
	c.outcome.other = c.outcome.other || check == ""
}

// noteState implements http.Server.ConnState.
func noteState(conn net.Conn, state http.ConnState) {
	if state != http.StateIdle {
		return
	}
	c := conn.(*client)
	c.header.Store(0) // reset the count, which includes any body that net/http has discarded
	o := &c.outcome
	o.mu.Lock()
	defer o.mu.Unlock()
	o.timedOut, o.handled, o.reused = false, false, true
}

// cause says why net/http has closed a connection.
func (s *Server) cause(c *client) access.Cause {
	o := &c.outcome
	o.mu.Lock()
	defer o.mu.Unlock()
	switch {
	case o.check != "" && !o.other:
		return access.Cause{Reason: access.HealthCheck, Detail: o.check}
	case o.failure != nil:
		return access.OfError(o.failure)
	case s.parting.Load():
		return access.Cause{Reason: access.Drained, Detail: "this gateway is shutting down"}
	case o.aborted:
		return access.Cause{Reason: access.Internal, Detail: "a response was cut short"}
	case o.handled:
		return access.Cause{Reason: access.HTTPDone}
	case !o.timedOut:
		return access.Cause{Reason: access.ProtocolError, Detail: "malformed or oversized HTTP request"}
	case o.reused && c.header.Load() == 0:
		return access.Cause{Reason: access.HTTPDone, Detail: "idle timeout"}
	}
	return access.Cause{Reason: access.HandshakeTimeout, Detail: "incomplete HTTP header"}
}

var noMemory = access.Cause{Reason: access.Full, Detail: "no memory for an HTTP request"}
