package websocket

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// jsonFramer returns a framer whose payloads are objects, or else base64.
func jsonFramer(objects bool) *framer {
	f := New(JSON).(*framer)
	if objects {
		f.calls.showViews()
	}
	return f
}

func TestSignalsFromJSON(t *testing.T) {
	for _, c := range []struct {
		objects bool
		text    string
		want    *wirepb.Signal // nil = an error
	}{
		{true, `{"value":{"x":9007199254740993},"keep":true,"after":"12"}`, &wirepb.Signal{Value: []byte(`{"x":9007199254740993}`), Keep: true, After: 12}},
		{true, `{"value":"MQ==","after":12}`, &wirepb.Signal{Value: []byte(`"MQ=="`), After: 12}},
		{true, `{"value":null,"later":1}`, &wirepb.Signal{Value: []byte(`null`)}},
		{true, `{"value":"\u8336"}`, &wirepb.Signal{Value: []byte(`"茶"`)}},
		{true, `{"clear":true}`, &wirepb.Signal{Clear: true}},
		{true, `{"value":1,"after":-1}`, nil},
		{false, `{"value":"MQ=="}`, &wirepb.Signal{Value: []byte(`1`)}},
		{false, `{"value":[1]}`, &wirepb.Signal{Value: []byte(`[1]`)}},
	} {
		e, err := jsonFramer(c.objects).Parse([]byte(`{"signal":` + c.text + `}`))
		if (err != nil) != (c.want == nil) || !proto.Equal(e.GetSignal(), c.want) {
			t.Errorf("%s is read as %v, %v", c.text, e, err)
		}
	}
	if e, err := jsonFramer(true).Parse([]byte(`{"call":{"id":1,"method":"auth.guest","payload":{"name":"signal"}}}`)); e.GetCall() == nil {
		t.Errorf("a call is read as %v, %v", e, err)
	}
}

func TestSignalsToClients(t *testing.T) {
	kept := wire.Signal{Value: []byte(`[1]`), Seat: 2, Number: 3, Series: 4}
	binary := encoded(t, &wirepb.Envelope{Body: &wirepb.Envelope_Signal{Signal: &wirepb.Signal{Value: kept.Value, Seat: 2, Number: 3, Series: 4}}})
	for _, c := range []struct {
		f      *framer
		signal wire.Signal
		want   string
	}{
		{jsonFramer(true), kept, `{"signal":{"seat":2,"value":[1],"number":"3","series":"4"}}`},
		{jsonFramer(true), wire.Signal{Number: 1}, `{"signal":{"seat":0,"clear":true,"number":"1"}}`},
		{jsonFramer(false), wire.Signal{Value: []byte("1")}, `{"signal":{"seat":0,"value":"MQ=="}}`},
		{&framer{data: binaryData}, kept, string(binary)},
	} {
		want := append(appendHeader([]byte("before"), c.f.data, len(c.want)), c.want...)
		if got := c.f.AppendSignal([]byte("before"), c.signal); !bytes.Equal(got, want) {
			t.Errorf("written as %q, want %q", got, want)
		}
	}
	watched := &wirepb.Notice{Body: &wirepb.Notice_Watched{Watched: &wirepb.Watched{Signals: []*wirepb.Signal{{Value: kept.Value}}}}}
	push := &wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: &wirepb.Push{Kind: wirepb.Push_NOTICE, Payload: encoded(t, watched)}}}
	wantJSON(t, jsonFramer(true), push, "push.payload.watched.signals", `[{"value":[1],"clear":false,"keep":false,"after":"0","seat":0,"number":"0","series":"0"}]`)
}
