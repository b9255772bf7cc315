package client

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"sync"
	"time"

	"teahouse/pkg/client/endpoint"
	"teahouse/pkg/client/engine"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// run connects and logs in, after that many failures in a row, and hands the connection to serve. The two take turns until
// the client ends. serve gets a new goroutine, so that an idle client does not keep the large stack of a dial.
func (c *Client) run(ctx context.Context, last *lastError, failures int) {
	for ; ; failures++ {
		conn, err := c.open(ctx, last)
		if err == nil {
			go c.serve(ctx, last, conn)
			return
		}
		last.setUnlessEnded(ctx, err)
		if final := c.backOff(ctx, err, false, failures); final != nil {
			c.end(final)
			return
		}
	}
}

// open makes one attempt to give the session a connection.
func (c *Client) open(ctx context.Context, last *lastError) (*conn, error) {
	conn, err := c.connect(ctx, ctx, func(err error) {
		last.setUnlessEnded(ctx, err)
		c.cfg.Logger.Info("connection attempt failed", "err", err)
	})
	if err != nil {
		return nil, err
	}
	login, err := c.login(conn)
	if err != nil {
		conn.close()
		return nil, err
	}
	if c.up(conn, login) && c.cfg.Hooks.Resumed != nil {
		c.cfg.Hooks.Resumed()
	}
	return conn, nil
}

// serve reads one connection, and those that take its place because its gateway is going away.
func (c *Client) serve(ctx context.Context, last *lastError, conn *conn) {
	for {
		d := c.departure(ctx, conn)
		next, err := d.end(c, c.read(conn, d))
		if next == nil {
			c.reconnect(ctx, last, conn, err)
			return
		}
		conn.close()
		conn = next
		if c.cfg.Hooks.Departed != nil {
			c.cfg.Hooks.Departed()
		}
	}
}

// reconnect replaces a connection that has ended with err.
func (c *Client) reconnect(ctx context.Context, last *lastError, lost *conn, err error) {
	c.down(err)
	lost.close()
	last.setUnlessEnded(ctx, err)
	if final := c.backOff(ctx, err, true, 0); final != nil {
		c.end(final)
		return
	}
	c.run(ctx, last, 1)
}

// backOff waits until it is time to reconnect after err, or returns the reason not to.
func (c *Client) backOff(ctx context.Context, err error, loggedIn bool, failures int) (final error) {
	if ctx.Err() != nil {
		return ErrClosed
	}
	wait, final := c.comeBack(err)
	if final != nil {
		return final
	}
	if engine.Rejected(err) {
		wait = max(wait, c.rejections.pause(time.Now()))
	}
	wait += jitter(c.rand, c.cfg, failures)
	if !loggedIn {
		c.cfg.Logger.Info("connection attempt failed", "err", err, "again after", wait)
	}
	if c.sleep(ctx, wait) != nil {
		return ErrClosed
	}
	return nil
}

func (c *Client) end(why error) {
	c.cancel() // in case the cluster ended it
	c.mu.Lock()
	c.engine.End(why)
	c.unlock()
	close(c.done)
}

func (c *Client) comeBack(err error) (wait time.Duration, final error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.engine.ComeBack(err)
}

// connect dials and says Hello, while ctx lasts. The connection is closed at the end of life. failed gets the failures after which
// it goes on.
func (c *Client) connect(life, ctx context.Context, failed func(error)) (*conn, error) {
	nc, g, err := endpoint.Connect(ctx, c.gateways, c.greet, func(err error) bool {
		failed(err)
		return true
	})
	if err != nil {
		return nil, err
	}
	if g.bye != nil {
		nc.Close()
		return nil, g.bye
	}
	g.conn.stop = context.AfterFunc(life, func() { nc.Close() })
	return g.conn, nil
}

// greeting is a gateway's answer to Hello: a welcomed connection, or a Bye.
type greeting struct {
	conn *conn
	bye  *engine.ByeError
}

// greet says Hello and waits for the answer.
func (c *Client) greet(nc net.Conn) (greeting, error) {
	conn := newConn(nc, c.cfg)
	hello := &wirepb.Hello{Version: wire.Version, Client: c.cfg.Program}
	if !c.cfg.WholeViews {
		hello.ViewDeltas = new(true)
	}
	if c.cfg.Signals {
		hello.Signals = new(true)
	}
	if c.cfg.OpenTables {
		hello.OpenTables, hello.TableMoves = new(true), new(true)
	}
	if err := conn.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: hello}}); err != nil {
		return greeting{}, err
	}
	e, err := conn.answer()
	if bye, ok := errors.AsType[*engine.ByeError](err); ok {
		return greeting{bye: bye}, nil
	}
	if err != nil {
		return greeting{}, err
	}
	conn.welcome = e.GetWelcome()
	if conn.welcome == nil {
		return greeting{}, errors.New("client: the gateway did not send Welcome")
	}
	return greeting{conn: conn}, nil
}

// login logs in. Nothing else is in flight on the connection yet, so it may simply wait.
func (c *Client) login(conn *conn) (*wirepb.LoginReply, error) {
	c.mu.Lock()
	call, err := c.engine.Login()
	c.mu.Unlock()
	if err != nil {
		return nil, err
	}
	// The ping is answered before the login, so the gateway's time is known before the first event.
	if err := conn.send(conn.ping(), &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: call}}); err != nil {
		return nil, err
	}
	e, err := conn.answer()
	if err != nil {
		return nil, err
	}
	reply := e.GetReply()
	if reply == nil {
		return nil, fmt.Errorf("client: no reply to %s", call.Method)
	}
	login, err := engine.LoggedIn(call.Method, reply)
	if err != nil {
		return nil, err
	}
	conn.welcomed()
	return login, conn.beat()
}

// up makes conn the connection of the session.
func (c *Client) up(conn *conn, login *wirepb.LoginReply) (resumed bool) {
	c.mu.Lock()
	defer c.unlock()
	c.conn = conn
	return c.engine.Up(login)
}

// down removes the session's connection.
func (c *Client) down(err error) {
	c.mu.Lock()
	c.conn = nil
	c.engine.Down(err)
	c.unlock()
	c.cfg.Logger.Debug("connection lost", "err", err)
	if c.cfg.Hooks.Disconnected != nil {
		c.cfg.Hooks.Disconnected(err)
	}
}

// read handles the gateway's messages until the connection ends or another one has taken its place.
func (c *Client) read(conn *conn, d *departure) error {
	for {
		if !conn.away.IsZero() {
			d.begin(c, conn.away)
		}
		e, err := conn.next()
		if err != nil {
			return err
		}
		c.mu.Lock()
		switch b := e.Body.(type) {
		case *wirepb.Envelope_Reply:
			if c.conn == conn {
				c.engine.Reply(b.Reply)
			}
		case *wirepb.Envelope_Push:
			if c.conn == conn {
				conn.localize(b.Push)
				c.engine.Push(b.Push)
			}
		case *wirepb.Envelope_Signal:
			if c.conn == conn {
				c.engine.Signal(b.Signal)
			}
		case *wirepb.Envelope_SignalsDropped: // its hook runs below, without the lock
		case *wirepb.Envelope_GoingAway:
			conn.goesAway(b.GoingAway)
		default:
			err = fmt.Errorf("client: the gateway sent an unexpected %T", e.Body)
		}
		c.unlock()
		if err != nil {
			return err
		}
		if dropped := e.GetSignalsDropped(); dropped != nil && c.cfg.Hooks.SignalsDropped != nil {
			c.cfg.Hooks.SignalsDropped(dropped.Reason, int(dropped.Count))
		}
	}
}

// jitter is a random part of a span that doubles with each consecutive failure.
func jitter(r *rand.Rand, cfg Config, failures int) time.Duration {
	span := cfg.BackoffMin << min(failures, 20)
	if span > cfg.BackoffMax || span <= 0 {
		span = cfg.BackoffMax
	}
	return time.Duration(r.Int64N(int64(span) + 1))
}

// rejections counts the recent connections that ended with engine.Rejected. A login does not reset it, because a client or a proxy that
// is really broken logs in and fails again.
type rejections struct {
	count int
	last  time.Time
}

// pause counts one more and returns the minimum wait before reconnecting.
func (r *rejections) pause(now time.Time) time.Duration {
	if now.Sub(r.last) > 30*time.Second {
		r.count = 0
	}
	r.count++
	r.last = now
	return min(125*time.Millisecond<<min(r.count, 10), 5*time.Second)
}

func (c *Client) sleep(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// lastError remembers why the last attempt failed, for callers that give up waiting.
type lastError struct {
	mu  sync.Mutex
	err error
}

func (l *lastError) setUnlessEnded(ctx context.Context, err error) {
	if ctx.Err() != nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.err = err
}

func (l *lastError) get() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.err
}
