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
func releases(payload []byte) bool {
	for len(payload) > 0 {
		number, _, n := protowire.ConsumeField(payload)
		if n < 0 {
			return false
		}
		if number == fieldReleased {
			return true
		}
		payload = payload[n:]
	}
	return false
}

// ticketAfterMove returns Released.ticket of an event or a snapshot.
func ticketAfterMove(kind wirepb.Push_Kind, payload []byte) uint64 {
	event, view := &wirepb.TableEvent{}, &wirepb.TableView{}
	if kind == wirepb.Push_SNAPSHOT && proto.Unmarshal(payload, view) == nil {
		return view.GetRelease().GetTicket()
	}
	if kind == wirepb.Push_EVENT && proto.Unmarshal(payload, event) == nil {
		return event.GetReleased().GetTicket()
	}
	return 0
}
