package upstream

import (
	"slices"
	"testing"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// narrow is a fake link to every node, which has room for a limited number of requests.
type narrow struct {
	wireOf
	room int
}

func (n *narrow) Conn(string) Conn { return n }

func (n *narrow) Go(req *linkpb.Request, done func(*linkpb.Response, error)) (uint64, error) {
	if n.room == 0 {
		return 0, link.ErrFull
	}
	n.room--
	return n.wireOf.Go(req, done)
}

// Calls to a node with a full link wait in order. Only a client that floods the node is refused.
func TestFullLink(t *testing.T) {
	const greedy, parked = 1, 40
	n, now := &narrow{room: 2}, time.Unix(1000, 0)
	d := NewDispatcher(n, parked, 10*time.Second)
	d.Announced("node-1", &linkpb.Announce{Term: 1})
	var calls uint64
	answered, refused := map[uint64]int{}, map[uint64]int{}
	call := func(session uint64) {
		calls++
		d.Call(now, &linkpb.Request{Session: session, Epoch: calls}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) {
			if r.Code == wirepb.Code_NOT_SENT {
				refused[session]++
			} else {
				answered[session]++
			}
		})
	}
	for range 100 {
		call(greedy)
	}
	n.room++ // new calls must not take this room ahead of the backlog
	for session := range uint64(10) {
		call(2 + session)
	}
	for i := 0; i < len(n.done); i++ {
		n.room++
		n.done[i](&linkpb.Response{}, nil)
	}
	d.Answer()()
	if len(answered) != 11 || len(refused) != 1 || answered[greedy] != 2+parked/2 || answered[greedy]+refused[greedy] != 100 {
		t.Errorf("answered %v, refused %v", answered, refused)
	}
	if !slices.IsSortedFunc(n.asked, func(a, b *linkpb.Request) int { return int(a.Epoch) - int(b.Epoch) }) {
		t.Errorf("sent in the order %v", n.asked)
	}

	n.room = 0
	call(20)
	now = now.Add(time.Minute)
	call(21)
	n.room = 1 // the link gains room without delivering an answer
	d.Expire(now)
	if d.Answer()(); refused[20] != 1 || n.asked[len(n.asked)-1].Session != 21 || len(d.backlogs) != 0 || d.Stats().Parked != 0 {
		t.Errorf("refused %v, backlogs %v, %+v", refused, d.backlogs, d.Stats())
	}
}
