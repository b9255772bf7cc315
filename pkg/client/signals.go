package client

import (
	"encoding/json"
	"errors"
	"time"
	"unicode/utf8"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Signal is a message from a seat of the table that is no move; see Table.Signal.
type Signal struct {
	Seat    int
	Value   json.RawMessage // nil with Cleared
	Kept    bool            // it lasts until the hand ends or its sender clears it
	Cleared bool            // the seat's kept signals are void
}

var errNoSignals = errors.New("client: signals need Config.Signals")

// Signal sends a JSON value to the seats that the game's rules name. There is no reply, and it arrives at most once. With keep, a
// client that attaches later in the hand gets it too.
//
// It reports false while the table is not attached or the connection is congested, and if the gateway has no signals. A value that is
// not JSON or too long is an error with the code BAD_REQUEST. Hooks.SignalsDropped reports what the cluster drops.
func (t *Table) Signal(value []byte, keep bool) (sent bool, err error) {
	if !utf8.Valid(value) || !json.Valid(value) {
		return false, game.Errorf(wirepb.Code_BAD_REQUEST, "client: a signal must be a JSON value")
	}
	return t.signal(&wirepb.Signal{Value: value, Keep: keep})
}

// ClearSignals voids the seat's kept signals. It reports what Signal does.
func (t *Table) ClearSignals() (sent bool, err error) { return t.signal(&wirepb.Signal{Clear: true}) }

func (t *Table) signal(s *wirepb.Signal) (sent bool, err error) {
	c := t.c
	if !c.cfg.Signals {
		return false, errNoSignals
	}
	c.mu.Lock()
	conn := c.conn
	after, attached := t.seat.SignalAfter()
	c.mu.Unlock()
	if !attached || conn.welcome.MaxSignal == nil {
		return false, nil
	}
	if longest := int(conn.welcome.GetMaxSignal()); len(s.Value) > longest {
		return false, game.Errorf(wirepb.Code_BAD_REQUEST, "client: the signal has %d bytes, but the gateway allows %d", len(s.Value), longest)
	}
	conn.useWindow(func(w *engine.Window) { sent = w.Admit(len(s.Value)) })
	s.After = after
	return sent && conn.send(&wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: s}}) == nil, nil
}

// useWindow calls use under the window's lock, and schedules the Ping that the window then wants.
func (c *conn) useWindow(use func(*engine.Window)) {
	c.windowMu.Lock()
	defer c.windowMu.Unlock()
	use(&c.window)
	if c.window.WantsProbe() {
		time.AfterFunc(engine.ProbePause, c.probeWindow)
	}
}

func (c *conn) probeWindow() {
	c.useWindow(func(w *engine.Window) { w.Probe(c.now()) })
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: engine.ProbeNonce}}}) // a failure ends the read loop too
}

func signalOf(s *wirepb.Signal) *Signal {
	return &Signal{Seat: int(s.Seat), Value: s.Value, Kept: s.Number != 0 && !s.Clear, Cleared: s.Clear}
}
