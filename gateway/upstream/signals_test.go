package upstream

import (
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// fakeSignals passes on the numbers of signals and notices.
type fakeSignals chan uint64

func (f fakeSignals) Signal(m *linkpb.Signal)             { f <- m.Number }
func (f fakeSignals) SignalNotice(m *linkpb.SignalNotice) { f <- m.Number }

func TestSignalsCountOnlyFromTheLeader(t *testing.T) {
	got, table := make(fakeSignals, 8), uint64(game.MakeTableID(1, 1))
	r := newRig(t, func(c *Config) { c.Signals = got })
	if r.up.Signal(&linkpb.Signal{Table: table}) {
		t.Error("a signal was sent without a leader")
	}
	a, b := startNode(t, "a", "127.0.0.1:0"), startNode(t, "b", "127.0.0.1:0")
	r.reg.show(a, b)
	deposed, leader := a.link(), b.link()
	announce(t, deposed, 1, 1)
	receive(t, r.sink.led)
	announce(t, leader, 1, 2)
	receive(t, r.sink.led)
	deposed.SendSignal(&linkpb.Signal{Table: table, Number: 1})
	deposed.SendSignalNotice(&linkpb.SignalNotice{Table: table, Number: 2})
	deposed.SendPush(&linkpb.Push{Session: 1})
	receive(t, r.sink.pushes)
	leader.SendSignal(&linkpb.Signal{Table: table, Number: 3})
	leader.SendSignalNotice(&linkpb.SignalNotice{Table: table, Number: 4})
	if first, second := receive(t, got), receive(t, got); first != 3 || second != 4 {
		t.Errorf("got the messages %d and %d, want the leader's", first, second)
	}

	// These nodes have no handler for signals, like those of release 0.10.0.
	r.up.Hold()
	sent := r.up.Signal(&linkpb.Signal{Table: table})
	r.up.Flush()
	r.call(1, "move")
	if b.next(); !sent || leader.Stats().Ignored != 1 {
		t.Errorf("sent: %v; the leader has ignored %d frames", sent, leader.Stats().Ignored)
	}
}
