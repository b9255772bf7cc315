package session

import (
	"net"
	"time"

	"teahouse/pkg/wire"
)

// Steps is a client connection that the caller drives step by step instead of through Serve, for simulations that control
// all timing. It starts no goroutine, and Config.Now is its clock.
type Steps struct {
	s       *session
	writers []func()
}

// Steps admits a client whose connection the caller drives step by step. Its output is written to conn during Flush.
func (h *Hub) Steps(conn net.Conn) *Steps {
	h.mu.Lock()
	h.stepped = true
	h.mu.Unlock()
	st := &Steps{s: newSession(h, nil, Via{}, conn.RemoteAddr())}
	st.s.line = newBlocking(st.s, conn, func(write func()) { st.writers = append(st.writers, write) })
	h.admit(st.s)
	return st
}

// Frame handles the body of one frame from the client.
func (st *Steps) Frame(body []byte) {
	if !st.s.isClosing() {
		st.s.frame(wire.Frame{Body: body})
	}
}

// Flush writes pending output. Call it after anything that may have produced output.
func (st *Steps) Flush() {
	for len(st.writers) > 0 {
		write := st.writers[0]
		st.writers = st.writers[1:]
		write()
	}
}

// Close ends the connection, whichever side closed it.
func (st *Steps) Close() {
	st.s.hub.leave(st.s)
	st.s.line.Abort()
	st.Flush()
}

// Sweep checks deadlines, heartbeats and tickets once, as Run does periodically. last is the time of the previous sweep.
func (h *Hub) Sweep(last time.Time) { h.sweep(last, h.cfg.Now()) }
