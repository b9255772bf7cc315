package link

import (
	"bytes"
	"errors"
	"net"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func FuzzSignal(f *testing.F) {
	for number := protowire.Number(1); number < 16; number++ {
		f.Add(protowire.AppendVarint(protowire.AppendTag(nil, number, protowire.VarintType), 1<<63|1<<31|5))
		f.Add(protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), "\x08\x81\x01"))
		f.Add(protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), "\xff"))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		want, got := new(linkpb.Signal), &linkpb.Signal{Table: 1, Listeners: []uint64{1}}
		good, err := proto.Unmarshal(b, want) == nil, readSignal(b, got)
		if good != (err == nil) || good && !proto.Equal(got, want) {
			t.Fatalf("read as %v, %v; want %v", got, err, want)
		}
		want.ProtoReflect().SetUnknown(nil)
		if theirs, _ := proto.Marshal(want); !bytes.Equal(appendSignal(nil, want), theirs) {
			t.Fatalf("written as %x, want %x", appendSignal(nil, want), theirs)
		}
	})
}

func TestSignalsUseOnlySpareRoom(t *testing.T) {
	for value, want := range map[int]int{1 << 10: 254, 1: 8 << 10} {
		dialed, accepted := net.Pipe()
		c, other := ends(gatewayConfig(), nodeConfig(), dialed, accepted, Handler{}, Handler{}) // not started, so nothing is written
		queued := 0
		for c.SendSignal(&linkpb.Signal{Value: make([]byte, value)}) == nil {
			queued++
		}
		report := c.SendSignalNotice(&linkpb.SignalNotice{Dropped: &wirepb.SignalsDropped{}})
		needed := errors.Join(c.SendSignalNotice(&linkpb.SignalNotice{Resync: true}), c.SendPush(&linkpb.Push{Payload: make([]byte, 1<<20)}))
		if queued != want || report != ErrFull || needed != nil {
			t.Errorf("%d signals of %d bytes were queued, want %d; then a report: %v; other frames: %v", queued, value, want, report, needed)
		}
		c.Close()
		other.Close()
	}
}
