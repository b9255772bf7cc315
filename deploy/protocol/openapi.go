package main

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// object is a JSON object. It is encoded with sorted keys.
type object map[string]any

// openAPI describes the methods that are reached over HTTP: OpenAPI 3.1.
func (p *protocol) openAPI() ([]byte, error) {
	a := &apiWriter{p: p, schemas: object{"Problem": problemSchema()}}
	paths := object{}
	for _, s := range p.services() {
		for i := range s.Methods().Len() {
			def := s.Methods().Get(i)
			m, known := wire.NewMethods().Lookup(proto.GetExtension(def.Options(), wirepb.E_Name).(string))
			if !known || m.HTTP.Path == "" {
				continue
			}
			at, _ := paths[m.HTTP.Path].(object)
			if at == nil {
				at = object{}
				paths[m.HTTP.Path] = at
			}
			at[strings.ToLower(m.HTTP.Verb)] = a.operation(m, def)
		}
	}
	out, err := json.MarshalIndent(object{
		"openapi": "3.1.0",
		"info": object{
			"title": "Teahouse", "version": strconv.Itoa(wire.Version),
			"description": "The gateway's HTTP API. Playing requires a socket connection. 64-bit integers are encoded as strings, as in the " +
				"Protocol Buffers JSON mapping. Browsers authenticate with an HttpOnly cookie; other clients can send a bearer " +
				"token. Cross-origin requests that change state are rejected.",
		},
		"paths": paths,
		"components": object{"schemas": a.schemas, "securitySchemes": object{
			"cookie":       object{"type": "apiKey", "in": "cookie", "name": "teahouse", "description": "The session token, set by a login."},
			"secureCookie": object{"type": "apiKey", "in": "cookie", "name": "__Host-teahouse", "description": "The session token, set by a login over TLS."},
			"bearer":       object{"type": "http", "scheme": "bearer", "description": "The session token or, for read-only calls, the access token that auth.resume returns to non-browser clients."},
		}},
	}, "", "  ")
	if err != nil {
		return nil, err
	}
	return append(out, '\n'), a.err
}

// apiWriter collects the schemas that operations refer to.
type apiWriter struct {
	p       *protocol
	schemas object
	err     error
}

func (a *apiWriter) operation(m wire.Method, def protoreflect.MethodDescriptor) object {
	text := commentOf(def)
	if twice := retryNote(def); twice != "" {
		text += " " + twice
	}
	op := object{"operationId": m.Name, "description": text + "\n\nLimits: " + m.Limits}
	op["security"] = []object{{"cookie": []string{}}, {"secureCookie": []string{}}, {"bearer": []string{}}}
	if m.HTTP.Anybody {
		op["security"] = []object{}
	}
	in := m.HTTP.Request.Fields()
	if m.HTTP.Verb == "GET" {
		parameters := []object{}
		for i := range in.Len() {
			f := a.field(m.HTTP.Request, i)
			if f.IsList() || f.Kind() == protoreflect.MessageKind {
				a.err = fmt.Errorf("%s cannot be a query parameter", f.FullName())
			}
			parameters = append(parameters, object{"name": f.JSONName(), "in": "query", "description": commentOf(f), "schema": a.value(f)})
		}
		op["parameters"] = parameters
	} else if in.Len() > 0 {
		op["requestBody"] = object{"content": object{"application/json": object{"schema": a.ref(m.HTTP.Request, false)}}}
	}
	if m.Name == wire.MethodApp {
		op["parameters"] = []object{
			{"name": "name", "in": "path", "required": true, "description": "The RPC's name without the prefix app.", "schema": object{"type": "string"}},
			{"name": "Idempotency-Key", "in": "header", "description": "The same as idempotencyKey in the body.", "schema": object{"type": "string"}},
		}
	}
	answers := object{"200": object{"description": "Done.", "content": object{
		"application/json":     object{"schema": a.ref(m.HTTP.Response, true)},
		"application/protobuf": object{}, // if that is all that the client accepts
	}}}
	codes := map[int][]string{}
	for number, name := range wirepb.Code_name {
		code := wirepb.Code(number)
		if code != wirepb.Code_OK && m.MayAnswer(code) && !slices.Contains(notOverHTTP, code) && !(m.HTTP.Anybody && code == wirepb.Code_NOT_LOGGED_IN) {
			status := wire.HTTPStatus(code)
			codes[status] = append(codes[status], name)
		}
	}
	for status, names := range codes {
		slices.Sort(names)
		answers[strconv.Itoa(status)] = problemAnswer(strings.Join(names, ", "))
	}
	answers["default"] = problemAnswer("An HTTP-level rejection without a protocol code, such as 403 for a cross-origin request or 413 for an oversized body.")
	op["responses"] = answers
	return op
}

// notOverHTTP lists the codes that occur only in a socket session.
var notOverHTTP = []wirepb.Code{wirepb.Code_SUPERSEDED, wirepb.Code_ALREADY_LOGGED_IN}

func problemAnswer(text string) object {
	return object{"description": text, "content": object{"application/problem+json": object{"schema": object{"$ref": "#/components/schemas/Problem"}}}}
}

func problemSchema() object {
	var codes []string
	for _, name := range wirepb.Code_name {
		codes = append(codes, name)
	}
	slices.Sort(codes)
	return object{
		"type": "object", "description": "Problem details (RFC 9457).", "required": []string{"title", "status", "request"},
		"properties": object{
			"title":   object{"type": "string"},
			"status":  object{"type": "integer"},
			"code":    object{"type": "string", "enum": codes, "description": "The protocol's error code, if one applies."},
			"detail":  object{"type": "string"},
			"request": object{"type": "string", "description": "The value of the X-Request-Id header."},
		},
	}
}

// ref returns a reference to a message's schema, creating the schema on first use. In a response, all
// fields without explicit presence are required.
func (a *apiWriter) ref(m protoreflect.MessageDescriptor, answer bool) object {
	name := a.p.short(m)
	ref := object{"$ref": "#/components/schemas/" + name}
	if a.schemas[name] != nil {
		return ref
	}
	schema := object{"type": "object", "additionalProperties": false}
	a.schemas[name] = schema // before its fields, which may refer to it
	if d, err := a.p.message(name); err == nil && commentOf(d) != "" {
		schema["description"] = commentOf(d)
	}
	fields, required := object{}, []string{}
	for i := range m.Fields().Len() {
		f := a.field(m, i)
		value := a.value(f)
		if f.IsList() {
			value = object{"type": "array", "items": value}
		}
		if text := commentOf(f); text != "" {
			value["description"] = text
		}
		fields[f.JSONName()] = value
		if answer && (f.IsList() || !f.HasPresence()) {
			required = append(required, f.JSONName())
		}
	}
	schema["properties"] = fields
	if len(required) > 0 {
		schema["required"] = required
	}
	return ref
}

// field returns field i of m as defined in the loaded descriptor set. That has the .proto comments, which the descriptors
// compiled into this program, such as m, lack.
func (a *apiWriter) field(m protoreflect.MessageDescriptor, i int) protoreflect.FieldDescriptor {
	linked := m.Fields().Get(i)
	d, err := a.p.files.FindDescriptorByName(linked.FullName())
	if err != nil {
		a.err = fmt.Errorf("%s: this program was built from another definition: %w", linked.FullName(), err)
		return linked
	}
	return d.(protoreflect.FieldDescriptor)
}

// value is the schema of one value of a field, as protojson writes it.
func (a *apiWriter) value(f protoreflect.FieldDescriptor) object {
	switch f.Kind() {
	case protoreflect.MessageKind:
		return a.ref(f.Message(), true)
	case protoreflect.EnumKind:
		var names []string
		for i := range f.Enum().Values().Len() {
			names = append(names, string(f.Enum().Values().Get(i).Name()))
		}
		return object{"type": "string", "enum": names}
	case protoreflect.BoolKind:
		return object{"type": "boolean"}
	case protoreflect.StringKind:
		return object{"type": "string"}
	case protoreflect.BytesKind:
		return object{"type": "string", "contentEncoding": "base64"}
	case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind:
		return object{"type": "string", "pattern": "^-?[0-9]+$"}
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return object{"type": "string", "pattern": "^[0-9]+$"}
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		return object{"type": "integer"}
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		return object{"type": "integer", "minimum": 0}
	}
	a.err = fmt.Errorf("%s has a kind that is not described yet", f.FullName())
	return object{}
}
