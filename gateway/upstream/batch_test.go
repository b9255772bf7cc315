package upstream

import (
	"fmt"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The first Flush sends all held calls, so event loops whose Holds always overlap cannot delay each other's calls.
func TestHeldCallsGoWithTheFirstFlush(t *testing.T) {
	r := newRig(t, nil)
	r.up.Hold()
	r.up.Hold()
	defer r.up.Flush()
	for i := range 5 {
		r.call(1, fmt.Sprint(i))
	}
	if s := r.up.Stats(); s.Calls != 0 {
		t.Fatalf("while they are held: %+v", s)
	}
	r.up.Flush()
	node := startNode(t, "node-1", "127.0.0.1:0")
	r.reg.show(node)
	announce(t, node.link(), 1, 1)
	for i := range 5 {
		if q := node.next(); string(q.Payload) != fmt.Sprint(i) {
			t.Fatalf("call %s came as number %d", q.Payload, i)
		}
	}
}

func TestNoPushOvertakesAnAnswer(t *testing.T) {
	r := newRig(t, nil)
	node := startNode(t, "node-1", "127.0.0.1:0")
	r.reg.show(node)
	announce(t, node.link(), 1, 1)
	var asked []request
	for i := range uint64(30) {
		r.up.Call(&linkpb.Request{Table: uint64(game.MakeTableID(1, 1))}, wirepb.Scope_TABLE, func(*linkpb.Response) { r.sink.Push(&linkpb.Push{Session: 2 * i}) })
		asked = append(asked, node.next())
	}
	for i, q := range asked {
		q.answer(t, wirepb.Code_OK, "")
		if err := q.conn.SendPush(&linkpb.Push{Session: 2*uint64(i) + 1}); err != nil {
			t.Fatal(err)
		}
	}
	for i := range uint64(2 * len(asked)) {
		if p := receive(t, r.sink.pushes); p.Session != i {
			t.Fatalf("%d came as number %d", p.Session, i)
		}
	}
}
