package relay

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const id = game.TableID(7)

// fixture is a table of three seats and a bystander. The session of seat n is 10+n, so the bystander's is 9. Seat 1 is at gateway b, and
// the others are at a.
type fixture struct {
	*Relay
	t    *testing.T
	full string // the gateway whose link is full
	sent []string
	now  time.Duration
}

func of(seats ...int) (a game.Audience) {
	for _, seat := range seats {
		a = a.With(seat)
	}
	return a
}

func gatewayOf(seat int) string { return map[bool]string{true: "b", false: "a"}[seat == 1] }

func stepOf(hand uint32, event uint64, audiences ...game.Audience) Step {
	s := Step{Table: id, Hand: hand, Audiences: audiences}
	for _, seat := range []int{0, 1, 2, game.Public} {
		s.Members = append(s.Members, Member{Gateway: gatewayOf(seat), Session: uint64(10 + seat), Seat: seat, Event: event, From: event})
	}
	return s
}

// newFixture starts hand 1, in which everybody hears everybody.
func newFixture(t *testing.T, tableBytes int) *fixture {
	f := &fixture{Relay: New(NewNode(tableBytes), 1), t: t}
	f.step(1, 1, game.Everybody, game.Everybody, game.Everybody)
	for seat := range 4 {
		f.sync(seat-1, nil)
	}
	f.sent = nil
	return f
}

type recorder struct{ *fixture }

func (f recorder) Signal(gateway string, m *linkpb.Signal) bool {
	if gateway != f.full {
		f.sent = append(f.sent, fmt.Sprintf("%s: %d says %.5s to %v", gateway, m.Seat, m.Value, m.Listeners))
	}
	return gateway != f.full
}

func (f recorder) Notice(gateway string, m *linkpb.SignalNotice) {
	text := fmt.Sprintf("%s: %d", gateway, m.Session)
	if g := m.Grant; g != nil {
		text += fmt.Sprintf(" hand %d from %d heard by %b", g.Hand, g.From, g.Audience)
	}
	if m.Resync {
		text += " resync"
	}
	if m.Dropped != nil {
		text += fmt.Sprintf(" %v %d", m.Dropped.Reason, m.Number)
	}
	f.sent = append(f.sent, text)
}

func (f *fixture) step(hand uint32, event uint64, audiences ...game.Audience) {
	f.Step(stepOf(hand, event, audiences...), recorder{f})
}

// say sends a signal of hand 1 for everybody. With a number it is kept, and follows the previous number.
func (f *fixture) say(seat int, number uint64, value string, changes ...func(*linkpb.Signal)) int {
	m := &linkpb.Signal{Table: uint64(id), Hand: 1, Seat: uint32(seat), Session: uint64(10 + seat), Value: []byte(value), Audience: uint32(game.Everybody)}
	if number > 0 {
		m.Series, m.Number = 5, number
	}
	if number > 1 {
		m.PreviousSeries, m.PreviousNumber = 5, number-1
	}
	for _, change := range changes {
		change(m)
	}
	defer clear(m.Value) // as the link reuses its buffer
	return f.Signal(gatewayOf(seat), m, f.now, recorder{f})
}

func stamped(seats ...int) func(*linkpb.Signal) {
	return func(m *linkpb.Signal) { m.Audience = uint32(of(seats...)) }
}

func (f *fixture) sync(seat int, ask *linkpb.SyncSignals) *linkpb.SyncSignalsReply {
	if ask == nil {
		ask = new(linkpb.SyncSignals)
	}
	return f.Sync(gatewayOf(seat), id, uint64(10+seat), ask)
}

func (f *fixture) expect(want ...string) {
	f.t.Helper()
	if !slices.Equal(f.sent, want) {
		f.t.Errorf("sent %q, want %q", f.sent, want)
	}
	f.sent = nil
}

func (f *fixture) replays(seat int, ask *linkpb.SyncSignals, want string) {
	f.t.Helper()
	var got string
	for _, m := range f.sync(seat, ask).Signals {
		got += fmt.Sprintf("%d:%s ", m.Seat, m.Value)
	}
	if got != want {
		f.t.Errorf("seat %d gets %q, want %q", seat, got, want)
	}
}

func TestOneCopyForEachGatewayOfTheAudience(t *testing.T) {
	f := newFixture(t, 0)
	if copies := f.say(0, 0, "x"); copies != 2 {
		t.Errorf("%d copies, want 2", copies)
	}
	f.expect("a: 0 says x to [12 1 0 0 9 1 0 0]", "b: 0 says x to [11 1 0 0]")
	f.step(1, 2, of(1, 2), game.Everybody, game.Everybody)
	f.expect("a: 10 hand 1 from 2 heard by 1100")
	f.say(0, 0, "x", stamped(2, game.Public))
	f.expect("a: 0 says x to [12 2 0 0]")
	if s := f.node.Stats(); s.Received != 2 || s.Sent != 3 || s.Syncs != 4 || len(s.Dropped) != 0 {
		t.Errorf("counted %+v", s)
	}
}

func TestRefusals(t *testing.T) {
	f := newFixture(t, 0)
	f.say(0, 0, "x", stamped())
	f.say(0, 1, "x", func(m *linkpb.Signal) { m.Hand = 2 })
	f.say(0, 0, "x", func(m *linkpb.Signal) { m.Seat = 2 })
	f.say(0, 0, "x", func(m *linkpb.Signal) { m.Session = 11 })
	f.say(0, 1, "x", func(m *linkpb.Signal) { m.Table++ })
	f.expect("a: 10 NOT_ALLOWED 0", "a: 10 NOT_ALLOWED 1", "a: 10 NOT_ALLOWED 0", "a: 11 UNREACHABLE 0")
	if d := f.node.Stats().Dropped; d[wirepb.SignalsDropped_NOT_ALLOWED] != 3 || d[wirepb.SignalsDropped_UNREACHABLE] != 1 {
		t.Errorf("counted %v", d)
	}
	missed := &linkpb.SignalNotice{Table: uint64(id), Dropped: &wirepb.SignalsDropped{Reason: wirepb.SignalsDropped_SLOW_READER}}
	f.Missed(missed, recorder{f})
	missed.Table++
	f.Missed(missed, recorder{f})
	f.expect("a: 10 SLOW_READER 0")
}

func TestGapsAskForOneSync(t *testing.T) {
	f := newFixture(t, 0)
	f.say(0, 2, "x")
	f.say(0, 0, "x", func(m *linkpb.Signal) { m.PreviousSeries, m.PreviousNumber = 5, 2 })
	f.expect("a: 10 resync", "a: 10 UNREACHABLE 0")
	f.full = "a"
	f.say(1, 1, "x", stamped(2))
	f.say(1, 2, "y", stamped(2))
	f.say(1, 0, "z")
	f.expect("a: 12 resync", "b: 11 UNREACHABLE 0")
	f.replays(2, nil, "1:x 1:y ")
	f.say(1, 2, "y") // a repeat
	f.say(1, 3, "z", stamped(2))
	f.expect("a: 12 resync")
	f.full = ""
	f.say(1, 4, "w")
	f.expect("a: 1 says w to [10 1 0 0 12 1 5 3 9 1 0 0]")
	if own := f.sync(1, nil).Own; own.Series != 5 || own.Number != 4 {
		t.Errorf("the leader names %v as the seat's last signal", own)
	}
}

func TestKeptSignalsLastForTheHand(t *testing.T) {
	f := newFixture(t, 0)
	f.say(0, 1, "x", stamped(1))
	f.say(0, 2, "y", stamped(1, 2))
	f.replays(2, nil, "0:y ")
	has := []*linkpb.SignalMark{{Series: 5, Number: 1}}
	f.replays(1, &linkpb.SyncSignals{Hand: 1, Marks: has}, "0:y ")
	f.replays(1, &linkpb.SyncSignals{Hand: 9, Marks: has}, "0:x 0:y ")
	f.step(1, 2, 0, game.Everybody, game.Everybody)
	f.replays(1, nil, "")
	f.replays(0, nil, "0:x 0:y ")
	f.sent = nil
	again := stepOf(1, 3, of(1), game.Everybody, game.Everybody)
	again.Members[3].Attaches = true
	f.Step(again, recorder{f})
	f.expect("a: 10 hand 1 from 3 heard by 100", "a: 9 hand 1 from 1 heard by 0 resync", "b: 11 hand 1 from 1 heard by 11111111111111111 resync")

	f.say(0, 3, "", stamped())
	f.expect("b: 0 says  to [11 3 0 0]")
	f.replays(1, nil, "0: ")
	f.step(2, 4, of(1), 0, 0)
	f.replays(0, nil, "")
	f.say(0, 4, "x", func(m *linkpb.Signal) { m.Hand, m.PreviousSeries = 2, 0 })
	f.sent = nil
	f.step(2, 5)
	f.expect("a: 10 hand 0 from 5 heard by 0", "b: 11 hand 0 from 5 heard by 0", "a: 12 hand 0 from 5 heard by 0", "a: 9 hand 0 from 5 heard by 0")
	if g := f.sync(0, nil).Grant; g == nil || g.Hand != 0 || f.node.Stats().KeptBytes != 0 {
		t.Errorf("after the hand: the grant %v, and %+v", g, f.node.Stats())
	}
}

func TestEachSeatHasAShareOfAFullTable(t *testing.T) {
	f := newFixture(t, 300)
	value := strings.Repeat("1", 100)
	fits := func(seat int, number uint64, value string) bool { return f.say(seat, number, value) > 0 }
	got := []bool{
		fits(0, 1, value), fits(0, 2, value), fits(0, 3, value), fits(0, 4, "1"), fits(1, 1, value), fits(1, 2, "1"), fits(2, 1, value),
		fits(0, 5, ""), fits(1, 3, value),
	}
	if want := []bool{true, true, true, false, true, false, true, true, true}; !slices.Equal(got, want) || !slices.Contains(f.sent, "a: 10 KEPT_FULL 4") {
		t.Errorf("accepted %v, want %v; sent %q", got, want, f.sent)
	}
	others := int64(nodeBytes - 32 - f.node.Stats().KeptBytes)
	f.node.bytes.Add(others)
	if !fits(0, 6, "1") || fits(0, 7, "1") {
		t.Error("the node's limit is not exact")
	}
	f.Watch(id)
	if f.Close(); f.node.bytes.Load() != others {
		t.Errorf("a closed relay holds %d bytes", f.node.bytes.Load()-others)
	}
}

func TestSyncInPages(t *testing.T) {
	f := newFixture(t, 0)
	for n := range uint64(17) {
		f.say(0, n+1, strings.Repeat("1", 1024))
	}
	first := f.sync(1, nil)
	rest := f.sync(1, &linkpb.SyncSignals{Hand: 1, Marks: []*linkpb.SignalMark{{Series: 5, Number: 16}}})
	if len(first.Signals) != 16 || !first.More || len(rest.Signals) != 1 || rest.More || rest.Event != 1 {
		t.Errorf("pages of %d and %d signals", len(first.Signals), len(rest.Signals))
	}
	if reply := f.Sync("b", id, 10, new(linkpb.SyncSignals)); reply.Grant != nil || reply.Signals != nil {
		t.Error("a session that is not attached gets signals")
	}
}

func TestSpectatorsGetPublicSignalsLate(t *testing.T) {
	f := newFixture(t, 0)
	shows := func(after uint64, want string) {
		t.Helper()
		var got string
		for _, m := range f.Released(id, after) {
			got += fmt.Sprintf("%d:%s:%v ", m.Seat, m.Value, m.Clear)
		}
		if got != want {
			t.Errorf("spectators get %q, want %q", got, want)
		}
	}
	f.say(1, 1, "a")
	f.now = 10
	f.say(0, 1, "b")
	f.say(0, 2, "hidden", stamped(1))
	f.Watch(id)
	f.now = 20
	f.say(0, 0, "live")
	f.say(0, 0, "hidden", stamped(1))
	f.now = 30
	f.say(0, 3, "")
	first := f.Release(id, 0, 100)
	shows(1, "")
	second := f.Release(id, 1, 19)
	shows(first, "1:a:false 0:b:false ")
	f.Release(id, 1, 20)
	shows(second, "0:live:false ")
	shows(1, "1:a:false 0:b:false ")
	shows(0, "")
	for range liveReleases - 1 {
		f.Release(id, 1, 30)
	}
	shows(first, "1:a:false 0:live:false 0::true ")
	f.Release(id, 1, 30)
	shows(first, "1:a:false 0::true ")
	f.Release(id, 2, 30)
	shows(first, "")

	value := strings.Repeat("1", 1024)
	for range feedBytes / 2 / 1024 {
		f.say(0, 0, value)
	}
	f.say(0, 4, value)
	f.say(0, 0, value)
	held := f.node.Stats().KeptBytes
	if f.Unwatch(id); f.node.Stats().Unshown != 1 || held-f.node.Stats().KeptBytes != feedBytes/2+1024 {
		t.Errorf("a full feed: %+v, after holding %d bytes", f.node.Stats(), held)
	}
}

type discard struct{}

func (discard) Signal(string, *linkpb.Signal) bool  { return true }
func (discard) Notice(string, *linkpb.SignalNotice) {}

// BenchmarkSignal relays a live signal to seven listeners at two gateways.
func BenchmarkSignal(b *testing.B) {
	r, step := New(NewNode(0), 1), Step{Table: id, Hand: 1}
	for seat := range 8 {
		step.Audiences = append(step.Audiences, game.Everybody)
		step.Members = append(step.Members, Member{Gateway: fmt.Sprint("gateway-", seat%2), Session: uint64(seat), Seat: seat})
	}
	r.Step(step, discard{})
	m := &linkpb.Signal{Table: uint64(id), Hand: 1, Value: []byte(`{"x":300,"y":400}`), Audience: uint32(game.Everybody)}
	b.ReportAllocs()
	for b.Loop() {
		if r.Signal("gateway-0", m, 0, discard{}) != 2 {
			b.Fatal("not relayed")
		}
	}
}
