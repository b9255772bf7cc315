package websocket

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"teahouse/pkg/base/utf8json"
)

// object is a JSON object whose values are not decoded yet.
type object = map[string]json.RawMessage

// embedsJSON reports whether a field can hold JSON text, which JSON payloads may show as a value instead of a string.
func embedsJSON(f protoreflect.FieldDescriptor) bool {
	switch f.Name() {
	case "game", "rules", "summary":
		return f.Kind() == protoreflect.BytesKind && !f.IsList()
	case "json":
		return f.Kind() == protoreflect.StringKind
	}
	return f.FullName() == moveField || f.FullName() == dataField || f.FullName() == signalField || isFinalView(f)
}

const (
	moveField   = "teahouse.v1.MoveRequest.move"
	dataField   = "teahouse.v1.RoomPlay.data"
	signalField = "teahouse.v1.Signal.value"
)

func isFinalView(f protoreflect.FieldDescriptor) bool {
	switch f.FullName() {
	case "teahouse.v1.RoundEnded.view", "teahouse.v1.TableView.final_view", "teahouse.v1.PreviousHand.view":
		return true
	}
	return false
}

func newMessage(d protoreflect.MessageDescriptor) (proto.Message, error) {
	t, err := protoregistry.GlobalTypes.FindMessageByName(d.FullName())
	if err != nil {
		return nil, err
	}
	return t.New().Interface(), nil
}

// payloadFromJSON converts a call's JSON payload to protobuf.
func payloadFromJSON(d protoreflect.MessageDescriptor, text []byte) ([]byte, error) {
	text, err := rewrite(d, text, quote)
	if err != nil {
		return nil, err
	}
	m, err := newMessage(d)
	if err != nil {
		return nil, err
	}
	if err := (protojson.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(text, m); err != nil {
		return nil, err
	}
	return proto.Marshal(m)
}

// payloadToJSON converts the protobuf payload of a reply or push to JSON. It includes default values, so that seat 0 is not
// a missing key. views is Hello.json_views.
func payloadToJSON(d protoreflect.MessageDescriptor, payload []byte, views bool) ([]byte, error) {
	m, err := newMessage(d)
	if err != nil {
		return nil, err
	}
	if err := proto.Unmarshal(payload, m); err != nil {
		return nil, err
	}
	text, err := protojson.MarshalOptions{EmitDefaultValues: true}.Marshal(m)
	if err != nil {
		return nil, err
	}
	return rewrite(d, text, func(f protoreflect.FieldDescriptor, o object) error {
		switch final := isFinalView(f); {
		case final && string(o[f.JSONName()]) == `""`:
			delete(o, f.JSONName())
		case final && !views, f.FullName() == dataField: // leave it a string, which clients of earlier releases expect
		default:
			return unquote(f, o)
		}
		return nil
	})
}

// quote replaces a JSON value with the string that ProtoJSON expects for the field.
func quote(f protoreflect.FieldDescriptor, o object) (err error) {
	key := f.JSONName()
	value, given := o[key]
	structured := bytes.HasPrefix(value, []byte("{")) || bytes.HasPrefix(value, []byte("["))
	if f.FullName() == dataField && !structured { // clients of earlier releases send this field in base64
		return nil
	}
	value = utf8json.Unescape(value)
	switch binary, isBinary := o[key+"Base64"]; {
	case isBinary && given:
		return fmt.Errorf("give either %s or %[1]sBase64", key)
	case isBinary:
		o[key] = binary
	case given && f.Kind() == protoreflect.StringKind:
		o[key], err = json.Marshal(string(value))
	case given:
		o[key], err = json.Marshal([]byte(value))
	}
	return err
}

// unquote is the reverse of quote. A game's protobuf message stays in base64: it never starts with '{', which would be a group tag.
func unquote(f protoreflect.FieldDescriptor, o object) error {
	key := f.JSONName()
	quoted, given := o[key]
	if !given {
		return nil
	}
	var s string
	if err := json.Unmarshal(quoted, &s); err != nil {
		return err
	}
	value, isText := []byte(s), f.Kind() == protoreflect.StringKind
	if !isText {
		var err error
		if value, err = base64.StdEncoding.DecodeString(s); err != nil {
			return err
		}
	}
	switch {
	case len(value) == 0:
		o[key] = json.RawMessage("null")
	case (isText || value[0] == '{' || f.FullName() == signalField) && utf8.Valid(value) && json.Valid(value):
		o[key] = value
	}
	return nil
}

// rewrite applies change to every field that embeds JSON in the ProtoJSON text of a message, at any depth.
func rewrite(d protoreflect.MessageDescriptor, text []byte, change func(protoreflect.FieldDescriptor, object) error) ([]byte, error) {
	var o object
	if err := json.Unmarshal(text, &o); err != nil {
		return nil, fmt.Errorf("%s must be a JSON object", d.Name())
	}
	for i := range d.Fields().Len() {
		f := d.Fields().Get(i)
		key := f.JSONName()
		var err error
		switch value, given := o[key]; {
		case embedsJSON(f):
			err = change(f, o)
		case !given || f.Message() == nil || f.IsMap():
		case f.IsList():
			var items []json.RawMessage
			if json.Unmarshal(value, &items) != nil {
				return nil, fmt.Errorf("%s must be a JSON array", key)
			}
			for j := range items {
				if items[j], err = rewrite(f.Message(), items[j], change); err != nil {
					return nil, err
				}
			}
			o[key], err = json.Marshal(items)
		default:
			o[key], err = rewrite(f.Message(), value, change)
		}
		if err != nil {
			return nil, err
		}
	}
	return json.Marshal(o)
}
