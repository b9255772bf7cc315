package websocket_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/websocket"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

const longest = 64 << 10

// WebSocket opcodes and the FIN bit, which share a frame's first byte.
const (
	more   = 0x00 // no FIN
	fin    = 0x80
	cont   = 0x0
	text   = 0x1
	data   = 0x2
	closed = 0x8
	ping   = 0x9
	pong   = 0xa
)

// sent encodes a masked client frame whose first byte is first.
func sent(first byte, payload string) []byte {
	mask := [4]byte{0x12, 0xff, 0x00, byte(len(payload)) | 1}
	b := []byte{first}
	switch n := len(payload); {
	case n < 126:
		b = append(b, 0x80|byte(n))
	case n < 1<<16:
		b = binary.BigEndian.AppendUint16(append(b, 0x80|126), uint16(n))
	default:
		b = binary.BigEndian.AppendUint64(append(b, 0x80|127), uint64(n))
	}
	b = append(b, mask[:]...)
	for i := range len(payload) {
		b = append(b, payload[i]^mask[i%4])
	}
	return b
}

// status is the payload of a close frame.
func status(code int, reason string) string {
	return string(binary.BigEndian.AppendUint16(nil, uint16(code))) + reason
}

// play feeds the pieces to a framer as a session would, and describes each result as a string.
func play(t testing.TB, protocol string, pieces ...[]byte) (told []string) {
	t.Helper()
	f := websocket.New(protocol)
	var buf []byte
	for _, piece := range pieces {
		buf = append(bytes.Clone(buf), piece...)
		for {
			frame, err := f.Next(buf, longest)
			if errors.Is(err, wire.ErrPartial) {
				if frame.Len != 0 && frame.Len <= len(buf) {
					t.Fatalf("%d bytes are called too few, and %d enough", len(buf), frame.Len)
				}
				break
			}
			if err != nil {
				code := game.CodeOf(err, wirepb.Code_OK)
				end := f.AppendEnd(nil, &wirepb.Bye{Code: code})
				return append(told, fmt.Sprint(code, " ", binary.BigEndian.Uint16(end[2:])))
			}
			switch frame.Kind {
			case wire.Message:
				told = append(told, shorten(frame.Body))
			case wire.Control, wire.Last:
				if frame.Body != nil {
					told = append(told, answer(t, frame.Body))
				}
				if frame.Kind == wire.Last {
					return told
				}
			}
			buf = buf[frame.Len:]
		}
	}
	return append(told, "open")
}

func shorten(b []byte) string {
	if len(b) > 40 {
		return fmt.Sprintf("%d %s", len(b), b[:3])
	}
	return string(b)
}

// answer describes a pong or close frame from the server as a string.
func answer(t testing.TB, b []byte) string {
	t.Helper()
	if len(b) < 2 || int(b[1]) != len(b)-2 {
		t.Fatalf("no control frame: %x", b)
	}
	switch {
	case b[0] == fin|pong:
		return "pong " + shorten(b[2:])
	case b[0] == fin|closed && len(b) == 2:
		return "closed"
	case b[0] == fin|closed:
		return fmt.Sprint("closed ", binary.BigEndian.Uint16(b[2:]))
	}
	t.Fatalf("an answer of no known kind: %x", b)
	return ""
}

type frames [][]byte

// The cases follow the groups of the Autobahn test suite, with the close statuses that it requires. Compression is not supported, so its
// groups are omitted.
func TestAutobahn(t *testing.T) {
	const bad, odd = "BAD_FRAME 1002", "BAD_FRAME 1007"
	ping126, x := strings.Repeat("p", 126), strings.Repeat("x", 1<<16)
	cases := map[string]struct {
		in   frames
		want []string
	}{
		"1 empty":             {frames{sent(fin|text, "")}, []string{"", "open"}},
		"1 125 bytes":         {frames{sent(fin|text, x[:125])}, []string{"125 xxx", "open"}},
		"1 126 bytes":         {frames{sent(fin|text, x[:126])}, []string{"126 xxx", "open"}},
		"1 65535 bytes":       {frames{sent(fin|text, x[:65535])}, []string{"65535 xxx", "open"}},
		"1 65536 bytes":       {frames{sent(fin|text, x)}, []string{"65536 xxx", "open"}},
		"2.1 ping":            {frames{sent(fin|ping, "")}, []string{"pong ", "open"}},
		"2.2 ping, payload":   {frames{sent(fin|ping, "Hello")}, []string{"pong Hello", "open"}},
		"2.3 ping, binary":    {frames{sent(fin|ping, "\x00\xff\xfe")}, []string{"pong \x00\xff\xfe", "open"}},
		"2.4 ping, 125 bytes": {frames{sent(fin|ping, x[:125])}, []string{"pong 125 xxx", "open"}},
		"2.5 ping, 126 bytes": {frames{sent(fin|ping, ping126)}, []string{bad}},
		"2.7 pong unasked":    {frames{sent(fin|pong, "")}, []string{"open"}},
		"2.9 pong, ping":      {frames{sent(fin|pong, "a"), sent(fin|ping, "b")}, []string{"pong b", "open"}},
		"2.10 many pings":     {frames{sent(fin|ping, "1"), sent(fin|ping, "2"), sent(fin|ping, "3")}, []string{"pong 1", "pong 2", "pong 3", "open"}},
		"3.1 RSV1":            {frames{sent(fin|0x40|text, "a")}, []string{bad}},
		"3.2 RSV2, later":     {frames{sent(fin|text, "a"), sent(fin|0x20|text, "b"), sent(fin|ping, "")}, []string{"a", bad}},
		"3.3 RSV3":            {frames{sent(fin|0x10|text, "a")}, []string{bad}},
		"3.5 RSV, binary":     {frames{sent(fin|0x50|data, "a")}, []string{bad}},
		"3.6 RSV, ping":       {frames{sent(fin|0x60|ping, "a")}, []string{bad}},
		"3.7 RSV, close":      {frames{sent(fin|0x70|closed, "")}, []string{bad}},
		"4.1 opcode 3":        {frames{sent(fin|3, "")}, []string{bad}},
		"4.1 opcode 7":        {frames{sent(fin|text, "a"), sent(fin|7, "b"), sent(fin|ping, "")}, []string{"a", bad}},
		"4.2 opcode 11":       {frames{sent(fin|11, "")}, []string{bad}},
		"4.2 opcode 15":       {frames{sent(fin|15, "a")}, []string{bad}},
		"5.1 ping, fragments": {frames{sent(more|ping, "a"), sent(fin|cont, "b")}, []string{bad}},
		"5.2 pong, fragments": {frames{sent(more|pong, "a"), sent(fin|cont, "b")}, []string{bad}},
		"5.3 fragments":       {frames{sent(more|text, "ab"), sent(fin|cont, "cd")}, []string{"abcd", "open"}},
		"5.6 ping between":    {frames{sent(more|text, "ab"), sent(fin|ping, "p"), sent(fin|cont, "cd")}, []string{"pong p", "abcd", "open"}},
		"5.9 of nothing":      {frames{sent(fin|cont, "a"), sent(fin|text, "b")}, []string{bad}},
		"5.12 of nothing":     {frames{sent(more|cont, "a"), sent(fin|text, "b")}, []string{bad}},
		"5.15 after the end":  {frames{sent(more|text, "a"), sent(fin|cont, "b"), sent(more|cont, "c")}, []string{"ab", bad}},
		"5.18 two at once":    {frames{sent(more|text, "a"), sent(fin|text, "b")}, []string{bad}},
		"5.19 pings between": {frames{
			sent(more|text, "1"), sent(more|cont, "2"), sent(fin|ping, "p"), sent(more|cont, "3"), sent(more|cont, ""), sent(fin|ping, "q"), sent(fin|cont, "5"),
		}, []string{"pong p", "pong q", "1235", "open"}},
		"6.1 empty fragments":  {frames{sent(more|text, ""), sent(more|cont, ""), sent(fin|cont, "")}, []string{"", "open"}},
		"6.1 empty, one not":   {frames{sent(more|text, ""), sent(more|cont, "a"), sent(fin|cont, "")}, []string{"a", "open"}},
		"6.2 UTF-8":            {frames{sent(fin|text, "κόσμε")}, []string{"κόσμε", "open"}},
		"6.2 cut characters":   {frames{sent(more|text, "\xce"), sent(more|cont, "\xba\xe1\xbd"), sent(fin|cont, "\xb9")}, []string{"κ\u1f79", "open"}},
		"6.3 not UTF-8":        {frames{sent(fin|text, "\xce\xba\xed\xa0\x80edited")}, []string{odd}},
		"6.4 fails at once":    {frames{sent(more|text, "a\xf4\x90\x80\x80")}, []string{odd}},
		"6.4 fails in between": {frames{sent(more|text, "\xf4"), sent(more|cont, "\x90")}, []string{odd}},
		"6.6 ends too soon":    {frames{sent(fin|text, "\xce")}, []string{odd}},
		"6.6 in fragments":     {frames{sent(more|text, "\xf0\x9f"), sent(fin|cont, "")}, []string{odd}},
		"6.12 too long a form": {frames{sent(fin|text, "\xc0\xaf")}, []string{odd}},
		"6.22 no character":    {frames{sent(fin|text, "\xef\xbf\xbf")}, []string{"\uffff", "open"}},
		"7.1 after the close":  {frames{sent(fin|closed, status(1000, "")), sent(fin|text, "a")}, []string{"closed 1000"}},
		"7.1 in a message":     {frames{sent(more|text, "a"), sent(fin|closed, ""), sent(fin|cont, "b")}, []string{"closed"}},
		"7.3.1 empty":          {frames{sent(fin|closed, "")}, []string{"closed"}},
		"7.3.2 half a status":  {frames{sent(fin|closed, "a")}, []string{bad}},
		"7.3.4 reason":         {frames{sent(fin|closed, status(1000, "Hello"))}, []string{"closed 1000"}},
		"7.3.5 123 bytes":      {frames{sent(fin|closed, status(1000, x[:123]))}, []string{"closed 1000"}},
		"7.3.6 124 bytes":      {frames{sent(fin|closed, status(1000, x[:124]))}, []string{bad}},
		"7.5.1 not UTF-8":      {frames{sent(fin|closed, status(1000, "\xed\xa0\x80"))}, []string{odd}},
		"9 longer than may be": {frames{sent(fin|text, x+"x")}, []string{"FRAME_TOO_LONG 1009"}},
		"9 in fragments":       {frames{sent(more|text, x), sent(more|cont, ""), sent(fin|cont, "x")}, []string{"FRAME_TOO_LONG 1009"}},
		"9 the longest length": {frames{{fin | text, 0xff, 255, 255, 255, 255, 255, 255, 255, 255, 1, 2, 3, 4}}, []string{"FRAME_TOO_LONG 1009"}},
		"without a mask":       {frames{{fin | text, 1, 'a'}}, []string{bad}},
		"of another kind":      {frames{sent(fin|data, "a")}, []string{"BAD_FRAME 1003"}},
	}
	for _, code := range []int{1000, 1001, 1002, 1003, 1007, 1008, 1009, 1010, 1011, 1012, 1014, 3000, 3999, 4000, 4999} {
		cases[fmt.Sprint("7.7 status ", code)] = struct {
			in   frames
			want []string
		}{frames{sent(fin|closed, status(code, ""))}, []string{fmt.Sprint("closed ", code)}}
	}
	for _, code := range []int{0, 999, 1004, 1005, 1006, 1015, 1016, 1100, 2000, 2999, 5000, 65535} {
		cases[fmt.Sprint("7.9 status ", code)] = struct {
			in   frames
			want []string
		}{frames{sent(fin|closed, status(code, ""))}, []string{bad}}
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			all := bytes.Join(c.in, nil)
			check := func(how string, pieces ...[]byte) {
				t.Helper()
				if got := play(t, websocket.JSON, pieces...); !slices.Equal(got, c.want) {
					t.Fatalf("%s: %q, want %q", how, got, c.want)
				}
			}
			check("at once", all)
			check("frame by frame", c.in...)
			for cut := range min(len(all), 300) {
				check(fmt.Sprint("cut at ", cut), all[:cut], all[cut:])
			}
			if len(all) < 300 {
				check("byte by byte", slices.Collect(slices.Chunk(all, 1))...)
			}
		})
	}
}

// Envelopes are decoded and encoded correctly in both subprotocols.
func TestEnvelopes(t *testing.T) {
	call := &wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1 << 60, Method: "table.move", Table: 5, Payload: []byte{0, 255}}}}
	body, err := proto.Marshal(call)
	if err != nil {
		t.Fatal(err)
	}
	for protocol, message := range map[string]string{
		websocket.Protobuf: string(body),
		websocket.JSON:     `{"call": {"id": "1152921504606846976", "method": "table.move", "table": 5, "payload": "AP8=", "later": [1]}}`,
	} {
		f := websocket.New(protocol)
		kind := byte(data)
		if protocol == websocket.JSON {
			kind = text
		}
		frame, err := f.Next(sent(fin|kind, message), longest)
		if err != nil {
			t.Fatal(err)
		}
		if e, err := f.Parse(frame.Body); err != nil || !proto.Equal(e, call) {
			t.Errorf("%s: read as %v, %v", protocol, e, err)
		}
		for _, bad := range []string{"", "{}", "[", `{"call": 1}`, "\x2a\x7f"} {
			if _, err := f.Parse([]byte(bad)); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_BAD_FRAME {
				t.Errorf("%s: %q is answered %v", protocol, bad, err)
			}
		}
		for _, size := range []int{0, 80, 70_000} {
			push := &wirepb.Push{Kind: wirepb.Push_EVENT, Table: 1 << 41, Number: 7, Payload: make([]byte, size), TimeMs: 9}
			want := &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: push}}
			one, err := f.Append([]byte("before"), want)
			if err != nil {
				t.Fatal(err)
			}
			two, err := f.AppendPush(one, wire.Push{Kind: push.Kind, Table: push.Table, Number: push.Number, Payload: push.Payload, TimeMs: push.TimeMs})
			if err != nil {
				t.Fatal(err)
			}
			rest, ok := bytes.CutPrefix(two, []byte("before"))
			for range 2 {
				var got []byte
				if got, rest = unframe(t, fin|kind, rest); !ok {
					t.Fatal("what was there before is gone")
				}
				if e, err := f.Parse(got); err != nil || !proto.Equal(e, want) {
					t.Errorf("%s: a push of %d bytes is told as %v, %v", protocol, size, e, err)
				}
			}
			if len(rest) > 0 {
				t.Errorf("%d bytes follow", len(rest))
			}
		}
	}
}

// unframe returns the payload of the server frame at the start of b, and the bytes after it.
func unframe(t *testing.T, first byte, b []byte) (payload, rest []byte) {
	t.Helper()
	if b[0] != first {
		t.Fatalf("a frame begins with %x, want %x", b[0], first)
	}
	at, n := 2, int(b[1])
	switch n {
	case 126:
		at, n = 4, int(binary.BigEndian.Uint16(b[2:]))
	case 127:
		at, n = 10, int(binary.BigEndian.Uint64(b[2:]))
	}
	return b[at : at+n], b[at+n:]
}

// Every Bye code maps to a close status, from which a browser can tell why the connection ended.
func TestEveryByeHasAStatus(t *testing.T) {
	seen := map[uint16]string{}
	for number, name := range wirepb.Code_name {
		code := wirepb.Code(number)
		if !slices.Contains(wire.Wheres(code), wirepb.Where_IN_BYE) {
			continue
		}
		payload, rest := unframe(t, fin|closed, websocket.New(websocket.Protobuf).AppendEnd(nil, &wirepb.Bye{Code: code}))
		status := binary.BigEndian.Uint16(payload)
		if string(payload[2:]) != name || len(rest) > 0 || len(payload) > 125 {
			t.Errorf("%v ends with %q", code, payload)
		}
		if got := play(t, websocket.JSON, sent(fin|closed, string(payload))); got[0] != fmt.Sprint("closed ", status) {
			t.Errorf("%v ends with the status %d, which may not be sent", code, status)
		}
		if other, taken := seen[status]; taken && status != 1013 {
			t.Errorf("%v and %v end with the same status", code, other)
		}
		seen[status] = name
	}
	if len(seen) < 10 {
		t.Errorf("only %d are tested", len(seen))
	}
}

// FuzzNext checks that the result does not depend on where the input is split, and is not much longer than the input.
func FuzzNext(f *testing.F) {
	f.Add(bytes.Join(frames{sent(more|text, "ab"), sent(fin|ping, "p"), sent(fin|cont, "cd"), sent(fin|closed, status(1000, ""))}, nil), uint16(9))
	f.Add(sent(fin|text, strings.Repeat("語", 200)), uint16(300))
	f.Add([]byte{fin | text, 0xff, 0, 0, 0, 0, 0, 1, 0, 1}, uint16(1))
	f.Fuzz(func(t *testing.T, in []byte, cut uint16) {
		at := min(int(cut), len(in))
		for _, protocol := range []string{websocket.Protobuf, websocket.JSON} {
			whole, parts := play(t, protocol, in), play(t, protocol, in[:at], in[at:])
			if !slices.Equal(whole, parts) {
				t.Fatalf("%s: %q at once, %q in two parts", protocol, whole, parts)
			}
			if len(whole) > 0 && len(strings.Join(whole, "")) > 2*len(in)+100 {
				t.Fatalf("%d bytes became %q", len(in), whole)
			}
		}
	})
}
