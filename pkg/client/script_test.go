package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/vectors"
	"teahouse/pkg/wire/wirepb"
)

// TestScripts plays the scripts that clients in all languages share, on fake time.
func TestScripts(t *testing.T) {
	scripts, err := vectors.ReadScripts("../wire/vectors/client")
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range scripts {
		t.Run(s.Name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := newScripted(t, s.Start)
				defer c.close()
				s.Play(t, c)
			})
		})
	}
}

// scripted is a Client, its user, and the gateway's end of its connection.
type scripted struct {
	t      *testing.T
	ctx    context.Context
	cancel context.CancelFunc
	asks   chan ask
	lostAt time.Time // when something happened that may have ended the connection
	conn   net.Conn  // the gateway's end
	old    net.Conn  // the gateway's end of the previous connection
	idle   bool      // the user does not read
	told   uint64    // the last time that a gateway reported, in Unix ms

	mu      sync.Mutex
	client  *Client
	tables  []*Table // attached and not over; the current one is last
	reading context.Context
	stop    func() // ends reading
	dialErr error
	did     vectors.Did
	ended   bool // the end of the session has been reported
	given   map[string]context.CancelFunc
}

// ask is a pending dial by the Client.
type ask struct {
	at   time.Time
	ctx  context.Context
	give chan net.Conn
}

func newScripted(t *testing.T, start vectors.Start) *scripted {
	s := &scripted{t: t, asks: make(chan ask), lostAt: time.Now(), given: map[string]context.CancelFunc{}}
	s.ctx, s.cancel = context.WithCancel(t.Context())
	s.reading, s.stop = context.WithCancel(s.ctx)
	go func() {
		c, err := Dial(s.ctx, Config{
			Addr: "192.0.2.1:1", Name: start.Name, Token: start.Token, MaxEvents: cmp.Or(start.Keeps, 1024), Seed: 1, Dial: s.dial, Signals: true,
			Hooks: Hooks{Disconnected: func(error) { s.tell(vectors.Told{Offline: true}) }},
		})
		s.mu.Lock()
		defer s.mu.Unlock()
		s.client, s.dialErr = c, err
	}()
	return s
}

// dial waits until the script has a connection.
func (s *scripted) dial(ctx context.Context, _ string) (net.Conn, error) {
	a := ask{at: time.Now(), ctx: ctx, give: make(chan net.Conn, 1)}
	select {
	case s.asks <- a:
		return <-a.give, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (s *scripted) close() {
	s.cancel()
	for _, conn := range []net.Conn{s.old, s.conn} {
		if conn != nil {
			conn.Close()
		}
	}
	synctest.Wait()
	if s.client != nil {
		s.client.Close()
	}
}

func (s *scripted) tell(told vectors.Told) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.did.Told = append(s.did.Told, told)
}

func (s *scripted) Connect(after time.Duration) error {
	var a ask
	select {
	case a = <-s.asks:
	case <-time.After(10 * time.Second):
		return errors.New("it wants no connection")
	}
	if waited := a.at.Sub(s.lostAt); waited < after {
		return fmt.Errorf("it comes back after %v, want %v", waited, after)
	}
	ours, theirs := net.Pipe()
	s.old, s.conn = s.conn, theirs
	go s.listen(theirs)
	a.give <- ours
	return nil
}

// listen reads the frames that the Client sends on one connection.
func (s *scripted) listen(conn net.Conn) {
	defer conn.Close()
	frames := wire.NewReader(conn, 1<<20, 4096)
	for {
		body, err := frames.Next()
		if err != nil {
			return
		}
		e, err := wire.ParseEnvelope(body)
		if err != nil {
			s.t.Error(err)
			return
		}
		s.mu.Lock()
		s.did.Sent = append(s.did.Sent, e)
		s.mu.Unlock()
	}
}

// of returns the newest connection, or the previous one if old is set.
func (s *scripted) of(old bool) net.Conn {
	if old {
		return s.old
	}
	return s.conn
}

func (s *scripted) Receive(e *wirepb.Envelope, old bool) {
	frame, err := wire.AppendEnvelope(nil, e)
	if err != nil {
		s.t.Fatal(err)
	}
	conn := s.of(old)
	if ms := e.GetPong().GetTimeMs(); ms != 0 {
		s.told = ms
	}
	go func() {
		conn.Write(frame) // the Client may be gone
		if e.GetBye() != nil {
			conn.Close()
		}
	}()
	synctest.Wait()
	s.lostAt = time.Now()
}

func (s *scripted) Lose(old bool) {
	s.of(old).Close()
	synctest.Wait()
	s.lostAt = time.Now()
}

func (s *scripted) Do(o *vectors.Op, request proto.Message) {
	ctx, cancel := context.WithCancel(s.ctx)
	s.given[o.As] = cancel
	// later runs a blocking call in the background.
	later := func(f func() (vectors.Told, error)) {
		go func() {
			told, err := f()
			if ctx.Err() != nil {
				return // the call was canceled, or the script is over
			}
			told.Answer, told.Code = o.As, codeName(err)
			s.tell(told)
		}()
	}
	c := s.client
	switch {
	case o.Join != nil:
		later(func() (told vectors.Told, err error) {
			told.Ticket, err = c.Join(ctx, request.(*wirepb.JoinRequest))
			return told, err
		})
	case o.Cancel != nil:
		later(func() (told vectors.Told, err error) {
			return told, c.Cancel(ctx, request.(*wirepb.CancelRequest).Ticket)
		})
	case o.Sit != nil:
		go s.sit(ctx, game.TableID(o.Table))
	case o.Detach != nil:
		s.table(o).Detach()
	case o.Move != nil:
		tab := s.table(o)
		later(func() (told vectors.Told, err error) {
			told.Number, err = tab.move(ctx, request.(*wirepb.MoveRequest))
			return told, err
		})
	case o.Signal != nil:
		if _, err := s.table(o).signal(proto.CloneOf(request.(*wirepb.Signal))); err != nil {
			s.t.Error(err)
		}
	case o.Leave != nil:
		tab := s.table(o)
		later(func() (told vectors.Told, err error) { return told, tab.Leave(ctx) })
	case o.Call != nil:
		call := c.Call
		if o.Call.Repeat {
			call = c.Repeat
		}
		later(func() (told vectors.Told, err error) { return told, call(ctx, o.Call.Method, 0, request, nil) })
	case o.GiveUp != "":
		s.given[o.GiveUp]()
	case o.Read != nil:
		s.idle = !*o.Read
		s.mu.Lock()
		s.stop()
		s.reading, s.stop = context.WithCancel(s.ctx)
		for _, tab := range s.tables {
			s.read(tab)
		}
		s.mu.Unlock()
	}
	synctest.Wait()
}

func codeName(err error) string {
	if code := game.CodeOf(err, wirepb.Code_OK); code != wirepb.Code_OK {
		return code.String()
	}
	return ""
}

// sit attaches to a table, and reads its events unless s.idle is set.
func (s *scripted) sit(ctx context.Context, id game.TableID) {
	tab, err := s.client.Attach(ctx, id)
	if err != nil {
		s.over(id, err)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.tables, tab) {
		s.tables = append(s.tables, tab)
		s.read(tab)
	}
}

// table returns the table that an action names.
func (s *scripted) table(o *vectors.Op) *Table {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.tables[slices.IndexFunc(s.tables, func(t *Table) bool { return uint64(t.ID()) == o.Table })]
}

// read receives events until stop is called. It does nothing if s.idle is set. The caller holds mu.
func (s *scripted) read(tab *Table) {
	if s.idle {
		return
	}
	ctx := s.reading
	go func() {
		for {
			e, err := tab.Receive(ctx)
			if ctx.Err() != nil {
				return
			}
			if err != nil {
				s.over(tab.ID(), err)
				return
			}
			read := vectors.Event{Number: e.Number, Snapshot: e.View != nil}
			if e.Signal != nil {
				read = vectors.SignalEvent(e.Signal.Seat, e.Signal.Value, e.Signal.Kept)
			}
			s.mu.Lock()
			s.did.Events = append(s.did.Events, read)
			s.mu.Unlock()
		}
	}()
}

// over reports that a table has ended, unless the session or the script has ended, or the user has left or detached.
func (s *scripted) over(id game.TableID, err error) {
	if s.client.Err() == nil && !errors.Is(err, ErrLeft) && !errors.Is(err, ErrDetached) && s.ctx.Err() == nil {
		s.tell(vectors.Told{Over: uint64(id), Code: codeName(err)})
	}
	s.mu.Lock()
	s.tables = slices.DeleteFunc(s.tables, func(t *Table) bool { return t.ID() == id })
	s.mu.Unlock()
}

func (s *scripted) Pass(d time.Duration) { time.Sleep(d) }

func (s *scripted) Did() vectors.Did {
	synctest.Wait()
	s.mu.Lock()
	defer s.mu.Unlock()
	err := s.dialErr
	if s.client != nil {
		err = s.client.Err()
	}
	if err != nil && !s.ended {
		s.ended = true
		s.did.Told = slices.DeleteFunc(s.did.Told, func(t vectors.Told) bool { return t.Offline })
		s.did.Told = append(s.did.Told, vectors.Told{Ended: true, Code: codeName(err)})
	}
	did := s.did
	s.did = vectors.Did{}
	return did
}

func (s *scripted) Now() (now vectors.Now) {
	s.mu.Lock()
	c, tables := s.client, slices.Clone(s.tables)
	s.mu.Unlock()
	if c == nil {
		return now
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	now = vectors.Now{
		Online: c.conn != nil, Table: uint64(c.engine.Bound()), Ticket: c.engine.Ticket(), Unqueued: c.engine.Unqueued(),
	}
	if c.conn != nil {
		if at, ok := c.conn.clock.Local(s.told); ok {
			now.Clock = int64(s.told) + time.Since(at).Milliseconds()
		}
	}
	for _, tab := range tables {
		now.Seat, now.Watching = uint64(tab.seat.Seat()), tab.seat.Seat() == game.Public
		now.Attached, _ = tab.seat.Ready()
	}
	return now
}
