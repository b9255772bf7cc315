package link

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
)

// FuzzSplitFrame: whatever the hand-written reader accepts, the generated code accepts too, as the
// same frame.
func FuzzSplitFrame(f *testing.F) {
	for _, frame := range []*linkpb.Frame{
		{Body: &linkpb.Frame_Push{Push: &linkpb.Push{Session: 1, Payload: []byte("x")}}},
		{Body: &linkpb.Frame_Announce{Announce: &linkpb.Announce{Group: 1, Term: 2}}},
		{},
	} {
		body, err := proto.Marshal(frame)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(body)
	}
	f.Add([]byte{0x3a, 0xff, 0xff, 0xff, 0xff, 0x0f})
	f.Fuzz(func(t *testing.T, body []byte) {
		kind, inner, err := splitFrame(body)
		if err != nil || kind != kindPush {
			return
		}
		push := new(linkpb.Push)
		err = proto.Unmarshal(inner, push)
		frame := new(linkpb.Frame)
		if err2 := proto.Unmarshal(body, frame); (err == nil) != (err2 == nil) || err == nil && !proto.Equal(frame.GetPush(), push) {
			t.Fatalf("%v, %v; generated code reads %v, %v", push, err, frame, err2)
		}
	})
}
