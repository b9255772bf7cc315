package websocket

import (
	"encoding/base64"
	"fmt"

	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const (
	deltaOpening, deltaClosing = `{"push":{"coding":"DELTA","payload":"`, `"}}`
	baseCoding                 = `"coding":"BASE",`
)

// Views returns the stream of view deltas in the JSON subprotocol, and nil in the binary one. Only the framer has the text of a push,
// so it makes those deltas itself: AppendPush takes the coding BASE as the permission for one.
func (f *framer) Views() *delta.Stream {
	if f.data != text {
		return nil
	}
	return &f.views
}

func (f *framer) appendJSONPush(dst []byte, p wire.Push) ([]byte, error) {
	push := &wirepb.Push{Kind: p.Kind, Table: p.Table, Number: p.Number, Payload: p.Payload, TimeMs: p.TimeMs}
	e := &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: push}}
	if p.Coding != wirepb.Push_BASE || f.views.Rests() {
		return f.Append(dst, e)
	}
	push.Coding = new(wirepb.Push_BASE)
	b, err := f.calls.marshal(e)
	if err != nil {
		return dst, fmt.Errorf("websocket: %w", err)
	}
	room := len(b) - len(baseCoding+deltaOpening+deltaClosing) - 1 // for the message to be shorter than without a coding
	if d := f.views.Next(b, base64.StdEncoding.DecodedLen(room)); d != nil {
		b = append(base64.StdEncoding.AppendEncode([]byte(deltaOpening), d), deltaClosing...)
	}
	return f.split(append(appendHeader(dst, text, len(b)), b...), len(dst), len(b)), nil
}
