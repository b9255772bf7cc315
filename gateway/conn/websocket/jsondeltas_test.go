package websocket

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestOnlyJSONDeltasAskForDeltasInJSON(t *testing.T) {
	for field, want := range map[string]bool{"viewDeltas": false, "jsonDeltas": true} {
		e, err := jsonFramer(true).Parse(fmt.Appendf(nil, `{"hello":{"version":2,%q:true}}`, field))
		if err != nil || e.GetHello().GetViewDeltas() != want {
			t.Errorf("%s yields %v: %v", field, e, err)
		}
	}
	if jsonFramer(true).Views() == nil || (&framer{data: binaryData}).Views() != nil {
		t.Error("the wrong subprotocol makes its own deltas")
	}
}

// Whatever share of a view changes, the client gets the view, and a delta is shorter than the plain message.
func TestJSONDeltas(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	counts := map[string]int{}
	for changed := 0; changed <= 900; changed += 3 {
		f, content := jsonFramer(true), make([]byte, 900)
		random.Read(content)
		var base []byte
		for n := range uint64(4) {
			random.Read(content[:changed])
			view := fmt.Appendf(nil, `{"茶":%q}`, base64.StdEncoding.EncodeToString(content))
			payload, _ := proto.Marshal(&wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: view}})
			text := func(f *framer, coding wirepb.Push_Coding) []byte {
				frame, err := f.AppendPush(nil, wire.Push{Kind: wirepb.Push_EVENT, Table: 5, Number: n, Payload: payload, Coding: coding})
				if err != nil {
					t.Fatal(err)
				}
				return frame[bytes.Index(frame, []byte(`{"push"`)):]
			}
			plain, got := text(f, wirepb.Push_PLAIN), text(f, wirepb.Push_BASE)
			var m struct {
				Push struct {
					Coding  string
					Payload json.RawMessage
				}
			}
			json.Unmarshal(got, &m)
			counts[m.Push.Coding]++
			if m.Push.Coding == "DELTA" {
				if len(got) >= len(plain) {
					t.Fatalf("a delta has %d bytes, and the plain message %d", len(got), len(plain))
				}
				var d []byte
				json.Unmarshal(m.Push.Payload, &d)
				got, _ = delta.Patch(base, d, 1<<20)
			}
			if m.Push.Coding != "" {
				base = got
			}
			if !bytes.Equal(bytes.Replace(got, []byte(baseCoding), nil, 1), plain) {
				t.Fatalf("the client has %s, want %s", got, plain)
			}
		}
	}
	if counts["DELTA"] < 600 || counts["BASE"] <= 301 || counts[""] == 0 {
		t.Errorf("the codings are %v", counts)
	}
}
