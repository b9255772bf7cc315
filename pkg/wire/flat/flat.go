// Package flat encodes and decodes protobuf messages of varint and bytes fields without reflection. It is for the few messages that
// every call uses:
//
//	b = flat.AppendBytes(flat.AppendUint(b, 1, id), 2, method)
//
//	var f flat.Fields
//	if !f.Read(b, 1<<1, 1<<2) { /* leave it to protobuf */ }
//
// It decodes only the common encoding and leaves the rest to protobuf, so all error reports come from protobuf. Only pkg/wire, pkg/cluster/link,
// pkg/client and node/table/movecodec import it, and their fuzz tests compare it with protobuf.
package flat

import "google.golang.org/protobuf/encoding/protowire"

// Fields holds the fields of one message, by number. Bytes alias the input, and are nil for an absent field.
type Fields struct {
	Uint  [16]uint64
	Bytes [16][]byte
}

// Read decodes a message into f, which must be zero. uints and bytes are bit masks of the expected field numbers of each type. It
// returns false for any other field, a repeated bytes field, or malformed input.
func (f *Fields) Read(b []byte, uints, bytes uint16) bool {
	for len(b) > 0 {
		number, kind, n := b[0]>>3, protowire.Type(b[0]&7), -1
		switch {
		case kind == protowire.VarintType && uints>>number&1 != 0:
			f.Uint[number], n = protowire.ConsumeVarint(b[1:])
		case kind == protowire.BytesType && bytes>>number&1 != 0 && f.Bytes[number] == nil:
			f.Bytes[number], n = protowire.ConsumeBytes(b[1:])
		}
		if n < 0 {
			return false
		}
		b = b[1+n:]
	}
	return true
}

// AppendUint appends a varint field, unless v is zero. In all Append functions, the field number must be below 16.
func AppendUint(dst []byte, field protowire.Number, v uint64) []byte {
	if v == 0 {
		return dst
	}
	return protowire.AppendVarint(append(dst, byte(protowire.EncodeTag(field, protowire.VarintType))), v)
}

// AppendBytes appends a field, unless it is empty.
func AppendBytes[T string | []byte](dst []byte, field protowire.Number, v T) []byte {
	if len(v) == 0 {
		return dst
	}
	return append(AppendHead(dst, field, len(v)), v...)
}

// AppendHead appends the tag and the length of an embedded message of that size.
func AppendHead(dst []byte, field protowire.Number, size int) []byte {
	return protowire.AppendVarint(append(dst, byte(protowire.EncodeTag(field, protowire.BytesType))), uint64(size))
}

// SizeUint returns the number of bytes that AppendUint appends.
func SizeUint(v uint64) int {
	if v == 0 {
		return 0
	}
	return 1 + protowire.SizeVarint(v)
}

// SizeBytes returns the number of bytes that AppendBytes appends.
func SizeBytes[T string | []byte](v T) int {
	if len(v) == 0 {
		return 0
	}
	return SizeMessage(len(v))
}

// SizeMessage returns the size of an embedded message including its tag and length.
func SizeMessage(size int) int { return 1 + protowire.SizeBytes(size) }
