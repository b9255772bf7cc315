package upstream

import (
	"slices"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A link may be revoked, and a name in a replay withdrawn, at any moment. So no caller gets an answer that a node gave to an earlier
// call, even one that is still in flight.
func TestEachReplayCallReachesANode(t *testing.T) {
	for _, method := range []string{wirepb.MethodArchiveShared, wirepb.MethodArchiveEvents} {
		node := &wireOf{}
		d := inMemory(t, silent{"node-1": node, "node-2": node})
		var got []wirepb.Code
		ask := func() {
			req := &linkpb.Request{Method: method, Player: 7, Payload: []byte("hand")}
			d.Call(time.Unix(1000, 0), req, wirepb.Scope_SESSION, func(r *linkpb.Response) { got = append(got, r.Code) })
		}
		ask()
		ask()
		node.done[0](&linkpb.Response{}, nil)
		ask()
		for _, done := range node.done[1:] {
			done(&linkpb.Response{Code: wirepb.Code_NOT_FOUND}, nil)
		}
		d.Answer()()
		if want := []wirepb.Code{wirepb.Code_OK, wirepb.Code_NOT_FOUND, wirepb.Code_NOT_FOUND}; !slices.Equal(got, want) {
			t.Errorf("%s: the callers get %v, want %v", method, got, want)
		}
	}
}
