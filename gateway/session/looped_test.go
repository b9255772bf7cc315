package session

import (
	"bytes"
	"context"
	"net"
	"testing"
	"time"

	"teahouse/gateway/conn/engine"
	"teahouse/pkg/base/rawio"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// The replies to messages that an event loop has read together go out in one write.
func TestAnswersShareAWrite(t *testing.T) {
	if loops == nil {
		return // without event loops, the writer goroutine may send the first reply alone
	}
	d := newTestHub(t, nil).listen()
	c := d.client().hello()
	before := d.hub.Stats()
	ping, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 7}}})
	if err != nil {
		t.Fatal(err)
	}
	const pings = 20
	c.sendRaw(bytes.Repeat(ping, pings))
	for range pings {
		if pong := c.any().GetPong(); pong.GetNonce() != 7 {
			t.Fatalf("no Pong but %v", pong)
		}
	}
	after := d.hub.Stats()
	if n := after.Writes - before.Writes; n > pings/4 || after.FramesOut-before.FramesOut != pings {
		t.Errorf("%d answers in %d writes", after.FramesOut-before.FramesOut, n)
	}
}

// The loop is not running, as if it were busy with other connections.
func TestWelcomeDoesNotWaitForTheLoop(t *testing.T) {
	if loops == nil {
		return
	}
	busy, err := engine.New(1)
	if err != nil {
		t.Fatal(err)
	}
	d := newTestHub(t, func(c *Config) { c.Loops = busy })
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	d.ln = ln
	c := d.client()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
	conn, err := ln.Accept()
	if err != nil {
		t.Fatal(err)
	}
	for !rawio.Readable(conn) { // package front waits for the first bytes too
		time.Sleep(time.Millisecond)
	}
	d.hub.Serve(conn, nil, Via{})
	if e := c.any(); e.GetWelcome() == nil {
		t.Errorf("got %v, want Welcome", e)
	}
	ended, end := context.WithCancel(t.Context())
	end()
	busy.Run(ended)
}
