package archive

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/wire/wirepb"
)

func TestPagesOfLargeViewsFitAFrame(t *testing.T) {
	told := &table.Told{Info: &wirepb.HandInfo{Summary: make([]byte, 20<<10)}}
	for range 50 {
		told.Events = append(told.Events, &wirepb.HandEvent{Told: []*wirepb.SeatsTold{{Game: make([]byte, 9<<10)}}})
	}
	for from := 0; from < len(told.Events); {
		p := page(&table.Told{Info: told.Info, Events: told.Events[from:]}, len(told.Events), uint32(from), 1)
		if len(p.Events) == 0 || p.Events[0] != told.Events[from] || proto.Size(p) > 63<<10 {
			t.Fatalf("from %d: %d events in %d bytes", from, len(p.Events), proto.Size(p))
		}
		from += len(p.Events)
	}
}
