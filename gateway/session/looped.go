package session

import (
	"errors"
	"net"

	"teahouse/gateway/conn/engine"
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
	if s.greet(c) != nil || c.Watch() != nil {
		s.gone(c)
	}
	return true
}

// greet answers a Hello that has already arrived, ahead of the loop's other connections: clients allow far less time for Welcome than
// for the login. A TLS connection gets its first turn early anyway.
func (s *session) greet(c engine.Conn) error {
	if engine.Portable(c) && s.in == nil {
		defer s.Output(c)
		return s.read(c)
	}
	s.pause()
	return nil
}

// Input implements engine.Client.
func (s *session) Input(c engine.Conn) {
	if s.departs(c) {
		return
	}
	if s.read(c) != nil {
		s.gone(c)
	}
}

// read handles the available input. After an error the connection must be closed.
func (s *session) read(c engine.Conn) error {
	n, err := c.Read(s.input().room())
	switch {
	case errors.Is(err, engine.ErrNothing):
		s.handle() // frames may have been held back by a handover; see Leavers
	case err != nil:
		s.unread(err)
		return err
	default:
		s.received(n)
		s.handle()
	}
	s.pause()
	return nil
}

func (s *session) gone(c engine.Conn) {
	s.hub.leave(s)
	c.Close()
	s.visitor.Leave()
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
			s.out.blocked = true
			return // the socket is full; the loop calls Output again when there is room
		}
		s.record.Sent(n)
		s.wroteLocked(n)
	}
	if s.out.closing {
		c.CloseWrite()
	}
}
