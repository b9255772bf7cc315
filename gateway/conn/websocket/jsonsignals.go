package websocket

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"strconv"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// inline reports whether the client gets payloads as JSON, and not in base64.
func (c *jsonCalls) inline() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.open != nil
}

// parseSignal decodes a signal whose value is the JSON value itself. It returns nil for anything else.
func (c *jsonCalls) parseSignal(message []byte) *wirepb.Envelope {
	var m struct {
		Signal *struct {
			Value json.RawMessage `json:"value"`
			Clear bool            `json:"clear"`
			Keep  bool            `json:"keep"`
			After json.Number     `json:"after"`
		} `json:"signal"`
	}
	if !bytes.Contains(message, []byte(`"signal"`)) || json.Unmarshal(message, &m) != nil || m.Signal == nil {
		return nil
	}
	if isBase64 := !c.inline() && bytes.HasPrefix(m.Signal.Value, []byte(`"`)); isBase64 {
		return nil
	}
	after, err := strconv.ParseUint(m.Signal.After.String(), 10, 64)
	if err != nil && m.Signal.After != "" {
		return nil
	}
	signal := &wirepb.Signal{Value: utf8json.Unescape(m.Signal.Value), Clear: m.Signal.Clear, Keep: m.Signal.Keep, After: after}
	return &wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: signal}}
}

// appendSignal appends the envelope of a signal. It always has the seat, so that seat 0 is not a missing key.
func (c *jsonCalls) appendSignal(b []byte, s wire.Signal) []byte {
	b = strconv.AppendUint(append(b, `{"signal":{"seat":`...), uint64(s.Seat), 10)
	switch {
	case len(s.Value) == 0:
		b = append(b, `,"clear":true`...)
	case c.inline():
		b = append(append(b, `,"value":`...), s.Value...)
	default:
		b = base64.StdEncoding.AppendEncode(append(b, `,"value":"`...), s.Value)
		b = append(b, '"')
	}
	b = appendUint64(b, `,"number":"`, s.Number)
	b = appendUint64(b, `,"series":"`, s.Series)
	return append(b, "}}"...)
}

// appendUint64 appends a field as a string, as ProtoJSON does, unless it is 0. opening ends with the string's opening quote.
func appendUint64(b []byte, opening string, n uint64) []byte {
	if n == 0 {
		return b
	}
	return append(strconv.AppendUint(append(b, opening...), n, 10), '"')
}
