package engine

import (
	"slices"
	"testing"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func attachedWithSignals(t *testing.T, owner Owner) (*rig, *Table) {
	r := &rig{t: t, Engine: New(Config{MaxEvents: 8, Signals: true})}
	r.Up(&wirepb.LoginReply{Player: 7, Token: "t", Epoch: 1})
	tab := r.Use(table, owner)
	r.answer(r.Take().Calls[0], wirepb.Code_OK, &wirepb.AttachReply{Seat: 2})
	return r, tab
}

// largeSignal costs 1/16 of the room for unread signals.
func largeSignal(number uint64) *wirepb.Signal {
	return &wirepb.Signal{Value: make([]byte, maxUnread/16-unreadOverhead), Number: number, Series: 3}
}

func receiveSignals(tab *Table) (numbers []uint64) {
	for s := tab.ReceiveSignal(); s != nil; s = tab.ReceiveSignal() {
		numbers = append(numbers, s.Number)
	}
	return numbers
}

func TestUnreadSignalsAreLimitedAndDisplaceNoEvent(t *testing.T) {
	r, tab := attachedWithSignals(t, nobody{})
	for range 10 {
		r.Signal(largeSignal(0))
	}
	for n := range uint64(10) {
		r.Signal(largeSignal(n + 1))
	}
	r.Signal(&wirepb.Signal{Clear: true, Number: 11})
	r.event(1)
	tab.Move(&wirepb.MoveRequest{Prompt: 1}, func(uint64, bool, error) {})
	if calls := r.Take().Calls; len(calls) != 1 || calls[0].Method != "table.move" {
		t.Fatalf("the calls are %v, want only the move", calls)
	}
	want := append(make([]uint64, 8), 1, 2, 3, 4, 5, 6, 7, 8)
	if got := receiveSignals(tab); !slices.Equal(got, want) || r.Stats().MissedSignals != 2 || len(r.read(tab)) != 1 {
		t.Fatalf("the reader has %v and has missed %d, want %v and 2, and the event", got, r.Stats().MissedSignals, want)
	}
	attach := r.Take().Calls[0]
	r.Signal(largeSignal(12)) // sent before the gateway has got the attach
	r.answer(attach, wirepb.Code_OK, &wirepb.AttachReply{Seat: 2})
	for n := range uint64(12) {
		r.Signal(largeSignal(n + 1))
	}
	if got := receiveSignals(tab); !slices.Equal(got, []uint64{9, 10, 11, 12}) || len(r.Take().Calls) > 0 {
		t.Errorf("after the attach the reader gets %v, or attaches once more", got)
	}
}

func TestUnexpectedSignalsAreIgnored(t *testing.T) {
	r, tab := attachedWithSignals(t, nobody{})
	r.Signal(&wirepb.Signal{Seat: game.MaxSeats, Series: 1, Number: 1})
	r.Signal(&wirepb.Signal{Seat: game.MaxSeats - 1, Series: 1, Number: 2})
	tab.Detach()
	r.Signal(largeSignal(3))
	if got := receiveSignals(tab); !slices.Equal(got, []uint64{2}) {
		t.Errorf("the reader has %v", got)
	}
	newRig(t).Signal(largeSignal(1)) // without Config.Signals
}

type devourer struct{ nobody }

func (devourer) Consume(int, *wirepb.Push) bool { return true }

func TestSignalsAreSentOnlyAtTheCurrentTable(t *testing.T) {
	for name, change := range map[string]func(*rig, *Table){
		"held":     func(r *rig, _ *Table) { r.Hold() },
		"switched": func(r *rig, _ *Table) { r.Use(table+1, nobody{}) },
		"detached": func(_ *rig, tab *Table) { tab.Detach() },
		"ended":    func(r *rig, _ *Table) { r.End(ErrLeft) },
	} {
		r, tab := attachedWithSignals(t, devourer{})
		r.event(1)
		if after, ok := tab.SignalAfter(); after != 1 || !ok {
			t.Fatalf("after a consumed event: %d, %v", after, ok)
		}
		change(r, tab)
		if _, ok := tab.SignalAfter(); ok {
			t.Errorf("%s: a signal may be sent", name)
		}
	}
}

// A sender offers 60 signals a second for a minute. The figures are those of the last 30 s.
func TestWindowKeepsALinkFreeForMoves(t *testing.T) {
	for name, c := range map[string]struct {
		size, perSecond int // of a value and of the link, in bytes
		roundTrip       time.Duration
		admitted        int           // at least
		delay           time.Duration // of a move behind the signals, at most
	}{
		"fast":               {1 << 10, 1 << 20, 20 * time.Millisecond, 1800, 5 * time.Millisecond},
		"fast and far":       {1 << 10, 1 << 20, 350 * time.Millisecond, 1800, 5 * time.Millisecond},
		"256 kbit/s":         {1 << 10, 32_000, 80 * time.Millisecond, 600, 700 * time.Millisecond},
		"32 kbit/s":          {1 << 10, 4000, 300 * time.Millisecond, 70, 1400 * time.Millisecond},
		"32 kbit/s, strokes": {30, 4000, 300 * time.Millisecond, 1800, 20 * time.Millisecond},
	} {
		start := time.Unix(1e9, 0)
		var clock Clock
		clock.Pong(&wirepb.Pong{Nonce: clock.Ping(start), TimeMs: 1}, start.Add(c.roundTrip))
		w := NewWindow(&clock)
		var free, delay time.Duration // free is when the link has sent everything
		ping, pong, admitted, pings := time.Duration(-1), time.Duration(-1), 0, 0
		for now, offered := time.Duration(0), 0; now < time.Minute; now += time.Millisecond {
			free = max(free, now)
			if now == 30*time.Second {
				admitted, delay, pings = 0, 0, 0
			}
			if now == ping {
				w.Confirm(start.Add(now)) // a stray Pong confirms nothing
				w.Probe(start.Add(now))
				pong = (free + c.roundTrip).Truncate(time.Millisecond)
				pings++
			}
			if now == pong {
				w.Confirm(start.Add(now))
			}
			if now >= time.Duration(offered)*time.Second/60 {
				offered++
				if w.Admit(c.size) {
					admitted++
					free += time.Duration(c.size+signalOverhead) * time.Second / time.Duration(c.perSecond)
				}
			}
			if w.WantsProbe() {
				ping = now + ProbePause
			}
			delay = max(delay, free-now)
		}
		if admitted < c.admitted || delay > c.delay || pings > 300 {
			t.Errorf("%s: %d signals and %d Pings were sent, and a move waited for %v", name, admitted, pings, delay)
		}
	}
}

func TestWindowNarrowsAndRecovers(t *testing.T) {
	w, now := NewWindow(new(Clock)), time.Unix(1e9, 0)
	var got []int
	for _, took := range []time.Duration{0, 2 * tolerated, time.Minute, tolerated, 0, 0} {
		w.Admit(probeFrom - signalOverhead - 1)
		if w.WantsProbe() {
			t.Fatal("a Ping follows too few bytes")
		}
		n := 2
		for w.Admit(1<<10 - signalOverhead) {
			n++
		}
		got = append(got, n)
		w.Probe(now)
		w.Confirm(now.Add(took))
	}
	if want := []int{65, 65, 33, 5, 5, 6}; !slices.Equal(got, want) {
		t.Errorf("the window had room for %v KiB, want %v", got, want)
	}
}

// eager receives all signals whenever it is woken.
type eager struct{ tab **Table }

func (e eager) WakeUp() { receiveSignals(*e.tab) }

func TestMissingKeptSignalsAreFetchedAfterAHold(t *testing.T) {
	var tab *Table
	r, tab := attachedWithSignals(t, eager{&tab})
	settle := func() (calls []*wirepb.Call) {
		for _, done := range r.Take().Done {
			done()
		}
		return r.Take().Calls
	}
	r.Hold()
	for n := range uint64(17) {
		r.Signal(largeSignal(n + 1))
	}
	held := settle()
	r.Release()
	if calls := settle(); len(held) > 0 || len(calls) != 1 || calls[0].Method != "table.attach" {
		t.Errorf("the calls are %v during the hold and %v after it, want one attach after it", held, calls)
	}
}
