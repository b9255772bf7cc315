package link

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"teahouse/pkg/cluster/peer"
)

// Serve accepts links on the port until ctx or the port ends, then closes all links and waits for them. The error is nil if
// ctx ended it.
//
// Each peer has at most one link: a newer one replaces the older, whose Handler.Down comes before the newer's Up. There are
// two exceptions. During a hot restart both processes keep their links (peer.Twins). An operator opens a link for each call,
// and may have maxOperatorLinks at once.
func Serve(ctx context.Context, port *peer.Port, cfg Config, h Handler) error {
	cfg, err := cfg.WithDefaults()
	if err != nil {
		return err
	}
	running, cancel := context.WithCancel(ctx)
	s := &server{cfg: cfg, handler: h, links: make(map[peer.Identity][]*Conn)}
	defer s.running.Wait()
	defer cancel()
	ln := port.Listen(cfg.protocol())
	stop := context.AfterFunc(running, ln.Close)
	defer stop()
	defer ln.Close()
	for {
		nc, err := ln.Accept()
		switch {
		case err == nil:
			s.running.Go(func() { s.serve(running, nc) })
		case ctx.Err() != nil: // test ctx, not running, which may be canceled only after the port has ended
			return nil
		default:
			return fmt.Errorf("link: %w", err)
		}
	}
}

// maxOperatorLinks bounds the concurrent links of one operator certificate. A further one replaces the oldest.
const maxOperatorLinks = 256

// server is one run of Serve.
type server struct {
	cfg     Config
	handler Handler
	running sync.WaitGroup

	mu    sync.Mutex
	links map[peer.Identity][]*Conn // by peer, oldest first; several only in a hot restart or for an operator
}

// serve runs one link to its end.
func (s *server) serve(ctx context.Context, nc *peer.Conn) {
	c := newConn(s.cfg, nc, s.handler)
	who := c.Peer().Identity
	s.mu.Lock()
	var old, stay []*Conn
	for i, o := range s.links[who] {
		if peer.Twins(o.Peer(), c.Peer()) || who.Role == peer.RoleAdmin && len(s.links[who])-i < maxOperatorLinks {
			stay = append(stay, o)
		} else {
			old = append(old, o)
		}
	}
	s.links[who] = append(stay, c)
	s.mu.Unlock()
	for _, o := range old {
		s.cfg.Logger.Warn("link: replaced by a newer connection", "peer", who.Name)
		o.Close()
		<-o.Done()
	}
	c.start()
	select {
	case <-c.Done():
	case <-ctx.Done():
		c.Close()
		<-c.Done()
	}
	s.mu.Lock()
	s.links[who] = slices.DeleteFunc(s.links[who], func(o *Conn) bool { return o == c })
	if len(s.links[who]) == 0 {
		delete(s.links, who)
	}
	s.mu.Unlock()
}
