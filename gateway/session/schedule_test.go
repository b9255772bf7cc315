package session

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Whatever happens to a session, it stays in a bucket that starts no later than its next deadline.
func TestNoDeadlineIsMissed(t *testing.T) {
	calls := map[string]proto.Message{
		"auth.guest":              &wirepb.LoginReply{Player: 7, Epoch: 1},
		wirepb.MethodQueueJoin:    &wirepb.JoinReply{Ticket: 70},
		wirepb.MethodQueueCancel:  &wirepb.CancelReply{},
		wirepb.MethodQueueBinding: &wirepb.BindingReply{Ticket: 70},
		wirepb.MethodTableAttach:  &wirepb.AttachReply{},
		wirepb.MethodTableDetach:  nil,
		wirepb.MethodTableLeave:   nil,
		wirepb.MethodRoomShow:     &wirepb.RoomReply{Room: &wirepb.Room{Code: 5, Revision: 1}},
	}
	methods := []string{"auth.guest", wirepb.MethodQueueJoin, wirepb.MethodQueueCancel, wirepb.MethodTableAttach, wirepb.MethodTableDetach, wirepb.MethodTableLeave, wirepb.MethodRoomShow}
	rapid.Check(t, func(r *rapid.T) {
		now := time.Unix(1000, 0)
		d := newTestHub(t, func(c *Config) {
			c.Now, c.RenewAfter, c.Nodes = func() time.Time { return now }, 3*time.Second, noNodes{}
		})
		st := d.hub.Steps(&written{})
		s := st.s
		say := func(e *wirepb.Envelope) {
			body, _ := proto.Marshal(e)
			st.Frame(body)
		}
		call := func(method string) {
			say(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method, Table: uint64(table)}}})
		}
		say(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version}}})
		call("auth.guest")
		r.Repeat(map[string]func(*rapid.T){
			"call": func(r *rapid.T) { call(rapid.SampledFrom(methods).Draw(r, "method")) },
			"answer": func(r *rapid.T) {
				for len(d.up.calls) > 0 && rapid.IntRange(0, 3).Draw(r, "more") > 0 {
					c := <-d.up.calls
					c.answer(rapid.SampledFrom([]wirepb.Code{wirepb.Code_OK, wirepb.Code_OK, wirepb.Code_NOT_SENT}).Draw(r, "code"), calls[c.Method])
				}
			},
			"event": func(r *rapid.T) { d.hub.Push(event(s.id, 1, table, rapid.Uint64Range(1, 3).Draw(r, "number"))) },
			"leader": func(r *rapid.T) {
				d.hub.Led(rapid.SampledFrom([]game.GroupID{game.Coordinator, table.Shard()}).Draw(r, "group"))
			},
			"sweep": func(r *rapid.T) {
				now = now.Add(time.Duration(rapid.IntRange(0, 1500).Draw(r, "ms")) * time.Millisecond)
				d.hub.Sweep(now)
			},
			"": func(r *rapid.T) {
				filed := moment(s.bucket.Load())
				missed := filed == 0 || filed > s.dueLocked()
				if missed && !s.out.closing {
					r.Fatalf("in bucket %d, but due at %d", filed, s.dueLocked())
				}
			},
		})
	})
}

// noNodes makes a hub track its players' activity.
type noNodes struct{}

func (noNodes) Homes() (func(game.PlayerID) string, []string, uint64) { return nil, nil, 0 }

func (noNodes) Ask(string, *linkpb.Request, func(*linkpb.Response, error)) error { return nil }
