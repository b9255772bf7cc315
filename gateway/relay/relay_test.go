package relay

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/gateway/conn/limit"
	"teahouse/pkg/cluster/kept"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// fixture is a client at seat 0 in hand 1, with epoch 5, that has event 1.
type fixture struct {
	*Session
	t              testing.TB
	at             Position
	limits         Limits
	now            time.Time
	unled, blocked bool
	sent           []string
	dropped        []Reason
}

func newFixture(t testing.TB) *fixture {
	f := &fixture{Session: new(Session), t: t, at: Position{Session: 3, Epoch: 5, Table: 7, Event: 1}, now: time.Unix(1000, 0)}
	f.limits, _ = Limits{}.WithDefaults()
	f.granted(1, 1, 6)
	return f
}

func (f *fixture) Position() Position { return f.at }
func (f *fixture) Dropped(r Reason)   { f.dropped = append(f.dropped, r) }

func (f *fixture) ToLeader(m *linkpb.Signal) bool {
	if !f.unled {
		f.sent = append(f.sent, fmt.Sprintf("up %.5s %d.%d after %d.%d for %d", m.Value, m.Series, m.Number, m.PreviousSeries, m.PreviousNumber, m.Audience))
	}
	return !f.unled
}

func (f *fixture) ToClient(m wire.Signal) bool {
	if !f.blocked {
		f.sent = append(f.sent, fmt.Sprintf("down %s %d.%d", m.Value, m.Series, m.Number))
	}
	return !f.blocked
}

func grantOf(from uint64, hand, audience uint32) *linkpb.SignalGrant {
	return &linkpb.SignalGrant{From: from, Hand: hand, Audience: audience, KeptBytes: 2048}
}

func (f *fixture) granted(from uint64, hand, audience uint32) {
	f.Notice(&linkpb.SignalNotice{Table: uint64(f.at.Table), Grant: grantOf(from, hand, audience)}, f)
}

func (f *fixture) say(m *wirepb.Signal) bool { return f.Send(m, f, f.limits, f.now) }

func (f *fixture) keep(value string) { f.say(&wirepb.Signal{Value: []byte(value), Keep: true}) }

// hear passes a signal of seat 1 in series 2, which follows its kept signal previous.
func (f *fixture) hear(value string, number, previous uint64) bool {
	m := &linkpb.Signal{Table: 7, Hand: 1, Seat: 1, Number: number, Series: 2 * min(1, number), Value: []byte(value)}
	return f.Receive(m, Listener{Event: 1, Previous: kept.Mark{Series: 2 * min(1, previous), Number: previous}}, f)
}

func (f *fixture) expect(want ...string) {
	f.t.Helper()
	if !slices.Equal(f.sent, want) {
		f.t.Errorf("sent %q, want %q", f.sent, want)
	}
	f.sent = nil
}

// sync answers the call that must be due, and returns what Synced does.
func (f *fixture) sync(reply *linkpb.SyncSignalsReply) bool {
	f.t.Helper()
	if at, due := f.Due(); !due || !at.IsZero() || f.Ask(f) == nil || f.Ask(f) != nil {
		f.t.Fatal("not exactly one call is due")
	}
	return f.Synced(reply, f)
}

func (f *fixture) reports() (text string) {
	client, leader := f.Report(f.now)
	for _, m := range client {
		text += fmt.Sprintf("%v %d; ", m.Reason, m.Count)
	}
	for _, m := range leader {
		text += fmt.Sprintf("seat %d at %d: %v %d; ", m.Seat, m.Table, m.Dropped.Reason, m.Dropped.Count)
	}
	return text
}

func TestLimits(t *testing.T) {
	for bytes, valid := range map[int]bool{-1: false, 1: true, maxBytes: true, maxBytes + 1: false} {
		if _, err := (Limits{Bytes: bytes}).WithDefaults(); (err == nil) != valid {
			t.Errorf("%d bytes: %v", bytes, err)
		}
	}
	f, longest := newFixture(t), strings.Repeat("1", 1024)
	for _, value := range []string{longest + "1", "", "{", "\"\xff\"", longest, longest, "1"} {
		f.keep(value)
	}
	f.say(&wirepb.Signal{Value: []byte("1"), Clear: true})
	f.say(&wirepb.Signal{Clear: true, Keep: true})
	f.keep("1")
	f.expect("up 11111 5.1 after 0.0 for 6", "up 11111 5.2 after 5.1 for 6", "up  5.3 after 0.0 for 6", "up 1 5.4 after 5.3 for 6")
	if got := f.reports(); got != "SIZE 1; MALFORMED 4; KEPT_FULL 1; " || len(f.dropped) != 6 {
		t.Errorf("reported %q, and counted %v", got, f.dropped)
	}
	if c := f.Counts(); c.Sent != 10 || !maps.Equal(c.Dropped, map[string]uint64{"SIZE": 1, "MALFORMED": 4, "KEPT_FULL": 1}) {
		t.Errorf("the operator sees %+v", c)
	}
}

func TestRateAndFlood(t *testing.T) {
	f, m := newFixture(t), &wirepb.Signal{Value: []byte("1")}
	for range 3 { // the network has bunched five seconds of signals
		for range 5 * 120 {
			f.say(m)
		}
		f.now = f.now.Add(5 * time.Second)
	}
	if _, due := f.Due(); due || len(f.sent) != 1800 {
		t.Fatalf("%d signals within the limit have passed", len(f.sent))
	}
	f.limits.Rate = limit.Rate{PerSecond: 1, Burst: 2}
	tolerated := 0
	for f.say(m) {
		if tolerated++; tolerated == 3 && f.reports() != "RATE 1; " {
			t.Error("the first drop is not reported at once")
		}
	}
	at, _ := f.Due()
	if early := f.reports(); tolerated != 2+100 || early != "" || at != f.now.Add(time.Second) {
		t.Errorf("%d signals were tolerated; reported %q, and more at %v", tolerated, early, at)
	}
	if f.now = at; f.reports() != "RATE 100; " {
		t.Error("the other drops are not reported after a second")
	}
}

func TestStampIsTheAudienceThatTheSenderKnew(t *testing.T) {
	f := newFixture(t)
	f.granted(2, 1, 4)
	f.at.Event = 2
	f.granted(5, 1, 8) // events 3 and 4 were lost with a leader
	for _, after := range []uint64{1, 2, 0, 9} {
		f.say(&wirepb.Signal{Value: []byte("1"), After: after})
	}
	f.at.Event = 5
	f.say(&wirepb.Signal{Value: []byte("2"), After: 3})
	f.say(&wirepb.Signal{Value: []byte("3"), After: 5})
	f.granted(6, 2, 2)
	f.say(&wirepb.Signal{Value: []byte("4"), After: 5})
	f.expect("up 1 0.0 after 0.0 for 6", "up 1 0.0 after 0.0 for 4", "up 1 0.0 after 0.0 for 4", "up 1 0.0 after 0.0 for 4", "up 3 0.0 after 0.0 for 8")
	for f.at.Event = 6; f.at.Event < 6+maxGrants; f.at.Event++ {
		f.granted(f.at.Event+1, 2, 2)
	}
	f.say(&wirepb.Signal{Value: []byte("5"), After: 6})
	f.say(&wirepb.Signal{Value: []byte("6"), After: 7})
	f.Notice(&linkpb.SignalNotice{Table: 7, Grant: &linkpb.SignalGrant{Hand: 3, Seat: game.Public}}, f)
	f.say(&wirepb.Signal{Clear: true})
	f.expect("up 6 0.0 after 0.0 for 2")
	if got := f.reports(); got != "NOT_ALLOWED 4; " {
		t.Errorf("reported %q", got)
	}
}

func TestNextLeaderGetsTheKeptSignals(t *testing.T) {
	f := newFixture(t)
	f.keep("1")
	f.keep("2")
	refusal := &linkpb.SignalNotice{Table: 7, Series: 5, Number: 2, Dropped: &wirepb.SignalsDropped{Reason: wirepb.SignalsDropped_KEPT_FULL, Count: 1}}
	f.Notice(refusal, f)
	f.unled, f.sent = true, nil
	f.keep("3")
	f.say(&wirepb.Signal{Value: []byte("4")})
	if got := f.reports(); got != "KEPT_FULL 1; UNREACHABLE 1; " {
		t.Errorf("reported %q", got)
	}
	if f.sync(nil) || f.sync(&linkpb.SyncSignalsReply{Grant: grantOf(1, 1, 6)}) {
		t.Error("a failed call is repeated without a pause")
	}
	f.Session, f.unled = Adopt(f.Image()), false
	f.Led()
	older := &linkpb.Signal{Series: 4, Number: 1, Value: []byte("0"), Audience: 2}
	f.sync(&linkpb.SyncSignalsReply{Grant: grantOf(1, 1, 6), Own: &linkpb.SignalMark{Series: 5, Number: 1}, Signals: []*linkpb.Signal{older, {Series: 5, Number: 1, Value: []byte("1")}}})
	f.keep("5")
	f.expect("up 3 5.3 after 5.1 for 6", "down 0 4.1", "up 5 5.4 after 5.3 for 6")
	f.Led()
	f.sync(&linkpb.SyncSignalsReply{Grant: grantOf(1, 1, 6)})
	f.expect("up 0 4.1 after 0.0 for 2", "up 1 5.1 after 4.1 for 6", "up 3 5.3 after 5.1 for 6", "up 5 5.4 after 5.3 for 6")

	f.granted(2, 0, 0)
	refusal.Dropped.Reason, f.now = wirepb.SignalsDropped_UNREACHABLE, f.now.Add(time.Second)
	f.Notice(refusal, f)
	if f.Led(); f.Ask(f) != nil || f.reports() != "NOT_ALLOWED 1; " {
		t.Error("the session acts as if the hand were not over")
	}
}

// A grant may be lost with a link, and a new leader knows nothing of a hand that has ended.
func TestSyncBringsTheGrant(t *testing.T) {
	f := newFixture(t)
	for _, g := range []*linkpb.SignalGrant{grantOf(1, 1, 8), {}} {
		f.Led()
		f.sync(&linkpb.SyncSignalsReply{Grant: g})
		f.say(&wirepb.Signal{Value: []byte("1")})
	}
	f.expect("up 1 0.0 after 0.0 for 8")
}

func TestListenerCatchesUp(t *testing.T) {
	f := newFixture(t)
	f.hear("a", 1, 0)
	if !f.hear("a", 1, 0) || !f.hear("b", 2, 1) || !f.hear("live", 0, 2) {
		t.Error("a signal in order has left work")
	}
	f.expect("down a 2.1", "down b 0.2", "down live 0.0")
	f.Session = Adopt(f.Image())
	f.hear("b", 2, 1)
	f.blocked = true
	f.hear("c", 3, 2)
	f.blocked = false
	f.hear("live", 0, 3)
	if got := f.reports(); got != "seat 1 at 7: SLOW_READER 1; " || len(f.dropped) != 1 {
		t.Errorf("reported %q", got)
	}
	page := func(event, number uint64, more bool) *linkpb.SyncSignalsReply {
		return &linkpb.SyncSignalsReply{Grant: grantOf(1, 1, 6), Event: event, More: more, Signals: []*linkpb.Signal{{Seat: 1, Series: 2, Number: number, Value: []byte("x")}}}
	}
	if f.sync(page(2, 3, false)) || !f.sync(page(1, 3, true)) || !f.sync(page(1, 4, false)) || f.Ask(f) != nil {
		t.Error("the pages do not follow each other")
	}
	f.expect("down x 0.3", "down x 0.4")

	f.hear("live", 0, 5) // a gap that is not the client's fault
	if ask := f.Ask(f); ask.Hand != 1 || ask.Marks[1].Number != 4 || len(f.dropped) != 1 {
		t.Errorf("asked for %v, and dropped %v", ask, f.dropped)
	}
	f.Attached()
	f.Synced(page(1, 5, false), f)
	f.sync(page(1, 1, false))
	f.at.Event = 0
	f.hear("ahead", 0, 0)
	f.at = Position{Table: 8, Event: 1}
	f.granted(1, 1, 6)
	f.hear("elsewhere", 0, 0)
	f.expect("down x 2.1")
	if c := f.Counts(); c.Received != 3 {
		t.Errorf("the operator sees %+v", c)
	}
}

func TestSpectatorsGetEachKeptSignalOnce(t *testing.T) {
	a, b := &wirepb.Signal{Number: 1, Series: 1}, &wirepb.Signal{Seat: 1, Number: 1, Series: 1}
	live, clear := &wirepb.Signal{}, &wirepb.Signal{Number: 2, Series: 1, Clear: true}
	var marks Marks
	all, news := marks.Keep(nil, []*wirepb.Signal{a, live, b, {Seat: game.MaxSeats, Number: 1}})
	if !slices.Equal(all, []*wirepb.Signal{a, b}) || !slices.Equal(news, []*wirepb.Signal{a, live, b}) {
		t.Errorf("kept %v, new %v", all, news)
	}
	all, news = marks.Keep(all, []*wirepb.Signal{a, b, clear})
	if !slices.Equal(all, []*wirepb.Signal{b, clear}) || !slices.Equal(news, []*wirepb.Signal{clear}) {
		t.Errorf("after a clear: kept %v, new %v", all, news)
	}
}

// encoder is a port that only encodes.
type encoder struct {
	*fixture
	buf []byte
}

func (*encoder) ToLeader(*linkpb.Signal) bool { return true }

func (e *encoder) ToClient(m wire.Signal) bool {
	e.buf = wire.Binary{}.AppendSignal(e.buf[:0], m)
	return true
}

func BenchmarkSend(b *testing.B) {
	e, m := &encoder{fixture: newFixture(b)}, &wirepb.Signal{Value: []byte(`{"x":300,"y":400}`), After: 1}
	b.ReportAllocs()
	for b.Loop() {
		e.now = e.now.Add(50 * time.Millisecond)
		e.Send(m, e, e.limits, e.now)
	}
}

func BenchmarkReceive(b *testing.B) {
	e, m := &encoder{fixture: newFixture(b)}, &linkpb.Signal{Table: 7, Hand: 1, Seat: 1, Value: []byte(`{"x":300,"y":400}`)}
	b.ReportAllocs()
	for b.Loop() {
		e.Receive(m, Listener{Event: 1}, e)
	}
}
