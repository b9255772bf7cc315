package client

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/vectors"
	"teahouse/pkg/wire/wirepb"
)

// seated returns a client at table 5, whose gateway then stays silent.
func seated(t *testing.T) (*scripted, *Table) {
	s := newScripted(t, vectors.Start{})
	t.Cleanup(s.close)
	script := vectors.Script{Name: "seated", Rules: []string{"attach"}, Steps: []vectors.Step{
		{Online: []byte(`{"player": "7", "token": "t", "epoch": "1"}`)}, {Seated: &vectors.Seated{Table: 5, Reply: []byte(`{}`)}},
	}}
	script.Play(t, s)
	return s, s.tables[0]
}

func jsonOfSize(n int) []byte { return []byte(`"` + strings.Repeat("x", n-2) + `"`) }

func TestBadSignalsAreErrors(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, tab := seated(t)
		for _, value := range [][]byte{nil, []byte("{"), []byte("\"\xff\""), jsonOfSize(1025)} {
			if sent, err := tab.Signal(value, false); sent || game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_BAD_REQUEST {
				t.Errorf("%.9q: %v, %v", value, sent, err)
			}
		}
		s.client.conn.welcome.MaxSignal = nil
		if sent, err := tab.ClearSignals(); sent || err != nil {
			t.Errorf("at a gateway without signals: %v, %v", sent, err)
		}
		s.client.cfg.Signals = false
		if sent, err := tab.ClearSignals(); sent || !errors.Is(err, errNoSignals) {
			t.Errorf("without Config.Signals: %v, %v", sent, err)
		}
		if sent := s.Did().Sent; len(sent) > 0 {
			t.Errorf("it has sent %v", sent)
		}
	})
}

func TestSignalsWaitForTheirPongAndMovesDoNot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, tab := seated(t)
		fill := func() (n int) {
			for range 100 {
				if sent, _ := tab.Signal(jsonOfSize(1024), true); sent {
					n++
				}
			}
			return n
		}
		n := fill()
		go tab.Move(s.ctx, 1, nil)
		if sent := s.Did().Sent; n != 63 || len(sent) != n+1 || !sent[0].GetSignal().Keep || sent[n].GetCall() == nil {
			t.Fatalf("%d signals were accepted, and %d messages sent", n, len(sent))
		}
		time.Sleep(engine.ProbePause)
		ping := s.Did().Sent[0].GetPing()
		s.Receive(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: ping.Nonce + 1}}}, false)
		before := fill()
		s.Receive(&wirepb.Envelope{Body: &wirepb.Envelope_Pong{Pong: &wirepb.Pong{Nonce: ping.Nonce}}}, false)
		if after := fill(); before != 0 || after != n {
			t.Errorf("%d signals were accepted before the Pong, and %d after it", before, after)
		}
	})
}

func TestCloseEndsCallsAtAFrozenGateway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, tab := seated(t)
		c, ended := s.client, make(chan error, 9)
		calls := []func() error{
			func() error { return c.Repeat(s.ctx, "queue.list", 0, &wirepb.ListRequest{}, nil) },
			func() error { _, err := c.Join(s.ctx, &wirepb.JoinRequest{}); return err },
			func() error { _, err := tab.Move(s.ctx, 1, nil); return err },
			func() error { _, err := tab.AutoPlay(s.ctx, true); return err },
			func() error { _, err := c.Attach(s.ctx, 6); return err },
		}
		for _, call := range calls {
			go func() { ended <- call() }()
			synctest.Wait()
		}
		c.Close()
		synctest.Wait()
		if len(ended) != len(calls) {
			t.Fatalf("%d of %d calls have ended", len(ended), len(calls))
		}
		for range calls {
			if err := <-ended; !errors.Is(err, ErrClosed) {
				t.Errorf("a call has ended with %v", err)
			}
		}
	})
}

func TestOptionsAndDroppedSignals(t *testing.T) {
	for _, on := range []bool{false, true} {
		hellos, drops := make(chan *wirepb.Hello, 1), make(chan *wirepb.SignalsDropped, 1)
		_, p := startGateway(t).dial(func(c *Config) {
			c.Signals, c.WholeViews = on, on
			c.Hooks.SignalsDropped = func(reason wirepb.SignalsDropped_Reason, count int) {
				drops <- &wirepb.SignalsDropped{Reason: reason, Count: uint32(count)}
			}
			c.Hooks.Sent = func(e *wirepb.Envelope) {
				if e.GetHello() != nil {
					hellos <- e.GetHello()
				}
			}
		})
		if h := receive(t, hellos); h.GetSignals() != on || h.GetViewDeltas() == on {
			t.Errorf("with both options %v, Hello is %v", on, h)
		}
		p.send(&wirepb.Envelope{Body: &wirepb.Envelope_SignalsDropped{SignalsDropped: &wirepb.SignalsDropped{Reason: wirepb.SignalsDropped_RATE, Count: 3}}})
		if d := receive(t, drops); d.Reason != wirepb.SignalsDropped_RATE || d.Count != 3 {
			t.Errorf("the hook has got %v", d)
		}
	}
}
