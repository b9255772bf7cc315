package session

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/limit"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

type fakeLeaders struct {
	signals chan *linkpb.Signal
	missed  chan *linkpb.SignalNotice
}

func (l fakeLeaders) Signal(m *linkpb.Signal) bool {
	l.signals <- proto.CloneOf(m)
	return true
}

func (l fakeLeaders) SignalsMissed(m *linkpb.SignalNotice) { l.missed <- m }

// signalling runs a hub that allows 3 signals, and 10 other frames.
func signalling(t *testing.T) (*testHub, fakeLeaders) {
	leaders := fakeLeaders{make(chan *linkpb.Signal, 64), make(chan *linkpb.SignalNotice, 64)}
	return watching(t, func(c *Config) {
		c.Leaders, c.Signals.Rate, c.Frames = leaders, limit.Rate{PerSecond: 1, Burst: 3}, limit.Rate{PerSecond: 1, Burst: 10}
	}), leaders
}

func (c *testClient) signal(m *wirepb.Signal) {
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: m}})
}

// loginForSignals is login for a client that understands signals.
func (c *testClient) loginForSignals(player uint64) *testClient {
	c.t.Helper()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, Signals: new(true)}}})
	if w := c.next().GetWelcome(); w.GetMaxSignal() != 1024 {
		c.t.Fatalf("Welcome is %v", w)
	}
	c.signal(&wirepb.Signal{Value: []byte("1")}) // too early, which is no fault
	c.call("auth.guest", 0, &wirepb.GuestRequest{})
	receive(c.t, c.d.up.calls).answer(wirepb.Code_OK, &wirepb.LoginReply{Player: player, Epoch: 4})
	c.reply(wirepb.Code_OK)
	return c
}

var firstGrant = &linkpb.SignalGrant{Hand: 1, Audience: 4, KeptBytes: 1024}

func (d *testHub) grant(session uint64) {
	d.hub.SignalNotice(&linkpb.SignalNotice{Table: uint64(table), Session: session, Grant: firstGrant})
}

func stroke(number uint64, value string, session, previous uint64) *linkpb.Signal {
	return &linkpb.Signal{
		Table: uint64(table), Hand: 1, Seat: 1, Series: min(number, 1), Number: number, Value: []byte(value), Listeners: []uint64{session, 0, min(previous, 1), previous},
	}
}

func (d *testHub) syncs(session uint64) (upCall, *linkpb.SyncSignals) {
	d.t.Helper()
	c, ask := receive(d.t, d.up.calls), new(linkpb.SyncSignals)
	if c.Method != link.MethodSignals || c.Table != uint64(table) || c.Session != session || proto.Unmarshal(c.Payload, ask) != nil {
		d.t.Fatalf("called %v", c.Request)
	}
	return c, ask
}

func TestSignalsHaveTheirOwnLimit(t *testing.T) {
	d, leaders := signalling(t)
	c := d.client().loginForSignals(9)
	id := c.attach(table, 0)
	d.grant(id)
	for range 100 {
		c.signal(&wirepb.Signal{Value: []byte("1")})
	}
	if m := c.next().GetSignalsDropped(); m.GetReason() != wirepb.SignalsDropped_RATE {
		t.Fatalf("told %v", m)
	}
	if m := receive(t, leaders.signals); m.Session != id || m.Audience != 4 {
		t.Errorf("the leader gets %v", m)
	}
	c.call(wirepb.MethodTableMove, table, &wirepb.MoveRequest{})
	receive(t, d.up.calls)
	passed := uint64(1 + len(leaders.signals))
	if s := d.hub.Stats(); s.SignalsIn != 100 || s.SignalsDropped[wirepb.SignalsDropped_RATE] != 100-passed || d.hub.Signals() != 100 {
		t.Errorf("%d have passed; counted %+v", passed, s)
	}
	for range 1000 {
		c.signal(&wirepb.Signal{Value: []byte("1")})
	}
	c.bye(wirepb.Code_TOO_OFTEN, true)
}

func TestOlderClientsHaveNoSignals(t *testing.T) {
	d, _ := signalling(t)
	c := d.client().login(9, 4)
	id := c.attach(table, 0)
	d.grant(id)
	d.hub.Signal(stroke(0, "1", id, 0))
	c.signal(&wirepb.Signal{Value: []byte("1")})
	if e := c.next(); e.GetBye().GetCode() != wirepb.Code_BAD_FRAME {
		t.Errorf("got %v", e)
	}
}

func TestSlowListenerMissesSignalsButNoEvent(t *testing.T) {
	d, leaders := signalling(t)
	c := d.client().loginForSignals(9)
	id := c.attach(table, 0)
	d.grant(id)
	value := strings.Repeat("1", 1024)
	for range 10_000 {
		d.hub.Signal(stroke(0, value, id, 0))
	}
	d.hub.Push(event(id, 4, table, 1))
	if m := receive(t, leaders.missed); m.Seat != 1 || m.Dropped.Count == 0 {
		t.Errorf("the leader is told %v", m)
	}
	var got uint64
	for c.next().GetPush() == nil {
		got++
	}
	if s := d.hub.Stats(); s.SignalsOut != got || s.SignalsDropped[wirepb.SignalsDropped_SLOW_READER] != 10_000-got {
		t.Errorf("%d have arrived; counted %+v", got, s)
	}
}

func TestSessionAsksForMissingSignals(t *testing.T) {
	d, _ := signalling(t)
	c := d.client().loginForSignals(9)
	id := c.attach(table, 0)
	d.grant(id)
	d.hub.Signal(stroke(2, "2", id, 1))
	call, _ := d.syncs(id)
	call.answer(wirepb.Code_UNAVAILABLE, nil)
	for number := range uint64(2) {
		call, ask := d.syncs(id)
		if ask.Marks[1].Number != number {
			t.Errorf("asked for %v", ask)
		}
		call.answer(wirepb.Code_OK, &linkpb.SyncSignalsReply{Grant: firstGrant, Signals: []*linkpb.Signal{stroke(number+1, "1", 0, 0)}, More: number == 0})
		if m := c.next().GetSignal(); m.GetNumber() != number+1 || m.Seat != 1 {
			t.Errorf("got %v", m)
		}
	}
	c.attach(table, 0)
	d.hub.SignalNotice(&linkpb.SignalNotice{Table: uint64(table), Session: id, Resync: true})
	if _, ask := d.syncs(id); ask.Marks[1].Number != 0 {
		t.Errorf("after the client's attach, asked for %v", ask)
	}
}

func TestKeptSignalsSurviveAHotRestart(t *testing.T) {
	if loops == nil {
		return // only sessions on event loops are handed over
	}
	d, leaders := signalling(t)
	c := d.client().loginForSignals(9)
	id := c.attach(table, 0)
	d.grant(id)
	c.signal(&wirepb.Signal{Value: []byte("1"), Keep: true})
	first := receive(t, leaders.signals)
	leavers := d.hub.Leavers()
	left := leavers.Next(t.Context(), 1)[0]
	leavers.Stop()
	next, leaders := signalling(t)
	if err := next.hub.Adopt(left.FD, left.From, left.Image); err != nil {
		t.Fatal(err)
	}
	receive(t, next.up.calls).answer(wirepb.Code_OK, &wirepb.AttachReply{})
	next.hub.Led(table.Shard())
	call, _ := next.syncs(id)
	call.answer(wirepb.Code_OK, &linkpb.SyncSignalsReply{Grant: firstGrant})
	c.signal(&wirepb.Signal{Value: []byte("2"), Keep: true})
	if again, second := receive(t, leaders.signals), receive(t, leaders.signals); !proto.Equal(again, first) || second.Number != 2 {
		t.Errorf("the next leader gets %v and %v", again, second)
	}
	c.conn.Close()
	receive(t, d.left)
}

func TestSpectatorsGetSignals(t *testing.T) {
	d, _ := signalling(t)
	kept := func(number uint64) *wirepb.Signal {
		return &wirepb.Signal{Value: []byte(strings.Repeat("1", 40<<10)), Series: 1, Number: number}
	}
	answer := func(hand, from uint32, items int, signals ...*wirepb.Signal) *linkpb.WatchAnswer {
		m := seen(hand, from, items).Watched
		m.Signals = signals
		return &linkpb.WatchAnswer{Watched: m, Release: 77}
	}
	gets := func(c *testClient, hand, from uint32, signals ...*wirepb.Signal) {
		t.Helper()
		got, want := new(wirepb.Notice), answer(hand, from, 0, signals...).Watched
		if proto.Unmarshal(c.push().Payload, got) != nil || !proto.Equal(got.GetWatched(), want) {
			t.Fatalf("got %.200v, want %.200v", got, want)
		}
	}
	watch := func(c *testClient) *testClient {
		c.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
		return c
	}
	early, older, late := d.client().loginForSignals(9), d.client().login(8, 4), d.client().loginForSignals(7)
	watch(early)
	d.asked(table, 0, 0).answer(wirepb.Code_OK, answer(1, 0, 2, kept(1)))
	early.watched(wirepb.Code_OK)
	gets(early, 1, 2, kept(1))
	watch(older).watched(wirepb.Code_OK)

	live, poll, ask := &wirepb.Signal{Value: []byte("1")}, d.asked(table, 1, 2), new(linkpb.Watch)
	if proto.Unmarshal(poll.Payload, ask) != nil || ask.Release != 77 {
		t.Errorf("asked for %v", ask)
	}
	poll.answer(wirepb.Code_OK, answer(1, 2, 0, kept(1), live, kept(2)))
	gets(early, 1, 2, live, kept(2))
	watch(late).watched(wirepb.Code_OK)
	gets(late, 1, 2, kept(1))
	gets(late, 1, 2, kept(2))

	d.asked(table, 1, 2).answer(wirepb.Code_OK, answer(2, 0, 1, kept(1)))
	late.push()
	gets(late, 2, 1, kept(1))
	got := new(wirepb.Notice)
	if proto.Unmarshal(older.push().Payload, got) != nil || !proto.Equal(got.GetWatched(), seen(2, 0, 1).Watched) {
		t.Errorf("an older client gets %.200v", got)
	}
}
