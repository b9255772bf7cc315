package versions

import (
	"fmt"
	"slices"
	"sync"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// Unknown describes the first unknown field or enum value in a message, at any depth, or
// returns "" if this build knows all of it. An unknown kind of command appears as an
// unknown field. Messages that are encoded in bytes fields are not checked.
func Unknown(m proto.Message) string { return unknown(m.ProtoReflect()) }

func unknown(m protoreflect.Message) (what string) {
	d := m.Descriptor()
	if raw := m.GetUnknown(); len(raw) > 0 {
		return fmt.Sprintf("%s with an unknown field (%d bytes)", d.FullName(), len(raw))
	}
	p := planOf(d)
	if p.extensible {
		return unknownInAny(m)
	}
	for _, f := range p.fields {
		if what == "" && m.Has(f) {
			what = unknownIn(f, m.Get(f))
		}
	}
	for _, o := range p.oneofs {
		if f := m.WhichOneof(o); what == "" && f != nil {
			what = unknownIn(f, m.Get(f))
		}
	}
	return what
}

// plan lists where a message type can hold something unknown. Skipping its scalar fields makes large snapshots quicker to check.
type plan struct {
	fields     []protoreflect.FieldDescriptor // messages and enums outside of oneofs
	oneofs     []protoreflect.OneofDescriptor
	extensible bool
}

var plans sync.Map // caches each message type's plan, by protoreflect.MessageDescriptor

func planOf(d protoreflect.MessageDescriptor) *plan {
	if p, ok := plans.Load(d); ok {
		return p.(*plan)
	}
	p := &plan{extensible: d.ExtensionRanges().Len() > 0}
	for i := range d.Fields().Len() {
		f := d.Fields().Get(i)
		switch o := f.ContainingOneof(); {
		case f.Message() == nil && f.Enum() == nil:
		case o == nil:
			p.fields = append(p.fields, f)
		case !slices.Contains(p.oneofs, o):
			p.oneofs = append(p.oneofs, o)
		}
	}
	plans.Store(d, p)
	return p
}

// unknownInAny visits every field that is set, including extensions.
func unknownInAny(m protoreflect.Message) (what string) {
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		what = unknownIn(f, v)
		return what == ""
	})
	return what
}

func unknownIn(f protoreflect.FieldDescriptor, v protoreflect.Value) (what string) {
	switch {
	case f.IsMap(): // no stored message has a map yet; add support here when one does
		what = fmt.Sprintf("%s, a map", f.FullName())
	case f.Message() != nil && f.IsList():
		for list, i := v.List(), 0; i < list.Len() && what == ""; i++ {
			what = unknown(list.Get(i).Message())
		}
	case f.Message() != nil:
		what = unknown(v.Message())
	case f.Enum() != nil && f.IsList():
		for list, i := v.List(), 0; i < list.Len() && what == ""; i++ {
			what = unknownValue(f, list.Get(i).Enum())
		}
	case f.Enum() != nil:
		what = unknownValue(f, v.Enum())
	}
	return what
}

func unknownValue(f protoreflect.FieldDescriptor, n protoreflect.EnumNumber) string {
	if f.Enum().Values().ByNumber(n) == nil {
		return fmt.Sprintf("%s with the unknown value %d", f.FullName(), n)
	}
	return ""
}
