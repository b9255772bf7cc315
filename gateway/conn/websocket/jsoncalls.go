package websocket

import (
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"sync"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

var methods = sync.OnceValue(wire.NewMethods)

// maxOpenCalls limits the unanswered calls. It is far above the session's own limit, beyond which calls get BUSY at once.
const maxOpenCalls = 1024

// malformed is not a protobuf message, so the method that receives it answers BAD_REQUEST.
var malformed = []byte{0xff}

// jsonCalls encodes the envelopes of a connection in the JSON subprotocol. Payloads are base64 until the client sends one as a JSON
// object or sets Hello.json_views, and JSON from then on.
type jsonCalls struct {
	mu    sync.Mutex
	open  map[uint64]openCall // by call id; nil = payloads are base64
	views bool                // Hello.json_views
}

// openCall is what is needed to encode a call's reply.
type openCall struct {
	Method  string `json:"method"`
	Problem string `json:"problem,omitempty"` // why the payload is not the method's request
	Views   bool   `json:"views,omitempty"`   // Hello.json_views; set only in the optionsID entry of a saved state
	Splits  bool   `json:"splits,omitempty"`  // framer.splits; likewise
}

// optionsID is the entry of a saved state that holds the connection's options.
const optionsID = math.MaxUint64

func (c *jsonCalls) parse(message []byte) (*wirepb.Envelope, error) {
	if e := c.parseSignal(message); e != nil {
		return e, nil
	}
	e := new(wirepb.Envelope)
	decode := protojson.UnmarshalOptions{DiscardUnknown: true}.Unmarshal // as in protobuf, fields of later versions are ignored
	var payload json.RawMessage
	if err := decode(message, e); err != nil {
		var rest []byte
		if rest, payload = cutPayload(message); payload != nil {
			err = decode(rest, e)
		}
		if err != nil {
			return nil, game.Errorf(wirepb.Code_BAD_FRAME, "not the JSON of an Envelope: %v", err)
		}
	}
	if e.Body == nil {
		return nil, game.Errorf(wirepb.Code_BAD_FRAME, "an Envelope without a known body")
	}
	if e.GetHello().GetJsonViews() {
		c.showViews()
	}
	call := e.GetCall()
	if call == nil {
		return e, nil
	}
	m, known := methods().Lookup(call.Method)
	open := openCall{Method: m.Name}
	if known && payload != nil {
		var err error
		if call.Payload, err = payloadFromJSON(m.Request, payload); err != nil {
			call.Payload, open.Problem = malformed, fmt.Sprintf("the payload is not a valid %s: %.200s", m.Request.Name(), err)
		}
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.open == nil && payload != nil {
		c.open = map[uint64]openCall{}
	}
	if len(c.open) >= maxOpenCalls {
		return nil, game.Errorf(wirepb.Code_BAD_FRAME, "more than %d unanswered calls", maxOpenCalls)
	}
	if c.open != nil {
		c.open[call.Id] = open
	}
	return e, nil
}

func (c *jsonCalls) showViews() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.views = true
	if c.open == nil {
		c.open = map[uint64]openCall{}
	}
}

// cutPayload splits a call whose payload is a JSON object into the payload and the rest. For other messages both are nil.
func cutPayload(message []byte) (rest []byte, payload json.RawMessage) {
	var envelope, call object
	if json.Unmarshal(message, &envelope) != nil || json.Unmarshal(envelope["call"], &call) != nil {
		return nil, nil
	}
	if payload = call["payload"]; len(payload) == 0 || payload[0] != '{' {
		return nil, nil
	}
	delete(call, "payload")
	var err error
	if envelope["call"], err = json.Marshal(call); err != nil {
		return nil, nil
	}
	if rest, err = json.Marshal(envelope); err != nil {
		return nil, nil
	}
	return rest, payload
}

var pushed = map[wirepb.Push_Kind]protoreflect.MessageDescriptor{
	wirepb.Push_EVENT:    (*wirepb.TableEvent)(nil).ProtoReflect().Descriptor(),
	wirepb.Push_SNAPSHOT: (*wirepb.TableView)(nil).ProtoReflect().Descriptor(),
	wirepb.Push_NOTICE:   (*wirepb.Notice)(nil).ProtoReflect().Descriptor(),
}

func (c *jsonCalls) marshal(e *wirepb.Envelope) ([]byte, error) {
	reply, push := e.GetReply(), e.GetPush()
	var call openCall
	c.mu.Lock()
	inline, views := c.open != nil, c.views
	if reply != nil {
		call = c.open[reply.Id]
		delete(c.open, reply.Id)
	}
	c.mu.Unlock()
	switch {
	case inline && push != nil:
		return withPayload("push", push, pushed[push.Kind], push.Payload, views)
	case inline && reply != nil:
		if call.Problem != "" && reply.Code == wirepb.Code_BAD_REQUEST {
			reply = &wirepb.Reply{Id: reply.Id, Code: reply.Code, Detail: call.Problem}
		}
		m, _ := methods().Lookup(call.Method)
		if reply.Code != wirepb.Code_OK && len(reply.Payload) == 0 {
			m.Response = nil
		}
		return withPayload("reply", reply, m.Response, reply.Payload, views)
	}
	return protojson.Marshal(e)
}

// withPayload returns the envelope {kind: body} with a JSON payload of type d. A payload of unknown type stays in base64.
func withPayload(kind string, body proto.Message, d protoreflect.MessageDescriptor, payload []byte, views bool) ([]byte, error) {
	text, err := protojson.MarshalOptions{EmitDefaultValues: true}.Marshal(body)
	if err != nil {
		return nil, err
	}
	var o object
	if err := json.Unmarshal(text, &o); err != nil {
		return nil, err
	}
	if d != nil {
		if o["payload"], err = payloadToJSON(d, payload, views); err != nil {
			return nil, err
		}
	} else if len(payload) == 0 {
		delete(o, "payload")
	}
	return utf8json.Marshal(map[string]object{kind: o})
}

// appendState appends the open calls and the options, or nothing if JSON payloads are base64: in a saved state, any entry means
// that they are not. Such a connection continues with unsplit messages, which every client accepts.
func (f *framer) appendState(b []byte) ([]byte, error) {
	c := &f.calls
	c.mu.Lock()
	defer c.mu.Unlock()
	splitsBinary := f.splits && f.data != text
	if c.open == nil && !splitsBinary {
		return b, nil
	}
	saved := map[uint64]openCall{}
	maps.Copy(saved, c.open)
	if c.views || f.splits {
		options := saved[optionsID]
		options.Views, options.Splits = c.views, f.splits
		saved[optionsID] = options
	}
	state, err := json.Marshal(saved)
	return append(b, state...), err
}

// restore reads what appendState has appended, and reports whether it is valid.
func (f *framer) restore(state []byte) bool {
	if len(state) == 0 {
		return true
	}
	c := &f.calls
	if json.Unmarshal(state, &c.open) != nil || c.open == nil {
		return false
	}
	options := c.open[optionsID]
	c.views, f.splits = options.Views, options.Splits
	if options.Method == "" {
		delete(c.open, optionsID)
	}
	return len(c.open) <= maxOpenCalls
}
