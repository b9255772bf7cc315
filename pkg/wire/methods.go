package wire

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"teahouse/pkg/wire/wirepb"
)

// Method is what the protocol definition says about one method.
type Method struct {
	Name     string       // as in Call.method
	Scope    wirepb.Scope // who executes it
	Login    bool         // answers with a LoginReply; allowed before login only
	Request  protoreflect.MessageDescriptor
	Response protoreflect.MessageDescriptor
	Errors   []wirepb.Code // refusals, beside those that any call may get
	Limits   string        // what bounds its use, in words
	HTTP     Route         // zero = for sessions only
	// Handling is how a gateway treats it, with what Login and Scope imply. Callers must not change it.
	Handling *wirepb.Handling

	readOnly bool
}

// Route is where a method is reached over HTTP, and what it takes and gives there. What has one is called without an
// epoch.
type Route struct {
	Verb, Path        string
	Request, Response protoreflect.MessageDescriptor
	Anybody           bool // it takes no login
}

// MayAnswer reports whether a client may get a reply with this code, OK included.
func (m Method) MayAnswer(code wirepb.Code) bool {
	if code == wirepb.Code_OK || slices.Contains(m.Errors, code) {
		return true
	}
	return slices.ContainsFunc(Wheres(code), func(w wirepb.Where) bool {
		return w == wirepb.Where_IN_REPLY || w == wirepb.Where_IN_LOGIN && m.Login || w == wirepb.Where_IN_SESSION && !m.Login
	})
}

// Wheres lists where clients meet a code, beside the replies of the methods that list it in their Errors;
// nil for one that this version does not know.
func Wheres(code wirepb.Code) []wirepb.Where {
	d := code.Descriptor().Values().ByNumber(code.Number())
	if d == nil {
		return nil
	}
	return proto.GetExtension(d.Options(), wirepb.E_Where).([]wirepb.Where)
}

// Methods is the table of all methods. It is immutable.
type Methods struct {
	byName map[string]Method
}

// NewMethods reads the table from the compiled protocol definition. It panics on a definition that
// lacks a name or a scope: a fault of the build, not of the caller.
func NewMethods() *Methods {
	m, err := methodsOf(wirepb.File_pkg_wire_wirepb_methods_proto.Services(), wirepb.File_pkg_wire_wirepb_room_proto.Services(),
		wirepb.File_pkg_wire_wirepb_correspondence_proto.Services(), wirepb.File_pkg_wire_wirepb_challenge_proto.Services(),
		wirepb.File_pkg_wire_wirepb_inventory_proto.Services())
	if err != nil {
		panic(err)
	}
	return m
}

// Lookup finds a method by its name. Every custom RPC is the method named MethodApp.
func (m *Methods) Lookup(name string) (Method, bool) {
	if IsApp(name) {
		name = MethodApp
	}
	method, ok := m.byName[name]
	return method, ok
}

// All lists the methods by name.
func (m *Methods) All() []Method {
	return slices.SortedFunc(maps.Values(m.byName), func(a, b Method) int {
		return strings.Compare(a.Name, b.Name)
	})
}

func methodsOf(files ...protoreflect.ServiceDescriptors) (*Methods, error) {
	table := &Methods{byName: make(map[string]Method)}
	for _, services := range files {
		for i := range services.Len() {
			methods := services.Get(i).Methods()
			for j := range methods.Len() {
				if err := table.add(methods.Get(j)); err != nil {
					return nil, err
				}
			}
		}
	}
	return table, nil
}

func (m *Methods) add(d protoreflect.MethodDescriptor) error {
	options := d.Options()
	terms := proto.GetExtension(options, wirepb.E_Terms).(*wirepb.Terms)
	method := Method{
		Name:     proto.GetExtension(options, wirepb.E_Name).(string),
		Scope:    proto.GetExtension(options, wirepb.E_Scope).(wirepb.Scope),
		Login:    proto.GetExtension(options, wirepb.E_Login).(bool),
		Request:  d.Input(),
		Response: d.Output(),
		Errors:   terms.GetErrors(),
		Limits:   terms.GetLimits(),
		readOnly: options.(*descriptorpb.MethodOptions).GetIdempotencyLevel() == descriptorpb.MethodOptions_NO_SIDE_EFFECTS,
	}
	if method.Name == "" || method.Scope == wirepb.Scope_SCOPE_UNSPECIFIED {
		return fmt.Errorf("wire: method %s has no name or no scope", d.FullName())
	}
	method.Handling = method.handling(proto.GetExtension(options, wirepb.E_Handling).(*wirepb.Handling))
	if err := method.route(d); err != nil {
		return err
	}
	if _, taken := m.byName[method.Name]; taken {
		return fmt.Errorf("wire: method name %q is used twice", method.Name)
	}
	m.byName[method.Name] = method
	return nil
}

// handling completes a declaration, which may be nil.
func (m *Method) handling(declared *wirepb.Handling) *wirepb.Handling {
	h := &wirepb.Handling{}
	proto.Merge(h, declared)
	if m.Login {
		h.Admission = cmp.Or(h.Admission, wirepb.Handling_AS_LOGIN)
		h.Rate = cmp.Or(h.Rate, wirepb.Handling_LOGINS)
		h.Attach = append(h.Attach, wirepb.Handling_ORIGIN, wirepb.Handling_OPEN_TABLES)
	} else if m.Scope == wirepb.Scope_SESSION { // an account tells its logins apart
		h.Attach = append(h.Attach, wirepb.Handling_FAMILY)
	}
	return h
}

// route takes in how the method is reached over HTTP, if it is.
func (m *Method) route(d protoreflect.MethodDescriptor) error {
	route := proto.GetExtension(d.Options(), wirepb.E_Http).(*wirepb.Http)
	if route == nil {
		return nil
	}
	m.HTTP = Route{"GET", route.GetGet(), m.Request, m.Response, route.Anybody}
	if route.GetPost() != "" {
		m.HTTP.Verb, m.HTTP.Path = "POST", route.GetPost()
	}
	messages := wirepb.File_pkg_wire_wirepb_methods_proto.Messages()
	for name, of := range map[string]*protoreflect.MessageDescriptor{route.Request: &m.HTTP.Request, route.Reply: &m.HTTP.Response} {
		if name != "" {
			*of = messages.ByName(protoreflect.Name(name))
		}
	}
	reads := d.Options().(*descriptorpb.MethodOptions).GetIdempotencyLevel() == descriptorpb.MethodOptions_NO_SIDE_EFFECTS
	switch {
	case m.HTTP.Path == "" || m.HTTP.Request == nil || m.HTTP.Response == nil:
		return fmt.Errorf("wire: method %s has no path, or no such message", d.FullName())
	case m.Scope == wirepb.Scope_TABLE || (m.HTTP.Verb == "GET") != reads:
		return fmt.Errorf("wire: method %s acts at a table, or changes something by a GET", d.FullName())
	}
	return nil
}
