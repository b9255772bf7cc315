package websocket_test

import (
	"bytes"
	"encoding"
	"strings"
	"testing"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/websocket"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// join returns the Envelope that the frames in b carry, and the number of messages that it took.
func join(t *testing.T, kind byte, b []byte) (envelope []byte, messages int) {
	t.Helper()
	for len(b) > 0 {
		var m []byte
		m, b = unframe(t, fin|kind, b)
		if messages++; messages == 1 && len(b) == 0 && len(m) <= 8<<10 {
			return m, 1
		}
		marker := byte('+')
		if len(b) == 0 {
			marker = '.'
		}
		if m[0] != marker || len(m) > 1+8<<10 || kind == text && !utf8.Valid(m) {
			t.Fatalf("part %d has %d bytes and begins with %.9q", messages, len(m), m)
		}
		envelope = append(envelope, m[1:]...)
	}
	return envelope, messages
}

func TestLargeMessagesAreSplit(t *testing.T) {
	for protocol, kind := range map[string]byte{websocket.Protobuf: data, websocket.JSON: text} {
		first := websocket.NewSplitting(protocol)
		first.Parse([]byte(`{"hello": {"jsonViews": true}}`))
		state, _ := first.(encoding.BinaryMarshaler).MarshalBinary()
		restored, err := websocket.Restore(state)
		if err != nil {
			t.Fatal(err)
		}
		for _, f := range []wire.Framer{first, restored} {
			for _, size := range []int{10, 8184, 8185, 8186, 16377, 16378, 256 << 10} {
				detail := strings.Repeat("x", size%4) + strings.Repeat("🀄", size/4)
				push := wire.Push{Payload: []byte(detail)}
				bye := &wirepb.Envelope{Body: &wirepb.Envelope_Bye{Bye: &wirepb.Bye{Detail: detail}}}
				out, _ := f.Append([]byte("before"), bye)
				check := func(out []byte, want *wirepb.Envelope) {
					t.Helper()
					envelope, messages := join(t, kind, bytes.TrimPrefix(out, []byte("before")))
					if got, err := f.Parse(envelope); err != nil || !proto.Equal(got, want) || messages != (len(envelope)+8191)/8192 && kind == data {
						t.Errorf("%s: %d bytes in %d messages: %v", protocol, size, messages, err)
					}
				}
				check(out, bye)
				out, _ = f.AppendPush([]byte("before"), push)
				check(out, &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Payload: push.Payload}}})
				out, _ = f.AppendReply([]byte("before"), wire.Reply{Detail: detail})
				check(out, &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: &wirepb.Reply{Detail: detail}}})
			}
		}
	}
}
