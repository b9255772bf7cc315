package whole

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/simnet"
)

// front is the clients' way to the gateways: a list of addresses, or a model of HAProxy on the clients' host.
type front struct {
	host  *simnet.Process
	addr  string
	moves atomic.Int64 // connections that the swarm has closed after a login

	life     context.Context
	end      context.CancelFunc
	checking sync.WaitGroup

	mu       sync.Mutex
	backends []*backend // in order of preference; none = there is no balancer
	conns    map[*tracked]bool
}

// balancer describes an haproxy.cfg.
type balancer struct {
	name      string
	checks    []string // the path that each backend checks
	leastConn bool     // instead of round robin
}

var balancers = []balancer{
	{name: "a list of addresses"},
	{name: "haproxy.cfg", checks: []string{"/acceptz", "/livez"}},
	{name: "the haproxy.cfg of release 0.6.0", checks: []string{"/livez"}, leastConn: true},
}

// The settings that both files share.
const (
	checkEvery, checkFailingEvery = time.Second, 500 * time.Millisecond
	checkTimeout, connectTimeout  = time.Second, time.Second
	fall, retries                 = 3, 3
)

type backend struct {
	leastConn bool
	servers   []*server // the least recently chosen first
}

// server is a gateway in one backend.
type server struct {
	addr     string
	failures int  // consecutive failed checks
	disabled bool // it has answered 404, so it keeps its connections and gets no new ones
	conns    int
}

func (s *server) down() bool { return s.failures >= fall }

// tracked is an open connection of a client.
type tracked struct {
	net.Conn
	front  *front
	server *server // nil = there is no balancer
	moves  *atomic.Int64
	read   atomic.Int64
}

// loginBytes is less than a login's token, and more than a Welcome and a Bye.
const loginBytes = 300

func (c *tracked) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.read.Add(int64(n))
	return n, err
}

func (c *tracked) Close() error {
	c.front.mu.Lock()
	defer c.front.mu.Unlock()
	c.closeLocked()
	return nil
}

func (c *tracked) closeLocked() {
	if !c.front.conns[c] {
		return
	}
	if c.server != nil {
		c.server.conns--
	}
	if c.read.Load() >= loginBytes {
		c.moves.Add(1)
	}
	delete(c.front.conns, c)
	c.Conn.Close()
}

func newFront(host *simnet.Process) *front {
	life, end := context.WithCancel(context.Background())
	return &front{host: host, life: life, end: end, conns: make(map[*tracked]bool)}
}

func (f *front) close() {
	f.end()
	f.host.Kill()
	f.checking.Wait()
}

func (f *front) list(gateways []string) { f.addr = strings.Join(gateways, ",") }

// balance puts a balancer before the gateways. Call it before the first client connects.
func (f *front) balance(b balancer, gateways []string) {
	for _, path := range b.checks {
		one := &backend{leastConn: b.leastConn}
		for _, addr := range gateways {
			s := &server{addr: addr}
			one.servers = append(one.servers, s)
			f.checking.Go(func() { f.watch(s, path) })
		}
		f.backends = append(f.backends, one)
	}
}

func (f *front) watch(s *server, path string) {
	for pause := checkEvery; retry.Sleep(f.life, pause); {
		status := f.check(s.addr, path)
		f.mu.Lock()
		s.disabled = status == http.StatusNotFound && !s.down()
		wasDown := s.down()
		s.failures++
		if status == http.StatusOK || s.disabled {
			s.failures = 0
		}
		if s.down() && !wasDown {
			f.dropLocked(func(c *tracked) bool { return c.server == s })
		}
		pause = checkEvery
		if s.failures > 0 && !s.down() {
			pause = checkFailingEvery
		}
		f.mu.Unlock()
	}
}

// check returns the status of a health check, or 0.
func (f *front) check(addr, path string) int {
	conn, err := f.connect(f.life, addr)
	if err != nil {
		return 0
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(checkTimeout))
	fmt.Fprintf(conn, "GET %s HTTP/1.0\r\n\r\n", path)
	response, err := http.ReadResponse(bufio.NewReaderSize(conn, 512), nil)
	if err != nil {
		return 0
	}
	return response.StatusCode
}

func (f *front) connect(ctx context.Context, addr string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	return f.host.Dial(ctx, addr)
}

// dropAll closes every client's connection.
func (f *front) dropAll() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.dropLocked(func(*tracked) bool { return true })
}

func (f *front) dropLocked(match func(*tracked) bool) {
	for c := range f.conns {
		if match(c) {
			c.closeLocked()
		}
	}
}

// dialer returns a dial function that counts in moves the connections that are closed after a login.
func (f *front) dialer(moves *atomic.Int64) func(context.Context, string) (net.Conn, error) {
	return func(ctx context.Context, addr string) (net.Conn, error) {
		conn, via, err := f.dial(ctx, addr)
		if err != nil {
			return nil, err
		}
		c := &tracked{Conn: conn, front: f, server: via, moves: moves}
		f.mu.Lock()
		defer f.mu.Unlock()
		f.conns[c] = true
		return c, nil
	}
}

func (f *front) dial(ctx context.Context, addr string) (net.Conn, *server, error) {
	if len(f.backends) == 0 {
		conn, err := f.host.Dial(ctx, addr)
		return conn, nil, err
	}
	var failed *server
	for range 1 + retries {
		s := f.choose(failed)
		if s == nil {
			break
		}
		conn, err := f.connect(ctx, s.addr)
		if err == nil {
			return conn, s, nil
		}
		f.mu.Lock()
		s.conns--
		f.mu.Unlock()
		failed = s
	}
	return nil, nil, errors.New("the balancer has closed the connection")
}

// choose returns a server of the first backend that has one, and counts a connection to it. If it can, it avoids the server that
// has just failed.
func (f *front) choose(failed *server) *server {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, b := range f.backends {
		usable := slices.DeleteFunc(slices.Clone(b.servers), func(s *server) bool { return s.down() || s.disabled })
		if len(usable) == 0 {
			continue
		}
		if len(usable) > 1 {
			usable = slices.DeleteFunc(usable, func(s *server) bool { return s == failed })
		}
		chosen := usable[0]
		if b.leastConn {
			chosen = slices.MinFunc(usable, func(a, b *server) int { return a.conns - b.conns })
		}
		b.servers = append(slices.DeleteFunc(b.servers, func(s *server) bool { return s == chosen }), chosen)
		chosen.conns++
		return chosen
	}
	return nil
}
