// Package versionstest simulates messages from future builds, by adding an unknown field or
// enum value at every possible place. It is only for tests.
package versionstest

import (
	"fmt"
	"iter"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// field is an encoded field whose number no message uses.
var field = protowire.AppendVarint(protowire.AppendTag(nil, 536_870_000, protowire.VarintType), 1)

// maxDepth limits the nesting, because a message type may be recursive.
const maxDepth = 6

// Newer yields copies of m with one unknown field or enum value each, along with its path.
// Messages on that path are created as needed. m is not changed.
func Newer(m proto.Message) iter.Seq2[string, proto.Message] {
	return func(yield func(string, proto.Message) bool) {
		newer(m.ProtoReflect().Descriptor(), "", 0, func(where string, plant func(protoreflect.Message)) bool {
			c := proto.Clone(m)
			plant(c.ProtoReflect())
			return yield(where, c)
		})
	}
}

// newer yields each way to add something unknown to a message of type d.
func newer(d protoreflect.MessageDescriptor, path string, depth int, yield func(string, func(protoreflect.Message)) bool) bool {
	if !yield(fmt.Sprintf("%s: a field of %s", path, d.Name()), func(m protoreflect.Message) {
		m.SetUnknown(append(protoreflect.RawFields(nil), field...))
	}) || depth == maxDepth {
		return depth == maxDepth
	}
	for i := range d.Fields().Len() {
		f := d.Fields().Get(i)
		at := path + "." + string(f.Name())
		switch {
		case f.Enum() != nil:
			if !yield(at+": a value", func(m protoreflect.Message) {
				v := protoreflect.ValueOfEnum(9999)
				if f.IsList() {
					m.Mutable(f).List().Append(v)
				} else {
					m.Set(f, v)
				}
			}) {
				return false
			}
		case f.Message() != nil && !f.IsMap():
			if !newer(f.Message(), at, depth+1, func(where string, plant func(protoreflect.Message)) bool {
				return yield(where, func(m protoreflect.Message) {
					if f.IsList() {
						plant(m.Mutable(f).List().AppendMutable().Message())
					} else {
						plant(m.Mutable(f).Message())
					}
				})
			}) {
				return false
			}
		}
	}
	return true
}
