package upstream

import (
	"errors"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// silent is a set of fake links, by node, that hold each request until the test answers it.
type silent map[string]*wireOf

type wireOf struct {
	asked []*linkpb.Request
	done  []func(*linkpb.Response, error)
}

func (s silent) Conn(node string) Conn {
	if w := s[node]; w != nil {
		return w
	}
	return nil
}

func (w *wireOf) Go(req *linkpb.Request, done func(*linkpb.Response, error)) (uint64, error) {
	w.asked, w.done = append(w.asked, req), append(w.done, done)
	return uint64(len(w.asked)), nil
}

func (w *wireOf) Forget(uint64) bool { return true }

// inMemory returns a Dispatcher with two nodes, of which node-2 leads the coordinator.
func inMemory(t *testing.T, links silent) *Dispatcher {
	t.Helper()
	d := NewDispatcher(links, 3, 10*time.Second)
	if _, _, err := d.Members(&linkpb.Members{Number: 1, Members: []*linkpb.Member{{Name: "node-1", Weight: 1}, {Name: "node-2", Weight: 1}}}); err != nil {
		t.Fatal(err)
	}
	d.Announced("node-2", &linkpb.Announce{Term: 4})
	return d
}

// However often clients ask for the queue list, the coordinator is asked at most once a second.
func TestAllShareTheList(t *testing.T) {
	links := silent{"node-2": {}}
	d := inMemory(t, links)
	now := time.Unix(1000, 0)
	got := map[wirepb.Code]int{}
	ask := func(payload []byte) {
		d.Call(now, &linkpb.Request{Method: wirepb.MethodQueueList, Payload: payload}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) { got[r.Code]++ })
		d.Answer()()
	}
	for range 5 {
		ask(nil)
	}
	asked := &links["node-2"].asked
	if len(*asked) != 1 || got[wirepb.Code_NOT_SENT] != 1 { // only maxParked (3) callers may wait for the shared answer
		t.Fatalf("%d asked, %v", len(*asked), got)
	}
	links["node-2"].done[0](&linkpb.Response{}, nil)
	d.Answer()()
	for range 1000 {
		now = now.Add(time.Millisecond)
		ask(nil)
		if len(*asked) == 2 {
			break
		}
	}
	if n := now.Sub(time.Unix(1000, 0)); got[wirepb.Code_OK] != 4+999 || n != listEvery {
		t.Errorf("answered %v; asked again after %v", got, n)
	}
	// An error goes to all waiting callers and is not cached, so the next call is sent at once.
	links["node-2"].done[1](&linkpb.Response{Code: wirepb.Code_INTERNAL}, nil)
	d.Answer()()
	ask(nil)
	if got[wirepb.Code_INTERNAL] != 1 || len(*asked) != 3 {
		t.Errorf("%v, %d asked", got, len(*asked))
	}
	if ask([]byte{0xff}); got[wirepb.Code_BAD_REQUEST] != 1 || len(*asked) != 3 {
		t.Errorf("garbage: %v", got)
	}
	unknown, err := proto.Marshal(&wirepb.GuestRequest{Name: "a field that a ListRequest does not have"})
	if err != nil {
		t.Fatal(err)
	}
	if ask(unknown); len(*asked) != 3 || d.Stats().Shared < 1000 {
		t.Errorf("a request with an unknown field is asked on its own; %+v", d.Stats())
	}
}

// A presence report goes to the coordinator's leader, or else to any node. It is never parked.
func TestPresenceTakesAnyRoute(t *testing.T) {
	one, two := &wireOf{}, &wireOf{}
	links := silent{"node-1": one, "node-2": two}
	d := inMemory(t, links)
	var last *linkpb.Response
	tell := func() {
		last = nil
		d.Call(time.Unix(1000, 0), &linkpb.Request{Method: link.MethodPresent}, wirepb.Scope_CLUSTER, func(r *linkpb.Response) { last = r })
		d.Answer()()
	}
	if tell(); len(two.asked) != 1 || len(one.asked) != 0 {
		t.Fatal("not told to the leader")
	}
	delete(links, "node-2")
	if tell(); len(one.asked) != 1 || last != nil {
		t.Fatal("the leader cannot be reached, and the other node is not asked")
	}
	one.done[0](&linkpb.Response{Code: wirepb.Code_NOT_LEADER}, nil)
	if d.Answer()(); last.GetCode() != wirepb.Code_NOT_LEADER || len(one.asked) != 1 {
		t.Errorf("the other node knew no leader: %v, %d asked", last, len(one.asked))
	}
	tell()
	one.done[1](nil, errors.New("broken"))
	if d.Answer()(); last == nil {
		t.Error("it waits after the link has broken")
	}
	delete(links, "node-1")
	if tell(); last.GetCode() != wirepb.Code_NOT_SENT || d.Stats().Parked != 0 {
		t.Errorf("nobody can be reached: %v", last)
	}
}
