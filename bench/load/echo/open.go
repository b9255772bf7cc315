package echo

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/harness/origin"
	"teahouse/bench/harness/poll"
	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// MaxPayload is the largest payload in bytes: a node echoes at most 4 KiB, including the encoding overhead.
const MaxPayload = 4000

// Config describes the connections to open.
type Config struct {
	Addr string // as in client.Config
	// Plain sends length-prefixed frames instead of the gateway protocol. They must be echoed unchanged.
	Plain       bool
	Connections int
	Payload     int // bytes of a message; 0 to MaxPayload
	From        *origin.Addresses

	Calls []*wirepb.Call      // made on each connection after login, and must succeed; their ids are ignored
	Hears func(notice []byte) // called with each encoded Notice that any connection receives; may be nil
}

func (c Config) check() error {
	switch {
	case c.Connections < 1:
		return fmt.Errorf("echo: %d connections: want one or more", c.Connections)
	case c.Payload < 0 || c.Payload > MaxPayload:
		return fmt.Errorf("echo: a payload of %d bytes: want 0 to %d", c.Payload, MaxPayload)
	}
	_, err := endpoint.New(c.Addr, endpoint.Config{})
	return err
}

// Crowd is a set of connections, each logged in as a guest unless Config.Plain is set. It is not safe for concurrent use.
type Crowd struct {
	hears   func(notice []byte)
	poller  *poll.Poller
	lines   []*line
	payload int    // bytes
	request []byte // the frame to send
	answer  []byte // the expected body of the response frame
	run     *run   // the current run, or nil
	err     error  // set when a connection has failed
}

// line is one connection.
type line struct {
	crowd *Crowd
	conn  net.Conn
	wire  *halved // the TCP connection below WebSocket or TLS
	in    *wire.Reader
	busy  bool
	third bool      // see Load.Halves
	due   time.Time // scheduled send time of the message in flight
}

// connecting limits concurrent connection attempts: each login takes an entry in the coordinator's log.
const connecting = 64

// busyPause is the longest delay before a call is retried after BUSY.
const busyPause = 500 * time.Millisecond

// loginWithin is the timeout for one connection and its login, including time spent queued behind the others.
const loginWithin = 30 * time.Second

// Open connects and logs in.
func Open(ctx context.Context, cfg Config) (_ *Crowd, err error) {
	if err := cfg.check(); err != nil {
		return nil, err
	}
	c := &Crowd{hears: cfg.Hears, payload: cfg.Payload, lines: make([]*line, cfg.Connections)}
	if err := c.frames(cfg); err != nil {
		return nil, err
	}
	if c.poller, err = poll.New(); err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var opening sync.WaitGroup
	workers := min(connecting, cfg.Connections)
	for worker := range workers {
		opening.Go(func() {
			if err := c.open(ctx, cfg, worker, workers); err != nil {
				cancel(err)
			}
		})
	}
	c.whileOpening(&opening)
	if err := context.Cause(ctx); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// whileOpening answers keep-alives on the established connections until all are open.
func (c *Crowd) whileOpening(opening *sync.WaitGroup) {
	over := make(chan struct{})
	go func() { // ends with the last connection
		opening.Wait()
		close(over)
	}()
	tick := time.NewTicker(glance)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			for range len(c.lines)/poll.Batch + 1 {
				if c.poller.Wait(time.Time{}) != nil {
					break // the next user of the poller gets the error
				}
			}
		case <-over:
			return
		}
	}
}

// frames builds the request frame and the expected response.
func (c *Crowd) frames(cfg Config) (err error) {
	data := make([]byte, cfg.Payload)
	for i := range data {
		data[i] = byte(i)
	}
	if cfg.Plain {
		c.answer = data
		c.request = append(binary.BigEndian.AppendUint32(nil, uint32(len(data))), data...)
		return nil
	}
	payload, err := proto.Marshal(&wirepb.EchoRequest{Data: data})
	if err != nil {
		return err
	}
	c.answer, err = proto.Marshal(&wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Id: echoID, Payload: payload}}})
	if err != nil {
		return err
	}
	c.request, err = wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: echoID, Method: "bench.echo", Payload: payload}}})
	return err
}

// Call ids. A connection has one call in flight at a time.
const loginID, echoID = 1, 2

// open opens the connections first, first+every, first+2*every, and so on.
func (c *Crowd) open(ctx context.Context, cfg Config, first, every int) error {
	var tcp *halved // the most recently dialed TCP connection
	dialer, err := endpoint.New(cfg.Addr, endpoint.Config{First: uint32(first), TCP: func(ctx context.Context, addr string) (net.Conn, error) {
		conn, err := cfg.From.Dialer()(ctx, addr)
		tcp = &halved{Conn: &poll.Conn{Conn: conn}}
		return tcp, err
	}})
	if err != nil {
		return err
	}
	for i := first; i < cfg.Connections; i += every {
		l := &line{crowd: c, third: i%3 == 0}
		if err := l.open(ctx, dialer, cfg); err != nil {
			return fmt.Errorf("connection %d of %d: %w", i+1, cfg.Connections, err)
		}
		c.lines[i], l.wire = l, tcp
		if err := c.poller.Take(tcp.Conn, l.ready); err != nil {
			return err
		}
	}
	return nil
}

// halved is a connection that can send a message in two halves, holding back the second.
type halved struct {
	*poll.Conn
	halve bool   // split the next write
	rest  []byte // the second half; nil = no message is split
	then  []byte // later writes, queued behind rest
}

func (h *halved) Write(p []byte) (int, error) {
	if h.rest != nil {
		h.then = append(h.then, p...)
		return len(p), nil
	}
	if !h.halve {
		return h.Conn.Write(p)
	}
	h.halve, h.rest = false, bytes.Clone(p[len(p)/2:])
	_, err := h.Conn.Write(p[:len(p)/2])
	return len(p), err
}

// finish sends the second half and the writes queued behind it.
func (h *halved) finish() error {
	all := append(h.rest, h.then...)
	h.rest, h.then = nil, nil
	_, err := h.Conn.Write(all)
	return err
}

func (l *line) open(ctx context.Context, dialer *endpoint.Dialer, cfg Config) (err error) {
	ctx, cancel := context.WithTimeout(ctx, loginWithin)
	defer cancel()
	if l.conn, err = dialer.Dial(ctx); err != nil {
		return err
	}
	room := 0 // no read buffer, to keep idle connections small
	if cfg.Payload > 0 {
		room = 4 * (wire.HeaderLen + len(l.crowd.answer)) // so that few responses are split over two reads
	}
	l.in = wire.NewReader(l.conn, 64<<10, room)
	if cfg.Plain {
		return nil
	}
	defer context.AfterFunc(ctx, func() { l.conn.SetDeadline(time.Now()) })()
	if err := l.login(cfg.Calls); err != nil {
		l.conn.Close()
		return errors.Join(err, ctx.Err())
	}
	return nil
}

func (l *line) login(calls []*wirepb.Call) error {
	hello := &wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, Client: "teahouse-bench"}}}
	if err := l.ask(&wirepb.Call{Method: "auth.guest"}, hello); err != nil {
		return err
	}
	for _, c := range calls {
		err := l.ask(c)
		for game.CodeOf(err, 0) == wirepb.Code_BUSY { // all connections call at the same time
			time.Sleep(time.Duration(rand.N(int64(busyPause))))
			err = l.ask(c)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// ask sends the envelopes in first, then the call, and waits for the reply.
func (l *line) ask(c *wirepb.Call, first ...*wirepb.Envelope) error {
	c = &wirepb.Call{Id: loginID, Method: c.Method, Table: c.Table, Payload: c.Payload}
	var out []byte
	for _, e := range append(first, &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: c}}) {
		var err error
		if out, err = wire.AppendEnvelope(out, e); err != nil {
			return err
		}
	}
	if _, err := l.conn.Write(out); err != nil {
		return err
	}
	for {
		body, err := l.in.Next()
		if err != nil {
			return err
		}
		e, err := wire.ParseEnvelope(body)
		if err != nil {
			return err
		}
		switch r := e.GetReply(); {
		case e.GetBye() != nil:
			return fmt.Errorf("the gateway closed the connection: %v %s", e.GetBye().Code, e.GetBye().Detail)
		case r != nil && r.Code != wirepb.Code_OK:
			return fmt.Errorf("%s was refused: %w", c.Method, game.Errorf(r.Code, "%s", r.Detail))
		case r != nil:
			return nil
		}
	}
}

// Close closes all connections.
func (c *Crowd) Close() { c.poller.Close() }
