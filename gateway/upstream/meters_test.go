package upstream

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// Each node is charged for its own attempt, however that ends, and not for the time that the call was parked or at another node.
func TestMeters(t *testing.T) {
	n := &narrow{room: 100}
	d := NewDispatcher(n, 100, 10*time.Second)
	d.now = time.Unix(1000, 0)
	call := func(method string) {
		d.Call(d.now, &linkpb.Request{Method: method}, wirepb.Scope_CLUSTER, func(*linkpb.Response) {})
	}
	pass := func(seconds time.Duration) { d.now = d.now.Add(seconds * time.Second) }
	want := func(node string, seconds, errors uint64, inFlight int) {
		t.Helper()
		if m := d.meterOf(node); m.took.Snapshot().SumUS != seconds*1e6 || m.errors != errors || m.inFlight != inFlight {
			t.Fatalf("%s: %d µs, %d errors, %d in flight", node, m.took.Snapshot().SumUS, m.errors, m.inFlight)
		}
	}
	call("move")
	pass(4)
	d.Announced("a", &linkpb.Announce{Term: 1})
	want("a", 0, 0, 1)
	pass(2)
	d.Announced("b", &linkpb.Announce{Term: 2})
	pass(1)
	n.done[0](&linkpb.Response{}, nil)
	n.done[1](&linkpb.Response{Code: wirepb.Code_BAD_REQUEST}, nil)
	want("a", 2, 0, 0)
	want("b", 1, 0, 0)

	for _, method := range []string{"busy", "broken", "unanswered", link.MethodWatch} {
		call(method)
	}
	n.done[2](&linkpb.Response{Code: wirepb.Code_BUSY}, nil)
	n.done[3](nil, link.ErrClosed)
	want("b", 1, 2, 1)
	pass(10)
	d.Expire(d.now)
	want("b", 11, 3, 0)
}

func TestProbeCounts(t *testing.T) {
	r, node := newRig(t, nil), startNode(t, "node-1", "127.0.0.1:0")
	r.reg.show(node)
	announce(t, node.link(), 1, 1)
	receive(t, r.sink.led)
	answers := make(chan *linkpb.Response, 1)
	for name, want := range map[string]error{"node-1": nil, "gone": link.ErrClosed} {
		if err := r.up.Probe(name, &linkpb.Request{}, func(r *linkpb.Response, _ error) { answers <- r }); err != want {
			t.Fatalf("%s: %v", name, err)
		}
	}
	if s := r.up.NodeStats(); len(s) != 1 || s[0].InFlight != 1 || len(r.up.dispatcher.meters) != 1 {
		t.Errorf("in flight: %+v", s)
	}
	node.next().answer(t, wirepb.Code_BUSY, "")
	receive(t, answers)
	if s := r.up.NodeStats()[0]; s.InFlight != 0 || s.Errors != 1 || s.Took.SumUS == 0 {
		t.Errorf("answered: %+v", s)
	}
}
