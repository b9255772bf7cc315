package client

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// holdLimit limits how long new calls are held back while earlier ones are unanswered. After that, the migration to
// another gateway is postponed.
const holdLimit = time.Second

// departure migrates the session from a gateway that has sent GoingAway to another one. It does so between two calls,
// at a random moment before the announced end. The old connection is read until the new one has taken over, so no event
// is delayed.
type departure struct {
	// immutable
	ctx    context.Context // ends with the client, or with the old connection
	cancel context.CancelFunc
	life   context.Context // ends with the client
	old    *conn
	rand   *rand.Rand // used only by the goroutine that executes run

	begun bool // begin has been called; used only by the goroutine that reads the old connection

	resuming bool // guarded by Client.mu; the resume is in flight, and may cause the old connection to close

	done  chan struct{} // closed when run returns; the fields below are set before that
	next  *conn         // nil = the old connection was kept
	doubt bool          // a resume may have taken effect although no answer arrived
}

// departure prepares a migration away from conn. It starts only if begin is called.
func (c *Client) departure(life context.Context, conn *conn) *departure {
	ctx, cancel := context.WithCancel(life)
	return &departure{
		ctx: ctx, cancel: cancel, life: life, old: conn,
		rand: rand.New(rand.NewPCG(c.rand.Uint64(), 0)), done: make(chan struct{}),
	}
}

// begin starts the migration, once. at is when the gateway will close the old connection.
func (d *departure) begin(c *Client, at time.Time) {
	if !d.begun {
		d.begun = true
		go d.run(c, at)
	}
}

// end is called when the old connection has closed with err. It returns the connection that has taken over, or
// the reason why the session has none.
func (d *departure) end(c *Client, err error) (*conn, error) {
	defer d.cancel()
	if !d.begun {
		return nil, err
	}
	c.mu.Lock()
	if !d.resuming {
		d.cancel()
	}
	c.mu.Unlock()
	<-d.done
	var bye *engine.ByeError
	if d.doubt && errors.As(err, &bye) && !bye.Bye.Reconnect {
		// The client's own resume may have superseded the old connection, so this Bye must not stop the client.
		err = fmt.Errorf("client: while migrating to another gateway: %v", err)
	}
	return d.next, err
}

func (d *departure) run(c *Client, at time.Time) {
	defer close(d.done)
	// Spread the clients over time, but leave enough for a second attempt.
	wait := time.Duration(d.rand.Int64N(int64(max(0, time.Until(at)))*3/4 + 1))
	for failures := 0; ; failures++ {
		if c.sleep(d.ctx, wait) != nil {
			return
		}
		err := d.try(c)
		if err == nil {
			d.old.nc.Close() // wakes its reader
			return
		}
		c.cfg.Logger.Debug("migration to another gateway failed", "err", err)
		if !time.Now().Before(at) {
			return // the announced deadline has passed, so the gateway will close the connection
		}
		wait = jitter(d.rand, c.cfg, failures)
	}
}

// try makes one attempt to migrate. After an error the old connection stays in use.
func (d *departure) try(c *Client) (err error) {
	conn, err := c.connect(d.life, d.ctx, func(err error) { c.cfg.Logger.Debug("migration to another gateway failed", "err", err) })
	if err != nil {
		return err
	}
	defer func() {
		if err != nil {
			conn.close()
		}
	}()
	if name := conn.welcome.Gateway; name != "" && name == d.old.welcome.Gateway {
		return errors.New("client: reached the same gateway again")
	}
	if err := d.hold(c); err != nil {
		return err
	}
	login, err := c.login(conn)
	c.mu.Lock()
	defer c.unlock()
	d.resuming = false
	if err != nil {
		d.doubt = d.doubt || wire.SendAgain(game.CodeOf(err, wirepb.Code_OUTCOME_UNKNOWN))
		c.engine.Release()
		return err
	}
	d.old.replace()
	d.next, c.conn = conn, conn
	c.engine.Up(login)
	return nil
}

// hold blocks new calls, and waits until all sent calls have a definite answer. After an error it unblocks them.
func (d *departure) hold(c *Client) error {
	c.mu.Lock()
	c.engine.Hold()
	c.unlock()
	ctx, cancel := context.WithTimeout(d.ctx, holdLimit)
	defer cancel()
	err := c.await(ctx, c.engine.Quiet)
	c.mu.Lock()
	defer c.unlock()
	if err == nil {
		err = d.ctx.Err() // the old connection may have closed meanwhile
	}
	if err != nil {
		c.engine.Release()
		return fmt.Errorf("client: calls are still pending: %w", err)
	}
	d.resuming = true
	return nil
}
