package websocket

import (
	"encoding/json"
	"errors"
	"reflect"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

func encoded(t *testing.T, m proto.Message) []byte {
	t.Helper()
	b, err := proto.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// wantJSON encodes e and compares the value at a dotted path.
func wantJSON(t *testing.T, f *framer, e *wirepb.Envelope, path, want string) {
	t.Helper()
	text, err := f.calls.marshal(e)
	if err != nil {
		t.Fatal(err)
	}
	var got, wanted any
	if json.Unmarshal(text, &got) != nil || json.Unmarshal([]byte(want), &wanted) != nil {
		t.Fatalf("invalid JSON in %s or %s", text, want)
	}
	for key := range strings.SplitSeq(path, ".") {
		o, _ := got.(map[string]any)
		got = o[key]
	}
	if !reflect.DeepEqual(got, wanted) {
		t.Errorf("%s of %s: want %s", path, text, want)
	}
}

func TestJSONPayloadsInCalls(t *testing.T) {
	for _, c := range []struct {
		method, payload string
		want            proto.Message
	}{
		{"auth.guest", `{"name":"Ann","later":1}`, &wirepb.GuestRequest{Name: "Ann"}},
		{"table.move", `{"number":1,"prompt":"7","move":{"id":9007199254740993}}`, &wirepb.MoveRequest{Number: 1, Prompt: 7, Move: []byte(`{"id":9007199254740993}`)}},
		{"table.move", `{"move":"rock"}`, &wirepb.MoveRequest{Move: []byte(`"rock"`)}},
		{"table.move", `{"move":"\u8336<"}`, &wirepb.MoveRequest{Move: []byte(`"茶<"`)}},
		{"table.move", `{"move":0}`, &wirepb.MoveRequest{Move: []byte(`0`)}},
		{"table.move", `{"moveBase64":"CAM="}`, &wirepb.MoveRequest{Move: []byte{8, 3}}},
		{"room.create", `{"play":{"game":"quiz","rules":{"questions":3}}}`, nil},
	} {
		e, err := New(JSON).Parse([]byte(`{"call":{"id":1,"method":"` + c.method + `","payload":` + c.payload + `}}`))
		if err != nil {
			t.Fatalf("%s: %v", c.payload, err)
		}
		got := e.GetCall().Payload
		if c.want == nil && !strings.Contains(string(got), `{"questions":3}`) || c.want != nil && string(got) != string(encoded(t, c.want)) {
			t.Errorf("%s becomes %q", c.payload, got)
		}
	}
}

func TestJSONPayloadsInRepliesAndPushes(t *testing.T) {
	f := New(JSON).(*framer)
	call := func(text string) {
		t.Helper()
		if _, err := f.Parse([]byte(`{"call":` + text + `}`)); err != nil {
			t.Fatal(err)
		}
	}
	reply := func(r *wirepb.Reply) *wirepb.Envelope {
		return &wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: r}}
	}
	event := func(game string) *wirepb.Envelope {
		payload := encoded(t, &wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: []byte(game)}})
		return &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: wirepb.Push_EVENT, Payload: payload}}}
	}
	login := encoded(t, &wirepb.LoginReply{Name: "Ann"})

	call(`{"id":1,"method":"auth.guest","payload":"CgNBbm4="}`)
	wantJSON(t, f, reply(&wirepb.Reply{Id: 1, Payload: login}), "reply", `{"id":"1","payload":"EgNBbm4="}`)

	call(`{"id":2,"method":"auth.guest","payload":{}}`)
	call(`{"id":3,"method":"table.attach"}`)
	call(`{"id":4,"method":"table.move","payload":{"number":"many"}}`)
	call(`{"id":5,"method":"no.such","payload":{}}`)
	state, err := f.MarshalBinary() // a hot restart keeps the open calls
	if err != nil {
		t.Fatal(err)
	}
	restored, err := Restore(state)
	if err != nil {
		t.Fatal(err)
	}
	f = restored.(*framer)
	wantJSON(t, f, reply(&wirepb.Reply{Id: 3}), "reply.payload.seat", `0`)
	wantJSON(t, f, reply(&wirepb.Reply{Id: 2, Payload: login}), "reply.payload.name", `"Ann"`)
	wantJSON(t, f, reply(&wirepb.Reply{Id: 5, Code: wirepb.Code_UNKNOWN_METHOD}), "reply", `{"id":"5","code":"UNKNOWN_METHOD","detail":""}`)
	if text, _ := f.calls.marshal(reply(&wirepb.Reply{Id: 4, Code: wirepb.Code_BAD_REQUEST})); !strings.Contains(string(text), "many") {
		t.Errorf("the reply does not name the bad value: %s", text)
	}
	if len(f.calls.open) > 0 {
		t.Errorf("answered calls are kept: %v", f.calls.open)
	}
	wantJSON(t, f, event(`{"question":"2 < 3?"}`), "push.payload.game", `{"question":"2 < 3?"}`)
	wantJSON(t, f, event("\x08\x03"), "push.payload.game", `"CAM="`)
}

func FuzzJSONCalls(f *testing.F) {
	f.Add(`{"call":{"id":1,"method":"room.create","payload":{"play":{"rules":{"a":[1]}}}}}`)
	f.Add(`{"call":{"method":"room.create","payload":{"play":null}}}`)
	f.Add(`{"call":{"method":"table.move","payload":{"move":null,"moveBase64":""}}}`)
	f.Fuzz(func(t *testing.T, message string) {
		var c jsonCalls
		e, err := c.parse([]byte(message))
		if err != nil {
			return
		}
		reply := &wirepb.Reply{Id: e.GetCall().GetId(), Code: wirepb.Code_BAD_REQUEST}
		if text, err := c.marshal(&wirepb.Envelope{Body: &wirepb.Envelope_Reply{Reply: reply}}); err != nil || !json.Valid(text) || len(c.open) > 0 {
			t.Errorf("reply %s, error %v, open calls %v", text, err, c.open)
		}
	})
}

func TestFinalViews(t *testing.T) {
	for _, c := range []struct{ hello, view, want string }{
		{`{}`, ``, ``}, {`{}`, `{"a":1}`, `"eyJhIjoxfQ=="`},
		{`{"jsonViews":true}`, ``, ``}, {`{"jsonViews":true}`, `{"a":1}`, `{"a":1}`}, {`{"jsonViews":true}`, "\x08\x03", `"CAM="`},
	} {
		f := New(JSON).(*framer)
		for _, message := range []string{`{"hello":` + c.hello + `}`, `{"call":{"id":1,"method":"match.result","payload":{}}}`} {
			if _, err := f.Parse([]byte(message)); err != nil {
				t.Fatal(err)
			}
		}
		state, err := f.MarshalBinary() // a hot restart keeps the option
		if err != nil {
			t.Fatal(err)
		}
		restored, err := Restore(state)
		if err != nil {
			t.Fatal(err)
		}
		f = restored.(*framer)
		push := func(kind wirepb.Push_Kind, m proto.Message) *wirepb.Envelope {
			return &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: kind, Payload: encoded(t, m)}}}
		}
		snapshot := &wirepb.TableView{FinalView: []byte(c.view), Previous: &wirepb.PreviousHand{View: []byte(c.view)}}
		ended := &wirepb.TableEvent{Body: &wirepb.TableEvent_RoundEnded{RoundEnded: &wirepb.RoundEnded{View: []byte(c.view)}}}
		result := &wirepb.Reply{Id: 1, Payload: encoded(t, &wirepb.MatchResultReply{View: snapshot})}
		for path, e := range map[string]*wirepb.Envelope{
			"push.payload.roundEnded.view": push(wirepb.Push_EVENT, ended),
			"push.payload.previous.view":   push(wirepb.Push_SNAPSHOT, snapshot),
			"push.payload.finalView":       push(wirepb.Push_SNAPSHOT, snapshot),
			"reply.payload.view.finalView": {Body: &wirepb.Envelope_Reply{Reply: result}},
		} {
			value, err := f.calls.marshal(e)
			for key := range strings.SplitSeq(path, ".") {
				var o object
				err = errors.Join(err, json.Unmarshal(value, &o))
				value = o[key]
			}
			if err != nil || string(value) != c.want {
				t.Errorf("%+v: %s is %s, %v", c, path, value, err)
			}
		}
		if len(f.calls.open) > 0 {
			t.Errorf("%+v: open calls %v", c, f.calls.open)
		}
	}
}

func TestRoomDataIsJSONOrBase64(t *testing.T) {
	for _, data := range []string{`{"a":1}`, `"eyJhIjoxfQ=="`} {
		e, err := New(JSON).Parse([]byte(`{"call":{"id":1,"method":"room.create","payload":{"play":{"data":` + data + `}}}}`))
		if err != nil || !strings.HasSuffix(string(e.GetCall().Payload), `{"a":1}`) {
			t.Errorf("%s becomes %q, %v", data, e.GetCall().GetPayload(), err)
		}
	}
}

func TestAChallengeEmbedsJSONLikeARoom(t *testing.T) {
	e, err := New(JSON).Parse([]byte(`{"call":{"id":1,"method":"challenge.send","payload":{"play":{"rules":{"a":1},"data":{"b":2}}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	request := &wirepb.ChallengeSendRequest{}
	if err := proto.Unmarshal(e.GetCall().GetPayload(), request); err != nil {
		t.Fatal(err)
	}
	if play := request.GetPlay(); string(play.GetRules()) != `{"a":1}` || string(play.GetData()) != `{"b":2}` {
		t.Errorf("the request is %v", request)
	}
	reply := &wirepb.ChallengeReply{Challenge: &wirepb.Challenge{Play: request.Play}}
	text, err := payloadToJSON(reply.ProtoReflect().Descriptor(), encoded(t, reply), false)
	if err != nil || !strings.Contains(string(text), `"rules":{"a":1}`) {
		t.Errorf("the reply is %s, %v", text, err)
	}
}
