package client

import (
	"crypto/sha256"
	"testing"

	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire/wirepb"
)

func TestDeltasAreExpandedBeforeHooks(t *testing.T) {
	pushes, lost, asked := make(chan *wirepb.Push, 9), make(chan error, 9), make(chan bool, 9)
	_, p := startGateway(t).dial(func(c *Config) {
		c.Hooks.Disconnected = func(err error) { lost <- err }
		c.Hooks.Sent = func(e *wirepb.Envelope) {
			if e.GetHello() != nil {
				asked <- e.GetHello().GetViewDeltas()
			}
		}
		c.Hooks.Received = func(e *wirepb.Envelope) {
			if e.GetPush() != nil {
				pushes <- e.GetPush()
			}
		}
	})
	if !receive(t, asked) {
		t.Error("Hello does not ask for deltas")
	}
	send := func(coding wirepb.Push_Coding, payload []byte) {
		p.send(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: wirepb.Push_EVENT, Table: 5, Payload: payload, Coding: &coding}}})
	}
	views := []string{"the first long view", "a prompt", "not the first long view", "still not the first long view"}
	send(wirepb.Push_BASE, []byte(views[0]))
	send(wirepb.Push_PLAIN, []byte(views[1]))
	send(wirepb.Push_DELTA, delta.Diff([]byte(views[0]), []byte(views[2])))
	send(wirepb.Push_DELTA, delta.Diff([]byte(views[2]), []byte(views[3])))
	for _, want := range views {
		if got := receive(t, pushes).Payload; string(got) != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
	send(wirepb.Push_DELTA, []byte{9})
	if receive(t, lost); len(pushes) > 0 {
		t.Error("a damaged delta was delivered")
	}
}

func TestArchiveJoinsParts(t *testing.T) {
	g := startGateway(t)
	c, _ := g.dial(nil)
	sum := sha256.Sum256([]byte("record"))
	for _, sent := range []string{"record", "recast"} {
		done := make(chan error)
		var got []byte
		go func() {
			var err error
			got, err = c.Archive(t.Context(), 5, 1)
			done <- err
		}()
		for range 2 {
			var want wirepb.HandRequest
			call := g.next("archive.hand", &want)
			call.answer(wirepb.Code_OK, &wirepb.HandReply{Archive: []byte(sent[*want.Offset:][:3]), Size: 6, Sha256: sum[:]})
		}
		if err := receive(t, done); (err == nil) != (sent == "record") || err == nil && string(got) != sent {
			t.Errorf("%s: got %q, %v", sent, got, err)
		}
	}
}
