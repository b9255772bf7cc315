package httpapi

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// api is the part of the OpenAPI document that this test reads.
type api struct {
	Paths map[string]map[string]struct {
		OperationID string `json:"operationId"`
		Parameters  []struct{ Name string }
		Responses   map[string]struct {
			Description string
			Content     map[string]struct {
				Schema struct {
					Ref string `json:"$ref"`
				}
			}
		}
	}
	schemas *jsonschema.Compiler
}

func readAPI(t *testing.T, text string) *api {
	t.Helper()
	a := &api{schemas: jsonschema.NewCompiler()}
	if err := json.Unmarshal([]byte(text), a); err != nil {
		t.Fatal(err)
	}
	doc, err := jsonschema.UnmarshalJSON(strings.NewReader(text))
	if err == nil {
		err = a.schemas.AddResource("file:///api.json", doc)
	}
	if err != nil {
		t.Fatal(err)
	}
	return a
}

// check validates a response against the OpenAPI document.
func (a *api) check(t *testing.T, m wire.Method, s said) {
	t.Helper()
	op := a.Paths[m.HTTP.Path][strings.ToLower(m.HTTP.Verb)]
	answer, ok := op.Responses[itoa(s.status)]
	if !ok {
		answer = op.Responses["default"]
	}
	kind := s.header.Get("Content-Type")
	ref := answer.Content[kind].Schema.Ref
	if ref == "" {
		t.Errorf("%s: %d with %s is not described", m.Name, s.status, kind)
		return
	}
	schema, err := a.schemas.Compile("file:///api.json" + ref)
	if err != nil {
		t.Fatal(err)
	}
	body, err := jsonschema.UnmarshalJSON(strings.NewReader(s.body))
	if err == nil {
		err = schema.Validate(body)
	}
	if err != nil {
		t.Errorf("%s: %s\n%v", m.Name, s.body, err)
	}
}

// fill sets every field that a message can have.
func fill(m protoreflect.Message) {
	for i := range m.Descriptor().Fields().Len() {
		f := m.Descriptor().Fields().Get(i)
		one := func() protoreflect.Value {
			switch f.Kind() {
			case protoreflect.MessageKind:
				v := m.NewField(f)
				if f.IsList() {
					v = v.List().NewElement()
				}
				fill(v.Message())
				return v
			case protoreflect.EnumKind:
				return protoreflect.ValueOfEnum(1)
			case protoreflect.BoolKind:
				return protoreflect.ValueOfBool(true)
			case protoreflect.StringKind:
				return protoreflect.ValueOfString("茶")
			case protoreflect.BytesKind:
				return protoreflect.ValueOfBytes([]byte{0xff, 0})
			case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind:
				return protoreflect.ValueOfInt64(-1 << 63)
			case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
				return protoreflect.ValueOfUint64(1<<64 - 1)
			case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
				return protoreflect.ValueOfUint32(1<<32 - 1)
			}
			return protoreflect.ValueOfInt32(-1 << 31)
		}()
		if f.IsList() {
			m.Mutable(f).List().Append(one)
		} else {
			m.Set(f, one)
		}
	}
}

// The OpenAPI document lists exactly the HTTP methods, and matches their responses, including those for every listed error code.
func TestTheDescriptionIsTrue(t *testing.T) {
	w := newWorld(t, nil)
	shown := w.ask("GET", "/api/v1/openapi.json", "")
	a := readAPI(t, shown.body)
	cookie := w.login()
	described := 0
	for _, m := range wire.NewMethods().All() {
		if m.HTTP.Path == "" {
			continue
		}
		described++
		if op := a.Paths[m.HTTP.Path][strings.ToLower(m.HTTP.Verb)]; op.OperationID != m.Name || len(op.Parameters) != m.HTTP.Request.Fields().Len() && m.HTTP.Verb == "GET" {
			t.Errorf("%s is described as %+v: run deploy/tools/generate.sh", m.Name, op)
			continue
		}
		a.check(t, m, w.ask(m.HTTP.Verb, m.HTTP.Path, "", "Cookie", cookie))
		if m.Response == m.HTTP.Response {
			for _, full := range []bool{false, true} {
				out := messageType(m.Response).New()
				if full {
					fill(out)
				}
				payload, err := proto.Marshal(out.Interface())
				if err != nil {
					t.Fatal(err)
				}
				w.nodes.answer(&linkpb.Response{Payload: payload})
				a.check(t, m, w.ask(m.HTTP.Verb, m.HTTP.Path, "", "Cookie", cookie))
			}
		}
		w.nodes.forgive()
		for number := range wirepb.Code_name {
			code := wirepb.Code(number)
			if code == wirepb.Code_OK || !m.MayAnswer(code) {
				continue
			}
			w.nodes.answer(&linkpb.Response{Code: code, Detail: "because"})
			r := w.ask(m.HTTP.Verb, m.HTTP.Path, "", "Cookie", cookie)
			if p := r.problem(t); p.Code != code.String() || p.Detail != "because" || r.status < 400 {
				t.Errorf("%s refused with %v: %d %s", m.Name, code, r.status, r.body)
			}
			a.check(t, m, r)
			listed := strings.Contains(a.Paths[m.HTTP.Path][strings.ToLower(m.HTTP.Verb)].Responses[itoa(r.status)].Description, code.String())
			never := code == wirepb.Code_SUPERSEDED || code == wirepb.Code_ALREADY_LOGGED_IN || m.HTTP.Anybody && code == wirepb.Code_NOT_LOGGED_IN
			if listed == never {
				t.Errorf("%s: the description of %d names %v: %v", m.Name, r.status, code, listed)
			}
		}
		w.nodes.answer(nil)
	}
	if described == 0 || len(a.Paths) != len(slices.DeleteFunc(slices.Collect(maps.Keys(w.api.routes)), func(path string) bool {
		return !strings.HasPrefix(path, prefix) || path == "/api/v1/openapi.json"
	})) {
		t.Errorf("%d methods, described are %v", described, slices.Sorted(maps.Keys(a.Paths)))
	}
	if !bytes.HasPrefix(description, []byte("{")) || shown.status != http.StatusOK {
		t.Error("no description")
	}
}
