package service

import (
	"bytes"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

func TestEcho(t *testing.T) {
	for size, want := range map[int]wirepb.Code{0: wirepb.Code_OK, maxEcho: wirepb.Code_OK, maxEcho + 1: wirepb.Code_BAD_REQUEST} {
		sent := bytes.Repeat([]byte("x"), size)
		Echo("", &linkpb.Request{Payload: sent}, func(r *linkpb.Response) {
			if r.Code != want || want == wirepb.Code_OK && !bytes.Equal(r.Payload, sent) {
				t.Errorf("%d bytes: %v with %d", size, r.Code, len(r.Payload))
			}
		})
	}
}
