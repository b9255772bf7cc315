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

	"teahouse/bench/origin"
	"teahouse/bench/poll"
	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// MaxPayload is the longest message in bytes: a node echoes 4 KiB with what is around it.
const MaxPayload = 4000

// Config says who is connected where.
type Config struct {
	Addr string // as that of client.Config
	// Plain speaks no protocol of a gateway, but frames of a length and as many bytes, which must come back as they are.
	Plain       bool
	Connections int
	Payload     int // bytes of a message; 0 to MaxPayload
	From        *origin.Addresses

	Calls []*wirepb.Call      // of each connection after its log-in; they must succeed. Their ids are set here
	Hears func(notice []byte) // gets each encoded Notice that any connection is sent; nil = nobody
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

// Crowd are connections, to a gateway with a guest logged in on each. Its methods are called one at a time.
type Crowd struct {
	hears   func(notice []byte)
	poller  *poll.Poller
	lines   []*line
	request []byte // a frame
	answer  []byte // the body of the frame that comes back
	run     *run   // under way; nil = none
	err     error  // why a connection is of no use any more
}

// line is one connection.
type line struct {
	crowd *Crowd
	conn  net.Conn
	wire  *halved // the same, below WebSocket or TLS
	in    *wire.Reader
	busy  bool
	third bool      // see Load.Halves
	due   time.Time // when the message under way should have been sent
}

// at once at most are connected; a login takes an entry of the coordinator's log.
const connecting = 64

// busyPause is how long a connection waits at most before it asks again.
const busyPause = 500 * time.Millisecond

// loginWithin bounds one connection and its login, all others waiting too.
const loginWithin = 30 * time.Second

// Open connects and logs in.
func Open(ctx context.Context, cfg Config) (_ *Crowd, err error) {
	if err := cfg.check(); err != nil {
		return nil, err
	}
	c := &Crowd{hears: cfg.Hears, lines: make([]*line, cfg.Connections)}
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

// whileOpening answers what keeps the first connections alive until the last ones have come.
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
					break // whoever uses the connections hears of it
				}
			}
		case <-over:
			return
		}
	}
}

// frames makes what is sent again and again, and what has to come back.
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

// The ids of the calls. A connection has one at a time.
const loginID, echoID = 1, 2

// open makes every so-many-th connection, beginning with first.
func (c *Crowd) open(ctx context.Context, cfg Config, first, every int) error {
	var tcp *halved // the one below the transport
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

// halved is a connection that can send the halves of a message apart.
type halved struct {
	*poll.Conn
	halve bool   // the next message
	rest  []byte // of the one that has begun; nil = none has
	then  []byte // what was said meanwhile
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

// finish sends the rest, and what was said behind it.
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
	room := 0 // an idle connection's memory counts
	if cfg.Payload > 0 {
		room = 4 * (wire.HeaderLen + len(l.crowd.answer)) // so that few answers come in two pieces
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
		for game.CodeOf(err, 0) == wirepb.Code_BUSY { // all come at once
			time.Sleep(time.Duration(rand.N(int64(busyPause))))
			err = l.ask(c)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// ask calls, behind what has to be said first, and waits for the answer.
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
