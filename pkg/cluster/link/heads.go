package link

import (
	"bytes"
	"unicode/utf8"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/flat"
	"teahouse/pkg/wire/wirepb"
)

// Common requests, responses and pushes are encoded and decoded by hand. A message with any rare field falls back to package
// proto. The field numbers are those of link.proto, and FuzzHeads fails if a field is added there and not here.

// marshal appends a message.
func marshal(b []byte, message proto.Message) ([]byte, error) {
	switch m := message.(type) {
	case *linkpb.Request:
		if m.Origin != 0 || m.OriginLimited || m.OpenTables || m.Trace != "" || m.Asker != "" || m.YoungToken != nil || !utf8.ValidString(m.Method) || !utf8.ValidString(m.Family.GetName()) {
			break
		}
		b = flat.AppendUint(b, 1, m.Id)
		b = flat.AppendBytes(b, 2, m.Method)
		b = flat.AppendUint(b, 3, m.Table)
		b = flat.AppendUint(b, 4, uint64(m.Group))
		b = flat.AppendUint(b, 5, m.Player)
		b = flat.AppendUint(b, 6, m.Epoch)
		b = flat.AppendUint(b, 7, m.Session)
		b = flat.AppendUint(b, 8, m.Members)
		b = flat.AppendBytes(b, 9, m.Payload)
		b = flat.AppendUint(b, 10, uint64(m.LagMs))
		if f := m.Family; f != nil {
			inner := flat.AppendUint(make([]byte, 0, 128), 1, f.Number)
			inner = flat.AppendUint(inner, 2, uint64(f.EndsUnix))
			inner = flat.AppendBytes(inner, 3, f.Name)
			inner = flat.AppendUint(inner, 4, uint64(f.Turn))
			inner = flat.AppendUint(inner, 5, f.Token)
			inner = flat.AppendUint(inner, 6, f.Lapsed)
			inner = flat.AppendUint(inner, 7, f.Checked)
			b = append(flat.AppendHead(b, 12, len(inner)), inner...)
		}
		return b, nil
	case *linkpb.Response:
		if m.GetDetail() != "" {
			break
		}
		b = flat.AppendUint(b, 1, m.GetId())
		b = flat.AppendUint(b, 2, uint64(m.GetCode()))
		return flat.AppendBytes(b, 4, m.GetPayload()), nil
	case *linkpb.Push:
		b = flat.AppendUint(b, 1, m.Session)
		b = flat.AppendUint(b, 2, m.Epoch)
		b = flat.AppendUint(b, 3, uint64(m.Kind))
		b = flat.AppendUint(b, 4, m.Table)
		b = flat.AppendUint(b, 5, m.Number)
		b = flat.AppendBytes(b, 6, m.Payload)
		b = flat.AppendUint(b, 7, m.SupersededBy)
		return flat.AppendUint(b, 8, m.AgeMs), nil
	case *linkpb.Signal:
		return appendSignal(b, m), nil
	}
	return proto.MarshalOptions{}.MarshalAppend(b, message)
}

// unmarshal decodes b into an empty message. The result shares no memory with b.
func unmarshal(b []byte, message proto.Message) error {
	var f flat.Fields
	switch m := message.(type) {
	case *linkpb.Request:
		var family flat.Fields
		if !f.Read(b, 1<<1|1<<3|1<<4|1<<5|1<<6|1<<7|1<<8|1<<10, 1<<2|1<<9|1<<12) || !family.Read(f.Bytes[12], 1<<1|1<<2|1<<4|1<<5|1<<7, 1<<3) ||
			!utf8.Valid(f.Bytes[2]) || !utf8.Valid(family.Bytes[3]) {
			break
		}
		m.Id, m.Method, m.Table, m.Group, m.Player = f.Uint[1], string(f.Bytes[2]), f.Uint[3], uint32(f.Uint[4]), f.Uint[5]
		m.Epoch, m.Session, m.Members, m.Payload, m.LagMs = f.Uint[6], f.Uint[7], f.Uint[8], bytes.Clone(f.Bytes[9]), uint32(f.Uint[10])
		if f.Bytes[12] != nil {
			m.Family = &linkpb.Family{
				Number: family.Uint[1], EndsUnix: int64(family.Uint[2]), Name: string(family.Bytes[3]), Turn: uint32(family.Uint[4]), Token: family.Uint[5],
				Checked: family.Uint[7],
			}
		}
		return nil
	case *linkpb.Response:
		if !f.Read(b, 1<<1|1<<2, 1<<4) {
			break
		}
		m.Id, m.Code, m.Payload = f.Uint[1], wirepb.Code(f.Uint[2]), bytes.Clone(f.Bytes[4])
		return nil
	case *linkpb.Push:
		if !f.Read(b, 1<<1|1<<2|1<<3|1<<4|1<<5|1<<7|1<<8, 1<<6) {
			break
		}
		m.Session, m.Epoch, m.Kind, m.Table = f.Uint[1], f.Uint[2], wirepb.Push_Kind(f.Uint[3]), f.Uint[4]
		m.Number, m.Payload, m.SupersededBy, m.AgeMs = f.Uint[5], bytes.Clone(f.Bytes[6]), f.Uint[7], f.Uint[8]
		return nil
	}
	return proto.Unmarshal(b, message)
}
