package session

import (
	"errors"
	"net"

	"teahouse/gateway/engine"
)

// loop hands the session to an event loop. If the connection does not support that, it returns false and leaves conn unchanged.
func (s *session) loop(loops *engine.Loops, conn net.Conn) bool {
	c, err := loops.Take(conn, s)
	if err != nil {
		return false
	}
	s.line = c
	s.hub.admit(s)
	s.handle() // handle any bytes from Via.Input
	s.pause()
	if c.Watch() != nil {
		s.gone(c)
	}
	return true
}

// Input implements engine.Client.
func (s *session) Input(c engine.Conn) {
	if s.departs(c) {
		return
	}
	n, err := c.Read(s.input().room())
	switch {
	case errors.Is(err, engine.ErrNothing):
		s.handle() // frames may have been held back by a handover; see Leavers
	case err != nil:
		s.unread(err)
		s.gone(c)
		return
	default:
		s.received(n)
		s.handle()
	}
	s.pause()
}

func (s *session) gone(c engine.Conn) {
	s.hub.leave(s)
	c.Close()
	s.from.Leave()
}

// Output implements engine.Client.
func (s *session) Output(c engine.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for buf := s.nextLocked(); len(buf) > 0; buf = s.nextLocked() {
		n, err := c.Write(buf)
		if err != nil {
			s.brokenLocked(err)
			return
		}
		if n == 0 {
			return // the socket is full; the loop calls Output again when there is room
		}
		s.record.Sent(n)
		s.wroteLocked(n)
	}
	if s.out.closing {
		c.CloseWrite()
	}
}
