package session

import (
	"bytes"
	"testing"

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
