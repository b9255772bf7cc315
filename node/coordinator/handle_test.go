package coordinator

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/leader"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A node's join request becomes a Replace command.
func TestJoinRequest(t *testing.T) {
	c, err := read("node-2", requestOf(link.MethodJoin, nil, &linkpb.Join{Name: "node-2", Server: "s"}), newest)
	if err != nil || c.GetReplace().GetName() != "node-2" || c.GetReplace().GetServer() != "s" {
		t.Errorf("%v, %v", c, err)
	}
	long := string(bytes.Repeat([]byte{'x'}, state.MaxServer+1))
	for _, m := range []*linkpb.Join{{Name: long}, {Server: long}} {
		if _, err := read("node-2", requestOf(link.MethodJoin, nil, m), newest); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_BAD_REQUEST {
			t.Errorf("too long: %v", err)
		}
	}
}

// FuzzHandle checks the decoding of hostile requests, and sends them to a leader whose mailbox has room
// for one.
func FuzzHandle(f *testing.F) {
	for _, m := range []string{"auth.guest", "auth.resume", "auth.return", "auth.logout", "queue.join", "queue.cancel", "queue.binding", "cluster.ended", "cluster.join", ""} {
		f.Add(m, uint64(1), []byte{8, 1})
	}
	f.Fuzz(func(t *testing.T, method string, player uint64, payload []byte) {
		req := &linkpb.Request{Method: method, Player: player, Epoch: 1, Payload: payload}
		command, err := read("gw-1", req, newest)
		if (command == nil) == (err == nil) {
			t.Fatalf("command %v, error %v", command, err)
		}
		if command == nil {
			return
		}
		if _, err := proto.Marshal(command); err != nil {
			t.Fatalf("cannot be logged: %v", err)
		}
		c := newStepped(t, func(c *Config) { c.MaxWaiting = 1 }).c
		c.view.Store(&View{Members: &linkpb.Members{Level: newest}})
		c.OnState(raftgroup.State{Leading: true, Term: 1})
		answers := 0
		for range 2 {
			c.Handle("gw-1", req, func(*linkpb.Response) { answers++ })
		}
		if answers != 1 { // one request waits, the other found the mailbox full
			t.Errorf("%d answers", answers)
		}
	})
}

// read returns the command for a request, in the format of a level.
func read(from string, req *linkpb.Request, level uint32) (*coordpb.Command, error) {
	m := methods[req.Method]
	if m.read == nil || m.player && req.Player == 0 {
		return nil, errTest
	}
	c, err := New(Config{
		Node: "n", Signer: fakeSigner{}, Propose: func([]byte) leader.Future { return nil }, Create: newFakeShards().create,
		Push: func(string, *linkpb.Push) {}, Announce: func(uint64, bool) {},
	})
	if err != nil {
		panic(err)
	}
	c.view.Store(&View{Members: &linkpb.Members{Level: level}})
	return m.read(call{Coordinator: c, from: from, req: req})
}
