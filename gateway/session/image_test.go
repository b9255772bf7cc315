package session

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/engine"
	"teahouse/gateway/conn/limit"
	"teahouse/gateway/conn/websocket"
	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// tap is a fake engine.Conn whose input and output the test controls.
type tap struct {
	in      []byte
	out     *bytes.Buffer // what has reached the client
	stalled bool          // the client takes three bytes of each write and no more
	woken   bool
	gone    bool
}

func (t *tap) Read(p []byte) (int, error) {
	if len(t.in) == 0 {
		return 0, engine.ErrNothing
	}
	n := copy(p, t.in)
	t.in = t.in[n:]
	return n, nil
}

func (t *tap) Write(p []byte) (int, error) {
	if t.gone {
		return 0, net.ErrClosed
	}
	if t.stalled {
		p = p[:min(3, len(p))]
	}
	return t.out.Write(p)
}

func (t *tap) Watch() error         { return nil }
func (t *tap) Wake()                { t.woken = true }
func (t *tap) Turn()                {}
func (t *tap) CloseWrite()          {}
func (t *tap) Linger(time.Duration) {}
func (t *tap) Abort()               {}
func (t *tap) Release() int         { t.gone = true; return 3 }
func (t *tap) Close()               { t.gone = true }

// talk is a scripted exchange between a client and its session, which may be handed over to another Hub at any byte.
type talk struct {
	t     *testing.T
	clock time.Time
	last  time.Time // time of the last sweep
	hub   *Hub
	s     *session
	conn  *tap
	out   bytes.Buffer
	say   func(*wirepb.Envelope) []byte
	calls uint64

	verifier Verifier

	cut     int  // offset in the client's input at which the session is handed over; -1 = never
	stalled bool // the client is not reading its output during the handover
	waits   bool // at the handover, the rest of the split message is buffered behind a call in flight
	sent    int
	known   int // offset in the client's input at which the repeated moves begin
	moved   bool

	matched bool // the coordinator has a table for the client's ticket
}

// Call answers at once, as a node would.
func (k *talk) Call(req *linkpb.Request, _ wirepb.Scope, done func(*linkpb.Response)) {
	r := &linkpb.Response{Code: wirepb.Code_OK}
	var m proto.Message
	switch req.Method {
	case "auth.guest":
		m = &wirepb.LoginReply{Player: 7, Epoch: 70, Token: "token", Ticket: 5}
	case wirepb.MethodTableAttach:
		m = &wirepb.AttachReply{NextNumber: 1}
	case link.MethodPresent:
		reply := &linkpb.PresentReply{}
		if k.matched {
			reply.Changed = []uint64{5}
		}
		m = reply
	case wirepb.MethodQueueBinding:
		if reply := (&wirepb.BindingReply{Ticket: 5}); k.matched {
			reply.Ticket, reply.Table = 0, uint64(talkTable)
			m = reply
		} else {
			reply.Progress = &wirepb.Progress{Ticket: 5}
			m = reply
		}
	case link.MethodRevoked:
		m = &linkpb.RevokedReply{}
	default:
		r.Payload = fmt.Append(nil, "answer to ", req.Method, req.Player, req.Epoch, req.LagMs)
	}
	if m != nil {
		r.Payload, _ = proto.Marshal(m)
	}
	done(r)
}

func (*talk) Locate(_ game.TableID, done func(*linkpb.Response)) {
	done(&linkpb.Response{Code: wirepb.Code_NOT_FOUND})
}

func (*talk) Withdraw(uint64) {}

func (k *talk) SessionClosed(m *linkpb.SessionClosed) {
	k.t.Errorf("the table was told that %v is gone", m)
}

var talkTable = game.MakeTableID(1, 9)

func (k *talk) process() *Hub {
	h, err := NewHub(Config{
		Gateway: "gateway-1", Verifier: k.verifier, Framer: websocket.Restore, SweepEvery: time.Hour,
		Calls: limit.Rate{PerSecond: 1, Burst: 36}, Attaches: limit.Rate{PerSecond: 1, Burst: 2},
		Now: func() time.Time { return k.clock }, Rand: rand.NewChaCha8([32]byte{}),
	}, k)
	if err != nil {
		k.t.Fatal(err)
	}
	return h
}

// flush writes the session's pending output, as an event loop would.
func (k *talk) flush() {
	if k.conn.woken || k.conn.stalled {
		k.conn.woken = false
		k.s.Output(k.conn)
	}
}

// move hands the session over to a new Hub, as in a hot restart.
func (k *talk) move() {
	k.moved = true
	leavers := k.hub.Leavers()
	leavers.ask(1)
	if k.waits && k.s.caller != nil {
		k.s.calls++
		k.s.Input(k.conn)
		k.s.calls--
	}
	k.s.Input(k.conn) // as the I/O engine would, because the session has asked to be run again
	left := leavers.Next(k.t.Context(), 1)
	leavers.Stop()
	if len(left) != 1 || !k.conn.gone || k.hub.Len() != 0 {
		k.t.Fatalf("byte %d: %d have left, %d are here", k.sent, len(left), k.hub.Len())
	}
	k.s.push(event(k.s.id, 70, talkTable, 1)) // a push to the departed session must have no effect
	wire, err := proto.Marshal(left[0].Image)
	if err != nil {
		k.t.Fatal(err)
	}
	image := new(imagepb.Session)
	if err := proto.Unmarshal(wire, image); err != nil {
		k.t.Fatal(err)
	}
	unread := k.conn.in
	k.clock = k.clock.Add(0)
	k.hub = k.process()
	k.conn = &tap{in: unread, out: &k.out}
	if k.s, err = k.hub.adopted(left[0].From, image, k.clock); err != nil {
		k.t.Fatal(err)
	}
	k.s.line = k.conn
	if err := k.hub.readmit(k.s); err != nil {
		k.t.Fatal(err)
	}
	k.s.proceed()
	k.flush()
}

// client sends a message.
func (k *talk) client(e *wirepb.Envelope) {
	b := k.say(e)
	if here := k.cut - k.sent; here >= 0 && here < len(b) {
		k.conn.stalled = k.stalled
		k.bytes(b[:here])
		if b = b[here:]; k.waits {
			k.conn.in, k.sent, b = b, k.sent+len(b), nil
		}
		k.move()
	}
	k.bytes(b)
}

func (k *talk) bytes(b []byte) {
	k.conn.in = append(k.conn.in, b...)
	for len(k.conn.in) > 0 {
		k.s.Input(k.conn)
	}
	k.flush()
	k.sent += len(b)
}

func (k *talk) call(method string, table game.TableID, m proto.Message) {
	payload, err := proto.Marshal(m)
	if err != nil {
		k.t.Fatal(err)
	}
	k.calls++
	k.client(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: k.calls, Method: method, Table: uint64(table), Payload: payload}}})
}

func (k *talk) node(p *linkpb.Push) {
	k.hub.Push(p)
	k.flush()
}

func (k *talk) later(d time.Duration) {
	k.clock = k.clock.Add(d)
	k.hub.Sweep(k.last)
	k.last = k.clock
	k.flush()
}

// run plays the whole script and returns the bytes sent to the client. Each step depends on session state that a handover must keep.
func (k *talk) run(framer wire.Framer) []byte {
	k.clock = time.Unix(1_800_000_000, 0)
	k.last = k.clock
	k.hub = k.process()
	k.conn = &tap{out: &k.out}
	k.s = newSession(k.hub, nil, Via{Framer: framer}, &net.TCPAddr{IP: net.IPv4(192, 0, 2, 1), Port: 1})
	k.s.line = k.conn
	k.hub.admit(k.s)

	k.client(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	k.call("auth.guest", 0, &wirepb.GuestRequest{})
	k.later(3 * time.Second) // the client gets its ticket's Progress
	k.matched = true
	k.later(3 * time.Second)
	k.client(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: 1}}})
	k.call(wirepb.MethodTableAttach, talkTable, &wirepb.AttachRequest{LastEvent: 2})
	k.clock = k.clock.Add(40 * time.Millisecond)
	k.client(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 77}}})
	for number := uint64(1); number < 6; number++ { // the client already has events 1 and 2
		k.node(event(k.s.id, 70, talkTable, number))
		k.node(event(k.s.id, 70, talkTable, number))
	}
	k.client(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: 2}}})
	for range 3 { // the last attach exceeds the rate limit
		k.call(wirepb.MethodTableAttach, talkTable, &wirepb.AttachRequest{LastEvent: 5})
	}
	k.known = k.sent
	for range 36 { // enough to exceed the rate limit on calls, and to trigger the Ping that checks that the client reads
		k.call(wirepb.MethodTableMove, talkTable, &wirepb.MoveRequest{})
	}
	k.node(event(k.s.id, 70, talkTable, 6))
	k.later(10 * time.Second) // long enough for a heartbeat
	k.later(5 * time.Second)
	return bytes.Clone(k.out.Bytes())
}

// fragments encodes a message as two WebSocket fragments with a ping frame between them.
func fragments(body []byte, op byte) []byte {
	mask := [4]byte{1, 2, 3, 4}
	frame := func(first byte, payload []byte) []byte {
		b := []byte{first, 0x80 | 126}
		b = binary.BigEndian.AppendUint16(b, uint16(len(payload)))
		if len(payload) < 126 {
			b = []byte{first, 0x80 | byte(len(payload))}
		}
		b = append(b, mask[:]...)
		for i, c := range payload {
			b = append(b, c^mask[i%4])
		}
		return b
	}
	half := len(body) / 2
	return bytes.Join([][]byte{frame(op, body[:half]), frame(0x89, []byte("?")), frame(0x80, body[half:])}, nil)
}

// Wherever in its input a session is handed over, the client receives the same bytes as without a handover.
func TestImageAtAnyByte(t *testing.T) {
	if loops != nil {
		return // the test uses a fake connection, so one engine is enough
	}
	for _, c := range []struct {
		name   string
		framer func() wire.Framer
		say    func(*wirepb.Envelope) []byte
		step   int // bytes between the handover points tried; JSON is long and adds little, so it is only sampled
	}{
		{"frames", func() wire.Framer { return wire.Binary{} }, func(e *wirepb.Envelope) []byte {
			b, _ := wire.AppendEnvelope(nil, e)
			return b
		}, 1},
		{"websocket", func() wire.Framer { return websocket.New(websocket.Protobuf) }, func(e *wirepb.Envelope) []byte {
			b, _ := proto.Marshal(e)
			return fragments(b, 2)
		}, 1},
		{"json", func() wire.Framer { return websocket.New(websocket.JSON) }, func(e *wirepb.Envelope) []byte {
			b, _ := protojson.MarshalOptions{}.Marshal(e)
			return fragments(b, 1)
		}, 13},
	} {
		t.Run(c.name, func(t *testing.T) {
			verifier := newTestHub(t, nil).signer.Verifier()
			whole := &talk{t: t, say: c.say, cut: -1, verifier: verifier}
			want := whole.run(c.framer())
			if len(want) < 1000 || whole.sent < 1000 {
				t.Fatalf("%d bytes are too few to show anything", len(want))
			}
			step := c.step
			for cut := 0; cut < whole.sent; cut += step {
				if cut > whole.known+100 {
					step = 31
				}
				k := &talk{t: t, say: c.say, cut: cut, stalled: cut%2 == 1, waits: cut%4 > 1, verifier: verifier}
				if got := k.run(c.framer()); !k.moved || !bytes.Equal(got, want) {
					same := 0
					for same < min(len(got), len(want)) && got[same] == want[same] {
						same++
					}
					t.Fatalf("passed on before byte %d of %d, the client gets %d bytes, not %d; they differ from byte %d on", cut, whole.sent, len(got), len(want), same)
				}
			}
		})
	}
}

// moveAll hands all sessions of one Hub over to another, encoding and decoding each image.
func moveAll(t *testing.T, ctx context.Context, from, to *Hub) (moved int) {
	t.Helper()
	leavers := from.Leavers()
	defer func() {
		for _, d := range leavers.Stop() {
			t.Errorf("session %d was left over", d.Image.Id)
		}
	}()
	for {
		left := leavers.Next(ctx, 10)
		if len(left) == 0 {
			return moved
		}
		for _, d := range left {
			if err := to.Adopt(d.FD, d.From, d.Image); err != nil {
				t.Fatal(err)
			}
			moved++
		}
	}
}

// A session with a call in flight is handed over only after the answer. The input that arrives meanwhile is not lost.
func TestOpenCallsAreAwaited(t *testing.T) {
	if loops == nil {
		return
	}
	d := newTestHub(t, nil).listen()
	next := newTestHub(t, nil)
	next.hub.cfg.Verifier = d.hub.cfg.Verifier
	busy, idle := d.client().login(1, 10), d.client().login(2, 20)
	busy.call("table.move", talkTable, &wirepb.MoveRequest{})
	open := receive(t, d.up.calls)
	busy.send(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 8}}})
	moved := make(chan int)
	go func() { moved <- moveAll(t, t.Context(), d.hub, next.hub) }()
	idle.d = next
	idle.send(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 9}}})
	if pong := idle.next().GetPong(); pong.GetNonce() != 9 {
		t.Fatalf("no Pong but %v", pong)
	}
	for next.hub.Len() == 0 { // wait for the handover, because the old Hub may have sent the Pong
		time.Sleep(time.Millisecond)
	}
	if n := d.hub.Len(); n != 1 {
		t.Fatalf("%d sessions stay, want the one with an open call", n)
	}
	open.answer(wirepb.Code_OK, nil)
	for range 2 {
		switch e := busy.next(); {
		case e.GetPong().GetNonce() == 8, e.GetReply().GetId() == busy.id:
		default:
			t.Fatalf("neither the answer nor the Pong but %v", e)
		}
	}
	if n := receive(t, moved); n != 2 || d.hub.Len() != 0 || next.hub.Len() != 2 {
		t.Errorf("%d have moved, %d stay, %d have come", n, d.hub.Len(), next.hub.Len())
	}
	busy.d = next
	busy.call("table.move", talkTable, &wirepb.MoveRequest{})
	if q := receive(t, next.up.calls); q.Player != 1 || q.Epoch != 10 || q.Session != open.Session {
		t.Errorf("the next call is that of player %d, epoch %d, session %d", q.Player, q.Epoch, q.Session)
	} else {
		q.answer(wirepb.Code_OK, nil)
	}
	busy.reply(wirepb.Code_OK)
	if len(d.up.closed) > 0 {
		t.Error("the first process has said that a client is gone")
	}
	busy.conn.Close()
	idle.conn.Close()
	for range 2 {
		receive(t, d.left)
	}
}

// A session that stays busy for too long to be handed over is served again by the old Hub.
func TestWhoStays(t *testing.T) {
	if loops == nil {
		return
	}
	d := newTestHub(t, nil).listen()
	c := d.client().login(1, 10)
	c.call("table.move", talkTable, &wirepb.MoveRequest{})
	open := receive(t, d.up.calls)
	leavers := d.hub.Leavers()
	ctx, stop := context.WithCancel(t.Context())
	gone := make(chan []Departure)
	go func() { gone <- leavers.Next(ctx, 10) }()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 8}}})
	if pong := c.next().GetPong(); pong.GetNonce() != 8 { // answered once the handover stops waiting for this session
		t.Fatalf("no Pong but %v", pong)
	}
	stop()
	if left := append(receive(t, gone), leavers.Stop()...); len(left) > 0 {
		t.Fatalf("%d have left", len(left))
	}
	open.answer(wirepb.Code_OK, nil)
	c.reply(wirepb.Code_OK)
	if n := d.hub.Len(); n != 1 {
		t.Errorf("%d sessions are here", n)
	}
}

// Every build must read version 1 session images. The file holds the session that the test script in talk.run builds up,
// serialized in the middle of a client message.
func TestImagesOfOldBuilds(t *testing.T) {
	text, err := os.ReadFile("testdata/image-1.txtpb")
	if err != nil {
		t.Fatal(err)
	}
	m := new(imagepb.Session)
	if err := prototext.Unmarshal(text, m); err != nil {
		t.Fatal(err)
	}
	k := &talk{t: t, clock: time.Unix(1_900_000_000, 0), verifier: newTestHub(t, nil).signer.Verifier()}
	k.hub = k.process()
	k.conn = &tap{out: &k.out}
	if k.s, err = k.hub.adopted(nil, m, k.clock); err != nil {
		t.Fatal(err)
	}
	k.s.line = k.conn
	if err := k.hub.readmit(k.s); err != nil {
		t.Fatal(err)
	}
	if err := k.hub.readmit(k.s); err == nil {
		t.Error("it is taken twice")
	}
	k.s.proceed()
	k.flush()
	k.out.Reset()
	k.node(event(m.Id, 70, talkTable, 5)) // already forwarded, so it must be dropped
	k.node(event(m.Id, 70, talkTable, 6))
	read := wire.NewReader(&k.out, 1<<20, 4096)
	body, err := read.Next()
	if err != nil {
		t.Fatal(err)
	}
	if e, err := wire.ParseEnvelope(body); err != nil || e.GetPush().GetNumber() != 6 {
		t.Fatalf("the next event is %v, %v", e, err)
	}
	if _, err := read.Next(); !errors.Is(err, io.EOF) {
		t.Errorf("behind it: %v", err)
	}
	m.Version = ImageVersion + 1
	if _, err := k.hub.adopted(nil, m, k.clock); err == nil {
		t.Error("an image of a later version is read")
	}
}

// After a handover a spectator continues from its position, even if the table's node does not answer at first.
func TestWatchersMove(t *testing.T) {
	if loops == nil {
		return
	}
	d := watching(t, nil)
	next := watching(t, func(c *Config) { c.Verifier = d.hub.cfg.Verifier })
	c := d.client().login(1, 10)
	c.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, seen(3, 0, 2))
	c.watched(wirepb.Code_OK)
	if n := moveAll(t, t.Context(), d.hub, next.hub); n != 1 {
		t.Fatalf("%d have moved", n)
	}
	next.asked(table, 0, 0).answer(wirepb.Code_UNAVAILABLE, nil)
	next.asked(table, 0, 0).answer(wirepb.Code_OK, seen(3, 0, 4))
	if m := c.notice().GetWatched(); m.Hand != 3 || m.From != 2 || len(m.Items) != 2 {
		t.Errorf("he is shown %v", m)
	}
	next.asked(table, 3, 4).answer(wirepb.Code_OK, seen(3, 4, 1))
	if m := c.notice().GetWatched(); m.From != 4 {
		t.Errorf("then %v", m)
	}
	next.asked(table, 3, 5)
}

// An unwatch call that is still unread at the handover takes effect in the new Hub.
func TestWatcherLeavesWhileHeMoves(t *testing.T) {
	if loops == nil {
		return
	}
	d := watching(t, nil)
	next := watching(t, func(c *Config) { c.Verifier = d.hub.cfg.Verifier })
	c := d.client().login(1, 10)
	c.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, seen(3, 0, 2))
	c.watched(wirepb.Code_OK)
	leavers := d.hub.Leavers()
	left := leavers.Next(t.Context(), 1)
	leavers.Stop()
	c.id++
	said, err := wire.AppendEnvelope(left[0].Image.Input, &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: c.id, Method: wirepb.MethodTableUnwatch, Table: uint64(table)}}})
	if err != nil {
		t.Fatal(err)
	}
	left[0].Image.Input = said
	if err := next.hub.Adopt(left[0].FD, left[0].From, left[0].Image); err != nil {
		t.Fatal(err)
	}
	c.reply(wirepb.Code_OK)
	next.hub.spectators.mu.Lock()
	defer next.hub.spectators.mu.Unlock()
	if n := len(next.hub.spectators.tables); n > 0 {
		t.Errorf("%d tables are watched by nobody, for ever", n)
	}
}

// Whenever a handover is stopped, each session is either still in the Hub or returned as a Departure.
func TestNobodyIsLostInBetween(t *testing.T) {
	if loops == nil {
		return
	}
	d := newTestHub(t, nil).listen()
	const clients = 20
	var all []*testClient
	for i := range uint64(clients) {
		all = append(all, d.client().login(i+1, i+100))
	}
	for range 200 {
		ctx, stop := context.WithCancel(t.Context())
		leavers := d.hub.Leavers()
		go stop()
		left := append([]Departure(nil), leavers.Next(ctx, clients)...)
		left = append(left, leavers.Stop()...)
		if n := d.hub.Len() + len(left); n != clients {
			t.Fatalf("%d stay and %d have left, want %d", d.hub.Len(), len(left), clients)
		}
		for _, l := range left {
			if err := d.hub.Adopt(l.FD, l.From, l.Image); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, c := range all {
		c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 8}}})
		if pong := c.next().GetPong(); pong.GetNonce() != 8 {
			t.Fatalf("no Pong but %v", pong)
		}
	}
}
