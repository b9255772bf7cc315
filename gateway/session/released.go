package session

import (
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

// fieldReleased is the number of both TableEvent.released and TableView.released.
const fieldReleased = 9

// releases reports whether an event or a snapshot says that the table has released the player. It runs for every
// forwarded push, so it only scans the top-level tags.
func releases(payload []byte) bool { return findField(payload, fieldReleased) != nil }

// findField returns the encoded value of a top-level field, or nil.
func findField(payload []byte, wanted protowire.Number) []byte {
	for len(payload) > 0 {
		number, _, n := protowire.ConsumeField(payload)
		if n < 0 {
			return nil
		}
		if number == wanted {
			return payload[protowire.SizeTag(number):n]
		}
		payload = payload[n:]
	}
	return nil
}

// releaseIn returns the Released of an event or a snapshot, or nil.
func releaseIn(kind wirepb.Push_Kind, payload []byte) *wirepb.Released {
	event, view := &wirepb.TableEvent{}, &wirepb.TableView{}
	if kind == wirepb.Push_SNAPSHOT && proto.Unmarshal(payload, view) == nil {
		return view.GetRelease()
	}
	if kind == wirepb.Push_EVENT && proto.Unmarshal(payload, event) == nil {
		return event.GetReleased()
	}
	return nil
}
