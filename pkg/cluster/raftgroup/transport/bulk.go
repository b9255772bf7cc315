package transport

import "time"

// Sending is a request with entries or a snapshot chunk that has been queued. It has no timeout, so that a follower that writes
// slowly does not get the same request twice.
type Sending struct {
	peer *Peer
	link *link
	call *call
	size int
	slot slot
}

// queue queues a request, which cut trims to this call's share of the window.
func (p *Peer) queue(l *link, kind byte, group uint32, cut func(share int) (message, int, error), reply message) (*Sending, error) {
	s := &Sending{peer: p, link: l, slot: p.window.open()}
	req, size, err := cut(s.slot.share)
	if err == nil {
		s.size = size
		s.call, err = l.queue(kind, group, req, reply)
	}
	if err != nil {
		p.window.close(s.slot, 0, 0)
		return nil, err
	}
	return s, nil
}

// bulk sends a request as queue does, and waits for the answer.
func (p *Peer) bulk(l *link, kind byte, group uint32, cut func(share int) (message, int, error), reply message, cancel <-chan struct{}) error {
	s, err := p.queue(l, kind, group, cut, reply)
	if err != nil {
		return err
	}
	s.Flush()
	return s.Wait(cancel)
}

// Flush writes the request, with all others that are queued for the peer.
func (s *Sending) Flush() { s.link.flush() }

// Wait waits for the answer. It must be called once.
func (s *Sending) Wait(cancel <-chan struct{}) error {
	arrived := 0
	if s.size >= minShare/2 && s.arrives(cancel) {
		arrived = s.size
	}
	s.peer.window.close(s.slot, arrived, s.peer.RoundTrip())
	return s.link.wait(s.call, nil, cancel)
}

// arrives waits until the request has reached the peer, and reports whether it has. A prompt answer shows that. Otherwise a ping
// does, because the answer also waits for the peer's disk, which smaller requests would not speed up.
func (s *Sending) arrives(cancel <-chan struct{}) bool {
	if s.slot.prompt {
		select {
		case err := <-s.call.done:
			s.call.done <- err // for Wait
			return err == nil
		case <-time.After(promptly):
		case <-cancel:
			return false
		}
	}
	return s.link.call(kindPing, 0, emptyMsg{}, emptyMsg{}, nil, cancel) == nil
}
